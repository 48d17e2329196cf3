"""Who holds a record in Python: a thread, a task, or the worker of an async handler (SV-14)."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG

from eventbroker import EventBroker, HeldRecord, Records

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    """A broker with a record in the only partition of the topic t."""
    with EventBroker(10) as broker:
        broker.create("t", 1)
        broker.publish("t", 0, "x")
        yield broker


def consume(broker: EventBroker, member: str, timeout: float = HANG) -> Records:
    """Return a loop. The member a takes the partition from the member b."""
    return broker.consume("t", "g", member=member, timeout=timeout)


def take_over(broker: EventBroker, held: HeldRecord) -> tuple[bool, int]:
    with consume(broker, "a") as records:
        record = next(iter(records))
        return held.revoked and record.ack(), record.attempt


async def atake_over(broker: EventBroker, held: HeldRecord) -> tuple[bool, int]:
    async with consume(broker, "a") as records:
        record = await asyncio.wait_for(anext(aiter(records)), HANG)  # which may start a task
        return held.revoked and record.ack(), record.attempt


def in_a_loop(broker: EventBroker, body: Callable[..., Any]) -> Any:
    with consume(broker, "b") as records:
        result = body(broker, next(iter(records)))
        return asyncio.run(result) if asyncio.iscoroutine(result) else result


def in_an_async_loop(broker: EventBroker, body: Callable[..., Any]) -> Any:
    async def main() -> Any:
        async with consume(broker, "b") as records:
            result = body(broker, await anext(aiter(records)))
            return await result if asyncio.iscoroutine(result) else result

    return asyncio.run(main())


def in_an_async_handler(broker: EventBroker, body: Callable[..., Any]) -> Any:
    results: SimpleQueue[Any] = SimpleQueue()

    async def handle(record: HeldRecord) -> None:
        result = body(broker, record)
        results.put(await result if asyncio.iscoroutine(result) else result)

    with broker.serve("t", "g", handle, member="b"):
        return results.get(timeout=HANG)


@pytest.mark.parametrize("inner", [take_over, atake_over])
@pytest.mark.parametrize("outer", [in_a_loop, in_an_async_loop, in_an_async_handler])
def test_a_nested_loop_does_not_wait_for_the_outer_one(
    broker: EventBroker, outer: Callable[..., Any], inner: Callable[..., Any]
) -> None:
    assert outer(broker, inner) == (True, 1)


@pytest.mark.parametrize("outer", [in_a_loop, in_an_async_loop])
def test_a_body_does_not_wait_for_its_own_group(
    broker: EventBroker, outer: Callable[..., Any]
) -> None:
    def drain(broker: EventBroker, held: HeldRecord) -> bool:
        broker.serve("t", "g", id, member="a").drain(HANG)
        broker.wait_idle("t", "g", 0)
        return held.revoked

    assert outer(broker, drain)


def test_a_task_waits_for_another_task_of_its_thread(broker: EventBroker) -> None:
    async def take() -> list[HeldRecord]:
        async with consume(broker, "a", timeout=0.01) as records:
            return [record async for record in records]

    async def body(_: EventBroker, held: HeldRecord) -> tuple[list[HeldRecord], bool]:
        return await asyncio.create_task(take()), held.ack()

    with consume(broker, "c") as ended:  # its thread holds the record no longer
        next(iter(ended))
    assert in_an_async_loop(broker, body) == ([], True)


def test_the_tasks_of_a_handler_wait_for_each_other_in_another_group(broker: EventBroker) -> None:
    results: SimpleQueue[tuple[list[HeldRecord], bool]] = SimpleQueue()

    async def take() -> list[HeldRecord]:
        async with consume(broker, "a", timeout=0.01) as records:
            return [record async for record in records]

    async def handle(_: HeldRecord) -> None:
        async with consume(broker, "b") as records:
            held = await anext(aiter(records))
            results.put((await asyncio.create_task(take()), held.ack()))

    broker.create_group("t", "g")
    with broker.serve("t", "other", handle):
        assert results.get(timeout=HANG) == ([], True)


def test_an_iterator_counts_for_the_thread_that_advances_it(broker: EventBroker) -> None:
    with consume(broker, "b") as old, ThreadPoolExecutor() as pool:
        held = next(iter(old))
        with consume(broker, "a", timeout=0.01) as new:
            assert pool.submit(next, iter(new), None).result() is None
            assert held.ack()


@pytest.mark.parametrize("in_batches", [False, True])
def test_a_nested_async_loop_takes_over_while_it_waits(
    broker: EventBroker, in_batches: bool
) -> None:
    async def main() -> None:
        async with consume(broker, "c") as outer:
            held = await anext(aiter(outer))
            async with consume(broker, "a") as owner, consume(broker, "b", 2 * HANG) as inner:
                loop: Any = aiter(inner.batches(1)) if in_batches else aiter(inner)
                asyncio.get_running_loop().call_later(0.01, owner._member.close)
                await asyncio.wait_for(anext(loop), HANG)
                assert held.revoked

    asyncio.run(main())
