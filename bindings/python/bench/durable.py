"""Sends records that must survive a loss of power, from many threads or tasks.

ci/suites/bench/experiment/durable.go starts this program, and describes its arguments, input and
output.
"""

import asyncio
import os
import sys
import threading
import time
import traceback
from itertools import count
from queue import SimpleQueue
from typing import TYPE_CHECKING

from durable_queues import File, Redis, Sqlite, file_publisher, sqlite_publisher
from load import CATCH_UP

if TYPE_CHECKING:
    from durable_queues import Queue, Send

RECEIVERS = 3  # workers or subscribers
BACKLOG = 30  # the most records that are sent and not handled

sent: list[int] = []  # when each send has returned


class Receivers:
    """Counts the handled records, and keeps the senders from running ahead of them."""

    def __init__(self, deliveries: int) -> None:
        """A record is handled after this many deliveries."""
        self.handled: list[int] = []  # when each record was handled
        self.deliveries = deliveries
        self.counter = count(1)
        self.room: SimpleQueue[None] = SimpleQueue()
        for _ in range(BACKLOG):
            self.room.put(None)

    def handle(self) -> None:
        """Handles a delivery."""
        if next(self.counter) % self.deliveries == 0:
            self.handled.append(time.time_ns())
            self.room.put(None)

    def bounded(self, send: Send) -> Send:
        """Returns a function that waits for room, and then sends."""

        def send_with_room() -> None:
            self.room.get()
            send()

        return send_with_room


def send_in_threads(senders: list[Send], end: int) -> None:
    """Lets a thread for each sender send at least once, and until the end."""

    def repeat(send: Send) -> None:
        now = 0
        while now < end:
            send()
            sent.append(now := time.time_ns())

    threads = [threading.Thread(target=repeat, args=[send]) for send in senders]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


async def send_in_tasks(queue: Queue, tasks: int, end: int) -> None:
    """Does the same as send_in_threads with tasks."""

    async def repeat() -> None:
        now = 0
        while now < end:
            await queue.asend()
            sent.append(now := time.time_ns())

    await asyncio.gather(*(repeat() for _ in range(tasks)))


def await_start() -> tuple[int, int]:
    """Says that the process is ready, and returns the interval that counts."""
    print(flush=True)
    begin, end = map(int, input().split())
    return begin, end


def report(done: list[int], begin: int, end: int) -> None:
    """Waits until all sent records are done, and prints the answer."""
    while len(done) < len(sent):
        time.sleep(CATCH_UP)
    print(len(sent), len(done), sum(begin <= at < end for at in done), flush=True)


def measure_threads(senders: list[Send], receivers: Receivers | None = None) -> None:
    """Counts the handled records, or without receivers the sends."""
    if receivers:
        senders = [receivers.bounded(send) for send in senders]
    begin, end = await_start()
    send_in_threads(senders, end)
    report(receivers.handled if receivers else sent, begin, end)


def open_queue(name: str, place: str) -> Queue:
    """Returns the queue with this name."""
    home = name.removesuffix("+nosync")
    if home == "redis":  # its sync is a setting of the server
        return Redis(place)
    if home == "sqlite":
        return Sqlite(place, sync=home == name)
    return File(place, sync=home == name)


def main(name: str, load: str, senders: int, place: str) -> None:
    """Runs the load."""
    publishers = {"file": file_publisher, "sqlite": sqlite_publisher}
    match load:
        case "threads":
            queue = open_queue(name, place)
            measure_threads([queue.sender() for _ in range(senders)])
        case "tasks":
            queue = open_queue(name, place)
            begin, end = await_start()
            asyncio.run(send_in_tasks(queue, senders, end))
            report(sent, begin, end)
        case "workers":
            queue, receivers = open_queue(name, place), Receivers(deliveries=1)
            queue.serve(RECEIVERS, receivers.handle)
            measure_threads([queue.sender() for _ in range(senders)], receivers)
        case "publishers":
            measure_threads([publishers[name](place, 0, lambda: None)] * senders)
        case "subscribers":
            receivers = Receivers(deliveries=RECEIVERS)
            publish = publishers[name](place, RECEIVERS, receivers.handle)
            measure_threads([publish] * senders, receivers)
        case _:
            raise SystemExit(f"there is no load {load!r}")
    sys.stdin.read()  # the end of this process must not disturb the others
    os._exit(0)  # the receivers still run


def fail(failure: threading.ExceptHookArgs) -> None:
    """Ends the process, because the other threads would give a wrong rate."""
    traceback.print_exception(failure.exc_value)
    os._exit(1)


if __name__ == "__main__":
    threading.excepthook = fail
    main(sys.argv[1], sys.argv[2], int(sys.argv[3]), sys.argv[4])
