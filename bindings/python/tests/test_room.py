"""A stop ends the wait for room of each send that works for a handler, and of no other send."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually
from homes import HOMES, new_home

from eventbroker import EventBroker, FullError, PubSub

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterator
    from pathlib import Path

pytestmark = pytest.mark.long  # each stop waits for a second

BLOCKING: dict[str, Callable[[EventBroker], object]] = {
    "send": lambda b: b.send("full", "x", timeout=None),
    "id": lambda b: b.send("full", "x", id="x", timeout=None),
    "send_many": lambda b: b.send_many("full", ["x"], timeout=None),
    "handle": lambda b: b.topic("full").send("x", timeout=None),
}
AWAITED: dict[str, Callable[[EventBroker], Awaitable[object]]] = {
    "asend": lambda b: b.asend("full", "x", timeout=None),
    "id": lambda b: b.asend("full", "x", id="x", timeout=None),
    "asend_many": lambda b: b.asend_many("full", ["x"], timeout=None),
    "task": lambda b: asyncio.create_task(b.asend("full", "x", timeout=None)),
    "thread": lambda b: asyncio.to_thread(b.send, "full", "x", timeout=None),
}
WORKERS = len(AWAITED)


@pytest.fixture(params=HOMES)
def broker(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker whose topic "full" has no room and no workers, and whose topic t is empty."""
    with new_home(request.param, tmp_path) as address, EventBroker.at(address, capacity=9) as made:
        made.create("t", 1, groups=["g"])
        made.create("full", 1, groups=["g"])
        made.send_many("full", ["x"] * 9)
        yield made


class Sends:
    """Handlers that make the send which their record names."""

    def __init__(self, broker: EventBroker, names: list[str]) -> None:
        self._broker = broker
        self._names = names
        self.begun: list[str] = []
        self.refused: list[str] = []
        broker.send_many("t", names)

    def send(self, record: Any, *_: object) -> None:
        self.begun.append(record.payload)
        try:
            BLOCKING[record.payload](self._broker)
        except FullError:
            self.refused.append(record.payload)
            raise

    async def asend(self, record: Any, *_: object) -> None:
        self.begun.append(record.payload)
        try:
            await AWAITED[record.payload](self._broker)
        except FullError:
            self.refused.append(record.payload)
            raise

    def wait(self) -> None:
        eventually(lambda: len(self.begun) == len(self._names))

    def check(self) -> None:
        """Assert that each send was refused, and that this has cost no attempt."""
        assert sorted(self.refused) == sorted(self._names)
        assert self._broker.inspect("full").groups[0].lag == 9
        attempts: list[int] = []
        self._broker.serve("t", "g", lambda record: attempts.append(record.attempt)).drain(HANG)
        assert attempts == [1] * len(self._names)


@pytest.mark.parametrize("is_async", [False, True])
def test_the_handlers_of_serve(broker: EventBroker, is_async: bool) -> None:
    sends = Sends(broker, [*(AWAITED if is_async else BLOCKING)])
    service = broker.serve("t", "g", sends.asend if is_async else sends.send, workers=WORKERS)
    sends.wait()
    assert service.stop(HANG) == []
    sends.check()


@pytest.mark.parametrize("where", ["handler", "batch", "on_error"])
def test_aserve_and_an_unrelated_task(broker: EventBroker, where: str) -> None:
    sends = Sends(broker, [*AWAITED])

    async def main() -> None:
        unrelated = asyncio.create_task(broker.asend("full", "x", timeout=None))
        if where == "batch":
            service = broker.aserve_batches(
                "t", "g", lambda batch: sends.asend(batch[0]), size=1, workers=WORKERS
            )
        elif where == "on_error":
            service = broker.aserve("t", "g", lambda _: 1 / 0, on_error=sends.asend, workers=9)
        else:
            service = broker.aserve("t", "g", sends.asend, workers=WORKERS)
        await service
        await asyncio.to_thread(sends.wait)
        assert await service.stop(HANG) == []
        assert not unrelated.done()
        unrelated.cancel()

    asyncio.run(main())
    if where == "on_error":  # the handler itself has failed
        assert sorted(sends.refused) == sorted(AWAITED)
    else:
        sends.check()


@pytest.mark.parametrize("how", ["serve", "aserve"])
def test_a_callback(broker: EventBroker, how: str) -> None:
    broker.create("p", 1)
    begun, refused = threading.Event(), threading.Event()

    async def on_assigned(_: object) -> None:
        begun.set()
        try:
            await AWAITED["asend"](broker)
        except FullError:
            refused.set()

    async def main() -> None:
        service = getattr(broker, how)("p", "g", print, on_assigned=lambda p: on_assigned(p))  # noqa: PLW0108 - serve warns of an async def here
        await service.__aenter__()
        await asyncio.to_thread(begun.wait, HANG)
        await (service.stop if how == "aserve" else service.astop)(HANG)
        assert refused.is_set()

    asyncio.run(main())


def test_the_body_of_a_loop(broker: EventBroker) -> None:
    sends = Sends(broker, ["send"])
    with ThreadPoolExecutor() as pool, suppress(FullError), broker.consume("t", "g") as records:
        pool.submit(lambda: (sends.wait(), records.stop()))  # type: ignore[func-returns-value]
        for record in records:
            sends.send(record)
    sends.check()


def test_the_bodies_of_async_loops(broker: EventBroker) -> None:
    sends = Sends(broker, [*AWAITED])

    async def loop(records: Any) -> None:
        async for record in records:
            await sends.asend(record)

    async def main() -> None:
        async with broker.consume("t", "g") as records:
            loops = asyncio.gather(*(loop(records) for _ in AWAITED), return_exceptions=True)
            await asyncio.to_thread(sends.wait)
            records.stop()
            await asyncio.wait_for(loops, HANG)

    asyncio.run(main())
    sends.check()


@pytest.mark.parametrize("is_async", [False, True])
def test_the_handlers_of_pubsub(broker: EventBroker, is_async: bool) -> None:
    names = [*(AWAITED if is_async else BLOCKING)]
    sends = Sends(broker, names)
    with PubSub(dispatcher="lanes") as events:
        for name in names:
            events.create_topic(name)
            handler: Any = (lambda m: sends.asend(m)) if is_async else (lambda m: sends.send(m))  # noqa: PLW0108 - they take only the message
            events.subscribe(name, "s", handler)
            events.publish(name, name)
        sends.wait()
        events.close()
    assert sorted(sends.refused) == sorted(names)
