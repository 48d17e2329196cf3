"""Runs the `async def` handlers of serve and PubSub, in one event loop for the whole package.

So these handlers can share connections and sessions. The thread that has called the handler
waits for its coroutine. The loop's thread is a daemon, so that a coroutine that hangs does not
keep the process alive.
"""

from __future__ import annotations

import threading
from contextvars import ContextVar
from functools import partial
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Any
from weakref import ref

from eventbroker._native.error import report
from eventbroker._native.greenlets import require_threads
from eventbroker._native.lazy import asyncio, inspect
from eventbroker._native.system import system

from .thread import Thread

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

type Admit = Callable[[asyncio.Task[Any]], bool]
type Follow = Callable[[], Awaitable[Any] | None]

inside: ContextVar[bool] = ContextVar("inside", default=False)
"""Whether the caller is a coroutine that run is running, or was started by one."""

calling: ContextVar[ref[_Call] | None] = ContextVar("calling", default=None)
"""The call of run for which the caller works."""


class _LoopThread(Thread):
    def __init__(self) -> None:
        super().__init__(name="eventbroker-asyncio", daemon=True)
        self._new_loop = asyncio.new_event_loop  # the caller imports asyncio
        self._outcome: SimpleQueue[BaseException | None] = SimpleQueue()  # of creating the loop
        self.ending = False

    def start(self) -> None:
        super().start()
        if error := self._outcome.get():
            raise error

    def run(self) -> None:
        # Created on the main thread, a loop of Windows would take over signal.set_wakeup_fd, and
        # Ctrl-C would no longer wake the program's own loop.
        try:
            self.loop = self._new_loop()
        except BaseException as error:
            self._outcome.put(error)
            return
        self._outcome.put(None)
        while not self.ending:
            self._run_until_exception()
        self.loop.close()

    def _run_until_exception(self) -> None:
        try:
            self.loop.run_forever()
        except BaseException as error:  # SystemExit in a task that a handler has started
            report(error)


_lock = threading.RLock()  # guards _thread; reentrant because signal handlers may run handlers
_thread: _LoopThread | None = None


def _get_loop() -> asyncio.AbstractEventLoop:
    """Return the event loop, and start its thread before the first use.

    Raises:
        RuntimeError: the caller is a coroutine in this loop, or there can be no thread for it.
    """
    global _thread  # noqa: PLW0603 - there is only one
    require_threads("async handlers need a thread", "use handlers that are not async")
    if is_loop_thread():
        raise RuntimeError("drain cannot call an async handler from inside another async handler")
    with _lock:
        if _thread is None:
            thread = _LoopThread()
            thread.start()
            _thread = thread
        return _thread.loop


def is_loop_thread() -> bool:
    """Return whether a wait of the caller would block the event loop."""
    return _thread is not None and threading.get_ident() == _thread.ident


def post_to_waiting_thread(work: Callable[[], object]) -> None:
    """Let the thread that waits in run for the caller do the work, if there is such a thread."""
    if (reference := calling.get()) and (call := reference()):
        call.inbox.put(work)


def end(timeout: float) -> None:
    """End the thread if it has no tasks: a subinterpreter cannot end before its threads."""
    if _thread is not None and _thread.is_alive() and not asyncio.all_tasks(_thread.loop):
        _thread.ending = True
        _thread.loop.call_soon_threadsafe(_thread.loop.stop)
        _thread.join(timeout)


def run[T](awaitable: Awaitable[T], admit: Admit | None = None, follow: Follow | None = None) -> T:
    """Run what a handler has returned, and return its result or raise its exception.

    An exception in the waiting thread, such as Ctrl-C, cancels the coroutine. admit gets its
    task just before the first step. If it returns False, the coroutine is cancelled unstarted.
    If the result is None, follow may return further work, which then runs in the same way.
    """
    try:
        loop = _get_loop()
    except BaseException:
        _discard(awaitable)
        raise
    call = _Call(admit, follow)
    try:
        loop.call_soon_threadsafe(call.start, awaitable)
        call.wait()
    except BaseException:
        loop.call_soon_threadsafe(call.cancel, awaitable)
        call.wait()
        raise
    result, error = call.tasks[0].result()
    if error is not None:
        raise error
    return result  # type: ignore[no-any-return]


class _Call:
    """The part of run that is in the event loop.

    It is no task, because a handler that awaits all other tasks would wait for it forever.
    """

    def __init__(self, admit: Admit | None, follow: Follow | None) -> None:
        self._admit = admit
        self._follow = follow
        self.tasks: list[asyncio.Task[Any]] = []  # the last one
        self.inbox: SimpleQueue[Callable[[], object] | None] = SimpleQueue()  # None is the end

    def wait(self) -> None:
        """Wait until the work has ended. Ctrl-C ends the wait."""
        while True:
            try:
                work = self.inbox.get(timeout=system.LOCK_SLICE)
            except Empty:
                continue
            if work is None:
                return
            work()

    def start(self, work: Awaitable[Any]) -> None:
        self.tasks[:] = [asyncio.create_task(_protect(work, self._admit, self))]
        self.tasks[0].add_done_callback(partial(self._continue_after, work))

    def cancel(self, work: Awaitable[Any]) -> None:
        self._follow = None
        if not self.tasks:  # the exception came before start was scheduled
            _discard(work)
        elif self.tasks[0].cancel():
            return
        self.inbox.put(None)  # the exception may have come after the first get

    def _continue_after(self, work: Awaitable[Any], task: asyncio.Task[Any]) -> None:
        if task.cancelled():  # perhaps before its first step
            _discard(work)
        if self._follow and _has_returned_none(task) and (more := self._follow()) is not None:
            self.start(more)
        else:
            self.inbox.put(None)


def _has_returned_none(task: asyncio.Task[Any]) -> bool:
    if task.cancelled() or task.exception() is not None:
        return False
    result, error = task.result()
    return result is None and error is None


def _discard(awaitable: Awaitable[object]) -> None:
    """Prevent the warning that a coroutine was never awaited."""
    if inspect.iscoroutine(awaitable):
        awaitable.close()


async def _protect[T](
    awaitable: Awaitable[T], admit: Admit | None, call: _Call
) -> tuple[T | None, BaseException | None]:
    """Return the result and no exception, or an exception that would end the event loop."""
    if admit and (task := asyncio.current_task()) and not admit(task):
        if asyncio.isfuture(awaitable):  # it has begun elsewhere
            awaitable.cancel()
        raise asyncio.CancelledError
    inside.set(True)
    calling.set(ref(call))  # weak, because the call refers to this task
    try:
        return await awaitable, None
    except (SystemExit, KeyboardInterrupt) as error:
        return None, error
