"""Encodes the order of a group, and the rules for failed attempts."""

from __future__ import annotations

from math import inf
from typing import Any, Literal

from eventbroker._native.constants import OFF, ORDER_NAMES

from .argument import (
    MAX_DELAY,
    MIN_SECONDS,
    Duration,
    check_bool,
    check_int,
    encode,
    round_up,
    to_index,
    to_milliseconds,
    to_seconds,
    value_error,
    wrong_type,
)

type Order = Literal["partition", "key"]
type Rules = tuple[int | None, Duration, Duration | None, bool | None, Order | None]
"""max_attempts, backoff, max_backoff, jitter and order."""


def encode_service_rules(rules: Rules, retry_for: Duration | None) -> dict[str, int]:
    """Return these fields of EventServiceOptions, where 0 is the default and OFF a written 0."""
    max_attempts, backoff, max_backoff, jitter, order = rules
    attempts = None if max_attempts is None else check_max_attempts(max_attempts)
    return {
        "max_attempts": 0 if attempts is None else encode_count("max_attempts", attempts),
        "backoff_ms": to_milliseconds("backoff", backoff) or OFF,
        "max_backoff_ms": encode_duration("max_backoff", max_backoff),
        "jitter": 0 if jitter is None else check_bool("jitter", jitter) or OFF,
        "order": encode_order(order),
        "retry_for_ms": _encode_retry_for(retry_for),
    }


def encode_count(name: str, value: int) -> int:
    """Return a written number for EventServiceOptions."""
    if (number := check_int(name, value)) == OFF:  # the library would take it for 0
        raise value_error(name, f"{number} is negative")
    return number or OFF


def encode_duration(name: str, duration: Duration | None) -> int:
    """Return an option in milliseconds, or 0 for None."""
    return 0 if duration is None else to_milliseconds(name, duration)


def encode_order(order: Order | None) -> int:
    """Return the number of an order for the library. An empty order counts as omitted."""
    if order is None or not encode("order", order):
        return 0
    return 1 + to_index("order", order, ORDER_NAMES[1:])


def check_max_attempts(given: Any) -> int:
    """Do the same as check_int, with a hint for those who want no limit."""
    if given is None or (type(given) is float and given == inf):
        raise wrong_type("max_attempts", given, "int", "for no limit, pass max_attempts=0")
    return check_int("max_attempts", given)


def _encode_retry_for(retry_for: Duration | None) -> int:
    if retry_for is None:
        return 0
    seconds = to_seconds("retry_for", retry_for)
    if seconds > MAX_DELAY:
        hint = "for no limit, omit it and pass max_attempts=0"
        raise value_error("retry_for", f"must be at most 3,650 days; {hint}")
    if (milliseconds := round_up("retry_for", seconds)) == 0:  # the library would take a default
        raise value_error("retry_for", "must be more than 0; for no retries, pass max_attempts=1")
    if seconds < MIN_SECONDS:
        raise value_error("retry_for", f"{seconds} is less than {MIN_SECONDS} seconds")
    return milliseconds
