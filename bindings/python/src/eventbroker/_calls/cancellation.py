"""Lets a call that has taken effect return its result, although its task was cancelled.

The cancellation is postponed to the task's next await. To the program, it looks as if it had come
just after the call. asyncio.timeout takes its cancellation back if its block ends before that.
"""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any

from eventbroker._native.lazy import asyncio

from .wait import this_thread

if TYPE_CHECKING:
    from collections.abc import Callable

# A task, its cancelling() at its first request, and the cancelled tasks that await it.
type _Cancelled = tuple[Any, int, list[_Cancelled]]

_BY_ANYIO = ("Cancelled via cancel scope ", "Cancelled by cancel scope ")  # as anyio itself tests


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


def create_future(on_cancel: Callable[[], object] | None) -> asyncio.Future[None]:
    """Return a future of the running loop. If it is cancelled, it calls on_cancel at once."""
    if on_cancel is None:
        return asyncio.get_running_loop().create_future()
    future: asyncio.Future[None] = with_on_cancel(asyncio.Future)(on_cancel)
    return future


@cache
def cancellable_future() -> Callable[..., Any]:
    """Return a subclass of Future that makes a Cancellation only if it is cancelled.

    It is quicker than create_future. Set its attribute task to the task that awaits it.
    """

    class Cancellable(asyncio.Future):  # type: ignore[type-arg]
        task: object = None
        cancellation: Cancellation | None = None

        def cancel(self, msg: Any = None) -> Any:
            self.cancellation = self.cancellation or Cancellation(self.task)
            self.cancellation.on_cancel()
            return super().cancel(msg)

    return Cancellable


async def acquire(limit: asyncio.Semaphore, on_cancel: Callable[[], object]) -> None:
    """Acquire the semaphore. If the wait is cancelled, call on_cancel at once."""
    if not limit.locked():
        await limit.acquire()
        return
    acquiring = with_on_cancel(asyncio.Task)(on_cancel, limit.acquire())
    try:
        await acquiring
    except asyncio.CancelledError:
        if not acquiring.cancelled():
            limit.release()
        raise


def wake(future: asyncio.Future[None]) -> None:
    """Resume the task that waits for the future, unless it was cancelled."""
    if not future.done():
        future.set_result(None)


class Cancellation:
    """The requests to cancel the current task during one call."""

    def __init__(self, task: object = None) -> None:
        """Begin without a request. The default is the current task."""
        self._task: Any = task or asyncio.current_task()
        self._requests = 0
        self._counts: dict[Any, int] = {}  # task => its cancelling() at its first request
        self._cancelled: list[_Cancelled] = []  # this task, as of the last request

    def on_cancel(self) -> None:
        """Record a request while it is made, and the tasks that have passed it on to this task.

        A task that awaits another task leaves its cancellation to that task. It would never be
        cancelled if that task ended with the result of the call.
        """
        self._requests += 1
        self._cancelled = self._find_cancelled([self._task])

    def _find_cancelled(self, tasks: list[Any]) -> list[_Cancelled]:
        return [
            (
                task,
                self._counts.setdefault(task, task.cancelling()),
                self._find_cancelled(_find_awaiting_tasks(task)),
            )
            for task in tasks
            if task.cancelling()
        ]

    def postpone(self, error: asyncio.CancelledError) -> None:
        """Arrange for the error to come at the next await."""
        this_thread.budget.spend()  # so that the next call yields before it has an effect
        if str(error).startswith(_BY_ANYIO) and self._requests <= 1:
            return  # anyio cancels each further wait itself, and respects its shields
        cancelled = self._cancelled or [(self._task, self._task.cancelling(), [])]
        self._task.get_loop().call_soon(_cancel_again, cancelled, error.args[:1])


def _find_awaiting_tasks(task: Any) -> list[Any]:
    """Return the tasks that await this task. asyncio has no public way to ask."""
    owners = (getattr(call, "__self__", None) for call, _ in getattr(task, "_callbacks", ()) or ())
    return [one for one in owners if getattr(one, "_fut_waiter", None) is task]


def _cancel_again(cancelled: list[_Cancelled], message: tuple[object, ...]) -> None:
    """Cancel each task unless its request was taken back. If it has ended, cancel its awaiters."""
    for task, count, awaiting in cancelled:
        if not task.done() and task.cancelling() >= count:
            task.uncancel()  # it is the same request; first, because cancel may call on_cancel
            task.cancel(*message)
        elif task.done() and awaiting:  # they first get the result
            task.get_loop().call_soon(_cancel_again, awaiting, message)
