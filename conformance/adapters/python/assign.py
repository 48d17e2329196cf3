"""The system assign, which has functions and no broker."""

from contextlib import AbstractAsyncContextManager, nullcontext
from dataclasses import asdict
from typing import TYPE_CHECKING, Any

from eventbroker.assign import Assignment, Member, Subscription, TopicPartitions, range_assign

if TYPE_CHECKING:
    from collections.abc import Callable

DEFAULTS: dict[str, Any] = {
    "user_data": None,
    "owned_partitions": [],
    "generation_id": -1,
    "rack_id": None,
    "instance_id": None,
}


async def new() -> AbstractAsyncContextManager[None]:
    """Return a context manager in place of a broker."""
    return nullcontext()


async def call(_: object, operation: str, *arguments: Any) -> Any:
    """Make a call and return its result."""
    if operation not in OPERATIONS:
        raise LookupError(f"unknown operation: {operation!r}")
    return OPERATIONS[operation](*arguments)


def _make(kind: Callable[..., Any], fields: dict[str, Any]) -> Any:
    """Call a constructor without the fields that have their default."""
    return kind(**{name: one for name, one in fields.items() if DEFAULTS.get(name, ...) != one})


def _make_subscription(fields: dict[str, Any]) -> Any:
    owned = [TopicPartitions(**of_topic) for of_topic in fields["owned_partitions"]]
    return _make(Subscription, {**fields, "owned_partitions": owned})


def _make_assignment(fields: dict[str, Any]) -> Any:
    owned = [TopicPartitions(**of_topic) for of_topic in fields["partitions"]]
    return _make(Assignment, {**fields, "partitions": owned})


OPERATIONS: dict[str, Callable[..., Any]] = {
    "decode_subscription": lambda data: asdict(Subscription.decode(data)),
    "encode_subscription": lambda fields: _make_subscription(fields).encode(),
    "decode_assignment": lambda data: asdict(Assignment.decode(data)),
    "encode_assignment": lambda fields: _make_assignment(fields).encode(),
    "range_assign": lambda counts, group: range_assign(counts, [_make(Member, m) for m in group]),
}
