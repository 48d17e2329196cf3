"""Sends records through one queue to workers in Python.

conformance/bench/experiment/serve.go starts this program, and describes its arguments, input and
output. It imports only the library that it measures, because the start counts.
"""

# ruff: noqa: PLC0415

from __future__ import annotations

import os
import sys
import threading
import time
from importlib import import_module
from itertools import cycle, islice
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterator

    from eventbroker import EventBroker, HeldRecord

    Sender = Callable[[str, int], None]  # sends the payload so many times, and waits for room

TOPIC = "orders"
GROUP = "billing"
MEMBER = "m1"
PARTITIONS = 6
CAPACITY = 1000
PAYLOAD = "x" * 100
CATCH_UP = 0.0002  # seconds between two checks of the workers

now = time.perf_counter_ns
delays: list[int] = []  # one for each record that was handled since the last answer


def handle(payload: str) -> None:
    """Handles a record of any queue. A payload of digits is the time at which it was sent."""
    delays.append(0 if payload[0] == "x" else now() - int(payload))


class Load:
    """A line of the input."""

    sent = 0  # before this load
    handled = 0

    def __init__(self, line: str) -> None:
        """Starts the clock."""
        self.step, pause, duration = map(int, line.split())
        self.pause = pause / 1e9
        self.end = now() + duration
        self.count = 0

    def steps(self) -> Iterator[None]:
        """Yields at least once, and until the time is over."""
        while self.count == 0 or now() < self.end:
            self.count += self.step
            yield

    def payload(self) -> str:
        """Returns the payload of a step."""
        return f"{now():0100}" if self.pause else PAYLOAD

    def report(self) -> None:
        """Prints the answer."""
        Load.sent += self.count
        Load.handled += len(delays)
        timed = " ".join(map(str, delays)) if self.pause else ""
        delays.clear()
        print(f"{Load.sent} {Load.handled} 0 {timed}", flush=True)


def answer(send: Sender) -> None:
    """Answers the lines of the input, and ends the process."""
    for load in map(Load, sys.stdin):
        for _ in load.steps():
            if load.pause:
                time.sleep(load.pause)
            send(load.payload(), load.step)
        while len(delays) < load.count:
            time.sleep(CATCH_UP)
        load.report()
    os._exit(0)  # the workers still run


async def answer_async(send: Callable[[str, int], Awaitable[None]]) -> None:
    """Does the same as answer in an event loop, which stands still between the lines."""
    import asyncio

    for load in map(Load, sys.stdin):
        for _ in load.steps():
            if load.pause:
                await asyncio.sleep(load.pause)
            await send(load.payload(), load.step)
        while len(delays) < load.count:
            await asyncio.sleep(CATCH_UP)
        load.report()
    os._exit(0)


def answer_singly(put: Callable[[str], object]) -> None:
    """Answers with a function that sends one payload."""

    def send(payload: str, count: int) -> None:
        for _ in range(count):
            put(payload)

    answer(send)


def open_home(home: str, place: str) -> EventBroker[str]:
    """Returns a broker that has the topic."""
    from eventbroker import EventBroker

    if home == "memory":
        broker = EventBroker(CAPACITY)
    elif home == "file":
        broker = EventBroker.open(place, CAPACITY)
    elif home == "cluster":
        broker = EventBroker.connect(place, name=TOPIC, capacity=CAPACITY)
    else:
        sys.exit(f"there is no queue {home!r}")
    broker.create(TOPIC, PARTITIONS)
    return broker


def serve(broker: EventBroker[str], way: str, workers: int) -> None:
    """Measures send and serve."""
    keys = cycle([f"customer-{i}" for i in range(1000)])

    def handler(record: HeldRecord[str]) -> None:
        handle(record.payload)

    def send(payload: str, count: int) -> None:
        for _ in range(count):
            broker.send(TOPIC, payload, timeout=None)

    def send_with_keys(payload: str, count: int) -> None:
        for key in islice(keys, count):
            broker.send(TOPIC, payload, key=key, timeout=None)

    order: dict[str, Any] = {"order": "key"} if way == "bykey" else {}  # a release lacks the option
    with broker.serve(TOPIC, GROUP, handler, workers=workers, **order):
        answer({"": send, "keys": send_with_keys, "bykey": send_with_keys}[way])


async def aserve(broker: EventBroker[str], workers: int) -> None:
    """Measures asend and aserve."""

    async def handler(record: HeldRecord[str]) -> None:
        handle(record.payload)

    async def send(payload: str, count: int) -> None:
        for _ in range(count):
            await broker.asend(TOPIC, payload, timeout=None)

    async with broker.aserve(TOPIC, GROUP, handler, workers=workers):
        await answer_async(send)


def calls(with_handles: bool) -> None:
    """Publishes, polls and acknowledges each record on the sender's thread."""
    broker = open_home("memory", "")
    broker.join(TOPIC, GROUP, MEMBER)
    orders = broker.topic(TOPIC)
    billing = orders.consumer(GROUP, MEMBER)

    def by_names(payload: str, count: int) -> None:
        for _ in range(count):
            broker.publish(TOPIC, 0, payload)
            (record,) = broker.poll(TOPIC, GROUP, MEMBER, 1)
            handle(record.payload)
            broker.ack(TOPIC, GROUP, MEMBER, 0, record.offset)

    def by_handles(payload: str, count: int) -> None:
        for _ in range(count):
            orders.publish(0, payload)
            (record,) = billing.poll(1)
            handle(record.payload)
            billing.ack(0, record.offset)

    answer(by_handles if with_handles else by_names)


def plain(workers: int) -> None:
    """Measures queue.Queue."""
    from queue import Queue

    queue: Queue[str] = Queue(PARTITIONS * CAPACITY)

    def work() -> None:
        while True:
            handle(queue.get())
            queue.task_done()

    for _ in range(workers):
        threading.Thread(target=work, daemon=True).start()
    answer_singly(queue.put)


async def plain_async(workers: int) -> None:
    """Measures asyncio.Queue."""
    import asyncio

    queue: asyncio.Queue[str] = asyncio.Queue(PARTITIONS * CAPACITY)

    async def work() -> None:
        while True:
            handle(await queue.get())
            queue.task_done()

    async def send(payload: str, count: int) -> None:
        for _ in range(count):
            await queue.put(payload)

    await asyncio.gather(*(work() for _ in range(workers)), answer_async(send))


def dramatiq(workers: int) -> None:
    """Measures dramatiq with its only broker that needs no server."""
    library = import_module("dramatiq")
    broker = import_module("dramatiq.brokers.stub").StubBroker()
    actor = library.actor(handle, broker=broker)
    library.Worker(broker, worker_threads=workers).start()
    answer_singly(actor.send)


def huey(workers: int, place: str) -> None:
    """Measures huey on SQLite. Like a file of the broker, it does not wait for the disk."""
    queue = import_module("huey").SqliteHuey(filename=place, fsync=False, results=False)
    task = queue.task(retries=2)(handle)
    queue.create_consumer(workers=workers, periodic=False).start()
    answer_singly(task)


def main(queue: str, workers: int, place: str) -> None:
    """Runs the queue."""
    home, _, way = queue.partition("+")
    if way == "async":
        import asyncio

        is_plain = home == "plain"
        asyncio.run(plain_async(workers) if is_plain else aserve(open_home(home, place), workers))
    elif home == "plain":
        plain(workers)
    elif home in {"calls", "handles"}:
        calls(with_handles=home == "handles")
    elif home == "dramatiq":
        dramatiq(workers)
    elif home == "huey":
        huey(workers, place)
    else:
        serve(open_home(home, place), way, workers)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), sys.argv[3])
