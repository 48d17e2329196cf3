"""Named tuples that several brokers return, and how all records are printed."""

from __future__ import annotations

from typing import Any, Generic, NamedTuple

from .json_payload import read_json
from .payload import Payload

_SHOWN = 100  # characters or bytes of a payload


class BrokerRecord(NamedTuple, Generic[Payload]):
    """A record returned by EventBroker.poll: a named tuple.

    >>> record = BrokerRecord("orders", 0, 7, "a")
    >>> record.offset
    7
    >>> topic, partition, offset, payload = record
    """

    topic: str
    partition: int
    offset: int
    payload: Payload

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    def __repr__(self) -> str:
        return format_record(self)


class DeadLetter(NamedTuple, Generic[Payload]):
    """A message that failed in every attempt: a named tuple.

    >>> DeadLetter("orders", 7, "a", attempts=3, error="ValueError: boom").attempts
    3
    """

    topic: str
    offset: int
    payload: Payload
    attempts: int
    """Number of attempts."""
    error: str = ""
    """Error of the last attempt, for example "ValueError: boom", at most 1,024 bytes.

    It is empty for a MessageBroker, because nack takes no reason.
    """

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    def __repr__(self) -> str:
        return format_record(self)


def format_record(record: Any) -> str:
    """Return the repr of a record, with only the beginning of a long payload, and its length."""
    shown = []
    for name in getattr(record, "_fields", record.__match_args__):
        value = getattr(record, name)
        if name == "payload" and isinstance(value, (str, bytes)) and len(value) > _SHOWN:
            unit = "characters" if isinstance(value, str) else "bytes"
            shown.append(f"payload={value[:_SHOWN]!r}... ({len(value)} {unit})")
        else:
            shown.append(f"{name}={value!r}")
    return f"{type(record).__name__}({', '.join(shown)})"
