"""Makes the forms of methods that can be awaited, such as acreate for create."""

from __future__ import annotations

from contextvars import copy_context
from functools import partial, wraps
from time import monotonic
from typing import TYPE_CHECKING, Any, Concatenate, Protocol

from eventbroker._native.error import TimedOutError

from .background_call import arun
from .poller import Poller
from .wait import this_thread, to_deadline

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Coroutine

    from eventbroker._values.argument import Duration


class _Target(Protocol):
    def _may_wait(self) -> bool: ...


_MARKS = ("Low-level", "For operators")  # begin the docstrings of methods that few programs need


def awaitable[S: _Target, **P, T](
    method: Callable[Concatenate[S, P], T],
    make_call: Callable[[Any, partial[Any]], Awaitable[Any]] | None = None,
) -> Callable[Concatenate[S, P], Coroutine[Any, Any, T]]:
    """Return the form for asyncio of a method that takes no records.

    make_call replaces acall.
    """
    name = method.__name__
    run: Callable[[Any, partial[Any]], Awaitable[T]] = make_call or acall

    @wraps(method)
    async def call(self: S, /, *arguments: P.args, **options: P.kwargs) -> T:
        return await run(self, partial(getattr(self, name), *arguments, **options))

    call.__name__ = f"a{name}"
    call.__qualname__ = f"{method.__qualname__.removesuffix(name)}a{name}"
    mark = (method.__doc__ or "").partition(":")[0]
    verb = f"{mark}: do" if mark in _MARKS else "Do"
    call.__doc__ = f"{verb} the same as {name} for asyncio: other tasks run while this one waits."
    return call


async def acall[T](
    target: _Target, work: Callable[[], T], undo: Callable[[T], object] | None = None
) -> T:
    """Return work(). If the task is cancelled, undo gives back the records that it has taken."""
    if target._may_wait():
        return await acall_in_executor(target, work, undo)
    await this_thread.budget.before_call()
    return work()


async def acall_in_executor[T](
    _: _Target, work: Callable[[], T], undo: Callable[[T], object] | None = None
) -> T:
    """Do the same as acall for work that waits even if the broker is in memory."""
    in_context: Callable[[], T] = partial(copy_context().run, work)
    return await arun(in_context, undo, Poller.of_running_loop().calls)


async def wait_in_slices[T](
    wait: Callable[[float], T], timeout: Duration | None, longest: int
) -> T:
    """Return wait(timeout), which may raise TimedOutError.

    An executor thread waits at most longest ms at a time, so it ends soon after a cancellation.
    """
    end = to_deadline(timeout)
    while True:
        left = max(0, end - monotonic())
        try:
            return await arun(partial(wait, min(left, longest / 1000)))
        except TimedOutError:
            if left <= longest / 1000 or monotonic() > end:
                raise
