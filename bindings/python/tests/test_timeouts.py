"""Timeouts that no case of the corpus can see keep their length. No test here waits for them."""

import asyncio
from datetime import timedelta
from typing import Any

import pytest
from calls import make
from intercept import intercept

from eventbroker import Consumer, EventBroker, PubSub, Rebalance
from eventbroker._calls.wait import SLICE
from eventbroker._native import abi, constants

LONG = 60  # seconds; a thousandth of it is less than a slice


def record_waits(patch: pytest.MonkeyPatch, function: str, index: int, timed_out: int) -> list[int]:
    """Replace the function by one that succeeds if it may wait. Return the list of its waits."""
    waits = []

    def wait(*arguments: Any) -> int:
        waits.append(arguments[index])
        return 1 if arguments[index] else timed_out

    patch.setattr(abi, function, wait)
    return waits


@pytest.mark.parametrize("timeout", [(), (LONG,)])
@pytest.mark.parametrize(
    ("kind", "function", "names"),
    [(EventBroker, "event_wait_idle", ("t", "g")), (PubSub, "pubsub_wait_idle", ())],
)
def test_idle(
    kind: type, function: str, names: Any, timeout: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    waits = record_waits(monkeypatch, function, -1, constants.TIMED_OUT)
    with make(kind) as broker:
        broker.wait_idle(*names, *timeout)
    assert max(waits) >= SLICE


@pytest.mark.parametrize("timeout", [(), (LONG,)])
@pytest.mark.parametrize(("kind", "names"), [(EventBroker, ("t", "g")), (PubSub, ())])
def test_async_idle(kind: type, names: Any, timeout: Any) -> None:
    calls = []
    with make(kind) as broker:
        broker.wait_idle = lambda *arguments: calls.append(arguments)
        asyncio.run(broker.await_idle(*names, *timeout))
    assert calls == [(*names, SLICE / 1000)]


def test_rebalance(monkeypatch: pytest.MonkeyPatch) -> None:
    waits = record_waits(monkeypatch, "event_consumer_next_rebalance", 1, 0)
    make(Consumer).next_rebalance(LONG)
    assert max(waits) >= SLICE


def test_async_rebalance() -> None:
    def next_rebalance(timeout: float) -> Rebalance:
        timeouts.append(timeout)
        return Rebalance([], [0])

    timeouts: list[float] = []
    consumer = make(Consumer)
    consumer.next_rebalance = next_rebalance
    asyncio.run(consumer.anext_rebalance(LONG))
    assert timeouts == [SLICE / 1000]


SERVICE = [
    ("wait_idle", [], [constants.EVENT_UNTIL_IDLE, 10_000]),
    ("await_idle", [], [constants.EVENT_UNTIL_IDLE, 10_000]),
    ("await_idle", [2.5], [constants.EVENT_UNTIL_IDLE, 2500]),
    ("wait", [timedelta(minutes=1)], [constants.EVENT_UNTIL_ENDED, 60_000]),
    ("astop", [2.5], [constants.EVENT_UNTIL_STOPPED, 2500]),
    ("adrain", [2.5], [constants.EVENT_UNTIL_DRAINED, 2500]),
    ("await_end", [2.5], [constants.EVENT_UNTIL_ENDED, 2500]),
]


@pytest.mark.parametrize(("method", "given", "expected"), SERVICE)
def test_service(broker: EventBroker, method: str, given: Any, expected: list[int]) -> None:
    with broker.serve("t", "g", id) as service, intercept("event_service_waiter") as call:
        asyncio.run(getattr(service, method)(*given))
    assert call[3:5] == expected


def test_async_service(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", id) as service:
            with intercept("event_service_waiter") as call:
                await service.wait_idle()
            await service.stop(timedelta(seconds=LONG))  # asyncio itself takes no timedelta
        assert call[3:5] == [constants.EVENT_UNTIL_IDLE, 10_000]

    asyncio.run(main())
