"""A process of an experiment in Python. The Go program in this folder starts it.

    python3 child.py ROLE HOME PATH NUMBER

The only role is slow.
"""

# ruff: noqa: PLC0415, T201

import asyncio
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
sys.path.insert(0, str(ROOT / "bindings/python/src"))

PAYLOAD = "x" * 100


async def slow(home: str, path: str, records: int) -> None:
    """Do with aserve what serveSlowly does in keys.go, and print its nanoseconds."""
    from eventbroker import EventBroker

    async def handle(_: object) -> None:
        await asyncio.sleep(0.1)

    broker = await EventBroker.aat(path, sync=False) if home == "file" else EventBroker(1000)
    async with broker:
        await broker.acreate("orders", 6)
        await broker.acreate_group("orders", "billing", order="key")
        for i in range(records):
            await broker.asend("orders", PAYLOAD, key=str(i))
        began = time.monotonic_ns()
        async with broker.aserve("orders", "billing", handle, workers=100, order="key") as service:
            await service.wait_idle()
            print(time.monotonic_ns() - began, flush=True)


if __name__ == "__main__":
    _, home, path, number = sys.argv[1:]
    asyncio.run(slow(home, path, int(number)))
