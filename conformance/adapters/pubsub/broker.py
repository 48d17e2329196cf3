"""A pub-sub broker with only the core of the contract, with or without threads."""

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

Handler = Callable[[str, int, str], bool]  # gets the topic, the offset and the payload


@dataclass
class Subscription:
    """A handler with its position in a log."""

    handler: Handler
    position: int
    seeks: int = 0  # a call that overlaps a seek must not move the position
    has_turn: bool = False
    ended: bool = False


@dataclass
class Topic:
    """A log with its subscriptions."""

    name: str
    log: list[str] = field(default_factory=list)
    subscriptions: dict[str, Subscription] = field(default_factory=dict)


class Broker:
    """Delivers messages in `drain`, or with `threads` in a pool that `drain` starts."""

    def __init__(self, *, threads: bool) -> None:
        """Begin without topics."""
        self._pool = ThreadPoolExecutor(4) if threads else None
        self._lock = threading.Lock()  # guards all topics; no handler runs under it
        self._topics: dict[str, Topic] = {}

    def create_topic(self, topic: str) -> bool:
        """Create a topic. Return False if it exists."""
        new = Topic(topic)
        with self._lock:
            return self._topics.setdefault(topic, new) is new

    def publish(self, topic: str, payload: str) -> int:
        """Append a message, and return its offset, or -1 if the topic is unknown."""
        with self._lock:
            if topic not in self._topics:
                return -1
            self._topics[topic].log.append(payload)
            return len(self._topics[topic].log) - 1

    def subscribe(self, topic: str, name: str, handler: Handler) -> None:
        """Add a subscription at the end of the log."""
        with self._lock:
            found = self._topics[topic]
            found.subscriptions.setdefault(name, Subscription(handler, len(found.log)))

    def unsubscribe(self, topic: str, name: str) -> bool:
        """End a subscription, without waiting for its handler. Return False if it is unknown."""
        with self._lock:
            if topic not in self._topics or name not in self._topics[topic].subscriptions:
                return False
            self._topics[topic].subscriptions.pop(name).ended = True
            return True

    def seek(self, topic: str, name: str, offset: int) -> bool:
        """Move a subscription back."""
        with self._lock:
            subscription = self._topics[topic].subscriptions[name]
            subscription.position = offset
            subscription.seeks += 1
            return True

    def offset(self, topic: str, name: str) -> int:
        """Return the offset of the subscription's next message."""
        with self._lock:
            return self._topics[topic].subscriptions[name].position

    def drain(self) -> int:
        """Give each subscription a turn. Return the number of confirmations, or 0 with threads."""
        confirmed = 0
        with self._lock:
            topics = list(self._topics.values())
        for topic in topics:
            with self._lock:
                idle = [each for each in topic.subscriptions.values() if not each.has_turn]
                for subscription in idle:
                    subscription.has_turn = True
            for subscription in idle:
                if self._pool:
                    self._pool.submit(self._turn, topic, subscription)
                else:
                    confirmed += self._turn(topic, subscription)
        return confirmed

    def close(self) -> None:
        """Wait for the turns that have begun."""
        if self._pool:
            self._pool.shutdown(cancel_futures=True)

    def _turn(self, topic: Topic, subscription: Subscription) -> int:
        confirmed, succeeded = 0, True
        while True:
            with self._lock:
                offset, seeks = subscription.position, subscription.seeks
                if not succeeded or subscription.ended or offset == len(topic.log):
                    subscription.has_turn = False
                    return confirmed
                payload = topic.log[offset]
            try:
                succeeded = subscription.handler(topic.name, offset, payload)
            except Exception:  # an exception is a failure, like False
                succeeded = False
            with self._lock:
                confirmed += succeeded
                if succeeded and subscription.seeks == seeks:
                    subscription.position += 1
