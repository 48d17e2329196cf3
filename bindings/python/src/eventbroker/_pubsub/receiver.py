"""Receiver: takes deliveries from the library and calls their handlers."""

from __future__ import annotations

from ctypes import addressof, byref, c_char, c_uint64
from functools import partial
from threading import get_ident
from typing import TYPE_CHECKING

from eventbroker._native import abi, ffi, no_wait
from eventbroker._native.accelerate import accelerator
from eventbroker._native.constants import (
    BUFFER_TOO_SMALL,
    CLOSED,
    DAMAGED,
    DISK_FULL,
    PUBSUB_ENDED,
    PUBSUB_NOT_CALLED,
    STORAGE,
)
from eventbroker._native.structs import PUBSUB_DELIVERY_LAYOUT

from .caller import Caller
from .message import Message
from .subscriber import NOT_CALLED

if TYPE_CHECKING:
    from collections.abc import Callable
    from weakref import ref

    from eventbroker._calls.buffer import Buffer

    from .handlers import Handlers

# Arguments of pubsub_settle after an exception outside the handler, which costs no attempt.
_INTERRUPTED = (PUBSUB_NOT_CALLED, None, 0)
_NOT_SAVED = (DAMAGED, DISK_FULL, STORAGE)
_HAS_NEXT = 2  # a result of pubsub_confirm
_CROWD = 32  # subscriptions
_HEAD_SIZE = PUBSUB_DELIVERY_LAYOUT.size
_FIRST_TEXT_SIZE = 1280  # bytes for a topic and a payload; the buffer grows if they need more
_IDLE_SIZE = 32768  # a thread frees a larger buffer before it waits
_read_head = PUBSUB_DELIVERY_LAYOUT.unpack_from
_new_tuple = tuple.__new__

drain_caller = Caller()


class Receiver:
    """Receives deliveries for one thread, one after the other.

    It holds no handler while it waits, so that a forgotten broker can be collected.
    """

    def __init__(self, caller: Caller, receive: Callable[[Buffer, int], int]) -> None:
        """Begin without a delivery. The function receive writes the next one into a buffer."""
        self._caller = caller
        self._receive = receive
        self._allocate(_HEAD_SIZE + _FIRST_TEXT_SIZE)

    def _allocate(self, size: int) -> None:
        self._buffer: Buffer = (c_char * size)()
        self.token = c_uint64.from_buffer(self._buffer)  # of the delivery; 0 if there is none

    def receive(self) -> int:
        """Receive a delivery. Return 1, or the library's status."""
        if len(self._buffer) > _IDLE_SIZE:
            self._allocate(_HEAD_SIZE + _FIRST_TEXT_SIZE)
        while (status := self._receive(self._buffer, len(self._buffer))) == BUFFER_TOO_SMALL:
            self._allocate(abi.needed() | 4095)  # because ctypes is slow to make a type for a size
        return status

    @property
    def needs_thread(self) -> bool:
        """Whether the pool needs another thread during this call (PS-11)."""
        return bool(_read_head(self._buffer)[4])

    def deliver(self, reference: ref[Handlers], has_slept: bool, lane: int = 0) -> tuple[int, int]:
        """Call the handler of the delivery, and of each delivery that follows a confirmation.

        Return how many messages were confirmed, and the library's status for the last one.

        A publish may have woken a crowd of threads. This one would then wait in the library behind
        them, while they poll for the GIL, so it releases the GIL in its first confirmation.
        Otherwise that would take longer than the call. With the worker of a lane, the accelerator
        then also waits for the following deliveries.
        """
        result: tuple[int, int]
        handlers = reference()
        is_crowded = has_slept and handlers is not None and len(handlers.subscribers) >= _CROWD
        if handlers is None:  # the broker is garbage
            result = (0, self._caller.settle(self.token.value, NOT_CALLED))
        elif handlers.is_in_memory and accelerator is not None:
            del handlers
            size = len(self._buffer)
            place = (addressof(self._buffer), size, is_crowded, lane if size <= _IDLE_SIZE else 0)
            result = accelerator.pubsub_deliver(reference, self._caller, Message, *place)
        else:
            result = self._deliver(handlers, is_crowded)
        self.token.value = 0
        return result

    def _deliver(self, handlers: Handlers, is_crowded: bool) -> tuple[int, int]:
        """Do the same as the loop of accel/pubsub.c. Change both together."""
        buffer = self._buffer
        caller = self._caller
        subscribers = handlers.subscribers
        in_backlog = no_wait.pubsub_confirm if handlers.is_in_memory else abi.pubsub_confirm
        confirm = abi.pubsub_confirm if is_crowded else in_backlog
        ident = get_ident()
        token = self.token.value
        arguments = (token, addressof(buffer), len(buffer))
        confirmed = 0
        status = _HAS_NEXT
        while status == _HAS_NEXT:
            caller.busy = True
            _, cookie, offset, attempt, _, topic_size, size = _read_head(buffer)
            if (subscriber := subscribers.get(cookie)) is None:
                return confirmed, caller.settle(token, NOT_CALLED)
            start = _HEAD_SIZE + topic_size
            data = buffer[start : start + size]
            payload = data if subscriber.binary else data.decode()
            message = _new_tuple(Message, (subscriber.topic, offset, payload, attempt))
            try:
                result = subscriber.handle(message, ident)
            except BaseException as error:
                return confirmed, caller.settle(token, error)
            if result is not True:
                return confirmed, caller.settle(token, result)
            del subscriber  # while busy, because finalizers may run any code
            caller.busy = False
            status = confirm(*arguments)
            confirm = in_backlog
            confirmed += status >= 0
        return confirmed, status

    def close(self) -> None:
        """Settle a delivery that an exception has left unsettled."""
        if self.token.value:
            abi.pubsub_settle(self.token, *_INTERRUPTED)


def walk(begin: Callable[[object], int], handlers: Handlers) -> tuple[int, int]:
    """Call the handlers for the walk that begin writes, if it writes any.

    Return the result of begin, and how many messages were confirmed.
    """
    handle = c_uint64()
    receiver = Receiver(drain_caller, partial(abi.pubsub_next, handle))
    try:
        status = begin(byref(handle))
        return status, _drain(receiver, handlers) if handle.value else 0
    finally:
        # Another Ctrl-C may come here. Python raises KeyboardInterrupt when a Python function
        # starts or after a C function has returned. Here are only calls of C functions, so each
        # of them is made.
        try:
            if receiver.token:
                abi.pubsub_settle(receiver.token, *_INTERRUPTED)
        finally:
            abi.pubsub_end(handle)


def _drain(receiver: Receiver, handlers: Handlers) -> int:
    """Call the handlers of all deliveries and return how many messages were confirmed (PS-05).

    The caller cleans up after an exception, in a function without a loop: in some
    versions of Python, a KeyboardInterrupt at the end of a loop skips the finally
    around that loop.
    """
    confirmed = 0
    failure = None
    while (status := receiver.receive()) == 1 or status in _NOT_SAVED:
        if status == 1:
            count, status = receiver.deliver(handlers.reference, has_slept=False)
            confirmed += count
        if status < 0:  # the message will be offered again; go on with the other subscriptions
            failure = ffi.error_of(status)
    if status == PUBSUB_ENDED:
        handlers.free_ended()
    elif status != CLOSED:  # a handler may have closed the broker
        ffi.check(status)
    if failure is not None:
        raise failure
    return confirmed
