"""Buffers into which the library writes results that are more than a number.

A result with several items has a header for each item, then the texts of all
items without gaps.
"""

from __future__ import annotations

from ctypes import addressof, c_char
from functools import partial
from itertools import accumulate
from struct import Struct, unpack_from
from typing import TYPE_CHECKING, Any

from eventbroker._native.abi import needed
from eventbroker._native.constants import (
    BUFFER_TOO_SMALL,
    CONNECTED,
    EVENT_DEFAULT_PAYLOAD,
    EVENT_MAX_RECORDS,
)
from eventbroker._native.ffi import check
from eventbroker._native.structs import (
    EVENT_CONSUMER_RECORD_LAYOUT,
    EVENT_DELAYED_RECORD_LAYOUT,
    EVENT_FAILURE_LAYOUT,
    EVENT_RECORD_LAYOUT,
    PUBSUB_DEAD_LETTER_LAYOUT,
    PUBSUB_SUBSCRIPTION_STATUS_LAYOUT,
)
from eventbroker._native.system import system
from eventbroker._values.consumer_record import ConsumerRecord, DelayedRecord, Failure
from eventbroker._values.record import BrokerRecord

from .background_call import needs_executor, run

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

type Buffer = Any  # an array of c_char; its type does not say that slices are bytes
type _Place = tuple[int, int]  # the address and the size of a buffer

_HEAD_SIZE = EVENT_RECORD_LAYOUT.size
_SIZE = EVENT_MAX_RECORDS * (_HEAD_SIZE + EVENT_DEFAULT_PAYLOAD)
_RECORD_CODES = EVENT_RECORD_LAYOUT.format.removeprefix("<")
_RECORDS = [Struct("<" + _RECORD_CODES * count) for count in range(EVENT_MAX_RECORDS + 1)]
_read_head = EVENT_RECORD_LAYOUT.unpack_from
_new_tuple = tuple.__new__

# Unused buffers with their places. Each call takes one out, so that a signal
# handler or another thread that calls meanwhile uses another one. pop and append
# are atomic.
_free_buffers: list[tuple[Buffer, _Place]] = []


def make_buffer(size: int) -> Buffer:
    """Return a new buffer. A large one takes time and memory only for the pages that are used."""
    if size <= 2 * _SIZE:
        return (c_char * size)()
    return (c_char * size).from_buffer(system.map_memory(size))


def call_with_buffer[T](
    call: Callable[..., int],
    arguments: tuple[object, ...],
    read: Callable[..., T],
    *options: object,
) -> T:
    """Make a call that also takes a buffer, and return read(buffer, its result, *options)."""
    if type(handle := arguments[0]) is int and handle >= CONNECTED and needs_executor(handle):
        again: Callable[[], T] = partial(call_with_buffer, call, arguments, read, *options)
        return run(again)
    try:
        free = _free_buffers.pop()
    except IndexError:
        free = _allocate(_SIZE)
    try:
        buffer, place = free
        while (count := call(*arguments + place)) == BUFFER_TOO_SMALL:
            buffer, place = _allocate_needed()
        return read(buffer, check(count), *options)
    finally:
        _free_buffers.append(free)


def _allocate(size: int) -> tuple[Buffer, _Place]:
    buffer = make_buffer(size)
    return buffer, (addressof(buffer), size)


def _allocate_needed() -> tuple[Buffer, _Place]:
    """Return a buffer for the result that did not fit. It may be very large, so do not keep it."""
    return _allocate(needed() * 5 // 4)  # other threads may add records before the next call


def read_broker_records(
    buffer: Buffer, count: int, topic: str, binary: bool
) -> list[BrokerRecord[Any]]:
    """Return the records that a poll of an EventBroker takes."""
    if count == 1:  # the most frequent case, in less time
        offset, partition, length = _read_head(buffer)
        data = buffer[_HEAD_SIZE : _HEAD_SIZE + length]
        fields = (topic, partition, offset, data if binary else data.decode())
        return [_new_tuple(BrokerRecord, fields)]
    records = []  # a comprehension and the constructor would each add a call
    for offset, partition, payload in read_records(buffer, count, binary):
        records.append(_new_tuple(BrokerRecord, (topic, partition, offset, payload)))
    return records


def read_records(buffer: Buffer, count: int, binary: bool) -> list[tuple[int, int, Any]]:
    """Return the offset, the partition (or the attempts) and the payload of each record."""
    if count == 1:  # the most frequent case, in half the time
        offset, partition, length = _read_head(buffer)
        payload = buffer[_HEAD_SIZE : _HEAD_SIZE + length]
        return [(offset, partition, payload if binary else payload.decode())]
    if count == 0:
        return []
    if count <= EVENT_MAX_RECORDS:
        heads = _RECORDS[count].unpack_from(buffer)
    else:  # dead letters
        heads = unpack_from("<" + _RECORD_CODES * count, buffer)
    payloads = _read_payloads(buffer, count * _HEAD_SIZE, heads[2::3], binary)
    return [*zip(heads[::3], heads[1::3], payloads, strict=True)]


def _read_payloads(buffer: Buffer, start: int, lengths: Sequence[int], binary: bool) -> list[Any]:
    """Return consecutive payloads. The lengths are in bytes."""
    ends = [*accumulate(lengths)]
    if ends[-1] > _SIZE:  # a copy of all payloads would double the memory
        places = zip(ends, lengths, strict=True)
        parts = (buffer[start + end - length : start + end] for end, length in places)
        return [*parts] if binary else [part.decode() for part in parts]
    data = buffer[start : start + ends[-1]]
    decode_once = not binary and data.isascii()  # which is faster
    if decode_once:
        data = data.decode()
    payloads = [data[end - length : end] for end, length in zip(ends, lengths, strict=True)]
    return payloads if binary or decode_once else [payload.decode() for payload in payloads]


def read_consumer_records(
    buffer: Buffer, count: int, topic: str, binary: bool
) -> list[ConsumerRecord[Any]]:
    """Return the records that Consumer.next takes, or the dead letters of an EventBroker."""
    found = []
    start = count * EVENT_CONSUMER_RECORD_LAYOUT.size
    heads: Iterable[Any] = (
        [EVENT_CONSUMER_RECORD_LAYOUT.unpack_from(buffer)]  # the most frequent case, in less time
        if count == 1
        else EVENT_CONSUMER_RECORD_LAYOUT.iter_unpack(buffer[:start])
    )
    for offset, delivery, partition, attempt, length, attributes in heads:
        end = start + length
        payload = buffer[start:end] if binary else buffer[start:end].decode()
        record = ConsumerRecord(topic, partition, offset, payload, attempt, delivery)
        start = end + attributes
        if attributes:
            record.__dict__["_attributes"] = buffer[end:start]
        found.append(record)
    return found


def read_failures(buffer: Buffer, count: int, topic: str, binary: bool) -> list[Failure[Any]]:
    """Return the dead letters of an EventBroker with their causes."""
    found = []
    start = count * EVENT_FAILURE_LAYOUT.size
    for *head, time, reason_len, member_len in EVENT_FAILURE_LAYOUT.iter_unpack(buffer[:start]):
        record, reason = _read_record(head, buffer, start, topic, binary)
        member = reason + reason_len
        start = member + member_len
        texts = buffer[reason:member].decode(), buffer[member:start].decode()
        found.append(Failure(record, *texts, time / 1000))
    return found


def read_delayed(buffer: Buffer, count: int, topic: str, binary: bool) -> list[DelayedRecord[Any]]:
    """Return delayed records with their due times."""
    found = []
    start = count * EVENT_DELAYED_RECORD_LAYOUT.size
    for *head, due, sequence in EVENT_DELAYED_RECORD_LAYOUT.iter_unpack(buffer[:start]):
        record, start = _read_record(head, buffer, start, topic, binary)
        found.append(DelayedRecord(record, due / 1000, sequence))
    return found


def _read_record(
    head: list[int], buffer: Buffer, start: int, topic: str, binary: bool
) -> tuple[ConsumerRecord[Any], int]:
    """Return the record with this header and its payload at start, and where its attributes end."""
    end = start + sum(head[-2:])
    single = EVENT_CONSUMER_RECORD_LAYOUT.pack(*head) + buffer[start:end]
    return read_consumer_records(single, 1, topic, binary)[0], end


def read_dead_letters(buffer: Buffer, count: int, binary: bool) -> list[tuple[int, Any, int, str]]:
    """Return the offset, the payload, the attempts and the error of each dead letter."""
    found = []
    start = count * PUBSUB_DEAD_LETTER_LAYOUT.size
    for offset, attempts, length, extra in PUBSUB_DEAD_LETTER_LAYOUT.iter_unpack(buffer[:start]):
        middle = start + length
        end = start + length + extra
        payload = buffer[start:middle] if binary else buffer[start:middle].decode()
        found.append((offset, payload, attempts, buffer[middle:end].decode()))
        start = end
    return found


def read_status(buffer: Buffer, subscribed: int) -> tuple[bool, int, int, int, str]:
    """Return the fields of a Status."""
    offset, attempts, lost, length = PUBSUB_SUBSCRIPTION_STATUS_LAYOUT.unpack_from(buffer)
    start = PUBSUB_SUBSCRIPTION_STATUS_LAYOUT.size
    reason = buffer[start : start + length].decode()
    return subscribed == 1, offset, attempts, lost, reason


def read_bytes(buffer: Buffer, size: int) -> bytes:
    """Return the first size bytes."""
    return bytes(buffer[:size])
