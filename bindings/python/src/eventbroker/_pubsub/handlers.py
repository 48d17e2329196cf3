"""Handlers: the subscribers of a PubSub, by cookie."""

from __future__ import annotations

import threading
import weakref
from itertools import count
from time import sleep
from typing import TYPE_CHECKING

from eventbroker._calls.user_loop import HandlerLoops, blocking_error
from eventbroker._native import no_wait
from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable

    from .subscriber import Subscriber

_next_cookie = count(1).__next__  # unique among all brokers
_PAUSES = 10
_PAUSE = 0.001  # s


class Handlers:
    """The subscribers of one broker.

    The library knows a subscription by its cookie, a number chosen here. It puts the cookie into
    each delivery, and reports it when the subscription has ended (PS-23). The subscriber is then
    removed. A thread that has taken a delivery for it just before then calls no handler.

    Subscribers are freed without the lock, because finalizers may run any code.
    """

    def __init__(self, broker: int, is_in_memory: bool) -> None:
        """Begin without subscribers."""
        self.broker = broker
        self.reference = weakref.ref(self)  # for the threads, which must not keep the broker alive
        self.is_in_memory = is_in_memory  # then a confirmation never waits
        self.loops = HandlerLoops()
        self.closers: list[None] = []  # an item for each of its handlers that is closing a broker
        self.is_used = threading.Event()  # set by the first call that shows the program's loop
        self.renew_lock()
        of_broker[broker] = self
        self.subscribers: dict[int, Subscriber] = {}  # cookie => subscriber
        self._last_calls: list[list[int]] = []  # the field thread of ended subscribers in a call
        self.free_ended()  # from this call on, the library collects the cookies

    def renew_lock(self) -> None:
        """Replace the lock. It is reentrant because finalizers may run while it is held."""
        self._lock = threading.RLock()

    def add(self, subscriber: Subscriber, subscribe: Callable[[int], object]) -> None:
        """Add the subscriber with a new cookie, and call subscribe(cookie)."""
        cookie = _next_cookie()
        self.subscribers[cookie] = subscriber  # deliveries may come before subscribe returns
        try:
            subscribe(cookie)
        except Exception:
            self.subscribers.pop(cookie, None)
            raise
        self.free_ended()

    def free_ended(self) -> None:
        """Remove the subscribers whose subscriptions have ended.

        When it returns, all of them are marked, also those whose cookies another thread has taken.
        """
        ended = []
        with self._lock:
            while (cookie := no_wait.pubsub_ended(self.broker)) > 0:
                ended.append(self._end(cookie))
            threads = [*self._last_calls, *(one.thread for one in ended if one)]
            self._last_calls = [thread for thread in threads if thread[0]]
        del ended

    def wait_until_begun(self) -> None:
        """Let the last calls of ended subscribers reach the first line of their handlers.

        Python can switch threads at the entry of a function. In a backlog, nearly every switch is
        there, and the handler would seem to begin after unsubscribe. The wait is short, because a
        slow handler must hold up no caller (PS-21). It counts pauses and not time, because other
        threads may get the GIL first.
        """
        threads, idle = self._last_calls, (0, threading.get_ident())
        for _ in range(0 if find_greenlet_package() else _PAUSES):
            if all(thread[0] in idle for thread in threads):
                break
            sleep(_PAUSE)
        with self._lock:  # a slow handler has begun by now
            waited = set(map(id, threads))
            self._last_calls = [one for one in self._last_calls if id(one) not in waited]

    def clear(self) -> None:
        """Remove all subscribers, because the broker is closed."""
        with self._lock:
            ended = [self._end(cookie) for cookie in tuple(self.subscribers)]
        del ended

    def refuse_blocking(self, call: str, instead: str) -> None:
        """Raise RuntimeError if a wait for the handlers would block their event loop."""
        if self.loops.needs_this_thread():
            raise blocking_error(call, instead)

    def _end(self, cookie: int) -> Subscriber | None:
        subscriber = self.subscribers.pop(cookie, None)
        if subscriber is not None:
            subscriber.ended.append(True)
        return subscriber


of_broker: weakref.WeakValueDictionary[int, Handlers] = weakref.WeakValueDictionary()  # by handle


def _renew_locks() -> None:
    """Renew the locks in a forked child, where the threads that held them do not exist."""
    for handlers in of_broker.values():
        handlers.renew_lock()


system.after_fork(_renew_locks)
