"""A file that is deleted or replaced while it is open: sends fail, and close reports it."""

import asyncio
import gc
import shutil
import threading
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually
from marks import needs_unix

from eventbroker import ClosedError, EventBroker, StorageError

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable
    from pathlib import Path

pytestmark = needs_unix("way to delete an open file")

LAST_CALLS = "the file may lack the last calls"


def replace_by_copy(path: Path) -> None:
    copy = path.with_name("copy")
    shutil.copy(path, copy)
    copy.replace(path)


def send_and_delete(path: Path) -> EventBroker:
    broker: EventBroker = EventBroker.at(path)
    broker.create("t", groups=["g"])
    broker.send("t", "a")
    path.unlink()
    return broker


def logged_errors(caplog: pytest.LogCaptureFixture) -> list[str]:
    return [entry.levelname for entry in caplog.records if LAST_CALLS in entry.getMessage()]


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_send_fails_at_once(path: Path, is_replaced: bool, is_async: bool) -> None:
    broker = EventBroker.at(path)
    broker.create("t", groups=["g"])
    broker.send("t", "a")
    replace_by_copy(path) if is_replaced else path.unlink()
    with pytest.raises(StorageError, match="replaced" if is_replaced else "deleted"):
        asyncio.run(broker.asend("t", "b")) if is_async else broker.send("t", "b")
    with pytest.raises(StorageError):
        broker.close()


def leave_with(broker: EventBroker) -> None:
    with broker:
        pass


async def leave_async_with(broker: EventBroker) -> None:
    async with broker:
        pass


@pytest.mark.parametrize(
    "close",
    [
        EventBroker.close,
        leave_with,
        lambda broker: asyncio.run(broker.aclose()),
        lambda broker: asyncio.run(leave_async_with(broker)),
    ],
    ids=["close", "with", "aclose", "async with"],
)
def test_only_the_first_close_raises(
    path: Path, close: Callable[[EventBroker], None], caplog: pytest.LogCaptureFixture
) -> None:
    broker = send_and_delete(path)
    topic = broker.topic("t")
    with pytest.raises(StorageError, match=LAST_CALLS):
        close(broker)
    assert "closed" in repr(broker)
    assert "closed" in repr(topic)
    with pytest.raises(ClosedError):
        broker.topics()
    close(broker)
    assert logged_errors(caplog) == []


def test_the_garbage_collector_logs_the_error(path: Path, caplog: pytest.LogCaptureFixture) -> None:
    send_and_delete(path)
    gc.collect()
    assert logged_errors(caplog) == ["ERROR"]


def test_a_cancelled_aclose_logs_the_error(
    path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    broker = send_and_delete(path)
    has_begun, is_cancelled = threading.Event(), threading.Event()
    close = EventBroker._close_now

    def close_late(self: EventBroker) -> None:
        has_begun.set()
        is_cancelled.wait(HANG)
        close(self)

    async def main() -> None:
        closing = asyncio.create_task(broker.aclose())
        await asyncio.to_thread(has_begun.wait, HANG)
        closing.cancel()
        with pytest.raises(asyncio.CancelledError):
            await closing

    monkeypatch.setattr(EventBroker, "_close_now", close_late)
    asyncio.run(main())
    is_cancelled.set()
    eventually(lambda: logged_errors(caplog) == ["ERROR"])


AT_EXIT = """
import os
from eventbroker import EventBroker
brokers = [EventBroker.at(os.environ["FILE"] + name) for name in "ab"]
for broker, name in zip(brokers, "ab"):
    broker.create("t", groups=["g"])
    broker.send("t", "a")
    os.unlink(os.environ["FILE"] + name)
"""


def test_the_exit_logs_the_error_of_each_file(
    path: Path, run_python: Callable[..., subprocess.CompletedProcess[str]]
) -> None:
    done = run_python(AT_EXIT, FILE=str(path))
    assert (done.returncode, done.stderr.count(LAST_CALLS)) == (0, 2)
    assert "Traceback" not in done.stderr
