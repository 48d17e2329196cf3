"""Tries the package as a new user would, on any system: python first_use.py PIP-ARGUMENT...

pip installs a wheel, an sdist or a URL into a new environment. The README's worker runs on a file,
and the command shows that file. Only the standard library is needed.
"""

import os
import re
import subprocess
import sys
import sysconfig
from pathlib import Path
from tempfile import TemporaryDirectory

README = Path(__file__).resolve().parents[3] / "README.md"
PRESS_CTRL_C = Path(__file__).resolve().with_name("press_ctrl_c.py")


def run(*command: str | Path, folder: Path | None = None) -> str:
    """Return what the command prints. End this program if it fails."""
    done = subprocess.run(
        command, cwd=folder, input="", stdout=subprocess.PIPE, text=True, check=False
    )
    sys.stdout.write(done.stdout)
    sys.stdout.flush()
    if done.returncode != 0:
        sys.exit(f"{command} ended with {done.returncode}")
    return done.stdout


def try_out(folder: Path, install: list[str]) -> None:
    environment = folder / "venv"
    scripts = environment / ("Scripts" if sys.platform == "win32" else "bin")
    python = scripts / "python"
    run(sys.executable, "-m", "venv", environment)
    pip = (python, "-I", "-m", "pip", "--disable-pip-version-check")
    run(*pip, "install", *install)

    shown = "import eventbroker as e; e.EventBroker(1); print(e.accelerated)"
    has_gil = not sysconfig.get_config_var("Py_GIL_DISABLED")
    is_pure = os.environ.get("EVENTBROKER_PURE") == "1"
    assert run(python, "-I", "-c", shown).strip() == str(has_gil and not is_pure)

    worker = re.findall(r"(?s)```python\n(.*?)```", README.read_text("utf-8"))[0]
    (folder / "worker.py").write_text(worker, "utf-8")
    printed = run(python, "-I", PRESS_CTRL_C, "worker.py", folder=folder)
    assert printed == "billed pen\nbilled book\n"

    commands: list[list[str | Path]] = [[scripts / "eventbroker"], [python, "-m", "eventbroker"]]
    for command in commands:
        status = run(*command, "status", "orders.db", folder=folder)
        assert re.search(r"\bbilling\b", status)
    # Windows has no zones that Go can read, so the command must bring them.
    start = ("--start", "2026-07-01 02:00 Europe/Berlin", "--json")
    created = run(*commands[0], "create", "orders.db", "refunds", "report", *start, folder=folder)
    assert '"2026-07-01T00:00:00Z"' in created
    run(*pip, "uninstall", "--yes", "eventbroker")
    assert list(environment.rglob("*eventbroker*")) == []


if __name__ == "__main__":
    with TemporaryDirectory(prefix="first use ") as name:  # the space is part of the test
        try_out(Path(name), sys.argv[1:])
