"""Passes the log entries of the library to the logger "eventbroker"."""

from __future__ import annotations

import threading
from contextlib import suppress
from ctypes import byref
from functools import cache
from typing import TYPE_CHECKING

from .constants import LOG_ERROR, LOG_INFO, LOG_NO_STACK, LOG_WARNING, WOULD_WAIT
from .error import report
from .ffi import check
from .stack import format_safely, make_exc_info
from .structs import Log

if TYPE_CHECKING:
    from collections.abc import Callable
    from logging import Logger

_LEVELS = {LOG_WARNING: 30, LOG_NO_STACK: 30, LOG_ERROR: 40}  # logging.WARNING and logging.ERROR
_NAME = "eventbroker"


@cache  # also because Ctrl-C in getLogger can leave the lock of logging locked
def get_logger() -> Logger:
    """Return the logger. Importing logging takes long, so that waits until entries can come.

    Call it before threads start: a fork during their import would leave the module locked.
    """
    import logging  # noqa: PLC0415

    return logging.getLogger(_NAME)


def _choose_logger() -> Logger:
    """Return the logger, or a stand-in if it does not exist yet.

    A program often opens its broker before it calls logging.config, which disables the loggers that
    exist. So the entry about a new file would hide the failures of all services.
    """
    import logging  # noqa: PLC0415

    if _NAME in logging.root.manager.loggerDict:
        return get_logger()
    stand_in = logging.Logger(_NAME)
    stand_in.parent = logging.root
    return stand_in


def _inform(logger: Logger, message: str) -> None:
    """Log at the level INFO. Unless the logger has a level, that shows wherever warnings do."""
    import logging  # noqa: PLC0415

    needed = logging.INFO if logger.level else logging.WARNING
    if not logger.isEnabledFor(needed) or logger.manager.disable >= logging.INFO:
        return
    record = logger.makeRecord(_NAME, logging.INFO, __file__, 0, message, (), None)
    if logger.hasHandlers():
        logger.handle(record)
    elif logging.lastResort and logger.filter(record):
        logging.lastResort.handle(record)


def _log_failure(logger: Logger, level: int, message: str, error: BaseException) -> None:
    """Log with a traceback that is safe to print. Error trackers still get the exception itself."""
    if not logger.isEnabledFor(level):
        return
    stack = make_exc_info(error)
    record = logger.makeRecord(_NAME, level, __file__, 0, message, (), stack, "write")
    with suppress(Exception):  # an attribute of the user's exception may fail
        record.exc_text = format_safely(error, stack[2])
    logger.handle(record)


def write(level: int, text: bytes, error: BaseException | None = None) -> None:
    """Log an entry, with the exception that it is about."""
    try:
        message = text.decode(errors="backslashreplace")
        if level == LOG_INFO:
            _inform(_choose_logger(), message)
        elif error is None or level == LOG_NO_STACK:
            _choose_logger().log(_LEVELS[level], message)
        else:
            _log_failure(_choose_logger(), _LEVELS[level], message, error)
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
