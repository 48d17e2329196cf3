"""Stops all services and closes all brokers when the interpreter exits."""

import atexit
import os
import threading
import time
from itertools import chain

from ._calls import broker_log, coroutines, poller
from ._calls.broker import open_brokers
from ._calls.worker import exiting, threads
from ._native import abi
from ._native.ffi import when_loaded
from ._native.owner import log_close_error
from ._pubsub import pubsub_thread

_GRACE = 1.0  # s: how long the exit waits for handlers


def _close_all() -> None:
    """Close all brokers, because no thread may return from the library after the exit."""
    exiting.set()
    end = time.monotonic() + _GRACE
    brokers = pubsub_thread.open_pubsubs.copy()
    workers = threads.copy()
    running = threading.enumerate()

    def left() -> float:
        return max(0.0, end - time.monotonic())

    for worker in workers.values():
        abi.event_service_stop(worker.service)
    for broker in brokers:
        pubsub_thread.abandon(broker)
    for broker in brokers:
        abi.pubsub_close(broker, int(1000 * left()))
    for stop in {worker.stop for worker in workers.values()}:
        stop(left())
    # Lazy, because a supervisor comes before its workers and may still mark them as overdue.
    awaited = (t for t, worker in workers.items() if worker.delivery not in worker.overdue)
    for thread in chain(awaited, pubsub_thread.find_ending(*running)):
        if thread.is_alive():
            thread.join(left())
    coroutines.end(left())
    poller.end_threads(left())
    for reference in open_brokers.valuerefs():  # last, because running handlers can use them
        if owner := reference():
            log_close_error(owner._close_handle())
    broker_log.end()


class _LastExit:
    """Closes all brokers when atexit drops its functions, which is after it has called them all.

    An exit function could not do so, because those that were registered earlier run later.
    """

    def __init__(self) -> None:
        self._process = os.getpid()

    def __del__(self) -> None:
        if os.getpid() == self._process:  # in a forked child, calls must raise ForkedError
            _close_all()


_once = [True]  # pop is atomic


def _register() -> None:
    """Register the exit in the process that loads the library, which may be a forked child."""
    try:
        _once.pop()
    except IndexError:
        return
    atexit.register(id, _LastExit())


when_loaded(_register)
