"""Message brokers in memory, in a file or on a cluster.

    EventBroker: bounded partitions that consumer groups read.
    MessageBroker: each group acknowledges the messages of a topic one by one.
    PubSub: calls your handlers with the messages of a topic.
    assign: Kafka's range assignment.

The brokers are in a library written in Go. Importing this package finds and
checks the library; if that fails, ImportError says why. The first call loads
it. A process can fork until then, and each child can create its own brokers.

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

from ._native.accelerate import accelerated
from ._native.constants import EVENT_DELAYED as _EVENT_DELAYED
from ._native.error import (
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
from ._native.ffi import loading as _loading

TYPE_CHECKING = False  # importing typing takes long
if TYPE_CHECKING:
    from . import assign
    from ._classes import *  # noqa: F403

# ruff: noqa: F405
__all__ = [
    "DELAYED",
    "AsyncService",
    "Batch",
    "Batches",
    "BrokerRecord",
    "ClosedError",
    "Consumer",
    "ConsumerRecord",
    "DamagedError",
    "DeadLetter",
    "DelayedRecord",
    "Delivery",
    "DiskFullError",
    "EventBroker",
    "Failure",
    "ForkedError",
    "FullError",
    "GroupDescription",
    "GroupDetails",
    "GroupPartition",
    "GroupStatus",
    "HeldRecord",
    "InUseError",
    "InternalError",
    "Letter",
    "Message",
    "MessageBroker",
    "PartitionDescription",
    "PendingRecord",
    "Position",
    "ProducerRecord",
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
    "TopicDetails",
    "TopicHistory",
    "TopicStatus",
    "UnknownOutcomeError",
    "UnreachableError",
    "accelerated",
    "arun",
    "assign",
    "run",
]
__version__ = "0.3.0"

DELAYED = _EVENT_DELAYED
"""The offset that EventBroker.send returns for a delayed record."""


def _set_modules(names: dict[str, object]) -> None:
    """Let tracebacks, pickles and help() show the names that users import."""
    for name in __all__:
        if callable(public := names.get(name)):
            public.__module__ = __name__


def _import(name: str) -> object:
    """Import assign or _classes at their first use, so that importing the package is fast."""
    if name not in __all__ and name != "Payload":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    with _loading:
        if name == "assign":
            import eventbroker.assign  # noqa: PLC0415 - with "from", it would come here again

            return eventbroker.assign
        from . import _classes  # noqa: PLC0415

        _set_modules(vars(_classes))
        for known in _classes.__all__:
            globals().setdefault(known, getattr(_classes, known))  # a test may have replaced it
    return globals()[name]


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})


_set_modules(globals())
if not TYPE_CHECKING:  # otherwise type checkers would accept every name
    __getattr__ = _import
