"""Message: what a handler of a PubSub gets."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Generic, NamedTuple

from eventbroker._values.json_payload import read_json
from eventbroker._values.payload import Payload
from eventbroker._values.record import format_record

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable


class Message(NamedTuple, Generic[Payload]):
    """A message that a handler of a PubSub gets: a named tuple.

    >>> Message("orders", 7, "a", attempt=2).offset
    7
    """

    topic: str
    offset: int
    payload: Payload
    attempt: int
    """How often the message was offered, including this time."""

    def json(self) -> Any:
        """Return the value in the payload, or raise json.JSONDecodeError, which is a ValueError."""
        return read_json(self)

    def __repr__(self) -> str:
        return format_record(self)


type Handler[P: str | bytes = str] = (
    Callable[[Message[P]], bool | Awaitable[bool]]
    | Callable[[str, Message[P]], bool | Awaitable[bool]]
)
type Filter[P: str | bytes = str] = Callable[[Message[P]], object]
