"""Handlers: the subscribers of a PubSub, by cookie and by name."""

from __future__ import annotations

import threading
import weakref
from itertools import count
from typing import TYPE_CHECKING

from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable

    from .subscriber import Subscriber

_next_cookie = count(1).__next__  # unique among all brokers


class Handlers:
    """The subscribers of one broker.

    The library knows a subscription by its cookie, a number chosen here, and puts the cookie into
    each delivery. A subscriber is removed as soon as its subscription ends. A thread that has taken
    a delivery for it just before then calls no handler.
    """

    def __init__(self, broker: int, is_in_memory: bool) -> None:
        """Begin without subscribers."""
        self.is_in_memory = is_in_memory  # then a confirmation never waits
        self.renew_lock()
        of_broker[broker] = self
        self.subscribers: dict[int, Subscriber] = {}  # cookie => subscriber
        self._cookies: dict[tuple[bytes, bytes], int] = {}  # topic and name => cookie

    def renew_lock(self) -> None:
        """Replace the lock. It is reentrant because finalizers may run while it is held."""
        self._lock = threading.RLock()

    def add(
        self, subscriber: Subscriber, subscribe: Callable[[int], object], name: tuple[bytes, bytes]
    ) -> None:
        """Add the subscriber with a new cookie, and call subscribe(cookie)."""
        cookie = _next_cookie()
        with self._lock:
            self.subscribers[cookie] = subscriber  # deliveries may come before subscribe returns
            try:
                subscribe(cookie)
            except Exception:
                self.drop(cookie)
                raise
            disconnected = self._end(name)  # a former subscription of that name (PS-13)
            self._cookies[name] = cookie
        del disconnected  # without the lock, because finalizers may run any code

    def remove(self, name: tuple[bytes, bytes], unsubscribe: Callable[[], bool]) -> bool:
        """Return unsubscribe(), and remove the subscriber of that name."""
        with self._lock:
            is_removed = unsubscribe()
            ended = self._end(name)
        if ended is not None:
            ended.wait_until_begun()
        return is_removed

    def clear(self) -> None:
        """Remove all subscribers, because the broker is closed."""
        with self._lock:
            ended = [self._end(name) for name in tuple(self._cookies)]
        del ended

    def drop(self, cookie: int) -> None:
        """Remove a subscriber for which no thread can have a delivery."""
        self.subscribers.pop(cookie, None)

    def _end(self, name: tuple[bytes, bytes]) -> Subscriber | None:
        subscriber = self.subscribers.pop(self._cookies.pop(name, 0), None)
        if subscriber is not None:
            subscriber.ended.append(True)
        return subscriber


of_broker: weakref.WeakValueDictionary[int, Handlers] = weakref.WeakValueDictionary()  # by handle


def _renew_locks() -> None:
    """Renew the locks in a forked child, where the threads that held them do not exist."""
    for handlers in of_broker.values():
        handlers.renew_lock()


system.after_fork(_renew_locks)
