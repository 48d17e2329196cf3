"""TopicStatus: the totals of a topic and its groups."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from eventbroker._native.constants import ORDER_NAMES

from .words import WordReader

if TYPE_CHECKING:
    from .rules import Order


class GroupStatus(NamedTuple):
    """The totals of a consumer group: a named tuple. Its times are like time.time()."""

    name: str
    order: Order
    members: list[str]
    lag: int
    """The sum of GroupPartition.lag over all partitions."""
    in_flight: int
    """Number of records that members are handling."""
    retrying: int
    """Number of records that have a failed attempt and are not settled."""
    dead_letters: int
    """Number of records that EventBroker.dead_letters returns."""
    oldest: float | None
    """The earliest time of the records at the committed offsets, or None if none has a time."""
    since: float | None
    """When the record that has been in flight longest was delivered. None if no record is in
    flight, or if poll returned all of them."""
    acknowledged: int
    """Number of deliveries that were acknowledged."""
    failed: int
    """Number of attempts that have failed."""
    reason: str
    """Why the last attempt with a reason has failed. It is empty if none had a reason."""
    failed_at: float | None
    """When that attempt has failed."""


class TopicStatus(NamedTuple):
    """The result of EventBroker.inspect: a named tuple."""

    partitions: int
    """Number of partitions."""
    capacity: int
    """Number of records that a partition can hold."""
    full: int
    """Number of partitions that hold this many."""
    retained: int
    """Number of records in all partitions."""
    sent: int
    """Number of records that were ever published."""
    delayed: int
    """Number of delayed records."""
    next_due: float | None
    """When the earliest delayed record is due, like time.time(), or None if there is none."""
    groups: list[GroupStatus]
    """The groups, sorted by name."""


def read_topic_status(frame: bytes) -> TopicStatus:
    """Read the frame "status" of eventbroker.h."""
    words = WordReader(frame)
    return TopicStatus(
        partitions=words.number(),
        capacity=words.number(),
        full=words.number(),
        retained=words.number(),
        sent=words.number(),
        delayed=words.number(),
        next_due=_read_time(words),
        groups=[_read_group(WordReader(words.octets())) for _ in range(words.number())],
    )


def _read_group(words: WordReader) -> GroupStatus:
    return GroupStatus(
        name=words.text(),
        order=ORDER_NAMES[words.number()],
        members=[*words.texts()],
        lag=words.number(),
        in_flight=words.number(),
        retrying=words.number(),
        dead_letters=words.number(),
        oldest=_read_time(words),
        since=_read_time(words),
        acknowledged=words.number(),
        failed=words.number(),
        reason=words.text(),
        failed_at=_read_time(words),
    )


def _read_time(words: WordReader) -> float | None:
    return words.number() / 1000 or None
