# Code generated from package base by cabi/generate. DO NOT EDIT.
"""The results that can grow, and the readers of their frames."""

# ruff: noqa: D205, D415, RUF100 - a comment is one paragraph, however long
# ruff: noqa: RUF012 - the default of a later field is what an empty frame has
from typing import Any, Generic, NamedTuple

from .consumer_record import ConsumerRecord
from .old_pickles import PickledAsTuple
from .payload import Payload
from .result import Result
from .result_reader import ResultReader
from .rules import Order


class TopicHistory(NamedTuple):
    """A TopicHistory sums up the settled records that a topic keeps; see EventBroker.retain.
    Without any limit, the topic keeps none. Times are like time.time(), and durations are
    seconds.

    It is a named tuple.
    """

    seconds: float | None
    """How long the history keeps a record; None without this limit."""
    max_bytes: int | None
    """How many bytes the history keeps; None without this limit."""
    records: int
    """The number of records in the history."""
    bytes: int
    """The size of these records, as it counts for the limit."""
    oldest: list[int]
    """The offset in each partition at which a group begins if it starts at the oldest record."""
    since: float | None
    """The earliest time of the partitions' first records in it; None if none has a time."""


def read_history(frame: ResultReader) -> TopicHistory:
    """Return the result in the frame."""
    return TopicHistory(
        seconds=frame.number() / 1000 or None,
        max_bytes=frame.number() or None,
        records=frame.number(),
        bytes=frame.number(),
        oldest=[frame.number() for _ in range(frame.number())],
        since=frame.number() / 1000 or None,
    )


class PendingRecord(PickledAsTuple, Result, Generic[Payload]):
    """A PendingRecord is a record that is in flight, has a failed attempt and is not settled, or
    keeps ending its worker. It is a result of EventBroker.pending. Times are like time.time(),
    and durations are seconds.

    It is immutable and no tuple, so a later version may add attributes.
    """

    record: ConsumerRecord[Payload]
    """The record, with the attempt of its current or next delivery. Its delivery is 0 if it is
    not in flight, or if poll has returned it.
    """
    member: str
    """The member that holds the record; empty if it is not in flight."""
    since: float | None
    """When the member got the record; None if it is not in flight, or if poll has returned it."""
    rests_until: float | None
    """When its back-off ends or has ended; None if it is in flight or has no back-off."""
    reason: str = ""
    """The reason of its last failed attempt; empty if none was given."""


def read_pending_record(frame: ResultReader) -> PendingRecord[Any]:
    """Return the result in the frame."""
    return PendingRecord._of(
        record=frame.record(),
        member=frame.text(),
        since=frame.number() / 1000 or None,
        rests_until=frame.number() / 1000 or None,
        reason=frame.text(),
    )


class GroupStatus(PickledAsTuple, Result):
    """A GroupStatus sums up a group in all partitions. Times are like time.time(), and durations
    are seconds.

    It is immutable and no tuple, so a later version may add attributes.
    """

    name: str
    """The name of the group."""
    order: Order
    """Which records the group handles one after the other."""
    members: list[str]
    """The names of the members, sorted."""
    lag: int
    """The number of records that are not settled, including dead letters that are delivered
    again.
    """
    in_flight: int
    """The number of records in flight."""
    retrying: int
    """The number of records that have a failed attempt and are not settled."""
    dead_letters: int
    """The number of dead letters."""
    oldest: float | None
    """The earliest time of the records at the committed offsets. It is None if none has a time,
    as after publish.
    """
    since: float | None
    """When the oldest delivery in flight began. It is None if no record is in flight, or if poll
    has returned all of them.
    """
    acknowledged: int
    """The number of deliveries that the group has ever acknowledged."""
    failed: int
    """The number of attempts that have ever failed."""
    reason: str
    """The reason of the last failed attempt that had one; empty if none had."""
    failed_at: float | None
    """When the last attempt with a reason has failed; None if none had a reason."""
    damaged: int = 0
    """The number of partitions in which a damaged block holds up the group."""
    redeliveries: int = 0
    """The number of dead letters that are delivered again. The lag includes them."""
    waiting_since: float | None = None
    """The earliest time of the records at the committed offsets, where a record that was delayed
    counts from when it was due. It is None if none has a time.
    """
    paused_since: float | None = None
    """When the group was paused. It is None if the group is not paused."""
    replaying: bool = False
    """Whether the group has yet to settle records that have come from the history."""
    full_windows: int = 0
    """The number of partitions in which records wait although a worker could take them, because
    the group is ordered by key and has reached its limit of unsettled records.
    """
    held_back: int = 0
    """The number of records that the group has read, and that wait behind an earlier record of
    their key. It is 0 if the group is ordered by partition.
    """


def read_group_status(frame: ResultReader) -> GroupStatus:
    """Return the result in the frame."""
    return GroupStatus._of(
        name=frame.text(),
        order=frame.order(),
        members=[frame.text() for _ in range(frame.number())],
        lag=frame.number(),
        in_flight=frame.number(),
        retrying=frame.number(),
        dead_letters=frame.number(),
        oldest=frame.number() / 1000 or None,
        since=frame.number() / 1000 or None,
        acknowledged=frame.number(),
        failed=frame.number(),
        reason=frame.text(),
        failed_at=frame.number() / 1000 or None,
        damaged=frame.number(),
        redeliveries=frame.number(),
        waiting_since=frame.number() / 1000 or None,
        paused_since=frame.number() / 1000 or None,
        replaying=frame.number() == 1,
        full_windows=frame.number(),
        held_back=frame.number(),
    )


class Blocked(Result):
    """Blocked counts the partitions of a topic that refuse records, although they are below
    their capacity.

    It is immutable and no tuple, so a later version may add attributes.
    """

    by_bytes: int
    """The number of partitions that are blocked because the broker has reached its limit of
    bytes.
    """
    by_batch: int
    """The number of partitions whose room is reserved for a batch that waits."""
    for_delays: int
    """The number of partitions that refuse only delayed records, because those fill the
    capacity.
    """


def read_blocked(frame: ResultReader) -> Blocked:
    """Return the result in the frame."""
    return Blocked._of(
        by_bytes=frame.number(),
        by_batch=frame.number(),
        for_delays=frame.number(),
    )


class TopicStatus(PickledAsTuple, Result):
    """A TopicStatus sums up a topic at one instant. It is the result of EventBroker.inspect.
    Times are like time.time(), and durations are seconds.

    It is immutable and no tuple, so a later version may add attributes.
    """

    partitions: int
    """The number of partitions."""
    capacity: int
    """The number of records that a partition can hold."""
    full: int
    """The number of partitions that have reached the capacity."""
    retained: int
    """The number of records in all partitions, without the history."""
    sent: int
    """The number of records that were ever published."""
    delayed: int
    """The number of delayed records, which are not published yet."""
    next_due: float | None
    """When the earliest delayed record is due; None if no record is delayed."""
    groups: list[GroupStatus]
    """The groups, sorted by name."""
    blocked: Blocked = read_blocked(ResultReader(b""))
    """The partitions that refuse records below their capacity."""
    ids: int = 0
    """The number of ids whose window is not over."""
    id_window: float = 0.0
    """How long the topic remembers an id at least."""
    history: TopicHistory = read_history(ResultReader(b""))
    """The limits and the size of the history."""
    history_cut_at: float | None = None
    """When a full disk or a full broker has last made the history drop records early. It is None
    if the history has all the records that its limits allow.
    """
    used_bytes: int = 0
    """What the topic counts for the broker's limit of bytes, without the history. It is 0 if the
    broker has no such limit.
    """
    broker_max_bytes: int = 0
    """The current limit of bytes for all topics together, or 0."""
    duplicates: int = 0
    """The number of records that were ever dropped because the topic remembered their id."""


def read_topic_status(frame: ResultReader) -> TopicStatus:
    """Return the result in the frame."""
    return TopicStatus._of(
        partitions=frame.number(),
        capacity=frame.number(),
        full=frame.number(),
        retained=frame.number(),
        sent=frame.number(),
        delayed=frame.number(),
        next_due=frame.number() / 1000 or None,
        groups=[read_group_status(frame.frame()) for _ in range(frame.number())],
        blocked=read_blocked(frame.frame()),
        ids=frame.number(),
        id_window=frame.number() / 1000,
        history=read_history(frame.frame()),
        history_cut_at=frame.number() / 1000 or None,
        used_bytes=frame.number(),
        broker_max_bytes=frame.number(),
        duplicates=frame.number(),
    )


class HeadStatus(Result):
    """A HeadStatus describes the record that a group settles next, of one key or partition.
    Times are like time.time(), and durations are seconds.

    It is immutable and no tuple, so a later version may add attributes.
    """

    offset: int
    """The record's offset."""
    id: str
    """The record's id; empty if it has none."""
    attempt: int
    """The number of its current or next attempt."""
    reason: str
    """The reason of its last failed attempt; empty if none was given."""
    member: str
    """The member that holds it; empty if it is not in flight."""
    since: float | None
    """When the member got it; None if it is not in flight, or if poll has returned it."""
    rests_until: float | None
    """When its back-off ends or has ended; None if it is in flight or has no back-off."""


def read_head_status(frame: ResultReader) -> HeadStatus:
    """Return the result in the frame."""
    return HeadStatus._of(
        offset=frame.number(),
        id=frame.text(),
        attempt=frame.number(),
        reason=frame.text(),
        member=frame.text(),
        since=frame.number() / 1000 or None,
        rests_until=frame.number() / 1000 or None,
    )


class GroupRecordStatus(Result):
    """A GroupRecordStatus says what has become of a record in one group.

    It is immutable and no tuple, so a later version may add attributes.
    """

    name: str
    """The name of the group."""
    state: str
    """The state of the record in this group. A later version may add to these values:
    - "delayed": it has not entered its partition
    - "waiting": it waits for a worker, or behind an earlier record
    - "running": it is in flight
    - "retrying": it has failed, and waits for its next attempt
    - "dead_letter": it is among the group's dead letters
    - "dropped": it was cancelled, discarded or skipped
    - "handled": the group has acknowledged it
    - "unknown": it was never sent, or the topic no longer knows
    """
    attempt: int
    """The current or next attempt of a record that is running or retrying, or the last attempt
    of a dead letter. In other states it is 0.
    """
    reason: str
    """The reason of the last failed attempt, if the record is running, retrying or a dead
    letter. In other states it is empty.
    """
    delivery: int
    """The number with which a dead letter is redelivered or discarded. In other states it is 0,
    with one exception: if a later record has taken a dead letter's id and is forgotten, the
    state is unknown, and the delivery, attempt and reason describe the outdated dead letter.
    """
    waits_for: str = ""
    """What keeps the record from being settled. It is empty unless the record is delayed,
    waiting, running or retrying. A later version may add to these values:
    - "handler": a member has it, and has not settled it
    - "delay": it is not due
    - "salvage": a damaged block holds it up
    - "pause": the group is paused
    - "worker": the group has no members
    - "key": the head is another record of its key
    - "partition": the head is another record of its partition
    - "backoff": its back-off has not ended
    - "room": it is due, but its partition is full
    - "window": records of other keys fill the group's window
    - "isolation": it or another record may have crashed a process, and must run apart
    - "turn": it can run as soon as a member asks, and earlier records are taken
    """
    head: HeadStatus | None = None
    """The record that must be settled first: the next record of the same key, or with order by
    partition of the same partition. That may be the record itself. It is missing if the record
    is delayed or settled, or if the group has yet to read a record of this key.
    """


def read_group_record_status(frame: ResultReader) -> GroupRecordStatus:
    """Return the result in the frame."""
    return GroupRecordStatus._of(
        name=frame.text(),
        state=frame.text(),
        attempt=frame.number(),
        reason=frame.text(),
        delivery=frame.number(),
        waits_for=frame.text(),
        head=read_head_status(frame.frame()) if frame.number() else None,
    )


class RecordStatus(Result, Generic[Payload]):
    """A RecordStatus says what has become of the record with an id. It is the result of
    EventBroker.find. Times are like time.time(), and durations are seconds.

    It is immutable and no tuple, so a later version may add attributes.
    """

    state: str
    """The first of delayed, dead_letter, retrying, running, waiting, dropped, unknown and
    handled that the record has in any group. A group that was added too late for the record does
    not count. A later version may add to these values:
    - "delayed": it has not entered its partition
    - "waiting": it waits for a worker, or behind an earlier record
    - "running": it is in flight
    - "retrying": it has failed, and waits for its next attempt
    - "dead_letter": it is among the group's dead letters
    - "dropped": it was cancelled, discarded or skipped
    - "handled": the group has acknowledged it
    - "unknown": it was never sent, or the topic no longer knows
    """
    partition: int
    """The record's partition; -1 if the record is unknown."""
    offset: int
    """The record's offset; -1 if it is unknown, and -2 if it is delayed or was cancelled."""
    due: float | None
    """When the record is due; None if it is not delayed."""
    groups: list[GroupRecordStatus]
    """What has become of the record in each group, sorted by name."""
    record: ConsumerRecord[Payload] | None = None
    """The record, with 0 as its attempt and delivery. It is missing if the topic has deleted the
    record, or if its block is damaged.
    """


def read_record_status(frame: ResultReader) -> RecordStatus[Any]:
    """Return the result in the frame."""
    return RecordStatus._of(
        state=frame.text(),
        partition=frame.number(),
        offset=frame.number(),
        due=frame.number() / 1000 or None,
        groups=[read_group_record_status(frame.frame()) for _ in range(frame.number())],
        record=frame.record() if frame.number() else None,
    )


class Problem(Result, Generic[Payload]):
    """A Problem is something that an operator should look at. It is a result of
    EventBroker.problems. A pause is no problem, and neither is the wait that it causes.

    It is immutable and no tuple, so a later version may add attributes.
    """

    kind: str
    """The kind of the problem. A later version may add to these values:
    - "damaged": a damaged block holds up a group
    - "disk_full": the disk of a file or cluster may refuse a record
    - "suspects": records wait because some may have crashed a process
    - "stuck": a record is 10 seconds in flight
    - "window_full": failing or stuck records hold up other keys
    - "failing": a record has failed twice, or waits 5 more seconds
    - "no_members": records wait or are overdue, and the group has no members
    - "full": a partition refuses records
    - "disk_nearly_full": a file can grow only a little
    - "nearly_full": the broker has used 80% of its limit of bytes
    - "dead_letters": a group has dead letters
    - "behind": a record has waited for 5 minutes, for another cause
    - "no_groups": a topic has records but no group
    """
    topic: str
    """The topic; empty if the problem belongs to the whole broker."""
    group: str
    """The group; empty unless the problem belongs to a group."""
    text: str
    """What is wrong, in sentences for people. They contain names, but no other text from users."""
    advice: str
    """What to do, in sentences for people."""
    records: int
    """The number of records that the problem is about; 0 if it is about none."""
    reason: str
    """Why the record or the first dead letter has failed; may be empty."""
    record: PendingRecord[Payload] | None
    """The record that is stuck or has failed most often; None for other kinds."""


def read_problem(frame: ResultReader) -> Problem[Any]:
    """Return the result in the frame."""
    return Problem._of(
        kind=frame.text(),
        topic=frame.text(),
        group=frame.text(),
        text=frame.text(),
        advice=frame.text(),
        records=frame.number(),
        reason=frame.text(),
        record=read_pending_record(frame.frame()) if frame.number() else None,
    )
