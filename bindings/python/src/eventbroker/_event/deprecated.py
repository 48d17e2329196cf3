"""Deprecated names. They keep working and do not warn, but new programs do not need them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from eventbroker._values.payload import Generic, Payload
from eventbroker._values.record import DeadLetter

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from typing import NoReturn

    from typing_extensions import Self

    from .everyday import EverydayEventBroker

__all__ = ["DeprecatedConsumer", "DeprecatedTopic", "Letter"]

if TYPE_CHECKING:
    from eventbroker._values.record import (
        DeadLetter as Letter,  # so that it annotates what dead_letters returns
    )
else:

    class _LetterType(type):
        def __instancecheck__(cls, value: object) -> bool:
            return isinstance(value, DeadLetter)

    class Letter(DeadLetter, metaclass=_LetterType):
        """Deprecated: use DeadLetter.

        A Letter has no topic, and equals every DeadLetter with the same other fields.
        """

        __slots__ = ()
        __match_args__ = DeadLetter._fields[1:]

        def __new__(cls, offset: int, payload: str, attempts: int, error: str) -> Self:
            return super().__new__(cls, "", offset, payload, attempts, error)

        def __getnewargs__(self) -> tuple[object, ...]:
            return self[1:]

        def __eq__(self, other: object) -> bool:
            return self[1:] == (other[1:] if isinstance(other, DeadLetter) else other)

        def __ne__(self, other: object) -> bool:
            return not self == other

        def __hash__(self) -> int:
            return hash(self[1:])


class _Child(Generic[Payload]):
    """What the methods below need of topic.Child.

    They bypass a subclass of the broker, because its overrides may call these methods.
    """

    _handle: int
    _broker: EverydayEventBroker[Payload]
    _name: str
    _raise_closed: Callable[..., NoReturn]


class DeprecatedTopic(_Child[Payload]):
    """The deprecated methods of Topic."""

    def publish_many(self, messages: Iterable[tuple[int, Payload]]) -> list[int]:
        """Deprecated: use EventBroker.publish_many, which does the same."""
        if not self._handle:
            self._raise_closed()
        public: type[EverydayEventBroker[Payload]] = self._broker._get_public_class()
        return public.publish_many(self._broker, self._name, messages)


class DeprecatedConsumer(_Child[Payload]):
    """The deprecated methods of Consumer."""

    _names: tuple[str, str]  # group and member, set by Topic.consumer

    def ack_many(self, positions: Iterable[tuple[int, int]]) -> list[bool]:
        """Deprecated: use EventBroker.ack_many, which does the same."""
        if not self._handle:
            self._raise_closed()
        public: type[EverydayEventBroker[Payload]] = self._broker._get_public_class()
        return public.ack_many(self._broker, self._name, *self._names, positions)
