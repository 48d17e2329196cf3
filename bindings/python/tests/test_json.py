"""The argument json of a send, and the method json of a record."""

import asyncio
import copy
import json
import math
import pickle
from datetime import date
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

import pytest

from eventbroker import (
    BrokerRecord,
    ConsumerRecord,
    DeadLetter,
    Delivery,
    EventBroker,
    FullError,
    Message,
    MessageBroker,
    ProducerRecord,
    PubSub,
)

if TYPE_CHECKING:
    from collections.abc import Callable


def find_forms(broker: EventBroker[Any]) -> list[Callable[..., object]]:
    """Return the ways to send one record to the topic t."""
    topic = broker.topic("t")
    return [
        lambda **given: broker.send("t", **given),
        topic.send,
        lambda **given: asyncio.run(broker.asend("t", **given)),
        lambda **given: asyncio.run(topic.asend(**given)),
        lambda **given: broker.send_many("t", [ProducerRecord(**given)]),
    ]


@pytest.mark.parametrize("binary", [False, True])
@pytest.mark.parametrize(
    ("value", "text"), [({"é": [1, 0.5]}, '{"é":[1,0.5]}'), (None, "null"), ("\0", '"\\u0000"')]
)
def test_every_form_sends_json(binary: Any, value: object, text: str) -> None:
    key = b"k" if binary else "k"
    with EventBroker(5, binary=binary) as broker:
        broker.create("t", 1)
        for i, send in enumerate(find_forms(broker)):
            send(json=value, key=key, time=7, id=str(i))
        records = broker.peek("t", "", 0)
        payload = text.encode() if binary else text
        found = [(r.payload, r.json(), r.key, r.time, r.id) for r in records]
        assert found == [(payload, value, key, 7, str(i)) for i in range(5)]
        for send in find_forms(broker):
            with pytest.raises(FullError):
                send(json=value)


@pytest.mark.parametrize("key", [7, -7, 0.5, 1e100, True, False, None, HTTPStatus.OK])
def test_a_key_that_would_change_is_refused(key: object) -> None:
    with pytest.raises(TypeError, match=f"a key of a dict must be str, not {type(key).__name__};"):
        ProducerRecord(json={"a": [({key: 1},)]})
    converted = {json.dumps(key): 1}
    assert ProducerRecord(json=converted).json() == converted


def make_cycle() -> list[Any]:
    cycle: list[Any] = []
    cycle.append(cycle)
    return cycle


@pytest.mark.parametrize(
    ("given", "error", "said"),
    [
        ({}, TypeError, "payload: is missing; pass a payload or json="),
        ({"payload": "x", "json": None}, TypeError, "json: pass a payload or json=, but not both"),
        ({"payload": {"a": 1}}, TypeError, "payload.*: must be str, not dict; pass it as json="),
        ({"payload": [1], "id": "a"}, TypeError, "payload.*, not list; pass it as json="),
        ({"json": [date.max]}, TypeError, "json: .* date .*; convert it to a dict, list, str or"),
        ({"json": {1: "a", "1": "b"}}, TypeError, "json: a key of a dict must be str, not int"),
        ({"json": [math.nan]}, ValueError, "json: Out of range float"),
        ({"json": -math.inf}, ValueError, "json: Out of range float"),
        ({"json": "\ud83d"}, ValueError, "json: has a lone surrogate"),
        ({"json": make_cycle()}, ValueError, "json: Circular reference"),
    ],
)
def test_a_wrong_call_sends_nothing(given: Any, error: type[Exception], said: str) -> None:
    with EventBroker(1) as broker:
        broker.create("t", 1)
        for send in find_forms(broker):
            with pytest.raises(error, match=f"^invalid argument: (records: )?{said}"):
                send(**given)
        assert broker.peek("t", "", 0) == []


def test_copies_of_a_producer_record_remain_json() -> None:
    record: Any = ProducerRecord(json=[1])
    assert record == ("[1]", None, None, None, None)
    copies = [pickle.loads(pickle.dumps(record)), copy.copy(record), record._replace(key=b"k")]
    with EventBroker(5, binary=True) as broker:
        broker.create("t", 1)
        broker.send_many("t", [*copies, record._replace(payload=b"x")._replace(json=2)])
        assert [one.payload for one in broker.peek("t", "", 0)] == [b"[1]"] * 3 + [b"2"]
        with pytest.raises(TypeError, match="must be bytes, not str"):
            broker.send_many("t", [record._replace(payload="x")])


MESSAGE = "the message at offset 2 of topic t"
RECORD = "the record at offset 2 of partition 1 of topic t"


@pytest.mark.parametrize(
    ("record", "name"),
    [
        (BrokerRecord("t", 1, 2, ""), RECORD),
        (ConsumerRecord("t", 1, 2, "", 1, 1), RECORD),
        (ConsumerRecord("t", 1, -2, "", 0, 0), "the delayed record of topic t"),
        (Delivery("t", 2, "", 1), MESSAGE),
        (Message("t", 2, "", 1), MESSAGE),
        (DeadLetter("t", 2, "", 1), MESSAGE),
        (ProducerRecord(""), "the payload"),
    ],
)
def test_the_error_says_which_record_is_not_json(record: Any, name: str) -> None:
    assert record._replace(payload='{"a": null}').json() == {"a": None}
    for payload in ("", "{", b"\xff"):
        with pytest.raises(json.JSONDecodeError, match=f"^{name} is not JSON: "):
            record._replace(payload=payload).json()


@pytest.mark.parametrize("binary", [False, True])
def test_publish_takes_json(binary: Any) -> None:
    got: list[Message[Any]] = []
    value = {"name": "Zoë", "tags": [None]}
    with PubSub(binary=binary) as pubsub, MessageBroker(1, binary=binary) as messages:
        for broker in (pubsub, messages):
            broker.create_topic("t")
        pubsub.subscribe("t", "a", lambda message: not got.append(message))  # type: ignore[func-returns-value]
        for broker in (pubsub, messages):
            assert broker.publish("t", json=value) == 0
            assert asyncio.run(broker.apublish("t", json=None)) == 1
            with pytest.raises(TypeError, match="pass it as json="):
                broker.publish("t", value)
            with pytest.raises(TypeError, match="not both"):
                broker.publish("t", b"x" if binary else "x", json=1)
            with pytest.raises(TypeError, match="is missing"):
                broker.publish("t")
        delivery = messages.poll("t", "g")
        assert delivery is not None
        assert delivery.json() == value
    assert [message.json() for message in got] == [value, None]
