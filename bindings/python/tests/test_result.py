"""What a handler leaves behind: context variables, unfinished work, and returned failures."""

from __future__ import annotations

import asyncio
import decimal
import warnings
from concurrent.futures import Future
from contextvars import ContextVar, copy_context
from functools import wraps
from typing import TYPE_CHECKING, Any
from unittest.mock import AsyncMock

import pytest
from handlers import HANG, location

from eventbroker import EventBroker, PubSub

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Generator, Iterator

tenant: ContextVar[str] = ContextVar("tenant", default="nobody")


def handle_all(broker: EventBroker, how: str, handler: Any, **options: Any) -> list[str]:
    """Handle three records, and return the reasons of the dead letters."""

    async def aserve() -> None:
        service = await broker.aserve("t", "g", handler, max_attempts=1, **options)
        tenant.set("later")
        await service.drain(HANG)

    broker.publish_many("t", [(0, "a"), (0, "b"), (0, "c")])
    if how == "aserve":
        asyncio.run(aserve())
    else:
        broker.serve("t", "g", handler, max_attempts=1, **options).drain(HANG)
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


class Pool:
    """Returns itself when it is awaited, like many clients."""

    def __await__(self) -> Generator[None, None, Pool]:
        yield
        return self


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(
    ("work", "reason"),
    [
        (fail, "ValueError: late" + location(fail, 2)),
        (lambda: asyncio.ensure_future(fail()), "ValueError: late" + location(fail, 2)),
        (fail_in_future, "ValueError: late"),
        (generate, "TypeError: the handler returned a generator, whose body has not run"),
        (
            lambda: (_ for _ in ()),
            "TypeError: the handler returned a generator, whose body has not run",
        ),
        (Pool, ""),
        (list, ""),
    ],
)
def test_aserve_finishes_returned_work_or_fails(
    broker: EventBroker, work: Any, reason: str, is_async: bool
) -> None:
    async def handle(_: object) -> Any:
        return work()

    reasons = handle_all(broker, "aserve", handle if is_async else lambda _: work())
    assert reasons == ([reason] * 3 if reason else [])


@pytest.mark.parametrize(
    ("source", "work"),
    [
        ("def handle(_): return fail_in_future()", "a future"),
        ("def handle(_): return generate()", "a generator"),
        ("async def handle(_): return asyncio.get_running_loop().create_future()", "an awaitable"),
        ("async def handle(_): return [1]", ""),
    ],
)
def test_serve_warns_once_of_returned_work(
    broker: EventBroker, source: str, work: str, request: pytest.FixtureRequest
) -> None:
    names = {**globals()}
    exec(compile(source, file := f"{request.node.name}{id(names)}", "exec"), names)
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        assert handle_all(broker, "serve", names["handle"]) == []
    found = [(one.filename, str(one.message).partition(",")[0]) for one in caught]
    assert found == ([(file, f"the handler handle returned {work}")] if work else [])


def finished(result: object) -> Future[object]:
    future: Future[object] = Future()
    future.set_result(result)
    return future


class Refusal:
    """An awaitable that is neither a coroutine nor a future."""

    def __await__(self) -> Generator[None, None, bool]:
        yield
        return False


async def refuse(_: object) -> bool:
    return False


async def reject_and_refuse(record: Any) -> bool:
    return not await record.areject("no")


async def refuse_the_second(record: Any) -> bool | None:
    if record.payload == "b":
        return False
    await record.aack()
    return None


@pytest.fixture
def caught(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[warnings.WarningMessage]]:
    """The warnings of the test, also about handlers that earlier tests have used."""
    monkeypatch.setattr("eventbroker._calls.result._warned", set())
    with warnings.catch_warnings(record=True) as found:
        warnings.simplefilter("always")
        yield found


def name_results(caught: list[warnings.WarningMessage]) -> list[str]:
    assert all((one.category, one.filename) == (RuntimeWarning, __file__) for one in caught)
    return [str(one.message).partition(" returned ")[2].partition(",")[0] for one in caught]


@pytest.mark.parametrize("how", ["serve", "aserve"])
@pytest.mark.parametrize(
    ("handler", "results", "dead_letters"),
    [
        (lambda _: False, ["False"], 0),
        (refuse, ["False"], 0),
        (refuse_the_second, ["False"], 0),
        (lambda _: asyncio.sleep(0, result=False), ["False"], 0),
        (lambda _: Refusal(), ["False"], 0),
        (lambda record: record.revoked, ["False"], 0),
        (lambda record: ValueError(record.payload), ["an exception"], 0),
        (lambda _: ValueError, ["an exception"], 0),
        (lambda record: record.offset > 0 and ValueError(), ["False", "an exception"], 0),
        (lambda record: [True, 0, ""][record.offset], [], 0),
        (lambda record: record.ack() and record.ack(), [], 0),
        (lambda record: record.retry("no") and ValueError(), [], 3),
        (reject_and_refuse, [], 3),
    ],
)
def test_a_returned_failure_is_acknowledged_with_one_warning(
    how: str, handler: Any, results: list[str], dead_letters: int, caught: Any
) -> None:
    with EventBroker.at("memory:") as broker:
        broker.create("t")
        assert len(handle_all(broker, how, handler)) == dead_letters
        assert broker.inspect("t").groups[0].lag == 0
    assert name_results(caught) == results


def test_a_mock_gets_the_warning(broker: EventBroker, caught: Any) -> None:
    assert handle_all(broker, "serve", AsyncMock(return_value=False)) == []
    assert ["returned False" in str(one.message) for one in caught] == [True]


@pytest.mark.parametrize(("how", "result"), [("serve", "a future"), ("aserve", "False")])
def test_a_future_with_false(broker: EventBroker, how: str, result: str, caught: Any) -> None:
    assert handle_all(broker, how, lambda _: finished(result=False)) == []
    assert name_results(caught) == [result]


@pytest.mark.parametrize("how", ["serve", "aserve"])
def test_false_gets_no_warning_from_a_callback_or_for_a_revoked_record(
    broker: EventBroker, how: str, caught: Any
) -> None:
    def handle(record: Any) -> bool:
        if record.offset == 0:
            raise ValueError
        broker.seek("t", "g", 0, record.offset + 1)
        return not record.revoked

    callbacks = dict.fromkeys(("on_assigned", "on_revoked", "on_error"), lambda *_: False)
    assert len(handle_all(broker, how, handle, **callbacks)) == 1
    assert caught == []


def test_handlers_with_one_decorator_each_get_a_warning(broker: EventBroker, caught: Any) -> None:
    for handler in (refuse, refuse_the_second):
        handle_all(broker, "serve", wraps(handler)(lambda record, inner=handler: inner(record)))
    assert name_results(caught) == ["False"] * 2


@pytest.mark.usefixtures("caught")
@pytest.mark.parametrize("how", ["serve", "aserve"])
def test_a_warning_that_raises_fails_no_record(
    broker: EventBroker, how: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    reported: list[Exception] = []
    monkeypatch.setattr("eventbroker._calls.result.report", reported.append)
    warnings.simplefilter("error")
    assert handle_all(broker, how, refuse) == []
    assert [type(error) for error in reported] == [RuntimeWarning]
