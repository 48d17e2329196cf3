"""Publishes messages to subscribers in Python.

ci/suites/bench/experiment/fanout.go starts this program, and describes its arguments, input and
output.
"""

import sys
import threading
from importlib import import_module
from queue import Queue
from typing import TYPE_CHECKING, Literal

from load import PAYLOAD, TOPIC, now

from eventbroker import PubSub

if TYPE_CHECKING:
    from collections.abc import Callable

    Handler = Callable[[object], bool]
    # Publishes each list of payloads, and then waits until all subscribers have handled it.
    Publisher = Callable[[list[list[str]]], None]

RETAIN = 1000
CLOCK_STEP = 100  # the fewest deliveries between two readings of the clock


def counter(counts: list[int], index: int) -> Handler:
    """Returns a handler that counts its calls."""

    def count(_message: object) -> bool:
        counts[index] += 1
        return True

    return count


def ours(
    dispatcher: Literal["synchronous", "lanes", "pool"], handlers: list[Handler], idle: int = 0
) -> Publisher:
    """Subscribes the handlers to pub-sub, beside this many idle topics with a subscription."""
    broker = PubSub(dispatcher=dispatcher)
    for i in range(idle):
        broker.create_topic(f"idle{i}")
        broker.subscribe(f"idle{i}", "s", bool)
        broker.publish(f"idle{i}", PAYLOAD)
    broker.create_topic(TOPIC, retain=RETAIN)
    for i, handler in enumerate(handlers):
        broker.subscribe(TOPIC, f"s{i}", handler)
    finish = broker.drain if dispatcher == "synchronous" else broker.wait_idle

    def publish(steps: list[list[str]]) -> None:
        for payloads in steps:
            for payload in payloads:
                broker.publish(TOPIC, payload)
            finish()

    return publish


def pyee(handlers: list[Handler]) -> Publisher:
    """Registers the handlers for one event of an emitter."""
    emitter = import_module("pyee").EventEmitter()
    for handler in handlers:
        emitter.on(TOPIC, handler)

    def publish(steps: list[list[str]]) -> None:
        for payloads in steps:
            for payload in payloads:
                emitter.emit(TOPIC, payload)

    return publish


def plain(handlers: list[Handler]) -> Publisher:
    """Gives each handler a queue.Queue and a thread."""
    queues: list[Queue[str]] = [Queue() for _ in handlers]

    def work(queue: Queue[str], handler: Handler) -> None:
        while True:
            handler(queue.get())
            queue.task_done()

    for subscriber in zip(queues, handlers, strict=True):
        threading.Thread(target=work, args=subscriber, daemon=True).start()

    def publish(steps: list[list[str]]) -> None:
        for payloads in steps:
            for payload in payloads:
                for queue in queues:
                    queue.put(payload)
            for queue in queues:
                queue.join()

    return publish


def subscribe(queue: str, handlers: list[Handler]) -> Publisher:
    """Subscribes the handlers to the queue."""
    name, _, idle = queue.partition("+")
    match name:
        case "drain":
            return ours("synchronous", handlers, int(idle or 0))
        case "lanes" | "pool":
            return ours(name, handlers)
        case "pyee":
            return pyee(handlers)
        case "plain":
            return plain(handlers)
        case _:
            raise SystemExit(f"there is no queue {queue!r}")


def main(queue: str, subscribers: int) -> None:
    """Answers the lines of the input."""
    counts = [0] * subscribers
    handlers = [counter(counts, i) for i in range(subscribers)]
    publish = subscribe(queue, handlers)
    due = 0
    for line in sys.stdin:
        messages, _, duration = map(int, line.split())
        steps = [[PAYLOAD] * messages] * max(1, CLOCK_STEP // (messages * subscribers))
        end = now() + duration
        while True:
            publish(steps)
            due += len(steps) * messages * subscribers
            if now() >= end:
                break
        print(due, sum(counts), 0, flush=True)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
