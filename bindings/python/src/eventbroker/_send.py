"""Sending: a call of send, which may wait for room."""

from __future__ import annotations

import time
from collections.abc import Mapping
from ctypes import byref, c_int64, c_uint64
from functools import partial
from typing import TYPE_CHECKING, NamedTuple, TypeAlias

from . import _abi
from ._argument import (
    INT64_MIN,
    MAX_TIME,
    check_int,
    check_iterable,
    check_timeout,
    encode,
    to_milliseconds,
    value_error,
)
from ._batch import copy_pair
from ._broker import MAX_PAYLOAD
from ._errand import Errand, arun, needs_helper, run
from ._ffi import FULL, check
from ._lazy import asyncio
from ._poller import Poller
from ._wait import call_and_wait, find_end
from ._words import WordWriter

if TYPE_CHECKING:
    from collections.abc import Iterable

    from ._payload import Payload

Headers: TypeAlias = "Mapping[str, Payload] | Iterable[tuple[str, Payload]] | None"

_ANY_PARTITION = -1
_NOW = INT64_MIN
_PLAIN = _NOW.to_bytes(8, "little", signed=True) + bytes(16)  # no time, key or headers
_MAX_DELAY = 3650 * 86_400  # seconds
_HEADER = 16  # bytes that a header counts besides its name and value


class Position(NamedTuple):
    """Where a record is, returned by EventBroker.send: a named tuple."""

    partition: int
    offset: int
    """The offset in the partition, or DELAYED."""


class Sending:
    """A record with the arguments of send, checked and converted for the library."""

    def __init__(
        self,
        broker: int,
        binary: bool,
        topic: str,
        payload: Payload,
        key: Payload | None,
        headers: Headers[Payload],
        at: float | None,
        partition: int | None,
        delay: float | None,
        not_before: float | None,
    ) -> None:
        """Publish nothing yet."""
        t = encode("topic", topic)
        number = _ANY_PARTITION if partition is None else check_int("partition", partition)
        if partition is not None and number < 0:
            raise value_error("partition", f"{number} is negative; None lets the broker choose")
        data = encode("payload", payload, binary)
        attributes = _encode_attributes(binary, key, headers, at)
        self._record = (broker, t, len(t), number, data, len(data), attributes, len(attributes))
        self._due = (
            _round_up("delay", delay, _MAX_DELAY),
            _round_up("not_before", not_before, MAX_TIME),
        )
        self._sender = c_uint64()
        self._offset = c_int64()
        # Not a method, because a signal handler can raise at the start of a Python function.
        # The record would then stay in the queue.
        self._stop = partial(_abi.event_sender_stop, self._sender, byref(self._offset))

    def send(self, timeout: float | None) -> Position:
        """Publish the record, and wait for room if there is none."""
        check_timeout(timeout)
        partition = self._try()
        if self._must_wait(partition, timeout):
            try:
                self._enqueue()
                wait_for_room(self._sender.value, timeout)
            finally:
                partition = self._stop()
        return self._position(partition)

    async def asend(self, timeout: float | None) -> Position:
        """Do the same as send for asyncio."""
        end = find_end(timeout)
        partition = self._try()
        if self._must_wait(partition, timeout):
            poller = Poller.of_running_loop()
            try:
                self._enqueue()
                await poller.wait(self._sender.value, end - time.monotonic(), self._stop)
            finally:
                partition = self._stop()
        return self._position(partition)

    def _try(self) -> int:
        return int(_abi.event_send_later(*self._record, *self._due, 0, byref(self._offset)))

    def _must_wait(self, partition: int, timeout: float | None) -> bool:
        """Return whether the result of _try leads to a wait. A delayed record never waits."""
        return partition == FULL and timeout != 0 and not any(self._due)

    def _enqueue(self) -> None:
        check(_abi.event_sender(*self._record, byref(self._sender)))

    def _position(self, partition: int) -> Position:
        return Position(check(partition), self._offset.value)


class ConnectedSending(Sending):
    """A record for a broker in a cluster or in a file, where each step may wait."""

    def send(self, timeout: float | None) -> Position:
        """Publish the record, and wait for room if there is none."""
        check_timeout(timeout)
        begin, is_direct = partial(self._begin, timeout), not needs_helper(self._record[0])
        try:
            if position := begin() if is_direct else run(begin, lambda _: self._stop()):
                return position
            wait_for_room(self._sender.value, timeout)
            if is_direct:
                return self._end()
        except BaseException:
            if self._sender or not is_direct:
                self._cancel()
            raise
        return run(self._end)

    async def asend(self, timeout: float | None) -> Position:
        """Do the same as send for asyncio."""
        end, poller = find_end(timeout), Poller.of_running_loop()
        begin = partial(self._begin, timeout)
        if position := await arun(begin, lambda _: self._stop(), poller.calls):
            return position
        try:
            await poller.wait(self._sender.value, end - time.monotonic())
            return await arun(self._end, limit=poller.calls)
        except asyncio.CancelledError:
            await arun(self._cancel)
            raise

    def _begin(self, timeout: float | None) -> Position | None:
        """Publish the record, or put it into the queue and return None."""
        partition = self._try()
        if not self._must_wait(partition, timeout):
            return self._position(partition)
        self._enqueue()
        return None

    def _end(self) -> Position:
        return self._position(self._stop())

    def _cancel(self) -> None:
        Errand(self._stop).start().wait_briefly()


def wait_for_room(sender: int, timeout: float | None) -> None:
    """Wait until the record of a sender is published or refused, or the time is over."""
    call_and_wait(_abi.event_sender_wait, (sender,), timeout, 0)


def _round_up(name: str, seconds: float | None, high: float) -> int:
    """Return milliseconds, rounded up, so that no record comes early. None is 0."""
    if seconds is None:
        return 0
    milliseconds = to_milliseconds(name, seconds, 0, high)
    return milliseconds + (milliseconds / 1000 < seconds)


def _encode_attributes(
    binary: bool, key: Payload | None, headers: Headers[Payload], at: float | None
) -> bytes:
    """Return the frame "attributes" of eventbroker.h."""
    if key is None and headers is None and at is None:
        return _PLAIN
    words = WordWriter("headers")
    words.count(_NOW if at is None else to_milliseconds("time", at, 0, MAX_TIME))
    words.octets(b"" if key is None else encode("key", key, binary))
    given = headers.items() if isinstance(headers, Mapping) else headers
    texts, size = [], 0
    for i, pair in enumerate(() if given is None else check_iterable("headers", given)):
        name, value = copy_pair("headers", f"header {i}", pair)
        texts.append(encode(f"headers: name of header {i}:", name))
        texts.append(encode(f"headers: value of header {i}:", value, binary))
        size += _HEADER + len(texts[-2]) + len(texts[-1])
        if size > MAX_PAYLOAD:  # the library will refuse them; do not copy the rest
            break
    words.count(len(texts) // 2)
    for text in texts:
        words.octets(text)
    return words.frame()
