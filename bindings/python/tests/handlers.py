"""Handlers for the tests of the pub-sub broker, and what tests with threads need."""

from __future__ import annotations

import sys
import threading
import time
from traceback import walk_stack
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi

if TYPE_CHECKING:
    from collections.abc import Callable

    import pytest

    from eventbroker import Message

HANG = 60  # seconds after which a test stops waiting for another thread
PROGRAM_HANG = 300  # seconds after which it stops waiting for a program, on a busy machine


def eventually(holds: Callable[[], object]) -> None:
    """Wait until the condition holds."""
    end = time.monotonic() + HANG
    while not holds():
        assert time.monotonic() < end
        time.sleep(0.001)


def waits(thread: int) -> bool:
    """Return whether the thread is in a call of Consumer.next, a loop or a service that waits."""
    stack = [frame.f_code.co_name for frame, _ in walk_stack(sys._current_frames()[thread])]
    return "_take_more" in stack[1:2] or "repeat" in stack[1:]


class Collector:
    """A handler that remembers its messages and returns the answer, or answer(message)."""

    def __init__(self, answer: Any = True) -> None:
        self.messages: list[Message] = []
        self.answer = answer
        self._came = threading.Condition()

    def __call__(self, message: Message) -> Any:
        with self._came:
            self.messages.append(message)
            self._came.notify_all()
        return self.answer(message) if callable(self.answer) else self.answer

    def until(self, count: int) -> None:
        """Wait until it has that many messages."""
        with self._came:
            assert self._came.wait_for(lambda: len(self.messages) >= count, HANG)

    @property
    def payloads(self) -> list[str]:
        return [message.payload for message in self.messages]


class Slow:
    """A handler that runs until leave is set."""

    def __init__(self) -> None:
        self.entered = threading.Event()
        self.leave = threading.Event()

    def __call__(self, _: Message) -> bool:
        self.entered.set()
        return self.leave.wait(HANG)


def fail_first_settle(monkeypatch: pytest.MonkeyPatch, status: int) -> None:
    """Make the library report this status for the first result of a handler."""
    settle = abi.pubsub_settle
    first = threading.Lock()

    def fail_once(*arguments: Any) -> int:
        settled: int = settle(*arguments)
        return status if first.acquire(blocking=False) else settled

    monkeypatch.setattr(abi, "pubsub_settle", fail_once)
