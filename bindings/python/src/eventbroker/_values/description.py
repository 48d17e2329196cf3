"""TopicDescription: the state of a topic and its groups."""

from __future__ import annotations

from typing import NamedTuple

from .words import WordReader


class PartitionDescription(NamedTuple):
    """The state of a partition: a named tuple."""

    earliest: int
    """Offset of the earliest record, or next if the partition is empty."""
    next: int
    """Offset of the next record that will be published."""
    retained: int
    """Number of records."""


class GroupPartition(NamedTuple):
    """How far a group is in a partition: a named tuple."""

    owner: str | None
    """The member that owns the partition, or None if the group has no members."""
    committed: int
    """Offset of the first record that the group has not acknowledged."""
    lag: int
    """Number of records from there on, plus dead letters that are delivered again."""
    attempts: int
    """How often the record at committed has failed."""
    dead_letters: int
    """Number of records that EventBroker.failures returns."""
    in_flight: bool
    """Whether a record is in flight."""
    since: float
    """When Consumer.next returned that record, like time.time(). It is 0.0 if none is in
    flight, or if poll returned it."""


class GroupDescription(NamedTuple):
    """The state of a consumer group: a named tuple."""

    name: str
    members: list[str]
    partitions: list[GroupPartition]


class TopicDescription(NamedTuple):
    """The result of EventBroker.describe: a named tuple."""

    partitions: list[PartitionDescription]
    groups: list[GroupDescription]


def read_names(frame: bytes) -> list[str]:
    """Read the frame "names" of eventbroker.h."""
    return [*WordReader(frame).texts()]


def read_description(frame: bytes) -> TopicDescription:
    """Read the frame "description" of eventbroker.h."""
    words = WordReader(frame)
    return TopicDescription(
        [
            PartitionDescription(words.number(), words.number(), words.number())
            for _ in range(words.number())
        ],
        [_read_group(words) for _ in range(words.number())],
    )


def _read_group(words: WordReader) -> GroupDescription:
    return GroupDescription(
        words.text(), [*words.texts()], [_read_partition(words) for _ in range(words.number())]
    )


def _read_partition(words: WordReader) -> GroupPartition:
    owner = words.optional_text()
    committed, lag, attempts, dead_letters, in_flight, since = (words.number() for _ in range(6))
    return GroupPartition(
        owner, committed, lag, attempts, dead_letters, in_flight == 1, since / 1000
    )
