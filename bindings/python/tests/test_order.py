"""The sends of one event loop keep their order. test_cluster.py also runs IN_EVERY_HOME."""

import asyncio
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from math import inf
from time import monotonic
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually
from test_file import BUSY, open_indirect, running, tracking_executors

from eventbroker import (
    EventBroker,
    FullError,
    ProducerRecord,
    StorageError,
    TimedOutError,
    UnknownOutcomeError,
)
from eventbroker._calls.background_call import BackgroundCall
from eventbroker._calls.send_queue import send_queues
from eventbroker._calls.wait import this_thread
from eventbroker._event.merged_batch import MergedBatch
from eventbroker._event.send import RecordSending

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterable, Iterator
    from pathlib import Path

type Open = "Callable[..., EventBroker]"  # takes the capacity, and options

KEYS = 10
DAY = 86_400


@pytest.fixture(params=["memory", False, "sends", True, "indirect"])
def open_broker(request: pytest.FixtureRequest, path: Path) -> Open:
    if request.param == "memory":
        return partial(EventBroker, kafka_limits=True)
    if request.param == "indirect":
        return partial(open_indirect, path)
    return lambda capacity, **more: EventBroker.at(
        path, capacity=capacity, sync=request.param, **more
    )


@pytest.fixture
def synced(path: Path) -> Iterator[EventBroker]:
    """A broker whose sends all need an executor thread."""
    with open_indirect(path) as broker:
        broker.create("t", 1)
        yield broker


def begin_all(calls: Iterable[Awaitable[Any]]) -> list[Any]:
    """Begin the calls in their order, and return their results or errors."""

    async def main() -> list[Any]:
        return await asyncio.wait_for(asyncio.gather(*calls, return_exceptions=True), HANG)

    return asyncio.run(main())


def read_all(broker: EventBroker, partition: int = 0) -> list[Any]:
    records: list[Any] = []
    while page := broker.peek("t", "", partition, len(records), 1000):
        records += page
    return records


def read_payloads(broker: EventBroker) -> list[str]:
    return [record.payload for record in read_all(broker)]


def send_to_keys(broker: EventBroker, count: int, prefix: str = "") -> None:
    """Check the order of each key, and that each task gets the position of its own record."""
    keys = [f"{prefix}{i % KEYS}" for i in range(count)]
    sent = begin_all(broker.asend("t", str(i), key=keys[i]) for i in range(count))
    stored = [read_all(broker, partition) for partition in range(4)]
    assert [stored[p][offset].payload for p, offset in sent] == [*map(str, range(count))]
    for key in range(KEYS):
        assert sent[key::KEYS] == sorted(sent[key::KEYS])


def check_keys(open_broker: Open, count: int = 500) -> None:
    with open_broker(count) as broker:
        broker.create("t", 4)
        with tracking_executors() as calls:
            send_to_keys(broker, count)
    assert not send_queues
    assert len(calls) < count / 2  # so they share syncs and round trips


def check_all_kinds_of_sends(open_broker: Open) -> None:
    def record(text: str, **options: Any) -> ProducerRecord[str]:
        return ProducerRecord(text, "key", {"name": text, "empty": ""}, 7, **options)

    with open_broker(1000) as broker:
        broker.create("t", 1)
        topic = broker.topic("t")
        methods: list[Callable[[str], Awaitable[Any]]] = [
            lambda text: broker.asend("t", text, key="key", headers=record(text).headers, time=7),
            lambda text: topic.asend(text, id=text, timeout=None),
            lambda text: broker.asend_many("t", [record(text), text]),
            lambda text: topic.asend_many([record(text, id=text), text]),
            lambda text: broker.apublish("t", 0, text),
            lambda text: topic.apublish(payload=text, partition=0),
            lambda text: broker.apublish_many("t", [(0, text)]),
        ]
        chosen = random.Random(1).choices(range(len(methods)), k=100)
        results = begin_all(methods[method](str(i)) for i, method in enumerate(chosen))
        stored = read_all(broker)
    at = 0
    for i, method in enumerate(chosen):
        pair = [(0, at), (0, at + 1)]
        assert results[i] == [(0, at), (0, at), pair, pair, at, at, [at]][method]
        assert (stored[at].payload, stored[at].id) == (str(i), str(i) if method in (1, 3) else None)
        if method in (0, 2, 3):
            assert (stored[at].key, stored[at].header("name"), stored[at].time) == (
                "key",
                str(i),
                7,
            )
        at += 2 if method in (2, 3) else 1
    assert len(stored) == at


def check_replace_and_cancel(open_broker: Open) -> None:
    def change(id: str) -> list[Awaitable[Any]]:
        return [
            broker.asend_many("t", [ProducerRecord("first", id=id, delay=DAY)]),
            broker.acancel("t", id),
            broker.asend("t", "second", id=id, delay=DAY),
            broker.asend("t", "a duplicate", id=id, delay=DAY),
            broker.acancel(id=id, topic="t"),
            broker.asend("t", "third", id=id, delay=DAY, latest=True),
            broker.asend("t", "last", id=id, not_before=4e9, latest=True),
        ]

    with open_broker(100) as broker:
        broker.create("t", 1)
        by_step = zip(*map(change, "abcd"), strict=True)
        results = begin_all([*(call for step in by_step for call in step), *change("e")])
        delayed = [(one.record.id, one.record.payload, one.due) for one in broker.delayed("t")]
    assert sorted(delayed) == [(name, "last", 4e9) for name in "abcde"]
    for one in [*(results[i:28:4] for i in range(4)), results[28:]]:
        assert (one[1], one[4]) == (True, True)
        assert [one[i].duplicate for i in (2, 3, 5, 6)] == [False, True, False, False]


def check_latest_forget_and_end_delay(open_broker: Open) -> None:
    def change(id: str) -> list[Awaitable[Any]]:
        return [
            broker.asend("t", "first", id=id),
            broker.aforget("t", id),
            broker.asend("t", "second", id=id, delay=DAY),
            broker.acancel("t", id, keep_id=True),
            broker.asend("t", "a duplicate", id=id),
            broker.asend("t", "third", id=id, delay=DAY, latest=True),
            broker.asend("t", "last", id=id, delay=DAY, latest=True),
            broker.aend_delay("t", id),
        ]

    with open_broker(100) as broker:
        broker.create("t", 1)
        results = begin_all(
            call for step in zip(*map(change, "abcd"), strict=True) for call in step
        )
        delayed = [(one.record.id, one.record.payload) for one in broker.delayed("t")]
    assert delayed == [(name, "last") for name in "abcd"]
    for one in (results[i::4] for i in range(4)):
        assert (one[1], one[3], one[7]) == (True, True, True)
        assert [one[i].duplicate for i in (0, 2, 4, 5, 6)] == [False, False, True, False, False]


def check_a_failure_stays_with_its_send(open_broker: Open) -> None:
    wrong: dict[int, Any] = {3: {"partition": 9}, 4: {"id": "x" * 257}, 11: {"latest": True}}
    with open_broker(20) as broker:
        broker.create("t", 1)
        results = begin_all(broker.asend("t", str(i), **wrong.get(i, {})) for i in range(30))
        assert read_payloads(broker) == [str(i) for i in range(23) if i not in wrong]
        broker.create("u", 1)
        offsets = begin_all(broker.apublish("u", int(i == 5), "x") for i in range(23))
    assert [type(results[i]) for i in wrong] == [ValueError] * 3
    assert str(results[3]).startswith("invalid argument: partition:")
    assert [type(error) for error in results[23:]] == [FullError] * 7
    assert str(offsets.pop(5)).startswith("invalid argument: partition:")
    assert offsets == [*range(20), -1, -1]


def check_sends_that_wait(open_broker: Open) -> None:
    """Some are cancelled, and some time out. Each task knows whether its record is published."""

    async def main() -> list[Any]:
        tasks = [
            asyncio.create_task(broker.asend("t", str(i), key=str(i % 3), timeout=timeout))
            for i, timeout in enumerate(timeouts)
        ]
        async with broker.aserve("t", "g", lambda r: handled.append(int(r.payload))) as service:
            for i in range(0, len(tasks), 7):
                await asyncio.wait([tasks[max(i - 14, 0)]], timeout=HANG)
                tasks[i].cancel()
            assert not (await asyncio.wait(tasks, timeout=HANG))[1]
            await service.wait_idle(HANG)
        return [None if task.cancelled() else task.exception() or task.result() for task in tasks]

    timeouts = [None, None, 0.001, None, 0] * 16
    handled: list[int] = []
    with open_broker(4) as broker:
        broker.create("t", 2)
        broker.create_group("t", "g")
        results = asyncio.run(main())
    for i, result in enumerate(results):
        assert isinstance(result, tuple) or (timeouts[i] is not None or i % 7 == 0)
        assert isinstance(result, tuple | FullError | None)
    published = [i for i, result in enumerate(results) if isinstance(result, tuple)]
    for key in range(3):
        assert [i for i in handled if i % 3 == key] == [i for i in published if i % 3 == key]


def check_sends_share_a_refusal(open_broker: Open) -> None:
    """If each needed a call, sends could come faster than a full partition refuses them."""
    with open_broker(1) as broker:
        broker.create("t", 2)
        broker.send("t", "first", partition=0, id="known")
        full = partial(broker.asend, "t", "x", partition=0)
        sends = [full(timeout=timeout) for timeout in [0, 1e-6] * 100]
        others = [full(id="known"), full(delay=DAY), full(partition=1)]
        with tracking_executors() as calls:
            *refused, duplicate, delayed, other = begin_all([*sends, *others])
        assert read_payloads(broker) == ["first"]
    assert [type(error) for error in refused] == [FullError] * 200
    assert (duplicate.duplicate, delayed.partition, other) == (True, 0, (1, 0))
    assert len(calls) < 100


def check_aclose(open_broker: Open) -> None:
    broker = open_broker(100)
    broker.create("t", 1)

    async def spend_budget() -> None:
        this_thread.budget.spend()  # so that the sends yield first

    sends = [broker.asend("t", "x") for _ in range(50)]
    assert begin_all([spend_budget(), *sends, broker.aclose()])[1:-1] == [(0, i) for i in range(50)]


def check_two_loops(open_broker: Open) -> None:
    with open_broker(1000) as broker, ThreadPoolExecutor(2) as pool:
        broker.create("t", 4)
        borrowed = EventBroker.from_handle(broker.handle)
        assert len([*pool.map(send_to_keys, [broker, borrowed], [100, 100], "ab")]) == 2


def check_max_bytes(open_broker: Open) -> None:
    with open_broker(100, max_bytes=10 * 100) as broker:
        broker.create("t", 1)
        results = begin_all(broker.asend("t", "x" * 44) for _ in range(12))  # each counts 100
    assert results[:10] == [(0, i) for i in range(10)]
    assert [type(error) for error in results[10:]] == [FullError] * 2


IN_EVERY_HOME = [
    check_keys,
    pytest.param(partial(check_keys, count=10_000), marks=pytest.mark.slow, id="10000"),
    check_all_kinds_of_sends,
    check_replace_and_cancel,
    check_latest_forget_and_end_delay,
    check_a_failure_stays_with_its_send,
    check_sends_that_wait,
    check_sends_share_a_refusal,
    check_aclose,
    check_two_loops,
    check_max_bytes,
]


@pytest.mark.parametrize("check", IN_EVERY_HOME)
@pytest.mark.long
def test_order(open_broker: Open, check: Callable[[Open], None]) -> None:
    check(open_broker)


def test_beside_a_busy_writer(path: Path) -> None:
    with EventBroker.at(path) as broker, running(BUSY, path):
        broker.create("t", 4)
        send_to_keys(broker, 2000)


class Gate:
    """Holds up the executor threads that call a method."""

    def __init__(self) -> None:
        self.reached = threading.Event()
        self.opened = threading.Event()

    async def until_reached(self) -> None:
        assert await asyncio.to_thread(self.reached.wait, HANG)


@contextmanager
def gate_before(kind: type, name: str) -> Iterator[Gate]:
    gate = Gate()
    original = getattr(kind, name)

    def wait(*arguments: object) -> object:
        gate.reached.set()
        gate.opened.wait(2 * HANG)
        return original(*arguments)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(kind, name, wait)
        try:
            yield gate
        finally:
            gate.opened.set()


async def start_behind_a_call(*calls: Awaitable[Any]) -> list[asyncio.Task[Any]]:
    """Start the calls, and let the first return only when the others have queued behind it."""
    with gate_before(RecordSending, "_begin") as gate:
        tasks = [*map(asyncio.ensure_future, calls)]
        await gate.until_reached()
    return tasks


@pytest.mark.parametrize("kinds", ["s", "m", "ssmm"])
@pytest.mark.parametrize("mutable", [False, True])
def test_a_queued_send_keeps_its_arguments(path: Path, kinds: str, mutable: bool) -> None:
    """The library reads them later on another thread, when the caller has changed or freed them."""
    size = 200
    given: list[Any] = []

    def make(letter: str) -> Any:
        data = letter.encode() * size
        if not mutable:
            return data
        given.append(bytearray(data))
        return given[-1]

    def start(kind: str) -> Awaitable[Any]:
        given.append(headers := {"n" * size: make("v")})
        if kind == "s":
            return broker.asend("t", make("p"), key=make("k"), headers=headers)
        given.append(records := [ProducerRecord(make("p"), make("k"), headers)])
        return broker.asend_many("t", records)

    async def main() -> None:
        with gate_before(RecordSending, "_begin") as gate:
            tasks = [*map(asyncio.ensure_future, [broker.asend("t", b""), *map(start, kinds)])]
            await gate.until_reached()
            [queue] = [reference() for reference in send_queues.values()]
            while queue and len(queue._present) < len(tasks):
                await asyncio.sleep(0)
            for container in given:
                container.clear()
            given.extend(b"?" * size for _ in range(1000))  # takes the memory that was freed
        await asyncio.gather(*tasks)

    broker: EventBroker[Any] = open_indirect(path, binary=True)
    with broker:
        broker.create("t", 1)
        asyncio.run(main())
        found = [(one.payload, one.key, one.headers) for one in broker.peek("t", "", 0, 1)]
    assert found == [(b"p" * size, b"k" * size, (("n" * size, b"v" * size),))] * len(kinds)


def test_a_full_partition_holds_up_no_other(path: Path) -> None:
    """The sends to the full partition do not even reach the queue for room."""

    async def main() -> None:
        with gate_before(RecordSending, "_enqueue") as gate:
            sends = (broker.asend("t", "x", partition=p, timeout=None) for p in (0, 0, 0, 1))
            _, *waiting, other = await start_behind_a_call(broker.asend("t", "x"), *sends)
            await gate.until_reached()
            assert await asyncio.wait_for(other, HANG) == (1, 1)
            assert await asyncio.wait_for(broker.asend("t", "x", partition=1), HANG) == (1, 2)
            assert await asyncio.wait_for(broker.asend("u", "x"), HANG) == (0, 0)
            # It may replace a record of any partition, so it waits for all earlier sends.
            latest = asyncio.create_task(broker.asend("t", "x", partition=1, id="a", latest=True))
            await asyncio.sleep(0)
            queues = [reference() for reference in send_queues.values()]
            assert sum(len(queue._unassigned) for queue in queues if queue) == 1
        await broker.aseek("t", "g", 0, 5)
        assert await asyncio.gather(*waiting, latest) == [(0, 5), (0, 6), (0, 7), (1, 3)]

    with open_indirect(path, 5) as broker:
        broker.create("t", 2)
        broker.create("u", 1)
        broker.create_group("t", "g")
        broker.publish_many("t", [(0, "x")] * 5)
        asyncio.run(main())


def test_a_cancelled_send_in_the_send_queue_has_no_effect(synced: EventBroker) -> None:
    async def main() -> None:
        tasks = await start_behind_a_call(*(synced.asend("t", text) for text in "abcd"))
        tasks[1].cancel()
        tasks[3].cancel()
        await asyncio.wait(tasks, timeout=HANG)
        assert [task.cancelled() for task in tasks] == [False, True, False, True]

    asyncio.run(main())
    assert (read_payloads(synced), send_queues) == (["a", "c"], {})


@pytest.mark.parametrize("is_refused", [False, True])
def test_a_cancelled_send_learns_the_outcome_of_its_batch(
    synced: EventBroker, is_refused: bool
) -> None:
    async def main() -> list[object]:
        with gate_before(MergedBatch, "send") as gate:
            sends = [synced.asend("t", text) for text in "abc"]
            last = synced.asend("t", "d", partition=int(is_refused))
            tasks = await start_behind_a_call(*sends, last)
            await gate.until_reached()
            tasks[1].cancel()
            await asyncio.sleep(0)
        results = await asyncio.gather(*tasks, return_exceptions=True)
        return [result if isinstance(result, tuple) else type(result) for result in results]

    refused = [(0, 0), asyncio.CancelledError, (0, 1), ValueError]
    assert asyncio.run(main()) == (refused if is_refused else [(0, i) for i in range(4)])
    assert read_payloads(synced) == [*("ac" if is_refused else "abcd")]


def test_a_send_stays_behind_a_call_that_its_task_has_given_up(
    synced: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main() -> None:
        with gate_before(RecordSending, "_begin") as gate:
            first = asyncio.create_task(synced.asend("t", "a"))
            await gate.until_reached()
            first.cancel()
            await asyncio.wait([first])
            assert first.cancelled()
            with tracking_executors() as calls:
                second = asyncio.create_task(synced.asend_many("t", ["b"]))
                for _ in range(5):
                    await asyncio.sleep(0)
            assert not calls
        await second

    monkeypatch.setattr("eventbroker._calls.background_call._GRACE", 0)
    asyncio.run(main())
    assert read_payloads(synced) == ["a", "b"]


def test_a_batch_shares_an_error_that_no_record_has_caused(
    synced: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_: MergedBatch) -> None:
        raise StorageError("why")

    async def main() -> list[Any]:
        tasks = await start_behind_a_call(*(synced.asend("t", text) for text in "abc"))
        return await asyncio.gather(*tasks, return_exceptions=True)

    monkeypatch.setattr(MergedBatch, "send", fail)
    _, second, third = asyncio.run(main())
    assert repr(second) == repr(third) == "StorageError('why')"
    assert second is not third
    assert read_payloads(synced) == ["a"]


@pytest.mark.parametrize("failure", [TimedOutError, UnknownOutcomeError])
def test_a_send_does_not_wait_for_the_timeouts_of_all_earlier_calls(
    synced: EventBroker, monkeypatch: pytest.MonkeyPatch, failure: type[Exception]
) -> None:
    """The first call gets no answer. Only the last send has not waited for its timeout by then."""

    def fail(*_: object) -> None:
        raise failure

    async def main() -> list[Any]:
        monkeypatch.setattr(RecordSending, "_begin", fail)
        with gate_before(RecordSending, "_begin") as gate:
            early = [synced.asend("t", "a"), synced.apublish("t", 0, "b"), synced.asend("t", "c")]
            tasks: list[asyncio.Future[Any]] = [*map(asyncio.ensure_future, early)]
            await gate.until_reached()
            monkeypatch.setattr(
                "eventbroker._calls.send_queue.monotonic", lambda: monotonic() + DAY
            )
            tasks.append(asyncio.ensure_future(synced.apublish("t", 0, "d")))
            await asyncio.sleep(0)
            await this_thread.budget.follow_callers()
        return await asyncio.gather(*tasks, return_exceptions=True)

    assert [*map(type, asyncio.run(main()))] == [failure, TimedOutError, TimedOutError, int]
    assert (read_payloads(synced), send_queues) == (["d"], {})


def test_cancels_and_sends_of_other_ids_go_together(synced: EventBroker) -> None:
    async def main() -> None:
        with gate_before(MergedBatch, "send") as gate:
            a, b, c = (synced.asend("t", text) for text in "abc")
            tasks = await start_behind_a_call(a, b, synced.acancel("t", "id"), c)
            await gate.until_reached()
            assert await asyncio.wait_for(tasks[2], HANG) is False
        await asyncio.gather(*tasks)

    asyncio.run(main())


@pytest.mark.parametrize(
    ("first", "second", "results"),
    [
        (("cancel", "a"), ("end_delays",), [True, 1]),
        (("end_delays",), ("cancel", "a"), [2, True]),
        (("end_delay", "a"), ("end_delay", "b"), [True, True]),
        (("cancel", "a"), ("forget", "a"), [True, False]),
    ],
)
def test_calls_that_affect_the_same_records_go_one_by_one(
    synced: EventBroker, first: tuple[str, ...], second: tuple[str, ...], results: list[int]
) -> None:
    async def main() -> list[Any]:
        calls = [getattr(synced, f"a{name}")("t", *rest) for name, *rest in (first, second)]
        with gate_before(EventBroker, first[0]) as gate:
            tasks = await start_behind_a_call(synced.asend("t", "x"), *calls)
            await gate.until_reached()
            [queue] = [reference() for reference in send_queues.values()]
            assert queue is not None
            assert len(queue._subqueues[None].entries) == 1  # the second call has not begun
        return await asyncio.gather(*tasks[1:])

    synced.send_many("t", [ProducerRecord("x", id=name, delay=DAY) for name in "ab"])
    assert asyncio.run(main()) == results


def test_an_override_of_publish_gets_each_record(path: Path) -> None:
    class Loud(EventBroker[str]):
        def publish(self, topic: str, partition: int, payload: str) -> int:
            return super().publish(topic, partition, payload.upper())

    with Loud.at(path) as broker:
        broker.create("t", 1)
        assert begin_all(broker.apublish("t", 0, text) for text in "abc") == [0, 1, 2]
        assert read_payloads(broker) == [*"ABC"]


def test_a_send_need_not_wait_for_the_loop_to_notice_a_returned_call(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def is_direct() -> bool:
        first = asyncio.create_task(broker.apublish("t", 0, "a"))
        with gate_before(BackgroundCall, "_run"):
            await asyncio.sleep(0)
        [queue] = [reference() for reference in send_queues.values()]
        assert queue is not None
        eventually(lambda: queue._subqueues[None].returned)  # it blocks the loop
        second = await broker.asend("t", "b")
        has_loop_run = first.done()
        assert await first == second.offset - 1
        return not has_loop_run

    monkeypatch.setattr(this_thread.budget, "end", inf)
    with EventBroker.at(path, sync=False) as broker:
        broker.create("t", 1)
        eventually(lambda: asyncio.run(is_direct()))  # a slow disk refuses a direct call
