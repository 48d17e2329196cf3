"""What the binding adds to an event broker in a file. The corpus proves what the calls do."""

import asyncio
import itertools
import os
import signal
import subprocess
import threading
import time
from contextlib import contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, assert_type
from uuid import uuid4

import pytest
from handlers import HANG, eventually, waits
from marks import needs_unix
from systems import BAD_NAME, ODD_NAME, PYTHON, interrupt_main, resume, suspend

import eventbroker
from eventbroker import (
    ClosedError,
    DamagedError,
    EventBroker,
    StorageError,
    TimedOutError,
    UnknownOutcomeError,
    accelerated,
)
from eventbroker._calls import background_call, short_call
from eventbroker._calls.background_call import BackgroundCall
from eventbroker._native import abi

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator


SOON = 0.05

OPEN = """
import sys
from eventbroker import EventBroker, _exit
broker = EventBroker.at(sys.argv[1], timeout=3600)
"""
IDLE = """
records = broker.consume("t", "g", order="partition").__enter__()
record = next(iter(records))
broker.serve("t", "h", id).wait_idle(None)
print(flush=True)
sys.stdin.read()
"""
BUSY = """
broker.create("busy", 1)
broker.join("busy", "g", "m")
print(flush=True)
while True:
    broker.seek("busy", "g", 0, broker.publish_many("busy", [(0, "x")] * 1000)[-1])
"""


@pytest.fixture
def broker(path: Path) -> Iterator[EventBroker]:
    """The topic t has one partition with the record a."""
    with EventBroker.at(path, timeout=2 * HANG) as opened:
        opened.create("t", 1)
        opened.publish("t", 0, "a")
        yield opened


def open_indirect(path: Path, capacity: int | None = None, **options: Any) -> EventBroker:
    """Return a connection whose awaited sends all need an executor thread, as on a busy file."""
    broker: EventBroker = EventBroker.at(path, capacity=capacity, **options)
    broker._syncs = False  # so it omits SYNC_LATER, and the library refuses each direct send
    return broker


def open_hasty(path: Path) -> EventBroker:
    """Return a connection whose calls time out soon. On a busy machine, open itself may do so."""
    while True:
        with suppress(TimedOutError):
            return EventBroker.at(path, timeout=SOON)


@contextmanager
def running(program: str, path: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Start a program with a broker in the file, and wait for its first line."""
    with subprocess.Popen(
        [PYTHON, "-c", OPEN + program, path],
        env={**os.environ, "PYTHONPATH": str(Path(eventbroker.__file__).parents[1])},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    ) as process:
        try:
            assert process.stdout
            assert process.stdout.readline()
            yield process
        finally:
            process.kill()


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Stop another process while it holds the lock of the file."""

    def is_stopped_with_lock() -> bool:
        suspend(busy.pid)
        try:
            hasty.create("busy", 1)
        except TimedOutError as error:
            if f"process {busy.pid} " in str(error):
                return True
        resume(busy.pid)
        return False

    with open_hasty(path) as hasty, running(BUSY, path) as busy:
        eventually(is_stopped_with_lock)
        end = time.monotonic() + HANG
        yield
        assert time.monotonic() < end, "a call has waited for its timeout"


@contextmanager
def tracking_executors() -> Iterator[list[str]]:
    """Yield a list that gets a "-" for each call that goes to an executor thread."""
    steps: list[str] = []
    start = BackgroundCall.start

    def track_executor(call: BackgroundCall[Any]) -> BackgroundCall[Any]:
        steps.append("-")
        return start(call)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(BackgroundCall, "start", track_executor)
        yield steps


async def until_executors(steps: list[str], count: int) -> None:
    """Let the other tasks run until tracking_executors has seen that many calls."""
    await asyncio.to_thread(eventually, lambda: len(steps) >= count)


def interrupt(call: Callable[[], object]) -> None:
    """Press Ctrl-C until the call ends. A Python thread does so, so the call must free the GIL."""
    once = [KeyboardInterrupt]
    done = threading.Event()

    def handle(*_: object) -> None:
        if once:
            raise once.pop()

    def press() -> None:
        while not done.wait(SOON):
            interrupt_main()

    presser = threading.Thread(target=press)
    before = signal.signal(signal.SIGINT, handle)
    try:
        with pytest.raises(KeyboardInterrupt):  # noqa: PT012 - it may come at any time
            presser.start()
            call()
    finally:
        once.clear()
        done.set()
        presser.join()
        signal.signal(signal.SIGINT, before)


def test_aat_passes_its_options_on(path: Path) -> None:
    with asyncio.run(EventBroker.aat(path, capacity=1, binary=True, max_payload=1)) as broker:
        broker.create("t", 1)
        assert broker.publish_many("t", [(0, b"a")] * 2) == [0, -1]
    with pytest.raises(ValueError, match="max_payload"):
        EventBroker.at(path, max_payload=2)
    if TYPE_CHECKING:
        assert_type(broker, EventBroker[bytes])
        assert_type(EventBroker.at(path), EventBroker[Any])
        assert_type(EventBroker.at(path, binary=False), EventBroker[str])


@pytest.mark.parametrize(
    ("name", "value", "error"),
    [
        ("address", 5, TypeError),
        ("address", None, ValueError),
        ("address", BAD_NAME, ValueError),
        ("capacity", 0, ValueError),
        ("timeout", 0, ValueError),
        ("binary", 0, TypeError),
        ("create", 0, TypeError),
        ("sync", "always", ValueError),
        ("sync", None, ValueError),
        ("sync", 2, TypeError),
    ],
)
def test_wrong_arguments(path: Path, name: str, value: object, error: type[Exception]) -> None:
    arguments: dict[str, Any] = {"address": path, name: value}
    with pytest.raises(error, match=f"^invalid argument: {name}: "):
        EventBroker.at(**arguments)
    assert not path.exists()


def test_a_warning_is_logged(
    broker: EventBroker, path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    def open_torn_copy() -> object:
        payload = str(uuid4())
        copy = path.with_name("copy.db")
        broker.publish("t", 0, payload)
        copy.write_bytes(path.read_bytes().replace(payload.encode(), bytes(len(payload))))
        with suppress(DamagedError):  # on a busy machine, the call may be on the disk by now
            EventBroker.at(copy).close()
        return caplog.records

    eventually(open_torn_copy)
    [warning] = caplog.records
    assert (warning.name, warning.levelname) == ("eventbroker", "WARNING")
    assert "the last calls before a crash are incomplete" in warning.message


def test_a_backup_whose_name_is_not_utf8(broker: EventBroker, tmp_path: Path) -> None:
    name = bytes(tmp_path) + b"/" + ODD_NAME
    try:
        Path(os.fsdecode(name + b"-probe")).touch()
    except OSError:
        pytest.skip("this file system takes only valid Unicode, as those of macOS and Wine do")
    asyncio.run(broker.abackup(name))
    with EventBroker.at(os.fsdecode(name), create=False) as backup:
        assert backup.topics() == ["t"]


def test_a_path_with_spaces_and_any_letters(tmp_path: Path) -> None:
    path = tmp_path / "Zürich Ж 日本 🙂.db"
    with EventBroker.at(path) as broker:
        broker.create("t", 1)
    assert path.exists()
    with EventBroker.at(bytes(path), create=False) as broker:
        assert broker.topics() == ["t"]


def test_the_main_thread_needs_no_executor(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(background_call, "_find_executor")
    with EventBroker.at(path) as broker:
        broker.create("t", 1)
        broker.send("t", "a", time=0)
        consumer = broker.topic("t").join("g", "m")
        assert consumer.poll(1)[0].payload == "a"
        assert (broker.poll("t", "g", "m", 1), consumer.next(timeout=SOON).records) == ([], [])
        with broker.consume("t", "h", timeout=0) as records:
            assert [record.ack() for record in records] == [True]
        broker.serve("t", "i", id).drain()
        assert broker.groups("t") == ["g", "h", "i"]


@pytest.mark.alone
def test_ctrl_c_ends_the_wait_for_a_stopped_process(broker: EventBroker, path: Path) -> None:
    topic = broker.topic("t")
    consumer = topic.join("g", "m")
    with broker.consume("t", "h") as records, locked(path):
        for call in (
            partial(broker.create, "u", 1),
            partial(broker.publish, "t", 0, "b"),
            partial(broker.send, "t", "b"),
            partial(broker.send, "t", "b", time=0),
            partial(broker.send_many, "t", ["b"]),
            partial(topic.send, "b", id="b"),
            partial(broker.poll, "t", "g", "m", 1),
            partial(broker.ack, "t", "g", "m", 0, 0),
            partial(broker.ack_many, "t", "g", "m", [(0, 0)]),
            partial(consumer.poll, 1),
            partial(consumer.ack, 0, 0),
            consumer.next,
            partial(next, iter(records)),
        ):
            interrupt(call)
    assert broker.describe("t").partitions[0].next == 1
    assert [(r.payload, r.attempt) for r in consumer.next().records] == [("a", 1)]


@pytest.mark.skipif(not accelerated, reason="the accelerator is off")
def test_the_accelerator_does_not_repeat_a_call_that_has_waited(
    broker: EventBroker, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    [record], _ = broker.topic("t").join("g", "m").next()
    with open_hasty(path) as hasty:
        consumer = hasty.topic("t").consumer("g", "m")
        with locked(path):
            monkeypatch.delattr(abi, "event_consumer_next")  # the Python methods need these two
            monkeypatch.delattr(short_call.event_publish, "without_gil")
            with pytest.raises(TimedOutError, match="holds the lock"):
                hasty.publish("t", 0, "b")
            with pytest.raises(UnknownOutcomeError):
                consumer.next([record])


def test_tasks_run_while_a_stopped_process_holds_the_lock(path: Path) -> None:
    async def main() -> None:
        async with await EventBroker.aat(path, timeout=2 * HANG) as broker:
            await broker.acreate("t", 1)
            consumer = await (await broker.atopic("t")).ajoin("g", "m")
            with locked(path), tracking_executors() as steps:
                calls = (broker.asend("t", "a"), broker.apublish("t", 0, "a"), consumer.anext())
                waiting = asyncio.gather(*calls, EventBroker.aat(path, timeout=2 * HANG))
                await until_executors(steps, 3)  # apublish waits for asend
            *_, taken, other = await waiting
            other.close()
            assert taken.records[0].payload == "a"

    asyncio.run(main())


@needs_unix("way to delete an open file")
def test_a_deleted_file_ends_next_with_what_it_has_settled(broker: EventBroker, path: Path) -> None:
    def delete() -> None:
        eventually(partial(waits, main))
        path.unlink()

    consumer = broker.topic("t").join("g", "m")
    main = threading.get_ident()
    records, _ = consumer.next()
    threading.Thread(target=delete).start()
    assert consumer.next(records) == ([], [1])
    with pytest.raises(StorageError):
        consumer.next()
    with pytest.raises(StorageError):
        broker.close()


@pytest.mark.parametrize("is_locked", [False, True])
def test_exit_without_close(broker: EventBroker, path: Path, is_locked: bool) -> None:
    grace = "" if is_locked else f"_exit._GRACE = {HANG}"
    with running(grace + IDLE, path) as idle, locked(path) if is_locked else nullcontext():
        assert b"Traceback" not in idle.communicate(timeout=HANG)[1]
        assert idle.returncode == 0
    if not is_locked:  # a death would count as an attempt
        assert [group.members for group in broker.describe("t").groups] == [[], []]
        assert broker.topic("t").join("g", "m").next().records[0].attempt == 1


def test_close_ends_a_crowd_of_senders_and_keeps_what_they_have_sent(path: Path) -> None:
    sent: dict[int, str] = {}

    def repeat(broker: EventBroker, name: int) -> None:
        with suppress(ClosedError):
            for i in itertools.count():
                payload = f"{name} {i}"
                sent[broker.send("t", payload).offset] = payload

    with EventBroker.at(path, capacity=1_000_000) as broker:
        broker.create("t", 1)
        broker.join("t", "g", "m")
        senders = [threading.Thread(target=repeat, args=[broker, name]) for name in range(64)]
        for sender in senders:
            sender.start()
        eventually(lambda: len(sent) >= 500)
    for sender in senders:
        sender.join()
    with EventBroker.at(path) as reopened:
        reopened.join("t", "g", "m")
        stored: dict[int, str] = {}
        while records := reopened.poll("t", "g", "m", 1):
            (record,) = records
            stored[record.offset] = record.payload
            reopened.ack("t", "g", "m", 0, record.offset)
    assert stored == sent
