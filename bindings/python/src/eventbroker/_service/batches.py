"""Batch: records that a handler or the body of a loop handles together."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from ctypes import byref, c_int64
from functools import partial
from typing import TYPE_CHECKING, Any, Generic, overload

from eventbroker._calls.awaitable import awaitable
from eventbroker._calls.background_call import arun, needs_executor, run
from eventbroker._calls.buffer import call_with_buffer, read_consumer_records
from eventbroker._calls.wait import milliseconds_until, to_deadline
from eventbroker._native import abi
from eventbroker._native.constants import EVENT_AGAIN, EVENT_END, EVENT_RECORD, OUTCOME_NAMES
from eventbroker._native.error import ClosedError
from eventbroker._values.argument import Duration, check_int, encode_reason, to_milliseconds
from eventbroker._values.payload import Payload

from .held_record import HeldRecord

if TYPE_CHECKING:
    from collections.abc import Iterator

    from .member import Member


class Batch(Sequence[HeldRecord[Payload]], Generic[Payload]):
    """The records that serve_batches or Records.batches gives you: a sequence of HeldRecord.

    You can settle each record with its own methods. The service or the loop settles the others
    together when your code has finished. In a file or on a cluster, ack and retry may wait, so in
    asyncio, await aack or aretry.
    """

    __slots__ = ("_delivery", "_member", "_records")

    def __init__(self, records: list[HeldRecord[Payload]], number: int, member: Member) -> None:
        """Hold a batch that the member has taken."""
        self._records = records
        self._delivery = number  # the delivery of the first record, which stands for all
        self._member = member

    def ack(self) -> None:
        """Acknowledge the records that are not settled yet, as the end of your code does."""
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
        self._member.call(abi.event_service_finish, self._delivery, *settlement)
        for record in self._records:
            record._is_gone = True

    def _is_settled(self) -> bool:
        return all(record._is_settled() for record in self._records)

    def _may_wait(self) -> bool:
        return bool(self._member._connected)


class BatchTaker:
    """Takes batches for a member, as its methods take and atake do with records."""

    def __init__(self, member: Member, size: int, wait: Duration) -> None:
        """Convert the arguments of Records.batches."""
        self._member = member
        self._step = partial(take_batch, member, encode_limits(size, wait))

    def take(self, thread: int, last: int, timeout: float | None) -> Batch[Any] | None:
        """Finish the batch last, and wait for another. Return None if the loop is over."""
        end = to_deadline(timeout)
        taken = self._step(thread, last, milliseconds_until(end), 0)
        if taken == EVENT_AGAIN:
            taken = self._member.repeat(partial(self._step, thread, last), end)
        return None if isinstance(taken, int) else taken

    async def atake(self, thread: int, last: int, timeout: float | None) -> Batch[Any] | None:
        """Do the same as take for asyncio."""
        member = self._member
        end = to_deadline(timeout)
        while True:
            step = partial(self._step, thread, last, milliseconds_until(end), 0)
            taken = await arun(step, member._release) if member._connected else step()
            if taken != EVENT_AGAIN:  # await nothing now: a cancelled task would lose the batch
                return None if isinstance(taken, int) else taken
            await member.await_record(member.limit_sleep(end))


def encode_limits(size: int, wait: Duration) -> tuple[int, int]:
    """Return the arguments size and wait_ms of the library."""
    return check_int("size", size), to_milliseconds("wait", wait)


def take_batch(
    member: Member, limits: tuple[int, int], thread: int, last: int, timeout: int, wait: int
) -> Batch[Any] | int:
    """Return the batch or the status of eb_event_service_next_batch. An exception gives it back."""
    number = c_int64()
    if member._connected:
        thread = thread or threading.get_ident()  # 0 could mean an executor thread
        if needs_executor(member._handle):
            take = partial(take_batch, member, limits, thread, last, timeout, wait)
            return run(take, member._release)
    arguments = (thread, last, *limits, timeout, wait, byref(number))
    try:
        if (status := member.call(abi.event_service_next_batch, *arguments)) != EVENT_RECORD:
            return status
        return _read_batch(member, number.value)
    except BaseException:
        member.finish(number.value, "release")
        raise


def _read_batch(member: Member, number: int) -> Batch[Any] | int:
    """Return the batch with this number, or a status if it was taken away meanwhile."""
    reading = (read_consumer_records, member._name, member._binary)
    try:
        found = call_with_buffer(abi.event_service_batch, (member._handle, number), *reading)
    except ClosedError:
        return EVENT_END
    if not found:
        member.finish(number, "release")
        return EVENT_AGAIN
    return Batch([HeldRecord(record, member) for record in found], number, member)


def list_records(held: Any) -> Sequence[HeldRecord[Any]]:
    """Return the records in the argument of a handler, which is a HeldRecord or a Batch."""
    return held if isinstance(held, Batch) else [held] if held else []
