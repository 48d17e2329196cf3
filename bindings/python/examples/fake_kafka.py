"""Stand-ins for confluent_kafka's Producer and Consumer, so that tests need no server.

Copy this file into your tests. With pytest, call monkeypatch.setattr("shop.Producer", Producer)
for your module shop, and the same for Consumer. Call reset() after each test.

>>> def report(error, message):
...     print("produced", message.topic(), message.partition(), message.offset())
>>> producer = Producer({"bootstrap.servers": "kafka"})
>>> headers = {"currency": "EUR"}
>>> producer.produce("orders.created", "a book", b"customer-7", headers=headers, on_delivery=report)
produced orders.created 1 0
>>> producer.produce("orders.created", b"a pen", key="customer-7", partition=-1, callback=report)
produced orders.created 1 1
>>> producer.flush(), len(producer)
(0, 0)
>>> for _ in range(2):  # the second consumer continues after the first
...     consumer = Consumer({"group.id": "billing", "auto.offset.reset": "earliest"})
...     consumer.subscribe(["orders.created"])
...     message = consumer.poll(-1)
...     print(message.error(), message.key(), message.value(), message.headers())
...     consumer.close()
None b'customer-7' b'a book' [('currency', b'EUR')]
None b'customer-7' b'a pen' None
>>> reset()
>>> broker.topics()
[]

Keys go to the same partitions as in a Kafka topic with 6 partitions, if the producer sets
"partitioner" to "murmur2_random". The classes differ from Kafka's in these points:

- They read only the setting group.id. poll and close commit the previous message.
- Callbacks run at once.
- A message is deleted when all groups have read it, so subscribe every group before the first poll.
- A consumer subscribes to exactly one topic, and is closed once.
- A message needs a value, and has no timestamp.
- An empty key means no key, and headers need different names.
- Other methods are missing, for example consume, commit, seek and transactions.
"""

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from eventbroker import EventBroker

PARTITIONS = 6

broker = EventBroker.at("memory:", binary=True)


def reset() -> None:
    for topic in broker.topics():
        broker.delete_topic(topic)


def encode(text: Any) -> Any:
    return text.encode() if isinstance(text, str) else text


def make_message(**fields: object) -> SimpleNamespace:
    """Return an object with a method for each field."""
    methods = {name: lambda value=value: value for name, value in fields.items()}
    return SimpleNamespace(error=lambda: None, **methods)


class Producer:
    def __init__(self, config: dict[str, Any]) -> None:
        """Keep the settings, none of which has an effect."""
        self.config = config

    def produce(
        self,
        topic: str,
        value: Any = b"",
        key: Any = None,
        partition: int = -1,
        callback: Callable[[None, Any], object] | None = None,
        on_delivery: Callable[[None, Any], object] | None = None,
        headers: Any = None,
    ) -> None:
        """Send a message, and call the callback at once."""
        broker.create(topic, PARTITIONS)  # changes nothing if the topic exists
        value = encode(value)
        key = encode(key)
        headers = {name: encode(text) for name, text in dict(headers or {}).items()}
        chosen = None if partition < 0 else partition
        sent = broker.send(topic, value, key=key, headers=headers, partition=chosen)
        if report := callback or on_delivery:
            report(None, make_message(topic=topic, key=key, value=value, **sent._asdict()))

    def flush(self, timeout: float | None = None) -> int:  # noqa: ARG002
        """Return 0, because no message is on its way."""
        return 0

    poll = __len__ = flush


class Consumer:
    def __init__(self, config: dict[str, Any]) -> None:
        """Read the setting group.id."""
        self.group = config["group.id"]
        self.read: list[Any] = []

    def subscribe(self, topics: list[str]) -> None:
        """Join the group in exactly one topic."""
        [topic] = topics
        broker.create(topic, PARTITIONS)
        self.member = broker.topic(topic).join(self.group, str(id(self)))

    def poll(self, timeout: float = -1) -> SimpleNamespace | None:
        """Commit the previous message, and return the next, or None at the timeout."""
        self.read, _ = self.member.next(self.read, timeout=None if timeout == -1 else timeout)
        if not self.read:
            return None
        [record] = self.read
        headers = list(record.headers) or None
        return make_message(
            value=record.payload, key=record.key, headers=headers, **record._asdict()
        )

    def close(self) -> None:
        """Commit the previous message, and leave the group."""
        self.member.next(self.read, 0)
        self.member.leave()
