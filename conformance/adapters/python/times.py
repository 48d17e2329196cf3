"""Converts the protocol's milliseconds to what a program writes.

Each spelling takes its own path in the binding, so the value chooses one: an int for whole seconds,
a timedelta or a datetime for a value that ends with 250, and otherwise a float.
"""

from datetime import UTC, datetime, timedelta
from typing import Any

NO_LIMIT = 3_600_000  # no case can wait for an hour
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_QUARTERS = range(250, 10**14, 1000)  # not beyond what a datetime can hold


def to_duration(milliseconds: Any) -> Any:
    """Convert a duration, unless its type is wrong."""
    if type(milliseconds) is not int:
        return milliseconds
    if milliseconds in _QUARTERS:
        return timedelta(milliseconds=milliseconds)
    return milliseconds / 1000 if milliseconds % 1000 else milliseconds // 1000


def to_time(milliseconds: Any) -> Any:
    """Convert a time since 1970, unless its type is wrong."""
    since = to_duration(milliseconds)
    return _EPOCH + since if isinstance(since, timedelta) else since


def to_timeout(milliseconds: Any) -> Any:
    """Convert the timeout of send, send_many or next."""
    return None if milliseconds == NO_LIMIT else to_duration(milliseconds)
