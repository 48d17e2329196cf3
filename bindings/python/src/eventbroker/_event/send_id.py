"""The calls of send and send_many that may have ids, and whose results are receipts.

Other calls use the library's functions without receipts, which take less time.
"""

from __future__ import annotations

from ctypes import byref, c_int64
from typing import Any, TypeVar

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_LATEST, FILE
from eventbroker._native.ffi import check
from eventbroker._values.argument import Duration, Time, check_bool, encode
from eventbroker._values.position import Position

from .frame import PADDING, pack_end, pack_head, pack_length, read_ids, read_partition_key
from .merged_batch import read_receipts
from .send import encode_attributes, encode_due, encode_partition, encode_payload
from .sending import Sending

_T = TypeVar("_T")


class _ReceiptSending(Sending[_T]):
    """A call with the frame of one or more records."""

    _ids: list[bytes] | None = None

    def __init__(self, broker: int, topic: bytes, frame: bytes, count: int) -> None:
        self._receipts = (c_int64 * (3 * count))()
        self.count = count
        self.size = len(frame)
        self._tries_first = broker & FILE != 0  # a cluster needs the timeout to await a late answer
        arguments = (broker, topic, len(topic), frame, len(frame))
        super().__init__(arguments, abi.event_sender_stop_receipts, self._receipts, count)

    def record_ids(self) -> list[bytes]:
        if self._ids is None:
            self._ids = read_ids(self.encode_for_batch())
        return self._ids

    def encode_for_batch(self) -> bytes:
        frame: bytes = self._arguments[3]
        return frame


class IdBatchSending(_ReceiptSending[list[Position]]):
    """A call of send_many in which a record has an id, a delay or latest."""

    _returns_list = True

    def __init__(self, broker: int, topic: str, frame: bytes, count: int) -> None:
        """Publish nothing yet. frame and count are the result of encode_records."""
        super().__init__(broker, encode("topic", topic), frame, count)

    def _try(self, broker: int) -> int:
        records = (*self._arguments[1:], self.count)
        return int(abi.event_send_records(broker, *records, 0, self._receipts))

    def _enqueue(self, milliseconds: int) -> None:
        sender = byref(self._sender)
        check(abi.event_sender_records(*self._arguments, self.count, milliseconds, sender))

    def _result(self, status: int) -> list[Position]:
        return read_receipts(status, self._receipts)


class IdSending(_ReceiptSending[Position]):
    """A call of send with id or latest."""

    def __init__(
        self,
        broker: int,
        binary: bool,
        topic: str,
        payload: Any,
        key: Any,
        headers: Any,
        at: Time | None,
        partition: int | None,
        delay: Duration | None,
        not_before: Time | None,
        id: str | None,
        latest: bool,
    ) -> None:
        """Publish nothing yet."""
        t = encode("topic", topic)
        number = encode_partition(partition)
        data = encode_payload(payload, binary)
        attributes = encode_attributes(binary, key, headers, at)
        tail = attributes + encode_options(id, delay, not_before, latest)
        frame = b"".join((pack_head(number, len(data)), data, PADDING[len(data) % 8], tail))
        super().__init__(broker, t, frame, 1)
        self._choice = None if latest else (number, attributes)

    def partition_key(self) -> object:
        """Return None for latest, because the old record may have another key."""
        return self._choice and read_partition_key(*self._choice)

    def _try(self, broker: int) -> int:
        return int(abi.event_send_record(broker, *self._arguments[1:], 0, self._receipts))

    def _enqueue(self, milliseconds: int) -> None:
        check(abi.event_sender_record(*self._arguments, milliseconds, byref(self._sender)))

    def _result(self, status: int) -> Position:
        return read_receipts(status, self._receipts)[0]


def encode_options(
    id: str | None,
    delay: Duration | None,
    not_before: Time | None,
    latest: bool,
) -> bytes:
    """Return the fields of a record that follow its headers."""
    text = b"" if id is None else encode("id", id)
    due = encode_due(delay, not_before)
    end = pack_end(*due, EVENT_LATEST if check_bool("latest", latest) else 0)
    return pack_length(len(text)) + text + PADDING[len(text) % 8] + end
