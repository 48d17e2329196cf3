"""Lets the main thread sleep until the library has something for it, or until a signal comes.

A thread in the library runs no signal handlers, so the main thread waits there in slices. Each
slice wakes several threads, and would be most of what an idle worker costs. So after a slice
without a result, the main thread sleeps here, while a poller of the library waits in its place.

The poller writes to a pipe, which is also Python's wakeup descriptor during the sleep. A lock would
not do, because it ignores interrupt_main and the signals that the system gives to other threads.
"""

from __future__ import annotations

import os
import select
import signal
import sys
import threading
from ctypes import byref, c_uint64
from functools import partial
from time import monotonic
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_NO_DESCRIPTOR
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.system import system

from .thread import Thread
from .wait import SLICE, slices

if TYPE_CHECKING:
    from collections.abc import Callable


_LONGEST = 3_600_000  # ms: of one sleep
_LONG_SLICE = 1000  # ms: how late the sleep notices an exception that another thread sets for it
_PIPE_SIZE = 65536  # bytes
_NO_WAKEUP = -1

# The ends for reading and writing, from the first sleep on. They stay open, because Python would
# write to an unrelated file if an exception or a signal handler left a closed wakeup descriptor.
_pipe: list[int] = []

_set_wakeup = partial(signal.set_wakeup_fd, warn_on_full_buffer=False)


def sleep_until_ready(handle: int, end: float, is_due: Callable[[], bool] = bool) -> None:
    """Sleep until a call for the handle need not wait, or one slice before the end.

    It may return earlier, and does so at once on other threads. So call it between two slices.

    Args:
        handle: anything that eb_event_poller_watch takes.
        end: a result of to_deadline.
        is_due: returns whether a signal handler has left work for the caller.
    """
    milliseconds = int(min(1000 * (end - monotonic()) - SLICE, _LONGEST))
    if milliseconds < SLICE or threading.get_ident() != threading.main_thread().ident:
        return
    if find_greenlet_package() or sys.is_finalizing():
        return
    if not _sleep_at_pipe(handle, milliseconds, is_due):
        _sleep_beside_thread(handle, milliseconds, is_due)


def _sleep_at_pipe(handle: int, milliseconds: int, is_due: Callable[[], bool]) -> bool:
    """Sleep in long slices. Return False if the wakeup descriptor is not available."""

    def sleep(_: int) -> None:
        descriptors = select.poll()  # type: ignore[attr-defined,unused-ignore]
        descriptors.register(reader)
        # The handlers of earlier signals run before is_due, and later signals write to the pipe.
        for wait in slices(milliseconds / 1000, _LONG_SLICE):
            if is_due() or _attempt(descriptors.poll, wait) != []:
                return

    if not _open_pipe():
        return False
    reader, writer = _pipe
    earlier: list[int] = []
    try:
        # map and extend are in C, so no signal handler can raise before the result is stored.
        _attempt(earlier.extend, map(_set_wakeup, [writer]))
        if not earlier:  # a subinterpreter has no wakeup descriptor
            _close_pipe()
        # Otherwise an event loop has it, or the sleep that a handler interrupts.
        if is_available := earlier == [_NO_WAKEUP]:
            _watch(handle, writer, sleep)
        _give_back_wakeup(writer, earlier)
    except BaseException:  # not finally: a signal handler may raise in the middle of the clean-up
        _give_back_wakeup(writer, earlier)
        raise
    return is_available


def _give_back_wakeup(writer: int, earlier: list[int]) -> None:
    """Undo what _sleep_at_pipe has done, unless an outer sleep will. It can be repeated."""
    if earlier and earlier[0] != writer:
        _restore_wakeup(writer, earlier[0])
        _empty_pipe(earlier[0])


def _sleep_beside_thread(handle: int, milliseconds: int, is_due: Callable[[], bool]) -> None:
    """Let a thread wait for the poller. The slices remain, but they do not call the library."""

    def sleep(poller: int) -> None:
        wait = partial(abi.event_poller_wait, poller, milliseconds)
        thread = Thread(target=wait, name="eventbroker-poller")
        try:
            thread.daemon = True
            thread.start()
        except RuntimeError:  # the system or the interpreter refuses the thread
            return
        threads.append(thread)
        while thread.is_alive() and not is_due():
            thread.join(SLICE / 1000)

    threads: list[Thread] = []
    try:
        _watch(handle, EVENT_NO_DESCRIPTOR, sleep)
    finally:
        for thread in threads:  # it ends with the poller, and must not outlive the interpreter
            thread.join()


def _watch(handle: int, descriptor: int, sleep: Callable[[int], object]) -> None:
    """Call sleep with a new poller that watches the handle. The next slice reports errors."""
    poller = c_uint64()
    try:
        abi.event_poller(descriptor, byref(poller))
        if abi.event_poller_watch(poller, handle) == 0:
            sleep(poller.value)
        abi.event_poller_close(poller)  # otherwise it would be woken in place of another worker
    except BaseException:  # not finally: a signal handler may raise just before the close
        abi.event_poller_close(poller)
        raise


def _open_pipe() -> bool:
    """Open the pipe at the first call, and return whether it is open."""
    if not _pipe and hasattr(select, "poll") and (ends := _attempt(os.pipe)):
        for end in ends:
            os.set_blocking(end, False)  # type: ignore[attr-defined,unused-ignore]
        _pipe[:] = ends
    return bool(_pipe)


def _empty_pipe(wakeup: int) -> None:
    """Empty the pipe. The program's wakeup descriptor gets the signals that it has missed."""
    if _pipe and (missed := _attempt(os.read, _pipe[0], _PIPE_SIZE)) and wakeup != _NO_WAKEUP:
        _attempt(os.write, wakeup, missed)


def _close_pipe() -> None:
    ends = _pipe.copy()
    _pipe.clear()
    for end in ends:
        os.close(end)


def _restore_wakeup(writer: int, earlier: int) -> None:
    """Replace the pipe by the earlier wakeup descriptor, unless the program has set another one."""
    if (current := _attempt(_set_wakeup, earlier)) not in (writer, None):
        _attempt(_set_wakeup, current)


def _attempt[T](function: Callable[..., T], *arguments: Any) -> T | None:
    """Return the result of a function in C, or None if the system refuses the call."""
    try:
        return function(*arguments)
    except (OSError, ValueError) as error:
        if error.__traceback__ and error.__traceback__.tb_next:  # from a signal handler
            raise
        if not error.args:  # from another thread, which can only name a class
            raise
        return None


def _leave_pipe_to_parent() -> None:
    if _pipe:
        _restore_wakeup(_pipe[1], _NO_WAKEUP)
        _close_pipe()


system.after_fork(_leave_pipe_to_parent)
