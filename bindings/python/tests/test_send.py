"""send: keys, headers and times, and waiting for room."""

import asyncio
import copy
import pickle
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually, waits_with_timeout

from eventbroker import DELAYED, ClosedError, ConsumerRecord, EventBroker, FullError, Position
from eventbroker._calls.wait import this_thread
from eventbroker._native import abi

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator

    RunPython = Callable[..., subprocess.CompletedProcess[str]]


# Keys, headers and times


def attributes_of(record: Any) -> tuple[Any, ...]:
    return record.payload, record.key, record.headers, record.time


def test_every_reader_gets_the_attributes(broker: EventBroker) -> None:
    broker.join("t", "keeps", "m")  # so that later groups get the record, too
    headers = (("a", "é"), ("b", ""), ("a", "12345678"))
    sent = ("x", "key", headers, 1.5)
    position = broker.send("t", "x", key="key", headers=headers, time=1.5)
    assert type(position) is Position
    assert position in {(0, 0), (1, 0)}
    consumer = broker.topic("t").join("g", "m")
    [record], _ = consumer.next()
    assert attributes_of(record) == sent
    consumer.next([record.reject()], 0)
    letter = broker.failures("t", "g")[0].record
    assert letter == record
    assert attributes_of(letter) == sent
    seen: list[Any] = []
    with broker.serve("t", "h", seen.append) as service:
        service.wait_idle(HANG)
    with broker.consume("t", "i", timeout=0) as records:
        seen += records
    assert [*map(attributes_of, seen)] == [sent] * 2


def test_a_published_record_has_no_attributes(broker: EventBroker) -> None:
    broker.publish("t", 0, "x")
    broker.send("t", "y", partition=1, key="", headers=None)
    before = time.time()
    published, sent = broker.topic("t").join("g", "m").next((), 2).records
    assert attributes_of(published) == ("x", None, (), None)
    assert attributes_of(sent)[:3] == ("y", None, ())
    assert before - HANG < (sent.time or 0) < before + HANG


def test_attributes_are_not_fields(broker: EventBroker) -> None:
    """Code that unpacks, compares or copies records works as before."""
    broker.send("t", "x", key="k", partition=0)
    [record], _ = broker.topic("t").join("g", "m").next()
    topic, partition, offset, payload, attempt, delivery = record
    twin = ConsumerRecord(topic, partition, offset, payload, attempt, delivery)
    assert (record, repr(record), hash(record)) == (twin, repr(twin), hash(twin))
    assert (record.key, twin.key) == ("k", None)
    copies = [copy.copy(record), pickle.loads(pickle.dumps(record)), record._replace(payload="y")]
    assert [one.key for one in copies] == ["k"] * 3
    with pytest.raises(AttributeError):
        record.key = "other"  # type: ignore[misc]


def test_a_key_has_one_partition_and_others_take_turns(broker: EventBroker) -> None:
    assert len({broker.send("t", "x", key="k").partition for _ in range(3)}) == 1
    assert {broker.send("t", "x").partition for _ in range(2)} == {0, 1}


WRONG: list[tuple[dict[str, Any], type[Exception], str]] = [
    ({"key": b"k"}, TypeError, "key: must be str (bytes with binary=True), not bytes"),
    ({"key": "\ud83d"}, ValueError, "key: has a lone surrogate"),
    ({"key": "x" * 1024}, ValueError, "key: "),
    ({"headers": 0}, TypeError, "headers: must be a list or another iterable, not int"),
    ({"headers": "ab"}, TypeError, "headers: must be a list or another iterable, not str"),
    ({"headers": ["ab"]}, TypeError, "headers: header 0: must be a pair, not str"),
    ({"headers": [("a", "b", "c")]}, ValueError, "headers: header 0: has 3 elements"),
    (
        {"headers": {"a": 1}},
        TypeError,
        "headers: value of header 0: must be str (bytes with binary=True), not int",
    ),
    ({"headers": [("a", "b"), (1, "b")]}, TypeError, "headers: name of header 1: must be str"),
    ({"time": "1"}, TypeError, "time: must be float or datetime, not str"),
    ({"time": -1}, ValueError, "time: -1 is outside 0 through"),
    ({"time": 2**60}, ValueError, "time: 1152921504606846976 is outside"),
    ({"delay": "1"}, TypeError, "delay: must be float or timedelta, not str"),
    ({"not_before": True}, TypeError, "not_before: must be float or datetime, not bool"),
    ({"partition": -1}, ValueError, "partition: -1 is negative"),
    ({"partition": 2}, ValueError, "partition: 2 is outside 0 through 1"),
    ({"partition": True}, TypeError, "partition: must be int, not bool"),
    ({"timeout": -1}, ValueError, "timeout: -1 is outside 0 through"),
    ({"timeout": "1"}, TypeError, "timeout: must be float or timedelta, not str"),
]


@pytest.mark.parametrize(("wrong", "error", "said"), WRONG)
def test_a_call_with_a_wrong_argument_publishes_nothing(
    broker: EventBroker, wrong: dict[str, Any], error: type[Exception], said: str
) -> None:
    calls: list[Callable[[], Position]] = [
        lambda: broker.send("t", "x", **wrong),
        lambda: asyncio.run(broker.asend("t", "x", **wrong)),
        lambda: asyncio.run(broker.topic("t").asend("x", **wrong)),
    ]
    for call in calls:
        with pytest.raises(error) as raised:
            call()
        assert str(raised.value).startswith(f"invalid argument: {said}")
    assert [partition.next for partition in broker.describe("t").partitions] == [0, 0]


def test_a_due_time_is_rounded_up(broker: EventBroker) -> None:
    assert broker.inspect("t").next_due is None
    broker.send("t", "x", not_before=4_000_000_000.0002)
    assert broker.inspect("t").next_due == 4_000_000_000.001
    assert broker.send("t", "x", delay=1e-9).offset == DELAYED


@pytest.mark.parametrize("seconds", [0, 7, 0.0005, 0.0015, 0.0025, 1.0005, 253_402_300_799.999])
def test_a_time_is_rounded_to_the_nearest_millisecond(broker: EventBroker, seconds: float) -> None:
    broker.send("t", "x", time=seconds, partition=0)
    asyncio.run(broker.asend("t", "x", time=seconds, partition=0, delay=None))
    broker.topic("t").send("x", time=seconds, partition=0, not_before=0)
    assert [record.time for record in broker.peek("t", "", 0)] == [round(seconds * 1000) / 1000] * 3


def test_a_delayed_record_does_not_wait_for_room(broker: EventBroker) -> None:
    for _ in range(5):
        broker.send("t", "x", partition=0, delay=60)
    for due in ({"delay": 60}, {"not_before": 4e9}):
        with pytest.raises(FullError):
            broker.send("t", "x", key=None, headers=None, partition=0, timeout=None, **due)


# Waiting for room


@pytest.fixture
def full() -> Iterator[EventBroker]:
    """A broker whose topic t is full, because the group g is behind."""
    with EventBroker(1) as broker:
        broker.create("t", 1)
        broker.join("t", "g", "m")
        broker.publish("t", 0, "first")
        broker.poll("t", "g", "m", 1)
        yield broker


async def let_tasks_wait() -> None:
    """Return when new tasks wait for room. They may first yield to the event loop."""
    await asyncio.sleep(0)
    while this_thread.budget.callers:
        await asyncio.sleep(0)


def test_without_room_the_error_names_the_group(full: EventBroker) -> None:
    for timeout in (0, 0.01):
        with pytest.raises(FullError, match='group "g"'):
            full.send("t", "x", timeout=timeout)
        with pytest.raises(FullError, match='group "g"'):
            asyncio.run(full.asend("t", "x", timeout=timeout))
    assert full.ack("t", "g", "m", 0, 0)
    assert full.poll("t", "g", "m", 1) == []


ENDS: list[tuple[Callable[[EventBroker], object], type[Exception] | None]] = [
    (lambda broker: broker.ack("t", "g", "m", 0, 0), None),
    (lambda broker: broker.delete_topic("t"), ValueError),
    (lambda broker: broker.close(), ClosedError),
]


@pytest.mark.parametrize("by_topic", [False, True])
@pytest.mark.parametrize(("end", "error"), ENDS, ids=["room", "delete_topic", "close"])
def test_what_ends_the_wait_of_a_thread(
    full: EventBroker,
    end: Callable[[EventBroker], object],
    error: type[Exception] | None,
    by_topic: bool,
) -> None:
    threads: list[threading.Thread] = []

    def send() -> Position:
        threads.append(threading.current_thread())
        return (
            full.topic("t").send("x", timeout=None)
            if by_topic
            else full.send("t", "x", timeout=None)
        )

    with ThreadPoolExecutor(1) as pool:
        sending = pool.submit(send)
        eventually(lambda: threads and waits_with_timeout(threads[0].ident))
        end(full)
        if error is None:
            assert sending.result(HANG) == (0, 1)
        else:
            assert type(sending.exception(HANG)) is error


@pytest.mark.parametrize(("end", "error"), ENDS, ids=["room", "delete_topic", "close"])
def test_what_ends_the_wait_of_a_task(
    full: EventBroker, end: Callable[[EventBroker], object], error: type[Exception] | None
) -> None:
    async def main() -> None:
        sending = asyncio.create_task(full.asend("t", "x", timeout=None))
        await let_tasks_wait()
        assert not sending.done()
        end(full)
        await asyncio.wait([sending], timeout=HANG)
        if error is None:
            assert sending.result() == (0, 1)
        else:
            assert type(sending.exception()) is error

    asyncio.run(main())


def test_a_cancelled_task_leaves_nothing_behind(full: EventBroker) -> None:
    async def main() -> None:
        sending = asyncio.create_task(full.asend("t", "x", timeout=None))
        await let_tasks_wait()
        sending.cancel()
        assert full.ack("t", "g", "m", 0, 0)  # before the task resumes
        await asyncio.wait([sending])
        assert sending.cancelled()
        assert full.poll("t", "g", "m", 1) == []

    asyncio.run(main())


def test_tasks_get_room_in_their_order(full: EventBroker) -> None:
    async def main() -> None:
        sending = [asyncio.create_task(full.asend("t", name, timeout=None)) for name in "abcdef"]
        await let_tasks_wait()
        for offset, name in enumerate("abcdef"):
            assert full.ack("t", "g", "m", 0, offset)
            assert full.poll("t", "g", "m", 1)[0].payload == name
        assert await asyncio.gather(*sending) == [(0, offset) for offset in range(1, 7)]

    asyncio.run(main())


def test_the_main_thread_keeps_its_place(
    full: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It calls the library several times during its wait, so that Ctrl-C works."""
    calls: list[int] = []
    wait = abi.event_sender_wait

    def count(sender: int, milliseconds: int) -> int:
        calls.append(sender)
        return int(wait(sender, milliseconds))

    def make_room(main: threading.Thread) -> list[str]:
        eventually(lambda: waits_with_timeout(main.ident))
        second = threading.Thread(target=full.send, args=("t", "second"), kwargs={"timeout": HANG})
        second.start()
        eventually(lambda: waits_with_timeout(second.ident))
        before = len(calls)
        eventually(lambda: calls[before:].count(calls[0]) > 1)
        payloads = []
        for offset in range(2):
            assert full.ack("t", "g", "m", 0, offset)
            payloads.append(full.poll("t", "g", "m", 1)[0].payload)
        second.join(HANG)
        return payloads

    monkeypatch.setattr("eventbroker._calls.wait.SLICE", 1)
    monkeypatch.setattr(abi, "event_sender_wait", count)
    with ThreadPoolExecutor(1) as pool:
        payloads = pool.submit(make_room, threading.current_thread())
        full.send("t", "main", timeout=HANG)
        assert payloads.result(HANG) == ["main", "second"]


INTERRUPT = """
import signal, threading
from systems import send_signal
from handlers import eventually, waits_with_timeout
from eventbroker import EventBroker
b = EventBroker(1); b.create("t", 1); b.join("t", "g", "m"); b.publish("t", 0, "first")
b.poll("t", "g", "m", 1)
main = threading.current_thread()
signals = [signal.SIGINT, signal.SIGTERM]
raised = []

def handle(number, frame):
    raised.append(number)
    raise KeyboardInterrupt

def interrupt():
    eventually(lambda: waits_with_timeout(main.ident))
    for number in signals: send_signal(number)

for number in signals: signal.signal(number, handle)
threading.Thread(target=interrupt).start()
try:
    try: b.send("t", "x", timeout=None)
    finally: eventually(lambda: len(raised) == 2)  # the second signal may come later
except KeyboardInterrupt: print(b.ack("t", "g", "m", 0, 0), b.poll("t", "g", "m", 1))
"""


def test_signals_end_a_wait(run_python: RunPython) -> None:
    """Ctrl-C, and another signal while send cleans up. Nothing is published later."""
    done = run_python(INTERRUPT)
    assert (done.stdout, done.stderr, done.returncode) == ("True []\n", "", 0)
