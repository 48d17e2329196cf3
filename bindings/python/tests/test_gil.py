"""With ctypes, short calls and the steps of workers keep the GIL, but never while they wait."""

import ctypes
import signal
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from itertools import islice, product
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Slow, eventually, functions_of
from marks import needs_unix
from test_file import locked

from eventbroker import EventBroker, FullError, MessageBroker, accelerated
from eventbroker._calls import short_call
from eventbroker._native import no_wait
from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from contextlib import AbstractContextManager
    from pathlib import Path

    from test_thread import RunPython

COUNT = 2000

needs_ctypes = pytest.mark.skipif(accelerated, reason="test_without_the_accelerator runs it")
needs_gil = pytest.mark.skipif(system.is_free_threaded(), reason="this Python has no GIL")


def run_with_ctypes(run_python: RunPython, tests: str, folder: Path) -> None:
    options = ["-o", "addopts=", "-p", "no:cacheprovider", "--disable-plugin-autoload"]
    arguments = [*options, f"--basetemp={folder}", tests]
    program = f"import pytest; raise SystemExit(pytest.main({arguments!r}))"
    done = run_python(program, EVENTBROKER_PURE="1", EVENTBROKER_TEST_ALONE="1")
    assert done.returncode == 0, done.stdout + done.stderr
    assert " passed" in done.stdout


@pytest.mark.skipif(not accelerated, reason="the tests run in this process")
def test_without_the_accelerator(run_python: RunPython, tmp_path: Path) -> None:
    run_with_ctypes(run_python, __file__, tmp_path)


@contextmanager
def counting_turns(interval: float = 10 * HANG) -> Iterator[list[None]]:
    """Yield a list that grows whenever another thread runs, with this switch interval."""

    def count() -> None:
        while not done.wait(0.0001):
            turns.append(None)

    turns: list[None] = []
    done = threading.Event()
    before = sys.getswitchinterval()
    sys.setswitchinterval(interval)
    with ThreadPoolExecutor(1) as pool:
        try:
            pool.submit(count)
            turns.clear()
            yield turns
        finally:
            done.set()
            sys.setswitchinterval(before)


def check_other_threads_run(call: Callable[[], object], interval: float = 10 * HANG) -> None:
    end = time.monotonic() + HANG
    with counting_turns(interval) as turns:
        while not turns:  # eventually would release the GIL itself
            assert time.monotonic() < end
            call()


@needs_ctypes
@needs_gil
@pytest.mark.alone
def test_short_calls_keep_the_gil() -> None:
    with EventBroker.at("memory:", sync=True, capacity=COUNT) as broker:
        broker.create("t", 1)
        with broker.consume("t", "g") as records:
            loop = iter(records)
            with counting_turns() as turns:
                for _ in range(COUNT):
                    broker.send("t", "x", key="k")
                assert len([*islice(loop, COUNT)]) == COUNT
                assert not turns


@needs_ctypes
def test_a_loop_of_calls_starves_no_thread() -> None:
    def send_in_vain() -> None:
        with pytest.raises(FullError):
            broker.send("t", "x")

    def send_and_take(payload: str) -> None:
        broker.send("u", payload)
        next(loop)

    with EventBroker(2, max_payload=2 * no_wait.LARGE_COPY) as broker:
        broker.create("t", 1)
        broker.create("u", 1)
        broker.send_many("t", ["x", "x"])
        check_other_threads_run(send_in_vain)
        with broker.consume("u", "g") as records:
            loop = iter(records)
            check_other_threads_run(lambda: send_and_take("x" * (no_wait.LARGE_COPY + 1)))
            check_other_threads_run(lambda: send_and_take("x"), interval=0.005)


@needs_ctypes
@needs_gil
@pytest.mark.alone
def test_the_specified_calls_keep_the_gil() -> None:
    with EventBroker(1) as events, MessageBroker(2) as messages:
        events.create("t", 1)
        events.join("t", "g", "m")
        messages.create_topic("t")
        with counting_turns() as turns:
            for offset in range(COUNT):
                assert events.publish("t", 0, "x") == messages.publish("t", "x") == offset
                for settle in (events.retry, events.ack):
                    assert events.poll("t", "g", "m", 1)
                    assert settle("t", "g", "m", 0, offset)
                for attempt, answer in enumerate((messages.nack, messages.ack), 1):
                    assert messages.poll("t", "g")
                    assert answer("t", "g", offset, attempt)
            assert not turns


@needs_ctypes
def test_a_call_in_vain_releases_the_gil() -> None:
    """The switch interval is longer than the test, so only the call can let another thread run."""

    def publish_in_vain() -> None:
        with pytest.raises(FullError):
            messages.publish("t", "x" * 1000)

    with EventBroker(1) as events, MessageBroker(1, max_bytes=1) as messages:
        events.create("t", 1)
        events.join("t", "g", "m")
        messages.create_topic("t")
        check_other_threads_run(lambda: events.poll("t", "g", "m", 1))
        check_other_threads_run(lambda: messages.poll("t", "g"))
        events.publish("t", 0, "x")
        messages.publish("t", "x")
        check_other_threads_run(lambda: events.publish("t", 0, "x"))
        check_other_threads_run(publish_in_vain)


@needs_ctypes
def test_a_large_copy_releases_the_gil(monkeypatch: pytest.MonkeyPatch) -> None:
    def poll_and_retry() -> None:
        [record] = broker.poll("t", "g", "m", 1)
        broker.retry("t", "g", "m", 0, record.offset)

    large = "x" * (no_wait.LARGE_COPY + 1)
    with EventBroker(2, max_payload=len(large)) as broker:
        broker.create("t", 1)
        broker.join("t", "g", "m")
        broker.publish("t", 0, large)
        check_other_threads_run(poll_and_retry)
        monkeypatch.delattr(short_call.event_publish, "with_gil")  # a loop would fill the partition
        assert broker.publish("t", 0, large) == 1


@needs_ctypes
def test_the_specified_calls_release_the_gil_for_a_file(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for function in (short_call.event_publish, short_call.event_poll, short_call.event_ack):
        monkeypatch.delattr(function, "with_gil")
    with EventBroker.at(path) as broker:
        broker.create("t", 1)
        broker.join("t", "g", "m")
        assert broker.publish("t", 0, "x") == 0
        assert broker.poll("t", "g", "m", 1) == [("t", 0, 0, "x")]
        assert broker.ack("t", "g", "m", 0, 0)


def check_waits_release_the_gil(broker: EventBroker, outage: AbstractContextManager[None]) -> None:
    """Check that this thread runs while a sender and a worker wait for the end of the outage."""

    def is_called(function: str) -> bool:
        return any(function in functions_of(one.ident) for one in {*threading.enumerate()} - others)

    others = {*threading.enumerate()}
    slow: Any = Slow()
    broker.create("t", 1)
    broker.send("t", "a")
    with broker.serve("t", "g", slow) as service, ThreadPoolExecutor(1) as pool:
        assert slow.entered.wait(HANG)
        with outage:
            slow.leave.set()
            eventually(lambda: is_called("step"))
            sent = pool.submit(broker.send, "t", "b")
            eventually(lambda: is_called("_try"))
            assert not sent.done()
        assert sent.result() == (0, 1)
        service.wait_idle(HANG)


@needs_ctypes
def test_a_busy_file_holds_up_no_other_thread(path: Path) -> None:
    with EventBroker.at(path, timeout=2 * HANG) as broker:
        check_waits_release_the_gil(broker, locked(path))


@needs_ctypes
@pytest.mark.parametrize("sync", [True, "sends"])
def test_a_sync_holds_up_no_other_thread(
    path: Path, sync: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    with EventBroker.at(path, sync=sync) as broker:
        broker.create("t", 1)
        borrowed = EventBroker.from_handle(broker.handle)  # it does not know of sync
        check_other_threads_run(lambda: borrowed.send("t", "x"))
        monkeypatch.delattr(no_wait, "event_send")  # a try would be in vain
        check_other_threads_run(lambda: broker.send("t", "x"))


@needs_ctypes
@needs_unix("pthread_create")
@pytest.mark.alone
def test_a_call_notices_the_signal_of_a_foreign_thread(broker: EventBroker) -> None:
    def signal_and_call(call: Callable[[], object]) -> None:
        thread = ctypes.c_void_p()
        c.pthread_create(ctypes.byref(thread), None, c["raise"], ctypes.c_void_p(signal.SIGINT))
        c.pthread_join(thread, None)
        call()

    c = ctypes.PyDLL(None)
    broker.send("t", "x")
    broker.join("t", "other", "m")
    calls: list[Callable[[], object]] = [
        partial(broker.send, "t", "x"),
        partial(broker.poll, "t", "other", "m", 1),
        partial(broker.ack, "t", "other", "m", 0, 0),
    ]
    with broker.consume("t", "g") as records:
        for call in (*calls, iter(records).__next__):
            with pytest.raises(KeyboardInterrupt):
                signal_and_call(call)


@pytest.mark.parametrize("binary", [False, True])
def test_a_plain_send_has_the_results_of_any_send(binary: bool) -> None:
    """Most cases pass a time, so their sends are not plain. Empty headers have the same effect."""
    texts = ["", "ä\0", "8 bytes.", "\ud800", b"\xff", bytearray(b"b"), None, 1]

    def send_all(headers: Any) -> Iterator[object]:
        broker: Any = EventBroker(5, binary=binary)  # type: ignore[call-overload]
        with broker:
            broker.create("t", 2)
            for topic, payload, key, timeout in product(["t", "u", 1], texts, texts, [0, -1, True]):
                try:
                    yield repr(
                        broker.send(topic, payload, key=key, headers=headers, timeout=timeout)
                    )
                except (TypeError, ValueError, FullError) as error:
                    yield repr(error)
            for record in broker.peek("t", "", 0) + broker.peek("t", "", 1):
                yield record.payload, record.key, record.headers, record.time > 0

    assert [*send_all(None)] == [*send_all(())]
