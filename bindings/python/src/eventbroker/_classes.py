"""The classes and functions of the package. The first use of one imports this module."""

from . import _exit  # noqa: F401 - importing _exit registers it
from ._event.event_broker import EventBroker
from ._event.producer_record import ProducerRecord
from ._event.topic import Consumer, Topic
from ._message_broker import Delivery, MessageBroker
from ._pubsub.message import Message
from ._pubsub.pubsub import PubSub, Status
from ._service.async_service import AsyncService
from ._service.batches import Batch
from ._service.held_record import HeldRecord
from ._service.records import Batches, Records
from ._service.run import arun, run  # noqa: F401 - the package takes them from here
from ._service.service import Service
from ._values.consumer_record import (
    ConsumerRecord,
    DelayedRecord,
    Failure,
    Rebalance,
    Settlement,
    Taken,
)
from ._values.description import (
    GroupDescription,
    GroupPartition,
    PartitionDescription,
    TopicDescription,
)
from ._values.payload import Payload  # typing.get_type_hints looks for it in the package
from ._values.position import Position
from ._values.record import BrokerRecord, DeadLetter
from ._values.results import (
    Blocked,
    GroupRecordStatus,
    GroupStatus,
    HeadStatus,
    PendingRecord,
    Problem,
    RecordStatus,
    TopicHistory,
    TopicStatus,
)

# Without arun and run. Pyright hides what `import *` brings and the __all__ of the package lacks.
__all__ = [
    "AsyncService",
    "Batch",
    "Batches",
    "Blocked",
    "BrokerRecord",
    "Consumer",
    "ConsumerRecord",
    "DeadLetter",
    "DelayedRecord",
    "Delivery",
    "EventBroker",
    "Failure",
    "GroupDescription",
    "GroupPartition",
    "GroupRecordStatus",
    "GroupStatus",
    "HeadStatus",
    "HeldRecord",
    "Message",
    "MessageBroker",
    "PartitionDescription",
    "Payload",
    "PendingRecord",
    "Position",
    "Problem",
    "ProducerRecord",
    "PubSub",
    "Rebalance",
    "RecordStatus",
    "Records",
    "Service",
    "Settlement",
    "Status",
    "Taken",
    "Topic",
    "TopicDescription",
    "TopicHistory",
    "TopicStatus",
]
