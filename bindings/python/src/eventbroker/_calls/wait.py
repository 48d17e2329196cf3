"""Calls that wait in the library."""

from __future__ import annotations

import sys
import threading
import time
import warnings
from math import ceil, inf
from time import monotonic
from typing import TYPE_CHECKING
from weakref import WeakSet

from eventbroker._native.constants import CONNECTED, EVENT_AGAIN, FILE
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import current_loop
from eventbroker._native.system import system
from eventbroker._values.argument import check_timeout

from .time_budget import TimeBudget

if TYPE_CHECKING:
    from asyncio import Task
    from collections.abc import Callable, Iterator
    from types import FrameType

    from eventbroker._values.argument import Duration


SLICE = 100  # ms: longest wait of a thread that must react to Ctrl-C

_FILE_SLICE = 250  # ms: longer, because each call reads the changes of other processes
_CLUSTER_SLICE = 1000  # ms: long, because each call is an entry in the log, made on another thread
_LONGEST = 3_600_000  # ms: of one call of the library
_PAUSE = 0.02  # s: how often a greenlet tries again
_BLOCKS = (
    "this call blocks the event loop, so the handlers of aserve cannot run while it waits: "
    "await its form for asyncio, such as asend or await_idle"
)


class _Thread(threading.local):
    def __init__(self) -> None:
        self.supervisors: WeakSet[Task[None]] = WeakSet()  # of the services of aserve
        self.budget = TimeBudget()  # an object of its own, whose attributes are read faster


this_thread = _Thread()


def to_deadline(timeout: Duration | None) -> float:
    """Return when the timeout is over, on the clock of monotonic.

    Raises the same exceptions as check_timeout().
    """
    seconds = check_timeout(timeout)
    return inf if seconds is None else monotonic() + seconds


def milliseconds_until(end: float) -> int:
    """Return how many milliseconds are left until a result of to_deadline, or -1 for no limit."""
    return -1 if end == inf else max(0, ceil(1000 * (end - monotonic())))


def get_slice(handle: int) -> int:
    """Return how many milliseconds a call with this handle may wait if its caller must react."""
    return SLICE if handle < CONNECTED else _FILE_SLICE if handle & FILE else _CLUSTER_SLICE


def slices(timeout: Duration | None, short: int = SLICE) -> Iterator[int]:
    """Return how many milliseconds each call of the library may wait, until the time is over.

    The main thread gets short times, so that Ctrl-C works. So does the thread of an event loop,
    which may turn out to block a handler. This is no generator, because Python ignores a Ctrl-C
    that comes while it closes a generator.

    With greenlets each call gets 0 ms, because a call that waits would stop them all. They run
    between the calls.
    """
    end = to_deadline(timeout)
    if find_greenlet_package():
        return iter(lambda: _pause(end - monotonic()), -1)
    is_main = threading.get_ident() == threading.main_thread().ident
    longest = short if is_main or current_loop() else _LONGEST
    return iter(lambda: max(0, ceil(min(1000 * (end - monotonic()), longest))), 0)


def _pause(left: float) -> int:
    """Let other greenlets run. Return 0, or -1 if no time is left."""
    if left <= 0:
        return -1
    time.sleep(min(left, _PAUSE))  # gevent and eventlet have replaced it
    return 0


def repeat[T](
    call: Callable[[int], T], short: int = SLICE, sleep: Callable[[], object] | None = None
) -> T:
    """Call the library with the time that it may wait, until the result is not EVENT_AGAIN.

    Between two calls it calls sleep; see sleep_until_ready.
    """
    waits = slices(None, short)
    while (result := call(next(waits))) == EVENT_AGAIN:
        if sleep is not None:
            sleep()
    return result


def call_and_wait(
    call: Callable[..., int],
    arguments: tuple[object, ...],
    timeout: Duration | None,
    timed_out: int,
) -> int:
    """Call the library until its status differs from timed_out, or the timeout is over.

    The call gets the arguments, and the time that it may wait.
    """
    waits = slices(timeout)  # first, because it checks the timeout
    status = call(*arguments, 0)
    for wait in waits:
        if status != timed_out:
            break
        if this_thread.supervisors:
            _warn_if_blocking()
        end = monotonic() + wait / 1000 - system.TICK
        status = call(*arguments, wait)
        if monotonic() < end:  # this thread may not wait, because it is in a handler
            break
    return status


def _warn_if_blocking() -> None:
    """Warn if the caller is about to block the event loop of a service that it may wait for."""
    loop = current_loop()
    if any(task.get_loop() is loop and not task.done() for task in this_thread.supervisors):
        level = 1
        frame = sys._getframe()
        while frame.f_back and is_in_package(frame):
            level = level + 1
            frame = frame.f_back
        warnings.warn(_BLOCKS, RuntimeWarning, stacklevel=level)


def is_in_package(frame: FrameType) -> bool:
    """Return whether the frame runs code of this package."""
    return str(frame.f_globals.get("__package__")).partition(".")[0] == "eventbroker"
