"""EncodedRecord: the arguments of send as the structs of eventbroker.h.

The structs are packed into bytes, which takes a fraction of the time that a class of ctypes takes.
But a packed pointer keeps nothing alive. So it points only into bytes, which can neither change nor
move, and the EncodedRecord refers to these. Keep it until the library's last call has returned.
"""

from __future__ import annotations

from collections.abc import Mapping
from struct import Struct, calcsize
from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import EVENT_MAX_PAYLOAD
from eventbroker._values.argument import (
    MAX_TIME,
    Duration,
    Time,
    check_bool,
    check_int,
    check_iterable,
    encode,
    encode_time,
    round_up,
    to_timestamp,
    value_error,
)
from eventbroker._values.batch import copy_pair
from eventbroker._values.json_payload import explain_payload

if TYPE_CHECKING:
    from collections.abc import Iterable

    from eventbroker._values.payload import Payload

type Headers[P: str | bytes = str] = Mapping[str, P] | Iterable[tuple[str, P]] | None

type EncodedRecord = tuple[bytes, bytes | None, int, bytes, bytes, list[bytes] | None]
"""The payload; the eb_event_send_options, or None; the length of all texts together; the id; the
key; and the texts of the headers, followed by their array."""

HEADER_LAYOUT = Struct("PqPq")  # eb_event_header
OPTIONS_LAYOUT = Struct("qPqPqPq7q")  # eb_event_send_options
RECORD_LAYOUT = Struct("PqP0q")  # eb_event_producer_record

NO_OPTIONS = bytes(OPTIONS_LAYOUT.size)

# In CPython, id(data) + _CONTENT is the address of the first byte. ctypes.cast would be slow.
_CONTENT = bytes.__basicsize__ - 1
_HEADER = 16  # bytes that a header counts besides its name and value
_OPTIONS_SIZE = OPTIONS_LAYOUT.size
_pack_options = OPTIONS_LAYOUT.pack
_pack_key = Struct(f"qPq{_OPTIONS_SIZE - calcsize('qPq')}x").pack  # the same for only a key, faster
_pack_record = RECORD_LAYOUT.pack


def encode_record(
    binary: bool,
    payload: Any,
    key: Any = None,
    headers: Any = None,
    at: Any = None,
    partition: int | None = None,
    delay: Duration | None = None,
    not_before: Time | None = None,
    record_id: Any = None,
    latest: bool = False,
) -> EncodedRecord:
    """Check and encode the arguments of send. A buffer that can change is copied."""
    number = 0 if partition is None else _check_partition(partition)
    try:
        data = encode("payload", payload, binary)
    except TypeError as error:
        raise explain_payload(error, payload, binary) from None
    if headers is at is partition is delay is not_before is record_id is None and latest is False:
        if key is None:
            return data, None, len(data), b"", b"", None
        k = encode("key", key, binary)
        length = len(k)
        options = _pack_key(_OPTIONS_SIZE, id(k) + _CONTENT, length)
        return data, options, len(data) + length, b"", k, None
    time = 0 if at is None else encode_time("time", at)
    k = b"" if key is None else encode("key", key, binary)
    texts, count, size = (None, 0, 0) if headers is None else _encode_headers(binary, headers)
    i = b"" if record_id is None else encode("id", record_id)
    options = _pack_options(
        _OPTIONS_SIZE,
        id(k) + _CONTENT if k else 0,
        len(k),
        id(i) + _CONTENT if i else 0,
        len(i),
        id(texts[-1]) + _CONTENT if texts and count else 0,
        count,
        partition is not None,
        number,
        at is not None,
        time,
        0 if delay is None else round_up("delay", delay),
        0 if not_before is None else _encode_not_before(not_before),
        0 if latest is False else check_bool("latest", latest),
    )
    return data, options, len(data) + len(k) + len(i) + size, i, k, texts


def pack_records(records: list[EncodedRecord]) -> bytes:
    """Return the array of eb_event_producer_record, which points into the records."""
    array = []
    for payload, options, _, _, _, _ in records:
        address = 0 if options is None else id(options) + _CONTENT
        array.append(_pack_record(id(payload) + _CONTENT, len(payload), address))
    return b"".join(array)


def _check_partition(partition: int) -> int:
    if (number := check_int("partition", partition)) < 0:
        raise value_error("partition", f"{number} is negative; None lets the broker choose")
    return number


def _encode_not_before(not_before: Time) -> int:
    return round_up("not_before", to_timestamp("not_before", not_before), MAX_TIME)


def _encode_headers(
    binary: bool, headers: Mapping[str, Payload] | Iterable[tuple[str, Payload]]
) -> tuple[list[bytes], int, int]:
    """Return the texts followed by the array of eb_event_header, its length, and their size."""
    given = headers.items() if isinstance(headers, Mapping) else headers
    texts: list[bytes] = []
    structs = []
    size = 0
    for i, pair in enumerate(check_iterable("headers", given)):
        name, value = copy_pair("headers", f"header {i}", pair)
        n = encode(f"headers: name of header {i}:", name)
        v = encode(f"headers: value of header {i}:", value, binary)
        texts += (n, v)
        structs.append(HEADER_LAYOUT.pack(id(n) + _CONTENT, len(n), id(v) + _CONTENT, len(v)))
        size += _HEADER + len(n) + len(v)
        if size > EVENT_MAX_PAYLOAD:  # the library will refuse them; do not copy the rest
            break
    texts.append(b"".join(structs))
    return texts, len(structs), size
