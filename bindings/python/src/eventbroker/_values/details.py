"""TopicDetails: the delayed records of a topic, and the unsettled records of its groups."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from eventbroker._native.constants import ORDER_NAMES

from .words import WordReader

if TYPE_CHECKING:
    from .rules import Order


class GroupDetails(NamedTuple):
    """The order of a consumer group, and its unsettled records: a named tuple."""

    name: str
    order: Order
    in_flight: int
    """Number of records that members are handling."""
    retrying: int
    """Number of records that have a failed attempt and are not settled."""
    held_back: int
    """Number of records that wait behind another record with the same key."""


class TopicDetails(NamedTuple):
    """The result of EventBroker.details: a named tuple."""

    delayed: int
    """Number of delayed records."""
    next_due: float | None
    """When the earliest delayed record is due, like time.time(), or None if there is none."""
    groups: list[GroupDetails]
    """The groups, sorted by name."""


def read_details(frame: bytes) -> TopicDetails:
    """Read the frame "details" of eventbroker.h."""
    words = WordReader(frame)
    delayed = words.number()
    next_due = words.number()
    groups = [
        GroupDetails(words.text(), ORDER_NAMES[words.number()], *(words.number() for _ in range(3)))  # type: ignore[arg-type]
        for _ in range(words.number())
    ]
    return TopicDetails(delayed, next_due / 1000 if delayed else None, groups)
