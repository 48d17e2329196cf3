"""Repeating a call many times does not increase the memory of the process."""

import contextlib
from typing import TYPE_CHECKING, Any

import pytest
from calls import make
from handlers import HANG, Collector
from systems import resident

from eventbroker import EventBroker, FullError, MessageBroker, ProducerRecord, PubSub
from eventbroker.assign import Member, Subscription, TopicPartitions, range_assign

if TYPE_CHECKING:
    from collections.abc import Callable

pytestmark = [pytest.mark.alone, pytest.mark.long]

CALLS = 100_000
TIMES = 10  # rounds; in the first ones, the heap of Go grows to its usual size
ALLOWED = 4 << 20  # bytes of noise; a leak of 40 bytes in each call is as much
MUCH = 32 << 20  # if each call takes so much memory that the size of Go's heap varies


def check_size(call: Callable[[], object], times: int, allowed: int = ALLOWED) -> None:
    """Fail if the process grows in each of several rounds; garbage collectors may lag behind."""
    for _ in range(times // 4):
        call()
    grown: list[int] = []
    while not grown or grown[-1] >= allowed:
        assert len(grown) < TIMES, grown
        before = resident()
        for _ in range(times):
            call()
        grown.append(resident() - before)


def deliver(broker: EventBroker) -> None:
    broker.poll("t", "g", "m", 1)
    broker.retry("t", "g", "m", 0, 0)


def deliver_many(broker: EventBroker) -> None:
    for offset in broker.publish_many("t", [(1, "é" * 20)] * 4):
        broker.poll("t", "g", "m", 2)
        broker.ack_many("t", "g", "m", [(1, offset), (1, offset)])


def look_up(broker: EventBroker) -> None:
    with broker.topic("t") as topic, topic.consumer("g", "m") as consumer:
        consumer.poll(2)
        consumer.retry(0, 0)


def settle(broker: EventBroker) -> None:
    with broker.topic("t").consumer("g", "m") as consumer:
        records, _ = consumer.next((), 2, 0)
        assert consumer.next(records, 1, 0.0) == ([], [1])
        assert consumer.next([records[0].release()], 0).settled == [0]
    broker.seek("t", "g", 0, broker.publish("t", 0, "x" * 1000))
    broker.describe("t")


def send(broker: EventBroker) -> None:
    with broker.topic("t").consumer("g", "m") as consumer:
        headers = {"name": "x" * 500}
        partition, _ = broker.send("t", "x", key="k" * 100, headers=headers, partition=1)
        records, _ = consumer.next((), 2, 0)
        assert records[-1].headers == (*headers.items(),)
        consumer.next([record.ack() for record in records if record.partition == partition], 0)
        consumer.next([record.release() for record in records], 0)
        with contextlib.suppress(FullError):
            broker.send("t", "x" * 100, partition=0)


def send_with_id(broker: EventBroker) -> None:
    for _ in range(2):
        broker.send("t", "x" * 500, id="a" * 200, delay=60, latest=True)
        broker.send_many("t", [ProducerRecord("x" * 500, id="a" * 200)])
    assert broker.delayed("t")[0].record.id
    assert broker.cancel("t", "a" * 200)


def fail(broker: EventBroker) -> None:
    with contextlib.suppress(ValueError):
        broker.publish("t", 99, "x")
    with contextlib.suppress(ValueError):
        broker.publish_many("t", [(1, "x"), (1, "\ud83d")])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("call", "times"),
    [
        (deliver, CALLS),
        (deliver_many, 10_000),
        (look_up, 10_000),
        (settle, 10_000),
        (send, 10_000),
        (send_with_id, 10_000),
        (fail, 50_000),
    ],
)
def test_event_broker(broker: EventBroker, call: Callable[[EventBroker], None], times: int) -> None:
    broker.join("t", "g", "m")
    broker.publish("t", 0, "x" * 1000)
    check_size(lambda: call(broker), times)


def test_message_broker() -> None:
    with MessageBroker(1) as broker:
        broker.create_topic("t")
        for offset in range(2):
            broker.publish("t", "x" * 1000)
            broker.poll("t", "g")
            broker.nack("t", "g", offset, 1 + offset)  # the second one stays in flight

        def deliver() -> None:
            assert broker.poll("t", "g") is not None
            assert len(broker.dead_letters("t", "g")) == 1
            assert broker.ack("t", "g", 0, 1) is False

        check_size(deliver, CALLS)


VALUE = Subscription(3, ["a"], b"u" * 100, [TopicPartitions("a", range(20))], 1, "rack")
DATA = VALUE.encode()


def use_assign() -> None:
    assert Subscription.decode(DATA).encode() == DATA
    range_assign({"a": 9}, [Member("m", ["a"]), Member("n", ["a"], "i")])
    with contextlib.suppress(ValueError):
        Subscription.decode(DATA[:-1])
    with contextlib.suppress(ValueError):
        Subscription(4, []).encode()


def test_assign() -> None:
    check_size(use_assign, CALLS // 4)


def test_long_payloads() -> None:
    broker = EventBroker(1, max_payload=1 << 20)
    broker.create("t", 1)
    broker.join("t", "g", "m")
    sizes = iter(range(70_000, 100_000))

    def deliver_another_size() -> None:
        size = next(sizes)
        offset = broker.publish("t", 0, "x" * size)
        assert len(broker.poll("t", "g", "m", 1)[0].payload) == size
        broker.ack("t", "g", "m", 0, offset)

    check_size(deliver_another_size, 2000, MUCH)  # leaked buffers would be 140 MB


@pytest.mark.parametrize("kind", [EventBroker, MessageBroker, PubSub])
def test_forgotten_brokers(kind: type) -> None:
    check_size(lambda: make(kind), 2000)


def test_pubsub_deliveries() -> None:
    """A message fails, becomes a dead letter and is confirmed when it is offered again."""

    def confirm_the_second(_: object) -> bool:
        return len(given.messages) == 2

    given = Collector(confirm_the_second)
    with PubSub(max_attempts=1) as broker:
        broker.create_topic("t", retain=1)
        broker.subscribe("t", "a", given)

        def deliver() -> None:
            broker.publish("t", "x" * 1000)
            assert broker.drain() == 0
            assert broker.redeliver("t", "a") == 1
            assert broker.drain() == 1
            given.messages.clear()

        check_size(deliver, CALLS // 10)


def test_pubsub_subscriptions() -> None:
    with PubSub() as broker:
        broker.create_topic("t")

        def come_and_go() -> None:
            kept = bytes(1000)
            broker.subscribe("t", "a", lambda _: len(kept) > 0)
            broker.status("t", "a")
            broker.unsubscribe("t", "a")

        check_size(come_and_go, CALLS // 4)


@pytest.mark.parametrize("dispatcher", ["lanes", "pool"])
def test_pubsub_threads(dispatcher: Any) -> None:
    def use() -> None:
        with PubSub(dispatcher=dispatcher) as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", lambda _: True)
            broker.publish("t", "x" * 1000)
            broker.wait_idle(HANG)

    check_size(use, 500)
