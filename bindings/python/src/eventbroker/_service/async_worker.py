"""AsyncWorker: calls an `async def` handler of serve with several records in a row.

A change between the worker's thread and the event loop costs much more than taking a record. So
the worker stays in the event loop while records wait. Each call has a task of its own.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import EVENT_END
from eventbroker._native.lazy import inspect

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine

    from eventbroker._calls.worker import Worker

    from .member import Member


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
        self._member = member
        self._worker = worker
        self._handler = handler
        self.has_ended = False  # the library tells an overdue worker only once

    async def handle(self) -> object:
        """Handle the worker's record, which follow or the worker's thread then finishes."""
        return await self._handler(self._worker.record)

    def follow(self) -> Coroutine[Any, Any, object] | None:
        """Return the work for the next task, if a record waits."""
        return self.handle() if not self.has_ended and self._take() else None

    def _take(self) -> bool:
        """Finish the worker's record, and take another one without waiting."""
        worker = self._worker
        try:
            taken = self._member.try_step(worker.ident, worker.delivery, -1)
        except BaseException:  # no failure of the handler; the thread repeats the call
            return False
        if isinstance(taken, int):
            self.has_ended = taken == EVENT_END
            return False
        worker.record = taken
        worker.delivery = taken._delivery
        return True
