"""BatchSending: a call of send_many, and the encoding of its records."""

from __future__ import annotations

from ctypes import byref, c_int64
from functools import partial
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_BATCH, EVENT_MAX_ID
from eventbroker._native.ffi import check
from eventbroker._native.structs import EVENT_POSITION_LAYOUT
from eventbroker._values.argument import encode, take_items, type_error
from eventbroker._values.position import Position

from .frame import NO_OPTIONS_FRAME, PADDING, add_options, pack_head
from .producer_record import NO_OPTIONS, ProducerRecord
from .send import ANY_PARTITION, NO_ATTRIBUTES, encode_attributes, encode_partition, encode_payload
from .send_id import encode_options
from .sending import Sending

if TYPE_CHECKING:
    from .producer_record import ProducerRecords

_ATTRIBUTES_OVERHEAD = len(NO_ATTRIBUTES)  # bytes that do not count for max_payload
_MAX_OPTIONS = len(NO_OPTIONS_FRAME) + EVENT_MAX_ID  # bytes
_CONTAINERS = (tuple, dict, list)
_to_position = partial(tuple.__new__, Position)


class BatchSending(Sending[list[Position]]):
    """A call of send_many without ids and delays."""

    _returns_list = True

    def __init__(self, broker: int, topic: str, frame: bytes, count: int) -> None:
        """Publish nothing yet. frame and count are the result of encode_records."""
        t = encode("topic", topic)
        self.count = count
        self.size = len(frame)
        self._positions = (c_int64 * (2 * count))()
        super().__init__(
            (broker, t, len(t), frame, len(frame), count),
            abi.event_sender_stop_many,
            self._positions,
            count,
        )

    def encode_for_batch(self) -> bytes:
        return add_options(self._arguments[3])

    def _try(self, broker: int) -> int:
        return int(abi.event_send_many(broker, *self._arguments[1:], 0, self._positions))

    def _enqueue(self, milliseconds: int) -> None:
        check(abi.event_sender_many_within(*self._arguments, milliseconds, byref(self._sender)))

    def _result(self, status: int) -> list[Position]:
        check(status)
        return [*map(_to_position, EVENT_POSITION_LAYOUT.iter_unpack(self._positions))]


def encode_records(
    records: ProducerRecords[Any], binary: bool, max_payload: int
) -> tuple[bytes, int, bool]:
    """Return a frame, the number of records in it, and whether any record has options.

    With options, the frame is for eb_event_send_records, and otherwise for eb_event_send_many.
    """
    if isinstance(records, ProducerRecord):  # named tuples are iterable
        raise type_error("records", records, "a list or another iterable")
    parts: list[bytes] = []  # four for each record
    options: dict[int, bytes] = {}  # by the index of the record
    count = 0
    for count, record in enumerate(take_items("records", records, EVENT_MAX_BATCH)[:], 1):
        try:
            partition, payload, attributes, more = _encode_record(record, binary)
        except (TypeError, ValueError) as error:
            raise _name_record(error, count - 1) from None
        size = len(payload)
        parts += (pack_head(partition, size), payload, PADDING[size % 8], attributes)
        if more:
            options[count - 1] = more
            if len(more) > _MAX_OPTIONS:
                break  # as below
        if size + len(attributes) - _ATTRIBUTES_OVERHEAD > max_payload:
            break  # the library will refuse it; do not copy the rest
    for index in range(count if options else 0):
        parts[4 * index + 3] += options.get(index, NO_OPTIONS_FRAME)
    return b"".join(parts), count, bool(options)


def _encode_record(record: Any, binary: bool) -> tuple[int, bytes, bytes, bytes | None]:
    if type(record) is (bytes if binary else str) or not issubclass(type(record), _CONTAINERS):
        return ANY_PARTITION, encode("payload", record, binary), NO_ATTRIBUTES, None
    if not issubclass(type(record), ProducerRecord):
        wanted = f"{'bytes' if binary else 'str'} or ProducerRecord"
        hint = "" if isinstance(record, tuple) else "pass ProducerRecord(json=...)"
        raise type_error("payload", record, wanted, hint)
    payload, key, headers, at, partition = record
    if binary and record._is_json:
        payload = payload.encode()
    return (
        encode_partition(partition),
        encode_payload(payload, binary),
        encode_attributes(binary, key, headers, at),
        None if record._options is NO_OPTIONS else encode_options(*record._options),
    )


def _name_record(error: Exception, index: int) -> Exception:
    """Turn the error for an argument of send into the error for a field of a record."""
    prefix = "invalid argument: "
    if type(error) not in (TypeError, ValueError) or not str(error).startswith(prefix):
        return error  # from the caller's iterator of headers
    field, _, reason = str(error).removeprefix(prefix).partition(": ")
    return type(error)(f"{prefix}records: {field} of record {index}: {reason}")
