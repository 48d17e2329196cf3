"""Tells a task when to let the other tasks of its event loop run.

A call in memory or to a file rarely waits as long as there are records or room. So a task that
repeats such calls would keep the event loop for itself. The tasks of a thread share one budget:

    budget = this_thread.budget
    if monotonic() > budget.end and not budget.renew():
        await budget.yield_to_loop()
"""

from __future__ import annotations

from time import monotonic
from typing import TYPE_CHECKING
from weakref import ref

from eventbroker._native.lazy import asyncio, current_loop

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

_LENGTH = 0.002  # s; the loop runs its other tasks after at most twice this time


class TimeBudget:
    """The time for which the tasks of one thread may keep their event loop."""

    def __init__(self) -> None:
        """Begin with a budget that is spent."""
        self.end = 0.0  # until then, no task needs to call renew
        self.callers = 0  # tasks that wait in before_call
        self._watched: ref[AbstractEventLoop] | None = None  # the loop, until it calls _on_loop_run
        self._yielded = 0  # tasks that have yielded since the last _on_loop_run
        self._sharing = 1  # tasks that yielded before the last _on_loop_run; they share the budget

    async def before_call(self) -> None:
        """Let other tasks run if the budget is spent, and keep the order of calls.

        While a task waits here, later callers queue behind it. This comes before the call, so that
        a cancelled call has no effect.
        """
        if (self.callers and current_loop()) or (monotonic() > self.end and not self.renew()):
            self.callers += 1
            try:
                await self.yield_to_loop()
            finally:
                self.callers -= 1

    async def follow_callers(self) -> None:
        """Let the tasks that wait in before_call make their calls."""
        if self.callers:
            await self.before_call()

    def renew(self) -> bool:
        """Begin a new budget. Return False if the loop must first run its other tasks."""
        loop = current_loop()
        if loop is not None and not self._watch(loop):  # it has not run since the last budget began
            return False
        self.end = monotonic() + _LENGTH
        return True

    def spend(self) -> None:
        """Make the next call of the running task yield first."""
        self._watch(asyncio.get_running_loop())
        self.end = 0.0

    async def yield_to_loop(self) -> None:
        """Let the other tasks run."""
        self._yielded += 1
        await asyncio.sleep(0)
        self._watch(asyncio.get_running_loop())
        self.end = monotonic() + _LENGTH / self._sharing

    def _watch(self, loop: AbstractEventLoop) -> bool:
        """Arrange to notice when the loop runs again. Return False if that is arranged already."""
        if self._watched is not None and self._watched() is loop:
            return False
        self._watched = ref(loop)
        loop.call_soon(self._on_loop_run)
        return True

    def _on_loop_run(self) -> None:
        self._watched = None
        self._sharing = self._yielded or 1
        self._yielded = 0
