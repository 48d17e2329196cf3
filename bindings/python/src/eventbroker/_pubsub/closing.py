"""The first step of closing a PubSub: its handlers get the messages that wait (PS-22)."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from eventbroker._calls import coroutines
from eventbroker._calls.user_loop import blocking, blocking_error
from eventbroker._calls.wait import slices
from eventbroker._calls.worker import exiting
from eventbroker._native import abi
from eventbroker._native.constants import FORKED, TIMED_OUT
from eventbroker._native.ffi import check

from .receiver import walk

if TYPE_CHECKING:
    from .handlers import Handlers


def check_may_finish(handlers: Handlers) -> None:
    """Raise RuntimeError if finish_work would block the event loop of async handlers."""
    if handlers.loops.need_caller() and not coroutines.is_inside():
        raise blocking_error("close", "use `async with`, or await aclose()")


def finish_work(handlers: Handlers) -> None:
    """Wait for the broker's threads, or call the handlers on this thread."""
    # The library only knows handlers on their own threads.
    is_inside = coroutines.is_inside()
    if exiting.is_set() or coroutines.find_calling_loops() is handlers.loops:
        return
    with blocking():
        for wait in slices(None):
            limit = 0 if is_inside else wait
            status, _ = walk(partial(abi.pubsub_finish, handlers.broker, limit), handlers)
            if status in (0, FORKED) or (status == TIMED_OUT and is_inside):
                return
            if status != TIMED_OUT:
                check(status)
            check_may_finish(handlers)  # a function may have returned its first coroutine
