"""Logs the entries that no call returns, for example warnings about a file, and about closing.

Each file has a thread for that. All other brokers share one, which stays until the exit, because
a thread costs much more than a broker in memory.
"""

from __future__ import annotations

import sys
import threading
import time
from contextlib import suppress
from ctypes import PYFUNCTYPE, byref, c_void_p, pythonapi
from functools import partial
from operator import methodcaller
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, TypeVar

from eventbroker._native import abi, log
from eventbroker._native.constants import FILE, PROCESS_LOG
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.structs import Log
from eventbroker._native.system import system

from .thread import Thread

if TYPE_CHECKING:
    from collections.abc import Callable

_T = TypeVar("_T")

_THREAD_TIMEOUT = 5.0  # s: how long a call waits for the thread, which may need the caller's lock

_threads: dict[int, Thread] = {}  # by the handle of their broker, until it is closed
# The keys of the threads that run. After Ctrl-C in Thread.is_alive, that would be False for ever.
_running: set[int] = set()
_starting = threading.RLock()  # guards the start of the shared thread
_shared_entry = Log()  # has a level while the shared thread has an entry to log


def start(broker: int) -> None:
    """Make sure that a thread logs for the broker.

    The thread sleeps in the library. Without it, the library writes to standard error.
    """
    if sys.is_finalizing() or find_greenlet_package():
        return
    if broker & FILE:
        # Before the thread starts, as in get_logger. But the logger must not exist yet, because
        # logging.config would disable it, and so hide the failures of services, too.
        import logging  # noqa: F401, PLC0415

        _start_thread(broker, Log())
        return
    with _starting:
        if _find_thread(PROCESS_LOG) is None and _is_main_interpreter():
            _start_thread(PROCESS_LOG, _shared_entry)


def _is_main_interpreter() -> bool:
    """Return False in a subinterpreter, which must not take the entries of the whole process."""
    get_state = PYFUNCTYPE(c_void_p)
    try:
        current = get_state(("PyInterpreterState_Get", pythonapi))()
        main = get_state(("PyInterpreterState_Main", pythonapi))()
    except AttributeError:  # a program that embeds Python need not export its functions
        return True
    return bool(current == main)


def _start_thread(source: int, entry: Log) -> None:
    with suppress(RuntimeError):  # the system or the interpreter refuses the thread
        is_hidden: SimpleQueue[None] = SimpleQueue()
        arguments = (source, entry, is_hidden)
        thread = Thread(target=_run, args=arguments, name="eventbroker-log", daemon=True)
        _threads[source] = thread
        system.call_without_signals(thread.start)  # the program may block them later, for sigwait
        with suppress(Empty):
            is_hidden.get(timeout=_THREAD_TIMEOUT)


def _find_thread(source: int) -> Thread | None:
    """Return the thread that logs for a broker or for the process, if it is running."""
    return _threads.get(source) if source in _running else None


def close(
    function: Callable[[int], _T], broker: int, warn: Callable[[int, bytes], object] = log.write
) -> _T:
    """Return function(broker), which closes the broker, after its last entries are logged."""
    if _find_thread(broker) is None:
        flush()  # first, because these entries are older
        _forward(broker, warn)  # from this call on, the library keeps the entries
    result = function(broker)
    _join(broker)
    _forward(broker, warn)
    return result


def flush() -> None:
    """Return when the entries for the shared thread are logged."""
    thread = _find_thread(PROCESS_LOG)
    if thread is None or thread.ident == threading.get_ident():
        return
    _forward(PROCESS_LOG)
    deadline = time.monotonic() + _THREAD_TIMEOUT
    while _shared_entry.level and PROCESS_LOG in _running and time.monotonic() < deadline:
        time.sleep(0.001)


def end() -> None:
    """End the shared thread, because the interpreter exits."""
    if _find_thread(PROCESS_LOG) is not None:
        _forward(PROCESS_LOG)
        abi.next_log(PROCESS_LOG, 0, None)
        _join(PROCESS_LOG)


def _join(source: int) -> None:
    thread = _threads.get(source)
    if thread and thread.is_alive() and thread.ident != threading.get_ident():
        thread.join(_THREAD_TIMEOUT)
    _threads.pop(source, None)


def _run(source: int, entry: Log, is_hidden: SimpleQueue[None]) -> None:
    """Log the entries of a broker or of the process until none will follow.

    While the thread sleeps, threading does not list it, like the library's own threads. Otherwise a
    program that joins all threads before it closes the file, or counts them, would wait for ever.
    """
    listed = getattr(threading, "_active", {})  # threading has no public way
    thread = threading.current_thread()
    _running.add(source)
    _forward(source)  # from this call on, the library keeps the entries
    steps = (
        partial(listed.pop, thread.ident, None),
        partial(is_hidden.put, None),
        partial(abi.next_log, source, -1, byref(entry)),
        partial(listed.update, {thread.ident: thread}),  # logging and the thread's end look it up
    )
    while True:
        # No Python code runs between the steps. Otherwise a debugger or a profiler could ask for
        # the current thread, and threading would list a dummy that cannot be joined.
        _, _, status, _ = map(methodcaller("__call__"), steps)
        if status != 1:
            _running.discard(source)
            return
        log.write(entry.level, entry.text)


def _forward(source: int, warn: Callable[[int, bytes], object] = log.write) -> None:
    """Log the entries that wait."""
    entry = Log()
    while abi.next_log(source, 0, byref(entry)) == 1:
        warn(entry.level, entry.text)


system.after_fork(_running.clear)
