"""Connects broker.py to the kit: conform run --profile core --adapter mine='python3 adapter.py'."""

import json
import sys
import threading
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from broker import Broker

WAIT = 8  # seconds after which `reached` fails
OF_BROKER = {"create_topic", "publish", "unsubscribe", "drain", "seek", "offset"}
OF_ADAPTER = {"subscribe", "calls_of", "gate", "open", "reached"}
HELLO = {
    "protocol": 1,
    "surface": "mine",
    "systems": ["pubsub"],
    "features": ["pubsub_threads"],
    "errors": {"invalid_argument": "ValueError"},
}


class Stage:
    """The broker of one request, with its gates and the calls of its handlers."""

    def __init__(self, options: object = None) -> None:
        """Create the broker."""
        self.broker = Broker(threads=options == {"dispatcher": "lanes"})
        self.changed = threading.Condition()  # guards what follows; a wait releases it
        self.calls: dict[tuple[str, str], list[tuple[int, str]]] = defaultdict(list)
        self.arrivals = Counter[str]()
        self.opened: set[str] = set()
        self.gave_up = self.ended = False

    def call(self, operation: str, *arguments: object) -> dict[str, Any]:
        """Make a call, and return its result with its times."""
        targets = dict.fromkeys(OF_BROKER, self.broker) | dict.fromkeys(OF_ADAPTER, self)
        began = time.perf_counter_ns()
        try:
            result = {"ok": getattr(targets[operation], operation)(*arguments)}
        except Exception as error:  # every error is a result
            result = {"error": type(error).__name__, "message": str(error)}
        return result | {"at": [began, time.perf_counter_ns()]}

    def subscribe(self, topic: str, name: str, rules: list[dict[str, Any]]) -> None:
        """Subscribe with a handler that follows the rules."""

        def handle(delivered_topic: str, offset: int, payload: str) -> bool:
            with self.changed:
                self.calls[delivered_topic, name].append((offset, payload))
                matching = (each for each in rules if each.get("match", payload) == payload)
                rule = next((each for each in matching if each.get("times") != 0), {})
                if "times" in rule:
                    rule["times"] -= 1
            for step in rule.get("do", []):
                self.call(*step)
            if rule.get("ret") == "throw":
                raise RuntimeError(payload)
            return bool(rule.get("ret", True))

        self.broker.subscribe(topic, name, handle)

    def calls_of(self, topic: str, name: str) -> list[tuple[int, str]]:
        """Return the calls that the handlers with this name have got."""
        with self.changed:
            return self.calls[topic, name][:]

    def gate(self, gate: str) -> None:
        """Count an arrival, and wait until the gate is open."""
        with self.changed:
            self.arrivals[gate] += 1
            self.changed.wait_for(lambda: self.ended or gate in self.opened)

    def open(self, gate: str) -> None:
        """Let all arrivals pass, also later ones."""
        with self.changed:
            self.opened.add(gate)
            self.changed.notify_all()

    def reached(self, gate: str, count: int) -> None:
        """Wait for this many arrivals. Drain meanwhile, because only that retries a message."""
        deadline = time.monotonic() + WAIT
        while not self.gave_up and self.arrivals[gate] < count:
            self.gave_up = time.monotonic() > deadline
            self.broker.drain()
            time.sleep(0.001)
        if self.gave_up:
            message = f"gate {gate}: {self.arrivals[gate]} of {count} arrivals"
            raise TimeoutError(message)

    def end(self) -> None:
        """Open all gates, and then end the broker's threads."""
        with self.changed:
            self.ended = True
            self.changed.notify_all()
        self.broker.close()


def answer(request: dict[str, Any]) -> dict[str, Any]:
    """Make the calls in `before`, and then those of all threads at the same time."""
    if "hello" in request:
        return {"hello": HELLO}
    stage, threads = Stage(*request["new"]), request["threads"]
    results = [[stage.call(*each) for each in request["before"]]] if "before" in request else []
    start = threading.Barrier(len(threads))

    def perform(calls: list[list[Any]]) -> list[dict[str, Any]]:
        start.wait()
        return [stage.call(*each) for each in calls]

    with ThreadPoolExecutor(len(threads) or 1) as pool:
        results += pool.map(perform, threads)
    stage.end()
    return {"id": request["id"], "results": results}


sys.setswitchinterval(1e-6)  # otherwise too few calls overlap
for line in sys.stdin.buffer:
    sys.stdout.write(json.dumps(answer(json.loads(line))) + "\n")
    sys.stdout.flush()
