"""Batch: records that the body of a loop handles together."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from ctypes import byref, c_int64
from functools import partial
from typing import TYPE_CHECKING, Any, overload

from eventbroker._calls.awaitable import awaitable
from eventbroker._calls.background_call import arun, needs_executor, run
from eventbroker._calls.buffer import call_with_buffer, read_consumer_records
from eventbroker._calls.wait import milliseconds_until, to_deadline
from eventbroker._native import abi
from eventbroker._native.constants import EVENT_AGAIN, EVENT_END, EVENT_RECORD, OUTCOME_NAMES
from eventbroker._native.error import ClosedError
from eventbroker._values.argument import Duration, check_int, encode_reason, to_milliseconds
from eventbroker._values.payload import Generic, Payload

from .held_record import HeldRecord

if TYPE_CHECKING:
    from collections.abc import Iterator

    from .member import Member


class Batch(Sequence[HeldRecord[Payload]], Generic[Payload]):
    """The records that a loop over Records.batches is handling: a sequence of HeldRecord.

    You can settle each record with its own methods. The loop settles the others together when
    its body has finished. In a file or on a cluster, ack and retry may wait, so in asyncio, await
    aack or aretry.
    """

    __slots__ = ("_member", "_number", "_records")

    def __init__(self, records: list[HeldRecord[Payload]], number: int, member: Member) -> None:
        """Hold a batch that the member has taken."""
        self._records = records
        self._number = number
        self._member = member

    def ack(self) -> None:
        """Acknowledge the records that are not settled yet, as the end of the body does."""
        self._finish("ack", b"")

    def retry(self, reason: str = "") -> None:
        """Count a failed attempt for the records that are not settled yet, as an exception does.

        Only a batch of one record can become a dead letter, which keeps the reason.

        Raises:
            TypeError: reason is not a str.
        """
        self._finish("fail", encode_reason(reason))

    aack = awaitable(ack)
    aretry = awaitable(retry)

    def __len__(self) -> int:
        return len(self._records)

    @overload
    def __getitem__(self, index: int) -> HeldRecord[Payload]: ...
    @overload
    def __getitem__(self, index: slice) -> list[HeldRecord[Payload]]: ...
    def __getitem__(self, index: int | slice) -> HeldRecord[Payload] | list[HeldRecord[Payload]]:
        return self._records[index]

    def __iter__(self) -> Iterator[HeldRecord[Payload]]:
        return iter(self._records)

    def __repr__(self) -> str:
        return f"Batch({self._records!r})"

    def _finish(self, outcome: str, reason: bytes) -> None:
        settlement = (OUTCOME_NAMES.index(outcome), reason, len(reason))
        self._member.call(abi.event_service_finish, self._number, *settlement)

    def _may_wait(self) -> bool:
        return bool(self._member._connected)


class BatchTaker:
    """Takes batches for a member, as its methods take and atake do with records."""

    def __init__(self, member: Member, size: int, wait: Duration) -> None:
        """Convert the arguments of Records.batches."""
        self._member = member
        self._limits = (check_int("size", size), to_milliseconds("wait", wait, 0))

    def take(self, thread: int, last: int, timeout: float | None) -> Batch[Any] | None:
        """Finish the batch last, and wait for another. Return None if the loop is over."""
        end = to_deadline(timeout)
        taken = self._step(thread, last, milliseconds_until(end), 0)
        if taken == EVENT_AGAIN:
            taken = self._member.repeat(partial(self._step, thread, last), end)
        return None if isinstance(taken, int) else taken

    async def atake(self, thread: int, last: int, timeout: float | None) -> Batch[Any] | None:
        """Do the same as take for asyncio."""
        end = to_deadline(timeout)
        while True:
            step = partial(self._step, thread, last, milliseconds_until(end), 0)
            taken = await arun(step, self._release) if self._member._connected else step()
            if taken != EVENT_AGAIN:  # await nothing now: a cancelled task would lose the batch
                return None if isinstance(taken, int) else taken
            await self._member.await_record(self._member.limit_sleep(end))

    def _step(self, thread: int, last: int, timeout: int, wait: int) -> Batch[Any] | int:
        """Return the batch or the status of eb_event_service_next_batch.

        An exception gives the batch back.
        """
        member = self._member
        number = c_int64()
        if member._connected:
            thread = thread or threading.get_ident()  # 0 could mean an executor thread
            if needs_executor(member._handle):
                return run(partial(self._step, thread, last, timeout, wait), self._release)
        arguments = (thread, last, *self._limits, timeout, wait, byref(number))
        try:
            if (status := member.call(abi.event_service_next_batch, *arguments)) != EVENT_RECORD:
                return status
            return self._read(number.value)
        except BaseException:
            member.finish(number.value, "release")
            raise

    def _read(self, number: int) -> Batch[Any] | int:
        """Return the batch with this number, or a status if it was taken away meanwhile."""
        member = self._member
        reading = (read_consumer_records, member._name, member._binary)
        try:
            found = call_with_buffer(abi.event_service_batch, (member._handle, number), *reading)
        except ClosedError:
            return EVENT_END
        if not found:
            member.finish(number, "release")
            return EVENT_AGAIN
        return Batch([HeldRecord(record, member) for record in found], number, member)

    def _release(self, taken: Batch[Any] | int) -> None:
        """Give back the batch of a call whose caller is gone."""
        if not isinstance(taken, int):
            self._member.finish(taken._number, "release")
