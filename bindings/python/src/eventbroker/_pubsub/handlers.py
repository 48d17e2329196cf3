"""Handlers: the functions that a PubSub calls, and what they return."""

from __future__ import annotations

import math
import threading
import weakref
from collections import deque
from itertools import count
from typing import TYPE_CHECKING, Any, TypeAlias

from eventbroker._calls import coroutines
from eventbroker._calls.result import describe_error, warn_about
from eventbroker._native.constants import PUBSUB_CONFIRMED, PUBSUB_FAILED, PUBSUB_FILTERED
from eventbroker._native.lazy import inspect
from eventbroker._native.system import system
from eventbroker._values.json_payload import read_json
from eventbroker._values.payload import Generic, NamedTuple, Payload
from eventbroker._values.record import format_record

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from contextvars import Context
    from typing import Protocol

    class _Receiver(Protocol):
        """What Handlers needs of a Receiver."""

        since: float


IDLE = math.inf  # Receiver.since while it is not receiving
_RETURNED_NONE = "returned None, so its messages fail: return True to confirm"

_next_cookie = count(1).__next__  # unique among all brokers


class Message(NamedTuple, Generic[Payload]):
    """A message that a handler of a PubSub gets: a named tuple.

    >>> Message("orders", 7, "a", attempt=2).offset
    7
    """

    topic: str
    offset: int
    payload: Payload
    attempt: int
    """How often the message was offered, including this time."""

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    def __repr__(self) -> str:
        return format_record(self)


Handler: TypeAlias = "Callable[[Message[Payload]], bool | Awaitable[bool]]"
Filter: TypeAlias = "Callable[[Message[Payload]], object]"


class Result(NamedTuple):
    """The result of calling a handler."""

    outcome: int
    reason: bytes = b""
    """Why it failed."""
    interrupt: BaseException | None = None
    """A KeyboardInterrupt, SystemExit or similar exception, to be raised again (PS-03)."""


class Subscriber(NamedTuple):
    """The functions of a subscription."""

    topic: str
    handler: Handler[Any]
    filter: Filter[Any] | None
    binary: bool
    """Whether payloads are bytes."""
    context: Context | None
    """In a copy of which each call begins. None means the context of the caller of drain."""

    def call(self, message: Message[Any]) -> Result:
        """Call the filter and the handler. Only True confirms the message (PS-03, PS-12)."""
        if self.context is None:
            return self._call(message)
        return self.context.copy().run(self._call, message)

    def _call(self, message: Message[Any]) -> Result:
        try:
            if self.filter is not None and not self.filter(message):
                return Result(PUBSUB_FILTERED)
            returned = self.handler(message)
            if returned is not True and inspect.isawaitable(returned):
                returned = coroutines.run(returned)
            if returned is None:
                warn_about(self.handler, _RETURNED_NONE)
        except Exception as error:
            return Result(PUBSUB_FAILED, describe_error(error))
        if returned is True:
            return Result(PUBSUB_CONFIRMED)
        shown = returned if returned is None or returned is False else type(returned).__qualname__
        return Result(PUBSUB_FAILED, f"the handler returned {shown}, not True".encode())


class Handlers:
    """The subscribers of one broker.

    The library knows a subscription by its cookie, a number chosen here, and puts
    the cookie into each delivery. A subscription may end just after a thread has
    received a delivery for it and before that thread looks up the subscriber. So an
    ended subscriber is kept until all threads that were receiving when it ended
    have finished receiving.
    """

    def __init__(self) -> None:
        """Begin without subscribers."""
        self.renew_lock()
        _all.add(self)
        self._subscribers: dict[int, Subscriber] = {}  # cookie => subscriber
        self._cookies: dict[tuple[bytes, bytes], int] = {}  # topic and name => cookie
        self._ended: deque[tuple[int, int]] = deque()  # cookie, and value of _ends when it ended
        self._ends = 0  # how many subscriptions have ended
        self.receiving: set[_Receiver] = set()

    def renew_lock(self) -> None:
        """Replace the lock. It is reentrant because finalizers may run while it is held."""
        self._lock = threading.RLock()

    def add(
        self,
        subscriber: Subscriber,
        subscribe: Callable[[int], object],
        name: tuple[bytes, bytes] | None,
    ) -> None:
        """Add the subscriber with a new cookie, and call subscribe(cookie).

        Later, remove a subscriber that has a name with remove(), and a subscriber
        without a name with drop(). Either all subscribers of a broker have names, or
        none has.
        """
        cookie = _next_cookie()
        with self._lock:
            self._subscribers[cookie] = subscriber  # deliveries may come before subscribe returns
            try:
                subscribe(cookie)
            except Exception:
                self.drop(cookie)
                raise
            if name is not None:
                self._end(name)  # a former subscription of that name was disconnected (PS-13)
                self._cookies[name] = cookie
        self.free_ended()

    def remove(self, name: tuple[bytes, bytes], unsubscribe: Callable[[], bool]) -> bool:
        """Return unsubscribe(), and remove the subscriber of that name."""
        with self._lock:
            removed = unsubscribe()
            self._end(name)
        self.free_ended()
        return removed

    def clear(self) -> None:
        """Remove all subscribers that have a name, because the broker is closed."""
        with self._lock:
            for name in tuple(self._cookies):
                self._end(name)
        self.free_ended()

    def drop(self, cookie: int) -> None:
        """Remove a subscriber for which no thread can have a delivery."""
        self._subscribers.pop(cookie, None)

    def find(self, cookie: int) -> Subscriber | None:
        """Return the subscriber with the cookie of a delivery."""
        return self._subscribers.get(cookie)

    def begin(self, receiver: _Receiver) -> None:
        """Record that the receiver starts to receive a delivery."""
        receiver.since = self._ends
        self.receiving.add(receiver)

    def finish(self, receiver: _Receiver) -> None:
        """Record that the receiver has found the subscriber of its delivery, or has no delivery."""
        self.receiving.discard(receiver)
        if self._ended:
            self.free_ended()

    def _end(self, name: tuple[bytes, bytes]) -> None:
        cookie = self._cookies.pop(name, None)
        if cookie is not None:
            self._ended.append((cookie, self._ends))
            self._ends += 1

    def free_ended(self) -> None:
        """Free the subscribers that ended before all current receivers began to receive."""
        with self._lock:
            oldest = min((receiver.since for receiver in self.receiving.copy()), default=IDLE)
            free = []
            while self._ended and self._ended[0][1] < oldest:
                free.append(self._subscribers.pop(self._ended.popleft()[0]))
        del free  # without the lock, because finalizers may run any code


_all: weakref.WeakSet[Handlers] = weakref.WeakSet()


def _renew_locks() -> None:
    """Renew the locks in a forked child, where the threads that held them do not exist."""
    for handlers in _all:
        handlers.renew_lock()


system.after_fork(_renew_locks)
