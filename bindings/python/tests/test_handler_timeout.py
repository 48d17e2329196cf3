"""What Python does about overdue handlers: tasks, threads and the exit."""

import asyncio
import gc
import logging
import threading
import weakref
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually

from eventbroker import EventBroker, HeldRecord
from eventbroker._calls import coroutines
from eventbroker._calls.worker import threads as worker_threads

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

LIMIT: dict[str, Any] = {"handler_timeout": 0.001, "max_attempts": 1}


@pytest.fixture
def broker(caplog: pytest.LogCaptureFixture) -> Iterator[EventBroker]:
    """A broker with a record in the only partition of the topic t."""
    caplog.set_level(logging.CRITICAL)
    with EventBroker(1000) as broker:
        broker.create("t", 1)
        broker.publish("t", 0, "x")
        yield broker
    eventually(lambda: not worker_threads)


async def hang(_: object) -> None:
    await asyncio.Event().wait()


def publish_until(broker: EventBroker, began: Callable[[], bool]) -> None:
    """Publish one record at a time, because on a busy machine an attempt may never start."""

    def offer() -> bool:
        broker.wait_idle("t", "g", HANG)
        return began() or broker.publish("t", 0, "x") < 0

    eventually(offer)


def test_an_async_handler_is_cancelled_once(broker: EventBroker) -> None:
    """The next overdue handler does not interrupt its cleaning up."""
    began: list[bool] = []
    cleaned: list[bool] = []

    async def handle(record: HeldRecord) -> None:
        began.append(first := not began)
        try:
            await hang(record)
        finally:
            while first and not cleaned:  # the first handler waits for the second
                await asyncio.sleep(0.001)
            cleaned.append(first and record.revoked)

    with broker.serve("t", "g", handle, handler_timeout=0.02, max_attempts=1):
        publish_until(broker, lambda: len(began) > 1)
        eventually(lambda: True in cleaned)


def test_an_async_on_error_is_cancelled(broker: EventBroker) -> None:
    began = threading.Event()
    cancelled = threading.Event()

    async def on_error(record: HeldRecord, _: BaseException) -> None:
        began.set()
        try:
            await hang(record)
        except asyncio.CancelledError:
            cancelled.set()
            raise

    options: dict[str, Any] = {"on_error": on_error, "handler_timeout": 0.02, "max_attempts": 1}
    with broker.serve("t", "g", lambda _: 1 / 0, **options):
        publish_until(broker, began.is_set)
        assert cancelled.wait(HANG)


@pytest.mark.parametrize("blocked", ["before its task exists", "before its first step"])
def test_an_overdue_async_handler_never_starts(broker: EventBroker, blocked: str) -> None:
    loop = coroutines._get_loop()
    go = threading.Event()
    began: list[HeldRecord] = []

    async def handle(record: HeldRecord) -> None:
        began.append(record)

    def create_late(_: object, coroutine: Any, **options: Any) -> asyncio.Task[Any]:
        loop.call_soon(go.wait, HANG)
        return asyncio.Task(coroutine, loop=loop, **options)

    if blocked == "before its task exists":
        loop.call_soon_threadsafe(go.wait, HANG)
    else:
        loop.set_task_factory(create_late)
    with broker.serve("t", "g", handle, **LIMIT) as service:
        try:
            eventually(lambda: len(service._workers) > 2)  # the supervisor has replaced the worker
        finally:
            loop.set_task_factory(None)
            go.set()
    eventually(lambda: not worker_threads)
    assert not began


@pytest.mark.parametrize(("exiting", "workers"), [(False, 2), (True, 1)])
def test_a_stopped_service_replaces_its_worker_except_at_the_exit(
    run_python: RunPython, *, exiting: bool, workers: int
) -> None:
    """The supervisor learns of the overdue handler only after the stop."""
    done = run_python(f"""
import logging, threading, time
from eventbroker import EventBroker, _exit
from eventbroker._service import service as module
logging.disable()
_exit._GRACE *= 60
def supervise(handle, real=module.supervise):
    delivery = real(handle)
    overdue.set()
    while service.running: time.sleep(0.001)
    if not delivery: ended.set()
    return delivery
def start(self, work, real=module.Service._start):
    print(work.__name__)
    real(self, work)
module.supervise, module.Service._start = supervise, start
overdue, ended = threading.Event(), threading.Event()
b = EventBroker(1); b.create("t", 1)
service = b.serve("t", "g", lambda _: threading.Event().wait(), handler_timeout=0.001)
b.publish("t", 0, "x")
overdue.wait()
if not {exiting}: service.stop(0); ended.wait()
""")
    assert (done.stdout.count("_work"), done.stderr, done.returncode) == (workers, "", 0)


@pytest.mark.alone
def test_replaced_workers_are_freed(broker: EventBroker) -> None:
    service = broker.serve("t", "g", hang, **LIMIT)
    for _ in range(20):
        broker.wait_idle("t", "g", HANG)
        eventually(lambda: len(worker_threads) == 2)  # the supervisor and a worker
        broker.publish("t", 0, "x")
    broker.wait_idle("t", "g", HANG)
    service.stop()
    eventually(lambda: not worker_threads)
    assert len(service._workers) < 10
    assert len(service._overdue) < 10


def test_a_worker_that_cannot_be_replaced_ends_the_service(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    start = threading.Thread.start

    def start_from_the_test(thread: threading.Thread) -> None:
        if threading.current_thread() is not test:
            raise RuntimeError("can't start new thread")
        start(thread)

    test = threading.current_thread()
    done = threading.Event()
    monkeypatch.setattr(threading.Thread, "start", start_from_the_test)
    service = broker.serve("t", "g", lambda _: done.wait(2 * HANG), **LIMIT)
    with pytest.raises(RuntimeError, match="new thread"):
        service.wait(HANG)
    done.set()


@pytest.mark.alone
def test_the_supervisor_of_a_loop_ends_with_it(broker: EventBroker) -> None:
    """Also if the loop is only collected."""
    with broker.consume("t", "g", **LIMIT):
        assert worker_threads
    eventually(lambda: not worker_threads)
    forgotten = weakref.ref(broker.consume("t", "g", **LIMIT).__enter__()._member)
    eventually(lambda: gc.collect() < 0 or (forgotten() is None and not worker_threads))


def test_the_exit_does_not_wait_for_overdue_handlers(run_python: RunPython) -> None:
    """The test gives handlers an hour instead of a second."""
    done = run_python("""
import asyncio, contextlib, logging, threading
from eventbroker import EventBroker, _exit
logging.disable()
_exit._GRACE *= 3600
b = EventBroker(1); b.create("t", 1)
for group in "fgh": b.create_group("t", group)
b.publish("t", 0, "x")
def hang(record): threading.Event().wait()
async def ahang(record):
    while True:
        with contextlib.suppress(asyncio.CancelledError): await asyncio.sleep(3600)
def consume():
    with b.consume("t", "h", **limit) as records: hang(next(iter(records)))
limit = {"handler_timeout": 0.01, "max_attempts": 1}
b.serve("t", "f", hang, **limit); b.serve("t", "g", ahang, **limit)
threading.Thread(target=consume, daemon=True).start()
for group in "fgh": b.wait_idle("t", group, 60)
""")
    assert (done.stderr, done.returncode) == ("", 0)
