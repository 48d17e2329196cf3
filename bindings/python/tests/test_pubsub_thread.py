"""Lanes and pools: the threads that call handlers (PS-10, PS-11, PS-13)."""

import contextlib
import gc
import sys
import threading
import time
import weakref
from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Any

import pytest
from handlers import (
    HANG,
    Collector,
    Slow,
    eventually,
    fail_first_settle,
    functions_of,
    waits_with_timeout,
)

from eventbroker import ClosedError, DiskFullError, InternalError, Message, PubSub, TimedOutError
from eventbroker._native import abi
from eventbroker._native.constants import DISK_FULL

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

    from eventbroker._pubsub.pubsub import Dispatcher


@pytest.fixture(params=["lanes", "pool"])
def dispatcher(request: pytest.FixtureRequest) -> Any:
    """Each dispatcher with threads."""
    return request.param


earlier_threads: set[threading.Thread] = set()


def broker_threads() -> list[threading.Thread]:
    """Return the threads of the brokers of this test."""
    threads = (t for t in threading.enumerate() if t not in earlier_threads)
    return [t for t in threads if t.name == "eventbroker-pubsub"]


@pytest.fixture(autouse=True)
def no_thread_is_left() -> Iterator[None]:
    """After each test no thread is left, because close waits for them."""
    earlier_threads.update(threading.enumerate())
    yield
    assert broker_threads() == []
    earlier_threads.clear()


@contextlib.contextmanager
def pool_with_time_out(workers: int) -> Iterator[PubSub]:
    """A pool with a short time-out. On a busy machine any call may exceed it."""
    with PubSub(dispatcher="pool", workers=workers, handler_timeout=0.02, max_attempts=1) as broker:
        broker.create_topic("t")
        yield broker
    eventually(lambda: not broker_threads())  # close does not wait for such calls


@pytest.fixture
def broker(dispatcher: Dispatcher) -> Iterator[PubSub]:
    """A broker with a topic t."""
    with PubSub(dispatcher=dispatcher) as made:
        made.create_topic("t")
        yield made


def test_a_slow_subscriber_does_not_delay_the_others(broker: PubSub) -> None:
    slow = Slow()
    quick = Collector()
    broker.subscribe("t", "slow", slow)
    broker.subscribe("t", "quick", quick)
    for n in range(1000):
        assert broker.publish("t", str(n)) == n
    assert slow.entered.wait(HANG)
    quick.until(1000)
    assert quick.messages == [Message("t", n, str(n), 1) for n in range(1000)]
    assert broker.offset("t", "slow") == 0
    slow.leave.set()
    broker.wait_idle(HANG)
    assert broker.offset("t", "slow") == 1000


class Watched:
    """A handler that records calls at the same time or out of order."""

    def __init__(self, fail_every: int) -> None:
        self.running = threading.Lock()
        self.faults: list[str] = []
        self.confirmed: list[int] = []
        self.fail_every = fail_every

    def __call__(self, message: Message) -> bool:
        if not self.running.acquire(blocking=False):
            self.faults.append(f"two calls at once: {message}")
            return False
        try:
            if self.confirmed and message.offset != self.confirmed[-1] + 1:
                self.faults.append(f"out of order: {message}")
            if message.attempt == 1 and message.offset % self.fail_every == 1:
                raise ValueError(message.offset)
            self.confirmed.append(message.offset)
            return True
        finally:
            self.running.release()


@pytest.mark.long
def test_one_call_at_a_time_and_in_order(dispatcher: Dispatcher) -> None:
    """Eight publishers and ten subscribers, some of which fail."""
    publishers = 8
    each = 200
    total = publishers * each
    with PubSub(dispatcher=dispatcher) as broker:
        broker.create_topic("t")
        handlers = [Watched(fail_every=total - 1 - 100 * n) for n in range(10)]
        for n, handler in enumerate(handlers):
            broker.subscribe("t", f"s{n}", handler)

        def publish() -> None:
            for n in range(each):
                broker.publish("t", str(n))
                if n % 20 == 0:
                    broker.drain()

        threads = [threading.Thread(target=publish) for _ in range(publishers)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(HANG)

        broker.wait_idle(HANG)
    assert [handler.faults for handler in handlers] == [[]] * 10
    assert {tuple(handler.confirmed) for handler in handlers} == {tuple(range(total))}


def test_subscriptions_come_and_go_while_messages_flow(dispatcher: Dispatcher) -> None:
    """Every delivery finds its handler, and no handler is kept."""
    stop = threading.Event()
    counts: Counter[str] = Counter()
    with PubSub(dispatcher=dispatcher, max_attempts=1) as broker:
        broker.create_topic("t")

        def flow() -> None:
            while not stop.is_set():
                broker.publish("t", "x")

        def come_and_go(name: str) -> None:
            for n in range(50):
                # In a group, a handler that is missing would leave a dead letter.
                broker.subscribe("t", name, Collector(), group="g")
                if n % 3:
                    eventually(lambda: broker.offset("t", name) >= 0)
                counts[name] += len(broker.dead_letters("t", name))
                assert broker.unsubscribe("t", name)

        flows = threading.Thread(target=flow)
        flows.start()
        threads = [threading.Thread(target=come_and_go, args=(f"s{n}",)) for n in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(HANG)
        stop.set()
        flows.join(HANG)
        assert counts.total() == 0
        assert broker._handlers is not None
        eventually(lambda: not broker._handlers or not broker._handlers.subscribers)


def test_a_finalizer_may_close_the_broker_on_a_thread_of_its_own(
    dispatcher: Dispatcher, monkeypatch: pytest.MonkeyPatch
) -> None:
    wait = abi.pubsub_wait
    closed = threading.Event()
    made: list[PubSub] = []

    def close_and_wait(*arguments: Any) -> int:
        eventually(lambda: made)
        made[0].close()
        closed.set()
        return int(wait(*arguments))

    monkeypatch.setattr(abi, "pubsub_wait", close_and_wait)
    with PubSub(dispatcher=dispatcher) as broker, contextlib.suppress(ClosedError):
        made.append(broker)
        broker.create_topic("t")
        for n in range(3):
            broker.subscribe("t", f"s{n}", Collector())
    assert closed.wait(HANG)


class Sly(Exception):  # noqa: N818
    """An exception whose text raises SystemExit."""

    def __str__(self) -> str:
        raise SystemExit("now")


@pytest.mark.parametrize("kind", [KeyboardInterrupt, SystemExit, GeneratorExit, Sly])
def test_what_is_not_an_exception_is_reported_and_the_thread_continues(
    broker: PubSub, kind: type[BaseException], monkeypatch: pytest.MonkeyPatch
) -> None:
    reported: list[threading.ExceptHookArgs] = []
    monkeypatch.setattr(threading, "excepthook", reported.append)

    def handle(message: Message) -> Any:
        if message.payload == "x":
            raise kind("now")
        return True

    broker.subscribe("t", "a", handle)
    before = broker_threads()
    broker.publish("t", "x")
    broker.publish("t", "y")
    eventually(lambda: broker.drain() == 0 and broker.offset("t", "a") == 2)
    raised = SystemExit if kind is Sly else kind
    assert [letter.error for letter in broker.dead_letters("t", "a")] == [f"{raised.__name__}: now"]
    assert [(args.exc_type, str(args.exc_value)) for args in reported] == [(raised, "now")] * 3
    assert {args.thread for args in reported} <= {*before}
    assert broker_threads() == before


def test_system_exit_is_silent_and_a_broken_hook_does_no_harm(
    broker: PubSub, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(threading, "excepthook", threading.__excepthook__)

    replaced = threading.Event()

    def leave(message: Message) -> bool:
        if message.attempt == 2:
            assert replaced.wait(HANG)
        raise SystemExit(1)

    given = Collector(lambda message: leave(message) if message.attempt < 3 else True)
    broker.subscribe("t", "a", given)
    broker.publish("t", "x")
    given.until(2)  # by then the first was reported
    assert capsys.readouterr().err == ""

    def broken(_: object) -> None:
        raise ZeroDivisionError

    shown: list[type[BaseException]] = []
    monkeypatch.setattr(threading, "excepthook", broken)
    monkeypatch.setattr(sys, "excepthook", lambda kind, *_: shown.append(kind))
    replaced.set()
    eventually(lambda: broker.drain() == 0 and broker.offset("t", "a") == 1)
    assert shown == [ZeroDivisionError]


def test_a_full_disk_is_reported_and_the_thread_continues(
    dispatcher: Dispatcher, monkeypatch: pytest.MonkeyPatch, path: Path
) -> None:
    reported: list[threading.ExceptHookArgs] = []
    monkeypatch.setattr(threading, "excepthook", reported.append)
    fail_first_settle(monkeypatch, DISK_FULL)
    with PubSub(dispatcher=dispatcher, path=path) as broker:
        broker.create_topic("t")
        given = Collector()
        broker.subscribe("t", "a", given)
        broker.publish("t", "x")
        broker.publish("t", "y")
        given.until(2)
        eventually(lambda: reported)  # by another thread of the pool, for which close does not wait
    assert [args.exc_type for args in reported] == [DiskFullError]
    eventually(lambda: not broker_threads())


def test_another_failure_ends_the_thread_with_a_report(
    dispatcher: Dispatcher, monkeypatch: pytest.MonkeyPatch
) -> None:
    reported: list[threading.ExceptHookArgs] = []
    monkeypatch.setattr(threading, "excepthook", reported.append)
    monkeypatch.setattr(abi, "pubsub_wait", lambda *_: -5)
    with PubSub(dispatcher=dispatcher) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", Collector())
        eventually(lambda: broker_threads() == [])
    assert {args.exc_type for args in reported} == {InternalError}


def test_a_handler_may_subscribe_and_unsubscribe(broker: PubSub) -> None:
    second = Collector()

    def handle(_: Message) -> bool:
        broker.subscribe("t", "b", second)
        broker.publish("t", "y")
        return broker.unsubscribe("t", "a")

    broker.subscribe("t", "a", handle)
    broker.publish("t", "x")
    second.until(1)
    eventually(lambda: broker.offset("t", "a") == -1)


def test_a_handler_that_closes_the_broker(broker: PubSub) -> None:
    ended = threading.Event()

    def close(_: Message) -> bool:
        broker.close()
        broker.close()
        ended.set()
        return True

    broker.subscribe("t", "a", close)
    broker.publish("t", "x")
    with contextlib.suppress(ClosedError):  # the handler may already have closed it
        broker.publish("t", "y")
    assert ended.wait(HANG)
    with pytest.raises(ClosedError):
        broker.offset("t", "a")
    broker.close()
    assert broker_threads() == []


def test_a_handler_that_closes_a_file_does_not_wait(broker: PubSub, path: Path) -> None:
    slow = Slow()
    closed = threading.Event()
    with PubSub(dispatcher="pool", path=path) as other:
        other.create_topic("t")
        other.subscribe("t", "slow", slow)
        other.publish("t", "x")
        assert slow.entered.wait(HANG)

        def close(_: Message) -> bool:
            other.close()
            closed.set()
            return True

        broker.subscribe("t", "a", close)
        broker.publish("t", "x")
        assert closed.wait(HANG)
        slow.leave.set()


def test_close_waits_for_calls_and_for_threads(broker: PubSub) -> None:
    slow = Slow()
    broker.subscribe("t", "slow", slow)
    broker.publish("t", "x")
    assert slow.entered.wait(HANG)
    closes = [threading.Thread(target=broker.close) for _ in range(3)]
    for thread in closes:
        thread.start()
    eventually(lambda: all("finish_work" in functions_of(thread.ident) for thread in closes))
    assert broker.offset("t", "slow") == 0
    slow.leave.set()
    for thread in closes:
        thread.join(HANG)
    assert broker_threads() == []


def test_close_while_a_lane_is_being_started() -> None:
    """threading.enumerate already returns the lane's thread, but it cannot be joined yet."""
    for _ in range(100):
        broker = PubSub(dispatcher="lanes")
        broker.create_topic("t")
        begun = threading.Event()

        def subscribe(broker: PubSub = broker, begun: threading.Event = begun) -> None:
            with contextlib.suppress(ClosedError):
                for n in range(1000):
                    broker.subscribe("t", f"n{n}", Collector())
                    begun.set()

        subscriber = threading.Thread(target=subscribe)
        subscriber.start()
        begun.wait()
        broker.close()
        subscriber.join()
        broker.close()  # again, for a lane that was starting


def test_a_lane_ends_with_its_subscription() -> None:
    with PubSub(dispatcher="lanes") as broker:
        broker.create_topic("t")
        broker.create_topic("last", retain=1)
        for n in range(20):
            broker.subscribe("t", f"s{n}", Collector())
        with pytest.raises(ValueError, match="in use"):
            broker.subscribe("t", "s0", Collector())
        slow = Slow()
        broker.subscribe("last", "behind", slow, policy="disconnect")
        broker.publish("last", "0")
        assert slow.entered.wait(HANG)
        broker.publish("last", "1")
        broker.publish("last", "2")
        eventually(lambda: len(broker_threads()) == 21)
        for n in range(20):
            broker.unsubscribe("t", f"s{n}")
        eventually(lambda: len(broker_threads()) == 1)
        slow.leave.set()
        eventually(lambda: broker_threads() == [])
        assert broker._handlers is not None
        assert not broker._handlers.subscribers


def no_more_threads(monkeypatch: pytest.MonkeyPatch, after: int) -> None:
    start = threading.Thread.start
    left = [after]

    def refuse(thread: threading.Thread) -> None:
        left[0] -= 1
        if left[0] < 0:
            raise RuntimeError("can't start new thread")
        start(thread)

    monkeypatch.setattr(threading.Thread, "start", refuse)


def test_without_threads_nothing_is_subscribed(monkeypatch: pytest.MonkeyPatch) -> None:
    with PubSub(dispatcher="lanes") as broker:
        broker.create_topic("t")
        no_more_threads(monkeypatch, after=0)
        with pytest.raises(RuntimeError, match="can't start new thread"):
            broker.subscribe("t", "a", Collector())
        assert broker.offset("t", "a") == -1
        assert broker._handlers is not None
        assert not broker._handlers.subscribers


def test_without_threads_there_is_no_pool(monkeypatch: pytest.MonkeyPatch) -> None:
    no_more_threads(monkeypatch, after=2)
    with pytest.raises(RuntimeError, match="can't start new thread"):
        PubSub(dispatcher="pool")
    assert broker_threads() == []


def test_a_pool_reports_a_refused_thread_and_replaces_it_later(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A thread whose handler was late replaces the refused thread when the handler returns."""
    reported: list[threading.ExceptHookArgs] = []
    monkeypatch.setattr(threading, "excepthook", reported.append)
    no_more_threads(monkeypatch, after=2)
    with pool_with_time_out(workers=1) as broker:
        first = Slow()
        second = Slow()
        quick = Collector()
        handlers: dict[str, Callable[[Message], bool]] = {"t": first, "u": second, "v": quick}
        for topic, handler in handlers.items():
            broker.create_topic(topic)
            broker.subscribe(topic, "a", handler)
        broker.publish("t", "x")
        broker.wait_idle(HANG)  # until it is a dead letter
        broker.publish("v", "x")
        quick.until(1)  # on the last thread
        assert {str(args.exc_value) for args in reported} == {"can't start new thread"}
        first.leave.set()
        broker.publish("u", "x")
        assert second.entered.wait(HANG)
        broker.publish("v", "y")
        quick.until(2)  # while the second one is still running
        second.leave.set()


def test_a_handler_that_exceeds_the_time_out_has_failed() -> None:
    with pool_with_time_out(workers=1) as broker:
        slow = Slow()
        quick = Collector()
        broker.subscribe("t", "slow", slow)
        broker.subscribe("t", "quick", quick)
        broker.publish("t", "x")
        broker.publish("t", "y")
        quick.until(2)
        assert slow.entered.wait(HANG)
        eventually(lambda: broker.dead_letters("t", "slow"))
        [letter] = broker.dead_letters("t", "slow")
        assert (letter.offset, letter.attempts) == (0, 1)
        assert "longer than 20ms" in letter.error
        assert broker.offset("t", "slow") == 1
        lost = len(broker_threads())
        slow.leave.set()
        broker.wait_idle(HANG)
        eventually(lambda: len(broker_threads()) < lost)


def test_close_does_not_wait_for_a_handler_that_exceeded_the_time_out() -> None:
    broker = PubSub(dispatcher="pool", workers=2, handler_timeout=0.01)
    broker.create_topic("t")
    slow = Slow()
    broker.subscribe("t", "slow", slow)
    broker.publish("t", "x")
    assert slow.entered.wait(HANG)
    broker.close()
    [lost] = broker_threads()
    slow.leave.set()
    lost.join(HANG)


def test_the_number_of_workers() -> None:
    with PubSub(dispatcher="pool", workers=7):
        assert len(broker_threads()) == 7
    with PubSub(dispatcher="pool"):
        assert len(broker_threads()) == 4


def test_a_borrower_waits_in_publish_as_long_as_the_owner(broker: PubSub) -> None:
    broker.create_topic("last", retain=1)
    slow = Slow()
    broker.subscribe("last", "slow", slow, policy="block")
    assert broker.publish("last", "x") == 0
    assert slow.entered.wait(HANG)
    with PubSub.from_handle(broker.handle) as borrower, pytest.raises(TimedOutError):
        borrower.publish("last", "y")  # after a second
    slow.leave.set()


def test_publish_waits_for_room(dispatcher: Dispatcher) -> None:
    with PubSub(dispatcher=dispatcher, block_timeout=86_400) as broker:
        broker.create_topic("last", retain=1)
        slow = Slow()
        broker.subscribe("last", "slow", slow, policy="block")
        assert broker.publish("last", "x") == 0
        assert slow.entered.wait(HANG)
        offsets: list[int] = []
        waits = threading.Thread(target=lambda: offsets.append(broker.publish("last", "y")))
        waits.start()
        eventually(lambda: waits_with_timeout(waits.ident))
        slow.leave.set()
        waits.join(HANG)
        assert offsets == [1]


def test_publish_times_out() -> None:
    with PubSub(dispatcher="lanes", block_timeout=0.25) as broker:
        broker.create_topic("last", retain=1)
        slow = Slow()
        broker.subscribe("last", "slow", slow, policy="block")
        broker.publish("last", "x")
        began = time.monotonic()
        with pytest.raises(TimedOutError, match="full"):
            broker.publish("last", "y")
        assert time.monotonic() - began >= 0.25
        slow.leave.set()
        broker.wait_idle(HANG)
        assert broker.publish("last", "z") == 1  # the failed call used no offset


def test_inside_a_handler_publish_does_not_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    """A publish that waits for its own handler would take a day. drain uses the main thread."""
    asked: list[int] = []
    publish_wait = abi.pubsub_publish_wait

    def ask(*arguments: Any) -> int:
        asked.append(arguments[-1])
        return int(publish_wait(*arguments))

    monkeypatch.setattr(abi, "pubsub_publish_wait", ask)
    refused: list[BaseException] = []
    with PubSub(dispatcher="lanes", block_timeout=86_400) as broker, PubSub() as other:
        broker.create_topic("last", retain=1)
        other.create_topic("t")

        def handle(_: Message) -> bool:
            try:
                broker.publish("last", "y")
            except TimedOutError as error:
                refused.append(error)
            return True

        broker.subscribe("last", "a", handle, policy="block")
        broker.publish("last", "x")
        broker.wait_idle(HANG)
        assert len(refused) == 1
        slow = Slow()
        broker.subscribe("last", "slow", slow, policy="block")
        broker.publish("last", "z")
        other.subscribe("t", "a", handle)
        other.publish("t", "x")
        assert slow.entered.wait(HANG)
        asked.clear()
        # So that no slice seems to be over:
        monkeypatch.setattr("eventbroker._calls.wait.monotonic", lambda: 0.0)
        assert other.drain() == 1
        assert asked.count(100) == 1  # one slice; on the lane's thread it is an hour
        slow.leave.set()
    assert len(refused) >= 2


def forget(dispatcher: Dispatcher, subscribe: Callable[[PubSub], None]) -> int:
    broker = PubSub(dispatcher=dispatcher)
    broker.create_topic("t")
    subscribe(broker)
    return broker.handle


def is_collected(handle: int) -> bool:
    gc.collect()
    try:
        PubSub.from_handle(handle).create_topic("u")
    except ClosedError:
        return True
    return False


def subscribe_itself(broker: PubSub) -> None:
    """Subscribe a handler that refers to its broker, as most do."""
    broker.subscribe("t", "a", lambda _: broker.drain() == 0)


@pytest.mark.parametrize("subscribe", [subscribe_itself, lambda _: None])
def test_a_forgotten_broker_ends_its_threads(
    dispatcher: Dispatcher, subscribe: Callable[[PubSub], None]
) -> None:
    handle = forget(dispatcher, subscribe)
    eventually(lambda: is_collected(handle))  # a thread may be looking up its handler
    eventually(lambda: broker_threads() == [])


def test_a_broker_forgotten_while_it_delivers(dispatcher: Dispatcher) -> None:
    slow = Slow()
    alive: list[weakref.ref[PubSub]] = []

    def subscribe(broker: PubSub) -> None:
        alive.append(weakref.ref(broker))
        broker.subscribe("t", "slow", slow)
        broker.publish("t", "x")
        broker.publish("t", "y")
        assert slow.entered.wait(HANG)

    forget(dispatcher, subscribe)
    gc.collect()
    assert alive[0]() is None
    slow.leave.set()
    eventually(lambda: broker_threads() == [])


def test_a_broker_forgotten_in_its_own_handler(dispatcher: Dispatcher) -> None:
    kept: list[PubSub] = []
    forgotten = threading.Event()
    gone = threading.Event()

    def handle(_: Message) -> bool:
        assert forgotten.wait(HANG)
        kept.clear()
        gc.collect()
        gone.set()
        return True

    def subscribe(broker: PubSub) -> None:
        kept.append(broker)
        broker.subscribe("t", "a", handle)
        broker.publish("t", "x")

    handle_of_it = forget(dispatcher, subscribe)
    forgotten.set()
    assert gone.wait(HANG)
    with pytest.raises(ClosedError):
        PubSub.from_handle(handle_of_it).create_topic("u")
    eventually(lambda: broker_threads() == [])


def test_a_crowd_gets_single_messages_and_backlogs(broker: PubSub) -> None:
    """Many threads confirm in another way. Each size of a message needs a larger buffer."""
    handlers = [Collector(lambda m: m.payload != "fails" or m.attempt > 1) for _ in range(40)]
    for n, handler in enumerate(handlers):
        broker.subscribe("t", f"s{n}", handler)
    steps = [["a"], ["b"], ["c", "d", "e"], ["f" * 5000], ["fails"], ["g"]]
    for payloads in steps:
        for payload in payloads:
            broker.publish("t", payload)
        broker.wait_idle(HANG)
    broker.close()
    assert broker_threads() == []
    for handler in handlers:
        assert handler.payloads == [*"abcde", "f" * 5000, "fails", "fails", "g"]


def test_a_forgotten_crowd_is_collected(dispatcher: Any) -> None:
    broker = PubSub(dispatcher=dispatcher)
    broker.create_topic("t")
    for n in range(40):
        broker.subscribe("t", f"s{n}", partial(lambda *_: True, broker))
    broker.publish("t", "x")
    broker.wait_idle(HANG)
    del broker
    eventually(lambda: gc.collect() >= 0 and not broker_threads())
