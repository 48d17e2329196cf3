"""SendGroup: one call of the library for the records of several awaited sends."""

from __future__ import annotations

from ctypes import byref, c_int64, c_uint64
from math import ceil
from typing import TYPE_CHECKING, Any

from eventbroker._calls.wait import call_and_wait
from eventbroker._native import abi
from eventbroker._native.constants import NO_WAIT, WOULD_WAIT
from eventbroker._native.ffi import check
from eventbroker._native.structs import EVENT_RECEIPT_LAYOUT
from eventbroker._native.system import monotonic, system
from eventbroker._values.position import Duplicate, Position

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from .sending import Sending

_new_tuple: Any = tuple.__new__


class SendGroup:
    """A batch that does not wait for room. If it is published, each member gets its positions."""

    def __init__(self, broker: int, topic: bytes, members: Sequence[Sending[Any]]) -> None:
        """Publish nothing yet."""
        frame = b"".join([member.encode_for_group() for member in members])
        self._broker = broker
        self._members = members
        self._count = sum(member.count for member in members)
        self._records = (topic, len(topic), frame, len(frame), self._count)
        self._receipts = (c_int64 * (3 * self._count))()

    def try_directly(self) -> bool:
        """Do the same as send, or return False if the call would wait."""
        status = abi.event_send_records(self._broker | NO_WAIT, *self._records, 0, self._receipts)
        if status == WOULD_WAIT:
            return False
        self._hand_out(status)
        return True

    def send(self) -> None:
        """Publish all records, or raise an error."""
        self._hand_out(abi.event_send_records(self._broker, *self._records, 0, self._receipts))

    def send_patiently(
        self, timeout: float | None, connection_timeout: float
    ) -> Callable[[], None] | None:
        """Do the same as send, but return a function that waits for a late answer (CL-02).

        The library waits for such an answer only in a sender, which would also wait for room. The
        start of a sender lasts for the whole timeout of the connection only if the answer is late.
        """
        began = monotonic()
        sender = c_uint64()
        milliseconds = -1 if timeout is None else ceil(1000 * timeout)
        check(abi.event_sender_records(self._broker, *self._records, milliseconds, byref(sender)))
        took = monotonic() - began

        def stop() -> None:
            self._hand_out(abi.event_sender_stop_receipts(sender, self._receipts, self._count))

        def wait_and_stop() -> None:
            left = None if timeout is None else max(0, timeout - took)
            call_and_wait(abi.event_sender_wait, (sender,), left, 0)
            stop()

        if took + system.TICK >= connection_timeout:
            return wait_and_stop
        stop()
        return None

    def _hand_out(self, status: int) -> None:
        positions = read_receipts(status, self._receipts)
        start = 0
        for member in self._members:
            member.note_published(positions[start : start + member.count])
            start += member.count


def read_receipts(status: int, receipts: Any) -> list[Position]:
    """Return the positions in an array of eb_event_receipt, or raise the error of the status."""
    check(status)
    return [
        _new_tuple(Duplicate if duplicate else Position, (partition, offset))
        for partition, offset, duplicate in EVENT_RECEIPT_LAYOUT.iter_unpack(receipts)
    ]
