"""Encodes the arguments that are lists, and the cursor for listing delayed records."""

from __future__ import annotations

from array import array
from collections.abc import Sized
from ctypes import c_int64
from itertools import islice
from struct import pack
from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import EVENT_MAX_BATCH, EVENT_MAX_BATCH_BYTES, OUTCOME_NAMES
from eventbroker._native.structs import String

from .argument import (
    Time,
    check_int,
    check_iterable,
    copy_items,
    encode,
    encode_time,
    take_items,
    to_index,
    to_milliseconds,
    type_error,
    value_error,
)
from .consumer_record import ConsumerRecord, DelayedRecord, Failure, Settlement

if TYPE_CHECKING:
    from collections.abc import Iterable

    from .payload import Payload

type Deliveries = Iterable[int | ConsumerRecord[Any] | Failure[Any]]


def encode_messages(
    messages: Iterable[tuple[int, Payload]], binary: bool, max_payload: int
) -> tuple[bytes, int]:
    """Return the buffer for a batch of messages, and their number."""
    pairs = _copy_pairs("messages", "message", messages)
    payloads = []
    heads = []
    total = 0
    for i, (partition, payload) in enumerate(pairs):
        heads.append(check_int(f"messages: partition of message {i}:", partition))
        payloads.append(encode(f"messages: payload of message {i}:", payload, binary))
        heads.append(len(payloads[-1]))
        if len(payloads[-1]) > max_payload:  # the library will refuse it; do not copy the rest
            pairs = pairs[: i + 1]
            break
        total += heads[-1]
        if total > EVENT_MAX_BATCH_BYTES:  # the library refuses it for its headers alone
            pairs = pairs[: i + 1]
            payloads.clear()
            break
    return pack(f"<{len(heads)}q", *heads) + b"".join(payloads), len(pairs)


def encode_positions(positions: Iterable[tuple[int, int]]) -> tuple[bytes, int]:
    """Return the buffer for a batch of positions, and their number."""
    pairs = _copy_pairs("positions", "position", positions)
    numbers = []
    for i, (partition, offset) in enumerate(pairs):
        numbers.append(check_int(f"positions: partition of position {i}:", partition))
        numbers.append(check_int(f"positions: offset of position {i}:", offset))
    return pack(f"<{len(numbers)}q", *numbers), len(pairs)


def encode_settlements(settlements: Iterable[Settlement | ConsumerRecord[Any]]) -> array[int]:
    """Return an array with the five fields of each eb_event_settlement. The last is the result."""
    numbers: list[int] = []
    for i, item in enumerate(take_items("settlements", settlements, EVENT_MAX_BATCH)):
        if issubclass(type(item), ConsumerRecord):  # the frequent case, without the costly names
            numbers.append(check_int("settlements: partition of a record:", item.partition))
            numbers.append(check_int("settlements: delivery of a record:", item.delivery))
            numbers += (0, 0, 0)
        else:
            numbers += encode_settlement(item, i)
    return array("q", numbers)


def encode_settlement(
    value: Settlement | ConsumerRecord[Any], index: int | None = None
) -> tuple[int, int, int, int, int]:
    """Return the fields of an eb_event_settlement. index is None unless it is in a list."""
    value = value.ack() if isinstance(value, ConsumerRecord) else value
    name, of = ("settlement", "") if index is None else ("settlements", f" of settlement {index}")
    if not issubclass(type(value), Settlement):
        whole = name if index is None else f"{name}: settlement {index}:"
        raise type_error(whole, value, "Settlement or ConsumerRecord")
    return (
        check_int(f"{name}: partition{of}:", value.partition),
        check_int(f"{name}: delivery{of}:", value.delivery),
        to_index(f"{name}: outcome{of}:", value.outcome, OUTCOME_NAMES),
        to_milliseconds(f"{name}: rest{of}:", value.rest, 0),
        0,
    )


def encode_deliveries(deliveries: Deliveries) -> Any:
    """Return an array of delivery numbers."""
    if isinstance(deliveries, (Failure, ConsumerRecord)):  # named tuples are iterable
        raise type_error("deliveries", deliveries, "a list or another iterable")
    numbers = []
    for i, one in enumerate(copy_items("deliveries", deliveries)):
        record = one.record if isinstance(one, Failure) else one
        number = record.delivery if isinstance(record, ConsumerRecord) else record
        numbers.append(check_int(f"deliveries: delivery {i}:", number))
    return (c_int64 * len(numbers))(*numbers)


def encode_groups(groups: Iterable[str]) -> tuple[Any, int]:
    """Return an array of eb_string, which keeps its texts alive, and the number of groups.

    The library refuses too many groups before it reads the array, so that may be shorter.
    """
    first = islice(check_iterable("groups", groups), EVENT_MAX_BATCH + 1)  # it may be endless
    names = [encode(f"groups: group {i}:", g) for i, g in enumerate(first)]
    count = len(names)
    if count > EVENT_MAX_BATCH and isinstance(groups, Sized):
        count = max(count, len(groups))
    return (String * len(names))(*map(String, names, map(len, names), strict=True)), count


def encode_after(after: DelayedRecord[Any] | tuple[Time, int] | None) -> tuple[int, int]:
    """Return the arguments after_due_ms and after_sequence of eb_event_delayed."""
    if after is None:
        return 0, 0
    cursor = after[1:] if isinstance(after, DelayedRecord) else after
    if not isinstance(cursor, (tuple, list)) or len(cursor) != 2:  # noqa: PLR2004 - a pair has two
        raise type_error("after", after, "DelayedRecord or a pair of its due and sequence")
    due, sequence = cursor
    return encode_time("after_due", due), check_int("after_sequence", sequence)


def _copy_pairs(name: str, element: str, value: Iterable[Any]) -> list[tuple[Any, ...]]:
    """Return up to EVENT_MAX_BATCH pairs as tuples."""
    items = take_items(name, value, EVENT_MAX_BATCH)
    return [copy_pair(name, f"{element} {i}", pair) for i, pair in enumerate(items)]


def copy_pair(name: str, element: str, value: Any) -> tuple[Any, ...]:
    """Return a pair as a tuple. name is the argument, and element the part of it."""
    if not issubclass(type(value), (tuple, list)):
        raise type_error(f"{name}: {element}:", value, "a pair")
    pair = value if type(value) is tuple else tuple(value)
    if len(pair) != 2:  # noqa: PLR2004 - a pair has two
        raise value_error(name, f"{element}: has {len(pair)} elements; 2 are needed")
    return pair
