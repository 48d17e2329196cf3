"""Tells a task when to let the other tasks of its event loop run.

A call in memory does not wait as long as there are records or room. So a task that repeats such
calls would keep the event loop for itself. The tasks of a thread share one budget:

    if monotonic() > turn.end and turn.is_over():
        await asyncio.sleep(0)
"""

from __future__ import annotations

import threading
from time import monotonic
from typing import TYPE_CHECKING
from weakref import ref

from ._lazy import find_running_loop

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

_LENGTH = 0.001  # s; the loop runs its other tasks after at most twice this time


class _Turn(threading.local):
    end = 0.0  # until then, no task needs to ask
    _waiting: ref[AbstractEventLoop] | None = None  # the loop that has not yet called _note_run

    def is_over(self) -> bool:
        """Return True if the loop has not run since the turn began. Otherwise begin a new turn."""
        loop = find_running_loop()
        if loop is not None:
            if self._waiting is not None and self._waiting() is loop:
                return True
            self._waiting = ref(loop)
            loop.call_soon(self._note_run)
        self.end = monotonic() + _LENGTH
        return False

    def _note_run(self) -> None:
        self._waiting = None


turn = _Turn()
