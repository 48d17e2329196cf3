"""MergedBatch: one library call for the records of several awaited sends.

Each task expects the result of its own call. For example, asend(a) and asend_many([b, c]) become
the batch [a, b, c]. The first task gets the first position, and the second task the other two.

- The broker publishes all records or none. After a refusal, the send queue tries smaller batches.
- A batch does not wait for room, because each send has its own timeout and can be cancelled alone.
"""

from __future__ import annotations

from ctypes import byref, c_int64, c_uint64
from functools import partial
from math import ceil
from struct import Struct
from time import monotonic
from typing import TYPE_CHECKING, Any

from eventbroker._calls.wait import call_and_wait
from eventbroker._native import abi
from eventbroker._native.constants import WOULD_WAIT
from eventbroker._native.ffi import check
from eventbroker._native.structs import EVENT_RECEIPT_LAYOUT
from eventbroker._native.system import system
from eventbroker._values.position import Duplicate, Position

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from typing import Protocol

    class _Send(Protocol):
        """What a batch needs of a Sending."""

        count: int

        def encode_for_batch(self) -> bytes: ...
        def set_positions(self, positions: list[Position]) -> None: ...


_new_tuple: Any = tuple.__new__
_to_position = partial(_new_tuple, Position)
_POSITION_LAYOUT = Struct("<qq8x")  # an eb_event_receipt without duplicate


class MergedBatch:
    """The records of several sends, in their order."""

    def __init__(self, broker: int, topic: bytes, sends: Sequence[_Send]) -> None:
        """Publish nothing yet."""
        array = b"".join([send.encode_for_batch() for send in sends])
        self._broker = broker
        self._sends = sends  # the array points into them
        self._count = sum(send.count for send in sends)
        self._records = (topic, len(topic), array, self._count)
        self._receipts = (c_int64 * (3 * self._count))()

    def try_directly(self) -> bool:
        """Do the same as send for a handle with NO_WAIT. Return False if the call would wait."""
        status = abi.event_send_many(self._broker, *self._records, 0, self._receipts)
        if status == WOULD_WAIT:
            return False
        self._hand_out(status)
        return True

    def send(self) -> None:
        """Publish all records, or raise an error."""
        self._hand_out(abi.event_send_many(self._broker, *self._records, 0, self._receipts))

    def send_with_timeout(
        self, timeout: float | None, connection_timeout: float
    ) -> Callable[[], None] | None:
        """Do the same as send, but return a function that waits for a late answer (CL-02).

        The library waits for such an answer only in a sender, which would also wait for room. The
        start of a sender lasts for the whole timeout of the connection only if the answer is late.
        """
        began = monotonic()
        sender = c_uint64()
        milliseconds = -1 if timeout is None else ceil(1000 * timeout)
        check(abi.event_start_send_many(self._broker, *self._records, milliseconds, byref(sender)))
        took = monotonic() - began

        def stop() -> None:
            self._hand_out(abi.event_sender_stop(sender, self._receipts, self._count))

        def wait_and_stop() -> None:
            left = None if timeout is None else max(0, timeout - took)
            call_and_wait(abi.event_sender_wait, (sender,), left, 0)
            stop()

        if took + system.TICK >= connection_timeout:
            return wait_and_stop
        stop()
        return None

    def _hand_out(self, status: int) -> None:
        positions = read_receipts(status, self._receipts, has_ids=True)
        start = 0
        for send in self._sends:
            send.set_positions(positions[start : start + send.count])
            start += send.count


def read_receipts(status: int, receipts: Any, *, has_ids: bool) -> list[Position]:
    """Return the positions in an array of eb_event_receipt, or raise the error of the status."""
    check(status)
    if not has_ids:  # then there is no duplicate, and no Python code need run for a record
        return [*map(_to_position, _POSITION_LAYOUT.iter_unpack(receipts))]
    return [
        _new_tuple(Duplicate if duplicate else Position, (partition, offset))
        for partition, offset, duplicate in EVENT_RECEIPT_LAYOUT.iter_unpack(receipts)
    ]
