"""Waits for records and for room in asyncio's event loop, with one pipe for each loop."""

from __future__ import annotations

import os
from ctypes import byref, c_uint64
from functools import cache
from math import inf
from typing import TYPE_CHECKING, Any, ClassVar
from weakref import WeakKeyDictionary, finalize, ref

from eventbroker._native import abi
from eventbroker._native.constants import CONNECTED
from eventbroker._native.ffi import check
from eventbroker._native.lazy import asyncio

if TYPE_CHECKING:
    from collections.abc import Callable

_MAX_CALLS = 64  # to clusters at the same time, because each needs a thread
_MAX_READY = 256


@cache
def with_on_cancel(base: type[asyncio.Future[None]]) -> Callable[..., Any]:
    """Return a subclass of Future or Task, whose first argument is a function that cancel calls.

    A task itself learns of its cancellation only in a later iteration of the loop.
    """

    class Watched(base):  # type: ignore[valid-type,misc]
        def __init__(self, on_cancel: Callable[[], object], *given: Any, **named: Any) -> None:
            super().__init__(*given, **named)
            self._on_cancel = on_cancel

        def cancel(self, msg: Any = None) -> Any:
            self._on_cancel()
            return super().cancel(msg)

    return Watched


class Poller:
    """Wakes the tasks of one event loop."""

    _of_loops: ClassVar[WeakKeyDictionary[asyncio.AbstractEventLoop, ref[Poller]]] = (
        WeakKeyDictionary()
    )

    @classmethod
    def of_running_loop(cls) -> Poller:
        """Return the poller of the running event loop."""
        loop = asyncio.get_running_loop()
        known = cls._of_loops.get(loop)
        if known is None or (poller := known()) is None:
            poller = cls(loop)
            cls._of_loops[loop] = ref(poller)
        return poller

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        """Connect a new poller with the event loop.

        Only the loop refers to the poller, with add_reader. So closing the loop, or forgetting
        it, also closes the poller and its pipe.
        """
        self._pipe = os.pipe()
        for end in self._pipe:
            os.set_blocking(end, False)
        handle = c_uint64()
        try:
            check(abi.event_poller(self._pipe[1], byref(handle)))
        except BaseException:
            _close_both(self._pipe)
            raise
        self._handle = handle.value
        self.calls = asyncio.Semaphore(_MAX_CALLS)
        self._ready = (c_uint64 * _MAX_READY)()
        self._waiting: dict[int, set[asyncio.Future[None]]] = {}
        finalize(self, _close, self._handle, self._pipe).atexit = False  # exit functions use it
        loop.add_reader(self._pipe[0], self._wake)

    async def wait(
        self, handle: int, timeout: float, on_cancel: Callable[[], object] | None = None
    ) -> None:
        """Wait until a call for this handle need not wait, or the time is over."""
        loop = asyncio.get_running_loop()
        future = with_on_cancel(asyncio.Future)(on_cancel) if on_cancel else loop.create_future()
        timer = loop.call_later(timeout, _wake, future) if timeout < inf else None
        waiting = self._waiting.setdefault(handle, set())
        waiting.add(future)
        try:
            check(abi.event_poller_watch(self._handle, handle))
            await future
        finally:
            if timer is not None:
                timer.cancel()
            waiting.discard(future)
            if not waiting and self._waiting.get(handle) is waiting:
                del self._waiting[handle]

    def _wake(self) -> None:
        os.read(self._pipe[0], 4096)  # if more is left, the loop calls this method again
        count = _MAX_READY
        while count == _MAX_READY:
            count = check(abi.event_poller_take(self._handle, self._ready, _MAX_READY))
            for handle in self._ready[:count]:
                # On a cluster, wake one task at a time, because each call is an entry in the log.
                waiting = self._waiting.get(handle, set())
                if handle >= CONNECTED and len(waiting) > 1:
                    _wake(waiting.pop())
                    if abi.event_poller_watch(self._handle, handle) == 0:
                        continue
                for future in self._waiting.pop(handle, ()):
                    _wake(future)


def _wake(future: asyncio.Future[None]) -> None:
    if not future.done():
        future.set_result(None)


def _close(poller: int, pipe: tuple[int, int]) -> None:
    abi.event_poller_close(poller)  # the library does not write to the pipe any more
    _close_both(pipe)


def _close_both(pipe: tuple[int, int]) -> None:
    for end in pipe:
        os.close(end)
