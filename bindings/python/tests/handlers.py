"""Handlers for the tests of the pub-sub broker, and what tests with threads need."""

import re
import sys
import threading
import time
from pathlib import Path
from traceback import walk_stack
from typing import TYPE_CHECKING, Any

from eventbroker._native import abi
from eventbroker._native.constants import PUBSUB_CONFIRMED

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import FrameType

    import pytest

    from eventbroker import Message

HANG = 60  # seconds after which a test stops waiting for another thread
PROGRAM_HANG = 300  # seconds after which it stops waiting for a program, on a busy machine


def location(function: Callable[..., object], lines: int) -> str:
    """Return the end of the reason for an exception this many lines below the function's `def`."""
    code = function.__code__
    return f"; at {Path(code.co_filename).name}:{code.co_firstlineno + lines} in {code.co_name}"


def eventually(holds: Callable[[], object]) -> None:
    """Wait until the condition holds."""
    end = time.monotonic() + HANG
    while not holds():
        assert time.monotonic() < end
        time.sleep(0.001)


def stack_of(thread: int | None) -> list[FrameType]:
    """Return the frames of a thread, with the innermost first."""
    innermost = sys._current_frames().get(thread or 0)
    return [frame for frame, _ in walk_stack(innermost)] if innermost else []


def functions_of(thread: int | None) -> list[str]:
    """Return the names of the functions that a thread is in, with the innermost first."""
    return [frame.f_code.co_name for frame in stack_of(thread)]


def waits(thread: int | None) -> bool:
    """Return whether the thread is in a call of Consumer.next, a loop or a service that waits."""
    functions = functions_of(thread)
    is_next = "_take_more" in functions[1:2] or "sleep_until_ready" in functions
    return is_next or "repeat" in functions[1:]


def waits_with_timeout(thread: int | None) -> bool:
    """Return whether the thread waits for room, or in wait_idle of a broker."""
    calls = [frame for frame in stack_of(thread) if frame.f_code.co_name == "call_and_wait"]
    return any(frame.f_locals.get("wait", 0) > 0 for frame in calls)


def is_asleep(thread: threading.Thread) -> bool:
    """Return whether the thread stays in one call, and on Linux whether it needs no processor.

    Python misses a signal that comes just before a thread falls asleep, until the thread wakes.
    """

    def snapshot() -> object:
        frame = stack_of(thread.ident)[0]
        return frame.f_code, frame.f_lasti

    before = snapshot()
    time.sleep(0.02)  # the thread can take the interpreter's lock meanwhile
    if sys.platform == "linux":
        status = Path(f"/proc/self/task/{thread.native_id}/stat").read_bytes()
        if not status.rpartition(b") ")[2].startswith(b"S"):
            return False
    return snapshot() == before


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


def without_interrupted_attempts(stderr: str) -> str:
    """Remove the warnings of a PubSub about the attempts that Ctrl-C has failed."""
    line = r"(?m)^(eventbroker: )?handler failed: .* error=KeyboardInterrupt\n"
    return re.sub(line, "", stderr)


def fail_first_settle(monkeypatch: pytest.MonkeyPatch, status: int) -> None:
    """Make the library report this status for the first confirmation to a broker's file."""
    confirm = abi.pubsub_confirm
    first = threading.Lock()

    def fail_once(token: int, *buffer: Any) -> int:
        if not first.acquire(blocking=False):
            return int(confirm(token, *buffer))
        abi.pubsub_settle(token, PUBSUB_CONFIRMED, None, 0)
        return status

    monkeypatch.setattr(abi, "pubsub_confirm", fail_once)
