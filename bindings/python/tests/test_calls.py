"""What the binding adds to the calls. The corpus proves what they do."""

import inspect
from typing import Any

import pytest
from calls import CALLS, make
from handlers import Collector

from eventbroker import BrokerRecord, Consumer, DeadLetter, EventBroker, MessageBroker, PubSub
from eventbroker._calls.buffer import _SIZE, _free_buffers


@pytest.mark.parametrize(("kind", "method", "good"), CALLS)
def test_every_argument_may_be_named(kind: type, method: str, good: dict[str, Any]) -> None:
    named = getattr(make(kind), method)(**good)
    bound = inspect.signature(getattr(make(kind), method)).bind(**good)
    assert repr(named) == repr(getattr(make(kind), method)(*bound.args, **bound.kwargs))


LONG = ["x" * (1 << 20), "", "é" * (1 << 19)]  # longer than the usual buffers


def test_long_payloads_of_an_event_broker(broker: EventBroker) -> None:
    with type(broker)(1, max_payload=1 << 20) as large:
        large.create("t", 64)
        large.join("t", "g", "m")
        payloads = [*LONG, *(f"{p:02}" + "é" * 511 for p in range(61))]
        assert large.publish_many("t", [*enumerate(payloads)]) == [0] * 64
        assert [r.payload for r in large.poll("t", "g", "m", 64)] == payloads
        assert large.poll("t", "g", "m", 64) == []


def test_long_payloads_of_a_message_broker() -> None:
    with MessageBroker(1, max_payload=1 << 20) as broker:
        broker.create_topic("t")
        payloads = [*LONG, *["y" * 1000] * 100]
        for offset, payload in enumerate(payloads):
            broker.publish("t", payload)
            assert broker.poll("t", "g") == ("t", offset, payload, 1)
            assert broker.nack("t", "g", offset, 1)
        letters = broker.dead_letters("t", "g")
    assert letters == [DeadLetter("t", n, payload, 1) for n, payload in enumerate(payloads)]
    assert {len(buffer) for buffer, _ in _free_buffers} <= {_SIZE}  # long ones are freed


def test_long_payloads_of_a_pubsub() -> None:
    with PubSub(max_attempts=1, max_payload=1 << 20) as broker:
        topic = "t" * 64
        broker.create_topic(topic)
        given = Collector(answer=False)
        broker.subscribe(topic, "a", given)
        for payload in LONG:
            broker.publish(topic, payload)
        assert broker.drain() == 0
        assert given.messages == [(topic, n, payload, 1) for n, payload in enumerate(LONG)]
        assert [letter.payload for letter in broker.dead_letters(topic, "a")] == LONG


def test_returned_lists_belong_to_the_caller(broker: EventBroker) -> None:
    broker.publish("t", 0, "x")
    partitions = broker.join("t", "g", "m")
    partitions.append(7)
    assert broker.join("t", "g", "m") == [0, 1]
    records = broker.poll("t", "g", "m", 2)
    assert type(records[0]) is BrokerRecord
    records.clear()
    broker.retry("t", "g", "m", 0, 0)
    assert broker.poll("t", "g", "m", 2) == [("t", 0, 0, "x")]


def test_a_consumer_stands_for_names_and_not_for_a_membership() -> None:
    consumer = make(Consumer)
    assert consumer.leave() is True
    assert consumer.leave() is False
    for _ in range(2):
        assert consumer.poll(1) == []
        assert consumer.join() == [0, 1]
        assert consumer.leave() is True
