"""Consumer.anext: asyncio's tasks wait for records through the poller of their event loop."""

import asyncio
import gc
import random
import threading
import time
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually

from eventbroker import (
    ClosedError,
    Consumer,
    ConsumerRecord,
    EventBroker,
    FullError,
    Settlement,
    Taken,
)
from eventbroker._calls import poller
from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterator

FILES = Path("/dev/fd")


@pytest.fixture(autouse=True, params=["pipe", "thread", "timer"][not system.HAS_DESCRIPTORS :])
def kind(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    """How the poller wakes its loop. Windows uses a thread, or a timer if no thread can start."""
    monkeypatch.setattr(system, "HAS_DESCRIPTORS", request.param == "pipe")
    if request.param == "timer":
        monkeypatch.setattr(poller, "find_greenlet_package", lambda: "gevent")
    return str(request.param)


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    """A broker with the topic t, which has four partitions."""
    with EventBroker(1000) as broker:
        broker.create("t", 4)
        yield broker


async def settle(wait: asyncio.Task[Taken]) -> Taken:
    """Return the result of a task that must end now."""
    return await asyncio.wait_for(wait, HANG)


def test_a_publish_wakes_a_task(broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")

    async def main() -> None:
        for offset in range(3):
            wait = asyncio.create_task(consumer.anext())
            await asyncio.sleep(0)  # the task begins to wait
            threading.Thread(target=broker.publish, args=("t", 1, "x")).start()
            [record], _ = await settle(wait)
            assert record.offset == offset
            assert consumer.next([record], 0).settled == [1]

    asyncio.run(main())


@pytest.mark.parametrize(
    "end",
    [
        lambda consumer, _: consumer.leave(),
        lambda _, broker: broker.delete_topic("t"),
        lambda consumer, _: consumer.close(),
        lambda _, broker: broker.close(),
    ],
    ids=["leave", "delete_topic", "close the consumer", "close the broker"],
)
def test_the_wait_ends_when_no_record_can_come(
    broker: EventBroker, end: Callable[[Consumer, EventBroker], object]
) -> None:
    consumer = broker.topic("t").join("g", "m")

    async def main() -> None:
        wait = asyncio.create_task(consumer.anext())
        await asyncio.sleep(0)
        end(consumer, broker)
        assert await settle(wait) == ([], [])
        with pytest.raises((ClosedError, ValueError)):
            await consumer.anext()

    asyncio.run(main())


def test_cancelled_tasks_lose_no_record(broker: EventBroker) -> None:
    """Six tasks share a member. Their waits are cancelled all the time."""
    consumer = broker.topic("t").join("g", "m")
    handled: list[tuple[int, int]] = []
    total = 2000

    async def work() -> None:
        done: list[ConsumerRecord | Settlement] = []
        while len(handled) < total:
            wait = asyncio.create_task(consumer.anext(done))
            done = []
            await asyncio.sleep(random.random() / 1000)
            wait.cancel()
            try:
                done = [*(await wait).records]
            except asyncio.CancelledError:
                continue
            handled.extend((r.partition, r.offset) for r in done if isinstance(r, ConsumerRecord))
        await consumer.anext(done, 0)

    async def publish() -> None:
        for i in range(total):
            while broker.publish("t", i % 4, "x") < 0:
                await asyncio.sleep(0.001)
            if random.random() < 0.2:
                await asyncio.sleep(0)

    async def main() -> None:
        await asyncio.wait_for(asyncio.gather(publish(), *(work() for _ in range(6))), HANG)

    asyncio.run(main())
    assert len(handled) == total
    assert len({*handled}) == total


def run_and_close(main: Coroutine[Any, Any, None]) -> None:
    """Do less than asyncio.run: the loop's asynchronous generators are not shut down."""
    loop = asyncio.new_event_loop()
    loop.run_until_complete(main)
    loop.close()


def run_and_forget(main: Coroutine[Any, Any, None]) -> None:
    asyncio.new_event_loop().run_until_complete(main)
    gc.collect()


@pytest.mark.filterwarnings("ignore:unclosed:ResourceWarning")
@pytest.mark.parametrize("run", [asyncio.run, run_and_close, run_and_forget])
def test_event_loops_leave_no_descriptor_or_thread(
    broker: EventBroker, run: Callable[..., None], kind: str
) -> None:
    def count() -> int:
        if kind == "pipe":
            return len([*FILES.iterdir()])
        return len(poller._threads) + sum("poller" in t.name for t in threading.enumerate())

    consumer = broker.topic("t").join("g", "m")

    async def main() -> None:
        with pytest.raises(asyncio.TimeoutError):
            await asyncio.wait_for(consumer.anext(), 0.001)

    run(main())
    before = count()
    for _ in range(20):
        run(main())
    eventually(lambda: count() <= before)


def test_a_wait_goes_on_after_the_shutdown_of_generators(broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")

    async def main() -> None:
        wait = asyncio.create_task(consumer.anext())
        await asyncio.sleep(0)
        await asyncio.get_running_loop().shutdown_asyncgens()
        broker.publish("t", 0, "x")
        assert len((await settle(wait)).records) == 1

    asyncio.run(main())


def test_without_an_event_loop_nothing_is_settled(broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")
    broker.publish("t", 0, "x")
    records = consumer.next().records
    with pytest.raises(RuntimeError, match="no running event loop"):
        consumer.anext(records).send(None)
    assert consumer.next(records, 0).settled == [1]


@pytest.mark.parametrize("new_loop", [asyncio.new_event_loop, asyncio.SelectorEventLoop])
def test_a_timeout_does_not_end_early_in_a_busy_loop(
    new_loop: Callable[[], asyncio.AbstractEventLoop],
) -> None:
    """On Windows, a loop that is awake runs the timers of the next 16 ms."""

    async def main(broker: EventBroker) -> float:
        began = time.perf_counter()
        send = asyncio.create_task(broker.asend("t", "b", timeout=0.01))
        while not send.done():
            await asyncio.sleep(0)
        assert isinstance(send.exception(), FullError)
        return time.perf_counter() - began

    with EventBroker(1) as broker, closing(new_loop()) as loop:
        broker.create("t", 1)
        broker.send("t", "a")
        assert min(loop.run_until_complete(main(broker)) for _ in range(3)) >= 0.01


EXIT = """
import asyncio, atexit
from eventbroker import EventBroker
from eventbroker._native.system import system
system.HAS_DESCRIPTORS = {}
b = EventBroker(1); b.create("t", 1); c = b.topic("t").join("g", "m")
async def take():
    asyncio.get_running_loop().call_soon(b.publish, "t", 0, "x")
    records, _ = await c.anext()
    print(c.next(records, 0).settled)
loop = asyncio.new_event_loop()  # stays open
loop.run_until_complete(take())
atexit.register(lambda: (loop.run_until_complete(take()), asyncio.run(take())))
"""


def test_exit_functions_can_wait(run_python: Callable[..., Any], kind: str) -> None:
    done = run_python(EXIT.format(kind == "pipe"))
    assert (done.stdout, done.stderr, done.returncode) == ("[1]\n" * 3, "", 0)
