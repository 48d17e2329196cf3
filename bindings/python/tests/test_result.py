"""What a handler leaves behind: context variables, unfinished work, and returned failures."""

import asyncio
import decimal
import itertools
import sqlite3
import sys
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import closing
from contextvars import ContextVar, copy_context
from functools import partial
from multiprocessing.pool import ThreadPool
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, NamedTuple
from unittest.mock import MagicMock, Mock

import pytest
from handlers import HANG, eventually, location

from eventbroker import EventBroker, Position, PubSub

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable, Generator

tenant: ContextVar[str] = ContextVar("tenant", default="nobody")


def drain(broker: EventBroker, how: str, handler: Any, **options: Any) -> None:
    """Give each record one attempt."""

    async def aserve() -> None:
        service = await broker.aserve("t", "g", handler, max_attempts=1, **options)
        tenant.set("later")
        await service.drain(HANG)

    if how == "aserve":
        asyncio.run(aserve())
    else:
        broker.serve("t", "g", handler, max_attempts=1, **options).drain(HANG)


def handle_all(broker: EventBroker, how: str, handler: Any, **options: Any) -> list[str]:
    """Handle three records, and return the reasons of the dead letters."""
    broker.publish_many("t", [(0, "a"), (0, "b"), (0, "c")])
    drain(broker, how, handler, **options)
    return [failure.reason for failure in broker.failures("t", "g")]


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("how", ["serve", "aserve", "lanes", "pool"])
def test_each_call_begins_with_the_context_of_the_start(
    broker: EventBroker, how: Any, is_async: bool
) -> None:
    seen = []

    def handle(_: object) -> bool:
        seen.append(tenant.get())
        tenant.set("handler")
        return True

    async def ahandle(_: object) -> bool:
        token = tenant.set("inner")
        await asyncio.sleep(0)
        tenant.reset(token)  # fails in another context
        return handle(_)

    def start(handler: Any) -> None:
        tenant.set("starter")
        if how.endswith("serve"):
            assert handle_all(broker, how, handler, on_assigned=handler, on_revoked=handler) == []
            return
        with PubSub(dispatcher=how, workers=1 if how == "pool" else None) as pubsub:
            pubsub.create_topic("t")
            pubsub.subscribe("t", "s", handler)
            for _ in range(5):
                pubsub.publish("t", "x")
            pubsub.wait_idle(HANG)

    copy_context().run(start, ahandle if is_async else handle)
    assert seen == ["starter"] * 5


def test_threads_share_neither_decimals_nor_the_async_library(broker: EventBroker) -> None:
    library = ContextVar("current_async_library_cvar", default="")  # as in sniffio

    def handle(_: object) -> None:
        assert (library.get(), decimal.getcontext().prec) == ("", 28)
        decimal.getcontext().prec = 3

    library.set("asyncio")
    with decimal.localcontext(decimal.Context(prec=6)):
        assert handle_all(broker, "serve", handle) == []


@pytest.mark.parametrize("how", ["serve", "aserve"])
def test_on_error_has_the_context_of_its_handler(broker: EventBroker, how: str) -> None:
    def handle(record: Any) -> None:
        tenant.set(record.payload)
        raise ValueError

    reasons = handle_all(broker, how, handle, on_error=lambda r, _: r.reject(tenant.get()))
    assert reasons == ["a", "b", "c"]


async def fail() -> None:
    await asyncio.sleep(0)
    raise ValueError("late")


def fail_in_future() -> Future[None]:
    future: Future[None] = Future()
    future.set_exception(ValueError("late"))
    return future


async def generate() -> AsyncIterator[None]:
    yield


def finished(result: object) -> Future[object]:
    future: Future[object] = Future()
    future.set_result(result)
    return future


def cancelled() -> Future[None]:
    future: Future[None] = Future()
    future.cancel()
    return future


def make_cycle() -> list[object]:
    cycle: list[object] = []
    cycle.append(cycle)
    return cycle


class Point(NamedTuple):
    """A row."""

    x: int
    y: int


class Pool:
    """Returns itself when it is awaited, like many clients."""

    def __await__(self) -> Generator[None, None, Pool]:
        yield
        return self


class Refusal:
    """An awaitable that is neither a coroutine nor a future."""

    def __await__(self) -> Generator[None, None, bool]:
        yield
        return False


class Untouchable(list[object]):
    """Raises at any use, as an array does in a comparison."""

    def _refuse(self, *_: object) -> Any:
        raise AssertionError

    __eq__ = __bool__ = __iter__ = __len__ = __getattribute__ = _refuse
    __hash__ = None


def query() -> sqlite3.Cursor:
    with closing(sqlite3.connect(":memory:")) as database:
        return database.execute("select 1")


FALSE = "RuntimeError: the handler returned False: return None if the work is done"
LAZY = "returned a lazy generator, whose work may not have run: loop over it in the handler"
FAILURES: list[tuple[Callable[[], object], str]] = [
    (lambda: False, FALSE),
    (lambda: -1, "returned -1, as publish does if the partition is full: return None if"),
    (lambda: ValueError("no"), "ValueError: no"),
    (lambda: ValueError, "returned the class ValueError: return None if"),
    (SystemExit, "RuntimeError: the handler's work ended with SystemExit"),
    (fail, "ValueError: late" + location(fail, 2)),
    (fail_in_future, "ValueError: late"),
    (cancelled, "returned a future that was cancelled: let it finish"),
    (lambda: finished(result=False), FALSE),
    (lambda: finished([finished(fail())]), "ValueError: late"),
    (lambda: asyncio.sleep(0, result=False), FALSE),
    (Refusal, FALSE),
    (generate, "returned a lazy async_generator"),
    (lambda: (_ for _ in ()), LAZY),
    (lambda: [(_ for _ in ())], LAZY),
    (lambda: map(print, "a"), "returned a lazy map"),
    (lambda: itertools.chain("a"), "returned a lazy chain"),
    (lambda: ["sent", False], "returned False in a list"),
    (lambda: {4, -1}, "returned -1 in a set"),
    (lambda: (None, 4, -1), "returned -1 in a tuple"),
    (lambda: {"a": True, "b": False}, "returned False in a dict"),
    (lambda: ("row", [ValueError("no")]), "ValueError: no"),
    (lambda: ("row", finished(result=False)), FALSE),
    (lambda: [asyncio.sleep(0), fail()], "ValueError: late"),
    (lambda: {"a": fail_in_future()}, "ValueError: late"),
    ({"a": fail_in_future()}.values, "ValueError: late"),
    (lambda: {fail_in_future(): "a"}, "ValueError: late"),
    (lambda: wait([fail_in_future()]), "ValueError: late"),
]
SUCCESSES: list[Callable[[], object]] = [
    lambda: [True, 0, -1.0, -2, "", None, int],
    lambda: 0,
    lambda: ("order", False),
    lambda: {"id": 7, "paid": False},
    lambda: {"items": [], "more": False},
    lambda: [(False,), [-1], {"paid": False}],
    lambda: [Position(0, -1)] * 1024,
    lambda: Point(0, -1),
    lambda: [finished(7), asyncio.sleep(0)],
    lambda: [Pool()],
    lambda: Mock(spec=Future),
    MagicMock,
    Pool,
    Untouchable,
    make_cycle,
    query,
]

in_each_service = pytest.mark.parametrize("how", ["serve", "aserve"])


def handle_each(
    how: str, results: list[Callable[[], object]], *, is_async: bool = False
) -> dict[int, str]:
    """Return each result for a record of its own. Return the reasons by the index of the result."""

    def handle(record: Any) -> object:
        return results[record.offset]()

    async def ahandle(record: Any) -> object:
        return handle(record)

    with EventBroker(100) as broker:
        broker.create("t", 1)
        broker.send_many("t", ["x"] * len(results))
        drain(broker, how, ahandle if is_async else handle)
        return {one.record.offset: one.reason for one in broker.failures("t", "g")}


@in_each_service
@pytest.mark.parametrize("is_async", [False, True])
def test_a_returned_failure_fails_the_attempt(how: str, is_async: bool) -> None:
    reasons = handle_each(how, [result for result, _ in FAILURES], is_async=is_async)
    for index, (_, said) in enumerate(FAILURES):
        assert said in reasons.get(index, ""), index


@in_each_service
@pytest.mark.parametrize("is_async", [False, True])
def test_any_other_result_acknowledges(how: str, is_async: bool) -> None:
    assert handle_each(how, SUCCESSES, is_async=is_async) == {}


@in_each_service
def test_the_false_of_numpy_fails(how: str, monkeypatch: pytest.MonkeyPatch) -> None:
    flag = type("bool", (int,), {})
    monkeypatch.setitem(sys.modules, "numpy", SimpleNamespace(bool_=flag))
    assert handle_each(how, [lambda: flag(1), lambda: flag(0)]) == {1: FALSE}


@in_each_service
def test_the_work_of_pools(how: str) -> None:
    with ThreadPoolExecutor(1) as executor, ThreadPool(1) as pool:
        results: list[Callable[[], object]] = [
            lambda: executor.submit(int, "1"),
            lambda: pool.apply_async(int, ["1"]),
            lambda: executor.submit(int, "x"),
            lambda: pool.map_async(int, ["1", "x"]),
            lambda: executor.submit(lambda: time.sleep(0.01) or next(iter(()))),  # type: ignore[func-returns-value]
            lambda: executor.map(int, ["1"]),
            lambda: pool.imap(int, ["1"]),
        ]
        reasons = handle_each(how, results)
    assert [*reasons] == [2, 3, 4, 5, 6]
    assert all(reasons[index].startswith("ValueError: invalid literal") for index in (2, 3))
    assert "StopIteration" in reasons[4]


@in_each_service
def test_a_task_of_the_same_or_another_event_loop(how: str) -> None:
    async def start() -> object:
        return asyncio.create_task(fail_later())

    async def fail_later() -> None:
        await asyncio.sleep(0.02)
        await fail()

    with closing(asyncio.new_event_loop()) as other, ThreadPoolExecutor(1) as executor:
        executor.submit(other.run_forever)
        try:
            elsewhere = partial(asyncio.run_coroutine_threadsafe, loop=other)
            reasons = handle_each(how, [start, lambda: elsewhere(start()).result()], is_async=True)
        finally:
            other.call_soon_threadsafe(other.stop)
    assert reasons == dict.fromkeys([0, 1], "ValueError: late" + location(fail, 2))


class Watched(Future[None]):
    """Ends only after the service has begun to wait for it."""

    def add_done_callback(self, fn: Any) -> None:
        super().add_done_callback(fn)
        threading.Timer(0.01, self.set_result, [None]).start()


@in_each_service
def test_all_work_ends_before_the_attempt_fails(broker: EventBroker, how: str) -> None:
    slow: list[Watched] = []
    were_done = []

    def handle(_: object) -> object:
        slow.append(Watched())
        return [False, fail_in_future(), fail(), slow[-1]]

    handle_all(broker, how, handle, on_error=lambda *_: were_done.append(slow[-1].done()))
    assert were_done == [True] * 3
    assert not any(future.cancelled() for future in slow)


@in_each_service
def test_returned_coroutines_run_together(broker: EventBroker, how: str) -> None:
    async def handle(_: object) -> object:
        queue: asyncio.Queue[int] = asyncio.Queue()
        return [queue.get(), queue.put(1)]

    assert handle_all(broker, how, handle) == []


@in_each_service
@pytest.mark.parametrize("is_late", [False, True])
def test_the_time_limit_cancels_returned_work(how: str, is_late: bool) -> None:
    future: Future[None] = Future()

    def handle(record: Any) -> object:
        if is_late and how == "serve":
            eventually(lambda: record.revoked)
        return [future, asyncio.sleep(HANG)]

    async def main() -> None:
        options: Any = {"max_attempts": 1, "handler_timeout": 0.02}
        async with getattr(broker, how)("t", "g", handle, **options):
            await asyncio.to_thread(eventually, future.cancelled)

    with EventBroker(1) as broker:
        broker.create("t", 1)
        broker.send("t", "x")
        asyncio.run(main())
        assert len(broker.failures("t", "g")) == 1


@in_each_service
def test_a_stop_that_gives_up_cancels_returned_work(broker: EventBroker, how: str) -> None:
    future: Future[None] = Future()
    started = threading.Event()

    def handle(_: object) -> object:
        started.set()
        return future

    async def main() -> None:
        async with getattr(broker, how)("t", "g", handle, max_attempts=1) as service:
            await asyncio.to_thread(started.wait, HANG)
            assert len(await getattr(service, "astop", service.stop)(0)) == 1
            await asyncio.to_thread(eventually, future.cancelled)

    broker.send("t", "x")
    asyncio.run(main())
    assert (broker.failures("t", "g"), broker.inspect("t").groups[0].lag) == ([], 1)


@in_each_service
def test_only_the_record_with_the_result_fails(broker: EventBroker, how: str) -> None:
    async def handle(record: Any) -> bool | None:
        if record.payload == "b":
            return False
        await record.aack()
        return None

    assert handle_all(broker, how, handle) == [FALSE]
    assert broker.failures("t", "g")[0].record.payload == "b"


@in_each_service
def test_a_settled_or_revoked_record_has_no_failure(broker: EventBroker, how: str) -> None:
    errors = []

    def handle(record: Any) -> object:
        if record.offset < 2:
            return record.ack() and [record.ack(), fail_in_future()]
        broker.seek("t", "g", 0, record.offset + 1)
        return not record.revoked

    assert handle_all(broker, how, handle, on_error=lambda _, error: errors.append(error)) == []
    assert errors == []


@in_each_service
@pytest.mark.parametrize("has_work", [False, True])
def test_a_callback_fails_only_by_its_work(
    broker: EventBroker, how: str, has_work: bool, caplog: pytest.LogCaptureFixture
) -> None:
    def on_revoked(_: object) -> object:
        return [fail()] if has_work else [ValueError("late"), False]

    assert handle_all(broker, how, id, on_revoked=on_revoked) == []
    assert ("Error: " in caplog.text) == has_work
