"""Lends Ctrl-C and SIGTERM to the calls of run and arun on the main thread.

Python calls a signal handler between any two instructions of the main thread, which may hold a
lock then. So nothing here takes a lock or calls the library, and each step can be repeated.
A listener may make only calls that need no lock of the main thread.

The wakeup descriptor is left alone here, because an event loop would lose its other signals.
"""

from __future__ import annotations

import os
import signal
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from time import monotonic
from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import SIGNAL_LINGER, SIGNAL_REPEAT
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import inspect
from eventbroker._native.system import system

if TYPE_CHECKING:
    from types import FrameType

_NAMES = ("SIGBREAK", "SIGTERM", "SIGINT")  # only Windows has the first

_Listener = Callable[[], object]

_listeners: dict[_Listener, list[float]] = {}  # listener => the time of its signal, if it has one
_forking = threading.local()  # has_blocked: whether this thread blocks SIGTERM only for its fork


class _Handler:
    """Stands in for an earlier handler."""

    def __init__(self, earlier: Any) -> None:
        self.earlier = earlier
        self._process = os.getpid()

    def __call__(self, number: int, frame: FrameType | None) -> None:
        if os.getpid() == self._process and _take_signal():
            return
        # A later signal comes here until expire is called: never, if an event loop is blocked.
        if callable(self.earlier):
            self.earlier(number, frame)
        else:
            signal.signal(number, self.earlier)
            signal.raise_signal(number)


def _take_signal() -> bool:
    """Report whether a signal is the first of a listener, or a repeat. Pass on only the first."""
    is_taken = False
    for listener, times in _listeners.copy().items():
        if not times:
            times.append(monotonic())
            listener()
            is_taken = True
        elif monotonic() < times[0] + SIGNAL_REPEAT:
            is_taken = True
    return is_taken


def listen(listener: _Listener) -> None:
    """Call the listener in the handler of the next signal. On other threads, do nothing."""
    if not _is_main_thread():
        return
    _listeners[listener] = []
    for number in _list_signals():
        earlier = signal.getsignal(number)  # None is a handler in C, which Python cannot restore
        if earlier not in (None, signal.SIG_IGN) and not isinstance(earlier, _Handler):
            _set_handler(number, _Handler(earlier))


def forget(listener: _Listener) -> None:
    """Undo listen. After the last listener, restore the earlier handlers."""
    _listeners.pop(listener, None)
    _restore()


def awaits_repeats(listener: _Listener) -> bool:
    """Report whether the listener has had its signal, and still needs calls of expire."""
    return bool(_listeners.get(listener))


def expire(listener: _Listener) -> None:
    """Forget the listener if the time for repeats of its signal is over."""
    if (times := _listeners.get(listener)) and monotonic() >= times[0] + SIGNAL_REPEAT:
        forget(listener)


def get_linger(listener: _Listener) -> float:
    """Return how many seconds a run whose services have ended must still wait for repeats."""
    times = _listeners.get(listener)
    return max(0, times[0] + SIGNAL_LINGER - monotonic()) if times else 0


def list_warnings(listener: _Listener) -> list[str]:
    """Return the reasons why the listener's first signal may never come."""
    if not _is_main_thread():
        hint = "call it there, or stop its services yourself"
        return [f"run gets no signals outside the main thread or greenlet: {hint}"]
    if _listeners.get(listener) != []:
        return []
    return [
        f"run does not get a signal that other code handles or ignores: signal={number.name}"
        for number in _list_signals()
        if _lacks(number)
    ]


def is_from_signal(error: BaseException) -> bool:
    """Return whether a signal handler has raised the exception inside the code that it interrupted.

    Such a handler is still installed, or still has the interrupted frame as its argument.
    """
    handlers = map(signal.getsignal, signal.valid_signals())
    installed = [getattr(handler, "__code__", None) for handler in handlers]
    interrupted = None
    entry = error.__traceback__
    while entry is not None:
        frame = entry.tb_frame
        if frame.f_code in installed or (interrupted and _has_argument(frame, interrupted)):
            return True
        interrupted = frame
        entry = entry.tb_next
    return False


def is_in_signal_handler() -> bool:
    """Return whether a signal handler, which gets the interrupted frame, has called this code."""
    if not _is_main_thread():
        return False
    frame = sys._getframe()
    while interrupted := frame.f_back:
        if _has_argument(frame, interrupted):
            return True
        frame = interrupted
    return False


def _has_argument(frame: FrameType, wanted: object) -> bool:
    names, rest, _, variables = inspect.getargvalues(frame)
    arguments = [variables.get(name) for name in names]
    if rest is not None and isinstance(variables.get(rest), tuple):
        arguments += variables[rest]
    return any(argument is wanted for argument in arguments)


def _lacks(number: int) -> bool:
    handler = signal.getsignal(number)
    if handler == signal.SIG_IGN:  # a shell starts each background job without Ctrl-C
        return number == signal.SIGTERM
    return not isinstance(handler, _Handler)


def _is_main_thread() -> bool:
    if find_greenlet_package() == "eventlet":  # its main greenlet lacks the main thread's ident
        return sys.modules["greenlet"].getcurrent().parent is None
    return threading.get_ident() == threading.main_thread().ident


def _restore() -> None:
    for number in _list_signals():
        handler = signal.getsignal(number)  # the program may have set another one meanwhile
        if isinstance(handler, _Handler) and not _listeners:
            _set_handler(number, handler.earlier)


def _set_handler(number: int, handler: Any) -> None:
    with suppress(ValueError):  # only the main thread of the main interpreter may
        signal.signal(number, handler)


def _list_signals() -> list[signal.Signals]:
    return [getattr(signal, name) for name in _NAMES if hasattr(signal, name)]


def _block_for_fork() -> None:
    """Block SIGTERM, because Python drops a new child's signal if it has a handler for it."""
    handler = signal.getsignal(signal.SIGTERM)
    may_begin = handler == signal.SIG_DFL and not _is_main_thread()  # a run, before the fork
    if sys.platform != "win32" and (may_begin or isinstance(handler, _Handler)):
        _forking.has_blocked = signal.SIGTERM not in signal.pthread_sigmask(signal.SIG_BLOCK, ())
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])


def _unblock_after_fork() -> None:
    if sys.platform != "win32" and vars(_forking).pop("has_blocked", False):
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])


def _restore_in_child() -> None:
    """Let SIGTERM end a child that a handler has forked, because multiprocessing relies on that."""
    try:
        _listeners.clear()
        _restore()
    finally:
        _unblock_after_fork()


system.after_fork(_restore_in_child)
system.around_fork(_block_for_fork, _unblock_after_fork)
