"""What a handler leaves behind: context variables, and work that is not finished."""

from __future__ import annotations

import asyncio
import decimal
import warnings
from concurrent.futures import Future
from contextvars import ContextVar, copy_context
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, place

from eventbroker import EventBroker, PubSub

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Generator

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
        (fail, "ValueError: late" + place(fail, 2)),
        (lambda: asyncio.ensure_future(fail()), "ValueError: late" + place(fail, 2)),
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
