"""The calls of EventBroker that few programs need: those for operators, then low-level ones."""

from __future__ import annotations

from collections.abc import Iterable  # noqa: TC003 - for typing.get_type_hints
from ctypes import byref, c_int64, c_uint8, c_uint64, sizeof
from functools import partial
from typing import TYPE_CHECKING, Any
from weakref import WeakValueDictionary

from eventbroker._calls.awaitable import awaitable, wait_in_slices
from eventbroker._calls.background_call import call
from eventbroker._calls.broker import raise_closed
from eventbroker._calls.buffer import (
    call_with_buffer,
    read_bytes,
    read_consumer_records,
    read_delayed,
    read_failures,
)
from eventbroker._calls.loop_guard import LoopGuard, in_loops
from eventbroker._calls.user_loop import blocking_error
from eventbroker._calls.wait import call_and_wait, get_slice
from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_PAYLOAD, TIMED_OUT
from eventbroker._native.ffi import check
from eventbroker._native.structs import EventRules
from eventbroker._service.task_service import list_blocked
from eventbroker._values.argument import (
    Duration,
    Time,
    check_bool,
    check_int,
    encode,
    encode_reason,
    encode_time,
    round_up,
    to_milliseconds,
)
from eventbroker._values.batch import (
    encode_after,
    encode_deliveries,
    encode_messages,
    encode_positions,
    encode_settlement,
)
from eventbroker._values.description import read_description, read_names
from eventbroker._values.partitions import to_partitions
from eventbroker._values.payload import Payload
from eventbroker._values.result_reader import ResultReader
from eventbroker._values.results import read_history, read_pending_record
from eventbroker._values.rules import check_max_attempts, encode_duration, encode_order
from eventbroker._values.start import encode_start

from .ordered_call import CallForId, EndDelays, OrderedCall, in_order
from .public_names import with_public_names
from .specified import SpecifiedEventBroker

if TYPE_CHECKING:
    from collections.abc import Callable

    from eventbroker._native.owner import Owner
    from eventbroker._values.batch import Deliveries
    from eventbroker._values.consumer_record import (
        ConsumerRecord,
        DelayedRecord,
        Failure,
        Settlement,
    )
    from eventbroker._values.description import TopicDescription
    from eventbroker._values.results import PendingRecord, TopicHistory
    from eventbroker._values.rules import Order
    from eventbroker._values.start import Start


@with_public_names
class AdvancedEventBroker(SpecifiedEventBroker[Payload]):
    """Adds methods for operators, and low-level ones. event_broker.py has the public class."""

    def delete_group(self, topic: str, group: str) -> bool:
        """For operators: delete a consumer group with its members and its progress.

        Records that all other groups have acknowledged are removed at once, so a
        group that is not used any more stops keeping partitions full. If no other
        group is left, the topic keeps its records, except those that a group ordered
        by key has read. To send a removed record with its id again, call forget first,
        or pass latest.

        Returns:
            True, or False if the group does not exist.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        return call(abi.event_delete_group, *self._encode(topic, group)) == 1

    def delete_topic(self, topic: str) -> bool:
        """For operators: delete a topic with its records and groups.

        Topic and Consumer objects stand for the names, so they work again when a topic
        with the same name is created.

        Returns:
            True, or False if the topic does not exist.

        Raises:
            ValueError: the name is malformed.
        """
        return call(abi.event_delete_topic, *self._encode(topic)) == 1

    def forget(self, topic: str, id: str) -> bool:
        """For operators: free an id, so that the next send with it is no duplicate.

        The record that has the id stays as it is.

        Returns:
            True, or False if the topic does not remember the id.

        Raises:
            ValueError: as for cancel, or the record is delayed; cancel it instead.
        """
        return call(abi.event_forget, *self._encode(topic), *encode_id(id)) == 1

    def end_delay(self, topic: str, id: str) -> bool:
        """For operators: make the delayed record with this id due now. Raises like cancel.

        Returns:
            True, or False if no delayed record has the id, or if the record is due already.
        """
        return call(abi.event_end_delay, *self._encode(topic), *encode_id(id)) == 1

    def end_delays(self, topic: str) -> int:
        """For operators: make all delayed records due now, in their order. Raises like groups().

        With this and retry_now, a test need not sleep.

        Returns:
            The number of records that were not due yet.
        """
        return call(abi.event_end_delays, *self._encode(topic))

    def set_id_window(self, topic: str, window: Duration) -> float:
        """For operators: set how long a topic remembers an id after publishing its record.

        The default is an hour. A topic also remembers an id while the record is delayed, or is kept
        for a group.

        Args:
            topic: the topic.
            window: seconds, from 0 through 3,650 days. It also holds for the ids whose window is
                not over.

        Returns:
            The earlier window in seconds.

        Raises:
            ValueError: the topic does not exist, or window is out of range.
        """
        names = self._encode(topic)
        return call(abi.event_set_id_window, *names, round_up("window", window)) / 1000

    def failures_after(
        self, topic: str, group: str, after: int = 0, max_records: int = 100
    ) -> list[Failure[Payload]]:
        """For operators: return one page of failures, in the order of their delivery numbers.

            after = 0
            while page := broker.failures_after("orders", "billing", after):
                print(page)
                after = page[-1].record.delivery

        Args:
            topic: the topic.
            group: the consumer group. If it does not exist, the list is empty.
            after: only failures with a higher delivery number are returned.
            max_records: see peek.

        Raises:
            ValueError: the topic does not exist, the group's name is malformed, after is
                negative, or max_records is out of range.
        """
        numbers = {"after": after, "max_records": max_records}
        return self._call_for_list(abi.event_failures_after, read_failures, topic, group, **numbers)

    def _call_for_list(
        self,
        function: Callable[..., int],
        read: Callable[..., list[Any]],
        topic: str,
        group: str,
        **numbers: int,
    ) -> list[Any]:
        names = self._encode(topic, group)
        arguments = (*names, *map(check_int, numbers, numbers.values(), strict=True))
        return call_with_buffer(function, arguments, read, names[1].decode(), self._binary)

    def discard(self, topic: str, group: str, deliveries: Deliveries) -> int:
        """For operators: delete dead letters, and return how many it has found. See redeliver.

        To send such a record with its id again, call forget first, or pass latest.
        """
        return self._call_with_deliveries(abi.event_discard, topic, group, deliveries)

    def _call_with_deliveries(
        self, function: Callable[..., int], topic: str, group: str, deliveries: Deliveries
    ) -> int:
        names = self._encode(topic, group)
        numbers = encode_deliveries(deliveries)
        return call(function, *names, numbers, len(numbers))

    def seek(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: make a group continue at an offset of a partition.

        If the group's current record is in flight, its delivery ends. Records that
        every group has passed are deleted, or enter the history; see retain. To send a
        skipped record with its id again, call forget first, or pass latest. To make one
        failing record a dead letter, use reject instead. A group ordered by key loses all
        unsettled records before the offset, also in a seek to the earliest one.

        Args:
            topic: the topic.
            group: the consumer group.
            partition: the partition.
            offset: the offset of a record that the topic has, also in its history, or of the
                next record that will be published.

        Returns:
            True, or False if the group does not exist.

        Raises:
            ValueError: the topic or the partition does not exist, the group's name is
                malformed, or the partition has no such offset.
        """
        names = self._encode(topic, group)
        p = check_int("partition", partition)
        o = check_int("offset", offset)
        return call(abi.event_seek, *names, p, o) == 1

    def seek_to(self, topic: str, group: str, start: Start) -> int:
        """For operators: do a seek in all partitions at one instant, to repeat or skip records.

        To send a skipped record with its id again, call forget first, or pass latest.

        Args:
            topic: the topic.
            group: the consumer group.
            start: "oldest" for the oldest record, also in the history, or "end" for the next record
                that will be published. A time stands for the first record of each partition that
                has at least this time, or else for the end. A delayed record counts from when it
                was due.

        Returns:
            The group's lag: how many records it now has to handle.

        Raises:
            ValueError: the topic or the group does not exist, or start is out of range. By key,
                also if the start would skip unsettled records by accident, because they are older
                than the oldest record that a seek can reach.
        """
        return call(abi.event_seek_to, *self._encode(topic, group), encode_start(start))

    def history(self, topic: str) -> TopicHistory:
        """For operators: return the history's limits and its size. Raises like groups()."""
        return read_history(self._call_for_frame(abi.event_history, *self._encode(topic)))

    def _call_for_frame(self, function: Callable[..., int], *arguments: Any) -> ResultReader:
        return ResultReader(call_with_buffer(function, arguments, read_bytes), self._binary)

    def pause(self, topic: str, group: str) -> bool:
        """For operators: deliver no more records to a group until resume.

        Use it, for example, while a database is down. Running handlers finish, their results count,
        and members stay. In a file or on a cluster, the pause holds for all processes, and after a
        restart. drain and wait_idle go on waiting.

        Returns:
            True, or False if the group is paused already.

        Raises:
            ValueError: the topic or the group does not exist.
        """
        return call(abi.event_pause, *self._encode(topic, group)) == 1

    def resume(self, topic: str, group: str) -> bool:
        """For operators: end a pause. Return whether the group was paused. Raises like pause."""
        return call(abi.event_resume, *self._encode(topic, group)) == 1

    def is_paused(self, topic: str, group: str) -> bool:
        """For operators: return whether a group is paused. Raises like pause."""
        return call(abi.event_is_paused, *self._encode(topic, group)) == 1

    def retry_now(self, topic: str, group: str) -> int:
        """For operators: end all back-offs of a group, and return their number.

        Failed attempts still count, and the whole back-off counts for retry_for.

        Raises:
            ValueError: the topic or the group does not exist.
        """
        return call(abi.event_retry_now, *self._encode(topic, group))

    def retry_record_now(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: end the back-off of one record, for example of a result of pending.

        Returns:
            True, or False if the record is not in a back-off.

        Raises:
            ValueError: the topic, the group or the partition does not exist, or offset is negative.
        """
        names = self._encode(topic, group)
        position = (check_int("partition", partition), check_int("offset", offset))
        return call(abi.event_retry_record_now, *names, *position) == 1

    def reject(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: make a dead letter of one record that the group is running or retrying.

        It touches no other record. The dead letter keeps the reason of the record's last failure.
        If a handler has the record, its result has no effect.

        Returns:
            True, or False if the group is neither running nor retrying this record; see pending.

        Raises:
            FullError: the partition has no room for another dead letter; see discard.
            ValueError: the topic, the group or the partition does not exist, or offset is negative.
        """
        names = self._encode(topic, group)
        position = (check_int("partition", partition), check_int("offset", offset))
        return call(abi.event_reject, *names, *position) == 1

    def reject_id(self, topic: str, group: str, id: str) -> bool:
        """For operators: do the same as reject for the record with this id."""
        return call(abi.event_reject_id, *self._encode(topic, group), *encode_id(id)) == 1

    def topics(self) -> list[str]:
        """For operators: return the names of all topics, sorted."""
        handle = self._handle or raise_closed()
        return read_names(call_with_buffer(abi.event_topics, (handle,), read_bytes))

    def groups(self, topic: str) -> list[str]:
        """For operators: return the names of the topic's consumer groups, sorted.

        Raises:
            ValueError: the topic does not exist.
        """
        return read_names(call_with_buffer(abi.event_groups, self._encode(topic), read_bytes))

    def describe(self, topic: str) -> TopicDescription:
        """For operators: return a topic and its groups at one instant. Raises like groups()."""
        frame = call_with_buffer(abi.event_describe, self._encode(topic), read_bytes)
        return read_description(frame)

    def pending(
        self, topic: str, group: str, max_records: int = 100
    ) -> list[PendingRecord[Payload]]:
        """For operators: return the records that a group works on, to find a handler that hangs.

        >>> from eventbroker import EventBroker
        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     consumer = broker.topic("orders").join("billing", "m1")
        ...     position = broker.send("orders", "a book")
        ...     taken = consumer.next_at(1_800_000_000)
        ...     [stuck] = broker.pending("orders", "billing")
        True
        >>> stuck.record.payload, stuck.member, stuck.since, stuck.rests_until
        ('a book', 'm1', 1800000000.0, None)

        Args:
            topic: the topic.
            group: the consumer group. If it does not exist, the list is empty.
            max_records: limits each of the two parts of the result; see peek.

        Returns:
            First the records that have been in flight longest. Then, of the other unsettled records
            that have a failed attempt, those with the highest attempt.

        Raises:
            ValueError: the topic does not exist, the group's name is malformed, or max_records is
                out of range.
        """
        arguments = (*self._encode(topic, group), check_int("max_records", max_records))
        frame = self._call_for_frame(abi.event_pending_frames, *arguments)
        return frame.results(read_pending_record)

    def peek(
        self, topic: str, group: str, partition: int, offset: int = 0, max_records: int = 100
    ) -> list[ConsumerRecord[Payload]]:
        """For operators: return records of a partition without taking them.

        Their attempt and delivery are 0.

        >>> from eventbroker import EventBroker
        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.publish_many("orders", [(0, "a"), (0, "b")])
        ...     [record.payload for record in broker.peek("orders", "", 0)]
        True
        [0, 1]
        ['a', 'b']

        Args:
            topic: the topic.
            group: "" for all records, also of the history, or a group for the records that it has
                not settled, without dead letters. If the group does not exist, the list is empty.
            partition: the partition.
            offset: the lowest offset to return.
            max_records: from 1 through 1,000. The list also ends when its payloads, keys and
                headers reach 4 MiB, so only an empty list means that there are no more records.

        Raises:
            ValueError: the topic or the partition does not exist, the group's name is malformed,
                offset is negative, or max_records is out of range.
        """
        numbers = {"partition": partition, "offset": offset, "max_records": max_records}
        return self._call_for_list(abi.event_peek, read_consumer_records, topic, group, **numbers)

    def delayed(
        self,
        topic: str,
        after: DelayedRecord[Payload] | tuple[Time, int] | None = None,
        max_records: int = 100,
    ) -> list[DelayedRecord[Payload]]:
        """For operators: return one page of the delayed records, sorted by when they are due.

        >>> from eventbroker import EventBroker
        >>> with EventBroker(10) as broker:
        ...     broker.create("mails", 1)
        ...     position = broker.send("mails", "remind", id="order 7", not_before=4_000_000_000)
        ...     page = broker.delayed("mails")
        ...     [(one.record.id, one.due) for one in page], broker.delayed("mails", after=page[-1])
        True
        ([('order 7', 4000000000.0)], [])

        Args:
            topic: the topic.
            after: the last element of the previous page, or the pair of its due and its sequence.
            max_records: see peek.

        Raises:
            ValueError: the topic does not exist, or after or max_records is out of range.
        """
        names = self._encode(topic)
        arguments = (*names, *encode_after(after), check_int("max_records", max_records))
        name = names[1].decode()
        return call_with_buffer(abi.event_delayed, arguments, read_delayed, name, self._binary)

    def create_group(
        self, topic: str, group: str, order: Order | None = None, *, start: Start | None = None
    ) -> bool:
        """Low-level: create a consumer group with an order or a start. Otherwise create is enough.

        The topic keeps its records for the group, so call it before you send. A group that starts
        later misses the records that all other groups have settled, unless it has a start and the
        topic keeps them; see retain.

        Args:
            topic: the name of the topic.
            group: the name of the group.
            order: which records the group handles one after the other: those of a "partition", or
                only those with the same "key". By key, a record that is slow or fails holds back
                only its key, and any member takes any record; poll then returns nothing. The call
                that creates a group fixes its order. If you omit it, a group keeps its order. A new
                group then gets "key" with a broker from at, and otherwise "partition".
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

    def join_with(
        self,
        topic: str,
        group: str,
        member: str,
        *,
        max_attempts: int = 0,
        backoff: Duration = 0,
        max_backoff: Duration | None = None,
        jitter: bool = False,
        hand_over: Duration | None = None,
        order: Order | None = None,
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
            max_backoff: where the doubling ends. None or 0 means 10 seconds, or backoff if
                that is longer.
            jitter: whether each back-off is shortened by up to a half.
            hand_over: for how many seconds after its beginning a delivery may hold up a new owner,
                up to 86,400. None or 0 means 300.
            order: see create_group. By key, partitions have no owners, so the result is empty.

        Raises:
            ValueError: the topic does not exist, a name is malformed, a rule is out of range, the
                group has another order, or the member is already in the group.
        """
        names = self._encode(topic, group, member)
        owned = c_uint64()
        rules = EventRules(
            size=sizeof(EventRules),
            max_attempts=check_max_attempts(max_attempts),
            backoff_ms=to_milliseconds("backoff", backoff),
            max_backoff_ms=encode_duration("max_backoff", max_backoff),
            jitter=check_bool("jitter", jitter),
            order=encode_order(order),
            hand_over_ms=encode_duration("hand_over", hand_over),
        )
        call(abi.event_join_with, *names, byref(rules), byref(owned))
        return to_partitions(owned.value)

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
        names = self._encode(topic, group)
        forms = ("wait_idle", "await await_idle()")
        is_blocking = any(one._member._group == group for one in list_blocked(self._handle, topic))
        if is_blocking and timeout != 0 and abi.event_wait_idle(*names, 0) == TIMED_OUT:
            raise blocking_error(*forms)
        wait = call_and_wait
        if in_loops and timeout != 0:
            wait = LoopGuard.of_broker(*forms, self._handle).call_and_wait
        check(wait(abi.event_wait_idle, names, timeout, TIMED_OUT))

    async def await_idle(self, topic: str, group: str, timeout: Duration | None = 10.0) -> None:
        """Low-level: do the same as wait_idle for asyncio: other tasks run while this one waits."""
        longest = get_slice(self._handle)
        await wait_in_slices(partial(self.wait_idle, topic, group), timeout, longest)

    adelete_group = awaitable(delete_group)
    adelete_topic = awaitable(delete_topic)
    aforget = awaitable(forget, in_order(CallForId))
    aend_delay = awaitable(end_delay, in_order(EndDelays))
    aend_delays = awaitable(end_delays, in_order(EndDelays))
    aset_id_window = awaitable(set_id_window)
    afailures_after = awaitable(failures_after)
    adiscard = awaitable(discard)
    aseek = awaitable(seek)
    aseek_to = awaitable(seek_to)
    ahistory = awaitable(history)
    apause = awaitable(pause)
    aresume = awaitable(resume)
    ais_paused = awaitable(is_paused)
    aretry_now = awaitable(retry_now)
    aretry_record_now = awaitable(retry_record_now)
    areject = awaitable(reject)
    areject_id = awaitable(reject_id)
    atopics = awaitable(topics)
    agroups = awaitable(groups)
    adescribe = awaitable(describe)
    apending = awaitable(pending)
    apeek = awaitable(peek)
    adelayed = awaitable(delayed)
    acreate_group = awaitable(create_group)
    ajoin_with = awaitable(join_with)
    apublish_many = awaitable(publish_many, in_order(OrderedCall))
    aack_many = awaitable(ack_many)
    asettle_with = awaitable(settle_with)

    def _children(self) -> WeakValueDictionary[int, Owner]:
        """Return the open Topic and Consumer objects by their handles."""
        children: WeakValueDictionary[int, Owner] = self.__dict__.setdefault(
            "_open_children", WeakValueDictionary()
        )
        return children


def encode_id(id: str) -> tuple[bytes, int]:
    """Return an id in UTF-8, and its length."""
    text = encode("id", id)
    return text, len(text)
