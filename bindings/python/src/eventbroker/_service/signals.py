"""Lends Ctrl-C and SIGTERM to the calls of run and arun on the main thread.

Python calls a signal handler between any two instructions of the main thread, which may hold a
lock then. So nothing here takes a lock or calls the library, and each step can be repeated.

The wakeup descriptor is left alone here, because an event loop would lose its other signals.
"""

from __future__ import annotations

import signal
import threading
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import FrameType

_NAMES = ("SIGBREAK", "SIGTERM", "SIGINT")  # only Windows has the first

_listeners: set[Callable[[], object]] = set()  # that wait for their first signal


class _Handler:
    """Stands in for an earlier handler."""

    def __init__(self, earlier: Any) -> None:
        self.earlier = earlier

    def __call__(self, number: int, frame: FrameType | None) -> None:
        if listeners := _listeners.copy():
            _listeners.clear()
            for listener in listeners:
                listener()
        # A second signal comes here until the first is noticed: never, if an event loop is blocked.
        elif callable(self.earlier):
            self.earlier(number, frame)
        else:
            signal.signal(number, self.earlier)
            signal.raise_signal(number)


def listen(listener: Callable[[], object]) -> None:
    """Call the listener in the handler of the next signal. On other threads, do nothing."""
    if threading.get_ident() != threading.main_thread().ident:
        return
    _listeners.add(listener)
    for number in _list_signals():
        earlier = signal.getsignal(number)  # None is a handler in C, which Python cannot restore
        if earlier not in (None, signal.SIG_IGN) and not isinstance(earlier, _Handler):
            _set_handler(number, _Handler(earlier))


def forget(listener: Callable[[], object]) -> None:
    """Undo listen. After the last listener, restore the earlier handlers."""
    _listeners.discard(listener)
    _restore()


def _restore() -> None:
    for number in _list_signals():
        handler = signal.getsignal(number)  # the program may have set another one meanwhile
        if isinstance(handler, _Handler) and not _listeners:
            _set_handler(number, handler.earlier)


def _set_handler(number: int, handler: Any) -> None:
    with suppress(ValueError):  # only the main thread of the main interpreter may
        signal.signal(number, handler)


def _list_signals() -> list[int]:
    return [getattr(signal, name) for name in _NAMES if hasattr(signal, name)]


def _restore_in_child() -> None:
    """Let SIGTERM end a child that a handler has forked, because multiprocessing relies on that."""
    if _listeners:
        _listeners.clear()
        _restore()


system.after_fork(_restore_in_child)
