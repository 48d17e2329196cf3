"""Keeps the blocking calls of an event broker from waiting for async handlers of serve (PS-24)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Protocol
from weakref import WeakValueDictionary

from eventbroker._native.lazy import current_loop

from .user_loop import blocking, blocking_error
from .wait import call_and_wait

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from contextlib import AbstractContextManager

    from eventbroker._values.argument import Duration

    from .user_loop import HandlerLoops


class _Service(Protocol):
    _handle: int
    _loops: HandlerLoops

    @property
    def running(self) -> bool: ...

    def _is_of(self, broker: int) -> bool: ...


in_loops: WeakValueDictionary[int, _Service] = WeakValueDictionary()
"""The services of serve that were begun in an event loop, by their id."""


def list_in_loops(broker: int | None) -> list[_Service]:
    """Return the services in in_loops of one broker, or of all."""
    services = filter(None, [reference() for reference in in_loops.valuerefs()])
    return [one for one in services if not broker or one._is_of(broker)]


class LoopGuard:
    """Guards one blocking call that may wait for these services."""

    def __init__(self, call: str, instead: str, services: Iterable[_Service]) -> None:
        """Raise RuntimeError if the call would block the loop in which a service runs handlers."""
        self._names = (call, instead)
        self._services = [*services]
        self.is_in_loop = bool(self._services) and current_loop() is not None
        if self.is_in_loop and any(
            one._loops.needs_this_thread() and one.running for one in self._services
        ):
            raise blocking_error(*self._names)

    @classmethod
    def of_broker(cls, call: str, instead: str, broker: int | None = None) -> LoopGuard:
        """Return the guard for the services of one broker, or of all."""
        return cls(call, instead, list_in_loops(broker))

    def check(self) -> None:
        """Raise RuntimeError if a handler waits for the caller's loop. Call it during the wait.

        A function that returns a coroutine is known to be async only after its first call. And a
        service that has stopped may still run a handler.
        """
        if self.is_in_loop and any(one._loops.has_call_on_this_thread() for one in self._services):
            raise blocking_error(*self._names)

    def waiting(self) -> AbstractContextManager[None]:
        """Return the block for the wait."""
        return blocking(*(one._loops for one in self._services))

    def call_and_wait(
        self,
        call: Callable[..., int],
        arguments: tuple[object, ...],
        timeout: Duration | None,
        timed_out: int,
    ) -> int:
        """Do the same as the function of that name, under this guard."""

        def checked(*given: object) -> int:
            if (status := call(*given)) == timed_out:
                self.check()
            return status

        with self.waiting():
            return call_and_wait(checked, arguments, timeout, timed_out)
