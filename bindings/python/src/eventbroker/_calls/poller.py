"""Waits for records, room and the disk in asyncio's event loop, with one poller for each loop."""

from __future__ import annotations

import os
from contextlib import suppress
from ctypes import byref, c_uint64
from math import inf
from typing import TYPE_CHECKING, ClassVar
from weakref import WeakKeyDictionary, finalize, ref

from eventbroker._native import abi
from eventbroker._native.constants import CONNECTED, EVENT_NO_DESCRIPTOR
from eventbroker._native.ffi import check
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import asyncio
from eventbroker._native.system import system

from .cancellation import create_future, wake
from .thread import Thread
from .wait import SLICE

if TYPE_CHECKING:
    from collections.abc import Callable

_MAX_CALLS = 64  # to clusters at the same time, because each needs a thread
_MAX_READY = 256
_GRACE = 1.0  # s: how long the end of an event loop waits for the poller's thread
_PAUSE = 0.01  # s: how often a poller checks if it has neither a pipe nor a thread

_threads: dict[int, Thread] = {}  # by the handle of their poller, until it is closed


class Poller:
    """Wakes the tasks of one event loop.

    Only the loop refers to the poller. So closing the loop, or forgetting it, also closes the
    poller with its pipe or thread.
    """

    _of_loops: ClassVar[WeakKeyDictionary[asyncio.AbstractEventLoop, ref[Poller]]] = (
        WeakKeyDictionary()
    )

    @classmethod
    def of_running_loop(cls) -> Poller:
        """Return the poller of the running event loop."""
        loop = asyncio.get_running_loop()
        known = cls._of_loops.get(loop)
        if known is None or (poller := known()) is None:
            poller = _PipePoller(loop) if system.HAS_DESCRIPTORS else _ThreadPoller(loop)
            cls._of_loops[loop] = ref(poller)
        return poller

    def __init__(self, descriptor: int) -> None:
        """Create the library's poller. The subclass closes it."""
        handle = c_uint64()
        check(abi.event_poller(descriptor, byref(handle)))
        self._handle = handle.value
        self.calls = asyncio.Semaphore(_MAX_CALLS)
        self._ready = (c_uint64 * _MAX_READY)()
        self._waiting: dict[int, set[asyncio.Future[None]]] = {}

    async def wait(
        self, handle: int, timeout: float, on_cancel: Callable[[], object] | None = None
    ) -> None:
        """Wait until a call for this handle need not wait, or the time is over."""
        loop = asyncio.get_running_loop()
        future = create_future(on_cancel)
        if timeout > 0:  # asyncio runs a timer up to one tick early, by a clock that lags as much
            timeout += 2 * system.TICK
        timer = loop.call_later(timeout, wake, future) if timeout < inf else None
        waiting = self._waiting.setdefault(handle, set())
        try:
            self.watch(handle, future)
            await future
        finally:
            if timer is not None:
                timer.cancel()
            waiting.discard(future)
            if not waiting and self._waiting.get(handle) is waiting:
                del self._waiting[handle]

    def watch(self, handle: int, future: asyncio.Future[None]) -> None:
        """Complete the future as soon as a call for this handle need not wait."""
        self._waiting.setdefault(handle, set()).add(future)
        check(abi.event_poller_watch(self._handle, handle))

    def _take_and_wake(self) -> None:
        count = _MAX_READY
        while count == _MAX_READY:
            count = check(abi.event_poller_take(self._handle, self._ready, _MAX_READY))
            self._wake_tasks(self._ready[:count])

    def _wake_tasks(self, handles: list[int]) -> None:
        for handle in handles:
            # On a cluster, wake one task at a time, because each call is an entry in the log.
            waiting = self._waiting.get(handle, set())
            if handle >= CONNECTED and len(waiting) > 1:
                wake(waiting.pop())
                if abi.event_poller_watch(self._handle, handle) == 0:
                    continue
            for future in self._waiting.pop(handle, ()):
                wake(future)


class _PipePoller(Poller):
    """A poller whose event loop watches a pipe, to which the library writes."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._pipe = os.pipe()
        try:
            for end in self._pipe:
                os.set_blocking(end, False)  # type: ignore[attr-defined,unused-ignore]
            super().__init__(self._pipe[1])
        except BaseException:
            _close_both(self._pipe)
            raise
        finalize(self, _close, self._handle, self._pipe).atexit = False  # exit functions use it
        loop.add_reader(self._pipe[0], self._read)

    def _read(self) -> None:
        os.read(self._pipe[0], 4096)  # if more is left, the loop calls this method again
        self._take_and_wake()


def _close(poller: int, pipe: tuple[int, int]) -> None:
    abi.event_poller_close(poller)  # the library does not write to the pipe any more
    _close_both(pipe)


def _close_both(pipe: tuple[int, int]) -> None:
    for end in pipe:
        os.close(end)


class _ThreadPoller(Poller):
    """A poller whose thread waits in the library, for event loops that cannot watch a pipe."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        super().__init__(EVENT_NO_DESCRIPTOR)
        given = (self._handle, ref(loop), ref(self))
        thread = Thread(target=_forward, args=given, name="eventbroker-poller")
        _threads[self._handle] = thread
        finalize(self, _end_thread, self._handle, _GRACE).atexit = False  # as above
        # A subinterpreter may forbid daemon threads, and the exit all new threads.
        with suppress(RuntimeError):
            if not find_greenlet_package():
                thread.daemon = True
                thread.start()
        self._thread = thread
        loop.call_soon(self._tick, loop)

    def _tick(self, loop: asyncio.AbstractEventLoop) -> None:
        """Keep a timer in the loop, which refers to the poller.

        The timer also lets a selector loop of Windows notice Ctrl-C.
        """
        has_thread = self._thread.is_alive()
        loop.call_later(SLICE / 1000 if has_thread else _PAUSE + system.TICK, self._tick, loop)
        if self._waiting and not has_thread:
            self._take_and_wake()


def _forward(handle: int, loop: ref[asyncio.AbstractEventLoop], poller: ref[Poller]) -> None:
    """Pass the ready handles to the event loop, until the poller is closed."""
    ready = (c_uint64 * _MAX_READY)()

    def wake_tasks(handles: list[int]) -> None:
        if alive := poller():
            alive._wake_tasks(handles)

    def post(handles: list[int]) -> None:
        if alive := loop():
            alive.call_soon_threadsafe(wake_tasks, handles)

    with suppress(RuntimeError):  # the loop or the poller is closed
        while abi.event_poller_wait(handle, -1) == 1:
            post(ready[: check(abi.event_poller_take(handle, ready, _MAX_READY))])


def _end_thread(handle: int, timeout: float) -> None:
    """Close a poller, and wait for the end of its thread."""
    abi.event_poller_close(handle)
    with suppress(KeyError, RuntimeError):  # the thread has ended, never started, or is the caller
        _threads.pop(handle).join(timeout)


def end_threads(timeout: float) -> None:
    """End the threads of all pollers: a subinterpreter cannot end before its threads."""
    for handle in _threads.copy():
        _end_thread(handle, timeout)
