"""HeldRecord: a record that the user's code is handling."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Generic

from eventbroker._calls.awaitable import awaitable
from eventbroker._native import abi
from eventbroker._native.accelerate import replace
from eventbroker._native.constants import OUTCOME_NAMES
from eventbroker._native.structs import EVENT_CONSUMER_RECORD_LAYOUT
from eventbroker._values.argument import (
    Duration,
    encode_reason,
    to_milliseconds,
    to_seconds,
    type_error,
)
from eventbroker._values.attributes import read_headers, read_id, read_key, read_time
from eventbroker._values.consumer_record import ConsumerRecord
from eventbroker._values.json_payload import read_json
from eventbroker._values.payload import Payload
from eventbroker._values.record import format_record

if TYPE_CHECKING:
    from typing import Protocol

    from eventbroker._calls.buffer import Buffer

    class Member(Protocol):
        """What a record needs of the member.Member that has taken it."""

        _name: str
        _group: str
        _binary: bool
        _connected: bool

        def call(self, function: Any, *arguments: object) -> int: ...


@replace
class Held:
    """The fields of a HeldRecord. The accelerator fills them without running Python code."""

    __slots__ = (
        "_attempt",
        "_attributes",
        "_delivery",
        "_member",
        "_offset",
        "_partition",
        "_payload",
        "_topic",
    )

    _member: Member
    _topic: str
    _partition: int
    _offset: int
    _attempt: int
    _delivery: int
    _attributes: bytes


class HeldRecord(Held, Generic[Payload]):
    """A record that your code is handling, in a loop over consume or in a handler of a service.

    You rarely need its methods, because the loop or the service settles the record when
    your code has finished. Each method settles it at once. What your code does with the
    record afterwards has no effect. The methods return whether the record was still yours;
    False means that it was already settled, or that another member has it now. They also return
    False if a cluster does not answer in time; the record is then settled if the cluster comes
    back before the broker is closed. In a file or on a cluster they may wait, so in asyncio,
    await aack, aretry, areject, arelease or arevoked().

    >>> from eventbroker import EventBroker
    >>> with EventBroker.at("memory:") as broker:
    ...     broker.create("orders", groups=["billing"])
    ...     position = broker.send("orders", "a")
    ...     with broker.consume("orders", "billing") as records:
    ...         for record in records:
    ...             print(record)
    ...             record.ack()  # because break releases the record
    ...             break
    True
    HeldRecord(topic='orders', partition=0, offset=0, payload='a', attempt=1)
    True
    """

    __slots__ = (
        "_is_answered",  # unset until a settlement of the user has counted
        "_is_gone",  # unset until the user has settled the record, or found it revoked
    )
    __match_args__ = ("topic", "partition", "offset", "payload", "attempt")

    def __init__(self, record: ConsumerRecord[Payload], member: Member) -> None:
        """Hold a record that the member has taken."""
        self._payload: Payload
        self._topic, self._partition, self._offset, self._payload, self._attempt = record[:5]
        self._delivery = record.delivery
        self._attributes = record._attributes
        self._member = member

    @property
    def topic(self) -> str:
        """The name of the topic."""
        return self._topic

    @property
    def partition(self) -> int:
        """The partition, from 0."""
        return self._partition

    @property
    def offset(self) -> int:
        """The offset in the partition, from 0."""
        return self._offset

    @property
    def payload(self) -> Payload:
        """What was published."""
        return self._payload

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    @property
    def key(self) -> Payload | None:
        """The key that EventBroker.send got, or None."""
        key: Payload | None = read_key(self._attributes, self._member._binary)
        return key

    @property
    def headers(self) -> tuple[tuple[str, Payload], ...]:
        """The headers that EventBroker.send got, as pairs of name and value."""
        return read_headers(self._attributes, self._member._binary)

    def header(self, name: str) -> Payload | None:
        """Return the value of the first header with this name, or None."""
        return next((value for known, value in self.headers if known == name), None)

    @property
    def id(self) -> str | None:
        """The id that EventBroker.send got, or None."""
        return read_id(self._attributes)

    @property
    def time(self) -> float | None:
        """When the record was sent, like time.time(). None for a record from publish."""
        return read_time(self._attributes)

    @property
    def attempt(self) -> int:
        """1 plus the number of failed attempts."""
        return self._attempt

    @property
    def revoked(self) -> bool:
        """Whether the record was taken away before you settled it, for example by handler_timeout.

        Then your result has no effect, so a long computation can stop early. A record remains
        yours when its partition moves to another service or loop.
        """
        return not hasattr(self, "_is_answered") and not self._settle("keep")

    def ack(self) -> bool:
        """Acknowledge the record: it is done."""
        return self._settle("ack")

    def retry(self, rest: Duration | str | None = None, reason: str = "") -> bool:
        """Count a failed attempt: deliver the record again, or keep it as a dead letter.

            record.retry("no stock")
            record.retry(timedelta(minutes=5), "no stock")

        The record becomes a dead letter if it has reached retry_for or max_attempts.

        Args:
            rest: when to deliver it again, in seconds or as a timedelta, up to a day. None means
                the back-off of the loop or service. A str alone is the reason.
            reason: see reject. pending and find show it.

        Raises:
            ValueError: rest is out of range.
            TypeError: an argument has the wrong type.
        """
        if isinstance(rest, str):
            if reason != "":
                raise type_error("rest", rest, "float or timedelta", "write retry(rest, reason)")
            return self._settle("fail", 0, rest)
        if rest is None:
            return self._settle("fail", 0, reason)
        rest = to_seconds("rest", rest, "float, timedelta or str")
        return self._settle("retry", rest, reason)

    def reject(self, reason: str = "") -> bool:
        """Keep the record as a dead letter now. EventBroker.failures returns it with the reason.

        Only the first 512 bytes of the reason are kept.
        """
        return self._settle("reject", 0, reason)

    def release(self, rest: Duration = 0) -> bool:
        """Release the record: no attempt counts, and it comes again after the time `rest`.

        Without a `rest`, that is a return, like the `break` of a loop. A record's fourth and later
        returns are failed attempts, with the longest back-off.
        """
        return self._settle("release", rest)

    aack = awaitable(ack)
    aretry = awaitable(retry)
    areject = awaitable(reject)
    arelease = awaitable(release)

    async def arevoked(self) -> bool:
        """Return revoked, for asyncio: other tasks run while this one waits."""
        return not hasattr(self, "_is_answered") and not await self._asettle("keep")

    def __repr__(self) -> str:
        return format_record(self)

    def __reduce__(self) -> tuple[Any, ...]:
        """Allow a shallow copy. The member refuses deep copies and pickles."""
        where = (self._topic, self._partition, self._offset)
        record = ConsumerRecord(*where, self._payload, self._attempt, self._delivery)
        record.__dict__["_attributes"] = self._attributes
        return HeldRecord, (record, self._member)

    def _settle(self, outcome: str, rest: Duration = 0, reason: str = "") -> bool:
        text = encode_reason(reason)
        settlement = (
            OUTCOME_NAMES.index(outcome),
            to_milliseconds("rest", rest, 0),
            text,
            len(text),
        )
        was_held = self._member.call(abi.event_service_settle, self._delivery, *settlement) == 1
        if outcome != "keep" or not was_held:
            self._is_gone = True
            if was_held:
                self._is_answered = True
        return was_held

    _asettle = awaitable(_settle)

    def _is_settled(self) -> bool:
        """Return whether the user has settled the record, or found it revoked."""
        return hasattr(self, "_is_gone")

    def _may_wait(self) -> bool:
        return bool(self._member._connected)


def read_held(buffer: Buffer, member: Member) -> HeldRecord[Any]:
    """Return the record in the buffer. The constructor would need a ConsumerRecord first."""
    held: HeldRecord[Any] = object.__new__(HeldRecord)
    head = EVENT_CONSUMER_RECORD_LAYOUT.unpack_from(buffer)
    held._offset, held._delivery, held._partition, held._attempt, length, attributes = head
    start = EVENT_CONSUMER_RECORD_LAYOUT.size
    end = start + length
    held._payload = buffer[start:end] if member._binary else buffer[start:end].decode()
    held._attributes = buffer[end : end + attributes]
    held._topic = member._name
    held._member = member
    return held
