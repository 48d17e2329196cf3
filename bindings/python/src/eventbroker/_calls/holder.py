"""Tells the library whether a handler makes a send.

The library recognises a handler's send by its thread. But the tasks of an event loop share one
thread, and so do greenlets, and an executor thread may start a send for another thread.
"""

from __future__ import annotations

import threading
from contextlib import contextmanager
from typing import TYPE_CHECKING

from eventbroker._native import abi
from eventbroker._native.accelerate import accelerator
from eventbroker._native.greenlets import find_greenlet_package

from . import coroutines
from .worker import current_worker, loops

if TYPE_CHECKING:
    from collections.abc import Iterator

closers: list[int] = []  # a thread for each closing that is in progress


def follow(sender: int, *, is_started_here: bool) -> None:
    """Let a stop end the sender's wait for room, if the caller works for a handler (SV-35)."""
    thread = threading.get_ident()
    holders = {thread} | {loop.thread for one in loops.get() if (loop := one())}
    if worker := current_worker():
        holders.add(worker.ident)
    else:  # only the thread of an async handler of PubSub can name itself
        coroutines.post_to_waiting_thread(
            lambda: abi.event_sender_follow(sender, threading.get_ident())
        )
    if is_started_here and not find_greenlet_package():
        holders.remove(thread)
    for holder in holders - {0}:
        abi.event_sender_follow(sender, holder)


@contextmanager
def closing_on_this_thread() -> Iterator[None]:
    """Mark the thread that begins a closing."""
    thread = threading.get_ident()
    closers.append(thread)
    _count(1)
    try:
        yield
    finally:
        closers.remove(thread)
        _count(-1)


def _count(change: int) -> None:
    if accelerator is not None:  # it leaves the sends to Python meanwhile
        accelerator.count_closings(change)


def would_prolong_closing() -> bool:
    """Return whether the library would mistake a send on this thread for a handler's (SV-41).

    It does so with all sends on the thread of a closing, because some of its tasks are handlers.
    Then a task that never stops sending would hold the closing for ever.
    """
    return threading.get_ident() in closers and current_worker() is None
