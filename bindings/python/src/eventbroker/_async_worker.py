"""AsyncWorker: calls an `async def` handler of serve with several records in a row.

A change between the worker's thread and the event loop costs much more than a record in memory. So
the worker stays in the event loop while records wait. A task costs more than a record, too. So a
handler passes its task on to the next one, if it has not waited and has left no trace on the task.
"""

from __future__ import annotations

import sys
from contextvars import copy_context
from functools import partial
from gc import get_referents
from time import monotonic
from types import coroutine
from typing import TYPE_CHECKING, Any
from weakref import getweakrefcount

from ._held_record import HeldRecord
from ._lazy import asyncio, inspect
from ._turn import here
from ._wait import AGAIN

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Generator, Sized
    from contextvars import Context

    from ._member import Member
    from ._worker import Worker


def is_async_def(handler: object) -> bool:
    """Return whether a call runs no code yet. iscoroutinefunction also accepts marked functions."""
    while isinstance(handler, partial):
        handler = handler.func
    flags = getattr(getattr(handler, "__code__", None), "co_flags", None)
    return isinstance(flags, int) and bool(flags & inspect.CO_COROUTINE)


class AsyncWorker:
    """The part of a worker that runs in the event loop. The worker's thread waits meanwhile."""

    def __init__(self, member: Member, worker: Worker, handler: Callable[..., Any]) -> None:
        """Take nothing yet."""
        self._member, self._worker, self._handler = member, worker, handler
        self._has_waited = False
        self.has_ended = False  # the library tells an overdue worker only once

    async def handle(self) -> object:
        """Handle the worker's record, and further ones as long as they can share the task.

        The last record is finished by follow, or by the worker's thread.
        """
        worker, started, turn = self._worker, copy_context(), here.turn
        task: Any = asyncio.current_task()
        scheduled = getattr(task.get_loop(), "_ready", None)
        if scheduled is None or not hasattr(sys, "getrefcount"):  # uvloop or PyPy
            return await self._handler(worker.record)
        self._has_waited, traces = False, _read_traces(task, scheduled)
        while True:
            result = await self._await_in(started.copy(), self._handler(worker.record))
            if result is not None or self._has_waited or traces != _read_traces(task, scheduled):
                return result
            if monotonic() > turn.end:
                if turn.is_over():
                    return None
                traces = _read_traces(task, scheduled)  # the new turn has scheduled a callback
            if not self._take():
                return None

    def follow(self) -> Coroutine[Any, Any, object] | None:
        """Return the work for the next task, if a record waits."""
        return self.handle() if not self.has_ended and self._take() else None

    def _take(self) -> bool:
        """Finish the worker's record, and take another one without waiting."""
        worker = self._worker
        try:
            taken = self._member.step(worker.ident, worker.delivery, -1, 0)
        except BaseException:  # no failure of the handler; the thread repeats the call
            return False
        if not isinstance(taken, HeldRecord):
            self.has_ended = taken != AGAIN
            return False
        worker.record, worker.delivery = taken, taken._delivery
        return True

    @coroutine
    def _await_in(
        self, context: Context, work: Coroutine[Any, Any, object]
    ) -> Generator[Any, Any, object]:
        step: Callable[[Any], Any] = work.send
        sent: Any = None
        while True:
            try:
                awaited = context.run(step, sent)
            except StopIteration as done:
                return done.value
            finally:
                sent = None  # an exception would form a cycle with its traceback
            self._has_waited = True
            try:
                step, sent = work.send, (yield awaited)
            except BaseException as error:
                step, sent = work.throw, error


def _read_traces(task: Any, scheduled: Sized) -> object:
    """Return a value that changes if a handler keeps, watches, marks or cancels its task.

    It also changes if the handler schedules a callback, which must run before the next handler.
    """
    return (
        len(scheduled),
        sys.getrefcount(task),
        getweakrefcount(task),
        len(getattr(task, "_callbacks", None) or ()),
        len(get_referents(task)),  # for attributes: a task does not show its __dict__
        getattr(task, "_must_cancel", None),
    )
