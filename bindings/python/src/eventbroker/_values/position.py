"""Position: the result of send."""

from __future__ import annotations

from typing import Any, NamedTuple


class Position(NamedTuple):
    """Where a record is, returned by EventBroker.send: a named tuple."""

    partition: int
    offset: int
    """The offset in the partition, or DELAYED."""

    @property
    def duplicate(self) -> bool:
        """Whether the topic remembered the id, so that the call has published nothing.

        This is no field of the tuple, so the position equals the result of the first send. To send
        the record again, call EventBroker.forget first, or pass latest.
        """
        return False

    def _as_duplicate(self) -> Position:  # pickles have this name
        return Duplicate(*self)


class Duplicate(Position):
    """The Position of a duplicate."""

    __slots__ = ()

    @property
    def duplicate(self) -> bool:
        """True."""
        return True

    def __repr__(self) -> str:
        return f"Position(partition={self.partition}, offset={self.offset}, duplicate=True)"

    def __reduce__(self) -> tuple[Any, ...]:
        return Position(*self)._as_duplicate, ()
