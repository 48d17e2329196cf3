"""The first step of closing a PubSub: its handlers get the messages that wait (PS-22)."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from eventbroker._calls import coroutines
from eventbroker._calls.user_loop import blocking
from eventbroker._calls.wait import SLICE, slices
from eventbroker._calls.worker import exiting
from eventbroker._native import abi
from eventbroker._native.constants import FORKED, TIMED_OUT
from eventbroker._native.ffi import check

from .receiver import walk

if TYPE_CHECKING:
    from .handlers import Handlers

INSTEAD_OF_CLOSE = "use `async with`, or await aclose()"


def finish_work(handlers: Handlers, caller: Handlers | None) -> None:
    """Wait for the broker's threads, or call the handlers on this thread.

    caller has the handler that closes, if there is any. The library does not know async handlers
    and loggers, so this repeats its rule: a handler waits only while no handler of the closing
    broker is closing, too.
    """
    closers = [] if caller is None else caller.closers
    try:
        closers.append(None)
        with blocking(handlers.loops):
            for wait in slices(None):
                if exiting.is_set() or (caller is not None and handlers.closers):
                    return
                if coroutines.is_loop_thread() and handlers.loops.needs_package_loop():
                    return
                begin = partial(abi.pubsub_finish, handlers.broker, min(wait, SLICE))
                status, _ = walk(begin, handlers)
                if status in (0, FORKED):
                    return
                if status != TIMED_OUT:
                    check(status)
                # A function may have returned its first coroutine.
                handlers.refuse_blocking("close", INSTEAD_OF_CLOSE)
    finally:
        del closers[-1:]
