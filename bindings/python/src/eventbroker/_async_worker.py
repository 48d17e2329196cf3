"""AsyncWorker: calls an `async def` handler of serve with several records in a row.

A change between the worker's thread and the event loop costs much more than a record in memory. So
the worker stays in the event loop while records wait and its turn lasts. As in aserve, handlers
share a task until the first of them has had to wait.
"""

from __future__ import annotations

from contextvars import copy_context
from time import monotonic
from types import coroutine
from typing import TYPE_CHECKING, Any

from ._coroutines import protect
from ._held_record import HeldRecord
from ._lazy import asyncio
from ._turn import here
from ._wait import AGAIN

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Generator
    from contextvars import Context

    from ._coroutines import Admit
    from ._member import Member
    from ._worker import Worker


class AsyncWorker:
    """The part of a worker that runs in the event loop. The worker's thread waits meanwhile."""

    def __init__(
        self, member: Member, worker: Worker, handler: Callable[..., Any], admit: Admit
    ) -> None:
        """Take nothing yet."""
        self._member, self._worker, self._handler, self._admit = member, worker, handler, admit
        self._has_waited = False
        self.has_ended = False  # the library tells an overdue worker only once

    async def handle(self) -> object:
        """Handle the worker's record and further ones, until a handler raises or returns something.

        The worker's thread finishes the last record.
        """
        worker, started, turn = self._worker, copy_context(), here.turn
        task: Any = asyncio.current_task()
        cancelling = getattr(task, "cancelling", lambda: task._must_cancel)  # for Python 3.10
        # Callbacks that a handler schedules run before its record is finished.
        callbacks = getattr(task.get_loop(), "_ready", None)
        scheduled = len(callbacks or ())
        while True:
            work = self._handler(worker.record)
            if callbacks is not None and not self._has_waited:
                result = await self._await_in(started.copy(), work)
                if self._has_waited or len(callbacks) != scheduled or cancelling():
                    return result
            else:
                result, error = await asyncio.create_task(protect(work, self._admit))
                if error is not None:
                    raise error
            if result is not None or (monotonic() > turn.end and turn.is_over()):
                return result
            try:
                taken = self._member.step(worker.ident, worker.delivery, -1, 0)
            except Exception:  # no failure of the handler; the thread repeats the call
                return None
            if not isinstance(taken, HeldRecord):
                self.has_ended = taken != AGAIN
                return None
            worker.record, worker.delivery = taken, taken._delivery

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
