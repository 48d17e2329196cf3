"""Receiver: takes deliveries from the library and calls their handlers."""

from __future__ import annotations

from ctypes import byref, c_char, c_uint64
from typing import TYPE_CHECKING

from eventbroker._calls.result import describe_error
from eventbroker._native import abi, ffi, log
from eventbroker._native.constants import (
    BUFFER_TOO_SMALL,
    CLOSED,
    DAMAGED,
    DISK_FULL,
    PUBSUB_CONFIRMED,
    PUBSUB_DEFAULT_PAYLOAD,
    PUBSUB_FAILED,
    PUBSUB_MAX_IDENTIFIER,
    STORAGE,
)
from eventbroker._native.structs import PUBSUB_DELIVERY_LAYOUT, Log

from .handlers import IDLE, Handlers, Message, Result, Subscriber

if TYPE_CHECKING:
    import weakref
    from collections.abc import Callable

    from eventbroker._calls.buffer import Buffer

INTERRUPTED = (PUBSUB_FAILED, b"interrupted", len(b"interrupted"))  # arguments of pubsub_settle
_NOT_SAVED = (DAMAGED, DISK_FULL, STORAGE)


class Receiver:
    """Receives deliveries for one thread, one after the other.

    It holds no handler while it waits, so that a forgotten broker can be collected.
    """

    def __init__(
        self, handlers: weakref.ref[Handlers], receive: Callable[[Buffer, int], int]
    ) -> None:
        """Begin without a delivery. The function receive writes the next one into a buffer."""
        self.since: float = IDLE
        self._handlers = handlers
        self._receive = receive
        self._allocate(PUBSUB_DELIVERY_LAYOUT.size + PUBSUB_MAX_IDENTIFIER + PUBSUB_DEFAULT_PAYLOAD)
        self._subscriber: Subscriber | None = None
        self._entry = Log()

    def _allocate(self, size: int) -> None:
        self._buffer: Buffer = (c_char * size)()
        self.token = c_uint64.from_buffer(self._buffer)  # of the delivery; 0 if there is none

    def receive(self) -> int:
        """Receive a delivery and look up its subscriber. Return 1, or the library's status."""
        if not self._notify(Handlers.begin):
            return CLOSED
        try:
            while (status := self._receive(self._buffer, len(self._buffer))) == BUFFER_TOO_SMALL:
                self._allocate(abi.needed())
            if status == 1 and (handlers := self._handlers()):
                cookie = PUBSUB_DELIVERY_LAYOUT.unpack_from(self._buffer)[1]
                self._subscriber = handlers.find(cookie)
        finally:
            self._notify(Handlers.finish)
        return status

    def _notify(self, method: Callable[[Handlers, Receiver], None]) -> bool:
        """Call the method, and return whether the broker still exists."""
        if handlers := self._handlers():
            method(handlers, self)
        return handlers is not None

    @property
    def needs_thread(self) -> bool:
        """Whether the pool needs another thread during this call (PS-11)."""
        return bool(PUBSUB_DELIVERY_LAYOUT.unpack_from(self._buffer)[4])

    def call_handler(self) -> Result:
        """Call the handler with the message that was received."""
        subscriber = self._subscriber
        self._subscriber = None
        if subscriber is None:
            return Result(PUBSUB_FAILED, b"the handler does not exist any more")
        head = PUBSUB_DELIVERY_LAYOUT.unpack_from(self._buffer)
        _, _, offset, attempt, _, topic_size, size = head
        start = PUBSUB_DELIVERY_LAYOUT.size + topic_size
        data = self._buffer[start : start + size]
        payload = data if subscriber.binary else data.decode()
        try:
            return subscriber.call(Message(subscriber.topic, offset, payload, attempt))
        except BaseException as error:
            return Result(PUBSUB_FAILED, describe_error(error), error)

    def settle(self, result: Result) -> int:
        """Report the result, and log its warning. Return 1, or the library's status."""
        outcome, reason, _ = result
        entry = self._entry
        status: int = abi.pubsub_settle_with_log(
            self.token, outcome, reason, len(reason), byref(entry)
        )
        self.token.value = 0
        if entry.level:
            log.write(entry.level, entry.text)
        return status

    def close(self) -> None:
        """Settle a delivery that an exception has left unsettled."""
        self._notify(Handlers.finish)
        if self.token.value:
            abi.pubsub_settle(self.token, *INTERRUPTED)


def drain(receiver: Receiver) -> int:
    """Call the handlers of all deliveries and return how many messages were confirmed (PS-05).

    The caller cleans up after an exception, in a function without a loop: in some
    versions of Python, a KeyboardInterrupt at the end of a loop skips the finally
    around that loop.
    """
    confirmed = 0
    failure = None
    while (status := receiver.receive()) == 1 or status in _NOT_SAVED:
        if status == 1:
            result = receiver.call_handler()
            status = receiver.settle(result)
            if result.interrupt is not None:
                raise result.interrupt
            confirmed += status == 1 and result.outcome == PUBSUB_CONFIRMED
        if status < 0:  # the message will be offered again; go on with the other subscriptions
            failure = ffi.error_of(status)
    if status != CLOSED:  # a handler may have closed the broker
        ffi.check(status)
    if failure is not None:
        raise failure
    return confirmed
