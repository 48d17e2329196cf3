"""Reads from the library's file what loading it would show.

Loading starts the Go runtime, which does not survive a fork, so the import only reads the file.
"""

from __future__ import annotations

import mmap
import os
import struct
import sys
from ctypes import CDLL

PROGRAM = "/proc/self/exe"

_MARKER = b"libeventbroker interface "  # cabi/shim.c has it, followed by "major.minor\0"
_ELF_HEADER = struct.Struct("=40xQ12xH")  # offset and number of the section headers
_SECTION = struct.Struct("=4xI16xQQI20x")  # type, offset, size, linked section
_DYNAMIC_SYMBOLS = 11  # SHT_DYNSYM


def read_version(file: str) -> tuple[int, int] | None:
    """Return the interface version of the library, or None if loading the file may fail."""
    try:
        with open(file, "rb") as stream, _map(stream.fileno()) as content:
            if sys.platform != "darwin" and not _is_loadable(file, content):
                return None
            if (start := content.find(_MARKER)) < 0:
                return None
            major, minor = content[start + len(_MARKER) : content.find(b"\0", start)].split(b".")
            return int(major), int(minor)
    except (OSError, ValueError, LookupError, struct.error):
        return None


def read_machine(file: str) -> bytes:
    """Return the class, byte order and machine of an ELF file, or b"" for another file."""
    with open(file, "rb") as stream:
        header = stream.read(20)
    return header[4:6] + header[18:20] if header.startswith(b"\x7fELF") else b""


def is_truncated(file: str) -> bool:
    """Report whether the file is an ELF file for this machine that lacks its end."""
    try:
        with open(file, "rb") as stream:
            start, count = _ELF_HEADER.unpack(stream.read(_ELF_HEADER.size))
        is_short: bool = os.path.getsize(file) < start + count * _SECTION.size
        return is_short and read_machine(file) == read_machine(PROGRAM)
    except (OSError, struct.error):
        return False


def _map(descriptor: int) -> mmap.mmap:
    """Map the file as the loader of Linux does, which fails in a folder mounted with noexec."""
    executable = 0 if sys.platform == "darwin" else mmap.PROT_EXEC
    return mmap.mmap(descriptor, 0, flags=mmap.MAP_PRIVATE, prot=mmap.PROT_READ | executable)


def _is_loadable(file: str, content: mmap.mmap) -> bool:
    """Report whether the ELF file fits this machine. An exception also means that it does not."""
    if read_machine(file) != read_machine(PROGRAM):
        return False
    glibc = _to_numbers((os.confstr("CS_GNU_LIBC_VERSION") or "").removeprefix("glibc "))
    for name in _read_linked_names(content):
        if name.startswith("GLIBC_2") and _to_numbers(name.removeprefix("GLIBC_")) > glibc:
            return False
        if ".so" in name and not name.startswith("libeventbroker"):
            CDLL(name)  # a part of glibc, or the runtime of a sanitizer
    return True


def _read_linked_names(content: mmap.mmap) -> list[str]:
    """Return the names of all symbols, versions and libraries that the loader reads."""
    start, count = _ELF_HEADER.unpack_from(content)
    # The section headers come last, so a truncated file fails here.
    sections = [_SECTION.unpack_from(content, start + i * _SECTION.size) for i in range(count)]
    [linked] = (linked for kind, _, _, linked in sections if kind == _DYNAMIC_SYMBOLS)
    _, offset, size, _ = sections[linked]
    return content[offset : offset + size].decode().split("\0")


def _to_numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")[:2]]
