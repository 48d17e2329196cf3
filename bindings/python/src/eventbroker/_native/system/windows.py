"""Windows, where the library is a DLL. linux.py and unix.py describe the names."""

# ruff: noqa: PTH123 - importing pathlib takes long
from __future__ import annotations

import mmap
import os
import struct
import sys
from ctypes import CDLL, c_void_p, create_unicode_buffer

TYPE_CHECKING = False  # importing typing takes long
assert sys.platform == "win32" or not TYPE_CHECKING
if TYPE_CHECKING:
    from _thread import RLock
    from collections.abc import Callable

LIBRARY = "eventbroker-2.dll"
BUILD_FOLDER = "build/windows/lib"
COMMAND = "eventbroker.exe"
HAS_DESCRIPTORS = False
TICK = 0.016
LOCK_SLICE: float | None = 0.1

_MAX_PATH = 32768  # characters
_MACHINES = {"x86-64": 0x8664, "ARM64": 0xAA64, "32-bit x86": 0x14C}
_DOS_HEADER = struct.Struct("<2s58xI")  # "MZ", offset of the PE header
_PE_HEADER = struct.Struct("<4sHH12xH2x")  # "PE", machine, sections, size of the optional header
_SECTION = struct.Struct("<16xII16x")  # size, offset


def encode_path(path: str | bytes | os.PathLike[str] | os.PathLike[bytes]) -> bytes:
    return os.fsdecode(path).encode(errors="surrogatepass")  # os.fsencode may use a code page


def is_free_threaded() -> bool:
    return "t" in sys.winver  # for example 3.15t-arm64


def after_fork(_function: Callable[[], object]) -> None:
    pass  # Windows has no fork


def around_fork(_before: Callable[[], object], _in_parent: Callable[[], object]) -> None:
    pass


def hold_during_fork(_lock: RLock) -> None:
    pass


def call_without_signals(function: Callable[[], object]) -> None:
    function()  # Windows has no signal masks


def map_memory(size: int) -> mmap.mmap:
    return mmap.mmap(-1, size)


def find_limit() -> str:
    return ""


def hand_over(program: str, arguments: list[str]) -> int:
    # os.execv would end this process at once, with the exit code 0.
    import signal  # noqa: PLC0415 - importing them takes long
    import subprocess  # noqa: PLC0415

    for number in (signal.SIGINT, signal.SIGBREAK):  # the console sends them to the program, too
        signal.signal(number, lambda *_: None)
    code = subprocess.call([program, *arguments])
    return code - 2**32 if code >= 2**31 else code  # sys.exit takes a signed number


def find_loaded() -> CDLL | None:
    from ctypes import WinDLL  # noqa: PLC0415 - only Windows has it

    kernel = WinDLL("kernel32")
    kernel.GetModuleHandleW.restype = c_void_p
    if not (module := kernel.GetModuleHandleW(LIBRARY)):
        return None
    file = create_unicode_buffer(_MAX_PATH)
    kernel.GetModuleFileNameW(c_void_p(module), file, _MAX_PATH)
    return CDLL(file.value, handle=module)  # the library is never unloaded


def map_library(descriptor: int) -> mmap.mmap:
    return mmap.mmap(descriptor, 0, access=mmap.ACCESS_READ)


def is_loadable(file: str, _content: mmap.mmap) -> bool:
    return not find_danger(file)


def find_danger(file: str) -> str:
    # For these faults the loader only says "not a valid Win32 application", and may open a dialog.
    with open(file, "rb") as stream:
        try:
            magic, start = _DOS_HEADER.unpack(stream.read(_DOS_HEADER.size))
            stream.seek(start)
            signature, machine, count, optional = _PE_HEADER.unpack(stream.read(_PE_HEADER.size))
        except struct.error:
            magic = signature = b""
        if (magic, signature) != (b"MZ", b"PE\0\0"):
            return f"{file} is not a shared library"
        if machine != _MACHINES[processor := _get_processor()]:
            return (
                f"{file} is built for another processor than this Python ({processor}). "
                "On Windows, use a Python for x86-64"
            )
        stream.seek(optional, os.SEEK_CUR)
        sections = stream.read(count * _SECTION.size)
        size = stream.seek(0, os.SEEK_END)
    is_short = len(sections) < count * _SECTION.size
    if is_short or any(sum(section) > size for section in _SECTION.iter_unpack(sections)):
        return f"{file} is truncated"
    return ""


def explain(_file: str) -> str:
    return ""


def _get_processor() -> str:
    """Return the processor of this Python. Windows on ARM also runs programs for the others."""
    if "arm64" in sys.version.lower():
        return "ARM64"
    return "x86-64" if sys.maxsize > 2**32 else "32-bit x86"
