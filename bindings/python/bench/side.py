"""Sends records through one queue to workers in Python.

ci/suites/bench/experiment/serve.go starts this program, and describes its arguments, input and
output. It imports only the library that it measures, because the start counts. With further
arguments, it becomes the processes of crowd.py.
"""

# ruff: noqa: PLC0415

import sys
from itertools import cycle, islice
from typing import TYPE_CHECKING, Any

from load import CAPACITY, GROUP, PARTITIONS, PREFETCH, TOPIC, answer, answer_async, handle

if TYPE_CHECKING:
    from load import Sender
    from plain_broker import PlainBroker

    from eventbroker import EventBroker, HeldRecord, ProducerRecord

keys = cycle([f"customer-{i}" for i in range(1000)])


def open_broker(address: str, ways: list[str]) -> EventBroker[str]:
    """Returns a broker that has the topic."""
    from eventbroker import EventBroker

    sync: dict[str, Any] = {"sync": False} if "nosync" in ways else {}
    broker: EventBroker[str] = EventBroker.at(address, capacity=CAPACITY, **sync)
    broker.create(TOPIC, PARTITIONS)
    return broker


def options(ways: list[str]) -> dict[str, Any]:
    """Returns the options of a service that differ from the defaults."""
    if "batches" in ways:
        return {"prefetch": PREFETCH}
    return {} if "bykey" in ways else {"order": "partition"}


def batch(payload: str, count: int) -> list[ProducerRecord[str]]:
    """Returns records with the next keys."""
    from eventbroker import ProducerRecord

    return [ProducerRecord(payload, key=key) for key in islice(keys, count)]


def serve(broker: EventBroker[str], ways: list[str], workers: int) -> None:
    """Measures send or send_many, and serve."""

    def handler(record: HeldRecord[str]) -> None:
        handle(record.payload)

    def send(payload: str, count: int) -> None:
        for _ in range(count):
            broker.send(TOPIC, payload, timeout=None)

    def send_with_keys(payload: str, count: int) -> None:
        for key in islice(keys, count):
            broker.send(TOPIC, payload, key=key, timeout=None)

    def send_many(payload: str, count: int) -> None:
        broker.send_many(TOPIC, batch(payload, count), timeout=None)

    send_singly = send_with_keys if "keys" in ways or "bykey" in ways else send
    with broker.serve(TOPIC, GROUP, handler, workers=workers, **options(ways)):
        answer(send_many if "batches" in ways else send_singly)


async def aserve(broker: EventBroker[str], ways: list[str], workers: int) -> None:
    """Measures asend or asend_many, and aserve. The records have keys."""

    async def handler(record: HeldRecord[str]) -> None:
        handle(record.payload)

    async def send(payload: str, count: int) -> None:
        for key in islice(keys, count):
            await broker.asend(TOPIC, payload, key=key, timeout=None)

    async def send_many(payload: str, count: int) -> None:
        await broker.asend_many(TOPIC, batch(payload, count), timeout=None)

    async with broker.aserve(TOPIC, GROUP, handler, workers=workers, **options(ways)):
        await answer_async(send_many if "batches" in ways else send)


def by_names(broker: EventBroker[str] | PlainBroker, members: list[str]) -> Sender:
    """Returns a sender that divides the count among a thread for each member.

    The first thread is the sender's own. Each publishes, polls and acknowledges its records.
    """
    from threading import Thread

    def work(partition: int, payload: str, count: int) -> None:
        member = members[partition]
        for _ in range((count + partition) // len(members)):
            broker.publish(TOPIC, partition, payload)
            (record,) = broker.poll(TOPIC, GROUP, member, 1)
            handle(record.payload)
            broker.ack(TOPIC, GROUP, member, partition, record.offset)

    def send(payload: str, count: int) -> None:
        others = [Thread(target=work, args=(p, payload, count)) for p in range(1, len(members))]
        for other in others:
            other.start()
        work(0, payload, count)
        for other in others:
            other.join()

    return send


def calls(with_handles: bool, members: list[str], partitions: int) -> None:
    """Publishes, polls and acknowledges each record on one thread."""
    from eventbroker import EventBroker

    broker = EventBroker(CAPACITY)
    broker.create(TOPIC, partitions)
    for member in members:
        broker.join(TOPIC, GROUP, member)
    orders = broker.topic(TOPIC)
    billing = orders.consumer(GROUP, members[0])

    def by_handles(payload: str, count: int) -> None:
        for _ in range(count):
            orders.publish(0, payload)
            (record,) = billing.poll(1)
            handle(record.payload)
            billing.ack(0, record.offset)

    answer(by_handles if with_handles else by_names(broker, members))


def main(queue: str, workers: int, place: str) -> None:
    """Runs the queue."""
    home, *ways = queue.split("+")
    members = [f"m{i + 1}" for i in range(workers)]  # up to 9 are sorted, so each owns its index
    partitions = max(PARTITIONS, workers)
    if home in {"calls", "handles"}:
        calls(home == "handles", members, partitions)
    elif home == "plain-calls":
        from plain_broker import PlainBroker

        answer(by_names(PlainBroker(TOPIC, GROUP, members, partitions), members))
    elif home not in {"memory", "file", "cluster"} or "dramatiq" in ways:
        import peers

        peers.run(queue, workers, place)
    elif "async" in ways:
        import asyncio

        asyncio.run(aserve(open_broker(place, ways), ways, workers))
    else:
        serve(open_broker(place, ways), ways, workers)


if __name__ == "__main__":
    if roles := sys.argv[4:]:
        import crowd

        crowd.run(sys.argv[1], sys.argv[3], roles)
    else:
        main(sys.argv[1], int(sys.argv[2]), sys.argv[3])
