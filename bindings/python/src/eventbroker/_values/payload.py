"""Payload: whether the payloads of a broker are str or bytes, for type checkers.

    class BrokerRecord(NamedTuple, Generic[Payload]): ...

BrokerRecord alone means BrokerRecord[str]. At runtime BrokerRecord[bytes] is allowed, too, and
means nothing. typing has no generic named tuples in Python 3.10, and no defaults before 3.13.
"""

from __future__ import annotations

import typing
from typing import TYPE_CHECKING

__all__ = ["Generic", "NamedTuple", "Payload"]

if TYPE_CHECKING:
    from typing import Generic, NamedTuple

    from typing_extensions import TypeVar

    Payload = TypeVar("Payload", bound="str | bytes", default=str)
else:
    Payload = str | bytes

    class _Subscriptable:
        __slots__ = ()

        def __class_getitem__(cls, _: object) -> type:
            return cls

    class _Generic:
        def __getitem__(self, _: object) -> _Generic:
            return self

        def __mro_entries__(self, bases: tuple[object, ...]) -> tuple[type, ...]:
            return () if NamedTuple in bases else (_Subscriptable,)  # tuple[...] is allowed anyway

    class _NamedTuple:
        def __mro_entries__(self, _: object) -> tuple[type, ...]:
            return typing.NamedTuple.__mro_entries__((typing.NamedTuple,))

    Generic = _Generic()
    NamedTuple = _NamedTuple()
