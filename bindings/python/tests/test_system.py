"""What the package knows about each system. Tests that only read files run on every system."""

import os
import struct
import sys
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

import pytest
from systems import OWN_CONSOLE

from eventbroker._native.system import darwin, linux, windows

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DARWIN: Any = darwin  # mypy reads only the module of one system
WINDOWS: Any = windows


def test_an_unsupported_system_is_named(run_python: RunPython) -> None:
    done = run_python("import sys, threading; sys.platform = 'freebsd14'; import eventbroker")
    assert done.stderr.endswith("macOS and Windows, and this system is freebsd14\n")


def test_all_systems_have_the_same_functions_and_constants() -> None:
    def names(module: object) -> set[str]:
        own = {name for name, value in vars(module).items() if type(value) is not type(os)}
        return {name for name in own if not name.startswith(("_", "c_"))}

    imported = {"EXTENSION_SUFFIXES", "create_unicode_buffer"}
    assert names(linux) - imported == names(darwin) == names(windows) - imported


def make_dll(machine: int) -> bytes:
    """Return the headers of a file with one section, which ends at byte 200."""
    header = struct.pack("<2s58xI4sHH16x", b"MZ", 64, b"PE", machine, 1)
    return (header + struct.pack("<16xII16x", 50, 150)).ljust(200, b"\0")


@pytest.mark.parametrize(
    ("content", "python", "message"),
    [
        (make_dll(0x8664), "AMD64", ""),
        (make_dll(0x8664), "ARM64", "is built for another processor than this Python (ARM64)"),
        (make_dll(0x14C), "AMD64", "is built for another processor than this Python (x86-64)"),
        (make_dll(0x8664)[:-1], "AMD64", "is truncated"),
        (make_dll(0x8664)[:100], "AMD64", "is truncated"),
        (b"\x7fELF" * 50, "AMD64", "is not a shared library"),
        (b"", "AMD64", "is not a shared library"),
    ],
    ids=["good", "ARM", "32 bits", "short", "short headers", "ELF", "empty"],
)
def test_files_on_windows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, content: bytes, python: str, message: str
) -> None:
    monkeypatch.setattr(sys, "version", f"3.15.0 [MSC v.1940 64 bit ({python})]")
    file = tmp_path / "library"
    file.write_bytes(content)
    danger = WINDOWS.find_danger(str(file))
    assert danger.startswith(f"{file} {message}") if message else danger == ""


@pytest.mark.parametrize(
    ("header", "message"),
    [
        ("cffaedfe0c000001", ""),
        ("cafebabe00000002", ""),
        ("cffaedfe07000001", "is built for another processor than this Python (arm64)"),
        ("7f454c4602010100", "is not a shared library"),
    ],
    ids=["ARM", "universal", "x86-64", "ELF"],
)
def test_files_on_macos(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, header: str, message: str
) -> None:
    monkeypatch.setattr(os, "uname", lambda: SimpleNamespace(machine="arm64"), raising=False)
    file = tmp_path / "library"
    file.write_bytes(bytes.fromhex(header))
    assert DARWIN.explain(str(file)) == (message and f"{file} {message}")
    with file.open("rb") as stream, DARWIN.map_library(stream.fileno()) as content:
        assert DARWIN.is_loadable(str(file), content) is (not message)


COMMAND = """
import sys
from systems import PYTHON
from eventbroker._native.system import system
sys.exit(system.hand_over(PYTHON, ["-c", '''
import sys, time
from systems import press
try:
    press("Ctrl-C")
    while True: time.sleep(0.01)
except KeyboardInterrupt: print(sys.argv[1:] == ["a b", "\\\\u0416\\\\""])
sys.exit(3)
''', "a b", '\\u0416"']))
"""


@pytest.mark.skipif(sys.platform != "win32", reason="elsewhere the command replaces the process")
def test_the_command_gets_the_arguments_and_ctrl_c(run_python: RunPython) -> None:
    done = run_python(COMMAND, OWN_CONSOLE)
    assert (done.stdout, done.stderr, done.returncode) == ("True\n", "", 3)
