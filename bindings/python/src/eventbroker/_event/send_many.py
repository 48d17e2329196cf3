"""BatchSending: a call of send_many, and the encoding of its records."""

from __future__ import annotations

from ctypes import byref, c_int64
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_BATCH, EVENT_MAX_BATCH_BYTES, EVENT_MAX_ID
from eventbroker._native.ffi import check
from eventbroker._values.argument import encode, take_items, type_error
from eventbroker._values.position import Position

from .encoded_record import encode_record, pack_records
from .merged_batch import read_receipts
from .producer_record import ProducerRecord
from .sending import Sending

if TYPE_CHECKING:
    from .encoded_record import EncodedRecord
    from .producer_record import ProducerRecords

type EncodedBatch = tuple[bytes, int, int, list[bytes], object]
"""The array of eb_event_producer_record; its length; the length of all texts together; the ids; and
whatever keeps alive the memory to which the array points."""

_CONTAINERS = (tuple, dict, list)


class BatchSending(Sending[list[Position]]):
    """A call with any number of records."""

    _returns_list = True

    def __init__(self, broker: int, topic: str, batch: EncodedBatch) -> None:
        """Publish nothing yet."""
        t = encode("topic", topic)
        self._array, self.count, self.size, ids, self._kept = batch
        self._receipts = (c_int64 * (3 * self.count))()
        super().__init__((broker, t, len(t), self._array, self.count), ids, self._receipts)

    def encode_for_batch(self) -> bytes:
        return self._array

    def _try(self, broker: int) -> int:
        return int(abi.event_send_many(broker, *self._arguments[1:], 0, self._receipts))

    def _enqueue(self, milliseconds: int) -> None:
        check(abi.event_start_send_many(*self._arguments, milliseconds, byref(self._sender)))

    def _result(self, status: int) -> list[Position]:
        return read_receipts(status, self._receipts, has_ids=bool(self._ids))


def encode_records(records: ProducerRecords[Any], binary: bool, max_payload: int) -> EncodedBatch:
    """Check and encode the records of send_many."""
    if isinstance(records, ProducerRecord):  # named tuples are iterable
        raise type_error("records", records, "a list or another iterable")
    encoded: list[EncodedRecord] = []
    ids = []
    total = 0
    plain = bytes if binary else str
    for item in take_items("records", records, EVENT_MAX_BATCH)[:]:
        try:
            if type(item) is plain:  # the same as encode_record, in less time
                data = encode("payload", item, binary)
                record: EncodedRecord = (data, None, len(data), b"", b"", None)
            else:
                record = _encode_item(item, binary)
        except (TypeError, ValueError) as error:
            raise _name_record(error, len(encoded)) from None
        encoded.append(record)
        _, _, size, record_id, _, _ = record
        total += size
        if record_id:
            ids.append(record_id)
            if len(record_id) > EVENT_MAX_ID:
                break  # as below
        if size > max_payload or total > EVENT_MAX_BATCH_BYTES:
            break  # the library will refuse it; do not copy the rest
    return pack_records(encoded), len(encoded), total, ids, encoded


def _encode_item(item: Any, binary: bool) -> EncodedRecord:
    if not issubclass(type(item), ProducerRecord):
        if not issubclass(type(item), _CONTAINERS):
            data = encode("payload", item, binary)
            return data, None, len(data), b"", b"", None
        wanted = f"{'bytes' if binary else 'str'} or ProducerRecord"
        hint = "" if isinstance(item, tuple) else "pass ProducerRecord(json=...)"
        raise type_error("payload", item, wanted, hint)
    payload, key, headers, at, partition = item
    if binary and item._is_json:
        payload = payload.encode()
    record_id, delay, not_before, latest = item._options
    return encode_record(
        binary, payload, key, headers, at, partition, delay, not_before, record_id, latest
    )


def _name_record(error: Exception, index: int) -> Exception:
    """Turn the error for an argument of send into the error for a field of a record."""
    prefix = "invalid argument: "
    if type(error) not in (TypeError, ValueError) or not str(error).startswith(prefix):
        return error  # from the caller's iterator of headers
    field, _, reason = str(error).removeprefix(prefix).partition(": ")
    return type(error)(f"{prefix}records: {field} of record {index}: {reason}")
