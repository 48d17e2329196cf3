"""The forms of calls that can be awaited. The corpus proves those of events and messages."""

import asyncio
import inspect
import time
from itertools import groupby
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Slow

from eventbroker import (
    Consumer,
    EventBroker,
    HeldRecord,
    MessageBroker,
    PubSub,
    TimedOutError,
    Topic,
)

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

COUNT = 20


@pytest.mark.parametrize("kind", [EventBroker, Topic, Consumer, HeldRecord, MessageBroker, PubSub])
def test_every_call_that_can_wait_can_be_awaited(kind: type) -> None:
    methods = {n: m for n, m in inspect.getmembers(kind, inspect.isroutine) if n[0] != "_"}
    forms = {name[1:] for name, method in methods.items() if inspect.iscoroutinefunction(method)}
    others = methods.keys() - forms - {f"a{name}" for name in forms}
    if kind in (Topic, Consumer):
        others -= {"close"}  # it never waits
    services = {"consume", "serve", "aserve", "serve_batches", "aserve_batches"}
    assert others <= {"from_handle", "header", "json", "subscriber", *services}


async def by_aserve(broker: EventBroker, work: Callable[[], object]) -> None:
    await (await broker.aserve("t", "g", lambda _: work())).drain()


async def by_loop(broker: EventBroker, work: Callable[[], object]) -> None:
    async with broker.consume("t", "g", timeout=0) as records:
        async for _ in records:
            work()


async def by_batches(broker: EventBroker, work: Callable[[], object]) -> None:
    async with broker.consume("t", "g", timeout=0) as records:
        async for _ in records.batches(1):
            work()


async def by_anext(broker: EventBroker, work: Callable[[], object]) -> None:
    consumer = broker.topic("t").join("g", "m")
    records = list[Any]()
    while records := (await consumer.anext(records, timeout=0)).records:
        work()


async def by_asend(broker: EventBroker, work: Callable[[], object]) -> None:
    for _ in range(COUNT):
        await broker.topic("t").asend("x")
        work()


async def by_apoll(broker: EventBroker, work: Callable[[], object]) -> None:
    for _ in range(COUNT):
        await broker.apoll("t", "g", "m", 1)
        work()


async def by_atopics(broker: EventBroker, work: Callable[[], object]) -> None:
    for _ in range(COUNT):
        await broker.atopics()
        work()


@pytest.mark.parametrize(
    "repeat", [by_aserve, by_loop, by_batches, by_anext, by_asend, by_apoll, by_atopics]
)
def test_other_tasks_keep_running(repeat: Any) -> None:
    with EventBroker(2 * COUNT) as broker:
        broker.create("t", 1)
        broker.publish_many("t", [(0, "x")] * COUNT)
        check_other_tasks_run(broker, repeat)


def check_other_tasks_run(broker: EventBroker, repeat: Any) -> None:
    """A busy machine only makes the rows shorter, because each step takes at least 1 ms."""
    steps = []

    def work() -> None:
        time.sleep(0.001)
        steps.append("w")

    async def main() -> None:
        task = asyncio.create_task(repeat(broker, work))
        while not task.done():
            steps.append("-")
            await asyncio.sleep(0)
        await task

    asyncio.run(main())
    assert steps.count("w") == COUNT
    assert max(len([*row]) for step, row in groupby(steps) if step == "w") <= 6


def test_sends_keep_the_order_of_their_calls() -> None:
    async def send() -> None:
        for _ in range(COUNT):
            time.sleep(0.001)
            calls.append(position := (0, len(calls)))
            assert await broker.asend("t", "x") == position

    async def main() -> None:
        await asyncio.gather(*(send() for _ in range(5)))

    calls: list[object] = []
    with EventBroker(5 * COUNT) as broker:
        broker.create("t", 1)
        asyncio.run(main())


def test_a_cancelled_send_publishes_nothing(broker: EventBroker) -> None:
    async def send() -> None:
        asyncio.get_running_loop().call_soon(task.cancel)
        while True:
            time.sleep(0.002)
            sent.append(await broker.asend("t", "x", partition=0))

    sent: list[object] = []
    loop = asyncio.new_event_loop()
    loop.run_until_complete(asyncio.wait([task := loop.create_task(send())]))
    loop.close()
    assert (task.cancelled(), broker.publish("t", 0, "x")) == (True, len(sent))


def test_a_cancelled_wait_loses_no_rebalance(broker: EventBroker) -> None:
    async def main() -> None:
        assert await consumer.anext_rebalance() == ([], [0, 1])
        wait = asyncio.create_task(consumer.anext_rebalance())
        await asyncio.sleep(0)
        wait.cancel()
        broker.join("t", "g", "n")
        assert await consumer.anext_rebalance(HANG) == ([1], [])
        assert await consumer.anext_rebalance(0) == ([], [])

    consumer = broker.topic("t").join("g", "m")
    asyncio.run(main())


def test_tasks_run_while_one_waits_for_an_idle_group(broker: EventBroker) -> None:
    async def main() -> None:
        with pytest.raises(TimedOutError):
            await broker.await_idle("t", "g", 0.001)
        asyncio.get_running_loop().call_soon(broker.seek, "t", "g", 0, 1)
        await broker.await_idle("t", "g", HANG)

    broker.create_group("t", "g")
    broker.publish("t", 0, "x")
    asyncio.run(main())


@pytest.mark.parametrize("has_file", [False, True])
@pytest.mark.parametrize("call", ["apublish", "await_idle", "aclose"])
def test_tasks_run_while_a_pubsub_waits(call: str, has_file: bool, tmp_path: Path) -> None:
    async def main() -> None:
        slow = Slow()
        path = tmp_path / "broker" if has_file else None
        async with PubSub(dispatcher="lanes", block_timeout=HANG, path=path) as broker:
            await broker.acreate_topic("t", retain=1)
            await broker.asubscribe("t", "s", slow, policy="block")
            assert await broker.apublish("t", "a") == 0
            assert slow.entered.wait(HANG)
            asyncio.get_running_loop().call_soon(slow.leave.set)
            await getattr(broker, call)(*["t", "b"] * (call == "apublish"))
            assert slow.leave.is_set()

    asyncio.run(main())
