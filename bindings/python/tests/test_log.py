"""What a broker logs outside any call: warnings about its file, and about closing."""

import asyncio
import logging
import threading
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually, functions_of
from homes import HOMES, new_home
from marks import needs_unix
from test_subinterpreter import HEAD

from eventbroker import DamagedError, EventBroker, PubSub
from eventbroker._calls import broker_log

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DAMAGE = "a damaged block holds up a partition: error="


@pytest.fixture
def damaged(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> Path:
    """A file whose only record is damaged. Its name must not be taken for a format."""
    monkeypatch.setattr(broker_log, "_THREAD_TIMEOUT", HANG)
    path = tmp_path / "%s{0}.db"
    path.touch()  # otherwise at would take the name for a variable that was not expanded
    with EventBroker.at(path) as broker:
        broker.create("t", 1)
        broker.send("t", "intact")
    caplog.clear()
    path.write_bytes(path.read_bytes().replace(b"intact", b"broken"))
    return path


def meet_damage(broker: EventBroker) -> None:
    broker.join("t", "g", "m")
    with pytest.raises(DamagedError):
        broker.poll("t", "g", "m", 1)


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
        async with await EventBroker.aat(damaged) as broker:
            meet_damage(broker)  # on the thread of the event loop
            has_returned.set()
            eventually(lambda: caplog.records)

    asyncio.run(main())
    [entry] = caplog.records
    assert (entry.name, entry.levelname) == ("eventbroker", "ERROR")
    assert entry.message.startswith(DAMAGE)
    assert damaged.name in entry.message
    assert capfd.readouterr().err == ""


def test_all_brokers_share_a_thread_for_which_close_waits(
    damaged: Path, caplog: pytest.LogCaptureFixture, capfd: pytest.CaptureFixture[str]
) -> None:
    with EventBroker(1), PubSub(), EventBroker.at(damaged) as broker:
        assert len(broker_log._running) == 1
        meet_damage(broker)
    [entry] = caplog.records
    assert entry.message.startswith(DAMAGE)
    assert capfd.readouterr().err == ""


def test_without_a_thread_only_close_reaches_the_logger(
    damaged: Path,
    caplog: pytest.LogCaptureFixture,
    capfd: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def refuse(_: threading.Thread) -> None:
        raise RuntimeError("can't start new thread")

    broker_log.end()
    monkeypatch.setattr(threading.Thread, "start", refuse)
    with EventBroker.at(damaged) as broker, EventBroker.at("memory:") as in_memory:
        meet_damage(broker)
        assert capfd.readouterr().err.startswith(f"eventbroker: {DAMAGE}")
        in_memory.create("t", groups=["g"])
        in_memory.send("t", "unhandled")
    [entry] = caplog.records
    assert entry.message.startswith("records were not handled")


def test_opening_returns_after_its_warning(
    path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[EventBroker] = []
    has_entry = threading.Event()
    may_log = threading.Event()

    def hold(_: logging.LogRecord) -> bool:
        has_entry.set()
        return may_log.wait(HANG)

    monkeypatch.setattr(broker_log, "_THREAD_TIMEOUT", HANG)
    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", [hold])
    opener = threading.Thread(target=lambda: opened.append(EventBroker.at(path)))
    opener.start()
    assert has_entry.wait(HANG)
    eventually(lambda: "flush" in functions_of(opener.ident)[:1] or opened)
    has_waited = not opened
    may_log.set()
    opener.join()
    opened[0].close()
    assert has_waited
    assert "created a new file" in caplog.text


def test_a_log_handler_may_close_the_broker(damaged: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    broker = EventBroker.at(damaged)
    has_returned = threading.Event()

    def close(_: logging.LogRecord) -> None:
        has_returned.wait(HANG)
        broker.close()

    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", [close])
    meet_damage(broker)
    has_returned.set()
    eventually(lambda: "closed" in repr(broker))


@pytest.mark.parametrize("home", HOMES)
def test_the_warnings_of_calls_reach_the_logger_before_the_broker_is_closed(
    home: str, tmp_path: Path, caplog: pytest.LogCaptureFixture, capfd: pytest.CaptureFixture[str]
) -> None:
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("t", groups=["g"])
        broker.failures("t", "misspelled")
        eventually(lambda: "the group does not exist" in caplog.text)
    assert "eventbroker: " not in capfd.readouterr().err


def test_a_loop_in_memory_logs_many_dead_letters_of_an_operator(
    caplog: pytest.LogCaptureFixture,
    capfd: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    has_ended = threading.Event()
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        for number in range(200):
            broker.send("t", "x", id=str(number))
        with broker.consume("t", "g", timeout=0, backoff=3600) as records:
            for record in records:
                record.retry()
        for number in range(200):
            assert broker.reject_id("t", "g", str(number))
        slow_filters = [lambda _: has_ended.wait(HANG)]
        monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", slow_filters)
        with broker.consume("t", "g"):
            pass
        has_ended.set()
        eventually(lambda: caplog.text.count("new dead letter") == 200)
    assert capfd.readouterr().err == ""


def close_while_the_logger_has_an_entry(
    close: Callable[[], object], cause_entry: Callable[[], object], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Check that close waits for the thread of the log."""
    has_entry = threading.Event()
    may_log = threading.Event()

    def hold(_: logging.LogRecord) -> bool:
        has_entry.set()
        return may_log.wait(HANG)

    monkeypatch.setattr(broker_log, "_THREAD_TIMEOUT", HANG)
    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", [hold])
    cause_entry()
    assert has_entry.wait(HANG)
    closer = threading.Thread(target=close)
    closer.start()
    eventually(lambda: "flush" in functions_of(closer.ident)[:1] or not closer.is_alive())
    closer.join(0.01)
    has_waited = closer.is_alive()
    may_log.set()
    closer.join()
    assert has_waited


def test_close_in_memory_returns_after_the_last_entry(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    broker = EventBroker.at("memory:")
    broker.create("t")
    close_while_the_logger_has_an_entry(
        broker.close, lambda: broker.failures("t", "g"), monkeypatch
    )
    assert "the group does not exist" in caplog.text


def test_close_of_pubsub_returns_after_the_entry_of_a_timeout(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_return = threading.Event()
    pubsub = PubSub(dispatcher="pool", handler_timeout=0.01, max_attempts=1)
    pubsub.create_topic("t")
    pubsub.subscribe("t", "s", lambda _: may_return.wait(HANG))
    close_while_the_logger_has_an_entry(pubsub.close, lambda: pubsub.publish("t", "x"), monkeypatch)
    may_return.set()
    assert "the handler took longer than 10ms" in caplog.text


IN_MEMORY = """
import logging, sys
from eventbroker import *
logging.basicConfig(stream=sys.stdout, format="%(message).24s")
broker = EventBroker.at("memory:")
broker.create("t")
broker.failures("t", "g")
"""


def test_the_exit_loses_no_entry_of_a_broker_in_memory(run_python: RunPython) -> None:
    done = run_python(IN_MEMORY)
    assert (done.stdout, done.stderr, done.returncode) == ("the group does not exist\n", "", 0)


def program_for(path: Path) -> str:
    """Return a program that logs to its standard output, and leaves a damaged file open."""
    return f"""
import logging, sys
from eventbroker import *
from eventbroker._calls import broker_log
broker_log._THREAD_TIMEOUT = {HANG}
logging.basicConfig(stream=sys.stdout, format="%(levelname)s %(message).15s")
broker = EventBroker.at({str(path)!r})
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
run(interpreter, {program_for(damaged)!r})
interpreters.destroy(interpreter)
""")
    assert (done.stdout, done.returncode) == ("", 0)
    assert done.stderr.startswith(f"eventbroker: {DAMAGE}")  # it must not take the process's queue


def test_an_open_file_changes_neither_threads_nor_loggers(
    path: Path, run_python: RunPython
) -> None:
    """Programs join all threads that they find, and dictConfig disables all loggers that exist."""
    done = run_python(f"""
import logging.config, threading
from eventbroker import *
broker = EventBroker.at({str(path)!r})
print(threading.active_count(), len(threading.enumerate()))
logging.config.dictConfig(dict(version=1))
print(logging.getLogger("eventbroker").disabled)
""")
    assert (done.stdout, done.returncode) == ("1 1\nFalse\n", 0)
    assert done.stderr.startswith("created a new file")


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
broker = EventBroker.at({str(path)!r})
print([thread.name for thread in threading.enumerate()])
""")
    assert (done.stdout, done.returncode) == ("['MainThread']\n", 0)


@needs_unix("sigwait")
def test_the_thread_leaves_signals_to_the_program(run_python: RunPython) -> None:
    done = run_python("""
import signal, threading
from eventbroker import *
from eventbroker._calls import broker_log
broker = EventBroker(1)
[thread] = broker_log._running
signal.pthread_kill(thread.ident, signal.SIGTERM)  # ends the process, unless the thread blocks it
broker.close()
print(signal.pthread_sigmask(signal.SIG_BLOCK, ()))
""")
    assert (done.stdout, done.stderr, done.returncode) == ("set()\n", "", 0)
