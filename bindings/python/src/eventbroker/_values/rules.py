"""Encodes the order of a group, and the rules for failed attempts."""

from __future__ import annotations

from math import inf
from typing import Any, Literal, TypeAlias

from eventbroker._native.constants import (
    EVENT_DEFAULT_ATTEMPTS,
    EVENT_NO_JITTER,
    ORDER_NAMES,
)

from .argument import (
    MAX_DELAY,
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

Order: TypeAlias = Literal["partition", "key"]
Rules: TypeAlias = tuple[int, Duration, Duration, bool, Order]  # the arguments of encode_rules


class _Omitted:
    """A default that the library chooses. Signatures show no value for it."""

    __slots__ = ()

    def __repr__(self) -> str:
        return "<omitted>"


class _OmittedStr(_Omitted, str):
    __slots__ = ()


class _OmittedInt(_Omitted, int):
    def __str__(self) -> str:
        return repr(int(self))


class _OmittedBool(_Omitted, int):  # bool can have no subclass
    def __str__(self) -> str:
        return repr(bool(self))


# Their types tell them from the caller's values. They equal the released defaults, because programs
# may read these from a signature and compute with them.
OMITTED_ORDER: Any = _OmittedStr("partition")
OMITTED_ATTEMPTS: Any = _OmittedInt(3)
OMITTED_JITTER: Any = _OmittedBool(0)
OMITTED_DURATION: Any = _OmittedInt(0)


def encode_rules(
    max_attempts: int, backoff: Duration, max_backoff: Duration, jitter: bool, order: Order
) -> dict[str, int]:
    """Return the fields that EventRules and EventServiceOptions share."""
    return {
        "max_attempts": _encode_max_attempts(max_attempts),
        "backoff_ms": to_milliseconds("backoff", backoff),
        "max_backoff_ms": to_milliseconds("max_backoff", max_backoff),
        "jitter": 0 if _is_omitted(jitter) else check_bool("jitter", jitter),
        "order": encode_order(order),
    }


def encode_service_rules(rules: Rules, retry_for: Duration | None, flags: int) -> dict[str, int]:
    """Return these fields of EventServiceOptions, with the flags for the omitted options."""
    max_attempts, _, _, jitter, _ = rules
    fields = encode_rules(*rules)
    if _is_omitted(max_attempts):
        fields["max_attempts"] = 0
        flags |= EVENT_DEFAULT_ATTEMPTS
    if jitter is False:
        flags |= EVENT_NO_JITTER
    return fields | {"retry_for_ms": _encode_retry_for(retry_for), "flags": flags}


def encode_order(order: Order) -> int:
    """Return the number of an order for the library. An empty order counts as omitted."""
    if _is_omitted(order) or not encode("order", order):
        return 0
    return 1 + to_index("order", order, ORDER_NAMES[1:])


def _encode_max_attempts(given: Any) -> int:
    if given is None or (type(given) is float and given == inf):
        raise wrong_type("max_attempts", given, "int", "for no limit, pass max_attempts=0")
    return check_int("max_attempts", given)


def _encode_retry_for(retry_for: Duration | None) -> int:
    if retry_for is None:
        return 0
    if to_seconds("retry_for", retry_for) > MAX_DELAY:
        hint = "for no limit, omit it and pass max_attempts=0"
        raise value_error("retry_for", f"must be at most 3,650 days; {hint}")
    if (milliseconds := round_up("retry_for", retry_for)) == 0:  # the library would take a default
        raise value_error("retry_for", "must be more than 0; for no retries, pass max_attempts=1")
    return milliseconds


def _is_omitted(value: object) -> bool:
    return isinstance(value, _Omitted)
