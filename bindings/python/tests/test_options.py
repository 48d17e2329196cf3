"""Options and defaults that no case of the corpus can see reach the library."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from intercept import intercept

from eventbroker import EventBroker, MessageBroker, PubSub
from eventbroker._native import constants


def assert_fields(struct: Any, expected: dict[str, Any]) -> None:
    assert {name: getattr(struct, name) for name in expected} == expected


@pytest.mark.parametrize("method", ["serve", "aserve"])
@pytest.mark.parametrize("options", [{}, {"prefetch": 7}])
def test_prefetch(broker: EventBroker, method: str, options: dict[str, int]) -> None:
    with intercept("event_service") as call:
        getattr(broker, method)("t", "g", id, **options)
    assert call[6].prefetch == options.get("prefetch", constants.OFF)


LIMITS = {"max_payload": 11, "binary": True, "max_bytes": 12}
PATHS = {"credentials": "a", "ca": "bb", "certificate": "ccc", "key": "dddd"}
CONNECT = [
    ({}, {**dict.fromkeys(LIMITS, 0), **dict.fromkeys(PATHS), "timeout": 30_000, "lease": 10_000}),
    (LIMITS, LIMITS),
    ({"timeout": 2.5, "lease": 3.5}, {"timeout": 2500, "lease": 3500}),
    (PATHS, {name: path.encode() for name, path in PATHS.items()}),
    (PATHS, {f"{name}_len": len(path) for name, path in PATHS.items()}),
]


AT = [
    ({}, {"capacity_per_partition": 0, "binary": 0, "timeout": 30_000, "lease": 10_000}),
    ({}, {"sync": constants.SYNC_SENDS}),
    ({"binary": False, "sync": False}, {"binary": constants.OFF, "sync": constants.OFF}),
    ({"sync": True}, {"sync": 1, "no_create": 0}),
    ({"sync": "sends", "create": False}, {"sync": constants.SYNC_SENDS, "no_create": 1}),
    *CONNECT[2:],
]


@pytest.mark.parametrize(("options", "expected"), AT)
def test_at(options: Any, expected: Any) -> None:
    with intercept("event_at") as call:
        EventBroker.at("memory:", **options)
    assert_fields(call[3], expected)
    with intercept("event_at") as call:
        asyncio.run(EventBroker.aat("memory:", **options))
    assert_fields(call[3], expected)


@pytest.mark.parametrize(("options", "expected"), CONNECT)
@pytest.mark.parametrize("is_async", [False, True])
def test_connect(is_async: bool, options: Any, expected: Any) -> None:
    def connect(**given: Any) -> list[Any]:
        with intercept(new, existing) as call:
            if is_async:
                asyncio.run(MessageBroker.aconnect("url", name="shop", **given))
            else:
                MessageBroker.connect("url", name="shop", **given)
        return call

    new = "message_connect"
    existing = "message_connect_existing"
    call = connect(**options, max_attempts=7)
    assert call[:6] == [new, b"url", 3, b"shop", 4, 7]
    assert_fields(call[6], expected)
    call = connect(**options)
    assert call[:5] == [existing, b"url", 3, b"shop", 4]
    assert_fields(call[5], expected)


PUBSUB = [
    ({}, {"handler_timeout": 0, "block_timeout": 1000, "path": None}),
    ({"path": Path("state")}, {"sync": constants.SYNC_SENDS}),
    ({"path": Path("state"), "sync": False}, {"sync": constants.OFF}),
    ({"handler_timeout": 2.5}, {"handler_timeout": 2500}),
    ({"block_timeout": 3.5}, {"block_timeout": 3500}),
    ({"path": Path("state"), "sync": True}, {"path": b"state", "path_len": 5, "sync": 1}),
]


@pytest.mark.parametrize(("options", "expected"), PUBSUB)
def test_pubsub(options: dict[str, Any], expected: dict[str, Any]) -> None:
    with intercept("pubsub_new") as call:
        PubSub(**options)
    assert_fields(call[1], expected)


SUBSCRIBER = [
    ({}, {"group": None, "filtered": 0, "policy": constants.PUBSUB_KEEP}),
    ({"group": "g", "filter": bool}, {"group": b"g", "filtered": 1}),
    ({"policy": "block"}, {"policy": constants.PUBSUB_BLOCK}),
]


@pytest.mark.parametrize(("options", "expected"), SUBSCRIBER)
def test_subscriber(options: dict[str, Any], expected: dict[str, Any]) -> None:
    with PubSub() as broker, intercept("pubsub_subscribe") as call:
        broker.subscriber("t", "a", **options)(bool)
    assert_fields(call[-2], expected)


@pytest.mark.parametrize(
    ("method", "given", "expected"),
    [("failures_after", [], [0, 100]), ("pending", [], [100]), ("peek", [1], [1, 0, 100])],
)
def test_pages(broker: EventBroker, method: str, given: list[int], expected: list[int]) -> None:
    with intercept("event_failures_after", "event_pending_frames", "event_peek") as call:
        getattr(broker, method)("t", "g", *given)
    assert call[6:-2] == expected  # between the names and the buffer


def test_batches(broker: EventBroker) -> None:
    with broker.consume("t", "g") as records, intercept("event_service_next_batch") as call:
        next(iter(records.batches(2)))
    assert call[4:6] == [2, 0]  # the size and the wait
