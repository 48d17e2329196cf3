"""Records and Batches: the loops over EventBroker.consume."""

from __future__ import annotations

import threading
from functools import partial
from time import monotonic
from typing import TYPE_CHECKING, Any, Generic, Self
from weakref import WeakKeyDictionary, WeakSet, ref

from eventbroker._calls.background_call import BackgroundCall, arun
from eventbroker._calls.loop_guard import LoopGuard, in_loops
from eventbroker._calls.reason import make_reason
from eventbroker._calls.result import describe_error
from eventbroker._calls.shield import shield_after
from eventbroker._calls.wait import this_thread
from eventbroker._calls.worker import current_worker, loops
from eventbroker._native import abi
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import asyncio, current_loop
from eventbroker._values.argument import Duration  # noqa: TC001 - for typing.get_type_hints
from eventbroker._values.payload import Payload

from .batches import BatchTaker
from .held_record import HeldRecord
from .signals import is_from_signal

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Iterable, Iterator
    from types import TracebackType

    from .batches import Batch
    from .member import Member

    type Task = asyncio.Task[Any]


class Records(Generic[Payload]):
    """The records of a topic for a new member of a group, returned by EventBroker.consume.

    Loop over it inside its `with` or `async with`. Several threads or tasks may do so at the
    same time; they share the partitions of the member.
    """

    def __init__(self, member: Member, timeout: float | None) -> None:
        """Begin outside the group."""
        self._member = member
        self._timeout = timeout
        self._entered_by: object = None  # the thread or task that has entered the `with`
        self._slots: set[_LoopSlot] = set()  # of the loops in that thread or task
        self._is_async = False  # whether an `async with` has entered it

    def stop(self) -> None:
        """End all loops: a loop that waits at once, the others when their bodies have finished.

        The records of these bodies are acknowledged. You can call it from any thread, from any
        task and from a signal handler.
        """
        abi.event_service_stop(self._member._handle)

    def batches(self, size: int, wait: Duration = 0) -> Batches[Payload]:
        """Return the records in batches, for `for` and `async for`.

        >>> from eventbroker import EventBroker
        >>> with EventBroker.at("memory:") as broker:
        ...     broker.create("orders", groups=["billing"])
        ...     positions = broker.send_many("orders", ["a", "b", "c"])
        ...     with broker.consume("orders", "billing", timeout=0) as records:
        ...         for batch in records.batches(2):
        ...             print([record.payload for record in batch])
        True
        ['a', 'b']
        ['c']

        A batch has at most one record of each key, or of each partition if that is the group's
        order. The end of the body, `break`, an exception and handler_timeout do to its unsettled
        records what they do to a single record. But if a batch of several records fails, none
        becomes a dead letter: each comes again in a batch of its own. For a handler in place of a
        loop, see EventBroker.serve_batches.

        Args:
            size: the maximum number of records, from 1 through 1,024.
            wait: how long a batch may wait for more records after its first, in seconds or as a
                timedelta, up to a day. The timeout of consume also ends this wait.

        Raises:
            ValueError: an argument is out of range. For size, the loop raises it.
            TypeError: an argument has the wrong type.
        """
        return Batches(self, BatchTaker(self._member, size, wait))

    def _mark_entered(self) -> None:
        if self._entered_by is not None:
            raise RuntimeError("each `with` needs its own call of consume")
        self._entered_by = _current_task() or threading.get_ident()

    def __enter__(self) -> Self:
        self._mark_entered()
        self._member.join()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        try:
            self.stop()
            reason = b""
            if isinstance(error, Exception):
                reason = make_reason(error, describe_error(error))
            for slot in self._slots:
                slot.settle(failed=bool(reason), reason=reason)
        finally:
            self._member.close()
            self._entered_by = False  # not the task, which refers to this object

    async def __aenter__(self) -> Self:
        self._is_async = True
        self._mark_entered()
        await self._member.ajoin()
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        leave = partial(self.__exit__, kind, error, traceback)
        if not self._member._connected:
            leave()
        elif kind is GeneratorExit:  # which may forbid awaiting
            BackgroundCall(leave).start()
        else:
            with shield_after(kind):
                await arun(leave)

    def __iter__(self) -> Iterator[HeldRecord[Payload]]:
        self._check_blocking()
        return _RecordLoop(self._timeout, *self._make_slot())

    def __aiter__(self) -> AsyncIterator[HeldRecord[Payload]]:
        return _RecordLoop(self._timeout, *self._make_slot())

    def _check_blocking(self) -> None:
        if self._is_async:
            raise RuntimeError("use `async for` here: `for` would block the event loop")
        if in_loops and self._timeout != 0:
            LoopGuard.of_broker("`for`", "use `async with` and `async for`")

    def _make_slot(self) -> tuple[_LoopSlot, bool]:
        """Return a slot for a new loop, and whether the end of the `with` settles its record."""
        if self._entered_by is None:
            topic = self._member._name
            group = self._member._group
            raise RuntimeError(
                "a loop over consume needs a `with`, or an `async with` and `async for`:\n\n"
                f"    with broker.consume({topic!r}, {group!r}) as records:\n"
                "        for record in records:"
            )
        slot = _LoopSlot(self._member)
        task = _current_task()
        if task is None:
            _thread.blocking.add(slot)
        else:
            loops.set((*(outer for outer in loops.get() if outer()), ref(slot)))
        if self._entered_by != (task or threading.get_ident()):
            (_thread.slots if task is None else _slots_of(task)).add(slot)
            return slot, False
        for old in [old for old in self._slots if old.dropped]:
            old.settle(failed=True)  # otherwise a record that always fails would come for ever
            self._slots.discard(old)
        self._slots.add(slot)
        return slot, True

    def __repr__(self) -> str:
        return f"<Records of {self._member._name} for {self._member._group}>"


class Batches(Generic[Payload]):
    """The records of a loop in batches, returned by Records.batches. Each item is a Batch."""

    def __init__(self, records: Records[Payload], taker: BatchTaker) -> None:
        """Take nothing yet."""
        self._records = records
        self._taker = taker

    def __iter__(self) -> Iterator[Batch[Payload]]:
        self._records._check_blocking()
        return self._make_loop()

    def __aiter__(self) -> AsyncIterator[Batch[Payload]]:
        return self._make_loop()

    def _make_loop(self) -> _BatchLoop:
        return _BatchLoop(self._records._timeout, *self._records._make_slot(), self._taker)


class _LoopSlot:
    """Holds the record or the batch that one loop is handling.

    A loop is abandoned when its iterator is dropped. But a kept traceback can keep an iterator,
    so a slot is also settled at the end of the `with`, of the thread and of the task.
    """

    __slots__ = ("__weakref__", "done", "dropped", "held", "member", "thread")

    def __init__(self, member: Member) -> None:
        self.member = member
        self.thread = _get_holder(member)
        self.held = 0  # the delivery of the record, or the number of the batch
        self.done = 0  # equals held once the body has finished
        self.dropped = False  # whether the loop is abandoned

    def settle(self, *, failed: bool, reason: bytes = b"") -> None:
        """Settle the record, if there is one, because the loop has ended."""
        held = self.held
        self.held = 0
        outcome = "ack" if held == self.done else "fail" if failed else "release"
        self.member.finish(held, outcome, reason)


class _Loop:
    """The iterator of one loop. Dropping it abandons the loop."""

    __slots__ = ("_is_settled_by_with", "_slot", "_timeout")

    def __init__(self, timeout: float | None, slot: _LoopSlot, is_settled_by_with: bool) -> None:
        self._timeout = timeout
        self._slot = slot
        self._is_settled_by_with = is_settled_by_with

    def __iter__(self) -> Self:
        return self

    def __aiter__(self) -> Self:
        return self

    def __del__(self) -> None:
        if self._is_settled_by_with:
            self._slot.dropped = True
        elif (task := _current_task()) is None:
            self._slot.settle(failed=True)
        elif task.cancelling():
            self._slot.settle(failed=False)
        else:  # only the end of the task shows a signal
            task.get_loop().call_soon(_settle_all, (self._slot,), task)


class _RecordLoop(_Loop):
    __slots__ = ()

    def __next__(self) -> HeldRecord[Any]:
        slot = self._slot
        slot.done = slot.held  # first, because Ctrl-C may interrupt the rest
        if (record := slot.member.take(slot.thread, slot.done, self._timeout)) is None:
            raise StopIteration
        slot.held = record._delivery
        return record

    async def __anext__(self) -> HeldRecord[Any]:
        slot = self._slot
        slot.done = slot.held
        member = slot.member
        thread = slot.thread or get_thread_number(slot.member)
        budget = this_thread.budget
        if monotonic() > budget.end and not budget.renew():
            await member.yield_to_loop(slot.done)
        taken = member.try_step(thread, slot.done, -1)  # faster than atake, if a record waits
        if isinstance(taken, HeldRecord):
            slot.held = taken._delivery
            return taken
        if (record := await member.atake(thread, slot.done, self._timeout)) is None:
            raise StopAsyncIteration
        slot.held = record._delivery
        return record


class _BatchLoop(_Loop):
    __slots__ = ("_taker",)

    def __init__(
        self, timeout: float | None, slot: _LoopSlot, is_settled_by_with: bool, taker: BatchTaker
    ) -> None:
        super().__init__(timeout, slot, is_settled_by_with)
        self._taker = taker

    def __next__(self) -> Batch[Any]:
        slot = self._slot
        slot.done = slot.held  # first, because Ctrl-C may interrupt the rest
        if (batch := self._taker.take(slot.thread, slot.done, self._timeout)) is None:
            raise StopIteration
        slot.held = batch._delivery
        return batch

    async def __anext__(self) -> Batch[Any]:
        slot = self._slot
        budget = this_thread.budget
        slot.done = slot.held
        thread = slot.thread or get_thread_number(slot.member)
        if not slot.member._connected and monotonic() > budget.end and not budget.renew():
            await slot.member.yield_to_loop(slot.done)
        if (batch := await self._taker.atake(thread, slot.done, self._timeout)) is None:
            raise StopAsyncIteration
        slot.held = batch._delivery
        return batch


class _ThreadSlots(WeakSet[_LoopSlot]):
    """The slots of a thread. They are settled when the thread ends, which drops this object."""

    def __del__(self) -> None:
        for slot in self:
            slot.settle(failed=True)


class _Thread(threading.local):
    def __init__(self) -> None:
        self.slots = _ThreadSlots()
        self.blocking: WeakSet[_LoopSlot] = WeakSet()  # of its loops outside tasks


_thread = _Thread()
_tasks: WeakKeyDictionary[Task, WeakSet[_LoopSlot]] = WeakKeyDictionary()


def _current_task() -> Task | None:
    """Return the task that is running, if any."""
    return asyncio.current_task() if current_loop() else None


def get_thread_number(member: Member) -> int:
    """Return the number by which the library knows which records the caller holds (SV-14)."""
    return _get_holder(member) or (threading.get_ident() if member._connected else 0)


def _get_holder(member: Member) -> int:
    """Return the number of the caller's worker, task or greenlet, or 0 if its thread counts."""
    group = (member._name, member._group)
    if (worker := current_worker()) and worker.record is not None:
        owner = worker.record._member
        if (owner._name, owner._group) == group:  # in other groups, its tasks are distinct
            return worker.ident
    if (task := _current_task()) is None:
        return threading.get_ident() if find_greenlet_package() else 0
    for slot in _thread.blocking:  # the body of its loop may have called asyncio.run
        if slot.held not in (0, slot.done) and (slot.member._name, slot.member._group) == group:
            return slot.thread
    return id(task)


def _slots_of(task: Task) -> WeakSet[_LoopSlot]:
    """Return the slots of a task. They are settled when the task ends."""
    if task not in _tasks:
        _tasks[task] = WeakSet()
        task.add_done_callback(partial(_settle_all, _tasks[task]))
    return _tasks[task]


def _settle_all(slots: Iterable[_LoopSlot], task: Task) -> None:
    error = getattr(task, "_exception", None)  # exception() would keep asyncio from logging it
    is_interrupted = isinstance(error, SystemExit) and is_from_signal(error)
    for slot in slots:
        slot.settle(failed=not (task.cancelled() or is_interrupted))
