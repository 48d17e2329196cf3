"""An idle main thread sleeps outside the library, and still reacts to signals."""

import _thread
import ctypes
import os
import signal
import socket
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, NoReturn

import pytest
from handlers import HANG, eventually, functions_of, is_asleep

from eventbroker import EventBroker, TimedOutError, run
from eventbroker._calls import sleep, wait

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path
    from types import FrameType

    from eventbroker import Service

MAIN = threading.main_thread()


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    with EventBroker(10) as broker:
        broker.create("t", 1)
        yield broker


@pytest.fixture(autouse=True)
def calls(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Shorten the main thread's slices to a millisecond, and list them: each is one call."""

    def shorten(milliseconds: int) -> int:
        if threading.current_thread() is not MAIN:
            return milliseconds
        made.append(milliseconds)
        return 1

    made: list[int] = []
    slices = wait.slices
    for module in "_calls.wait", "_event.topic":
        monkeypatch.setattr(f"eventbroker.{module}.slices", lambda *a: map(shorten, slices(*a)))
    return made


def count_sleeps() -> int:
    return functions_of(MAIN.ident).count("_watch")


@contextmanager
def when_asleep(act: Callable[[], object], sleeps: int = 1) -> Iterator[None]:
    """Call act on another thread, as soon as the main thread is in this many nested sleeps."""

    def wait_and_act() -> None:
        try:
            eventually(lambda: count_sleeps() == sleeps and is_asleep(MAIN))
        finally:
            act()

    with ThreadPoolExecutor(1) as pool:
        acted = pool.submit(wait_and_act)
        yield
        acted.result()


@contextmanager
def own_wakeup() -> Iterator[socket.socket]:
    """Set a wakeup descriptor, as an event loop does, and check that it remains."""
    reader, writer = socket.socketpair()
    with reader, writer:
        reader.settimeout(HANG)
        writer.settimeout(0)
        signal.set_wakeup_fd(writer.fileno())
        try:
            yield reader
        finally:
            assert signal.set_wakeup_fd(-1) == writer.fileno()


def time_out(*_: object) -> NoReturn:
    raise TimeoutError  # an OSError, like those that the sleep expects of the system


@pytest.mark.parametrize("method", ["wait", "run", "consume", "batches", "next"])
@pytest.mark.parametrize("home", ["memory", "file"])
def test_an_idle_wait_makes_no_calls(home: str, method: str, path: Path, calls: list[int]) -> None:
    # A loop does not sleep while the process has another member of a group with the same name.
    group = f"{home}-{method}"
    with EventBroker.at(path if home == "file" else "memory:") as broker, ExitStack() as stack:
        broker.create("t", 1)
        end: Callable[[], object] = partial(broker.send, "t", "x")
        call: Callable[[], object]
        if method in ("wait", "run"):
            service = stack.enter_context(broker.serve("t", group, id))
            call = service.wait if method == "wait" else partial(run, service)
            end = service.stop
        elif method == "next":
            call = partial(broker.topic("t").join(group, "m").next, timeout=HANG)
        else:
            records: Any = stack.enter_context(broker.consume("t", group))
            call = partial(next, iter(records if method == "consume" else records.batches(2)))
        with when_asleep(end):
            call()
        assert len(calls) < 5  # a call before the sleep, one after it, and few in vain


def signals_of_other_threads_end_the_sleep(service: Service) -> None:
    signal.signal(signal.SIGTERM, time_out)
    for send in _thread.interrupt_main, signal.raise_signal:
        with when_asleep(partial(send, signal.SIGTERM)), pytest.raises(TimeoutError):
            service.wait()
        with own_wakeup() as reader:
            with when_asleep(partial(send, signal.SIGTERM)), pytest.raises(TimeoutError):
                service.wait()
            assert reader.recv(2) == bytes([signal.SIGTERM])


def a_signal_handler_can_sleep_too(service: Service) -> None:
    def handle(*_: object) -> None:
        with when_asleep(service.stop, sleeps=2):
            service.wait()

    signal.signal(signal.SIGTERM, handle)
    with when_asleep(partial(signal.raise_signal, signal.SIGTERM)):
        service.wait()


def a_signal_handler_can_set_a_wakeup_descriptor(service: Service) -> None:
    def handle(*_: object) -> None:
        stack.enter_context(own_wakeup())
        service.stop()

    signal.signal(signal.SIGTERM, handle)
    with ExitStack() as stack, when_asleep(partial(signal.raise_signal, signal.SIGTERM)):
        service.wait()


def an_event_loop_misses_no_signal(service: Service) -> None:
    """The signal comes just when the sleep has replaced the loop's descriptor, to find it."""

    def set_and_signal(descriptor: int) -> int:
        patch.undo()
        earlier = signal.set_wakeup_fd(descriptor)
        signal.raise_signal(signal.SIGTERM)
        return earlier

    signal.signal(signal.SIGTERM, lambda *_: service.stop())
    with pytest.MonkeyPatch.context() as patch, own_wakeup() as reader:
        patch.setattr(sleep, "_set_wakeup", set_and_signal)
        service.wait()
        assert reader.recv(2) == bytes([signal.SIGTERM])


def an_exception_at_any_line_leaves_the_wakeup_descriptor(service: Service) -> None:
    def sleep_and_raise(line: int) -> bool:
        """Raise as a signal handler would, and return whether the sleep has reached the line."""

        def trace(frame: FrameType, event: str, _: object) -> Any:
            nonlocal line
            if frame.f_code.co_filename != sleep.__file__:
                return None
            if event == "line" and (line := line - 1) == 0:
                raise KeyboardInterrupt
            return trace

        with own_wakeup(), suppress(KeyboardInterrupt):
            sys.settrace(trace)
            sleep.sleep_until_ready(service._handle, inf, lambda: True)
        sys.settrace(None)
        return line == 0

    line = 1
    while sleep_and_raise(line):
        line += 1
    assert line > 1


def a_refused_poll_only_ends_the_sleep(service: Service) -> None:
    """A sandbox that forbids new descriptors makes the system refuse poll."""
    if sys.platform == "linux":
        import resource  # noqa: PLC0415 - Windows has none

        limits = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (0, limits[1]))
        try:
            with pytest.raises(TimedOutError):
                service.wait(0.05)
        finally:
            resource.setrlimit(resource.RLIMIT_NOFILE, limits)


def a_forked_child_has_no_wakeup_descriptor(service: Service) -> None:
    def fork() -> None:
        if (child := os.fork()) == 0:
            os._exit(signal.set_wakeup_fd(-1) != -1)
        statuses.append(os.waitpid(child, 0)[1])
        service.stop()

    statuses: list[int] = []
    with when_asleep(fork):
        service.wait()
    assert statuses == [0]


@pytest.mark.alone
def test_signals(broker: EventBroker) -> None:
    """The checks share a process, because its start costs more than they do."""
    checks = [
        signals_of_other_threads_end_the_sleep,
        a_signal_handler_can_sleep_too,
        a_signal_handler_can_set_a_wakeup_descriptor,
    ]
    if sys.platform != "win32":  # Windows has no pipe and no fork
        checks += [
            an_event_loop_misses_no_signal,
            an_exception_at_any_line_leaves_the_wakeup_descriptor,
            a_refused_poll_only_ends_the_sleep,
            a_forked_child_has_no_wakeup_descriptor,
        ]
    for check in checks:
        with broker.serve("t", "g", id) as service:
            check(service)
        assert signal.set_wakeup_fd(-1) == -1, check


def test_another_thread_can_raise_in_the_sleep(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Packages for time limits do that, and Python sends no signal for it."""

    def interrupt() -> None:
        thread = ctypes.c_ulong(MAIN.ident or 0)
        ctypes.pythonapi.PyThreadState_SetAsyncExc(thread, ctypes.py_object(TimeoutError))
        try:
            eventually(lambda: not count_sleeps())
        finally:
            service.stop()

    monkeypatch.setattr(sleep, "_LONG_SLICE", 100)
    service = broker.serve("t", "g", id)
    with service, when_asleep(interrupt), pytest.raises(TimeoutError):
        service.wait()


def test_only_errors_of_the_system_are_ignored() -> None:
    assert sleep._attempt(os.close, -1) is None
    with pytest.raises(TimeoutError):
        sleep._attempt(time_out)


def test_a_nested_loop_gets_a_partition_that_moves_later(
    broker: EventBroker, calls: list[int]
) -> None:
    """Until the member a leaves, it owns the partition, and the inner loop is idle."""

    def leave_later() -> None:
        eventually(lambda: len(calls) > 2 or count_sleeps())
        broker.leave("t", "g", "a")

    broker.send("t", "x")
    with broker.consume("t", "g", member="c") as outer, ThreadPoolExecutor(1) as pool:
        held = next(iter(outer))
        broker.join("t", "g", "a")
        with broker.consume("t", "g", member="b", timeout=HANG) as inner:
            pool.submit(leave_later)
            assert (next(iter(inner)).payload, held.revoked) == ("x", True)
            assert len(calls) > 2
