"""Logs what a broker reports outside any call: warnings about its file, and about closing."""

from __future__ import annotations

import sys
import threading
from contextlib import suppress
from ctypes import byref
from functools import partial
from operator import methodcaller
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING

from eventbroker._native import abi, log
from eventbroker._native.constants import FILE
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.structs import Log
from eventbroker._native.system import system

from .thread import Thread

if TYPE_CHECKING:
    from collections.abc import Callable

_THREAD_TIMEOUT = 5.0  # s: how long a call waits for the thread, which may need the caller's lock

_threads: dict[int, Thread] = {}  # by the handle of their broker, until it is closed


def start(broker: int) -> None:
    """Start the thread that logs for a broker in a file. Other brokers need none.

    The thread sleeps in the library. Without it, the library writes to standard error.
    """
    if not broker & FILE or sys.is_finalizing() or find_greenlet_package():
        return
    # Before the thread starts, as in get_logger. But the logger must not exist yet, because
    # logging.config would disable it, and so hide the failures of services, too.
    import logging  # noqa: F401, PLC0415

    with suppress(RuntimeError):  # the system or the interpreter refuses the thread
        is_hidden: SimpleQueue[None] = SimpleQueue()
        thread = Thread(target=_run, args=(broker, is_hidden), name="eventbroker-log", daemon=True)
        _threads[broker] = thread
        system.call_without_signals(thread.start)  # the program may block them later, for sigwait
        _forward(broker)  # the thread's first call may come after the first entry
        with suppress(Empty):
            is_hidden.get(timeout=_THREAD_TIMEOUT)


def close(
    function: Callable[[int], int], broker: int, warn: Callable[[int, bytes], object] = log.write
) -> int:
    """Return function(broker), which closes the broker, after its last entries are logged."""
    thread = _threads.get(broker)
    if thread is None or not thread.is_alive():
        _forward(broker, warn)  # from this call on, the library keeps the entries
    status = function(broker)
    if thread and thread.is_alive() and thread.ident != threading.get_ident():
        thread.join(_THREAD_TIMEOUT)
    _threads.pop(broker, None)
    _forward(broker, warn)
    return status


def _run(broker: int, is_hidden: SimpleQueue[None]) -> None:
    """Log entries until the broker is closed.

    While the thread sleeps, threading does not list it, like the library's own threads. Otherwise a
    program that joins all threads before it closes the file, or counts them, would wait for ever.
    """
    listed = getattr(threading, "_active", {})  # threading has no public way
    thread = threading.current_thread()
    entry = Log()
    steps = (
        partial(listed.pop, thread.ident, None),
        partial(is_hidden.put, None),
        partial(abi.next_log, broker, -1, byref(entry)),
        partial(listed.update, {thread.ident: thread}),  # logging and the thread's end look it up
    )
    while True:
        # No Python code runs between the steps. Otherwise a debugger or a profiler could ask for
        # the current thread, and threading would list a dummy that cannot be joined.
        _, _, status, _ = map(methodcaller("__call__"), steps)
        if status != 1:
            return
        log.write(entry.level, entry.text)


def _forward(broker: int, warn: Callable[[int, bytes], object] = log.write) -> None:
    """Log the entries that wait."""
    entry = Log()
    while abi.next_log(broker, 0, byref(entry)) == 1:
        warn(entry.level, entry.text)
