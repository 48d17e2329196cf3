"""Runs the `async def` handlers of serve and PubSub, while the thread that has called them waits.

A handler runs in the program's event loop, if it has one; see user_loop. All others share one loop
of the package, so they can share connections and sessions. That loop's thread is a daemon, so that
a coroutine that hangs does not keep the process alive.
"""

from __future__ import annotations

import threading
from contextlib import suppress
from contextvars import ContextVar
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Any, NamedTuple
from weakref import ref

from eventbroker._native.error import report
from eventbroker._native.greenlets import require_threads
from eventbroker._native.lazy import asyncio, inspect
from eventbroker._native.system import system

from .thread import Thread
from .user_loop import HandlerLoops, UserLoop

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

type Admit = Callable[[asyncio.Task[Any]], bool]
type Follow = Callable[[], Awaitable[Any] | None]

calling: ContextVar[_Turn | None] = ContextVar("calling", default=None)
"""The call of a handler for which the caller works. The tasks that a handler starts inherit it."""

_COLLECTIONS = (list, tuple, set, dict)
_POLL = 0.1  # s: how soon a waiting thread notices that the program's loop has ended


class Place(NamedTuple):
    """Where the coroutines of a handler run."""

    loops: HandlerLoops
    own: UserLoop | None
    """The loop that has subscribed the handler."""


class CutOffError(Exception):
    """A handler in the program's loop could not finish, and that is no fault of the handler."""


class _Turn:
    """One call of a handler. A _Call can have several."""

    def __init__(self, call: _Call) -> None:
        self.call = ref(call)  # weak, because the call refers to the task that has this object
        self.has_ended = False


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


def find_user_loop() -> UserLoop | None:
    """Return the event loop of this thread, unless it is the package's."""
    return None if is_loop_thread() else UserLoop.of_caller()


def _find_call() -> _Call | None:
    """Return the call of run whose handler the caller works for, unless that has returned."""
    turn = calling.get()
    return None if turn is None or turn.has_ended else turn.call()


def is_inside() -> bool:
    """Return whether the caller must not wait for handlers, because it works for an async one.

    A task that has outlived its handler may wait, unless that would block the package's loop.
    """
    return (turn := calling.get()) is not None and (not turn.has_ended or is_loop_thread())


def find_calling_loops() -> HandlerLoops | None:
    """Return the loops of the service or PubSub whose async handler the caller works for."""
    call = _find_call()
    return None if call is None else call.loops


def post_to_waiting_thread(work: Callable[[], object]) -> bool:
    """Let the thread that waits in run for the caller do the work. Return False if none waits."""
    call = _find_call()
    return call is not None and call.post(work)


def end(timeout: float) -> None:
    """End the thread if it has no tasks: a subinterpreter cannot end before its threads."""
    if _thread is not None and _thread.is_alive() and not asyncio.all_tasks(_thread.loop):
        _thread.ending = True
        _thread.loop.call_soon_threadsafe(_thread.loop.stop)
        _thread.join(timeout)


def run[T](
    awaitable: Awaitable[T],
    place: Place | None,
    admit: Admit | None = None,
    follow: Follow | None = None,
) -> T:
    """Run what a handler has returned, and return its result or raise its exception.

    An exception in the waiting thread, such as Ctrl-C, cancels the coroutine. admit gets its
    task just before the first step. If it returns False, the coroutine is cancelled unstarted.
    If the result is None, follow may return further work, which then runs in the same way.

    Raises:
        CutOffError: the program's loop has ended, or other code has cancelled the task there.
    """
    loops, own = place or (HandlerLoops(), None)
    call = _Call(awaitable, loops, loops.register(own), admit, follow)
    if not call.run():  # the program's loop has ended
        call = _Call(awaitable, loops, None, admit, follow)
        call.run()
    result, error = call.tasks.pop().result()
    try:
        if error is not None:
            raise error
    finally:
        del error  # it would form a cycle with its traceback, and keep the handler alive
    return result  # type: ignore[no-any-return]


class _Call:
    """One run in one event loop.

    Its part in the loop is no task, because a handler that awaits all other tasks would wait for
    it forever.
    """

    def __init__(
        self,
        work: Awaitable[Any],
        loops: HandlerLoops,
        home: UserLoop | None,
        admit: Admit | None,
        follow: Follow | None,
    ) -> None:
        self._work = work
        self.loops = loops
        self._home = home
        self._admit = admit
        self._follow = follow
        self.tasks: list[asyncio.Task[Any]] = []  # the last one
        self._inbox: SimpleQueue[Callable[[], object] | None] = SimpleQueue()  # None is the end
        self._lock = threading.RLock()  # guards the next two fields
        self._has_begun = False
        self.has_ended = False

    def run(self) -> bool:
        """Wait until the work has ended. Return False if the loop has ended before it began."""
        try:
            loop = _get_loop() if self._home is None else self.loops.find(self._home)
        except BaseException:
            discard(self._work)
            raise
        if loop is None:
            return False
        try:
            if self._home is None:
                self.loops.has_used_package_loop = True
            else:
                self.loops.calls[self] = self._home
            _call_soon(loop, self._start, self._work)
            is_finished = self._wait()
        except BaseException:
            _call_soon(loop, self._cancel)
            self._wait()
            raise
        if not is_finished and not self._has_begun:
            return False
        if not is_finished:
            _call_soon(loop, self._cancel)
            if loop.is_closed():
                self._discard_unstarted()
            raise CutOffError
        if self._home and (
            not self.tasks or (self.tasks[0].cancelled() and self.tasks[0].cancelling())
        ):
            raise CutOffError  # asyncio.run cancels all tasks at its end
        return True

    def cancel(self) -> None:
        """Cancel the work in the program's loop, from any thread."""
        if loop := self.loops.find(self._home):
            _call_soon(loop, self._cancel)

    def post(self, work: Callable[[], object]) -> bool:
        """Let the waiting thread do the work. Return False if it waits no longer."""
        with self._lock:
            if not self.has_ended:
                self._inbox.put(work)
            return not self.has_ended

    def _wait(self) -> bool:
        """Return True when the work has ended, or False if its loop has. Ctrl-C ends the wait."""
        is_finished = True
        while True:
            try:
                work = self._inbox.get(timeout=_POLL if self._home else system.LOCK_SLICE)
            except Empty:
                if self._home and self.loops.find(self._home) is None:
                    is_finished = not self._end()
                continue
            if work is None:
                return is_finished
            work()

    def _end(self) -> bool:
        """End the wait, and return False if it had ended before."""
        with self._lock:
            is_first, self.has_ended = not self.has_ended, True
            self.loops.calls.pop(self, None)
            self._inbox.put(None)
        return is_first

    def _start(self, work: Awaitable[Any]) -> None:
        with self._lock:
            if self.has_ended:
                return
            self._has_begun = True
        self._work = work
        self.tasks[:] = [asyncio.create_task(_protect(work, self._admit, self))]
        self.tasks[0].add_done_callback(self._continue_after)

    def _discard_unstarted(self) -> None:
        """Discard the work if its task is from the last turn of a loop that is closed."""
        for task in self.tasks:
            outer = task.get_coro()
            if inspect.iscoroutine(outer) and inspect.getcoroutinestate(outer) == "CORO_CREATED":
                discard(outer)
                discard(self._work)

    def _cancel(self) -> None:
        self._follow = None
        if not self._has_begun:  # the exception came before _start was scheduled
            discard(self._work)
        elif self.tasks and self.tasks[0].cancel():
            return
        self._end()  # the exception may have come after the first get

    def _continue_after(self, task: asyncio.Task[Any]) -> None:
        if task.cancelled():  # perhaps before its first step
            discard(self._work)
        follow = self._follow if _has_returned_none(task) and not self.has_ended else None
        if follow and (more := follow()) is not None:
            self._start(more)
        else:
            self._end()


def _call_soon(
    loop: asyncio.AbstractEventLoop, work: Callable[..., object], *given: object
) -> None:
    with suppress(RuntimeError):  # the loop is closed, which the wait notices
        loop.call_soon_threadsafe(work, *given)


def _has_returned_none(task: asyncio.Task[Any]) -> bool:
    if task.cancelled() or task.exception() is not None:
        return False
    result, error = task.result()
    return result is None and error is None


def discard(awaitable: Awaitable[object]) -> None:
    """Prevent the warning that a coroutine was never awaited."""
    if inspect.iscoroutine(awaitable):
        awaitable.close()


def _is_admitted(admit: Admit) -> bool:
    """Keep the task out of the frame of _protect, where it would form a cycle with an exception."""
    task = asyncio.current_task()
    return task is None or admit(task)


async def _protect[T](
    awaitable: Awaitable[T], admit: Admit | None, call: _Call
) -> tuple[T | None, BaseException | None]:
    """Return the result or the exception. SystemExit would otherwise end the event loop."""
    if admit and not _is_admitted(admit):
        if asyncio.isfuture(awaitable):  # it has begun elsewhere
            awaitable.cancel()
        raise asyncio.CancelledError
    turn = _Turn(call)
    calling.set(turn)
    result = None
    try:
        result = await awaitable
    except (Exception, SystemExit, KeyboardInterrupt) as error:
        return None, error
    finally:
        # The work in a result, such as a task that the handler has started, is a part of its call.
        kind = type(result)  # no code of the result may run
        turn.has_ended = kind not in _COLLECTIONS and not issubclass(kind, asyncio.Future)
    return result, None
