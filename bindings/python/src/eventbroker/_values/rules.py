"""Encodes the order of a group, and the rules for failed attempts."""

from __future__ import annotations

from typing import Literal, TypeAlias

from eventbroker._native.constants import ORDER_NAMES

from .argument import Duration, check_bool, check_int, encode, to_index, to_milliseconds

Order: TypeAlias = Literal["partition", "key"]


def encode_rules(
    max_attempts: int, backoff: Duration, max_backoff: Duration, jitter: bool, order: Order
) -> dict[str, int]:
    """Return the fields that EventRules and EventServiceOptions share."""
    return {
        "max_attempts": check_int("max_attempts", max_attempts),
        "backoff_ms": to_milliseconds("backoff", backoff),
        "max_backoff_ms": to_milliseconds("max_backoff", max_backoff),
        "jitter": check_bool("jitter", jitter),
        "order": encode_order(order),
    }


def encode_order(order: Order) -> int:
    """Return the number of an order in enum eb_event_order. An empty order is the default."""
    return to_index("order", order, ORDER_NAMES) if encode("order", order) else 0
