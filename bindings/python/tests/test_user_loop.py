"""Async handlers of PubSub and serve run in the event loop that has subscribed them (PS-24)."""

import asyncio
import gc
import threading
import warnings
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually

import eventbroker
from eventbroker import EventBroker, Message, PubSub

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterator
    from pathlib import Path

each_dispatcher = pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])


def run(main: Coroutine[Any, Any, None]) -> None:
    asyncio.run(asyncio.wait_for(main, HANG))


class Loops:
    """Has the event loop of each call of its handler."""

    def __init__(self) -> None:
        self.seen: list[asyncio.AbstractEventLoop] = []

    async def handle(self, _: object) -> bool:
        await asyncio.sleep(0)
        self.seen.append(asyncio.get_running_loop())
        return True

    def wrap(self, message: object) -> Coroutine[Any, Any, bool]:
        """Does the same, but is known to be async only after its call."""
        return self.handle(message)


@pytest.fixture
def events() -> Iterator[EventBroker]:
    with EventBroker.at("memory:", capacity=2) as made:
        made.create("t")
        yield made


@pytest.mark.parametrize("has_file", [False, True])
@each_dispatcher
def test_a_handler_uses_the_queue_of_its_loop(dispatcher: Any, has_file: bool, path: Path) -> None:
    """With a file, asubscribe subscribes on a thread that has no event loop."""

    async def main() -> None:
        users: asyncio.Queue[object] = asyncio.Queue()
        loop = asyncio.get_running_loop()

        async def welcome(message: Message) -> bool:
            await users.put((message.json(), asyncio.get_running_loop() is loop))
            return True

        broker = PubSub(dispatcher=dispatcher, path=path if has_file else None)
        broker.create_topic("user.created")
        broker.subscribe("user.created", "a", welcome)
        await broker.asubscribe("user.created", "b", handler=welcome)
        await broker.asubscribe("user.created", "c", lambda message: welcome(message))  # noqa: PLW0108
        await broker.apublish("user.created", json={"name": "Ann"})
        await asyncio.to_thread(broker.drain)
        assert [await users.get() for _ in range(3)] == [({"name": "Ann"}, True)] * 3
        await broker.aclose()

    run(main())


@each_dispatcher
def test_a_handler_without_a_loop_takes_that_of_the_block(dispatcher: Any) -> None:
    loops = Loops()
    broker = PubSub(dispatcher=dispatcher)
    broker.create_topic("t")
    broker.subscribe("t", "a", loops.handle)

    async def main() -> None:
        async with broker:
            with pytest.raises(RuntimeError, match="await_idle"):
                broker.wait_idle()
            broker.publish("t", "x")
        assert loops.seen == [asyncio.get_running_loop()]

    run(main())


@pytest.mark.parametrize("name", ["handle", "wrap"])
@pytest.mark.parametrize(
    ("dispatcher", "call", "form"),
    [
        ("synchronous", "drain", "adrain"),
        ("synchronous", "close", "aclose"),
        *((one, "wait_idle", "await_idle") for one in ("lanes", "pool")),
        *((one, "close", "aclose") for one in ("lanes", "pool")),
    ],
)
def test_a_blocking_call_raises(dispatcher: Any, call: str, form: str, name: str) -> None:
    """Nothing is lost, unless close finds out too late that a function is async."""
    loops = Loops()

    async def main() -> None:
        async with PubSub(dispatcher=dispatcher, max_attempts=1) as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", getattr(loops, name))
            broker.publish("t", "x")
            with pytest.raises(RuntimeError, match=rf"{call} would block .* await {form}\(\)"):
                getattr(broker, call)()
        if (call, name) != ("close", "wrap"):
            assert loops.seen == [asyncio.get_running_loop()]

    run(main())


def test_a_publish_that_must_wait_raises() -> None:
    loops = Loops()

    async def main() -> None:
        async with PubSub(dispatcher="lanes", block_timeout=HANG) as broker:
            broker.create_topic("t", retain=1)
            broker.subscribe("t", "a", loops.handle, policy="block")
            broker.publish("t", "x")
            with pytest.raises(RuntimeError, match="await apublish"):
                broker.publish("t", "y")
            assert await broker.apublish("t", "y") == 1

    run(main())
    assert len(loops.seen) == 2


def test_plain_handlers_allow_blocking_calls() -> None:
    async def main() -> None:
        with PubSub() as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", bool)
            broker.publish("t", "x")
            assert broker.drain() == 1

    run(main())


@each_dispatcher
def test_an_exception_in_a_plain_block_is_not_hidden(dispatcher: Any, events: EventBroker) -> None:
    loops = Loops()

    async def main() -> None:
        with PubSub(dispatcher=dispatcher) as broker, events.serve("t", "g", loops.handle):
            broker.create_topic("t")
            broker.subscribe("t", "a", loops.handle)
            broker.publish("t", "x")
            events.send("t", "x")
            raise KeyError

    with pytest.raises(KeyError):
        run(main())


@pytest.mark.parametrize("is_closed", [False, True])
@each_dispatcher
def test_handlers_outlive_their_loop(dispatcher: Any, is_closed: bool, events: EventBroker) -> None:
    loops = Loops()
    loop = asyncio.new_event_loop()

    async def subscribe() -> None:
        broker.subscribe("t", "a", loops.handle)
        events.serve("t", "g", loops.handle)

    with PubSub(dispatcher=dispatcher, max_attempts=1) as broker:
        broker.create_topic("t")
        loop.run_until_complete(subscribe())
        if is_closed:
            loop.close()
        broker.publish("t", "x")
        events.send("t", "x")
    events.close()
    assert len(loops.seen) == 2
    assert loop not in loops.seen
    loop.close()


def test_a_stopped_loop_gets_its_messages_when_it_resumes() -> None:
    loops = Loops()
    broker = PubSub(dispatcher="lanes")
    broker.create_topic("t")
    with asyncio.Runner() as runner:
        runner.run(broker.asubscribe("t", "a", loops.handle))
        broker.publish("t", "x")
        assert broker._handlers is not None
        eventually(lambda: broker._handlers and broker._handlers.loops.calls)
        runner.run(broker.aclose())
        assert loops.seen == [runner.get_loop()]


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_handler_that_its_loop_has_left_costs_no_attempt(
    is_closed: bool, events: EventBroker
) -> None:
    began: asyncio.Queue[None] = asyncio.Queue()
    attempts: list[int] = []

    async def handle(message: Any) -> bool:
        if threading.current_thread() is threading.main_thread():
            began.put_nowait(None)
            await asyncio.Event().wait()
        attempts.append(message.attempt)
        return True

    async def main() -> None:
        broker.subscribe("t", "a", handle)
        broker.publish("t", "x")
        events.serve("t", "g", handle)
        events.send("t", "x")
        await began.get()
        await began.get()

    with asyncio.Runner() as runner, PubSub(dispatcher="lanes") as broker:
        broker.create_topic("t")
        (asyncio.run if is_closed else runner.run)(main())
        broker.wait_idle(HANG)
        events.wait_idle("t", "g", HANG)
    assert attempts == [1, 1]


@each_dispatcher
def test_an_exception_cancels_the_handlers_in_the_loop(dispatcher: Any) -> None:
    async def main() -> None:
        began = asyncio.Event()

        async def handle(_: Message) -> bool:
            began.set()
            return await asyncio.Event().wait()

        async with PubSub(dispatcher=dispatcher) as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", handle)
            broker.publish("t", "x")
            drains.append(asyncio.create_task(broker.adrain()))
            await began.wait()
            raise KeyError

    drains: list[object] = []
    with pytest.raises(KeyError):
        run(main())


@pytest.mark.parametrize("is_service", [False, True])
def test_a_task_of_a_handler_closes_after_the_work(is_service: bool, events: EventBroker) -> None:
    async def main() -> None:
        got: list[object] = []
        closings: asyncio.Queue[asyncio.Task[None]] = asyncio.Queue()

        async def handle(message: object) -> Any:
            got.append(message)
            if len(got) == 1:
                closings.put_nowait(asyncio.create_task(closed.aclose()))
            else:
                await asyncio.sleep(0.01)
            return None if is_service else True

        closed: Any
        if is_service:
            events.create("u", 2, groups=["g"])
            events.send_many("u", ["x"] * 4)
            closed = events.serve("u", "g", handle)
        else:
            closed = PubSub(dispatcher="lanes")
            closed.create_topic("t")
            closed.subscribe("t", "a", handle)
            for _ in range(4):
                closed.publish("t", "x")
        await (await closings.get())
        assert len(got) == 4

    run(main())


@each_dispatcher
def test_a_handler_without_a_loop_takes_that_of_the_publisher(dispatcher: Any) -> None:
    """A loop that comes later does not move it."""
    brokers = [PubSub(dispatcher=dispatcher) for _ in range(2)]
    adopted, moved = Loops(), Loops()
    for broker, loops in zip(brokers, (adopted, moved), strict=True):
        broker.create_topic("t")
        broker.subscribe("t", "a", loops.handle)
    brokers[1].publish("t", "x")
    brokers[1].drain()
    brokers[1].wait_idle(HANG)

    async def main() -> None:
        for broker in brokers:
            broker.publish("t", "x")
            await asyncio.to_thread(broker.close)
        assert adopted.seen == [asyncio.get_running_loop()]

    run(main())
    assert moved.seen == [moved.seen[0]] * 2


@pytest.mark.parametrize("is_used", [False, True])
def test_the_messages_of_a_file_wait_for_the_loop(is_used: bool, path: Path) -> None:
    with PubSub(path=path) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", bool)
        broker.publish("t", "x")
    loops = Loops()
    called = threading.Event()

    def handle(message: Message) -> Coroutine[Any, Any, bool]:
        called.set()
        return loops.handle(message)

    async def main() -> None:
        async with broker:
            await broker.await_idle(HANG)
        assert loops.seen == [asyncio.get_running_loop()]

    broker = PubSub(dispatcher="lanes", path=path)
    broker.subscribe("t", "a", handle)
    assert called.wait(HANG)
    if is_used:
        run(main())
    else:
        broker.close()
        assert loops.seen == []


def test_a_task_that_its_loop_never_starts_is_discarded(monkeypatch: pytest.MonkeyPatch) -> None:
    """That happens if a call begins in the last turn of asyncio.run."""
    broker = PubSub(dispatcher="lanes")
    broker.create_topic("t")
    loops = Loops()
    loop = asyncio.new_event_loop()
    loop.run_until_complete(broker.asubscribe("t", "a", loops.handle))
    posted = threading.Event()
    post = loop.call_soon_threadsafe

    def post_and_tell(*given: Any) -> None:
        post(*given)
        posted.set()

    monkeypatch.setattr(loop, "call_soon_threadsafe", post_and_tell)
    broker.publish("t", "x")
    assert posted.wait(HANG)
    with warnings.catch_warnings(record=True, action="always") as caught:
        loop.stop()
        loop.run_forever()  # one turn, which creates the task
        loop.close()
        broker.close()
        gc.collect()
    assert [str(one.message) for one in caught] == []
    assert len(loops.seen) == 1


def test_a_wait_for_another_broker_leaves_a_stopped_loop_alone() -> None:
    broker = PubSub(dispatcher="lanes")
    broker.create_topic("t")
    with asyncio.Runner() as runner, PubSub() as other:
        runner.run(broker.asubscribe("t", "a", Loops().handle))
        assert broker._handlers is not None
        loops = broker._handlers.loops
        other.create_topic("t")
        other.subscribe("t", "a", lambda _: loops.find(loops.needed[0]) is runner.get_loop())
        other.publish("t", "x")
        runner.run(other.asubscribe("t", "b", Loops().handle))
        other.unsubscribe("t", "b")
        assert other.drain() == 1
        runner.run(broker.aclose())


def test_a_send_waits_for_room_beside_a_stopped_loop(events: EventBroker) -> None:
    async def serve() -> None:
        events.serve("t", "g", Loops().handle)

    with asyncio.Runner() as runner:
        runner.run(serve())
        for _ in range(9):
            events.send("t", "x", timeout=HANG)


def test_a_task_that_outlives_its_handler_may_wait() -> None:
    async def main() -> None:
        tasks: list[asyncio.Task[None]] = []
        has_returned = asyncio.Event()

        async def wait() -> None:
            await has_returned.wait()
            broker.publish("t", "second")
            await broker.await_idle(HANG)

        async def handle(message: Message) -> bool:
            if message.offset == 0:
                tasks.append(asyncio.create_task(wait()))
            return True

        async with PubSub(dispatcher="lanes") as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", handle)
            broker.publish("t", "first")
            await broker.await_idle(HANG)
            has_returned.set()
            await tasks[0]

    run(main())


@pytest.mark.parametrize("name", ["handle", "wrap"])
@pytest.mark.parametrize("serve", ["serve", "serve_batches"])
def test_serve_runs_its_handler_in_the_loop(events: EventBroker, serve: str, name: str) -> None:
    loops = Loops()

    async def main() -> None:
        async with getattr(events, serve)("t", "g", getattr(loops, name), on_assigned=loops.handle):
            await events.asend("t", "x")
        assert loops.seen == [asyncio.get_running_loop()] * 2
        events.close()  # the service has ended, so this need not wait

    run(main())


BLOCKING: list[tuple[Callable[[EventBroker, Any], object], str]] = [
    (lambda _, service: service.drain(), "adrain"),
    (lambda _, service: service.close(), "aclose"),
    (lambda _, service: service.wait(), "await_end"),
    (lambda _, service: service.wait_idle(None), "await_idle"),
    (lambda _, service: eventbroker.run(service), "arun"),
    (lambda events, _: events.close(), "aclose"),
    (lambda events, _: events.wait_idle("t", "g", None), "await_idle"),
    (lambda events, _: [events.send("t", "y", timeout=None) for _ in range(9)], "asend"),
]
ONLY_IF_KNOWN: list[tuple[Callable[[EventBroker, Any], object], str]] = [
    (lambda _, service: service.stop(), "astop"),
    (
        lambda events, _: [events.send_many("t", ["y"], timeout=None) for _ in range(9)],
        "asend",
    ),
]


@pytest.mark.parametrize(("call", "form"), BLOCKING + ONLY_IF_KNOWN)
def test_a_blocking_call_of_serve_raises(events: EventBroker, call: Any, form: str) -> None:
    loops = Loops()

    async def main() -> None:
        async with events.serve("t", "g", loops.handle) as service:
            events.send("t", "x")
            with pytest.raises(RuntimeError, match=rf"would block .* await {form}\(\)"):
                call(events, service)
            assert service.running
        assert asyncio.get_running_loop() in loops.seen

    run(main())


def test_a_blocking_loop_raises(events: EventBroker) -> None:
    async def main() -> None:
        async with events.serve("t", "g", Loops().handle):
            with (
                events.consume("t", "h") as records,
                pytest.raises(RuntimeError, match="async for"),
            ):
                iter(records)

    run(main())


@pytest.mark.parametrize(("call", "form"), BLOCKING)
def test_it_also_raises_if_a_function_turns_out_async(
    events: EventBroker, call: Any, form: str
) -> None:
    loops = Loops()
    is_blocked = threading.Event()

    def handle(record: object) -> object:
        is_blocked.wait(HANG)
        return loops.handle(record)

    async def main() -> None:
        service = events.serve("t", "g", handle)
        events.send("t", "x")
        threading.Timer(0.01, is_blocked.set).start()  # if it is earlier, the call raises at once
        with pytest.raises(RuntimeError, match=rf"would block .* await {form}\(\)"):
            call(events, service)
        await service.astop()

    run(main())


def test_an_async_handler_does_not_wait_for_its_own_loop() -> None:
    """The handlers of both brokers run in the package's loop."""
    with PubSub(dispatcher="lanes") as broker, PubSub(dispatcher="lanes") as other:

        async def close_other(_: Message) -> bool:
            other.publish("t", "x")
            other.close()
            return True

        for one, handler in (other, Loops().handle), (broker, close_other):
            one.create_topic("t")
            one.subscribe("t", "a", handler)
        broker.publish("t", "x")
        broker.wait_idle(HANG)
        assert broker.dead_letters("t", "a") == []
        with pytest.raises(eventbroker.ClosedError):
            other.publish("t", "x")


def test_a_borrower_waits_for_a_foreign_broker(monkeypatch: pytest.MonkeyPatch) -> None:
    """Python does not know the handlers of a broker that another language has opened."""
    monkeypatch.setattr("eventbroker._pubsub.lifetime.of_broker", {})
    with PubSub(dispatcher="lanes") as owner:
        owner.create_topic("t")
        owner.subscribe("t", "a", bool)
        with PubSub.from_handle(owner.handle) as borrower:
            borrower.publish("t", "x")
            borrower.wait_idle(HANG)
        assert owner.offset("t", "a") == 1
