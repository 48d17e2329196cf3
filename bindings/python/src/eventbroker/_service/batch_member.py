"""BatchMember: the member of a service whose workers take batches."""

from __future__ import annotations

from ctypes import byref, c_int64
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi, log
from eventbroker._native.constants import WOULD_WAIT

from .batches import encode_limits, take_batch
from .member import Member

if TYPE_CHECKING:
    from eventbroker._values.argument import Duration


class BatchMember(Member):
    """Returns a Batch wherever a Member returns a record. Its number stands for the delivery."""

    def __init__(self, size: int, wait: Duration, *arguments: Any) -> None:
        """Check the arguments of serve_batches, without joining the group."""
        self._limits = encode_limits(size, wait)
        super().__init__(*arguments)
        try:  # before the join, this call only validates
            taking = (0, 0, *self._limits, -1, 0, byref(c_int64()))
            log.call(abi.event_service_next_batch, self._handle, *taking)
        except BaseException:
            self.close()
            raise

    def step(self, thread: int, last: int, timeout: int, wait: int) -> Any:
        """Return the batch or the status of eb_event_service_next_batch."""
        return take_batch(self, self._limits, thread, last, timeout, wait)

    def try_step(self, thread: int, last: int, timeout: int) -> Any:
        """Do the same as step without any wait, which only a broker in memory can promise."""
        return WOULD_WAIT if self._connected else self.step(thread, last, timeout, 0)

    def try_ack(self, delivery: int) -> bool:
        """Finish a batch whose handler has succeeded, or return False if that could wait."""
        if delivery and self._connected:
            return False
        self.finish(delivery, "ack")
        return True

    def _finish_now(self, delivery: int, outcome: str, reason: bytes) -> None:
        """Also release the batch, because its handler would otherwise count as running."""
        super()._finish_now(delivery, outcome, reason)
        if outcome != "release":
            super()._finish_now(delivery, "release", b"")
