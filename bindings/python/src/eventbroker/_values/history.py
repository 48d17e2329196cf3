"""TopicHistory: the settled records that a topic keeps, and the start of a group in them."""

from __future__ import annotations

from typing import Literal, NamedTuple, TypeAlias

from eventbroker._native.constants import EVENT_START_END, EVENT_START_OLDEST

from .argument import Time, encode, encode_time, to_timestamp, value_error
from .words import WordReader

Start: TypeAlias = Literal["oldest", "end"] | Time

_NAMED_STARTS = {"oldest": EVENT_START_OLDEST, "end": EVENT_START_END}


class TopicHistory(NamedTuple):
    """The result of EventBroker.history: a named tuple."""

    seconds: float | None
    """How long the history keeps a record, or None without this limit."""
    max_bytes: int | None
    """How many bytes it keeps, or None without this limit. Without any limit, it keeps nothing."""
    records: int
    """Number of records in the history."""
    bytes: int
    """Their size, counted as for max_bytes."""
    oldest: list[int]
    """For each partition, the offset at which the start "oldest" is."""
    since: float | None
    """The earliest time of the partitions' first records in it, or None if none has a time."""


def read_history(frame: bytes) -> TopicHistory:
    """Read the frame "history" of eventbroker.h."""
    words = WordReader(frame)
    return TopicHistory(
        seconds=words.number() / 1000 or None,
        max_bytes=words.number() or None,
        records=words.number(),
        bytes=words.number(),
        oldest=[words.number() for _ in range(words.number())],
        since=words.number() / 1000 or None,
    )


def encode_start(start: Start) -> int:
    """Return the argument start_ms of the library.

    A time is rounded down, because otherwise the group could miss a record of that time.
    """
    if isinstance(start, str):
        name = encode("start", start).decode()
        if name not in _NAMED_STARTS:
            raise value_error("start", f"{name[:64]!a} is not oldest, end or a time")
        return _NAMED_STARTS[name]
    seconds = to_timestamp("start", start, '"oldest", "end", float or datetime')
    milliseconds = encode_time("start", seconds)
    return milliseconds - (milliseconds / 1000 > seconds)
