"""Answers the input of a side; ci/suites/bench/experiment/serve.go describes its lines."""

import os
import sys
import time
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterator

    Sender = Callable[[str, int], None]  # sends the payload; the int says how often
    AsyncSender = Callable[[str, int], Awaitable[None]]

TOPIC = "orders"
GROUP = "billing"
PARTITIONS = 6
CAPACITY = 1000
BACKLOG = PARTITIONS * CAPACITY  # the most records that are sent and not handled
PREFETCH = 1000  # the most records that all workers of a queue with batches take in advance
PAYLOAD = "x" * 100
CATCH_UP = 0.0002  # seconds between two checks of the workers
ROOM = 0.001  # seconds between two checks for room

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

    def is_full(self) -> bool:
        """Reports whether the step would exceed the backlog."""
        return self.count - len(delays) > BACKLOG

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


def answer(send: Sender, *, check_room: bool = False) -> None:
    """Answers the lines of the input, and ends the process.

    Set check_room if the sender does not wait for room itself.
    """
    for load in map(Load, sys.stdin):
        for _ in load.steps():
            if load.pause:
                time.sleep(load.pause)
            while check_room and load.is_full():
                time.sleep(ROOM)
            send(load.payload(), load.step)
        while len(delays) < load.count:
            time.sleep(CATCH_UP)
        load.report()
    os._exit(0)  # the workers still run


async def answer_async(send: AsyncSender, *, check_room: bool = False) -> None:
    """Does the same as answer in an event loop, which stands still between the lines."""
    import asyncio  # noqa: PLC0415 - the start counts

    for load in map(Load, sys.stdin):
        for _ in load.steps():
            if load.pause:
                await asyncio.sleep(load.pause)
            while check_room and load.is_full():
                await asyncio.sleep(ROOM)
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
