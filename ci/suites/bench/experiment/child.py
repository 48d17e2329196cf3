"""A process of an experiment in Python. The Go program in this folder starts it.

    python3 child.py ROLE HOME PATH NUMBER

The roles are slow and failures.
"""

# ruff: noqa: PLC0415, T201

import asyncio
import logging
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


def read_memory(name: str) -> int:
    """Return the bytes of a line of /proc/self/status."""
    return 1024 * int(Path("/proc/self/status").read_text().split(f"{name}:")[1].split()[0])


def failures(home: str, path: str, records: int) -> None:
    """Print by how many bytes failures raises the memory, for dead letters of 1 MB."""
    from eventbroker import EventBroker

    logging.disable()  # each dead letter has a warning
    with EventBroker.at(path if home == "file" else "memory:", sync=False) as broker:
        broker.create("orders", groups=["billing"])
        with broker.consume("orders", "billing") as loop:
            broker.send("orders", "x" * 1_000_000)
            for count, record in enumerate(loop, 1):
                record.reject("too large")
                if count == records:
                    break
                broker.send("orders", "x" * 1_000_000)
        Path("/proc/self/clear_refs").write_text("5")  # resets the peak
        before = read_memory("VmRSS")
        if len(broker.failures("orders", "billing")) != records:
            sys.exit("dead letters are missing")
        print(read_memory("VmHWM") - before, flush=True)


if __name__ == "__main__":
    _, role, home, path, number = sys.argv
    if role == "failures":
        failures(home, path, int(number))
    else:
        asyncio.run(slow(home, path, int(number)))
