"""Closing, forgetting and borrowing brokers, topics and consumers."""

import copy
import gc
import pickle
import sys
import threading
import weakref
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from typing import TYPE_CHECKING, Any

import pytest
from calls import CALLS, make

from eventbroker import (
    ClosedError,
    Consumer,
    EventBroker,
    InternalError,
    MessageBroker,
    PubSub,
    Topic,
)
from eventbroker._native import abi, ffi
from eventbroker._native.constants import CLOSED

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

BROKERS: list[Any] = [EventBroker, MessageBroker, PubSub]
KINDS: list[Any] = [*BROKERS, Topic, Consumer]


@pytest.mark.parametrize(("kind", "method", "good"), CALLS)
def test_a_closed_object_refuses_every_call(kind: type, method: str, good: dict[str, Any]) -> None:
    """A closed object raises ClosedError even if the arguments are wrong."""
    closed = make(kind)
    closed.close()
    closed.close()
    name = "broker" if kind in BROKERS else kind.__name__.lower()
    for arguments in (good, dict.fromkeys(good, 0.5)):
        with pytest.raises(ClosedError, match=f"^{name} is closed$"):
            getattr(closed, method)(**arguments)


@pytest.mark.parametrize("kind", KINDS)
def test_a_context_closes(kind: Any) -> None:
    with make(kind) as made:
        assert "closed" not in repr(made)
    assert repr(made) == f"<{kind.__name__} closed>"
    with pytest.raises(ZeroDivisionError), make(kind) as made:
        _ = 1 / 0
    with made:  # does not open it again
        assert repr(made) == f"<{kind.__name__} closed>"


def test_repr_names_the_home(tmp_path: Path) -> None:
    for kind in BROKERS:
        with make(kind) as made:
            assert repr(made) == f"<{kind.__name__} in memory>"
    with EventBroker.at(tmp_path / "event.db") as event:
        assert repr(event) == "<EventBroker in a file>"
        assert repr(EventBroker.from_handle(event.handle)) == "<EventBroker in a file>"
    with PubSub(path=tmp_path / "pubsub.db") as pubsub:
        assert repr(pubsub) == "<PubSub in a file>"
        assert repr(PubSub.from_handle(pubsub.handle)) == "<PubSub borrowed>"


def interrupt_at(line: int) -> Callable[..., Any]:
    """Return a trace function that raises KeyboardInterrupt before this line of Python."""
    lines = count(1)

    def trace(_frame: object, event: str, _: object) -> Any:
        if event == "line" and next(lines) == line:
            sys.settrace(None)
            raise KeyboardInterrupt
        return trace

    return trace


@pytest.mark.alone
@pytest.mark.parametrize("kind", [EventBroker, MessageBroker])  # for PubSub see test_pubsub_exit.py
@pytest.mark.long
def test_an_interrupted_close_can_be_repeated(kind: Any) -> None:
    [good] = [good for k, method, good in CALLS if k is kind and method == "publish"]
    line = 0
    interrupted = True
    while interrupted:
        line += 1
        broker = make(kind)
        borrower = kind.from_handle(broker.handle)
        before = sys.gettrace()
        sys.settrace(interrupt_at(line))
        try:
            broker.close()
            interrupted = False
        except KeyboardInterrupt:
            pass
        finally:
            sys.settrace(before)
        broker.close()
        with pytest.raises(ClosedError):
            borrower.publish(**good)
    assert line > 3


@pytest.mark.alone
@pytest.mark.parametrize(
    ("kind", "new", "options"),
    [
        (EventBroker, "event_new", {"capacity_per_partition": 1}),
        (MessageBroker, "message_new", {"max_attempts": 1}),
        (PubSub, "pubsub_new", {}),
    ],
)
@pytest.mark.long
def test_an_interrupted_constructor_closes_the_broker(
    monkeypatch: pytest.MonkeyPatch, kind: Any, new: str, options: dict[str, Any]
) -> None:
    [good] = [good for k, method, good in CALLS if k is kind and method == "publish"]
    handles: list[int] = []
    original = getattr(abi, new)

    def remember(*arguments: Any) -> int:
        status: int = original(*arguments)
        handles.append(arguments[-1]._obj.value)
        return status

    kind(**options).close()  # starts the log's thread; threading ignores Ctrl-C in its finalizers
    monkeypatch.setattr(abi, new, remember)
    broker: Any = None
    for line in count(1):
        before = sys.gettrace()
        sys.settrace(interrupt_at(line))
        try:
            broker = kind(**options)
        except KeyboardInterrupt:
            continue
        finally:
            sys.settrace(before)
        break
    assert len(handles) > 3
    for handle in handles[:-1]:
        with pytest.raises(ClosedError):
            kind.from_handle(handle).publish(**good)
    assert broker.handle == handles[-1]
    broker.close()


@pytest.mark.parametrize("kind", KINDS)
def test_an_object_that_was_never_made_is_closed(kind: Any) -> None:
    made = kind.__new__(kind)
    made.close()
    assert repr(made) == f"<{kind.__name__} closed>"
    method, good = next((method, good) for k, method, good in CALLS if k is kind)
    with pytest.raises(ClosedError):
        getattr(made, method)(**good)


@pytest.mark.parametrize("duplicate", [copy.copy, copy.deepcopy, pickle.dumps])
@pytest.mark.parametrize("kind", KINDS)
def test_nothing_is_copied_or_pickled(kind: type, duplicate: Callable[[object], object]) -> None:
    with pytest.raises(TypeError, match=f"^{kind.__name__} cannot be copied or pickled$"):
        duplicate(make(kind))


@pytest.mark.parametrize("kind", BROKERS)
def test_a_borrower_shares_the_broker_and_never_closes_it(kind: Any) -> None:
    add = "create" if kind is EventBroker else "create_topic"
    arguments = ("u", 1)[: 2 if kind is EventBroker else 1]
    owner = make(kind)
    with kind.from_handle(owner.handle) as borrower:
        assert borrower.handle == owner.handle
        assert getattr(borrower, add)(*arguments) is True
    del borrower
    gc.collect()
    assert getattr(owner, add)(*arguments) is False

    for other in BROKERS:
        if other is not kind:  # a handle of another kind is as good as closed
            stranger = other.from_handle(owner.handle)
            with pytest.raises(ClosedError):
                stranger.publish(*("t", 0, "x") if other is EventBroker else ("t", "x"))

    borrower = kind.from_handle(owner.handle)
    del owner  # which closes it
    gc.collect()
    make(kind)  # may reuse its place
    with pytest.raises(ClosedError):
        getattr(borrower, add)(*arguments)


def test_wrong_handles() -> None:
    for handle in (0, -1, 2**64):
        with pytest.raises(ValueError, match=r"^invalid argument: handle: "):
            EventBroker.from_handle(handle)
    with pytest.raises(TypeError, match=r"^invalid argument: handle: must be int, not EventBroker"):
        EventBroker.from_handle(EventBroker(1))  # type: ignore[arg-type]
    with pytest.raises(ClosedError):
        EventBroker.from_handle(2**64 - 1).publish("t", 0, "x")


def test_other_statuses_are_internal_errors() -> None:
    for status in (-5, -6, -99):
        assert type(ffi.error_of(status)) is InternalError
    with ThreadPoolExecutor(1) as fresh:  # a thread without a last error
        assert str(fresh.submit(ffi.error_of, -5).result()) == "internal error"


# Topics and consumers


@pytest.fixture
def topic(broker: EventBroker) -> Topic:
    """The topic t of the broker."""
    return broker.topic("t")


def test_only_a_broker_makes_topics_and_consumers() -> None:
    for kind in (Topic, Consumer):
        with pytest.raises(TypeError, match=r"is made by EventBroker\.topic"):
            kind()


def test_a_topic_and_a_consumer_show_their_topic(topic: Topic) -> None:
    assert topic.name == "t"
    assert (repr(topic), repr(topic.consumer("g", "m"))) == ("<Topic t>", "<Consumer t>")


def test_closing_a_topic_leaves_its_consumers_open(topic: Topic) -> None:
    with topic:
        consumer = topic.join("g", "m")
    assert consumer.join() == [0, 1]


def test_closing_the_broker_closes_its_topics_and_consumers(topic: Topic) -> None:
    consumer = topic.join("g", "m")
    topic._broker.close()
    for closed in (topic, consumer):
        assert "closed" in repr(closed)
        with pytest.raises(ClosedError, match=r"^broker is closed$"):
            closed.join("g", "m") if closed is topic else closed.join()  # type: ignore[call-arg]


def test_closing_the_broker_while_topics_are_looked_up(broker: EventBroker, topic: Topic) -> None:
    """The hook does what another thread may do at any point of close."""
    handles = count(1 << 62)
    found = [topic]

    def new(address: Any) -> int:
        address._obj.value = next(handles)
        return 0

    def look_up(*_: object) -> Any:
        if len(found) < 100:
            found.append(Topic._of(broker, "t", new))
        return look_up

    sys.settrace(look_up)
    try:
        broker.close()
    finally:
        sys.settrace(None)
    assert len(found) == 100
    assert {repr(one) for one in found} == {"<Topic closed>"}


def test_a_consumer_keeps_its_broker_open() -> None:
    consumer = make(Consumer)
    gc.collect()
    assert consumer.join() == [0, 1]


def test_a_broker_does_not_keep_its_topics_open(broker: EventBroker) -> None:
    topic = broker.topic("t")
    gone = weakref.ref(topic)
    handle = topic._handle
    del topic
    gc.collect()
    assert gone() is None
    assert abi.event_topic_publish(handle, 0, b"", 0) == CLOSED
    assert list(broker._children()) == []


def test_closing_while_other_threads_are_in_calls() -> None:
    broker = EventBroker(1000)
    broker.create("t", 1)
    topic = broker.topic("t")
    start = threading.Barrier(5)

    def work() -> None:
        start.wait()
        while True:
            consumer = topic.join("g", "m")
            topic.publish(0, "x")
            for record in consumer.poll(1):
                consumer.ack(record.partition, record.offset)

    with ThreadPoolExecutor(4) as pool:
        working = [pool.submit(work) for _ in range(4)]
        start.wait()
        broker.close()
        for each in working:
            with pytest.raises(ClosedError, match=r"^(broker|topic|consumer) is closed$"):
                each.result()


def test_a_broker_is_closed_to_all_objects_at_once() -> None:
    """When a call finds the broker closed, its topics are closed, too."""
    for _ in range(10):
        broker = EventBroker(1)
        broker.create("t", 1)
        topic = broker.topic("t")
        for n in range(2000):  # so that closing takes long
            broker.create(f"t{n}", 1)
        with ThreadPoolExecutor(1) as pool:
            pool.submit(broker.close)
            with pytest.raises(ClosedError):
                all(broker.publish("t", 0, "x") >= -1 for _ in count())
            with pytest.raises(ClosedError):
                topic.publish(0, "x")
