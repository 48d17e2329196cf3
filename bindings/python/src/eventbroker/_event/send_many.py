"""ProducerRecord and BatchSending: the records of send_many, and a call of it."""

from __future__ import annotations

from ctypes import byref, c_int64
from functools import partial
from struct import Struct
from typing import TYPE_CHECKING, Any, TypeAlias

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_BATCH, EVENT_NOW
from eventbroker._native.ffi import check
from eventbroker._native.structs import EVENT_POSITION_LAYOUT
from eventbroker._values.argument import encode, take_items, type_error
from eventbroker._values.payload import Generic, NamedTuple, Payload
from eventbroker._values.record import format_record

from .send import ANY_PARTITION, Headers, Position, Sending, encode_attributes, encode_partition

if TYPE_CHECKING:
    from collections.abc import Iterable

_HEAD = Struct("<2q")  # of a record in a frame: the partition and the length of the payload
_NO_ATTRIBUTES = Struct("<3q").pack(EVENT_NOW, 0, 0)
_PADDING = [bytes(-length % 8) for length in range(8)]
_ATTRIBUTES_OVERHEAD = 24  # bytes of the attributes that do not count for max_payload
_to_position = partial(tuple.__new__, Position)


class ProducerRecord(NamedTuple, Generic[Payload]):
    """A record for EventBroker.send_many: a named tuple with arguments of EventBroker.send.

    >>> ProducerRecord("paid", key="order 7", headers={"currency": "EUR"}).key
    'order 7'
    """

    payload: Payload
    key: Payload | None = None
    headers: Headers[Payload] = None
    time: float | None = None
    partition: int | None = None

    def __repr__(self) -> str:
        return format_record(self)


ProducerRecords: TypeAlias = "Iterable[Payload | ProducerRecord[Payload]]"


class BatchSending(Sending[list[Position]]):
    """A call of send_many."""

    def __init__(self, broker: int, topic: str, frame: bytes, count: int) -> None:
        """Publish nothing yet. frame and count are the result of encode_records."""
        t = encode("topic", topic)
        self._positions = (c_int64 * (2 * count))()
        super().__init__(
            (broker, t, len(t), frame, len(frame), count),
            abi.event_sender_stop_many,
            self._positions,
            count,
        )

    def _try(self) -> int:
        return int(abi.event_send_many(*self._arguments, 0, self._positions))

    def _enqueue(self, milliseconds: int) -> None:
        check(abi.event_sender_many_within(*self._arguments, milliseconds, byref(self._sender)))

    def _result(self, status: int) -> list[Position]:
        check(status)
        return [*map(_to_position, EVENT_POSITION_LAYOUT.iter_unpack(self._positions))]


def encode_records(
    records: ProducerRecords[Any], binary: bool, max_payload: int
) -> tuple[bytes, int]:
    """Return the frame "records" of eventbroker.h, and the number of records in it."""
    if isinstance(records, ProducerRecord):  # named tuples are iterable
        raise type_error("records", records, "a list or another iterable")
    parts: list[bytes] = []
    count = 0
    for count, record in enumerate(take_items("records", records, EVENT_MAX_BATCH)[:], 1):
        try:
            partition, payload, attributes = _encode_record(record, binary)
        except (TypeError, ValueError) as error:
            raise _name_record(error, count - 1) from None
        size = len(payload)
        parts += (_HEAD.pack(partition, size), payload, _PADDING[size % 8], attributes)
        if size + len(attributes) - _ATTRIBUTES_OVERHEAD > max_payload:
            break  # the library will refuse it; do not copy the rest
    return b"".join(parts), count


def _encode_record(record: Any, binary: bool) -> tuple[int, bytes, bytes]:
    if type(record) is (bytes if binary else str) or not issubclass(type(record), tuple):
        return ANY_PARTITION, encode("payload", record, binary), _NO_ATTRIBUTES
    if not issubclass(type(record), ProducerRecord):
        raise type_error("payload", record, f"{'bytes' if binary else 'str'} or ProducerRecord")
    payload, key, headers, at, partition = record
    return (
        encode_partition(partition),
        encode("payload", payload, binary),
        encode_attributes(binary, key, headers, at) or _NO_ATTRIBUTES,
    )


def _name_record(error: Exception, index: int) -> Exception:
    """Turn the error for an argument of send into that for a field of a record."""
    prefix = "invalid argument: "
    if type(error) not in (TypeError, ValueError) or not str(error).startswith(prefix):
        return error  # from the caller's iterator of headers
    field, _, reason = str(error).removeprefix(prefix).partition(": ")
    return type(error)(f"{prefix}records: {field} of record {index}: {reason}")
