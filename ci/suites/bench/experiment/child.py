"""A process of an experiment in Python. The Go program in this folder starts it.

    python3 child.py ROLE HOME PATH NUMBER

It ends when its input ends.
"""

# ruff: noqa: PLC0415, T201

from __future__ import annotations

import asyncio
import os
import sys
import threading
import time
from pathlib import Path
from typing import TYPE_CHECKING

ROOT = Path(__file__).resolve().parents[4]
sys.path.insert(0, str(ROOT / "bindings/python/src"))

if TYPE_CHECKING:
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


def publish(path: str) -> None:
    """Publish the time for each line of the input."""
    broker = open_broker(path, "orders")
    print(flush=True)
    for _ in sys.stdin:
        broker.publish("orders", 0, str(time.monotonic_ns()))


def wait(path: str) -> None:
    """Wait in a loop, and print the age of each record."""

    def exit_with_input() -> None:
        sys.stdin.read()
        os._exit(0)

    threading.Thread(target=exit_with_input, daemon=True).start()
    with open_broker(path, "orders").consume("orders", "billing") as records:
        print(flush=True)
        for record in records:
            print(time.monotonic_ns() - int(record.payload), flush=True)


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
    role, home, path, number = sys.argv[1:]
    if role == "slow":
        asyncio.run(slow(home, path, int(number)))
    else:
        {"publish": publish, "wait": wait}[role](path)
