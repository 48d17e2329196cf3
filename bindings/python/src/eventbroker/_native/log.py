"""Passes the log entries of the library to the logger "eventbroker"."""

from __future__ import annotations

import threading
from ctypes import byref
from functools import cache
from typing import TYPE_CHECKING

from .constants import LOG_ERROR, LOG_WARNING, WOULD_WAIT
from .error import report
from .ffi import check
from .structs import Log

if TYPE_CHECKING:
    from collections.abc import Callable
    from logging import Logger

_LEVELS = {LOG_WARNING: 30, LOG_ERROR: 40}  # logging.WARNING and logging.ERROR


@cache  # also because Ctrl-C in getLogger can leave the lock of logging locked
def find_logger() -> Logger:
    """Return the logger. Importing logging takes long, so that waits until entries can come.

    Call it before threads start: a fork during their import would leave the module locked.
    """
    import logging  # noqa: PLC0415

    return logging.getLogger("eventbroker")


def write(level: int, text: bytes, error: BaseException | None = None) -> None:
    """Log an entry, with the exception that it is about."""
    try:
        find_logger().log(_LEVELS[level], text.decode(errors="replace"), exc_info=error)
    except BaseException as broken:  # of a log handler or filter; it must not end a worker
        is_main = threading.current_thread() is threading.main_thread()
        if is_main and not isinstance(broken, Exception):  # Ctrl-C
            raise
        report(broken)


def call(function: Callable[..., int], *given: object, error: BaseException | None = None) -> int:
    """Make a call that also takes a log entry, and log it. Return the result or raise the error."""
    entry = Log()
    try:
        result = function(*given, byref(entry))
        return result if result == WOULD_WAIT else check(result)
    finally:
        if entry.level:
            write(entry.level, entry.text, error)
