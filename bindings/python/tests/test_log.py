"""What a broker logs outside any call: warnings about its file, and about closing."""

from __future__ import annotations

import asyncio
import logging
import threading
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually
from marks import needs_unix
from test_subinterpreter import HEAD

from eventbroker import DamagedError, EventBroker
from eventbroker._calls import broker_log

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DAMAGE = "a damaged block holds up a partition: error="
LAST_CALLS = "the file may lack the last calls: error="


@pytest.fixture
def damaged(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A file whose only record is damaged. Its name must not be taken for a format."""
    monkeypatch.setattr(broker_log, "_THREAD_TIMEOUT", HANG)
    path = tmp_path / "%s{0}.db"
    with EventBroker.open(path) as broker:
        broker.create("t", 1)
        broker.send("t", "intact")
    path.write_bytes(path.read_bytes().replace(b"intact", b"broken"))
    return path


def meet_damage(broker: EventBroker) -> None:
    broker.join("t", "g", "m")
    with pytest.raises(DamagedError):
        broker.poll("t", "g", "m", 1)


def log_threads() -> set[threading.Thread]:
    return {*broker_log._threads.values()}


def test_an_entry_needs_no_further_call_and_holds_up_none(
    damaged: Path,
    caplog: pytest.LogCaptureFixture,
    capfd: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    has_returned = threading.Event()
    slow_filters = [lambda _: has_returned.wait(HANG)]
    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", slow_filters)

    async def main() -> None:
        async with await EventBroker.aopen(damaged) as broker:
            meet_damage(broker)  # on the thread of the event loop
            has_returned.set()
            eventually(lambda: caplog.records)

    asyncio.run(main())
    [entry] = caplog.records
    assert (entry.name, entry.levelname) == ("eventbroker", "ERROR")
    assert entry.message.startswith(DAMAGE)
    assert damaged.name in entry.message
    assert capfd.readouterr().err == ""


@needs_unix("way to delete an open file")
def test_close_returns_after_its_entry_and_the_thread(
    damaged: Path, caplog: pytest.LogCaptureFixture, capfd: pytest.CaptureFixture[str]
) -> None:
    before = log_threads()
    with EventBroker(1), EventBroker.open(damaged) as broker:
        [thread] = log_threads() - before  # none for memory
        broker.create("u", 1)
        damaged.unlink()
    assert not thread.is_alive()
    [entry] = caplog.records
    assert (entry.levelname, entry.message[: len(LAST_CALLS)]) == ("WARNING", LAST_CALLS)
    assert capfd.readouterr().err == ""


@needs_unix("way to delete an open file")
def test_without_a_thread_only_close_reaches_the_logger(
    damaged: Path,
    caplog: pytest.LogCaptureFixture,
    capfd: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def refuse(_: threading.Thread) -> None:
        raise RuntimeError("can't start new thread")

    monkeypatch.setattr(threading.Thread, "start", refuse)
    with EventBroker.open(damaged) as broker:
        meet_damage(broker)
        assert capfd.readouterr().err.startswith(f"eventbroker: {DAMAGE}")
        damaged.unlink()
    [entry] = caplog.records
    assert entry.message.startswith(LAST_CALLS)


def test_a_log_handler_may_close_the_broker(damaged: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    broker = EventBroker.open(damaged)
    has_returned = threading.Event()

    def close(_: logging.LogRecord) -> None:
        has_returned.wait(HANG)
        broker.close()

    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", [close])
    meet_damage(broker)
    has_returned.set()
    eventually(lambda: "closed" in repr(broker))


def program_for(path: Path) -> str:
    """Return a program that logs to its standard output, and leaves a damaged file open."""
    return f"""
import logging, sys
from eventbroker import *
from eventbroker._calls import broker_log
broker_log._THREAD_TIMEOUT = {HANG}
logging.basicConfig(stream=sys.stdout, format="%(levelname)s %(message).15s")
broker = EventBroker.open({str(path)!r})
broker.join("t", "g", "m")
try: broker.poll("t", "g", "m", 1)
except DamagedError: pass
"""


def test_the_exit_loses_no_entry(damaged: Path, run_python: RunPython) -> None:
    done = run_python(program_for(damaged))
    assert (done.stdout, done.stderr, done.returncode) == ("ERROR a damaged block\n", "", 0)


def test_a_subinterpreter_ends_with_an_open_file(damaged: Path, run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
interpreter = create("legacy")
run(interpreter, {program_for(damaged)!r} + LAST)
interpreters.destroy(interpreter)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("ERROR a damaged block\n", "", 0)


def test_an_open_file_changes_neither_threads_nor_loggers(
    path: Path, run_python: RunPython
) -> None:
    """Programs join all threads that they find, and dictConfig disables all loggers that exist."""
    done = run_python(f"""
import logging.config, threading
from eventbroker import *
broker = EventBroker.open({str(path)!r})
print(threading.active_count(), len(threading.enumerate()))
logging.config.dictConfig(dict(version=1))
print(logging.getLogger("eventbroker").disabled)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("1 1\nFalse\n", "", 0)


@pytest.mark.parametrize("install", ["settrace", "setprofile"])
def test_a_debugger_does_not_reveal_the_thread(
    path: Path, run_python: RunPython, install: str
) -> None:
    done = run_python(f"""
import threading
from eventbroker import *
def trace(*_):
    threading.current_thread()
    return trace
threading.{install}(trace)
broker = EventBroker.open({str(path)!r})
print([thread.name for thread in threading.enumerate()])
""")
    assert (done.stdout, done.returncode) == ("['MainThread']\n", 0)


@needs_unix("sigwait")
def test_the_thread_leaves_signals_to_the_program(path: Path, run_python: RunPython) -> None:
    done = run_python(f"""
import signal, threading
from eventbroker import *
from eventbroker._calls import broker_log
broker = EventBroker.open({str(path)!r})
[thread] = broker_log._threads.values()
signal.pthread_kill(thread.ident, signal.SIGTERM)  # ends the process, unless the thread blocks it
broker.close()
print(signal.pthread_sigmask(signal.SIG_BLOCK, ()))
""")
    assert (done.stdout, done.stderr, done.returncode) == ("set()\n", "", 0)
