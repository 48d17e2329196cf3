"""The frames of records that eventbroker.h describes. Only a full record has options."""

from __future__ import annotations

from struct import Struct

pack_head = Struct("<2q").pack  # a partition and a payload's length, or a time and a key's length
pack_length = Struct("<q").pack
pack_end = Struct("<3q").pack  # of a full record, after its id: delay, not_before and latest
PADDING = [bytes(-length % 8) for length in range(8)]
NO_ID = pack_length(0)
NO_OPTIONS_FRAME = NO_ID + pack_end(0, 0, 0)

_WORD = 8  # bytes
_read_word = Struct("<q").unpack_from


def read_partition_key(partition: int, attributes: bytes) -> int | bytes:
    """Return what chooses the partition of a record: its number, or else the key."""
    return partition if partition >= 0 else _read_text(attributes, _WORD)


def read_ids(frame: bytes) -> list[bytes]:
    """Return the ids in a frame of full records. A record without an id adds nothing."""
    ids = []
    at = 0
    while at < len(frame):
        at = _skip_short_record(frame, at)
        if text := _read_text(frame, at):
            ids.append(text)
        at = _skip_text(frame, at) + 3 * _WORD
    return ids


def add_options(frame: bytes) -> bytes:
    """Turn a frame of short records into a frame of full records."""
    parts: list[bytes] = []
    at = 0
    while at < len(frame):
        end = _skip_short_record(frame, at)
        parts += (frame[at:end], NO_OPTIONS_FRAME)
        at = end
    return b"".join(parts)


def _skip_short_record(frame: bytes, at: int) -> int:
    at = _skip_text(frame, at + _WORD)  # the partition and the payload
    at = _skip_text(frame, at + _WORD)  # the time and the key
    [headers] = _read_word(frame, at)
    at += _WORD
    for _ in range(2 * headers):
        at = _skip_text(frame, at)
    return at


def _skip_text(frame: bytes, at: int) -> int:
    length: int = _read_word(frame, at)[0]
    return at + _WORD + length + -length % _WORD


def _read_text(frame: bytes, at: int) -> bytes:
    [length] = _read_word(frame, at)
    return frame[at + _WORD : at + _WORD + length]
