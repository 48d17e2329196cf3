"""Closing a PubSub delivers the messages that wait (PS-22)."""

import asyncio
import contextlib
import threading
import time
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Collector, Slow, eventually

from eventbroker import ClosedError, EventBroker, Message, PubSub

if TYPE_CHECKING:
    from pathlib import Path

each_dispatcher = pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
LONGER_THAN_GRACE = 2.5  # s; other work gets a second, and one more if its publisher seems done


@each_dispatcher
def test_a_burst_arrives_whole(dispatcher: Any, caplog: pytest.LogCaptureFixture) -> None:
    got: list[str] = []

    def note(message: Message) -> bool:
        got.append(message.payload)
        return True

    with PubSub(dispatcher=dispatcher) as broker:
        broker.create_topic("user.created", retain=1000)
        broker.subscribe("user.created", "a", note)
        for n in range(20_000):
            broker.publish("user.created", str(n))
    assert got == [str(n) for n in range(20_000)]
    assert set(caplog.messages) <= {"close waits for a topic: topic=user.created"}  # after 10 s


@each_dispatcher
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.long
def test_a_long_chain_of_handlers_ends(dispatcher: Any, is_async: bool) -> None:
    """The messages of a handler are owed, so they are not cut off after a second."""
    end = time.monotonic() + LONGER_THAN_GRACE
    last: list[Message] = []

    def crawl(message: Message) -> bool:
        if time.monotonic() < end:
            broker.publish("t", "next")
        else:
            last.append(message)
        return True

    async def acrawl(message: Message) -> bool:
        await asyncio.sleep(0.01)
        return crawl(message)

    async def main() -> None:
        async with broker:
            broker.create_topic("t", retain=1)
            broker.subscribe("t", "a", acrawl if is_async else crawl)
            broker.publish("t", "first")

    broker = PubSub(dispatcher=dispatcher)
    asyncio.run(main())
    assert len(last) == 1


@each_dispatcher
@pytest.mark.long
def test_a_task_that_never_stops_publishing_cannot_hold_it(dispatcher: Any) -> None:
    got = Collector()

    async def handle(message: Message) -> bool:
        await asyncio.sleep(0.01)
        return bool(got(message))

    async def publish(broker: PubSub) -> None:
        with contextlib.suppress(ClosedError):
            while True:
                await broker.apublish("t", "late")
                await asyncio.sleep(0.001)

    async def main() -> None:
        async with PubSub(dispatcher=dispatcher) as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", handle)
            for _ in range(5):
                broker.publish("t", "early")
            publisher = asyncio.create_task(publish(broker))
        await publisher

    asyncio.run(asyncio.wait_for(main(), HANG))
    assert got.payloads[:5] == ["early"] * 5


@each_dispatcher
def test_a_file_keeps_the_messages(dispatcher: Any, path: Path) -> None:
    with PubSub(dispatcher=dispatcher, path=path, max_attempts=0) as broker:
        broker.create_topic("t", retain=1)
        broker.subscribe("t", "a", lambda _: False)
        for payload in "xyz":
            broker.publish("t", payload)
    got = Collector()
    with PubSub(path=path) as broker:
        broker.publish("t", "before subscribe")
        broker.subscribe("t", "a", got)
        assert broker.drain() == 4
        broker.publish("t", "stays")
    assert got.payloads == ["x", "y", "z", "before subscribe"]


@pytest.mark.parametrize("is_async", [False, True])
def test_an_exception_leaves_the_messages(is_async: bool, caplog: pytest.LogCaptureFixture) -> None:
    got = Collector()
    broker = PubSub()
    broker.create_topic("t")
    broker.subscribe("t", "a", got)
    broker.publish("t", "x")

    def fail() -> None:
        with broker:
            raise KeyError

    async def afail() -> None:
        async with broker:
            raise KeyError

    with pytest.raises(KeyError):
        asyncio.run(afail()) if is_async else fail()
    assert got.messages == []
    assert caplog.messages == ["records were not handled: records=1 groups=t/a"]


def test_an_interrupt_in_a_handler_closes_at_once() -> None:
    def interrupt(_: Message) -> bool:
        raise KeyboardInterrupt

    later = Collector()
    broker = PubSub()
    broker.create_topic("t")
    broker.subscribe("t", "a", interrupt)
    broker.subscribe("t", "b", later)
    broker.publish("t", "x")
    with pytest.raises(KeyboardInterrupt):
        broker.close()
    with pytest.raises(ClosedError):
        broker.drain()
    assert later.messages == []


@each_dispatcher
def test_a_cancelled_aclose_closes_at_once(dispatcher: Any) -> None:
    slow = Slow()
    got = Collector(slow)
    broker = PubSub(dispatcher=dispatcher)
    broker.create_topic("t")
    broker.subscribe("t", "a", got)
    broker.publish("t", "x")
    broker.publish("t", "y")

    async def main() -> None:
        closing = asyncio.create_task(broker.aclose())
        await asyncio.sleep(0)  # it begins
        await asyncio.to_thread(slow.entered.wait, HANG)
        closing.cancel()
        await asyncio.wait([closing])

    asyncio.run(main())
    assert "closed" in repr(broker)
    slow.leave.set()
    broker.close()
    assert got.payloads == ["x"]


@each_dispatcher
def test_no_handler_begins_after_a_filter_has_closed(dispatcher: Any) -> None:
    got = Collector()
    has_closed = threading.Event()

    def close(_: Message) -> bool:
        broker.close()
        has_closed.set()
        return True

    with PubSub(dispatcher=dispatcher) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", got, filter=close)
        broker.publish("t", "x")
    assert has_closed.is_set()
    assert got.messages == []


def test_an_async_handler_that_closes_gets_no_further_delivery() -> None:
    later = Collector()

    async def close(_: Message) -> bool:
        await broker.aclose()
        return True

    with PubSub() as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", close)
        broker.subscribe("t", "b", later)
        broker.publish("t", "x")
    assert later.messages == []


async def publish_two_in_a_block(dispatcher: Any, got: Collector) -> None:
    async def note(message: Message) -> bool:
        await asyncio.sleep(0.01)
        return bool(got(message))

    async with PubSub(dispatcher=dispatcher) as inner:
        inner.create_topic("t")
        inner.subscribe("t", "a", note)
        inner.publish("t", "x")
        inner.publish("t", "y")


@each_dispatcher
def test_an_async_handler_of_serve_finishes_its_own_pubsub(dispatcher: Any) -> None:
    got = Collector()

    async def handle(_: object) -> None:
        await publish_two_in_a_block(dispatcher, got)

    with EventBroker.at("memory:") as events:
        events.create("jobs")
        events.serve("jobs", "g", handle)
        events.send("jobs", "job")
        eventually(lambda: len(got.messages) == 2)


@pytest.mark.parametrize("outer", ["synchronous", "lanes"])
@pytest.mark.parametrize("is_async", [False, True])
@each_dispatcher
def test_a_handler_finishes_another_pubsub(dispatcher: Any, is_async: bool, outer: Any) -> None:
    got = Collector()

    async def handle(_: Message) -> bool:
        await publish_two_in_a_block(dispatcher, got)
        return True

    with PubSub(dispatcher=outer) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", handle if is_async else lambda m: asyncio.run(handle(m)))
        broker.publish("t", "x")
    assert got.payloads == ["x", "y"]


def test_async_handlers_may_close_each_other() -> None:
    async def main() -> None:
        brokers = [PubSub(dispatcher="lanes") for _ in range(2)]
        began, ended = asyncio.Barrier(2), asyncio.Queue[None]()
        for broker, other in zip(brokers, brokers[::-1], strict=True):

            async def close(_: Message, other: PubSub = other) -> bool:
                await began.wait()
                await other.aclose()
                ended.put_nowait(None)
                return True

            broker.create_topic("t")
            broker.subscribe("t", "a", close)
            broker.publish("t", "x")
        for _ in brokers:
            await ended.get()
        for broker in brokers:
            await broker.aclose()

    asyncio.run(asyncio.wait_for(main(), HANG))
