"""In-process message brokers.

    EventBroker: bounded partitions that consumer groups read.
    MessageBroker: each group acknowledges the messages of a topic one by one.
    PubSub: calls your handlers with the messages of a topic.
    assign: Kafka's range assignment.

The brokers are in a library written in Go. Importing this package loads the
library; if that fails, ImportError says why.

>>> from eventbroker import EventBroker
>>> with EventBroker(2) as broker:
...     broker.create("orders", 1)
...     broker.publish("orders", 0, "a")
...     broker.join("orders", "billing", "m1")
...     broker.poll("orders", "billing", "m1", 1)
...     broker.ack("orders", "billing", "m1", 0, 0)
True
0
[0]
[BrokerRecord(topic='orders', partition=0, offset=0, payload='a')]
True
"""

from . import _exit, assign  # noqa: F401 - importing _exit registers it
from ._accelerate import accelerated
from ._async_service import AsyncService
from ._consumer_record import ConsumerRecord, Failure, Rebalance, Settlement, Taken
from ._deprecated import Letter
from ._description import (
    GroupDescription,
    GroupPartition,
    PartitionDescription,
    TopicDescription,
)
from ._error import (
    ClosedError,
    DamagedError,
    DiskFullError,
    ForkedError,
    FullError,
    InternalError,
    InUseError,
    StorageError,
    TimedOutError,
    UnknownOutcomeError,
    UnreachableError,
)
from ._event_broker import EventBroker
from ._handlers import Message
from ._held_record import HeldRecord
from ._message_broker import Delivery, MessageBroker
from ._payload import Payload  # noqa: F401 - typing.get_type_hints looks for it here
from ._pubsub import PubSub, Status
from ._record import BrokerRecord, DeadLetter
from ._records import Records
from ._send import Position
from ._service import Service
from ._topic import Consumer, Topic

__all__ = [
    "AsyncService",
    "BrokerRecord",
    "ClosedError",
    "Consumer",
    "ConsumerRecord",
    "DamagedError",
    "DeadLetter",
    "Delivery",
    "DiskFullError",
    "EventBroker",
    "Failure",
    "ForkedError",
    "FullError",
    "GroupDescription",
    "GroupPartition",
    "HeldRecord",
    "InUseError",
    "InternalError",
    "Letter",
    "Message",
    "MessageBroker",
    "PartitionDescription",
    "Position",
    "PubSub",
    "Rebalance",
    "Records",
    "Service",
    "Settlement",
    "Status",
    "StorageError",
    "Taken",
    "TimedOutError",
    "Topic",
    "TopicDescription",
    "UnknownOutcomeError",
    "UnreachableError",
    "accelerated",
    "assign",
]
__version__ = "0.2.0"

# Tracebacks, pickles and help() show the name that users import.
for _name in __all__:
    if isinstance(_class := globals()[_name], type):
        _class.__module__ = __name__
del _name, _class
