"""Start: where a group begins among the records and the history of a topic."""

from __future__ import annotations

from typing import Literal

from eventbroker._native.constants import EVENT_START_END, EVENT_START_OLDEST

from .argument import Time, encode, encode_time, to_timestamp, value_error

type Start = Literal["oldest", "end"] | Time

_NAMED_STARTS = {"oldest": EVENT_START_OLDEST, "end": EVENT_START_END}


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
