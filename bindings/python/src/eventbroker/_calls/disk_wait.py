"""DiskWait: lets the tasks of an event loop wait until the disk has their sends to a file.

A task writes its record on the loop's thread, with SYNC_LATER. All tasks that do so before the
loop's next iteration share one waiter of the library, and so one sync:

    disk = DiskWait.of(broker)  # first, because another thread may close the broker after the send
    ...                         # the send, without an await before it
    await disk.wait()
"""

from __future__ import annotations

from copy import copy
from ctypes import byref, c_uint64
from typing import TYPE_CHECKING, Any
from weakref import WeakValueDictionary

from eventbroker._native import abi
from eventbroker._native.constants import NO_WAIT, SYNC_LATER
from eventbroker._native.error import UnknownOutcomeError
from eventbroker._native.ffi import check, error_of
from eventbroker._native.lazy import asyncio

from .background_call import await_briefly
from .cancellation import Cancellation, cancellable_future, create_future, wake
from .poller import Poller
from .shield import shield_after

if TYPE_CHECKING:
    from collections.abc import Callable

WRITE_ONLY = NO_WAIT | SYNC_LATER  # the bits for the handle of such a send

# By the id of the loop, and the broker: the wait that has not begun. It is weak, because all sends
# of a wait may be refused.
_next_waits: WeakValueDictionary[tuple[int, int], DiskWait] = WeakValueDictionary()


class DiskWait:
    """The wait for the sends of one iteration of the event loop to one broker."""

    @classmethod
    def of(cls, broker: int) -> DiskWait:
        """Return the wait that will cover the sends which the running task makes right now."""
        loop = asyncio.get_running_loop()
        if (found := _next_waits.get((id(loop), broker))) is None:
            found = _next_waits[id(loop), broker] = cls(loop, broker)
        return found

    def __init__(self, loop: asyncio.AbstractEventLoop, broker: int) -> None:
        """Create the library's waiter, which does not wait yet."""
        self._broker = broker
        self._loop = loop  # also keeps its id from being used again
        self._waiter = c_uint64()
        self._close: Callable[[c_uint64], int] = abi.event_waiter_close  # also during the exit
        self._tasks: list[asyncio.Future[None]] = []
        self._is_over = False
        self._error: Exception | None = None
        check(abi.event_sync_waiter(broker, byref(self._waiter)))

    def __del__(self) -> None:
        self._close(self._waiter)

    async def wait(self) -> None:
        """Wait for the disk. The record is published, so a cancellation is postponed."""
        if not self._is_over:
            future = self._add_task()
            try:
                await future
            except asyncio.CancelledError as error:
                cancellation = future.cancellation or Cancellation()
                if not self._is_over:
                    with shield_after(asyncio.CancelledError):
                        await await_briefly(self._add_task())
                if not self._is_over or self._error:
                    raise
                cancellation.postpone(error)
        if self._error:
            raise copy(self._error)

    def _add_task(self) -> Any:
        if not self._tasks:  # the other tasks that are ready send before it begins
            self._loop.call_soon(self._begin)
        future = cancellable_future()(loop=self._loop)
        future.task = asyncio.current_task(self._loop)
        self._tasks.append(future)
        return future

    def _begin(self) -> None:
        del _next_waits[id(self._loop), self._broker]
        ready = create_future(None)
        ready.add_done_callback(self._end)
        try:
            Poller.of_running_loop().watch(self._waiter.value, ready)
        except BaseException as error:  # such as Ctrl-C; the tasks need an outcome
            self._finish(UnknownOutcomeError(f"the wait for the disk has failed: {error!r}"))
            raise

    def _end(self, _: object) -> None:
        status = abi.event_waiter_wait(self._waiter, 0, None)
        self._finish(error_of(status) if status < 0 else None)

    def _finish(self, error: Exception | None) -> None:
        self._error = error
        self._is_over = True
        for task in self._tasks:
            wake(task)
        self._tasks.clear()
