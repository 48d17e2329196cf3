"""PendingCall: what a send queue must know about a call. See send_queue.py."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

MAX_BATCH_SIZE = 1 << 20  # bytes


class PendingCall:
    """An awaited call that must reach its topic in order. It keeps its own result.

    A batch is a list of pending calls that are merged into one library call. The queue invokes
    try_directly and call only on the first of them, which stores the results of all.
    """

    count = 1  # of its records
    size = 0  # of its records' texts, in bytes
    # The queue clears this after refusals. A send may then skip its first try, and wait at once.
    expects_room = True
    # Whether it keeps its order only with calls that share an id with it. For example, the cancel
    # of id 7 must follow the send of id 7, but may run beside the send of id 8.
    only_follows_ids = False
    # Whether no other call may run beside it, including calls with only_follows_ids.
    runs_alone = False

    def batch_kind(self) -> object:
        """Return a value that is equal for calls that can be merged, or None to never merge."""
        return None

    def partition_key(self) -> object:
        """Return the number or key that chooses its partition, or None if it may touch several."""
        return None

    def record_ids(self) -> Collection[bytes]:
        """Return the ids of its records."""
        return ()

    def max_batch_size(self) -> int:
        """Return how many bytes a batch may have that begins with this call."""
        return MAX_BATCH_SIZE

    def answer_timeout(self) -> float:
        """Return how many seconds its call may wait for an answer."""
        raise NotImplementedError

    def needs_room_by(self, time: float) -> bool:  # noqa: ARG002 - for subclasses
        """Return whether it fails for certain if its partition has no room at this time."""
        return False

    def is_waiting(self) -> bool:
        """Return whether its call has left it in the broker's queue for room."""
        return False

    def try_directly(self, batch: list[Any]) -> bool:  # noqa: ARG002 - for subclasses
        """Make the call in the event loop. Return False if it would wait, and has had no effect."""
        return False

    def call(self, batch: list[Any]) -> Callable[[], None] | None:
        """Make the call on an executor thread.

        If the answer is late, it may return a function that waits for the answer. The call must
        then take effect before all later calls, or never.
        """
        raise NotImplementedError
