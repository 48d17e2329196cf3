"""send_many: the ways to write a batch, and waiting for room. The cases test its rules."""

import asyncio
import itertools
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually, waits_with_timeout
from test_send import ENDS, attributes_of, let_tasks_wait

from eventbroker import EventBroker, FullError, Position, ProducerRecord

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]


def stored(broker: EventBroker[Any]) -> list[tuple[Any, ...]]:
    """Return the payloads and attributes in partition 0."""
    with broker.consume("t", "reader", timeout=0) as records:
        return [attributes_of(record) for record in records if record.partition == 0]


@pytest.mark.parametrize("kind", [list, tuple, iter])
@pytest.mark.parametrize("binary", [False, True])
def test_payloads_and_records_can_be_mixed(kind: Any, binary: Any) -> None:
    a, b, c, k, v = (s.encode() if binary else s for s in ("é", "12345678", "", "key", "value"))
    batch: list[Any] = [a, ProducerRecord(b, k, {"n": v}, 1.5), ProducerRecord(c, partition=0)]
    with EventBroker(5, binary=binary) as broker:
        broker.create("t", 1)
        assert broker.send_many("t", kind([])) == []
        positions = broker.send_many("t", kind(batch))
        assert (positions, {*map(type, positions)}) == ([(0, 0), (0, 1), (0, 2)], {Position})
        first, second, third = stored(broker)
    assert (first[:3], third[:3]) == ((a, None, ()), (c, None, ()))
    assert second == (b, k, (("n", v),), 1.5)
    assert first[3] > 1.5


def test_long_records() -> None:
    """They are sent without the GIL."""
    long = "x" * 50_000
    with EventBroker(10, max_payload=100_000) as broker:
        broker.create("t", 1)
        broker.send_many("t", ["a", long * 2, long])
        broker.send_many("t", [ProducerRecord(long, long), "b"])
        found = [record[:2] for record in stored(broker)]
    assert found == [("a", None), (long * 2, None), (long, None), (long, long), ("b", None)]


@pytest.mark.parametrize("count", [64, 65])
def test_many_headers(count: int) -> None:
    """The accelerator has room for 64."""
    headers = tuple((str(n), str(-n)) for n in range(count))
    with EventBroker(2, max_payload=10_000) as broker:
        broker.create("t", 1)
        broker.send("t", "a", headers=headers)
        broker.send_many("t", [ProducerRecord("b", headers=headers)])
        assert [record[2] for record in stored(broker)] == [headers] * 2


WRONG: list[tuple[Any, type[Exception], str]] = [
    ("ab", TypeError, "must be a list or another iterable, not str"),
    (b"ab", TypeError, "must be a list or another iterable, not bytes"),
    ({"k": "x"}, TypeError, "must be a list or another iterable, not dict"),
    (ProducerRecord("x", "k"), TypeError, "must be a list or another iterable, not ProducerRecord"),
    (None, ValueError, "is null"),
    (["x"] * 1025, ValueError, "has 1025 elements; at most 1024"),
    (itertools.repeat("x"), ValueError, "has 1025 or more elements"),
    (["x", None], ValueError, "payload of record 1: is null"),
    (["x", b"x"], TypeError, "payload of record 1: must be str (bytes with binary=True), not"),
    (["x", (0, "x")], TypeError, "payload of record 1: must be str or ProducerRecord, not tuple"),
    ([{}], TypeError, "payload of record 0: must be str or ProducerRecord, not dict; pass"),
    (["x", "\ud83d"], ValueError, "payload of record 1: has a lone surrogate"),
    (["x" * (1 << 24)] * 1024, ValueError, "payload of record 0: "),  # not 16 GiB of copies
    ([ProducerRecord("x", "k" * (1 << 24))] * 1024, ValueError, "key of record 0: "),
    ([ProducerRecord("x", partition=-1)], ValueError, "partition of record 0: -1 is negative"),
    ([ProducerRecord("x", partition=True)], TypeError, "partition of record 0: must be int"),
    ([ProducerRecord("x", time=-1)], ValueError, "time of record 0: -1 is outside"),
    (
        [ProducerRecord("x", headers=["ab"])],  # type: ignore[list-item]
        TypeError,
        "headers of record 0: header 0: must be a pair",
    ),
]


@pytest.mark.parametrize(("wrong", "error", "said"), WRONG, ids=range(len(WRONG)))
def test_a_wrong_batch_publishes_nothing(wrong: Any, error: type[Exception], said: str) -> None:
    with EventBroker(5) as broker:
        broker.create("t", 1)
        with pytest.raises(error) as raised:
            broker.send_many("t", wrong)
        assert str(raised.value).startswith(f"invalid argument: records: {said}")
        assert broker.publish("t", 0, "x") == 0


def test_a_wrong_timeout_publishes_nothing(broker: EventBroker) -> None:
    with pytest.raises(ValueError, match="timeout: -1 is outside"):
        broker.send_many("t", ["x"], timeout=-1)
    with pytest.raises(ValueError, match="timeout: -1 is outside"):
        asyncio.run(broker.asend_many("t", ["x"], timeout=-1))
    assert stored(broker) == []


# Waiting for room


@pytest.fixture(params=["memory", "file"])
def almost_full(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker whose topic t has room for one record, because the group g is behind."""
    with (
        EventBroker.at(tmp_path / "db", capacity=2) if request.param == "file" else EventBroker(2)
    ) as broker:
        broker.create("t", 1)
        broker.join("t", "g", "m")
        broker.publish("t", 0, "first")
        broker.poll("t", "g", "m", 1)
        yield broker


def test_the_timeout_publishes_nothing(almost_full: EventBroker) -> None:
    for timeout in (0, 0.01):
        with pytest.raises(FullError, match='group "g"'):
            almost_full.send_many("t", ["a", "b"], timeout=timeout)
        with pytest.raises(FullError, match='group "g"'):
            asyncio.run(almost_full.asend_many("t", ["a", "b"], timeout=timeout))
    assert almost_full.send_many("t", [], timeout=None) == []
    assert asyncio.run(almost_full.asend_many("t", [], timeout=None)) == []
    assert almost_full.publish("t", 0, "x") == 1


@pytest.mark.parametrize(("end", "error"), ENDS, ids=["room", "delete_topic", "close"])
def test_what_ends_the_wait_of_a_thread(
    almost_full: EventBroker, end: Callable[[EventBroker], object], error: type[Exception] | None
) -> None:
    threads: list[threading.Thread] = []

    def send() -> list[Position]:
        threads.append(threading.current_thread())
        return almost_full.topic("t").send_many(iter("ab"), timeout=None)

    with ThreadPoolExecutor(1) as pool:
        sending = pool.submit(send)
        eventually(lambda: threads and waits_with_timeout(threads[0].ident))
        end(almost_full)
        if error is None:
            assert sending.result(HANG) == [(0, 1), (0, 2)]
        else:
            assert type(sending.exception(HANG)) is error


def test_a_task_waits_for_room(almost_full: EventBroker) -> None:
    async def main() -> None:
        sending = asyncio.create_task(almost_full.topic("t").asend_many(["a", "b"], timeout=None))
        await let_tasks_wait()
        assert await almost_full.aack("t", "g", "m", 0, 0)
        assert await asyncio.wait_for(sending, HANG) == [(0, 1), (0, 2)]

    asyncio.run(main())


@pytest.mark.parametrize("almost_full", ["memory"], indirect=True)
def test_a_cancelled_task_leaves_nothing_behind(almost_full: EventBroker) -> None:
    async def main() -> None:
        sending = asyncio.create_task(almost_full.asend_many("t", ["a", "b"], timeout=None))
        await let_tasks_wait()
        assert almost_full.publish("t", 0, "x") == -1  # the batch waits, and has reserved the room
        sending.cancel()
        assert almost_full.ack("t", "g", "m", 0, 0)  # before the task resumes
        await asyncio.wait([sending])
        assert sending.cancelled()
        assert almost_full.publish("t", 0, "x") == 1

    asyncio.run(main())


INTERRUPT = """
import signal, threading
from systems import send_signal
from handlers import eventually, waits_with_timeout
from eventbroker import EventBroker
b = EventBroker(2); b.create("t", 1); b.join("t", "g", "m"); b.publish("t", 0, "first")
b.poll("t", "g", "m", 1)
main = threading.current_thread()

def interrupt():
    eventually(lambda: waits_with_timeout(main.ident))
    send_signal(signal.SIGINT)

threading.Thread(target=interrupt).start()
try: b.send_many("t", ["a", "b"], timeout=None)
except KeyboardInterrupt: print(b.ack("t", "g", "m", 0, 0), b.publish("t", 0, "x"))
"""


def test_ctrl_c_publishes_nothing(run_python: RunPython) -> None:
    done = run_python(INTERRUPT)
    assert (done.stdout, done.stderr, done.returncode) == ("True 1\n", "", 0)
