"""A process of an experiment with a queue in Python. The Go program in this folder starts it.

    python3 side.py ROLE QUEUE PATH NUMBER

Each process imports only the library that it measures, and ends when its input ends.
"""

# ruff: noqa: PLC0415, T201

from __future__ import annotations

import asyncio
import os
import sys
import threading
import time
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "bindings/python/src"), str(ROOT / "build/bench/python")]

if TYPE_CHECKING:
    from collections.abc import Callable

    from eventbroker import EventBroker

PAYLOAD = "x" * 100


def open_broker(path: str, topic: str) -> EventBroker[str]:
    """Open the file, and create the topic."""
    from eventbroker import EventBroker, accelerated

    if not accelerated:
        sys.exit("the accelerator is missing, or EVENTBROKER_PURE is set")
    broker = EventBroker.open(path)
    broker.create(topic, 1)
    return broker


def ours(path: str, name: str) -> Callable[[], bool]:
    """Return W with plain calls."""
    broker = open_broker(path, name)
    broker.join(name, "billing", "m1")

    def w() -> bool:
        broker.publish(name, 0, PAYLOAD)
        record = broker.poll(name, "billing", "m1", 1)[0]
        return broker.ack(name, "billing", "m1", 0, record.offset)

    return w


def litequeue(path: str, name: str) -> Callable[[], bool]:
    """Return W without prune, so litequeue deletes nothing."""
    queue = import_module("litequeue").LiteQueue(path, queue_name=name, timeout=60)
    # litequeue gives indexes only to the first queue of a file. The others would scan their tables.
    if not queue.conn.execute(f"pragma index_list({name})").fetchall():
        for column in ("message_id", "status"):
            queue.conn.execute(f"create index {name}_{column} on {name}({column})")

    def w() -> bool:
        queue.put(PAYLOAD)
        message = queue.pop()
        queue.done(message.message_id)
        return bool(message.data)

    return w


def huey(path: str, name: str) -> Callable[[], bool]:
    """Return W with huey's storage alone. It has two steps, because huey does not acknowledge."""
    storage = import_module("huey.storage").SqliteStorage(name, filename=path, timeout=60)
    storage.conn.execute("pragma synchronous=normal")  # its options offer only off and full
    payload = PAYLOAD.encode()

    def w() -> bool:
        storage.enqueue(payload)
        return bool(storage.dequeue())

    return w


def honker(path: str, name: str) -> Callable[[], bool]:
    """Return W with honker's defaults."""
    queue = import_module("honker").open(path).queue(name)

    def w() -> bool:
        queue.enqueue(PAYLOAD)
        return bool(queue.claim_one("m1").ack())

    return w


# All of them survive the death of a process, but not a loss of power: SQLite runs in WAL mode with
# synchronous=normal.
QUEUES = {"ours": ours, "litequeue": litequeue, "huey": huey, "honker": honker}


def work(queue: str, path: str, warm_up: int) -> None:
    """Do what repeatWork does in work.go."""
    w = QUEUES[queue](path, f"q{os.getpid()}")
    for _ in range(warm_up):
        w()
    print(flush=True)
    duration = int(input())
    count, longest, before, last = 0, 0, time.process_time_ns(), time.monotonic_ns()
    end = last + duration
    while last < end:
        if not w():
            sys.exit("the queue has lost a record")
        now = time.monotonic_ns()
        count, longest, last = count + 1, max(longest, now - last), now
    print(count, time.process_time_ns() - before, longest, flush=True)
    sys.stdin.read()


def publish(queue: str, path: str) -> None:
    """Publish the time for each line of the input."""
    send: Callable[[str], object]
    if queue == "ours":
        broker = open_broker(path, "orders")
        send = lambda payload: broker.publish("orders", 0, payload)  # noqa: E731
    else:
        send = import_module(queue).open(path).queue("orders").enqueue
    print(flush=True)
    for _ in sys.stdin:
        send(str(time.monotonic_ns()))


def wait(queue: str, path: str) -> None:
    """Wait in the library's usual loop, and print the age of each record."""

    def exit_with_input() -> None:
        sys.stdin.read()
        os._exit(0)

    async def claim() -> None:
        jobs = import_module(queue).open(path).queue("orders").claim("m1")
        print(flush=True)
        async for job in jobs:
            print(time.monotonic_ns() - int(job.payload), flush=True)
            job.ack()

    threading.Thread(target=exit_with_input, daemon=True).start()
    if queue == "ours":
        with open_broker(path, "orders").consume("orders", "billing") as records:
            print(flush=True)
            for record in records:
                print(time.monotonic_ns() - int(record.payload), flush=True)
    else:
        asyncio.run(claim())


async def slow(home: str, path: str, records: int) -> None:
    """Do with aserve what serveSlowly does in keys.go, and print its nanoseconds."""
    from eventbroker import EventBroker

    async def handle(_: object) -> None:
        await asyncio.sleep(0.1)

    async with await EventBroker.aopen(path) if home == "file" else EventBroker(1000) as broker:
        await broker.acreate("orders", 6)
        await broker.acreate_group("orders", "billing", order="key")
        for i in range(records):
            await broker.asend("orders", PAYLOAD, key=str(i))
        began = time.monotonic_ns()
        async with broker.aserve("orders", "billing", handle, workers=100, order="key") as service:
            await service.wait_idle()
            print(time.monotonic_ns() - began, flush=True)


if __name__ == "__main__":
    role, queue, path, number = sys.argv[1:]
    if role == "work":
        work(queue, path, int(number))
    elif role == "slow":
        asyncio.run(slow(queue, path, int(number)))
    else:
        {"publish": publish, "wait": wait}[role](queue, path)
