"""Lets a call that has taken effect return its result, although its task was cancelled.

The cancellation is postponed to the task's next await. To the program, it looks as if it had come
just after the call. asyncio.timeout takes its cancellation back if its block ends before that.
"""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any

from eventbroker._native.lazy import asyncio

from .wait import is_in_package, this_thread

if TYPE_CHECKING:
    from collections.abc import Callable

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


def wake(future: asyncio.Future[None]) -> None:
    """Resume the task that waits for the future, unless it was cancelled."""
    if not future.done():
        future.set_result(None)


class Cancellation:
    """The requests to cancel the current task during one call."""

    def __init__(self) -> None:
        """Begin without a request."""
        self._task: Any = asyncio.current_task()
        self._requests = 0
        self._counts: dict[Any, int] = {}  # task => its cancelling() at its first request
        self._is_awaited = False  # by another task, at a request

    def note(self) -> None:
        """Note a request while it is made, and the tasks that have passed it on to this task.

        A task that awaits another task leaves its cancellation to that task. It would never be
        cancelled if that task ended with the result of the call.
        """
        self._requests += 1
        task = self._task
        self._is_awaited = _find_awaiting_task(task) is not None
        while hasattr(task, "cancelling") and task.cancelling():
            self._counts.setdefault(task, task.cancelling())
            task = _find_awaiting_task(task)

    def postpone(self, error: asyncio.CancelledError) -> bool:
        """Arrange for the error to come at the next await. Return False if it must be raised now.

        Python 3.10 cannot tell whether a cancellation was taken back. So there, the call must be
        the whole task, as in asyncio.wait_for, and no task may have passed on its cancellation.
        """
        this_thread.budget.spend()  # so that the next call yields before it has an effect
        if str(error).startswith(_BY_ANYIO) and self._requests <= 1:
            return True  # anyio cancels each further wait itself, and respects its shields
        if not hasattr(self._task, "cancelling"):
            frame = self._task and getattr(self._task.get_coro(), "cr_frame", None)
            return frame is not None and is_in_package(frame) and not self._is_awaited
        counts = self._counts or {self._task: self._task.cancelling()}
        self._task.get_loop().call_soon(_cancel_again, [*counts.items()], error.args[:1])
        return True


def _find_awaiting_task(task: Any) -> object:
    """Return a task that awaits this task, or None. asyncio has no public way to ask."""
    owners = (getattr(call, "__self__", None) for call, _ in getattr(task, "_callbacks", ()) or ())
    return next((one for one in owners if getattr(one, "_fut_waiter", None) is task), None)


def _cancel_again(counts: list[tuple[Any, int]], message: tuple[object, ...]) -> None:
    """Cancel the first task that has not ended, unless its request was taken back."""
    (task, count), *awaiting = counts
    if not task.done() and task.cancelling() >= count:
        task.cancel(*message)
        task.uncancel()  # it is the same request
    elif task.done() and awaiting:  # the next task first gets the result
        task.get_loop().call_soon(_cancel_again, awaiting, message)
