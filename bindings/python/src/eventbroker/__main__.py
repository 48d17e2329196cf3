"""`python -m eventbroker` starts the program eventbroker, which pip installs with this package.

The program gets the signals and the standard streams, and the process ends with its exit code.
"""

from __future__ import annotations

import sys
from importlib.metadata import distributions
from pathlib import Path
from typing import TYPE_CHECKING

from ._native.system import system

if TYPE_CHECKING:
    from collections.abc import Iterator

_NAME = "eventbroker"

# Exit codes as in a shell; the program has others.
_NOT_EXECUTABLE = 126
_NOT_FOUND = 127


def _candidate_paths() -> Iterator[Path]:
    """Yield the paths where the program may be. The PATH may have another version."""
    parent = Path(__file__).resolve().parents[1]
    yield parent / "bin" / system.COMMAND  # pip install --target lists a wrong path for it
    for installed in distributions(name=_NAME):
        files = installed.files or ()
        yield from (Path(file.locate()) for file in files if file.name == system.COMMAND)


def _main() -> int:
    program = next((path for path in _candidate_paths() if path.is_file()), None)
    if program is None:
        print(
            f"{_NAME}: this copy of the package has no program. In a checkout, run "
            "'pip install ./bindings/python' or 'go run ./broker/cmd/eventbroker'.",
            file=sys.stderr,
        )
        return _NOT_FOUND
    try:
        return system.hand_over(str(program), sys.argv[1:])
    except OSError as error:
        print(f"{_NAME}: cannot start {program}: {error.strerror}", file=sys.stderr)
        return _NOT_EXECUTABLE


if __name__ == "__main__":
    sys.exit(_main())
