"""Makes the forms of methods that can be awaited, such as acreate for create."""

from __future__ import annotations

from contextvars import copy_context
from functools import partial, wraps
from typing import TYPE_CHECKING, Any, Concatenate, ParamSpec, Protocol, TypeVar

from eventbroker._native.error import TimedOutError
from eventbroker._native.system import monotonic

from .background_call import arun
from .poller import Poller
from .wait import this_thread, to_deadline

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Coroutine

    from eventbroker._values.argument import Duration


class _Target(Protocol):
    def _may_wait(self) -> bool: ...


_Self = TypeVar("_Self", bound=_Target)
_T = TypeVar("_T")
_P = ParamSpec("_P")

_MARKS = ("Low-level", "For operators")  # begin the docstrings of methods that few programs need


def awaitable(
    method: Callable[Concatenate[_Self, _P], _T],
    make_call: Callable[[Any, partial[Any]], Awaitable[Any]] | None = None,
) -> Callable[Concatenate[_Self, _P], Coroutine[Any, Any, _T]]:
    """Return the form for asyncio of a method that takes no records.

    make_call replaces acall.
    """
    name = method.__name__
    run: Callable[[Any, partial[Any]], Awaitable[_T]] = make_call or acall

    @wraps(method)
    async def call(self: _Self, /, *arguments: _P.args, **options: _P.kwargs) -> _T:
        return await run(self, partial(getattr(self, name), *arguments, **options))

    call.__name__ = f"a{name}"
    call.__qualname__ = f"{method.__qualname__.removesuffix(name)}a{name}"
    mark = (method.__doc__ or "").partition(":")[0]
    verb = f"{mark}: do" if mark in _MARKS else "Do"
    call.__doc__ = f"{verb} the same as {name} for asyncio: other tasks run while this one waits."
    return call


async def acall(
    target: _Target, work: Callable[[], _T], undo: Callable[[_T], object] | None = None
) -> _T:
    """Return work(). If the task is cancelled, undo gives back the records that it has taken."""
    if target._may_wait():
        return await acall_in_executor(target, work, undo)
    await this_thread.budget.before_call()
    return work()


async def acall_in_executor(
    _: _Target, work: Callable[[], _T], undo: Callable[[_T], object] | None = None
) -> _T:
    """Do the same as acall for work that waits even if the broker is in memory."""
    in_context: Callable[[], _T] = partial(copy_context().run, work)
    return await arun(in_context, undo, Poller.of_running_loop().calls)


async def wait_in_slices(wait: Callable[[float], _T], timeout: Duration | None, longest: int) -> _T:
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
