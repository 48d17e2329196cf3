"""The program's event loops in which async handlers of serve and PubSub run (PS-24).

A blocking call on the thread of such a loop would wait for a handler that cannot run. While the
loop runs, the call raises. If the loop has stopped, the program cannot await anything, so the call
goes on, and the handlers move to the package's loop.
"""

from __future__ import annotations

import threading
from contextlib import contextmanager
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary, ref

from eventbroker._native.lazy import current_loop

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from collections.abc import Iterator

_known: WeakKeyDictionary[AbstractEventLoop, UserLoop] = WeakKeyDictionary()
_blocked: list[threading.Thread] = []  # the threads that wait for handlers


class UserLoop:
    """An event loop of the program. It does not keep the loop alive."""

    def __init__(self, loop: AbstractEventLoop) -> None:
        """Remember the loop, which the calling thread runs."""
        self._loop = ref(loop)
        self._thread = threading.current_thread()

    @classmethod
    def of_caller(cls) -> UserLoop | None:
        """Return the loop that runs on this thread."""
        if (loop := current_loop()) is None:
            return None
        found = _known.get(loop) or _known.setdefault(loop, cls(loop))
        found._thread = threading.current_thread()
        return found

    def get(self) -> AbstractEventLoop | None:
        """Return the loop, unless it is closed, or has stopped and its thread cannot resume it."""
        loop = self._loop()
        if loop is None or loop.is_closed():
            return None
        may_resume = self._thread.is_alive() and self._thread not in _blocked
        return loop if loop.is_running() or may_resume else None

    def is_current(self) -> bool:
        """Return whether the loop runs on this thread."""
        return (loop := current_loop()) is not None and loop is self._loop()


class HandlerLoops:
    """The loops of the async handlers of one service or PubSub."""

    def __init__(self) -> None:
        """Begin without a loop."""
        self.needed: tuple[UserLoop, ...] = ()  # replaced and not changed, because threads read it
        self.waiting: dict[object, UserLoop] = {}  # the unfinished calls of handlers
        self.default: UserLoop | None = None  # for the handlers that have no loop of their own
        self._needs_default = False

    def choose(self, own: UserLoop | None) -> UserLoop | None:
        """Return the loop for an async handler, or None for the package's loop."""
        if own is None or own.get() is None:
            self._needs_default = True
            own = self.default
        if own is not None and own not in self.needed:
            self.needed = (*(one for one in self.needed if one.get()), own)
        return own

    def set_default(self, loop: UserLoop | None) -> None:
        """Let the handlers that have no loop of their own run in this loop."""
        self.default = loop
        if self._needs_default:
            self.choose(None)

    def need_caller(self) -> bool:
        """Return whether handlers run in the loop of this thread."""
        return any(loop.is_current() for loop in self.needed)

    def wait_for_caller(self) -> bool:
        """Return whether a call of a handler is unfinished in the loop of this thread."""
        return any(loop.is_current() for loop in self.waiting.copy().values())


def blocking_error(call: str, instead: str) -> RuntimeError:
    """Return the error for a call that would block the loop of the handlers."""
    return RuntimeError(f"{call} would block the event loop in which async handlers run: {instead}")


@contextmanager
def blocking() -> Iterator[None]:
    """Mark a wait for handlers, so that they do not wait for a stopped loop of this thread."""
    thread = threading.current_thread()
    try:
        _blocked.append(thread)
        yield
    finally:
        if thread in _blocked:  # Ctrl-C may have come before append
            _blocked.remove(thread)
