"""Converts the results that can grow. Their annotations say how, so a new field needs no edit."""

from typing import Any

from eventbroker import TopicHistory

PROTOCOL_NAMES = {"seconds": "duration"}


def can_grow(value: Any) -> bool:
    """Report whether the value is a history, or a result that is no tuple."""
    is_tuple = isinstance(value, tuple)
    return isinstance(value, TopicHistory) or (hasattr(value, "_asdict") and not is_tuple)


def fields_of(result: Any) -> dict[str, Any]:
    """Return all fields of a result."""
    return {
        PROTOCOL_NAMES.get(name, name): convert(getattr(result, name), annotation)
        for name, annotation in type(result).__annotations__.items()
    }


def convert(value: Any, annotation: Any) -> Any:
    """Return a time or duration in milliseconds.

    A missing number is None in Python and 0 in the protocol, so a 0 in its place becomes null.
    """
    if annotation in (float | None, int | None) and not value:
        return 0 if value is None else None
    return round(value * 1000) if isinstance(value, float) else value
