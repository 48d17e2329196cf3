"""Tests which library file the package loads and when, and the errors if loading fails."""

import ctypes
import os
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from handlers import PROGRAM_HANG
from marks import needs_fork, needs_linux

from eventbroker._native import abi, ffi
from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

LIBRARY = Path(ffi.load()._name)
SHOW = "import eventbroker; print(eventbroker._native.ffi.load()._name)"
USE = "from eventbroker import *; print(EventBroker(1).create('t', 1))"


def compiled(folder: Path, source: str) -> Path:
    """Compile a small library and return its file."""
    (folder / "other.c").write_text(source, encoding="utf-8")
    file = folder / "other.so"
    subprocess.run(["gcc", "-shared", "-o", file, folder / "other.c"], check=True)
    return file


def import_error(run_python: RunPython, file: Path | str) -> str:
    """Return the message of the ImportError that the package raises with that library."""
    program = "try: import eventbroker\nexcept ImportError as e: print(e.name, e, sep=': ')"
    done = run_python(program, EVENTBROKER_LIBRARY=str(file))
    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.startswith("eventbroker: cannot load the eventbroker library: ")
    return done.stdout


def test_calls_release_the_interpreters_lock_and_run_no_python_code() -> None:
    kind: Any = type(abi.event_close)
    assert kind._flags_ == ffi.load()._FuncPtr._flags_
    assert kind.__call__ is ffi.load()._FuncPtr.__call__


def test_a_process_without_calls_never_loads_the_library(run_python: RunPython) -> None:
    check = "; from eventbroker._native.system import system; print(bool(system.find_loaded()))"
    assert run_python(USE + check).stdout == "True\nTrue\n"
    assert run_python("from eventbroker import *" + check).stdout == "False\n"


@needs_linux("LD_DEBUG")
def test_an_exit_without_calls_never_loads_the_library(run_python: RunPython) -> None:
    started = f"calling init: {LIBRARY}"
    assert started in run_python(USE, LD_DEBUG="libs").stderr
    done = run_python("from eventbroker import *", LD_DEBUG="libs")
    assert done.returncode == 0
    assert started not in done.stderr


@pytest.mark.parametrize(
    ("statement", "also"),
    [("import eventbroker", "typing eventbroker._classes"), ("from eventbroker import PubSub", "")],
)
def test_the_import_leaves_out_slow_modules(
    run_python: RunPython, statement: str, also: str
) -> None:
    done = run_python(
        f"import sys; old = {{*sys.modules}}; {statement}; print(*{{*sys.modules}} - old)"
    )
    imported = set(done.stdout.split())
    assert "eventbroker" in imported
    assert imported.isdisjoint(f"asyncio dataclasses inspect logging pathlib {also}".split())


FIRST_CALLS = {
    "of assign": "print(assign.range_assign({}, []) == {})",
    "of any method of a borrowed broker": """
from calls import CALLS
ends = set()
for kind, method, good in CALLS:
    if kind in (EventBroker, MessageBroker):
        if os.fork() == 0:
            try: getattr(kind.from_handle(1), method)(**good)
            except ClosedError: os._exit(7)
            finally: os._exit(1)
        ends.add(os.waitstatus_to_exitcode(os.wait()[1]))
print(ends == {7})
""",
    "after chdir": f"os.chdir(os.sep); {USE}",
    "on several threads": """
barrier, made = threading.Barrier(8), []
def work(): barrier.wait(); made.append(EventBroker(1))
threads = [threading.Thread(target=work) for _ in range(8)]
for thread in threads: thread.start()
for thread in threads: thread.join()
print(len({broker.handle for broker in made}) == 8)
""",
    "in a signal handler that interrupts the loading": """
made = []
signal.signal(signal.SIGTERM, lambda *_: made.append(EventBroker(1)))
before_loading(lambda: signal.raise_signal(signal.SIGTERM))
print(EventBroker(1).create("t", 1) and made[0].create("t", 1))
""",
    "after Ctrl-C has interrupted the loading": """
before_loading(lambda: signal.raise_signal(signal.SIGINT))
try: EventBroker(1)
except KeyboardInterrupt: print(EventBroker(1).create("t", 1))
""",
    "while another thread forks": """
loading, forking = threading.Event(), threading.Event()
os.register_at_fork(before=forking.set)
before_loading(lambda: (loading.set(), forking.wait()))
threading.Thread(target=EventBroker, args=[1]).start()
loading.wait()
if os.fork() == 0:
    try: EventBroker(1)
    except ForkedError: print(True, flush=True)
    os._exit(0)
os.wait()
""",
}
FIRST_CALL_HEAD = """
import os, signal, sys, threading
from eventbroker import *

def before_loading(action):
    actions = [action]
    def audit(event, arguments):
        if event == "ctypes.dlopen" and os.sep in str(arguments[0]) and actions: actions.pop()()
    sys.addaudithook(audit)
"""


@pytest.mark.parametrize("call", FIRST_CALLS.values(), ids=FIRST_CALLS)
@pytest.mark.long
def test_the_first_call_loads_the_library(
    run_python: RunPython, monkeypatch: pytest.MonkeyPatch, call: str
) -> None:
    if "fork()" in call and not hasattr(os, "fork"):
        pytest.skip(needs_fork.kwargs["reason"])
    monkeypatch.chdir(LIBRARY.parent)
    done = run_python(
        FIRST_CALL_HEAD + call,
        EVENTBROKER_LIBRARY=LIBRARY.name,
        PYTHONWARNINGS="ignore:This process",  # is multi-threaded
    )
    assert (done.stdout, done.stderr, done.returncode) == ("True\n", "", 0)


def test_a_file_that_is_gone_at_the_first_call(run_python: RunPython, tmp_path: Path) -> None:
    file = str(shutil.copy(LIBRARY, tmp_path))
    done = run_python(
        "import os; from eventbroker import EventBroker\n"
        f"os.rename({file!r}, {file!r} + '.away')\n"
        "try: EventBroker(1)\n"
        "except ImportError as error: print(error)\n"
        f"os.rename({file!r} + '.away', {file!r}); {USE}",
        EVENTBROKER_LIBRARY=file,
    )
    assert done.stdout.endswith(f"{file}, which is not a file\nTrue\n")


@pytest.mark.skipif(sys.platform == "darwin", reason="macOS refuses a library that was changed")
def test_a_library_that_lacks_a_function(run_python: RunPython, tmp_path: Path) -> None:
    file = tmp_path / "older.so"
    file.write_bytes(LIBRARY.read_bytes().replace(b"eb_event_seek\0", b"eb_event_seel\0"))
    errors = run_python(USE, EVENTBROKER_LIBRARY=str(file)).stderr
    assert errors.endswith(f"{file} lacks the function eb_event_seek: build it again\n")


def test_the_environment_names_another_copy(run_python: RunPython, tmp_path: Path) -> None:
    shutil.copy(LIBRARY, tmp_path)  # which the loader would find first
    copy = shutil.copy(LIBRARY, tmp_path / "renamed.so")
    done = run_python(SHOW, EVENTBROKER_LIBRARY=str(copy), LD_LIBRARY_PATH=str(tmp_path))
    assert done.stdout.strip() == str(copy)


@pytest.mark.parametrize(
    ("scope", "first"),
    [("RTLD_LOCAL", ""), ("RTLD_GLOBAL", ""), ("RTLD_LOCAL", "from eventbroker import *")],
)
def test_a_library_that_is_already_loaded_is_used(
    run_python: RunPython, tmp_path: Path, scope: str, first: str
) -> None:
    resident = shutil.copy(LIBRARY, tmp_path)
    done = run_python(
        f"{first}\n"
        f"import ctypes; resident = ctypes.CDLL({str(resident)!r}, mode=ctypes.{scope})\n"
        f"{USE}\n"
        "from eventbroker._native import ffi\n"
        "print(ffi.load()._handle == resident._handle)",
        EVENTBROKER_LIBRARY=str(LIBRARY) if first else "/nowhere",
    )
    assert (done.stdout, done.stderr) == ("True\nTrue\n", "")


def test_a_program_that_links_the_library_shares_its_broker(tmp_path: Path) -> None:
    """A C program embeds Python, and both use the same broker."""
    python = sysconfig.get_config_vars()
    if sys.platform == "win32":
        pytest.skip("the test compiles with gcc and the flags of Unix")
    is_shared = python.get("Py_ENABLE_SHARED") and any(Path(python["LIBDIR"]).glob("libpython3*"))
    if not is_shared or not Path(python["INCLUDEPY"], "Python.h").exists():
        pytest.skip("this Python cannot be embedded")
    (tmp_path / "host.c").write_text(HOST, encoding="utf-8")
    folder = python["LIBDIR"]
    subprocess.run(
        [
            *("gcc", "-o", tmp_path / "host", tmp_path / "host.c", f"-I{python['INCLUDEPY']}"),
            *(LIBRARY, f"-Wl,-rpath,{LIBRARY.parent}"),
            *(f"-L{folder}", f"-Wl,-rpath,{folder}", f"-lpython{python['LDVERSION']}"),
        ],
        check=True,
    )
    done = subprocess.run(
        [tmp_path / "host"],
        env={"PYTHONPATH": str(Path(ffi.__file__).parents[2]), "EVENTBROKER_LIBRARY": "/nowhere"},
        capture_output=True,
        text=True,
        timeout=PROGRAM_HANG,
        check=False,
    )
    assert (done.stdout, done.stderr) == ("True False\n0\n", "")


HOST = r"""
#include <Python.h>
extern int64_t eb_event_new(int64_t, const void *, uint64_t *);
extern int64_t eb_event_publish(uint64_t, const char *, int64_t, int64_t, const char *, int64_t);
int main(void) {
    uint64_t broker;
    char program[256];
    if (eb_event_new(1, NULL, &broker) != 0) return 1;
    Py_Initialize();
    snprintf(program, sizeof program,
             "from eventbroker import EventBroker\n"
             "b = EventBroker.from_handle(%llu)\n"
             "print(b.create('t', 1), b.create('t', 1))\n", (unsigned long long)broker);
    if (PyRun_SimpleString(program) != 0 || Py_FinalizeEx() != 0) return 1;
    printf("%d\n", (int)eb_event_publish(broker, "t", 1, 0, "x", 1)); /* still open */
    return 0;
}
"""


def test_wrong_files(run_python: RunPython, tmp_path: Path) -> None:
    """The tests of troubleshooting.md check the other error messages."""
    assert "which is not a file" in import_error(run_python, tmp_path)
    file = tmp_path / "wrong.so"
    file.write_bytes(b"#!/bin/sh\n")
    assert "is not a shared library" in import_error(run_python, file)
    file.write_bytes(LIBRARY.read_bytes().replace(b"broker interface 2.", b"broker interface 3."))
    assert "has interface version 3." in import_error(run_python, file)


@needs_linux("ELF")
def test_wrong_files_on_linux(run_python: RunPython, tmp_path: Path) -> None:
    older = compiled(tmp_path, "long long eb_abi_version(void) { return 9; }")
    assert "version 0.9, and 2.0 or a later 2.x is needed" in import_error(run_python, older)
    good = LIBRARY.read_bytes()
    file = tmp_path / "wrong.so"
    for message, content in {
        "is built for another processor": good[:18] + b"\xf3\x00" + good[20:],  # RISC-V
        "is truncated": good[: len(good) // 2],
        "libq.so.6: cannot open": good.replace(b"\0libc.so.6\0", b"\0libq.so.6\0"),
    }.items():
        file.write_bytes(content)
        assert message in import_error(run_python, file)


UNRESOLVED = "int missing(void); int other(void) { return missing(); }"


@needs_linux("glibc's messages")
def test_the_message_of_the_loader_is_kept(run_python: RunPython, tmp_path: Path) -> None:
    message = import_error(run_python, compiled(tmp_path, UNRESOLVED))
    assert "other.so: undefined symbol: missing" in message


@needs_linux("musl")
def test_under_musl(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(
        "eventbroker._native.system.linux.EXTENSION_SUFFIXES", [".cpython-311-linux-musl.so"]
    )
    with pytest.raises(ImportError, match="under musl libc"):
        ffi._open(str(compiled(tmp_path, UNRESOLVED)))


def test_a_package_near_the_root_is_in_no_checkout(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(ffi, "_PACKAGE", f"{os.sep}app{os.sep}eventbroker")
    monkeypatch.setenv("EVENTBROKER_LIBRARY", "")
    with pytest.raises(
        ImportError, match=rf"^cannot load .* .app.eventbroker.{system.LIBRARY} does not"
    ):
        ffi._find_file()


def test_an_error_has_its_whole_message(monkeypatch: pytest.MonkeyPatch) -> None:
    """A signal handler may replace the library's last error at any time."""
    texts = iter([b"a long message", "é".encode(), b"another"])

    def changing(buffer: ctypes.Array[ctypes.c_char] | None, size: int) -> int:
        text = next(texts)
        if buffer is not None:
            ctypes.memmove(buffer, text, min(len(text), size))
        return len(text)

    monkeypatch.setattr(ffi, "_last_error", changing)
    assert str(ffi.error_of(-2)) == "a long message"
