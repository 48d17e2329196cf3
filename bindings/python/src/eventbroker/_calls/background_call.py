"""BackgroundCall: a call to a cluster or a file that an executor thread makes.

A call to a cluster lasts until the cluster answers, and nothing interrupts it. So the main thread,
which must react to Ctrl-C, and event loops leave it to an executor thread: a daemon thread from the
pool in this module. If they stop waiting, the call goes on, and an undo function gives back what it
has taken.

For a file, only event loops need an executor thread, because there the library reacts to Ctrl-C.
They first try to send, take and acknowledge records with NO_WAIT.
"""

from __future__ import annotations

import sys
import threading
from contextlib import suppress
from functools import partial
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import CONNECTED, FILE
from eventbroker._native.ffi import error_of
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import asyncio
from eventbroker._native.system import system

from .cancellation import create_future, wake
from .thread import Thread
from .wait import SLICE

if TYPE_CHECKING:
    from collections.abc import Callable


_GRACE = 1.0  # s: how long cleaning up waits for a cluster
_MAX_IDLE = 64  # executor threads

_idle: list[SimpleQueue[BackgroundCall[Any]]] = []  # their inboxes; pop and append are atomic
system.after_fork(_idle.clear)


class BackgroundCall[T]:
    """A function that runs on an executor thread.

    concurrent.futures does not fit: the interpreter's exit waits for its threads, and Ctrl-C can
    leave its locks locked.
    """

    def __init__(self, work: Callable[[], T], on_done: Callable[[], None] | None = None) -> None:
        """Store the work; start runs it."""
        self._work = work
        self._on_done = on_done
        self._errors: list[BaseException] = []
        self._wake: SimpleQueue[None] = SimpleQueue()
        self.done = False

    def start(self) -> BackgroundCall[T]:
        """Give the work to an executor thread. If no thread can run, do it now."""
        if inbox := _find_executor():
            inbox.put(self)
        else:
            self._run()
        return self

    def _run(self) -> None:
        before = _thread.is_in_call
        _thread.is_in_call = True
        try:
            self._result = self._work()
        except BaseException as error:
            self._errors.append(error)
        del self._work  # it may refer to the owner of this call
        _thread.is_in_call = before
        self.done = True
        self._wake.put(None)
        if self._on_done:
            self._on_done()

    def wait_briefly(self) -> None:
        """Wait until the work is done, but not for the end of an outage."""
        with suppress(Empty):
            self._wake.get(timeout=_GRACE)

    def result(self) -> T:
        """Wait for the result, or raise the exception of the work. Call it only once."""
        while not self.done:
            with suppress(Empty):  # in slices, because another thread may receive the signal
                self._wake.get(timeout=SLICE / 1000)
        if self._errors:
            raise self._errors.pop()  # if it stayed, its traceback would form a cycle
        return self._result

    def abandon(self, undo: Callable[[T], object] | None) -> None:
        """Let an executor thread call undo with the result, unless the work fails."""
        if undo and (not self.done or hasattr(self, "_result")):
            BackgroundCall(lambda: undo(self.result())).start()


class _Thread(threading.local):
    is_in_call = False


_thread = _Thread()


def _find_executor() -> SimpleQueue[BackgroundCall[Any]] | None:
    """Return the inbox of an idle executor thread, or None if no thread can run."""
    if sys.is_finalizing() or find_greenlet_package():
        return None
    with suppress(IndexError):
        return _idle.pop()
    inbox: SimpleQueue[BackgroundCall[Any]] = SimpleQueue()
    try:
        Thread(target=_execute, args=[inbox], name="eventbroker-call", daemon=True).start()
    except RuntimeError:
        return None
    return inbox


def _execute(inbox: SimpleQueue[BackgroundCall[Any]]) -> None:
    inbox.get()._run()
    while len(_idle) < _MAX_IDLE:
        _idle.append(inbox)
        inbox.get()._run()


def needs_executor(handle: int = CONNECTED) -> bool:
    """Return whether this thread must leave calls with a connected handle to an executor thread."""
    if handle & FILE:
        return False
    return threading.get_ident() == threading.main_thread().ident and not _thread.is_in_call


def run[T](work: Callable[[], T], undo: Callable[[T], object] | None = None) -> T:
    """Return work(), which calls a cluster. Ctrl-C ends the wait."""
    if not needs_executor():
        return work()
    pending = BackgroundCall(work)
    try:
        return pending.start().result()
    except BaseException:
        pending.abandon(undo)
        raise


async def arun[T](
    work: Callable[[], T],
    undo: Callable[[T], object] | None = None,
    limit: asyncio.Semaphore | None = None,
    on_cancel: Callable[[], object] | None = None,
    is_acquired: bool = False,
) -> T:
    """Do the same as run for asyncio. The work holds the semaphore, also after a cancellation."""
    loop = asyncio.get_running_loop()
    done = create_future(on_cancel)

    def on_done() -> None:
        with suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(wake, done)
            if limit:
                loop.call_soon_threadsafe(limit.release)

    if limit and not is_acquired:
        await limit.acquire()
    pending = BackgroundCall(work, on_done).start()
    try:
        await done
    except BaseException:
        pending.abandon(undo)
        raise
    return pending.result()


async def await_briefly(future: asyncio.Future[None]) -> bool:
    """Wait until the future is done, but not for the end of an outage. Return whether it is."""
    await asyncio.wait([future], timeout=_GRACE)
    return future.done()


def call(function: Callable[..., int], *arguments: Any) -> int:
    """Return the result of a function of the library that takes a handle, or raise its error."""
    if arguments[0] >= CONNECTED and needs_executor(arguments[0]):
        return run(partial(call, function, *arguments))
    if (result := function(*arguments)) < -1:
        raise error_of(result)
    return result
