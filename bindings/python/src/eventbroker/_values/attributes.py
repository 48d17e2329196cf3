"""Reads the frame "attributes" of eventbroker.h. It is empty for a record from publish."""

from __future__ import annotations

from struct import Struct
from typing import Any

from .words import WordReader

_HEAD = Struct("<qq")  # time, length of the key


def read_time(frame: bytes) -> float | None:
    """Return the seconds since 1970."""
    return _HEAD.unpack_from(frame)[0] / 1000 if frame else None


def read_key(frame: bytes, binary: bool) -> Any:
    """Return the key, or None."""
    if not frame or not (length := _HEAD.unpack_from(frame)[1]):
        return None
    key = frame[_HEAD.size : _HEAD.size + length]
    return key if binary else key.decode()


def read_id(frame: bytes) -> str | None:
    """Return the id, or None. Only a record with an id has more after its headers."""
    if not frame:
        return None
    words = WordReader(frame)
    words.number()  # the time
    words.octets()  # the key
    for _ in range(2 * words.number()):  # the headers
        words.octets()
    return None if words.is_at_end() else words.text()


def read_headers(frame: bytes, binary: bool) -> tuple[tuple[str, Any], ...]:
    """Return the pairs of name and value."""
    if not frame:
        return ()
    words = WordReader(frame)
    words.number()  # the time
    words.octets()  # the key
    read = words.octets if binary else words.text
    return tuple([(words.text(), read()) for _ in range(words.number())])
