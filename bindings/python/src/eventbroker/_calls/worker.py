"""Worker: a thread or task of a service, or the supervisor of a loop."""

from __future__ import annotations

import sys
import threading
from contextlib import suppress
from contextvars import Context, ContextVar, copy_context
from typing import TYPE_CHECKING, Any

from . import coroutines
from .thread import Thread

if TYPE_CHECKING:
    from asyncio import Task
    from collections.abc import Callable
    from weakref import ref

threads: dict[threading.Thread, ThreadWorker] = {}  # until they end
exiting = threading.Event()  # set when the exit of the interpreter begins to stop the threads

current: ContextVar[tuple[Worker, int | None] | None] = ContextVar("worker", default=None)
"""The worker that has called this code, and for a task also the delivery. Tasks and threads that a
handler starts inherit it."""

loops: ContextVar[tuple[ref[Any], ...]] = ContextVar("loops", default=())
"""The slots of this task's loops over consume. Tasks that their bodies start inherit them."""


class Worker:
    """What a thread or task is doing."""

    def __init__(self, service: int) -> None:
        """Begin without a record."""
        self.service = service  # the handle
        self.ident = id(self)  # by which the library knows who holds a record (SV-14)
        self.has_ended = False
        self.delivery = 0  # of the record; 0 before the first one, or CALLBACK_THREAD
        self.record: Any = None  # the last HeldRecord or Batch that the handler got
        self.tasks: list[Task[Any]] = []  # at most one; pop is atomic, so it is cancelled once

    def cancel(self) -> None:
        """Cancel the task of an async handler, from any thread."""
        with suppress(IndexError, RuntimeError):  # there is no task, or its loop is closed
            task = self.tasks.pop()
            task.get_loop().call_soon_threadsafe(task.cancel)


class ThreadWorker(Worker):
    """A worker that is a thread."""

    def __init__(self, service: int, stop: Callable[[float], object], overdue: set[int]) -> None:
        """Begin without a thread."""
        super().__init__(service)
        self.stop = stop  # ends the service or loop at the exit; it gets the seconds that are left
        self.overdue = overdue  # the deliveries of the service's overdue handlers

    def start(self, work: Callable[[ThreadWorker], object]) -> None:
        """Call work on a new thread."""

        def run() -> None:
            self.ident = threading.get_ident()
            try:
                work(self)
            finally:
                self.has_ended = True
                threads.pop(thread, None)

        thread = Thread(target=run, name="eventbroker-service", daemon=True)
        threads[thread] = self
        try:
            thread.start()
        except RuntimeError:
            del threads[thread]
            raise


def current_worker() -> Worker | None:
    """Return the worker that runs this code."""
    if (found := current.get()) is None:
        return None
    worker, delivery = found
    if delivery is None:  # other threads may have a copy of its context
        is_worker = threading.current_thread() in threads or coroutines.is_inside()
    else:  # a task that the handler has started may outlive it
        is_worker = worker.delivery == delivery and not worker.has_ended
    return worker if is_worker else None


def copy_for_thread(context: Context | None = None, worker: ThreadWorker | None = None) -> Context:
    """Copy a context, by default the caller's, for the handlers that another thread calls."""
    copy = Context()
    for variable, value in (copy_context() if context is None else context).items():
        if not _belongs_to_thread(variable, value):
            copy.run(variable.set, value)
    copy.run(current.set, (worker, None) if worker else None)
    return copy


def _belongs_to_thread(variable: ContextVar[Any], value: object) -> bool:
    """Return whether the variable describes the running task or holds a decimal context."""
    if variable in (coroutines.calling, loops):
        return True
    if variable.name == "current_async_library_cvar":  # sniffio
        return True
    return isinstance(value, getattr(sys.modules.get("decimal"), "Context", ()))
