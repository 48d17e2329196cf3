"""Brokers with the option binary have bytes wherever others have str.

mypy reads these tests, too: it fails if a type is another one, or if a wrong one is no error.
"""

from typing import TYPE_CHECKING, Any, get_type_hints

import pytest
from handlers import HANG, Collector
from handles import ByHandles

import eventbroker
from eventbroker import (
    BrokerRecord,
    ConsumerRecord,
    DeadLetter,
    Delivery,
    EventBroker,
    HeldRecord,
    Message,
    MessageBroker,
    PubSub,
)

if TYPE_CHECKING:
    from typing import assert_type
else:

    def assert_type(value: object, kind: Any) -> None:
        """Check the class, without its parameter."""
        assert type(value) is getattr(kind, "__origin__", kind)


RAW = b"\xff\x00"
NOT_BYTES = r"(payload|key|header|message) ?\d?: must be bytes, not str; .*encode\(\)$"


def test_an_event_broker() -> None:
    with EventBroker(10, binary=True) as broker:
        assert_type(broker, EventBroker[bytes])
        broker.create("t", 2)
        broker.publish("t", 0, RAW)
        broker.publish_many("t", [(0, b"x")])
        broker.send("t", b"y", partition=1, key=RAW, headers={"name": RAW})
        broker.join("t", "polls", "m")
        first, second = broker.poll("t", "polls", "m", 2)
        assert_type(first, BrokerRecord[bytes])
        assert_type(second.payload, bytes)
        assert [first.payload, second.payload] == [RAW, b"y"]
        consumer = broker.topic("t").join("g", "m")
        one, other = consumer.next((), 2).records
        assert_type(one, ConsumerRecord[bytes])
        assert (one.payload, one.key, one.headers) == (RAW, None, ())
        assert (other.payload, other.key, other.headers) == (b"y", RAW, (("name", RAW),))
        consumer.next([one.reject(), other.reject()], 0)
        assert [one.record.payload for one in broker.failures("t", "g")] == [RAW, b"y"]
        [last], _ = consumer.next()
        assert last.payload == b"x"


def test_handlers_of_an_event_broker() -> None:
    seen: list[bytes] = []

    def handle(record: HeldRecord[bytes]) -> None:
        seen.append(record.payload)

    def handle_text(record: HeldRecord) -> None:
        assert_type(record.payload, str)

    with EventBroker(10, binary=True) as broker:
        broker.create("t", 1)
        broker.join("t", "keeps", "m")  # so that later groups get the record, too
        broker.publish("t", 0, RAW)
        with broker.serve("t", "g", handle) as service:
            service.wait_idle(HANG)
        with broker.consume("t", "h", timeout=0) as records:
            for record in records:
                assert_type(record, HeldRecord[bytes])
                seen.append(record.payload)
        broker.delete_topic("t")
        with pytest.raises(ValueError, match="does not exist"):
            broker.serve("t", "g", handle_text)  # type: ignore[arg-type]
    assert seen == [RAW] * 2


def test_a_message_broker() -> None:
    with MessageBroker(1, binary=True) as broker:
        assert_type(broker, MessageBroker[bytes])
        broker.create_topic("t")
        broker.publish("t", RAW)
        delivery = broker.poll("t", "g")
        assert delivery is not None
        assert_type(delivery, Delivery[bytes])
        assert delivery.payload == RAW
        broker.nack("t", "g", 0, 1)
        [letter] = broker.dead_letters("t", "g")
        assert_type(letter, DeadLetter[bytes])
        assert letter.payload == RAW


@pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
def test_a_pubsub(dispatcher: Any) -> None:
    given: Any = Collector(answer=False)

    def accept(message: Message[bytes]) -> bool:
        return message.payload == RAW

    with PubSub(dispatcher=dispatcher, max_attempts=1, binary=True) as broker:
        assert_type(broker, PubSub[bytes])
        broker.create_topic("t")
        broker.subscribe("t", "a", given, filter=accept)
        broker.publish("t", RAW)
        broker.publish("t", b"x")
        broker.drain()
        broker.wait_idle(HANG)
        assert given.payloads == [RAW]
        assert [letter.payload for letter in broker.dead_letters("t", "a")] == [RAW]


def test_a_str_is_refused() -> None:
    with (
        ByHandles(10, binary=True) as handles,
        EventBroker(10, binary=True) as events,
        MessageBroker(1, binary=True) as messages,
        PubSub(binary=True) as pubsub,
    ):
        for broker in (events, handles):
            broker.create("t", 1)
        messages.create_topic("t")
        pubsub.create_topic("t")
        for call in (
            lambda: handles.publish("t", 0, "x"),
            lambda: events.publish("t", 0, "x"),  # type: ignore[arg-type]
            lambda: events.publish_many("t", [(0, "x")]),  # type: ignore[list-item]
            lambda: events.send("t", "x"),  # type: ignore[arg-type]
            lambda: events.send("t", b"x", key="k"),  # type: ignore[arg-type]
            lambda: events.send("t", b"x", headers={"a": "b"}),  # type: ignore[arg-type]
            lambda: messages.publish("t", "x"),  # type: ignore[arg-type]
            lambda: pubsub.publish("t", "x"),  # type: ignore[arg-type]
        ):
            with pytest.raises(TypeError, match=NOT_BYTES):
                call()
        assert events.describe("t").partitions[0].next == 0


def test_without_the_option_payloads_are_str() -> None:
    def handle(message: Message) -> bool:
        assert_type(message.payload, str)
        return True

    with EventBroker(10) as events, MessageBroker(1) as messages, PubSub() as pubsub:
        assert_type(events, EventBroker[str])
        assert_type(messages, MessageBroker[str])
        assert_type(pubsub, PubSub[str])
        events.create("t", 1)
        pubsub.create_topic("t")
        pubsub.subscribe("t", "a", handle)
        with pytest.raises(
            TypeError, match=r"payload: must be str \(bytes with binary=True\), not bytes"
        ):
            events.publish("t", 0, b"x")  # type: ignore[arg-type]


def test_a_borrowed_broker_needs_the_option_too() -> None:
    with EventBroker(10, binary=True) as owner:
        owner.create("t", 1)
        borrowed = EventBroker[bytes].from_handle(owner.handle, binary=True)
        assert_type(borrowed, EventBroker[bytes])
        assert borrowed.publish("t", 0, RAW) == 0
        with pytest.raises(UnicodeDecodeError):
            EventBroker.from_handle(owner.handle).topic("t").join("g", "m").next()
        [record], _ = borrowed.topic("t").join("g", "m").next(timeout=0)  # was given back
        assert record.payload == RAW


def test_a_key_stays_bytes_if_the_payload_is_replaced() -> None:
    with EventBroker(1, binary=True) as broker:
        broker.create("t", 1)
        broker.send("t", b"x", key=RAW)
        [record], _ = broker.topic("t").join("g", "m").next()
        assert record._replace(payload="x")._replace(attempt=2).key == RAW


GENERIC = """
    AsyncService Batch Batches BrokerRecord Consumer ConsumerRecord DeadLetter DelayedRecord
    Delivery EventBroker Failure HeldRecord Message MessageBroker PendingRecord Problem
    ProducerRecord PubSub Records Service Taken Topic
"""


@pytest.mark.parametrize("name", GENERIC.split())
def test_annotations_may_name_the_type_at_runtime(name: str) -> None:
    assert getattr(eventbroker, name)[bytes]
    assert get_type_hints(BrokerRecord)["payload"].__bound__ == str | bytes
    assert get_type_hints(EventBroker.create)["topic"] is str


def test_kafka_limits() -> None:
    name = "a." * 124 + "b"
    given = Collector()
    with EventBroker(1001, kafka_limits=True) as events, PubSub() as pubsub:
        events.create(name, 1)
        assert [events.publish(name, 0, "x") for _ in range(1002)] == [*range(1001), -1]
        assert events.topic(name).join(name, name).next().records[0].topic == name
        pubsub.create_topic(name)
        pubsub.subscribe(name, name, given)
        pubsub.publish(name, "x" * 2**20)
        assert pubsub.drain() == 1
    assert given.messages[0].topic == name
    with pytest.raises(ValueError, match="capacity_per_partition"):
        EventBroker(1001)


@pytest.mark.parametrize("binary", [False, True])
def test_a_poll_has_payloads_beyond_the_usual_buffer(binary: Any) -> None:
    texts = ["ä" * 40_000, "", "b" * 70_000]
    payloads: list[Any] = [text.encode() for text in texts] if binary else [*texts]
    with EventBroker(10, max_payload=80_000, binary=binary) as broker:
        broker.create("t", 3)
        broker.join("t", "g", "m")
        for partition, payload in enumerate(payloads):
            broker.publish("t", partition, payload)
        assert [record.payload for record in broker.poll("t", "g", "m", 3)] == payloads
