"""The classes of the package. The first use of a class imports this module."""

from . import _exit  # noqa: F401 - importing _exit registers it
from ._async_service import AsyncService
from ._batches import Batch
from ._consumer_record import ConsumerRecord, Failure, PendingRecord, Rebalance, Settlement, Taken
from ._deprecated import Letter
from ._description import (
    GroupDescription,
    GroupPartition,
    PartitionDescription,
    TopicDescription,
)
from ._details import GroupDetails, TopicDetails
from ._event_broker import EventBroker
from ._handlers import Message
from ._held_record import HeldRecord
from ._message_broker import Delivery, MessageBroker
from ._payload import Payload  # typing.get_type_hints looks for it in the package
from ._pubsub import PubSub, Status
from ._record import BrokerRecord, DeadLetter
from ._records import Batches, Records
from ._send import Position
from ._send_many import ProducerRecord
from ._service import Service
from ._topic import Consumer, Topic
from ._topic_status import GroupStatus, TopicStatus

__all__ = [
    "AsyncService",
    "Batch",
    "Batches",
    "BrokerRecord",
    "Consumer",
    "ConsumerRecord",
    "DeadLetter",
    "Delivery",
    "EventBroker",
    "Failure",
    "GroupDescription",
    "GroupDetails",
    "GroupPartition",
    "GroupStatus",
    "HeldRecord",
    "Letter",
    "Message",
    "MessageBroker",
    "PartitionDescription",
    "Payload",
    "PendingRecord",
    "Position",
    "ProducerRecord",
    "PubSub",
    "Rebalance",
    "Records",
    "Service",
    "Settlement",
    "Status",
    "Taken",
    "Topic",
    "TopicDescription",
    "TopicDetails",
    "TopicStatus",
]
