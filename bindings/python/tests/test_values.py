"""Values of the calls and forms of arguments that the adapter of the kit does not use."""

import asyncio

import pytest

from eventbroker import ConsumerRecord, EventBroker, PubSub, Settlement, UnreachableError
from eventbroker._native import constants, ffi
from eventbroker.assign import Subscription


def test_headers(broker: EventBroker) -> None:
    broker.send("t", "x", headers={"a": "1", "b": "2"}, partition=0)
    broker.send("t", "y", headers=[("b", "2"), ("a", "1"), ("a", "3")], partition=0)
    records = broker.peek("t", "", 0)
    assert [[one.header(name) for name in "abc"] for one in records] == [["1", "2", None]] * 2


def test_bare_payloads(broker: EventBroker) -> None:
    assert sorted(broker.send_many("t", ["x", "y"])) == [(0, 0), (1, 0)]


def test_rebalances(broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")
    assert consumer.next_rebalance(0) == ([], [0, 1])
    broker.join("t", "g", "n")
    assert consumer.next_rebalance(0) == ([1], [])


@pytest.mark.parametrize("method", ["next", "anext", "next_at", "anext_at"])
def test_one_record(broker: EventBroker, method: str) -> None:
    broker.publish_many("t", [(0, "x"), (1, "y")])
    take = getattr(broker.topic("t").join("g", "m"), method)
    taken = take(1) if method.endswith("_at") else take()
    assert len((asyncio.run(taken) if method.startswith("a") else taken).records) == 1


@pytest.mark.parametrize("method", ["next", "settle_with"])
def test_record_as_settlement(broker: EventBroker, method: str) -> None:
    consumer = broker.topic("t").join("g", "m")
    broker.publish("t", 1, "x")
    [first], _ = consumer.next()
    [record], _ = consumer.next([first.release()])  # its delivery differs from its other numbers
    if method == "next":
        assert consumer.next([record], 0).settled == [1]
    else:
        assert broker.settle_with("t", "g", "m", record, "") == 1
    assert [p.committed for p in broker.describe("t").groups[0].partitions] == [0, 1]


def test_settlements() -> None:
    record = ConsumerRecord("t", partition=1, offset=2, payload="x", attempt=3, delivery=4)
    assert Settlement(1, 4) == (1, 4, "ack", 0)
    for outcome in constants.OUTCOME_NAMES:
        assert getattr(record, outcome)() == (1, 4, outcome, 0)
    for outcome in ("retry", "reject", "release"):
        assert getattr(record, outcome)(2.5) == (1, 4, outcome, 2.5)


@pytest.mark.parametrize(
    "cause", ["unknown", "no_server", "denied", "no_replica", "old_replica", "no_storage"]
)
def test_causes(cause: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ffi, "_last_cause", lambda: getattr(constants, f"CAUSE_{cause.upper()}"))
    error = ffi.error_of(constants.UNREACHABLE)
    assert isinstance(error, UnreachableError)
    assert error.cause == cause


def test_async_pubsub() -> None:
    async def main() -> None:
        async with PubSub(max_attempts=1) as broker:
            broker.create_topic("t")
            broker.subscribe("t", "a", lambda message: message.payload != "z")
            assert [await broker.apublish("t", payload) for payload in "xyz"] == [0, 1, 2]
            assert await broker.adrain() == 2
            assert [letter.payload for letter in await broker.adead_letters("t", "a")] == ["z"]
            assert await broker.aredeliver("t", "a") == 1
            assert await broker.aseek("t", "a", 1)
            assert await broker.aoffset("t", "a") == 1
            assert await broker.astatus("t", "a") == broker.status("t", "a")
            assert [await broker.aunsubscribe("t", "a") for _ in range(2)] == [True, False]

    asyncio.run(main())


def test_subscription() -> None:
    assert Subscription(3, ["t"]) == Subscription(3, ["t"], None, (), -1, None)
