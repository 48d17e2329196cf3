"""The eight calls of the event broker's specification, and their forms for asyncio."""

from __future__ import annotations

from collections.abc import Callable, Iterable  # noqa: TC003 - for typing.get_type_hints
from ctypes import sizeof
from functools import partial
from typing import TYPE_CHECKING, Any

from eventbroker._calls.awaitable import acall, awaitable
from eventbroker._calls.background_call import call, needs_executor, run
from eventbroker._calls.broker import Broker, check_max_bytes, raise_closed
from eventbroker._calls.buffer import read_broker_records
from eventbroker._calls.short_call import event_ack, event_poll, event_publish, event_retry
from eventbroker._native import abi
from eventbroker._native.constants import CONNECTED, EVENT_DEFAULT_PAYLOAD, EVENT_MAX_PARTITIONS
from eventbroker._native.ffi import word
from eventbroker._native.structs import EventOptions
from eventbroker._values.argument import check_bool, check_int, encode
from eventbroker._values.batch import encode_groups
from eventbroker._values.partitions import Partitions
from eventbroker._values.payload import Payload
from eventbroker._values.record import BrokerRecord  # noqa: TC001 - for typing.get_type_hints

from .ordered_call import Publish, in_order
from .public_names import with_public_names

if TYPE_CHECKING:
    from collections.abc import Callable


@with_public_names
class SpecifiedEventBroker(Broker[Payload]):
    """The calls of the specification, in its order. event_broker.py has the public class."""

    def __init__(
        self,
        capacity_per_partition: int,
        *,
        max_payload: int = EVENT_DEFAULT_PAYLOAD,
        binary: bool = False,
        kafka_limits: bool = False,
        max_bytes: int | None = 0,
    ) -> None:
        """Low-level: create a broker in memory with small limits. It orders groups by partition.

        Args:
            capacity_per_partition: how many records a partition can hold, from 1
                through 1,000.
            max_payload: maximum length of a payload in UTF-8 bytes, from 1 through
                1,048,576. 0 means the default.
            binary: whether payloads, keys and the values of headers are bytes instead of
                str. They may then have any content.
            kafka_limits: whether a partition can hold up to 2,147,483,647 records, and
                names can have 249 characters, also dots, like those of Kafka's topics.
            max_bytes: while the records and dead letters of all topics have at least this many
                bytes, the broker is full. 0 and None mean no limit.

        Raises:
            ValueError: an argument is out of range.
        """
        capacity = check_int("capacity_per_partition", capacity_per_partition)
        options = EventOptions(
            size=sizeof(EventOptions),
            max_payload=check_int("max_payload", max_payload),
            binary=check_bool("binary", binary),
            kafka_limits=check_bool("kafka_limits", kafka_limits),
            max_bytes=check_max_bytes(max_bytes),
        )
        self._max_payload = options.max_payload or EVENT_DEFAULT_PAYLOAD
        self._create_broker(abi.event_close, abi.event_new, capacity, options)

    def create(
        self, topic: str, partition_count: int | None = None, *, groups: Iterable[str] = ()
    ) -> bool:
        """Add a topic and its groups, unless they exist. Every process may call it when it starts.

        Args:
            topic: the name of the topic.
            partition_count: from 1 through 64. None means 1 for a new topic. If a topic in a file
                or a cluster has another number than this, the log gets a warning, once.
            groups: up to 1,024 names of consumer groups. The topic keeps each record until all its
                groups have handled it. Missing groups are created as by create_group.

        Returns:
            True, or False if the topic exists.

        Raises:
            ValueError: a name is malformed, or a number is out of range.
        """
        names = self._encode(topic)
        count = 0 if partition_count is None else check_int("partition_count", partition_count)
        strings, group_count = encode_groups(groups)
        if partition_count is not None and not (count and strings):  # create_with would accept 0
            return call(abi.event_create, *names, count) == 1
        return call(abi.event_create_with, *names, count, strings, group_count) == 1

    def join(self, topic: str, group: str, member: str) -> list[int]:
        """Low-level: add a member to a consumer group and return the partitions that it now owns.

        If the group does not exist, join creates it, and it starts at the earliest
        record of each partition.

        The partitions are divided anew: with n members sorted by name, partition p
        belongs to member p mod n. If a partition changes its owner, its record in
        flight is delivered again, to the new owner. Joining again changes nothing.

        Returns:
            Partition numbers in ascending order; the list may be empty.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        names = self._encode(topic, group, member)
        owned = Partitions()
        return owned[: call(abi.event_join, *names, owned, EVENT_MAX_PARTITIONS)]

    def leave(self, topic: str, group: str, member: str) -> bool:
        """Low-level: remove a member from a consumer group.

        The partitions are divided among the remaining members, as join does. The
        group keeps its progress, even without members.

        Returns:
            True, or False if the group or the member does not exist.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        return call(abi.event_leave, *self._encode(topic, group, member)) == 1

    def publish(self, topic: str, partition: int, payload: Payload) -> int:
        """Low-level: append a payload to a partition and return its offset.

        Returns:
            The offset, counted from 0 in each partition, or -1 if the partition is
            full; then nothing is appended. There is room again when every group has
            acknowledged the earliest record. To wait for room or to get an error, use send.

        Raises:
            ValueError: the topic or the partition does not exist, or the payload is
                longer than max_payload.
        """
        handle = self._handle or raise_closed()
        first = event_publish.prepare(handle, topic, "", "", partition)
        data = encode("payload", payload, self._binary)
        size = len(data)
        return event_publish.call(handle, first, (data, word(size)), size)

    def poll(
        self, topic: str, group: str, member: str, max_records: int
    ) -> list[BrokerRecord[Payload]]:
        """Low-level: return the next records for a member of a consumer group.

        These are at most one record from each partition that the member owns, and at
        most max_records, from 1 through 64. Each record is then in flight: its
        partition delivers nothing more to the group until the member calls ack or
        retry, or the partition changes its owner.

        Returns:
            The records in the order of their partitions. The list is empty if no
            record is available, or if the group or the member does not exist; poll
            does not wait for records.

        Raises:
            ValueError: the topic does not exist, a name is malformed, or max_records
                is out of range.
        """
        handle = self._handle or raise_closed()
        if handle >= CONNECTED and needs_executor(handle):  # only with a file or a cluster
            undo = partial(give_back, partial(self.retry, topic, group, member))
            poll: Callable[..., list[BrokerRecord[Payload]]] = self._get_public_class().poll
            return run(partial(poll, self, topic, group, member, max_records), undo)
        first = event_poll.prepare(handle, topic, group, member, max_records)
        return event_poll.poll(handle, first, read_broker_records, self._binary)

    def ack(self, topic: str, group: str, member: str, partition: int, offset: int) -> bool:
        """Low-level: acknowledge a record that poll returned to the member.

        The group continues with the next record of the partition. A record that every
        group has acknowledged is deleted, or enters the history; see retain.

        Returns:
            True, or False if the record is not in flight or the member does not own
            the partition; then nothing changes.

        Raises:
            ValueError: the topic or the partition does not exist, a name is malformed,
                or the offset is negative.
        """
        handle = self._handle or raise_closed()
        first = event_ack.prepare(handle, topic, group, member, partition)
        return event_ack.call(handle, first, (word(check_int("offset", offset)),)) == 1

    def retry(self, topic: str, group: str, member: str, partition: int, offset: int) -> bool:
        """Low-level: retry a record that poll returned; the next poll delivers it again.

        Returns:
            True, or False if the record is not in flight or the member does not own
            the partition; then nothing changes.

        Raises:
            ValueError: the topic or the partition does not exist, a name is malformed,
                or the offset is negative.
        """
        handle = self._handle or raise_closed()
        first = event_retry.prepare(handle, topic, group, member, partition)
        return event_retry.call(handle, first, (word(check_int("offset", offset)),)) == 1

    async def apoll(
        self, topic: str, group: str, member: str, max_records: int
    ) -> list[BrokerRecord[Payload]]:
        """Low-level: do the same as poll for asyncio. If you cancel it, its records are retried."""
        undo = partial(give_back, partial(self.retry, topic, group, member))
        return await acall(self, partial(self.poll, topic, group, member, max_records), undo)

    acreate = awaitable(create)
    ajoin = awaitable(join)
    aleave = awaitable(leave)
    apublish = awaitable(publish, in_order(Publish))
    aack = awaitable(ack)
    aretry = awaitable(retry)

    @staticmethod
    def _get_public_class() -> type[Any]:
        """Return eventbroker.EventBroker, which has the fast methods but no user's overrides."""
        raise NotImplementedError


def give_back(retry: Callable[[int, int], bool], records: list[BrokerRecord[Any]]) -> None:
    """Give back the records of a poll whose caller is gone."""
    for record in records:
        retry(record.partition, record.offset)
