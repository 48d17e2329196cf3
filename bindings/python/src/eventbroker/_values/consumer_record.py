"""ConsumerRecord and Settlement: what a worker takes, and how it settles that."""

from __future__ import annotations

from typing import Any, Generic, NamedTuple, NoReturn, Self

from .argument import Duration, unwrap_duration
from .attributes import read_headers, read_id, read_key, read_time
from .json_payload import read_json
from .payload import Payload
from .record import format_record


class Settlement(NamedTuple):
    """Settles a delivery in Consumer.next: a named tuple, made by a ConsumerRecord."""

    partition: int
    delivery: int
    outcome: str = "ack"
    """"ack", "retry", "reject", "release", "keep" or "fail", like ConsumerRecord's methods."""
    rest: float = 0
    """For how many seconds next then takes nothing from the partition for this group, up to
    86,400. With "keep" and "fail" it must be 0."""


class _Fields(NamedTuple, Generic[Payload]):
    topic: str
    partition: int
    offset: int
    payload: Payload
    attempt: int
    """1 plus the number of failed attempts."""
    delivery: int
    """Number of this delivery. The broker never uses it again."""


class ConsumerRecord(_Fields[Payload]):
    """A record returned by Consumer.next, or a dead letter: a named tuple.

    Its methods return the Settlement for the following call of next. Instead of
    record.ack(), you can also pass the record itself.

    >>> record = ConsumerRecord("orders", 0, 7, "a", attempt=1, delivery=12)
    >>> record.retry(rest=2.5)
    Settlement(partition=0, delivery=12, outcome='retry', rest=2.5)

    A record that was published with send also has a time, and may have a key, headers and an id.
    They are not fields of the tuple.
    """

    _attributes = b""  # frame with time, key, headers and id; empty without send
    _binary: bool | None = None  # set by _replace, because the new payload may have another type

    @property
    def key(self) -> Payload | None:
        """The key, or None if the record has none."""
        key: Payload | None = read_key(self._attributes, self._is_binary())
        return key

    @property
    def headers(self) -> tuple[tuple[str, Payload], ...]:
        """Pairs of name and value, in the order in which they were given."""
        return read_headers(self._attributes, self._is_binary())

    def header(self, name: str) -> Payload | None:
        """Return the value of the first header with this name, or None."""
        return next((value for known, value in self.headers if known == name), None)

    @property
    def id(self) -> str | None:
        """The id, or None if the record has none."""
        return read_id(self._attributes)

    @property
    def time(self) -> float | None:
        """When the record was sent, like time.time(). None for a record from publish."""
        return read_time(self._attributes)

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    def _is_binary(self) -> bool:
        return isinstance(self.payload, bytes) if self._binary is None else self._binary

    def _replace(self, **changes: Any) -> Self:
        changed = super()._replace(**changes)
        changed.__dict__.update(self.__dict__, _binary=self._is_binary())
        return changed

    __replace__ = _replace  # for copy.replace

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise AttributeError(f"a {type(self).__name__} cannot be changed")

    def __repr__(self) -> str:
        return format_record(self)

    def ack(self) -> Settlement:
        """The record is done: the group continues with the next one."""
        return Settlement(self.partition, self.delivery)

    def retry(self, rest: Duration = 0) -> Settlement:
        """The attempt has failed: deliver the record again, after the back-off `rest`."""
        return Settlement(self.partition, self.delivery, "retry", unwrap_duration(rest))

    def reject(self, rest: Duration = 0) -> Settlement:
        """The attempt has failed: keep the record as a dead letter, and continue."""
        return Settlement(self.partition, self.delivery, "reject", unwrap_duration(rest))

    def release(self, rest: Duration = 0) -> Settlement:
        """There was no attempt: deliver the record again, with the same attempt."""
        return Settlement(self.partition, self.delivery, "release", unwrap_duration(rest))

    def keep(self) -> Settlement:
        """The worker goes on: nothing changes, and the result says if the record is still yours."""
        return Settlement(self.partition, self.delivery, "keep")

    def fail(self) -> Settlement:
        """The attempt has failed: the rules of EventBroker.join_with decide what follows."""
        return Settlement(self.partition, self.delivery, "fail")


class Failure(NamedTuple, Generic[Payload]):
    """A dead letter with its cause, returned by EventBroker.failures: a named tuple."""

    record: ConsumerRecord[Payload]
    reason: str
    """For example "KeyError: 7; at shop.py:12 in bill". At most 512 bytes, and may be empty."""
    member: str
    """The member that had the record."""
    time: float
    """When it became a dead letter, like time.time(). It is 0.0, and member is empty, if a
    client of an earlier version has rejected the record."""


class DelayedRecord(NamedTuple, Generic[Payload]):
    """A record that is not published yet, returned by EventBroker.delayed: a named tuple."""

    record: ConsumerRecord[Payload]
    """Its offset is DELAYED, and its attempt and delivery are 0."""
    due: float
    """When it is due, like time.time()."""
    sequence: int
    """Orders the records that are due at the same time."""


class Rebalance(NamedTuple):
    """The result of Consumer.next_rebalance: a named tuple."""

    revoked: list[int]
    """Partitions that belong to another member now, or have done so meanwhile."""
    assigned: list[int]
    """Partitions that now belong to this member."""


class Taken(NamedTuple, Generic[Payload]):
    """The result of Consumer.next: a named tuple."""

    records: list[ConsumerRecord[Payload]]
    settled: list[int]
    """For each settlement 1, also if keep has found the delivery in flight; or 0 if that delivery
    had ended before, for example because the partition has another owner now; or -1 if there was
    no room for another dead letter. In the last case, the record will be delivered again, after
    at least a second. 2 means that the rules of EventBroker.join_with have made a dead letter."""
