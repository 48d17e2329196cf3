"""Converts between payloads and the values of send(json=...) and record.json()."""

from __future__ import annotations

from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING, Any

from eventbroker._native.lazy import json, re

from .argument import encode, type_error, value_error, wrong_type

if TYPE_CHECKING:
    from collections.abc import Callable

NO_PAYLOAD = "invalid argument: payload: is missing; pass a payload or json="


def write_json(payload: object, value: object, binary: bool) -> Any:
    """Return the payload for the argument json: compact JSON, as bytes if the broker is binary.

    Raises:
        TypeError: the caller has also passed a payload, JSON has no form for a part of value, or
            a key of a dict is no str.
        ValueError: value has NaN, an infinity or a lone surrogate, or contains itself.
    """
    if payload is not ...:
        raise TypeError("invalid argument: json: pass a payload or json=, but not both")
    try:
        text = _get_encoder()(value)
    except TypeError as error:
        hint = "convert it to a dict, list, str or number"
        raise TypeError(f"invalid argument: json: {error}; {hint}") from None
    except (ValueError, RecursionError) as error:
        raise value_error("json", str(error)) from None
    if _get_key_finder()(text):
        _check_keys(value)
    if binary or not text.isascii():
        data = encode("json", text)  # so that the error for a surrogate names this argument
        return data if binary else text
    return text


def encode_payload(payload: Any, binary: bool) -> bytes:
    """Return the bytes of the payload of a call that also takes json."""
    try:
        return encode("payload", payload, binary)
    except TypeError as error:
        raise explain_payload(error, payload, binary) from None


def explain_payload(error: TypeError, payload: object, binary: bool) -> Exception:
    """Return the error for a payload of the wrong type, in a call that also takes json."""
    if payload is ...:
        return TypeError(NO_PAYLOAD)
    if isinstance(payload, (dict, list, int, float)):
        return type_error("payload", payload, "bytes" if binary else "str", "pass it as json=")
    return error


def _check_keys(value: object) -> None:
    """Raise TypeError if JSON would change a key of a dict. value must not contain itself."""
    parts = [value]
    while parts:
        part = parts.pop()
        if isinstance(part, (list, tuple)):
            parts += part
        elif isinstance(part, dict):
            parts += part.values()
            for key in part:
                if not isinstance(key, str):
                    hint = "JSON would turn it into a str, so convert it with str()"
                    raise wrong_type("json: a key of a dict", key, "str", hint)


@cache
def _get_key_finder() -> Callable[[str], object]:
    """Return a search for keys that may have been a number, a bool or None.

    It is much faster than _check_keys, which few values then need.
    """
    return re.compile(r'":(?:(?<=[0-9]":)|(?<=true":)|(?<=false":)|(?<=null":))').search


@cache
def _get_encoder() -> Callable[[object], str]:
    """Return the function that encodes a value.

    JSONEncoder.encode spends a third of its time on preparing the encoder that is written in C. So
    this calls that one directly, unless it is missing or differs, because it is not documented.
    """
    public = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"))
    internal: Any = json.encoder
    # After default and the encoder of a str: indent, two separators, sort_keys, skipkeys, allow_nan
    nan = public.allow_nan
    options = (public.default, internal.encode_basestring, None, ":", ",", False, False, nan)

    def encode_directly(value: object) -> str:
        return "".join(internal.c_make_encoder({}, *options)(value, 0))

    sample = {"b": [1.5, None], "a": "\u00e9"}
    with suppress(TypeError, AttributeError):
        if encode_directly(sample) == public.encode(sample):
            return encode_directly
    return public.encode


def read_json(record: Any) -> Any:
    """Return the value in the payload of a record of any type.

    Raises:
        json.JSONDecodeError: the payload is not JSON. The message says which record it is.
    """
    try:
        return json.loads(record.payload)
    except json.JSONDecodeError as error:
        found = (error.msg, error.doc, error.pos)
    except (ValueError, RecursionError) as error:  # bytes that are no text, or a limit of Python
        found = (str(error), "", 0)
    raise json.JSONDecodeError(f"{_describe(record)} is not JSON: {found[0]}", *found[1:])


def _describe(record: Any) -> str:
    if not hasattr(record, "topic"):  # a ProducerRecord
        return "the payload"
    if not hasattr(record, "partition"):
        return f"the message at offset {record.offset} of topic {record.topic}"
    if record.offset < 0:
        name = "" if record.id is None else f" {record.id!r}"
        return f"the delayed record{name} of topic {record.topic}"
    position = f"offset {record.offset} of partition {record.partition}"
    return f"the record at {position} of topic {record.topic}"
