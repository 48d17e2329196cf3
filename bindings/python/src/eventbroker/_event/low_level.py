"""The low-level calls of EventBroker: the caller joins a group, polls and acknowledges."""

from __future__ import annotations

from collections.abc import Iterable  # noqa: TC003 - for typing.get_type_hints
from ctypes import byref, c_int64, c_uint8, c_uint64, sizeof
from functools import partial
from typing import TYPE_CHECKING, Any
from weakref import WeakValueDictionary

from eventbroker._calls.awaitable import acall, awaitable, wait_in_slices
from eventbroker._calls.background_call import call, needs_executor, run
from eventbroker._calls.broker import Broker, raise_closed
from eventbroker._calls.buffer import read_broker_records
from eventbroker._calls.short_call import event_ack, event_poll, event_publish, event_retry
from eventbroker._calls.wait import call_and_wait, get_slice
from eventbroker._native import abi
from eventbroker._native.constants import (
    CONNECTED,
    EVENT_MAX_PARTITIONS,
    EVENT_MAX_PAYLOAD,
    TIMED_OUT,
)
from eventbroker._native.ffi import check, word
from eventbroker._native.structs import EventRules
from eventbroker._values.argument import (
    Duration,
    Time,
    check_int,
    encode,
    encode_reason,
    encode_time,
    to_milliseconds,
)
from eventbroker._values.batch import encode_messages, encode_positions, encode_settlement
from eventbroker._values.partitions import Partitions, to_partitions
from eventbroker._values.payload import Payload
from eventbroker._values.record import BrokerRecord  # noqa: TC001 - for typing.get_type_hints
from eventbroker._values.rules import OMITTED_DURATION, OMITTED_ORDER, encode_order, encode_rules
from eventbroker._values.start import encode_start

from .ordered_call import OrderedCall, Publish, in_order

if TYPE_CHECKING:
    from collections.abc import Callable

    from eventbroker._native.owner import Owner
    from eventbroker._values.consumer_record import ConsumerRecord, Settlement
    from eventbroker._values.rules import Order
    from eventbroker._values.start import Start


class EventBroker(Broker[Payload]):
    """The methods that are marked "Low-level". event_broker.py has the public class."""

    def create_group(
        self, topic: str, group: str, order: Order = OMITTED_ORDER, *, start: Start | None = None
    ) -> bool:
        """Low-level: create a consumer group with an order or a start. Otherwise create is enough.

        The topic keeps its records for the group, so call it before you send. A group that starts
        later misses the records that all other groups have read, unless it has a start and the
        topic keeps them; see retain. If some of these are not settled, a warning has their number.

        Args:
            topic: the name of the topic.
            group: the name of the group.
            order: which records the group handles one after the other: those of a "partition", or
                only those with the same "key". By key, a record that is slow or fails holds back
                only its key, and any member takes any record; poll then returns nothing. The call
                that creates a group fixes its order. If you omit it, a broker from at takes the
                order of the group, and "key" for a new group. Other brokers take "partition".
            start: where a new group begins: "oldest", "end" or a time; see seek_to. None means at
                the earliest record that is not in the history.

        Returns:
            True, or False if the group exists; then nothing changes.

        Raises:
            ValueError: the topic does not exist, a name is malformed, start is out of range, or the
                group has another order.
        """
        names = self._encode(topic, group)
        if start is None:
            return call(abi.event_create_group, *names, encode_order(order)) == 1
        at = encode_start(start)
        return call(abi.event_create_group_at, *names, at, encode_order(order)) == 1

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

    def join_with(
        self,
        topic: str,
        group: str,
        member: str,
        *,
        max_attempts: int = 0,
        backoff: Duration = 0,
        max_backoff: Duration = OMITTED_DURATION,
        jitter: bool = False,
        hand_over: Duration = OMITTED_DURATION,
        order: Order = OMITTED_ORDER,
    ) -> list[int]:
        """Low-level: join as a new member, with the rules that ConsumerRecord.fail follows.

        If a partition moves to another member with rules, the delivery of a record that
        Consumer.next has returned goes on, and the new owner waits for it.

        Args:
            topic: the name of the topic.
            group: the name of the group.
            member: the name of the new member.
            max_attempts: see consume. A retry in the last attempt also makes a dead letter.
            backoff: see consume.
            max_backoff: where the doubling ends. Omitting it or 0 means 10 seconds, or backoff if
                that is longer.
            jitter: whether each back-off is shortened by up to a half.
            hand_over: for how many seconds after its beginning a delivery may hold up a new owner,
                up to 86,400. Omitting it or 0 means 300.
            order: see create_group. By key, partitions have no owners, so the result is empty.

        Raises:
            ValueError: the topic does not exist, a name is malformed, a rule is out of range, the
                group has another order, or the member is already in the group.
        """
        names = self._encode(topic, group, member)
        owned = c_uint64()
        shared = encode_rules(max_attempts, backoff, max_backoff, jitter, order)
        rules = EventRules(sizeof(EventRules), **shared)
        rules.hand_over_ms = to_milliseconds("hand_over", hand_over)
        call(abi.event_join_with, *names, byref(rules), byref(owned))
        return to_partitions(owned.value)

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

    def publish_many(self, topic: str, messages: Iterable[tuple[int, Payload]]) -> list[int]:
        """Low-level: publish up to 1,024 payloads atomically.

        Args:
            topic: the topic of all messages.
            messages: pairs of partition and payload.

        Returns:
            For each message what publish returns: its offset, or -1 if the partition
            was full.

        Raises:
            ValueError: the topic does not exist, there are too many messages, or one
                is wrong; then none is published. The error names the index of the
                wrong message.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        data, count = encode_messages(
            messages, self._binary, self._max_payload or EVENT_MAX_PAYLOAD
        )
        offsets = (c_int64 * count)()
        call(abi.event_publish_many, handle, t, len(t), data, len(data), count, offsets)
        return offsets[:]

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
            poll = self._get_public_class().poll
            return run(partial(poll, self, topic, group, member, max_records), undo)
        first = event_poll.prepare(handle, topic, group, member, max_records)
        return event_poll.poll(handle, first, read_broker_records, self._binary)

    async def apoll(
        self, topic: str, group: str, member: str, max_records: int
    ) -> list[BrokerRecord[Payload]]:
        """Low-level: do the same as poll for asyncio. If you cancel it, its records are retried."""
        undo = partial(give_back, partial(self.retry, topic, group, member))
        return await acall(self, partial(self.poll, topic, group, member, max_records), undo)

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

    def ack_many(
        self, topic: str, group: str, member: str, positions: Iterable[tuple[int, int]]
    ) -> list[bool]:
        """Low-level: acknowledge up to 1,024 records atomically.

        Args:
            topic: the topic of all records.
            group: the consumer group.
            member: the member to which poll returned the records.
            positions: pairs of partition and offset.

        Returns:
            For each record what ack returns.

        Raises:
            ValueError: the topic does not exist, a name is malformed, there are too
                many positions, or one is wrong; then none is acknowledged. The error
                names the index of the wrong position.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        g = encode("group", group)
        m = encode("member", member)
        data, count = encode_positions(positions)
        acked = (c_uint8 * count)()
        names = (t, len(t), g, len(g), m, len(m))
        call(abi.event_ack_many, handle, *names, data, count, acked)
        return [one == 1 for one in acked]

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

    def settle_with(
        self,
        topic: str,
        group: str,
        member: str,
        settlement: Settlement | ConsumerRecord[Payload],
        reason: str,
        now: Time | None = None,
    ) -> int:
        """Low-level: settle one delivery like Consumer.next, with a reason for a dead letter.

        Args:
            topic: the topic.
            group: the consumer group.
            member: the member that has taken the record.
            settlement: for example record.reject().
            reason: what failures returns. Only its first 512 bytes are kept.
            now: see Consumer.next_at. None means the current time.

        Returns:
            The result of the settlement; see Taken.settled.

        Raises:
            ValueError: the topic does not exist, the member is not in the group, or the settlement
                or now is out of range.
        """
        names = self._encode(topic, group, member)
        fields = (c_int64 * 5)(*encode_settlement(settlement))
        text = encode_reason(reason)
        at = -1 if now is None else encode_time("now", now)
        call(abi.event_settle_with, *names, fields, text, len(text), at)
        return int(fields[-1])

    def wait_idle(self, topic: str, group: str, timeout: Duration | None = 10.0) -> None:
        """Low-level: wait until each record of a group is acknowledged or a dead letter.

        Use it in tests, after you have published something and before you check what your
        workers did with it. Prefer Service.wait_idle, which also raises the failure of a handler.

        Args:
            topic: the topic.
            group: the consumer group.
            timeout: how many seconds to wait, up to 86,400. None means without limit.

        Raises:
            TimedOutError: the time is over. The message says what is left.
            ValueError: the topic or the group does not exist, or timeout is out of range.
        """
        check(call_and_wait(abi.event_wait_idle, self._encode(topic, group), timeout, TIMED_OUT))

    async def await_idle(self, topic: str, group: str, timeout: Duration | None = 10.0) -> None:
        """Low-level: do the same as wait_idle for asyncio: other tasks run while this one waits."""
        longest = get_slice(self._handle)
        await wait_in_slices(partial(self.wait_idle, topic, group), timeout, longest)

    acreate_group = awaitable(create_group)
    ajoin = awaitable(join)
    ajoin_with = awaitable(join_with)
    aleave = awaitable(leave)
    apublish = awaitable(publish, in_order(Publish))
    apublish_many = awaitable(publish_many, in_order(OrderedCall))
    aack = awaitable(ack)
    aack_many = awaitable(ack_many)
    aretry = awaitable(retry)
    asettle_with = awaitable(settle_with)

    @staticmethod
    def _get_public_class() -> type[EventBroker[Any]]:
        """Return eventbroker.EventBroker, which has the fast methods but no user's overrides."""
        raise NotImplementedError

    def _children(self) -> WeakValueDictionary[int, Owner]:
        """Return the open Topic and Consumer objects by their handles."""
        children: WeakValueDictionary[int, Owner]
        children = self.__dict__.setdefault("_open_children", WeakValueDictionary())
        return children


def give_back(retry: Callable[[int, int], bool], records: list[BrokerRecord[Any]]) -> None:
    """Give back the records of a poll whose caller is gone."""
    for record in records:
        retry(record.partition, record.offset)
