"""A PubSub that keeps its state in a file. The tests of Go prove what the file survives."""

import gc
import os
import signal
import threading
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from handlers import Collector
from marks import needs_fork, needs_sigalrm, needs_unix

from eventbroker import (
    DamagedError,
    DeadLetter,
    InUseError,
    Message,
    PubSub,
    StorageError,
    TimedOutError,
)
from eventbroker._native import abi

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """A path at which there is no file yet."""
    return tmp_path / "é broker"


@pytest.mark.parametrize("kind", [str, Path])
def test_the_state_survives(path: Path, kind: Callable[[Path], Any]) -> None:
    with PubSub(path=kind(path), max_attempts=2) as broker:
        assert broker.create_topic("t")
        broker.subscribe("t", "a", Collector(lambda message: message.payload == "ok"))
        for payload in ("ok", "bad", "worse", "waits"):
            broker.publish("t", payload)
        assert [broker.drain(), broker.drain()] == [1, 0]
    with PubSub(path=kind(path), max_attempts=2, sync=True) as broker:
        assert broker.create_topic("t") is False
        found = broker.status("t", "a")
        assert (found.subscribed, found.offset, found.attempts) == (False, 2, 1)
        error = "the handler returned False, not True"
        assert broker.dead_letters("t", "a") == [DeadLetter("t", 1, "bad", 2, error)]
        given = Collector()
        broker.subscribe("t", "a", given)  # continues
        assert broker.drain() == 2
        assert given.messages == [Message("t", 2, "worse", 2), Message("t", 3, "waits", 1)]


def test_a_path_is_in_use_until_its_broker_is_forgotten(path: Path) -> None:
    broker = PubSub(path=path)
    with pytest.raises(InUseError, match="é broker"):
        PubSub(path=path)
    assert broker.create_topic("t") is True
    del broker
    gc.collect()
    PubSub(path=path).close()


def test_another_file_is_refused_and_left_as_it_is(path: Path) -> None:
    path.write_text("not a broker's", "utf-8")
    with pytest.raises(DamagedError, match="é broker"):
        PubSub(path=path)
    assert path.read_text("utf-8") == "not a broker's"


def test_a_path_that_cannot_be_opened(path: Path) -> None:
    for wrong in (path / "nowhere" / "file", path.parent, "", f"{path}\0x"):
        with pytest.raises(ValueError, match=r"^invalid argument: path: "):
            PubSub(path=wrong)
    with pytest.raises(ValueError, match=r"^invalid argument: sync: "):
        PubSub(sync=True)
    with pytest.raises(ValueError, match=r"^invalid argument: sync: 'yes' is not True, False or "):
        PubSub(sync="yes")  # type: ignore[call-overload]
    PubSub(sync=False).close()


@needs_unix("limit of a file's size")
def test_a_full_disk(run_python: RunPython, path: Path) -> None:
    """A limit of the file's size simulates the full disk."""
    done = run_python(f"""
import resource, signal
from eventbroker import *
signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
b = PubSub(path={str(path)!r}, max_payload=1 << 20)
b.create_topic("t")
resource.setrlimit(resource.RLIMIT_FSIZE, (8 << 20, resource.RLIM_INFINITY))
count = 0
try:
    while count < 100: count = b.publish("t", "x" * (1 << 20)) + 1
except DiskFullError: print("full")
b.close()
resource.setrlimit(resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)
b = PubSub(path={str(path)!r})
print(b.publish("t", "y") == count)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("full\nTrue\n", "", 0)


@pytest.mark.alone
@needs_sigalrm
@pytest.mark.long
def test_ctrl_c_while_a_file_is_opened(path: Path) -> None:
    """The file is free afterwards."""
    with PubSub(path=path) as broker:
        broker.create_topic("t")
        for _ in range(3000):
            broker.publish("t", "x" * 100)
    interrupts = 0
    opened: list[PubSub] = []
    signal.signal(signal.SIGALRM, signal.default_int_handler)
    for delay in range(1, 200):  # in 20 microseconds: from too early to too late
        try:
            signal.setitimer(signal.ITIMER_REAL, delay / 50_000)
            opened.append(PubSub(path=path))
            signal.setitimer(signal.ITIMER_REAL, 0)
        except KeyboardInterrupt:
            interrupts += 1
        while opened:  # not earlier, because an interrupt of its finalizer would be a warning
            opened.pop().close()
        PubSub(path=path).close()
    assert interrupts > 0


@needs_fork
def test_a_child_does_not_keep_the_file_of_its_killed_parent(
    run_python: RunPython, path: Path
) -> None:
    done = run_python(f"""
import os, signal, sys, time
from eventbroker import PubSub
b = PubSub(path={str(path)!r})
b.create_topic("t")
for _ in range(1000): b.publish("t", "x" * 100)  # the file grows and is mapped again
child = os.fork()
if child == 0:
    os.closerange(1, 3)  # otherwise the test would wait for the child
    time.sleep(60)
    os._exit(0)
print(child, flush=True)
os.kill(os.getpid(), signal.SIGKILL)
""")
    assert done.returncode == -signal.SIGKILL
    try:
        with PubSub(path=path) as broker:
            assert broker.publish("t", "y") == 1000
    finally:
        os.kill(int(done.stdout), signal.SIGKILL)


def test_a_backup(path: Path, tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    with PubSub(max_attempts=1) as broker:  # one without a path
        broker.create_topic("t")
        broker.subscribe("t", "a", lambda _: False)
        broker.publish("t", "x")
        broker.drain()
        broker.backup(copy)
        broker.publish("t", "y")
        broker.backup(str(copy))
        letters = broker.dead_letters("t", "a")
    with PubSub(path=copy) as broker:
        assert broker.dead_letters("t", "a") == letters
        assert broker.offset("t", "a") == 1
        assert broker.publish("t", "z") == 2
        with pytest.raises(InUseError, match="copy"):
            broker.backup(copy)
        path.write_text("text", "utf-8")
        for wrong in (path, tmp_path, tmp_path / "nowhere" / "file", "", "x" * 5000):
            with pytest.raises(ValueError, match=r"^invalid argument: path: "):
                broker.backup(wrong)
    assert path.read_text("utf-8") == "text"


@needs_unix("way to delete an open file")
def test_a_file_that_was_removed(path: Path) -> None:
    broker = PubSub(path=path)
    broker.create_topic("t")
    path.unlink()
    with pytest.raises(StorageError, match="removed"):
        broker.publish("t", "x")
    broker.backup(path)
    with pytest.raises(StorageError, match="removed"):
        broker.close()
    broker.close()
    with PubSub(path=path) as broker:
        assert broker.publish("t", "x") == 0


def test_errors_can_be_caught_as_those_of_the_operating_system() -> None:
    assert issubclass(TimedOutError, TimeoutError)
    assert issubclass(InUseError, OSError)
    assert issubclass(DamagedError, OSError)


def test_an_async_handler_leaves_the_wait_for_the_disk_to_another_thread(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """All async handlers share one event loop, which a sync would block."""
    callers: dict[str, int] = {}

    def watch(name: str) -> None:
        call = getattr(abi, name)

        def watched(*arguments: object) -> object:
            callers.setdefault(name, threading.get_ident())
            return call(*arguments)

        monkeypatch.setattr(abi, name, watched)

    names = ("pubsub_publish", "pubsub_seek", "pubsub_unsubscribe", "pubsub_close")

    async def handler(_: Message[str]) -> bool:
        callers["loop"] = threading.get_ident()
        for name in names:
            watch(name)
        with pytest.raises(TimedOutError):  # at once, because it would wait for itself
            await broker.apublish("full", "b")
        assert await broker.apublish("other", "b") == 0
        assert await broker.aseek("full", "s", 0)
        assert await broker.aunsubscribe("full", "s")
        await broker.aclose()
        done.set()
        return True

    done = threading.Event()
    with PubSub(path=path, dispatcher="lanes", block_timeout=3600) as broker:
        broker.create_topic("other")
        broker.create_topic("full", retain=1)
        broker.subscribe("full", "s", handler, policy="block")
        broker.publish("full", "a")
        assert done.wait(60)
    assert callers.pop("loop") not in callers.values()
    assert set(callers) == set(names)
