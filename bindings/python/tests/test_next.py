"""Consumer.next: types, waiting and threads. The corpus proves the rest with next_at."""

import itertools
import math
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any, cast

import pytest
from handlers import HANG, eventually, waits
from marks import needs_sigalrm

from eventbroker import (
    BrokerRecord,
    ClosedError,
    Consumer,
    ConsumerRecord,
    EventBroker,
    Settlement,
    Taken,
)
from eventbroker._native import abi

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator
    from types import FrameType

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

RECORD = ConsumerRecord("t", 0, 0, "x", 1, 1)


@pytest.fixture
def consumer() -> Iterator[Consumer]:
    """The only member of the group g, which owns both partitions of the topic t."""
    with EventBroker(1000) as broker:
        broker.create("t", 2)
        yield broker.topic("t").join("g", "m")


def broker_of(consumer: Consumer) -> EventBroker:
    return cast("EventBroker", consumer._broker)


# Arguments


def test_a_record_stands_for_its_ack(consumer: Consumer) -> None:
    publish = broker_of(consumer).topic("t").publish
    for settle in (
        lambda record: [record],
        lambda record: (record,),
        lambda record: [record.ack()],
        lambda record: iter([Settlement(record.partition, record.delivery)]),
    ):
        offset = publish(0, "x")
        taken = consumer.next()
        assert type(taken) is Taken
        assert type(taken.records[0]) is ConsumerRecord
        assert taken.records[0][:5] == ("t", 0, offset, "x", 1)
        assert consumer.next(settle(taken.records[0]), 0) == Taken([], [1])
        assert consumer.next(taken.records, timeout=0) == Taken([], [0])


TEXT: Any = "1"
WRONG: list[tuple[dict[str, Any], type[Exception], str]] = [
    ({"settlements": None}, ValueError, "settlements: is null"),
    ({"settlements": [None]}, ValueError, "settlements: settlement 0: is null"),
    ({"settlements": RECORD}, TypeError, "settlements: settlement 0: must be Settlement or "),
    ({"settlements": [(0, 1)]}, TypeError, "settlements: settlement 0: must be Settlement or "),
    ({"settlements": [BrokerRecord("t", 0, 0, "x")]}, TypeError, "settlements: settlement 0: must"),
    ({"settlements": [RECORD] * 1025}, ValueError, "settlements: has 1025 elements"),
    ({"settlements": [Settlement(0, 0)]}, ValueError, "settlements: delivery of settlement 0"),
    ({"settlements": [Settlement(0, TEXT)]}, TypeError, "settlements: delivery of settlement 0"),
    ({"settlements": [RECORD._replace(delivery=TEXT)]}, TypeError, "settlements: delivery of a"),
    ({"settlements": [RECORD, RECORD._replace(partition=2)]}, ValueError, "settlements: partition"),
    ({"settlements": [Settlement(0, 1, "done")]}, ValueError, "settlements: outcome of settlement"),
    ({"settlements": [RECORD.retry(-1)]}, ValueError, "settlements: rest of settlement 0: -1 is "),
    ({"settlements": [RECORD.retry(86_401)]}, ValueError, "settlements: rest of settlement 0"),
    ({"max_records": 65}, ValueError, "max_records: "),
    ({"max_records": -1}, ValueError, "max_records: "),
    ({"max_records": 1.0}, TypeError, "max_records: must be int"),
    ({"timeout": -0.1}, ValueError, "timeout: -0.1 is outside 0 through "),
    ({"timeout": math.nan}, ValueError, "timeout: nan is outside"),
    ({"timeout": 2**2000}, ValueError, "timeout: an integer of more than 128 bits is outside"),
    ({"timeout": "1"}, TypeError, "timeout: must be float"),
    ({"timeout": True}, TypeError, "timeout: must be float"),
]


def test_a_call_with_a_wrong_argument_settles_nothing(consumer: Consumer) -> None:
    broker_of(consumer).publish("t", 0, "x")
    assert consumer.next().records == [RECORD]
    for wrong, error, said in WRONG:
        with pytest.raises(error) as raised:
            consumer.next(**{"settlements": [RECORD], **wrong})
        assert str(raised.value).startswith(f"invalid argument: {said}")
    with pytest.raises(TypeError, match="other"):
        consumer.next([RECORD], other=1)  # type: ignore[call-arg]
    assert consumer.next([RECORD], 0).settled == [1]


def test_a_timeout_that_cannot_be_added(consumer: Consumer) -> None:
    class Odd(float):
        def __radd__(self, other: object) -> float:
            raise ArithmeticError

    broker_of(consumer).publish("t", 0, "x")
    assert consumer.next(consumer.next().records, timeout=Odd(0.001)) == ([], [1])


def test_payloads_of_every_length() -> None:
    with EventBroker(1, max_payload=1 << 20) as broker:
        broker.create("t", 64)
        consumer = broker.topic("t").join("g", "m")
        payloads = ["x" * (1 << 20), "", "é" * (1 << 19), *(str(n) * n for n in range(61))]
        broker.publish_many("t", [*enumerate(payloads)])
        found = consumer.next((), 64, 0).records
        assert [record.payload for record in found] == payloads
        assert consumer.next([record.reject() for record in found], 0).settled == [1] * 64
        assert [failure.record for failure in broker.failures("t", "g")] == found
        assert broker.discard("t", "g", []) == 0


# Waiting


@pytest.fixture
def waiting(consumer: Consumer) -> Iterator[Callable[[], Taken]]:
    """Another thread that settles a record and waits for the next one; returns its result."""
    results: list[Taken] = []
    broker_of(consumer).publish("t", 1, "first")
    first = consumer.next().records
    thread = threading.Thread(target=lambda: results.append(consumer.next(first)))
    thread.start()

    def finish() -> Taken:
        thread.join(HANG)
        return results[0]

    eventually(lambda: waits(thread.ident))
    yield finish
    broker_of(consumer).close()
    thread.join(HANG)


def test_a_record_ends_a_wait(consumer: Consumer, waiting: Callable[[], Taken]) -> None:
    broker_of(consumer).publish("t", 0, "x")
    assert waiting() == ([("t", 0, 0, "x", 1, 2)], [1])


ENDS: list[tuple[Callable[[Consumer], object], type[Exception]]] = [
    (lambda consumer: broker_of(consumer).close(), ClosedError),
    (Consumer.leave, ValueError),
    (lambda consumer: broker_of(consumer).delete_topic("t"), ValueError),
]


@pytest.mark.parametrize(("end", "error"), ENDS, ids=["close", "leave", "delete_topic"])
def test_what_else_ends_a_wait(
    consumer: Consumer,
    waiting: Callable[[], Taken],
    end: Callable[[Consumer], object],
    error: type[Exception],
) -> None:
    """The call has settled a record, so it does not fail; the next one does."""
    end(consumer)
    assert waiting() == Taken([], [1])
    with pytest.raises(error):
        consumer.next()


def test_only_the_main_thread_waits_in_slices(
    consumer: Consumer, monkeypatch: pytest.MonkeyPatch
) -> None:
    call = abi.event_consumer_next
    times: list[int] = []

    def remember(*arguments: Any) -> Any:
        if arguments[4] > 0:
            times.append(arguments[4])
        if len(times) == last:
            broker_of(consumer).publish("t", last % 2, "x")
        return call(*arguments)

    monkeypatch.setattr(abi, "event_consumer_next", remember)
    last = 1
    assert consumer.next(timeout=HANG).records
    assert times == [100]
    last = 2
    with ThreadPoolExecutor(1) as pool:
        assert pool.submit(consumer.next, timeout=HANG).result().records
    assert times[1] > 100


def test_threads_share_a_member(consumer: Consumer) -> None:
    """Four threads wait for the records of two partitions, and each record comes once."""

    def work() -> list[ConsumerRecord]:
        seen: list[ConsumerRecord] = []
        records, _ = consumer.next(timeout=HANG)
        while records[0].payload != "end":
            seen += records
            records, settled = consumer.next(records, timeout=HANG)
            assert settled == [1]
        assert consumer.next(records, 0).settled == [1]
        return seen

    publish = broker_of(consumer).topic("t").publish
    with ThreadPoolExecutor(4) as pool:
        workers = [pool.submit(work) for _ in range(4)]
        payloads = [*map(str, range(900)), *["end"] * 4]
        for n, payload in enumerate(payloads):
            publish(n % 2, payload)
        seen = [record for worker in workers for record in worker.result()]
    assert sorted(record.payload for record in seen) == sorted(payloads[:900])
    assert {record.attempt for record in seen} == {1}


INTERRUPT = """
import signal, threading
from systems import send_signal
from handlers import eventually, waits
from eventbroker import EventBroker
b = EventBroker(10); b.create("t", 1); c = b.topic("t").join("g", "m")
b.publish("t", 0, "first")
first = c.next().records
main = threading.get_ident()

def interrupt():
    eventually(lambda: waits(main))
    send_signal(signal.SIGINT)
    b.publish("t", 0, "x")  # the call takes this record, but cannot return it

threading.Thread(target=interrupt).start()
try: c.next(first)
except KeyboardInterrupt: print(c.next(first))
"""


def test_ctrl_c_ends_a_wait_and_loses_no_record(run_python: RunPython) -> None:
    done = run_python(INTERRUPT)
    assert (done.stderr, done.returncode) == ("", 0)
    assert "payload='x', attempt=1" in done.stdout
    assert "settled=[0]" in done.stdout  # the interrupted call has settled it


INTERRUPTS = """
import signal
from eventbroker import EventBroker
b = EventBroker(10); b.create("t", 1); t = b.topic("t"); c = t.join("g", "m")

def work():
    global done
    signal.setitimer(signal.ITIMER_REAL, 0.001)
    while True:
        t.publish(0, "x")
        done, _ = c.next(done)

signal.signal(signal.SIGALRM, signal.default_int_handler)
done, lost = [], 0
for _ in range(200):
    try: work()
    except KeyboardInterrupt: pass
    c.next(done, 0)
    done = []
    partition = b.describe("t").groups[0].partitions[0]
    lost += partition.in_flight
    b.seek("t", "g", 0, partition.committed)
print(lost)
"""


@needs_sigalrm
def test_an_interrupted_call_gives_its_records_back(run_python: RunPython) -> None:
    """Only an interrupt between the return and the assignment loses a record, which is rare."""
    done = run_python(INTERRUPTS)
    assert (done.stderr, done.returncode) == ("", 0)
    assert int(done.stdout) < 50


@pytest.mark.alone
def test_an_interrupted_wait_gives_its_records_back(consumer: Consumer) -> None:
    """Ctrl-C can interrupt a wait where a function begins, and after a function written in C."""
    broker_of(consumer).publish("t", 0, "x")

    def call_with_interrupt(at: int, record: ConsumerRecord) -> bool:
        steps = itertools.count()

        def interrupt(frame: FrameType, event: str, _: object) -> None:
            inside = frame.f_code is not call_with_interrupt.__code__
            if inside and event in {"call", "c_return"} and next(steps) == at:
                raise KeyboardInterrupt

        sys.setprofile(interrupt)
        try:
            consumer.next([record.release(rest=0.002)])
        except KeyboardInterrupt:
            return True
        finally:
            sys.setprofile(None)
        return False

    at = 0
    record = consumer.next().records[0]
    while call_with_interrupt(at, record):
        consumer.next([record.release()], 0)  # if the call was interrupted before it did so
        [record], _ = consumer.next(timeout=HANG)
        at += 1
    assert at > 10
