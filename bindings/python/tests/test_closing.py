"""Closing finishes the work, and never waits for handlers that cannot run."""

import _thread
import asyncio
import signal
import threading
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Slow, eventually, functions_of

from eventbroker import ClosedError, EventBroker, HeldRecord

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

HUNDRED = [*map(str, range(100))]


def open_broker(address: str | Path = "memory:") -> EventBroker:
    """Return a broker whose topics a and b have the group g."""
    broker = EventBroker.at(address, sync=False)
    for topic in "ab":
        broker.create(topic, groups=["g"])
    return broker


def is_closed(broker: EventBroker) -> bool:
    return repr(broker) == "<EventBroker closed>"


def when_waiting(function: str, action: Callable[[], object]) -> threading.Thread:
    """Start a thread that acts as soon as the caller's thread is in the function."""
    caller = threading.get_ident()

    def act() -> None:
        eventually(lambda: function in functions_of(caller))
        action()

    thread = threading.Thread(target=act)
    thread.start()
    return thread


@pytest.mark.parametrize("target", ["b", "a"], ids=["pipeline", "own topic"])
def test_the_end_of_with_handles_all(target: str) -> None:
    handled = []

    def handle(record: HeldRecord) -> None:
        if record.key:
            handled.append(record.payload)
        else:
            broker.send(target, record.payload, key="second")

    with open_broker() as broker:
        for topic in "ba":
            broker.serve(topic, "g", handle)
        for payload in HUNDRED:
            broker.send("a", payload)
    assert sorted(handled, key=int) == HUNDRED


@pytest.mark.parametrize("target", ["b", "a"], ids=["pipeline", "own topic"])
def test_the_end_of_async_with_handles_all(target: str) -> None:
    handled = []
    broker = open_broker()

    async def handle(record: HeldRecord) -> None:
        await asyncio.sleep(0)
        if record.key:
            handled.append(record.payload)
        else:
            await broker.asend(target, record.payload, key="second")

    async def main() -> None:
        async with broker:
            for topic in "ba":
                await broker.aserve(topic, "g", handle)
            await broker.asend_many("a", HUNDRED)

    asyncio.run(main())
    assert sorted(handled, key=int) == HUNDRED


@pytest.mark.parametrize("how", ["with", "serve", "aserve"])
@pytest.mark.parametrize("fails", [False, True])
def test_only_the_normal_end_of_a_service_handles_all(how: str, fails: bool) -> None:
    handled: list[HeldRecord] = []

    def handle(record: HeldRecord) -> object:
        handled.append(record)
        if fails and how != "aserve":
            eventually(lambda: not service.running)
        return asyncio.sleep(0) if how == "aserve" else None

    async def main() -> None:
        async with service:
            broker.send_many("a", HUNDRED)
            if fails:
                raise KeyError

    with open_broker() as broker, suppress(KeyError):
        service: Any = getattr(broker, how.replace("with", "serve"))("a", "g", handle)
        if how != "with":
            asyncio.run(main())
        else:
            with service:
                broker.send_many("a", HUNDRED)
                if fails:
                    raise KeyError
    assert (len(handled) == 100) != fails


@pytest.mark.parametrize("is_async", [False, True])
def test_an_exception_closes_the_broker_at_once(is_async: bool) -> None:
    broker = open_broker()
    slow: Any = Slow()
    returned: list[bool] = []
    service = broker.serve("a", "g", lambda record: returned.append(slow(record)))
    broker.send("a", "x")
    assert slow.entered.wait(HANG)

    async def main() -> None:
        async with broker:
            raise KeyError

    with suppress(KeyError):
        if is_async:
            asyncio.run(main())
        with broker:
            raise KeyError
    assert (is_closed(broker), returned) == (True, [])
    slow.leave.set()
    service.wait(HANG)


@pytest.mark.parametrize("what", ["broker", "service"])
def test_ctrl_c_ends_the_wait(what: str) -> None:
    broker = open_broker()
    slow: Any = Slow()
    service = broker.serve("a", "g", slow)
    broker.send("a", "x")
    thread = when_waiting("_is_over" if what == "broker" else "repeat", _thread.interrupt_main)
    with pytest.raises(KeyboardInterrupt):
        (broker if what == "broker" else service).close()
    assert not service.running
    assert is_closed(broker) == (what == "broker")
    slow.leave.set()
    thread.join()
    service.wait(HANG)
    broker.close()


@pytest.mark.parametrize("in_file", [False, True])
def test_a_cancelled_aclose_closes(in_file: bool, path: Path) -> None:
    broker = open_broker(path if in_file else "memory:")

    async def main() -> None:
        entered = asyncio.Event()

        async def hang(_: object) -> None:
            entered.set()
            await asyncio.sleep(2 * HANG)

        await broker.aserve("a", "g", hang)
        broker.send("a", "x")
        await entered.wait()
        with pytest.raises(asyncio.TimeoutError):
            await asyncio.wait_for(broker.aclose(), 0.01)

    asyncio.run(main())
    eventually(lambda: is_closed(broker))


@pytest.mark.parametrize("in_file", [False, True])
@pytest.mark.parametrize("state", ["blocked", "stopped", "ends meanwhile"])
def test_close_does_not_wait_for_a_loop_that_cannot_run(
    state: str, in_file: bool, path: Path
) -> None:
    broker = open_broker(path if in_file else "memory:")
    loop = asyncio.new_event_loop()
    entered, leave = asyncio.Event(), asyncio.Event()
    handled = []

    async def hang(_: object) -> None:
        entered.set()
        await leave.wait()

    async def start() -> Any:
        service = await broker.aserve("a", "g", hang)
        broker.send("a", "x")
        await entered.wait()
        return service

    async def close() -> None:
        broker.close()

    def handle(record: HeldRecord) -> None:
        eventually(lambda: not service.running or state == "ends meanwhile")
        handled.append(broker.send("a", record.payload))  # the broker is still open

    service = loop.run_until_complete(start())
    broker.serve("b", "g", handle)
    broker.send("b", "y")
    eventually(lambda: broker.inspect("b").groups[0].in_flight or handled)
    if state == "blocked":
        loop.run_until_complete(close())
    elif state == "ends meanwhile":
        runner = threading.Thread(target=loop.run_forever)
        runner.start()
        eventually(loop.is_running)
        stopper = when_waiting("_is_over", lambda: loop.call_soon_threadsafe(loop.stop))
        broker.close()
        stopper.join()
        runner.join()
    else:
        broker.close()
    assert (is_closed(broker), len(handled)) == (True, 1)
    leave.set()
    if tasks := asyncio.all_tasks(loop):
        assert not loop.run_until_complete(asyncio.wait(tasks, timeout=HANG))[1]
    loop.close()


@pytest.mark.parametrize("how", ["plain", "async", "aserve", "blocking in aserve"])
def test_a_handler_closes_its_broker(how: str) -> None:
    broker = open_broker()
    closed = threading.Event()

    def close(_: object) -> None:
        broker.close()
        closed.set()

    async def close_in_task(_: object) -> None:
        if how == "aserve":
            await broker.aclose()
        close(_)

    async def wait_for_close(_: object) -> None:
        await asyncio.to_thread(closed.wait, 2 * HANG)

    async def main() -> None:
        service = await broker.aserve("a", "g", close_in_task, workers=2)
        await service.wait(HANG)

    if how == "async":  # this handler needs the event loop that close blocks
        broker.serve("b", "g", wait_for_close)
        broker.send("b", "y")
        eventually(lambda: broker.inspect("b").groups[0].in_flight)
    broker.send("a", "x")
    if how in ("plain", "async"):
        broker.serve("a", "g", close if how == "plain" else close_in_task)
    else:
        asyncio.run(main())
    assert closed.wait(HANG)


def test_a_signal_handler_does_not_wait_for_ever(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("eventbroker._service.closing._SIGNAL_LIMIT", 0.01)
    broker = open_broker()
    slow: Any = Slow()
    returned: list[bool] = []
    service = broker.serve("a", "g", lambda record: returned.append(slow(record)))
    broker.send("a", "x")
    assert slow.entered.wait(HANG)
    earlier = signal.signal(signal.SIGTERM, lambda *_: broker.close())
    try:
        signal.raise_signal(signal.SIGTERM)
    finally:
        signal.signal(signal.SIGTERM, earlier)
    assert (is_closed(broker), returned) == (True, [])
    slow.leave.set()
    service.wait(HANG)


@pytest.mark.parametrize("form", ["aserve", "serve"])
def test_a_service_closes_beside_a_handler_in_the_loop_that_it_blocks(form: str) -> None:
    async def main() -> None:
        entered, leave = asyncio.Event(), asyncio.Event()

        async def wait(_: object) -> None:
            entered.set()
            await leave.wait()

        async with open_broker() as broker, getattr(broker, form)("a", "g", wait):
            broker.send("a", "x")
            await entered.wait()
            began = time.monotonic()
            broker.serve("b", "g", print).close()
            leave.set()
            assert time.monotonic() - began < 50, "the library would wait a minute"

    asyncio.run(main())


def test_a_borrower_leaves_the_services_alone() -> None:
    async def main(handle: int) -> None:
        await EventBroker.from_handle(handle).aclose()

    with open_broker() as broker:
        service = broker.serve("a", "g", print)
        EventBroker.from_handle(broker.handle).close()
        asyncio.run(main(broker.handle))
        assert service.running


@pytest.mark.long
@pytest.mark.parametrize(
    ("what", "how"),
    [("broker", "asend"), ("service", "send"), ("broker", "send_many"), ("broker", "topic")],
)
def test_a_task_that_never_stops_sending_does_not_hold_aclose(what: str, how: str) -> None:
    broker = open_broker()
    sends: dict[str, Callable[[], object]] = {
        "send": lambda: broker.send("a", "x"),
        "send_many": lambda: broker.send_many("a", ["x"]),
        "topic": lambda: broker.topic("a").send("x"),
    }

    async def produce() -> None:
        with suppress(ClosedError):
            while True:
                if how == "asend":
                    await broker.asend("a", "x")
                else:
                    sends[how]()
                await asyncio.sleep(0.001)

    async def main() -> None:
        service = await broker.aserve("a", "g", lambda _: asyncio.sleep(0.02))
        await broker.asend_many("a", HUNDRED[:5])
        producer = asyncio.create_task(produce())
        await asyncio.wait_for((broker if what == "broker" else service).aclose(), HANG)
        assert not service.running
        await broker.aclose()
        await producer

    asyncio.run(main())
