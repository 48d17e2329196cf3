"""ProducerRecord: a record of send_many."""

from __future__ import annotations

from operator import is_not
from types import EllipsisType  # noqa: TC003 - for typing.get_type_hints
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, NoReturn, Self

from eventbroker._values.argument import Duration, Time, unwrap_duration, unwrap_time
from eventbroker._values.json_payload import NO_PAYLOAD, read_json, write_json
from eventbroker._values.old_pickles import load_producer_record
from eventbroker._values.payload import Payload
from eventbroker._values.record import format_record

from .encoded_record import Headers  # noqa: TC001 - for typing.get_type_hints

if TYPE_CHECKING:
    from collections.abc import Iterable


_DEFAULTS = {"id": None, "delay": None, "not_before": None, "latest": False}
_NO_OPTIONS: tuple[Any, ...] = (None, None, None, False)
_new_tuple: Any = tuple.__new__


class _Fields(NamedTuple, Generic[Payload]):
    payload: Payload
    key: Payload | None = None
    headers: Headers[Payload] = None
    time: float | None = None
    partition: int | None = None


class ProducerRecord(_Fields[Payload]):
    """A record for EventBroker.send_many: a named tuple with arguments of EventBroker.send.

    >>> ProducerRecord("paid", key="order 7", headers={"currency": "EUR"}).key
    'order 7'

    id, delay, not_before and latest are not fields of the tuple, so unpacking leaves them out.
    Comparisons, copies, _replace and _asdict include them.

    >>> ProducerRecord("remind", id="order 7", delay=60)._replace(delay=90).id
    'order 7'

    json becomes the payload, which a binary broker sends as bytes. A timedelta or a datetime
    becomes seconds.

    >>> ProducerRecord(json={"total": 12}).payload
    '{"total":12}'
    """

    _options = _NO_OPTIONS  # in the order of _DEFAULTS; the accelerator reads them
    _is_json = False  # whether the payload is a str from the argument json

    def __new__(
        cls,
        payload: Payload | EllipsisType = ...,
        key: Payload | None = None,
        headers: Headers[Payload] = None,
        time: Time | None = None,
        partition: int | None = None,
        *,
        json: Any = ...,
        id: str | None = None,
        delay: Duration | None = None,
        not_before: Time | None = None,
        latest: bool = False,
    ) -> Self:
        """Return a record. json is encoded at once; send_many checks the other arguments."""
        if json is not ...:
            payload = write_json(payload, json, binary=False)
        elif payload is ...:
            raise TypeError(NO_PAYLOAD)
        if time is not None:
            time = unwrap_time("time", time)
        record: Self = _new_tuple(cls, (payload, key, headers, time, partition))
        if json is not ...:
            record.__dict__["_is_json"] = True
        if id is not None or delay is not None or not_before is not None or latest is not False:
            due = (unwrap_duration(delay), unwrap_time("not_before", not_before))
            record.__dict__["_options"] = (id, *due, latest)
        return record

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    @property
    def id(self) -> str | None:
        """The id, or None."""
        return self._options[0]  # type: ignore[no-any-return]

    @property
    def delay(self) -> float | None:
        """After how many seconds to deliver the record, or None."""
        return self._options[1]  # type: ignore[no-any-return]

    @property
    def not_before(self) -> float | None:
        """When to deliver the record, like time.time(), or None."""
        return self._options[2]  # type: ignore[no-any-return]

    @property
    def latest(self) -> bool:
        """Whether the record replaces the delayed record with its id, and is never a duplicate."""
        return self._options[3]  # type: ignore[no-any-return]

    def _get_options(self) -> dict[str, Any]:
        """Return the options that differ from their defaults."""
        options = zip(_DEFAULTS, self._options, strict=True)
        return {name: value for name, value in options if value is not _DEFAULTS[name]}

    def _asdict(self) -> dict[str, Any]:
        return super()._asdict() | self._get_options()

    def _replace(self, **changes: Any) -> Self:
        options = tuple(map(changes.pop, _DEFAULTS, self._options, strict=True))
        is_json = "json" in changes or (self._is_json and "payload" not in changes)
        if "json" in changes:
            payload = changes.get("payload", ...)
            changes["payload"] = write_json(payload, changes.pop("json"), binary=False)
        changed = super()._replace(**changes)
        if is_json:
            changed.__dict__["_is_json"] = True
        if any(map(is_not, options, _DEFAULTS.values(), strict=True)):
            changed.__dict__["_options"] = options
        return changed

    __replace__ = _replace  # for copy.replace
    __setstate__ = load_producer_record

    def __eq__(self, other: object) -> bool:
        equal = super().__eq__(other)
        return self._options == getattr(other, "_options", _NO_OPTIONS) if equal is True else equal

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = tuple.__hash__

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise AttributeError(f"a {type(self).__name__} cannot be changed")

    def __repr__(self) -> str:
        options = "".join(f", {name}={value!r}" for name, value in self._get_options().items())
        return f"{format_record(self)[:-1]}{options})"


type ProducerRecords[P: str | bytes = str] = Iterable[P | ProducerRecord[P]]
