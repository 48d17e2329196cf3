"""ShortCall: publish, poll and the settlements by names, of the event and the message broker.

ctypes needs longer to convert their arguments than the library needs for the call. So they take
converted arguments: the result of ShortCall.prepare, then bytes, and word(n) for each integer.
"""

from __future__ import annotations

from ctypes import addressof, c_char
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi
from eventbroker._native.constants import CONNECTED, MAX_KAFKA_NAME
from eventbroker._native.ffi import pointer, take_words, word
from eventbroker._native.no_wait import LARGE_COPY
from eventbroker._values.argument import check_int, encode

from .background_call import call
from .buffer import Buffer, call_with_buffer

if TYPE_CHECKING:
    from collections.abc import Callable

type Arguments = tuple[Any, ...]

# The arguments of prepare => its result. Names that are too long to be valid stay out.
_prepared: dict[Arguments, Arguments] = {}
_MAX_PREPARED = 4096

# Unused buffers, each with its address and size as arguments. A poll takes one out, so that a
# signal handler or another thread uses another buffer. pop and append are atomic.
_free_buffers: list[tuple[Buffer, Arguments]] = []


class ShortCall:
    """A function of the library that keeps the GIL for a broker in memory; no_wait.py says why.

    If it fails, finds no record or finds no room, it is repeated without the GIL. That lets other
    threads run, because programs retry such a call until another thread has done its part.
    """

    def __init__(self, function: Callable[..., int], *names: str, number: str = "") -> None:
        """Wrap a function of abi.py whose handle is followed by these names, and this number."""
        self.with_gil = take_words(function, keeps_gil=True)
        self.without_gil = take_words(function, keeps_gil=False)
        self._names = names
        self._number = number

    def prepare(
        self, handle: int, topic: str, group: str = "", member: str = "", number: int = 0
    ) -> Arguments:
        """Check and convert the first arguments, which programs repeat in call after call."""
        key = (self, handle, topic, group, member, number)
        # Equal values of other types may have another result, for example 1 and True.
        is_plain = type(topic) is type(group) is type(member) is str and type(number) is int
        if is_plain and (arguments := _prepared.get(key)):
            return arguments
        arguments = (word(handle),)
        for data in map(encode, self._names, (topic, group, member), strict=False):
            arguments += (data, word(len(data)))
        if self._number:
            arguments += (word(check_int(self._number, number)),)
        if is_plain and max(len(topic), len(group), len(member)) <= MAX_KAFKA_NAME:
            if len(_prepared) >= _MAX_PREPARED:
                _prepared.clear()
            _prepared[key] = arguments
        return arguments

    def call(self, handle: int, first: Arguments, rest: Arguments, size: int = 0) -> int:
        """Return the result, or raise the error. size is the length of the payload."""
        keeps_gil = handle < CONNECTED and size <= LARGE_COPY
        if keeps_gil and (result := self.with_gil(*first + rest)) >= 0:
            return result
        return call(self._call_without_gil, handle, first + rest)

    def poll[T](self, handle: int, first: Arguments, read: Callable[..., T], binary: bool) -> T:
        """Add a buffer to the arguments, and return read(buffer, count, topic, binary)."""
        topic = first[1].decode()  # the caller's may be of a subclass of str
        if handle < CONNECTED:
            try:
                free = _free_buffers.pop()
            except IndexError:
                buffer = (c_char * LARGE_COPY)()  # a larger result fails, and so releases the GIL
                free = buffer, (pointer(addressof(buffer)), word(LARGE_COPY))
            try:
                if (count := self.with_gil(*first + free[1])) > 0:
                    return read(free[0], count, topic, binary)
            finally:
                _free_buffers.append(free)
        return call_with_buffer(self._call_without_gil, (handle, first), read, topic, binary)

    def _call_without_gil(self, _handle: int, arguments: Arguments, *place: int) -> int:
        """Make the call. call and call_with_buffer choose the thread by the first argument."""
        if place:
            arguments += (pointer(place[0]), word(place[1]))
        return self.without_gil(*arguments)


event_publish = ShortCall(abi.event_publish, "topic", number="partition")
event_poll = ShortCall(abi.event_poll, "topic", "group", "member", number="max_records")
event_ack = ShortCall(abi.event_ack, "topic", "group", "member", number="partition")
event_retry = ShortCall(abi.event_retry, "topic", "group", "member", number="partition")
message_publish = ShortCall(abi.message_publish, "topic")
message_poll = ShortCall(abi.message_poll, "topic", "group")
message_ack = ShortCall(abi.message_ack, "topic", "group")
message_nack = ShortCall(abi.message_nack, "topic", "group")
