"""The threads on which a PubSub with lanes or a pool calls its handlers (PS-11).

Each thread waits for deliveries in the library. While it waits it holds no
reference to its PubSub, so that a forgotten broker can be collected. The threads
are daemons, so that a handler that hangs does not keep the process alive.
"""

from __future__ import annotations

import threading
import time
from functools import partial
from queue import SimpleQueue
from typing import TYPE_CHECKING

from eventbroker._calls import broker_log, coroutines
from eventbroker._calls.thread import Thread
from eventbroker._calls.user_loop import blocking
from eventbroker._calls.wait import SLICE
from eventbroker._native import abi, ffi
from eventbroker._native.constants import CLOSED, PUBSUB_ENDED, TIMED_OUT
from eventbroker._native.greenlets import require_threads

from .caller import ThreadCaller
from .handlers import of_broker
from .receiver import Receiver

if TYPE_CHECKING:
    import weakref

    from .handlers import Handlers

_WAIT = 3_600_000  # ms: the library wakes a thread when there is something to do
_LOGGER_WAIT = 10  # seconds; a thread that logs a failure may need a lock of the caller of close

open_pubsubs: set[int] = set()  # handles that the interpreter's exit closes


class WorkerThread(Thread):
    """A thread that receives deliveries and calls their handlers."""

    def __init__(self, broker: int, handlers: weakref.ref[Handlers]) -> None:
        """Create a thread without starting it.

        Raises:
            RuntimeError: the thread would be a greenlet.
        """
        require_threads(
            "lanes and pools need threads",
            'use dispatcher="synchronous" and call drain, or use EventBroker.serve',
        )
        super().__init__(name="eventbroker-pubsub", daemon=True)
        self.broker = broker
        self.caller = ThreadCaller()
        self._handlers = handlers
        self._lane = 0  # the worker, if this is the thread of a lane

    def _serve(self, worker: int) -> None:
        """Deliver until the thread has to end."""
        wait = partial(abi.pubsub_wait, worker, _WAIT)
        receiver = Receiver(self.caller, wait)
        try:
            while self._receive(receiver):
                pass
        finally:
            receiver.close()

    def _receive(self, receiver: Receiver) -> bool:
        """Wait for a message, and deliver it. Return False if the thread has to end."""
        status = receiver.receive()
        if status == 1:
            return self._deliver(receiver)
        if status in (PUBSUB_ENDED, CLOSED):
            self._free_ended()
        else:
            ffi.check(status)
        return status != CLOSED

    def _free_ended(self) -> None:
        if handlers := self._handlers():
            handlers.free_ended()

    def _deliver(self, receiver: Receiver) -> bool:
        """Call the handlers. Return False if the pool does not need this thread any more."""
        self.caller.busy = True
        if receiver.needs_thread:
            self._start_another()
        _, status = receiver.deliver(self._handlers, has_slept=True, lane=self._lane)
        if status < CLOSED:
            self.caller.report(ffi.error_of(status))
        return status != 0

    def _start_another(self) -> None:
        """Start another thread for the pool."""


class Lane(WorkerThread):
    """The thread of one subscription."""

    def __init__(self, broker: int, handlers: weakref.ref[Handlers]) -> None:
        """Create a thread that waits until its worker is put into self.worker."""
        super().__init__(broker, handlers)
        self.worker: SimpleQueue[int] = SimpleQueue()  # gets one handle, or 0 if subscribing failed

    def run(self) -> None:
        """Deliver until the subscription ends or the broker is closed."""
        worker = self._lane = self.worker.get()
        try:
            if worker:
                self._serve(worker)
        finally:
            abi.pubsub_end(worker)


class Pool:
    """The threads of a pool. They share one worker, which the last thread closes."""

    def __init__(self, broker: int, handlers: weakref.ref[Handlers], worker: int) -> None:
        """Begin without threads."""
        self.worker = worker
        self._broker = broker
        self._handlers = handlers
        self._lock = threading.Lock()  # guards the counters
        self._threads = 0
        self._missing = 0  # threads that the library asked for and that could not be started

    def start_thread(self) -> None:
        """Start a thread.

        Raises:
            RuntimeError: the operating system refuses another thread.
        """
        with self._lock:
            self._threads += 1
        try:
            _PoolThread(self._broker, self._handlers, self).start()
        except BaseException:
            self.remove_thread()
            raise

    def remove_thread(self) -> None:
        """Record that a thread ends."""
        with self._lock:
            self._threads -= 1
            if self._threads == 0:
                abi.pubsub_end(self.worker)

    def add_missing(self) -> None:
        """Record that a thread could not be started."""
        with self._lock:
            self._missing += 1

    def replace_missing(self) -> bool:
        """Return True if a thread that is not needed any more can replace a missing one."""
        with self._lock:
            replaces = self._missing > 0
            self._missing -= replaces
        return replaces


class _PoolThread(WorkerThread):
    def __init__(self, broker: int, handlers: weakref.ref[Handlers], pool: Pool) -> None:
        super().__init__(broker, handlers)
        self._pool = pool

    def run(self) -> None:
        """Deliver until the broker is closed or the pool does not need this thread any more."""
        try:
            self._serve(self._pool.worker)
        finally:
            self._pool.remove_thread()

    def _deliver(self, receiver: Receiver) -> bool:
        return super()._deliver(receiver) or self._pool.replace_missing()

    def _start_another(self) -> None:
        try:
            self._pool.start_thread()
        except RuntimeError as error:
            self._pool.add_missing()
            if "at interpreter shutdown" not in str(error):  # at the exit, no thread is needed
                self.caller.report(error)
        self.caller.busy = True


def begin_close(broker: int) -> int:
    """Close a broker without waiting for its handlers."""
    return int(abi.pubsub_close(broker, 0))


def abandon(broker: int) -> None:
    """Close a broker without waiting, because it is garbage or the interpreter exits."""
    open_pubsubs.discard(broker)
    broker_log.report_unhandled(broker)
    begin_close(broker)
    if (handlers := of_broker.get(broker)) and not handlers.is_used.is_set():
        handlers.clear()  # otherwise an async handler would wait for its loop for ever
    broker_log.flush()


def is_in_handler() -> bool:
    """Return whether the caller is in a handler that a thread of a PubSub has called."""
    return coroutines.is_inside() or isinstance(threading.current_thread(), WorkerThread)


def find_caller() -> Handlers | None:
    """Return the handlers of the PubSub whose thread or async handler runs the caller."""
    if (loops := coroutines.find_calling_loops()) is not None:
        return next((one for one in of_broker.values() if one.loops is loops), None)
    thread = threading.current_thread()
    return thread._handlers() if isinstance(thread, WorkerThread) else None


def wait_until_closed(handlers: Handlers, caller: Handlers | None) -> Exception | None:
    """Wait for the handlers and the threads of a closed broker, unless they need the caller.

    Return the error that the broker's file had at the end.
    """
    status = begin_close(handlers.broker)
    may_wait = caller is None and not coroutines.is_inside()
    with blocking(handlers.loops):
        while status == TIMED_OUT and may_wait and not handlers.loops.needs_this_thread():
            status = abi.pubsub_close(handlers.broker, SLICE)  # does not wait in other handlers
    error = None if status in (0, TIMED_OUT) else ffi.error_of(status)
    if may_wait:
        _join_threads(handlers.broker)
    return error


def _join_threads(broker: int) -> None:
    deadline = time.monotonic() + _LOGGER_WAIT
    while ending := [thread for thread in find_ending() if thread.broker == broker]:
        for thread in ending:
            if time.monotonic() > deadline:
                return
            thread.join(SLICE / 1000)


def find_ending(*earlier: threading.Thread) -> list[WorkerThread]:
    """Return the threads that will end soon once their broker is closed.

    This leaves out busy threads, whose handler has exceeded its time-out or is closing
    the broker (PS-08, PS-11). It also leaves out threads that are just starting: they
    cannot be joined yet, and will find the broker closed. Pass the threads that ran
    earlier, because threading.enumerate forgets a thread shortly before it has ended.
    """
    threads = [t for t in {*earlier, *threading.enumerate()} if isinstance(t, WorkerThread)]
    return [thread for thread in threads if thread.is_alive() and not thread.caller.busy]
