"""The build backend: hatchling, followed on Linux by auditwheel, which tags the wheel.

build_library.py, a hook of hatchling, adds the library and the program to the wheel, and their
sources to the sdist.
"""

from __future__ import annotations

import os
import platform
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

# pip compares requires-python only after the build. So an older Python must get as far as here.
if sys.version_info < (3, 15):  # noqa: UP036
    sys.exit(
        f"eventbroker needs Python 3.15 or later, but this is {platform.python_version()}; "
        "get one from python.org or Homebrew, and create the virtual environment with it"
    )

from hatchling import build as hatchling
from hatchling.build import (
    build_editable,
    build_sdist,
    get_requires_for_build_editable,
    get_requires_for_build_sdist,
)

__all__ = [
    "build_editable",
    "build_sdist",
    "build_wheel",
    "get_requires_for_build_editable",
    "get_requires_for_build_sdist",
    "get_requires_for_build_wheel",
]


def get_requires_for_build_wheel(config_settings: dict[str, Any] | None = None) -> list[str]:
    """Return the packages that building a wheel needs."""
    needed = hatchling.get_requires_for_build_wheel(config_settings)
    return [*needed, "auditwheel>=6.8", "patchelf>=0.19"] if _is_for_linux() else needed


def build_wheel(
    wheel_directory: str,
    config_settings: dict[str, Any] | None = None,
    metadata_directory: str | None = None,
) -> str:
    """Build a wheel with the library and return its name."""
    with TemporaryDirectory() as folder:
        wheel = Path(folder, hatchling.build_wheel(folder, config_settings, metadata_directory))
        if _is_for_linux():
            wheel = _tag(wheel, Path(folder, "tagged"))
        shutil.copy(wheel, wheel_directory)
        return wheel.name


def _is_for_linux() -> bool:
    return sysconfig.get_platform().startswith("linux")


def _tag(wheel: Path, folder: Path) -> Path:
    """Return a copy of the wheel, tagged with the oldest glibc that the library supports.

    auditwheel changes nothing else, because the library needs only glibc, and the program nothing.
    """
    done = subprocess.run(
        [
            *(sys.executable, "-m", "auditwheel", "repair", "--wheel-dir", folder),
            # If another file in the wheel links the library, do not add a second copy.
            *("--exclude", "libeventbroker.so.*", wheel),
        ],
        env={**os.environ, "PATH": _path()},
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode != 0:
        # Before the last line, auditwheel lists what it tried.
        reason = done.stderr.strip().rpartition("\n")[2]
        sys.exit(f"eventbroker's wheel could not be tagged: {reason}")
    [tagged] = folder.iterdir()
    return tagged


def _path() -> str:
    """Return a PATH with patchelf, which is installed next to auditwheel."""
    return os.pathsep.join((os.environ.get("PATH", os.defpath), sysconfig.get_path("scripts")))
