"""Deprecated names. They keep working and do not warn, but new programs do not need them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ._payload import Generic, Payload
from ._record import DeadLetter as Letter

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from typing import NoReturn

    from ._event_broker import EventBroker

__all__ = ["DeprecatedConsumer", "DeprecatedTopic", "Letter"]


class _Child(Generic[Payload]):
    """What the methods below need of _topic.Child."""

    _handle: int
    _broker: EventBroker[Payload]
    _name: str
    _raise_closed: Callable[..., NoReturn]


class DeprecatedTopic(_Child[Payload]):
    """The deprecated methods of Topic."""

    def publish_many(self, messages: Iterable[tuple[int, Payload]]) -> list[int]:
        """Deprecated: use EventBroker.publish_many, which does the same."""
        if not self._handle:
            self._raise_closed()
        return self._broker.publish_many(self._name, messages)


class DeprecatedConsumer(_Child[Payload]):
    """The deprecated methods of Consumer."""

    _names: tuple[str, str]  # group and member, set by Topic.consumer

    def ack_many(self, positions: Iterable[tuple[int, int]]) -> list[bool]:
        """Deprecated: use EventBroker.ack_many, which does the same."""
        if not self._handle:
            self._raise_closed()
        return self._broker.ack_many(self._name, *self._names, positions)
