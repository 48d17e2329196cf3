"""Tells a task when to let the other tasks of its event loop run.

A call in memory does not wait as long as there are records or room. So a task that repeats such
calls would keep the event loop for itself. The tasks of a thread share one budget of time:

    turn = here.turn
    if monotonic() > turn.end and turn.is_over():
        await turn.await_next()
"""

from __future__ import annotations

import threading
from time import monotonic
from typing import TYPE_CHECKING
from weakref import ref

from eventbroker._native.lazy import asyncio, find_running_loop

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

_LENGTH = 0.002  # s; the loop runs its other tasks after at most twice this time


class Turn:
    """The budget of one thread."""

    def __init__(self) -> None:
        """Begin with a turn that has run out."""
        self.end = 0.0  # until then, no task needs to ask
        self.callers = 0  # tasks that wait in before_call
        self._held: ref[AbstractEventLoop] | None = None  # the loop, until it has called _note_run
        self._yielded = 0  # tasks, since _note_run
        self._sharing = 1  # the same before that; they divide the next turn

    async def before_call(self) -> None:
        """Let other tasks run if it is their turn, and keep the order of calls.

        While a task waits here, later callers queue behind it. This comes before the call, so that
        a cancelled call has no effect.
        """
        if (self.callers and find_running_loop()) or (monotonic() > self.end and self.is_over()):
            self.callers += 1
            try:
                await self.await_next()
            finally:
                self.callers -= 1

    def is_over(self) -> bool:
        """Return True if the loop has not run since the turn began. Otherwise begin a new turn."""
        loop = find_running_loop()
        if loop is not None and not self._hold(loop):
            return True
        self.end = monotonic() + _LENGTH
        return False

    async def await_next(self) -> None:
        """Let the other tasks run."""
        self._yielded += 1
        await asyncio.sleep(0)
        self._hold(asyncio.get_running_loop())
        self.end = monotonic() + _LENGTH / self._sharing

    def _hold(self, loop: AbstractEventLoop) -> bool:
        """Arrange to notice when the loop runs again. Return False if that is arranged already."""
        if self._held is not None and self._held() is loop:
            return False
        self._held = ref(loop)
        loop.call_soon(self._note_run)
        return True

    def _note_run(self) -> None:
        self._held, self._sharing, self._yielded = None, self._yielded or 1, 0


class _Thread(threading.local):
    def __init__(self) -> None:
        self.turn = Turn()  # an object of its own, whose attributes are read faster


here = _Thread()
