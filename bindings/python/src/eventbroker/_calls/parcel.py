"""Parcel: what an outbox must know about a call."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

MAX_GROUP_SIZE = 1 << 20  # bytes


class Parcel:
    """An awaited call that must reach its topic in order. It keeps its own result.

    A group is a list of parcels that make one call of the library. Its first parcel makes the call.
    """

    count = 1  # of its records
    size = 0  # of its records, in bytes
    expects_room = True  # the outbox resets it if the parcels before this one have found no room
    only_follows_ids = False  # whether it may overtake the parcels that have none of its ids
    runs_alone = False  # whether even the parcels with only_follows_ids keep their order with it

    def find_kind(self) -> object:
        """Return a value that all parcels of a group share, or None if this parcel goes alone."""
        return None

    def find_route(self) -> object:
        """Return a value that stands for the parcel's partition, or None if it may have several."""
        return None

    def find_ids(self) -> Collection[bytes]:
        """Return the ids of its records."""
        return ()

    def find_max_size(self) -> int:
        """Return how many bytes a group may have that begins with this parcel."""
        return MAX_GROUP_SIZE

    def find_patience(self) -> float:
        """Return how many seconds its call may wait for an answer."""
        raise NotImplementedError

    def needs_room_by(self, time: float) -> bool:  # noqa: ARG002 - for subclasses
        """Return whether it fails for certain if its route has no room at this time."""
        return False

    def is_waiting(self) -> bool:
        """Return whether its call has left it in the broker's queue for room."""
        return False

    def try_directly(self, group: list[Any]) -> bool:  # noqa: ARG002 - for subclasses
        """Make the call in the event loop. Return False if it would wait, and has had no effect."""
        return False

    def call(self, group: list[Any]) -> Callable[[], None] | None:
        """Make the call on a helper thread.

        If the answer is late, it may return a function that waits for the answer. The call must
        then take effect before all later calls, or never.
        """
        raise NotImplementedError
