"""Handlers of a synchronous PubSub: what they return and raise, and how long they live.

The corpus proves when they are called.
"""

import functools
import gc
import inspect
import threading
import weakref
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Collector, Slow, eventually, fail_first_settle, functions_of, location

from eventbroker import (
    ClosedError,
    DamagedError,
    DeadLetter,
    DiskFullError,
    InternalError,
    Message,
    PubSub,
    StorageError,
    accelerated,
)
from eventbroker._native import abi
from eventbroker._native.constants import DAMAGED, DISK_FULL, STORAGE

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path


@pytest.fixture
def broker() -> Iterator[PubSub]:
    """A synchronous broker with a topic t."""
    with PubSub() as made:
        assert made.create_topic("t") is True
        yield made


@pytest.fixture
def in_file(path: Path) -> Iterator[PubSub]:
    """The same with a file, where the accelerator leaves all calls of the library to Python."""
    with PubSub(path=path) as made:
        made.create_topic("t")
        yield made


def publish(broker: PubSub, *payloads: str) -> None:
    for payload in payloads:
        assert broker.publish("t", payload) >= 0


class Truth:
    """Equal to True, but not True."""

    def __eq__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 1


@pytest.mark.parametrize("returned", [None, False, 1, "True", [True], Truth(), NotImplemented])
def test_only_true_confirms(broker: PubSub, returned: Any) -> None:
    given = Collector(lambda _: returned)
    broker.subscribe("t", "a", given)
    publish(broker, "x")
    assert [broker.drain() for _ in range(4)] == [0] * 4
    assert [message.attempt for message in given.messages] == [1, 2, 3]
    shown = returned if returned is None or returned is False else type(returned).__name__
    error = f"the handler returned {shown}, not True"
    assert broker.dead_letters("t", "a") == [DeadLetter("t", 0, "x", 3, error)]


@pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
def test_a_handler_that_cannot_be_called_is_logged(
    dispatcher: Any, caplog: pytest.LogCaptureFixture
) -> None:
    handler: Any = lambda _topic, _offset, _payload: True  # noqa: E731
    with PubSub(dispatcher=dispatcher, max_attempts=2) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", handler)
        publish(broker, "x")
        broker.drain()
        broker.drain()
        broker.wait_idle(HANG)
    assert [(r.name, r.levelname) for r in caplog.records] == [("eventbroker", "WARNING")] * 2
    first, last = sorted(caplog.messages)
    assert 'subscription=a offset=0 attempt=1 then=retry error="TypeError: ' in first
    assert 'attempt=2 then="dead letter" error="TypeError: ' in last


@pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
def test_the_log_has_the_place_of_a_failure_and_once_its_traceback(
    dispatcher: Any, caplog: pytest.LogCaptureFixture
) -> None:
    def price(tick: dict[str, int]) -> int:
        return tick["price"]

    with PubSub(dispatcher=dispatcher, max_attempts=2, workers=int(dispatcher == "pool")) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", lambda message: price(message.json()) > 0)
        publish(broker, "{}")
        broker.drain()
        broker.drain()
        broker.wait_idle(HANG)
        assert broker.dead_letters("t", "a") == [DeadLetter("t", 0, "{}", 2, "KeyError: 'price'")]
    reason = f"error=\"KeyError: 'price'{location(price, 1)}\""
    assert [line.endswith(reason) for line in caplog.messages] == [True, True]
    assert [bool(record.exc_info) for record in caplog.records] == [True, False]
    assert 'return tick["price"]' in caplog.text
    assert "_pubsub/" not in caplog.text


def test_a_failure_keeps_nothing_alive(broker: PubSub, caplog: pytest.LogCaptureFixture) -> None:
    alive: list[weakref.ref[Owner]] = []

    def fail(_: Message) -> bool:
        local = Owner()
        alive.append(weakref.ref(local))
        raise ValueError

    caplog.set_level("ERROR")  # a captured record would keep the traceback
    broker.subscribe("t", "a", fail)
    publish(broker, "x")
    gc.disable()
    try:
        broker.drain()
        assert [ref() for ref in alive] == [None]
    finally:
        gc.enable()


def test_close_leaves_a_stuck_logger(monkeypatch: pytest.MonkeyPatch) -> None:
    logging, closed = threading.Event(), threading.Event()

    def write(_level: int, text: bytes, _error: object = None) -> None:
        if text.startswith(b"handler failed"):
            logging.set()
            closed.wait(HANG)
            logging.clear()

    monkeypatch.setattr("eventbroker._native.log.write", write)
    monkeypatch.setattr("eventbroker._pubsub.pubsub_thread._LOGGER_WAIT", 0)
    with PubSub(dispatcher="lanes", max_attempts=1) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", lambda _: False)
        publish(broker, "x")
        assert logging.wait(HANG)
    assert logging.is_set()
    closed.set()


def test_an_error_stays_text_in_the_log(broker: PubSub, caplog: pytest.LogCaptureFixture) -> None:
    def fail(message: Message) -> bool:
        raise ValueError(message.payload)

    broker.subscribe("t", "a", fail)
    publish(broker, '%s\n"\0\x1b')
    broker.drain()
    [line] = caplog.messages
    assert line.endswith(rf'error="ValueError: %s\n\"\x00\x1b{location(fail, 1)}"')
    assert caplog.text.count('\n"') == 0


class Mute(Exception):  # noqa: N818
    """An exception without a text."""

    def __str__(self) -> str:
        raise ZeroDivisionError


FAILURES: list[tuple[BaseException, str]] = [
    (ValueError("boom"), "ValueError: boom"),
    (ValueError(), "ValueError"),
    (RuntimeError("a\0b\nc"), "RuntimeError: a\0b\nc"),
    (RuntimeError("\ud83d"), r"RuntimeError: \ud83d"),
    (Mute(), "Mute: <its text raised ZeroDivisionError>"),
    (RuntimeError("x" * 5000), ("RuntimeError: " + "x" * 5000)[:1024]),
    (RuntimeError("xé" * 2000), "RuntimeError: " + "xé" * 336 + "x"),
]


@pytest.mark.parametrize(("error", "text"), FAILURES)
def test_the_text_of_an_exception_is_kept(error: BaseException, text: str) -> None:
    def fail(_: Message) -> bool:
        raise error

    with PubSub(max_attempts=1) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", fail)
        publish(broker, "x")
        assert broker.drain() == 0
        assert broker.dead_letters("t", "a") == [DeadLetter("t", 0, "x", 1, text)]


class Stop(BaseException):
    """A BaseException that is not an Exception."""


@pytest.mark.parametrize("kind", [KeyboardInterrupt, SystemExit, GeneratorExit, Stop])
def test_drain_raises_what_is_not_an_exception(kind: type[BaseException]) -> None:
    error = kind("now")

    def fail(message: Message) -> bool:
        if message.payload == "x":
            raise error
        return True

    with PubSub(max_attempts=2) as broker:
        broker.create_topic("t")
        before = Collector()
        after = Collector()
        broker.subscribe("t", "before", before)
        broker.subscribe("t", "a", fail)
        broker.subscribe("t", "after", after)
        publish(broker, "x", "y")
        for _ in range(2):
            with pytest.raises(kind) as raised:
                broker.drain()
            assert raised.value is error
        assert (before.payloads, after.payloads) == (["x", "y"], [])
        assert broker.dead_letters("t", "a") == [
            DeadLetter("t", 0, "x", 2, f"{kind.__name__}: now")
        ]
        assert broker.drain() == 3  # the broker works as before


def test_a_decorated_function_stays_what_it_is(broker: PubSub) -> None:
    def handle(_: Message) -> bool:
        return True

    assert broker.subscriber("t", "a")(handle) is handle
    assert broker.subscriber("t", "b", filter=lambda m: m.payload != "x")(handle) is handle
    publish(broker, "x")
    assert broker.drain() == 1
    assert broker.offset("t", "b") == 1


def test_any_callable_is_a_handler(broker: PubSub) -> None:
    class Owner:
        def method(self, message: Message) -> bool:
            return message.offset == 0

    broker.subscribe("t", "method", Owner().method)
    broker.subscribe("t", "builtin", {Message("t", 0, "x", 1)}.__contains__)
    publish(broker, "x")
    assert broker.drain() == 2


def test_a_handler_that_requires_two_arguments_gets_the_topic(broker: PubSub) -> None:
    """A handler that can be called with only the message gets only that (PS-03)."""
    calls: list[tuple[object, ...]] = []

    def note(*given: object) -> bool:
        calls.append(given)
        return True

    def function(topic: str, message: Message, /, *, flag: bool = True) -> bool:
        return note(topic, message) and flag

    async def coroutine(topic: str, message: Message) -> bool:
        return note(topic, message)

    class Listener:
        def __call__(self, topic: str, message: Message) -> bool:
            return note(topic, message)

    vars(function)["__signature__"] = inspect.signature(function)  # as some decorators do

    def needs_session(session: object, message: Message) -> bool:
        return note(session, message)

    def annotated(channel: str, message: Message) -> Iterator[None]:  # only for type checkers
        return note(channel, message)  # type: ignore[return-value]

    def decorate(inner: Any, *supplied: object) -> Any:
        return functools.wraps(inner)(lambda *given, **named: inner(*supplied, *given, **named))

    class View:
        show = decorate(lambda _, topic, message: note(topic, message))

    message = Message("t", 0, "x", 1)
    handlers: list[tuple[Any, tuple[object, ...]]] = [
        (function, ("t", message)),
        (coroutine, ("t", message)),
        (Listener(), ("t", message)),
        (Listener().__call__, ("t", message)),
        (functools.partial(lambda _, t, m: note(t, m), 0), ("t", message)),
        (functools.partial(function, "bound"), ("bound", message)),
        (lambda m, default="default": note(m, default), (message, "default")),
        (note, (message,)),
        (decorate(needs_session, "supplied"), ("supplied", message)),
        (functools.wraps(function)(lambda m: function("supplied", m)), ("supplied", message)),
        (decorate(function), ("t", message)),
        (decorate(decorate(coroutine)), ("t", message)),
        (decorate(annotated), ("t", message)),
        (View().show, ("t", message)),
        (decorate(note), (message,)),
    ]
    for n, (handler, _) in enumerate(handlers):
        broker.subscribe("t", f"s{n}", handler, filter=bool if n % 2 else None)
    publish(broker, "x")
    assert broker.drain() == len(handlers)
    assert calls == [expected for _, expected in handlers]


def test_a_message_may_be_longer_than_the_ones_before() -> None:
    given = Collector()
    payloads = ["x", "y" * 5000, "x", "z" * 100_000]
    with PubSub(max_payload=100_000) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", given)
        publish(broker, *payloads)
        assert broker.drain() == 4
    assert given.payloads == payloads


def test_a_subclass_may_also_derive_from_a_type_in_c() -> None:
    class Registry(PubSub, dict[str, int]):
        pass

    with Registry() as broker:
        assert broker.publish("t", "x") == -1


def test_0_attempts_mean_no_limit() -> None:
    with PubSub(max_attempts=0) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", Collector(answer=False))
        publish(broker, "x")
        assert [broker.drain() for _ in range(200)] == [0] * 200
        assert broker.status("t", "a").attempts == 200


UNSAVED = {
    DISK_FULL: DiskFullError,
    STORAGE: StorageError,
    DAMAGED: DamagedError,
}


@pytest.mark.parametrize("status", UNSAVED)
def test_drain_serves_the_others_if_something_cannot_be_saved(
    in_file: PubSub, monkeypatch: pytest.MonkeyPatch, status: int
) -> None:
    broker = in_file
    given = Collector()
    others = Collector()
    broker.subscribe("t", "a", given)
    broker.subscribe("t", "b", others)
    publish(broker, "x")
    receive = abi.pubsub_next
    statuses = [status]
    monkeypatch.setattr(abi, "pubsub_next", lambda *a: statuses.pop() if statuses else receive(*a))
    with pytest.raises(UNSAVED[status]):
        broker.drain()
    assert (given.payloads, others.payloads) == (["x"], ["x"])

    publish(broker, "y")
    fail_first_settle(monkeypatch, status)
    with pytest.raises(UNSAVED[status]):
        broker.drain()
    assert (given.payloads, others.payloads) == (["x", "y"], ["x", "y"])


def test_drain_ends_if_the_library_fails(in_file: PubSub, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(abi, "pubsub_next", lambda *_: -5)
    with pytest.raises(InternalError):
        in_file.drain()


def test_a_filter_may_return_any_object(broker: PubSub) -> None:
    class Torn:
        def __bool__(self) -> bool:
            raise ValueError("torn")

    given = Collector()
    results = {"x": "", "y": [0], "z": Torn()}
    broker.subscribe("t", "a", given, filter=lambda message: results[message.payload])
    publish(broker, *results)
    assert [broker.drain() for _ in range(3)] == [1, 0, 0]
    assert given.payloads == ["y"]
    assert broker.dead_letters("t", "a") == [DeadLetter("t", 2, "z", 3, "ValueError: torn")]


def test_a_handler_that_closes_the_broker(broker: PubSub) -> None:
    def close(_: Message) -> bool:
        broker.close()
        with pytest.raises(ClosedError):
            broker.drain()
        broker.close()
        return True

    broker.subscribe("t", "before", Collector())
    broker.subscribe("t", "a", close)
    after = Collector()
    broker.subscribe("t", "after", after)
    publish(broker, "x", "y")
    assert broker.drain() == 3
    assert after.messages == []
    with pytest.raises(ClosedError):
        broker.drain()


def test_drains_on_two_threads_share_the_work(broker: PubSub) -> None:
    """Each skips the subscription that the other is serving (PS-10)."""
    slow = Slow()
    other = Collector()
    broker.subscribe("t", "slow", slow)
    broker.subscribe("t", "other", other)
    publish(broker, "x")
    counts: list[int] = []
    thread = threading.Thread(target=lambda: counts.append(broker.drain()))
    thread.start()
    assert slow.entered.wait(HANG)
    assert broker.drain() == 1
    assert other.payloads == ["x"]
    slow.leave.set()
    thread.join(HANG)
    assert counts == [1]


def test_close_waits_for_a_call_on_another_thread(broker: PubSub) -> None:
    slow = Slow()
    closed = threading.Event()
    broker.subscribe("t", "a", slow)
    publish(broker, "x", "y")
    counts: list[int] = []
    drains = threading.Thread(target=lambda: counts.append(broker.drain()))
    drains.start()
    assert slow.entered.wait(HANG)

    def close() -> None:
        broker.close()
        closed.set()

    closes = threading.Thread(target=close)
    closes.start()
    eventually(lambda: "finish_work" in functions_of(closes.ident))
    assert not closed.is_set()
    slow.leave.set()
    for thread in (drains, closes):
        thread.join(HANG)
    assert closed.is_set()
    assert counts == [2]


def handler_of(owner: object) -> Callable[[Message], bool]:
    """Return a handler that keeps the owner alive."""
    return lambda _: owner is not None


class Owner:
    """An object with weak references."""


def test_handlers_live_as_long_as_their_subscription(broker: PubSub) -> None:
    owners = {name: Owner() for name in ("ended", "disconnected", "refused", "closed")}
    alive = {name: weakref.ref(owner) for name, owner in owners.items()}
    broker.create_topic("last", retain=1)
    broker.subscribe("t", "ended", handler_of(owners["ended"]))
    broker.subscribe("last", "a", handler_of(owners["disconnected"]), policy="disconnect")
    with pytest.raises(ValueError, match="in use"):
        broker.subscribe("t", "ended", handler_of(owners["refused"]))
    broker.subscribe("t", "closed", handler_of(owners["closed"]), filter=handler_of(owners))
    owners.clear()
    gc.collect()
    assert [name for name, ref in alive.items() if ref()] == ["ended", "disconnected", "closed"]
    broker.unsubscribe("t", "ended")
    broker.publish("last", "x")
    broker.publish("last", "y")
    broker.drain()
    broker.subscribe("last", "a", Collector())
    gc.collect()
    assert [name for name, ref in alive.items() if ref()] == ["closed"]
    broker.close()
    gc.collect()
    assert not any(ref() for ref in alive.values())


def test_a_running_handler_is_not_collected(broker: PubSub) -> None:
    class Last:
        def __call__(self, _: Message) -> bool:
            broker.unsubscribe("t", "a")
            gc.collect()
            return True

    handler = Last()
    alive = weakref.ref(handler)
    broker.subscribe("t", "a", handler)
    del handler
    publish(broker, "x")
    assert broker.drain() == 1
    gc.collect()
    assert alive() is None


def test_the_finalizer_of_a_handler_may_call_the_broker(broker: PubSub) -> None:
    class Chain:
        def __init__(self, length: int) -> None:
            self.length = length

        def __call__(self, _: Message) -> bool:
            return True

        def __del__(self) -> None:
            if self.length:
                broker.subscribe("t", "a", Chain(self.length - 1))
                broker.unsubscribe("t", "a")

    broker.subscribe("t", "a", Chain(5))
    assert broker.unsubscribe("t", "a")
    assert broker._handlers is not None
    assert not broker._handlers.subscribers


def test_a_forgotten_broker_is_closed_although_its_handler_refers_to_it() -> None:
    broker = PubSub()
    broker.create_topic("t")
    other = PubSub.from_handle(broker.handle)
    broker.subscribe("t", "a", handler_of(broker))
    del broker
    gc.collect()
    with pytest.raises(ClosedError):
        other.create_topic("u")


def test_a_borrower_calls_no_handlers(broker: PubSub) -> None:
    given = Collector()
    broker.subscribe("t", "a", given)
    with PubSub.from_handle(broker.handle) as borrower:
        assert borrower.publish("t", "x") == 0
        assert borrower.offset("t", "a") == 0
        for call in (borrower.drain, lambda: borrower.subscribe("t", "b", given)):
            with pytest.raises(RuntimeError, match="borrowed"):
                call()
        assert borrower.unsubscribe("t", "b") is False
    assert broker.drain() == 1


def test_a_drain_shares_only_equal_messages(broker: PubSub) -> None:
    got: dict[str, list[Message[str]]] = {}

    def subscribe(topic: str, name: str) -> None:
        def handle(message: Message[str]) -> bool:
            got[name].append(message)
            return name != "retries" or message.offset != 1 or message.attempt > 1

        got[name] = []
        broker.subscribe(topic, name, handle)

    broker.create_topic("u")
    for name in ("retries", "first", "second", "late"):
        subscribe("t", name)
    subscribe("u", "other")
    payloads = ["a", "b", "c" * 2000, *map(str, range(1100))]  # not all of them are shared
    for payload in payloads:
        broker.publish("t", payload)
        broker.publish("u", payload + "u")
    broker.seek("t", "late", 1)
    broker.drain()
    expected = [Message("t", i, payload, 1) for i, payload in enumerate(payloads)]
    assert got["first"] == got["second"] == expected
    assert got["late"] == expected[1:]
    assert got["other"] == [Message("u", i, f"{one}u", 1) for i, one in enumerate(payloads)]
    assert (got["first"][1] is got["second"][1]) is accelerated

    broker.seek("t", "first", 0)
    broker.drain()
    assert got["retries"] == [*expected[:2], Message("t", 1, "b", 2), *expected[2:]]
    assert got["first"] == 2 * expected
