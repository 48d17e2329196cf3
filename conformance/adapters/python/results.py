"""Converts the results that can grow. Their annotations say how, so a new field needs no edit."""

from typing import Any

from eventbroker import TopicHistory

PROTOCOL_NAMES = {"seconds": "duration"}


def can_grow(value: Any) -> bool:
    """Report whether the value is a history, or a result with fields beside a tuple's items."""
    if not isinstance(value, tuple):
        return hasattr(value, "_asdict")
    later_fields = getattr(type(value).__new__, "__kwdefaults__", None)
    return isinstance(value, TopicHistory) or bool(later_fields)


def fields_of(result: Any) -> dict[str, Any]:
    """Return all fields of a result, also those beside a tuple's items."""
    declaration = type(result).__new__ if isinstance(result, tuple) else type(result)
    return {
        PROTOCOL_NAMES.get(name, name): convert(getattr(result, name), annotation)
        for name, annotation in declaration.__annotations__.items()
        if name != "return"
    }


def convert(value: Any, annotation: Any) -> Any:
    """Return a time or duration in milliseconds.

    A missing number is None in Python and 0 in the protocol, so a 0 in its place becomes null.
    """
    if annotation in (float | None, int | None) and not value:
        return 0 if value is None else None
    return round(value * 1000) if isinstance(value, float) else value
