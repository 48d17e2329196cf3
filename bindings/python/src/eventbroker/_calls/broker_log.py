"""Logs the entries of a broker that belong to no call: those of an open file, and of closing."""

from __future__ import annotations

import sys
import threading
from contextlib import suppress
from ctypes import byref
from typing import TYPE_CHECKING

from eventbroker._native import abi, log
from eventbroker._native.constants import FILE
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.structs import Log
from eventbroker._native.system import system

from .thread import Thread

if TYPE_CHECKING:
    from collections.abc import Callable

_PATIENCE = 5.0  # s: how long close waits for the thread, which may need a lock of the caller

_threads: dict[int, Thread] = {}  # by the handle of their broker, until it is closed


def start(broker: int) -> None:
    """Start the thread that logs for a broker in a file. Other brokers need none.

    The thread sleeps in the library. Without it, the library writes to standard error.
    """
    if not broker & FILE or sys.is_finalizing() or find_greenlet_package():
        return
    log.find_logger()
    with suppress(RuntimeError):  # the system or the interpreter refuses the thread
        thread = Thread(target=_forward, args=(broker, -1), name="eventbroker-log", daemon=True)
        _threads[broker] = thread
        system.call_without_signals(thread.start)  # the program may block them later, for sigwait
        _forward(broker, 0)  # the thread's first call may come after the first entry


def close(
    function: Callable[[int], int], broker: int, warn: Callable[[int, bytes], object] = log.write
) -> int:
    """Return function(broker), which closes the broker, after its last entries are logged."""
    thread = _threads.get(broker)
    if thread is None or not thread.is_alive():
        _forward(broker, 0, warn)  # from this call on, the library keeps the entries
    status = function(broker)
    if thread and thread.is_alive() and thread.ident != threading.get_ident():
        thread.join(_PATIENCE)
    _threads.pop(broker, None)
    _forward(broker, 0, warn)
    return status


def _forward(broker: int, timeout: int, warn: Callable[[int, bytes], object] = log.write) -> None:
    """Log entries until none has come for timeout milliseconds, or none will come."""
    entry = Log()
    while abi.next_log(broker, timeout, byref(entry)) == 1:
        warn(entry.level, entry.text)
