"""Payloads, keys and values of headers, which are bytes with the option binary."""

import json
from typing import Any

_expected: list[type] = [str]  # the type that the broker of the current case takes and returns
_files: dict[str, type] = {}  # path => the type of the broker that was written there


def expect(options: dict[str, Any], path: str | None = None) -> None:
    """Choose the type by the options of the broker, or by those that have created its file."""
    _expected[0] = bytes if options.get("binary") else str
    if path is not None:
        _expected[0] = _files.setdefault(path, _expected[0])


def expect_in_backup(path: str) -> None:
    """Remember that this file has the type of the current broker."""
    _files[path] = _expected[0]


def encode(value: Any) -> Any:
    """Convert a string of the protocol to the type that the broker takes."""
    return value.encode() if _expected[0] is bytes and isinstance(value, str) else value


def parse_json(value: Any) -> Any:
    """Return the dict that a program would pass as json= to get this payload, or None."""
    if not (isinstance(value, str) and value.startswith(('{"', "{}"))):
        return None
    try:
        parsed = json.loads(value)
    except ValueError:
        return None
    return parsed if _write_json(parsed) == value else None


def _write_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def read(record: Any) -> Any:
    """Return the payload of a record or message. If it is JSON, read it with the method json."""
    value = decode(record.payload)
    return value if parse_json(value) is None else _write_json(record.json())


def decode(value: Any) -> Any:
    """Return bytes as a string, unless they are not UTF-8.

    The protocol has one form for both types, so a value of the wrong type becomes a complaint.
    """
    if type(value) is not _expected[0]:
        return f"{value!r} is not {_expected[0].__name__}"
    try:
        return value.decode() if isinstance(value, bytes) else value
    except UnicodeDecodeError:
        return value
