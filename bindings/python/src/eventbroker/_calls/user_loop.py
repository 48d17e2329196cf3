"""The program's event loops in which async handlers of serve and PubSub run (PS-24).

A blocking call on the thread of such a loop would wait for a handler that cannot run. While the
loop runs, the call raises. If the loop has stopped, the program cannot await anything, so the call
goes on, and the handlers for which it waits move to the package's loop.
"""

from __future__ import annotations

import threading
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Protocol
from weakref import WeakKeyDictionary, ref

from eventbroker._native.lazy import current_loop

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from collections.abc import Iterator

_known: WeakKeyDictionary[AbstractEventLoop, UserLoop] = WeakKeyDictionary()


class UserLoop:
    """An event loop of the program. It does not keep the loop alive."""

    def __init__(self, loop: AbstractEventLoop) -> None:
        """Remember the loop, which the calling thread runs."""
        self.get = ref(loop)
        self.thread = threading.current_thread()

    @classmethod
    def of_caller(cls) -> UserLoop | None:
        """Return the loop that runs on this thread."""
        if (loop := current_loop()) is None:
            return None
        found = _known.get(loop) or _known.setdefault(loop, cls(loop))
        found.thread = threading.current_thread()
        return found

    def is_current(self) -> bool:
        """Return whether the loop runs on this thread."""
        return (loop := current_loop()) is not None and loop is self.get()


class _Call(Protocol):
    def cancel(self) -> None: ...


class HandlerLoops:
    """The loops of the async handlers of one service or PubSub."""

    def __init__(self) -> None:
        """Begin without a loop."""
        self.needed: tuple[UserLoop, ...] = ()  # replaced and not changed, because threads read it
        self.calls: dict[_Call, UserLoop] = {}  # the unfinished calls of handlers in these loops
        self.blocked: list[threading.Thread] = []  # the threads that wait for the handlers
        self._default: UserLoop | None = None  # for the handlers that have no loop of their own
        self._needs_default = False
        self.has_used_package_loop = False

    def find(self, loop: UserLoop | None) -> AbstractEventLoop | None:
        """Return the loop, unless it is closed, or has stopped and its thread cannot resume it."""
        if loop is None or (found := loop.get()) is None or found.is_closed():
            return None
        may_resume = loop.thread.is_alive() and loop.thread not in self.blocked
        return found if found.is_running() or may_resume else None

    def register(self, own: UserLoop | None) -> UserLoop | None:
        """Note an async handler with its own loop. Return its loop, or None for the package's."""
        if self.find(own) is None:
            self._needs_default = True
            own = self._default if self.find(self._default) else None
        if own is not None and own not in self.needed:
            self.needed = (*(one for one in self.needed if one.get()), own)
        return own

    def set_default(self, loop: UserLoop) -> None:
        """Let the handlers that have no loop of their own run in this loop."""
        self._default = loop
        if self._needs_default:
            self.register(None)

    def may_adopt(self) -> bool:
        """Return whether there is no default, and no handler has objects of the package's loop."""
        return not self.has_used_package_loop and self.find(self._default) is None

    def needs_package_loop(self) -> bool:
        """Return whether some async handler would run in the package's loop."""
        return self._needs_default and self.find(self._default) is None

    def needs_this_thread(self) -> bool:
        """Return whether handlers run in the loop of this thread."""
        return any(loop.is_current() for loop in self.needed)

    def has_call_on_this_thread(self) -> bool:
        """Return whether a call of a handler is unfinished in the loop of this thread."""
        return any(loop.is_current() for loop in self.calls.copy().values())

    def cancel_calls(self) -> None:
        """Cancel the handlers that run in the program's loops."""
        for call in self.calls.copy():
            call.cancel()


def blocking_error(call: str, instead: str) -> RuntimeError:
    """Return the error for a call that would block the loop of the handlers."""
    return RuntimeError(f"{call} would block the event loop in which async handlers run: {instead}")


@contextmanager
def blocking(*awaited: HandlerLoops) -> Iterator[None]:
    """Mark a wait for handlers, so that they do not wait for a stopped loop of this thread."""
    thread = threading.current_thread()
    try:
        for loops in awaited:
            loops.blocked.append(thread)
        yield
    finally:
        for loops in awaited:
            with suppress(ValueError):  # Ctrl-C has come before append
                loops.blocked.remove(thread)
