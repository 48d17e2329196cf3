"""Builds the accelerator for this Python into a folder: python accel/build.py FOLDER.

It needs a Python that is not free-threaded. The package works without the accelerator, too.
CC is the compiler, and may contain options; on macOS, ARCHFLAGS adds to them.
To build for Windows on another system, set WINDOWS_PYTHON to the folder of a Python for Windows.
"""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

_HERE = Path(__file__).resolve().parent


class _System(NamedTuple):
    file: str
    include: Path  # has Python.h
    flags: list[str]


def _find_system() -> _System:
    if sys.platform == "win32" or os.environ.get("WINDOWS_PYTHON"):
        python = Path(os.environ.get("WINDOWS_PYTHON") or sys.base_prefix).absolute()
        flags = ["-s", "-static", str(python / "libs" / "python3.lib")]
        return _System("_accel.pyd", python / "include", flags)
    flags = ["-fPIC", "-fvisibility=hidden"]
    if sysconfig.get_platform().startswith("macosx"):
        flags += ["-undefined", "dynamic_lookup"]  # Python has these functions
        flags += os.environ.get("ARCHFLAGS", "").split()
    return _System("_accel.abi3.so", Path(sysconfig.get_path("include")), flags)


def _compiler() -> list[str]:
    """Return the words of CC. As in Go, a word may stand in quotation marks."""
    words = re.findall(r""""([^"]*)"|'([^']*)'|(\S+)""", os.environ.get("CC", ""))
    return ["".join(word) for word in words] or ["gcc"]


def _build(folder: Path) -> str | None:
    """Return why the accelerator cannot be built, or None after it was built."""
    system = _find_system()
    compiler, *options = _compiler()
    if sysconfig.get_config_var("Py_GIL_DISABLED"):
        return "it needs a Python that is not free-threaded"
    program = shutil.which(compiler)
    if program is None:
        return f"{compiler} is missing; on Debian, install it with: apt-get install gcc libc6-dev"
    if not (system.include / "Python.h").is_file():
        return "Python.h is missing; on Debian, install it with: apt-get install python3-dev"
    headers = _HERE.parent / "go" / "cabi"  # in an sdist
    if not headers.is_dir():
        headers = _HERE.parents[2] / "cabi"
    options += [
        "-std=gnu2x",
        "-O2",
        "-g0",
        "-Wall",
        "-Wextra",
    ]  # C23, as GCC 12 for Windows calls it
    options += ["-isystem", str(system.include), "-I", str(headers)]
    options += [*map(str, sorted(_HERE.glob("*.c"))), *system.flags]
    options += ["-shared"]  # after -static, or Zig makes no DLL
    folder.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix=".accel.", dir=folder) as work:
        # The linker writes the name of its output into the file, so the name has no folder.
        command = [str(Path(program).absolute()), *options, "-o", system.file]
        if subprocess.run(command, cwd=work, check=False).returncode != 0:
            return f"{compiler} failed"
        # A copy gets the permissions of the folder; on Windows, the file itself would stay private.
        copy = shutil.copy(Path(work, system.file), f"{work}.new")
    # The file is replaced in one step, because a running program may use it.
    Path(copy).replace(folder / system.file)
    return None


if __name__ == "__main__":
    match sys.argv[1:]:
        case [name] if not name.startswith("-"):
            reason = _build(Path(name))
            sys.exit(reason and f"accel/build.py: {reason}")
        case _:
            sys.exit("usage: python accel/build.py FOLDER")
