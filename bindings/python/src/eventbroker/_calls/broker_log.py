"""The thread that logs the entries which no call returns, for example warnings about a file.

The library has one queue of them for the process. If no thread takes them, it writes them to
standard error.
"""

from __future__ import annotations

import sys
import threading
from contextlib import suppress
from ctypes import PYFUNCTYPE, byref, c_void_p, pythonapi
from functools import partial
from operator import methodcaller
from queue import Empty, SimpleQueue

from eventbroker._native import abi, log
from eventbroker._native.constants import FORKED
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.structs import Log
from eventbroker._native.system import system

from .thread import Thread
from .wait import slices

_THREAD_TIMEOUT = 5.0  # s: how long a call waits for the thread, which may need the caller's lock

# The thread while it runs. After Ctrl-C in Thread.is_alive, that would be False for ever.
_running: list[threading.Thread] = []
_starting = threading.RLock()


def start() -> None:
    """Make sure that the thread runs, if it can. Call it before a broker is opened."""
    if _running or sys.is_finalizing() or find_greenlet_package():
        return
    # This call also loads the library, which must not happen on a thread with blocked signals.
    if abi.write_log(None, 0) == FORKED:
        return
    with _starting, suppress(RuntimeError):  # the system or the interpreter refuses the thread
        if not _running and _is_main_interpreter():
            is_hidden: SimpleQueue[None] = SimpleQueue()
            thread = Thread(target=_run, args=[is_hidden], name="eventbroker-log", daemon=True)
            system.call_without_signals(thread.start)  # the program may block them, for sigwait
            with suppress(Empty):
                is_hidden.get(timeout=_THREAD_TIMEOUT)


def _is_main_interpreter() -> bool:
    """Return False in a subinterpreter, which must not take the entries of the whole process."""
    get_state = PYFUNCTYPE(c_void_p)
    try:
        current = get_state(("PyInterpreterState_Get", pythonapi))()
        main = get_state(("PyInterpreterState_Main", pythonapi))()
    except AttributeError:  # a program that embeds Python need not export its functions
        return True
    return bool(current == main)


def flush() -> None:
    """Return when the entries so far are logged."""
    if _running and abi.write_log(None, 0) == 0:
        for wait in slices(_THREAD_TIMEOUT):
            if abi.write_log(None, wait) != 0:
                return


def report_unhandled(broker: int) -> None:
    """Log the warning that closing the broker would give, if the thread cannot do so."""
    if broker and not _running:  # 0 would mean all brokers
        entry = Log()
        abi.report_unhandled(broker, byref(entry))
        if entry.level:
            log.write(entry.level, entry.text)


def end() -> None:
    """End the thread, because the interpreter exits."""
    for thread in _running[:]:
        flush()
        abi.next_log(0, None)
        if thread.ident != threading.get_ident():
            thread.join(_THREAD_TIMEOUT)


def _run(is_hidden: SimpleQueue[None]) -> None:
    """Log the entries until the queue is ended.

    While the thread sleeps, threading does not list it, like the library's own threads. Otherwise a
    program that joins all threads before it closes the broker, or counts them, would wait for ever.
    """
    listed = getattr(threading, "_active", {})  # threading has no public way
    thread = threading.current_thread()
    entry = Log()
    _running.append(thread)
    status = abi.next_log(0, byref(entry))  # from this call on, the library keeps the entries
    steps = (
        partial(listed.pop, thread.ident, None),
        partial(is_hidden.put, None),
        partial(abi.next_log, -1, byref(entry)),
        partial(listed.update, {thread.ident: thread}),  # logging and the thread's end look it up
    )
    while status >= 0:
        if status == 1:
            log.write(entry.level, entry.text)
        # No Python code runs between the steps. Otherwise a debugger or a profiler could ask for
        # the current thread, and threading would list a dummy that cannot be joined.
        _, _, status, _ = map(methodcaller("__call__"), steps)
    _running.remove(thread)


system.after_fork(_running.clear)
