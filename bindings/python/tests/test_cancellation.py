"""A cancelled asend whose record is published returns its position. The cancellation follows."""

import asyncio
import threading
from contextlib import nullcontext, suppress
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG
from test_file import open_indirect

from eventbroker import EventBroker, Position
from eventbroker._calls.background_call import BackgroundCall
from eventbroker._calls.poller import Poller
from eventbroker._event.send import RecordSending

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterator
    from pathlib import Path


@pytest.fixture(params=["memory", "file"])
def full(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker whose topic t is full."""
    with EventBroker(1) if request.param == "memory" else open_file(tmp_path, 1) as broker:
        broker.create("t", 1)
        broker.create_group("t", "g")
        broker.send("t", "first")
        yield broker


def open_file(folder: Path, capacity: int) -> EventBroker:
    broker: EventBroker = EventBroker.at(folder / "o.db", capacity=capacity)
    broker.create("t", 1)
    return broker


def current_task() -> asyncio.Task[Any]:
    task = asyncio.current_task()
    assert task
    return task


def count_sent(broker: EventBroker) -> int:
    return broker.inspect("t").sent


async def make_room_when_waiting(broker: EventBroker) -> None:
    """Let the broker publish the record that waits. Its task has not resumed yet."""
    while not Poller.of_running_loop()._waiting:
        await asyncio.sleep(0)
    broker.seek("t", "g", 0, 1)


def cancel_too_late(broker: EventBroker, work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
    """Return the ended task of the work, which was cancelled just after its record got room."""

    async def main() -> asyncio.Task[Any]:
        task = asyncio.create_task(work)
        await make_room_when_waiting(broker)
        task.cancel("why")
        assert (await asyncio.wait([task], timeout=HANG))[0]
        return task

    return asyncio.run(main())


def test_a_task_ends_with_the_position(full: EventBroker) -> None:
    assert cancel_too_late(full, full.asend("t", "x", timeout=None)).result() == (0, 1)


def test_a_task_ends_with_the_positions_of_a_batch(full: EventBroker) -> None:
    sending = full.topic("t").asend_many(["x"], timeout=None)
    assert cancel_too_late(full, sending).result() == [(0, 1)]


def test_a_task_without_room_is_cancelled(full: EventBroker) -> None:
    full.create_group("t", "behind")
    assert cancel_too_late(full, full.asend("t", "x", timeout=None)).cancelled()
    full.seek("t", "behind", 0, 1)
    assert count_sent(full) == 1


def test_the_next_await_is_cancelled(full: EventBroker) -> None:
    async def work() -> object:
        position = await full.asend("t", "x", timeout=None)
        with pytest.raises(asyncio.CancelledError, match="why"):
            await asyncio.Event().wait()
        await asyncio.sleep(0)  # only once
        return position, current_task().cancelling()

    assert cancel_too_late(full, work()).result() == ((0, 1), 1)


def test_the_next_send_has_no_effect(full: EventBroker) -> None:
    async def work() -> None:
        await full.asend("t", "x", timeout=None)
        full.seek("t", "g", 0, 2)
        await full.asend("t", "y")

    assert cancel_too_late(full, work()).cancelled()
    assert count_sent(full) == 2


def test_a_task_that_awaits_the_sending_task_is_cancelled(full: EventBroker) -> None:
    positions: list[Position] = []

    async def send() -> Position:
        return await asyncio.create_task(full.asend("t", "x", timeout=None))

    async def work() -> None:
        positions.append(await asyncio.create_task(send()))
        await asyncio.Event().wait()

    assert cancel_too_late(full, work()).cancelled()
    assert positions == [(0, 1)]


def test_a_task_that_awaits_one_sending_task_after_another_is_cancelled() -> None:
    positions: list[Position] = []

    async def work() -> None:
        for task in [asyncio.create_task(broker.asend(topic, "x", timeout=None)) for topic in "tu"]:
            positions.append(await task)
            broker.seek("u", "g", 0, 1)
        await asyncio.Event().wait()

    with EventBroker(1) as broker:
        for topic in "tu":
            broker.create(topic, 1)
            broker.create_group(topic, "g")
            broker.send(topic, "first")
        assert cancel_too_late(broker, work()).cancelled()
    assert positions == [(0, 1), (0, 1)]


def test_the_second_task_that_awaits_the_sending_task_is_cancelled(full: EventBroker) -> None:
    async def work() -> None:
        sending = asyncio.create_task(full.asend("t", "x", timeout=None))
        others.append(asyncio.create_task(asyncio.wait_for(sending, None)))
        await asyncio.sleep(0)
        await sending
        await asyncio.Event().wait()

    others: list[asyncio.Task[Position]] = []
    assert cancel_too_late(full, work()).cancelled()
    assert others[0].result() == (0, 1)


@pytest.mark.parametrize("turns", [None, 0, 1, 2])
def test_a_send_that_waits_for_an_executor_keeps_the_cancellation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, turns: int | None
) -> None:
    """The only executor thread becomes free this many loop iterations before the cancellation."""
    positions: list[Position] = []

    async def work() -> None:
        positions.append(await asyncio.create_task(broker.asend("t", "x", timeout=None)))
        await asyncio.Event().wait()

    async def main() -> None:
        task = asyncio.create_task(work())
        calls = Poller.of_running_loop().calls
        await make_room_when_waiting(broker)
        await calls.acquire()
        while not calls._waiters:
            await asyncio.sleep(0)
        if turns is not None:
            calls.release()
            for _ in range(turns):
                await asyncio.sleep(0)
        task.cancel()
        await asyncio.wait([task], timeout=HANG)
        assert task.cancelled()
        if turns is None:
            assert calls.locked()
        else:  # an executor thread that has got the call releases the semaphore from its own thread
            await asyncio.wait_for(calls.acquire(), HANG)

    monkeypatch.setattr("eventbroker._calls.poller._MAX_CALLS", 1)
    with open_file(tmp_path, 1) as broker:
        broker.create_group("t", "g")
        broker.send("t", "first")
        asyncio.run(main())
    assert positions == [(0, 1)]


def test_a_clean_up_that_cancels_the_sending_task_goes_on(full: EventBroker) -> None:
    async def main() -> None:
        sending = asyncio.create_task(full.asend("t", "x", timeout=None))
        current_task().cancel()
        with suppress(asyncio.CancelledError):
            await asyncio.sleep(0)
        await make_room_when_waiting(full)
        sending.cancel()
        assert await sending == (0, 1)
        await asyncio.sleep(0)

    asyncio.run(main())


def on_wait(monkeypatch: pytest.MonkeyPatch, broker: EventBroker, end: Callable[[], Any]) -> None:
    """When a record begins to wait, make room for it and call end. Nothing wakes its task."""

    def watch(*_: object) -> int:
        broker.seek("t", "g", 0, 1)
        end()
        return 0

    monkeypatch.setattr("eventbroker._native.abi.event_poller_watch", watch)


@pytest.mark.parametrize("is_also_cancelled", [False, True])
def test_a_timeout_is_taken_back(
    full: EventBroker, monkeypatch: pytest.MonkeyPatch, is_also_cancelled: bool
) -> None:
    positions: list[Position] = []

    async def main() -> None:
        def expire() -> None:
            limit.reschedule(0)
            if is_also_cancelled:
                asyncio.get_running_loop().call_soon(current_task().cancel)

        async with asyncio.timeout(None) as limit:
            on_wait(monkeypatch, full, expire)
            positions.append(await full.asend("t", "x", timeout=None))
        assert limit.expired()
        await asyncio.sleep(0)

    with pytest.raises(asyncio.CancelledError) if is_also_cancelled else nullcontext():
        asyncio.run(main())
    assert positions == [(0, 1)]


def test_a_task_group_ends_with_the_error_of_its_task(
    full: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail() -> None:
        raise KeyError

    async def main() -> None:
        with pytest.raises(Exception, match="TaskGroup"):  # noqa: PT012 - it raises at its end
            async with asyncio.TaskGroup() as group:
                on_wait(monkeypatch, full, lambda: group.create_task(fail()))
                positions.append(await full.asend("t", "x", timeout=None))
                await asyncio.Event().wait()
        await asyncio.sleep(0)

    positions: list[Position] = []
    asyncio.run(main())
    assert positions == [(0, 1)]


def test_anyio_keeps_its_shields(full: EventBroker, monkeypatch: pytest.MonkeyPatch) -> None:
    anyio = pytest.importorskip("anyio")
    steps: list[object] = []

    async def main() -> None:
        with anyio.CancelScope() as scope:
            on_wait(monkeypatch, full, scope.cancel)
            steps.append(await full.asend("t", "x", timeout=None))
            with anyio.CancelScope(shield=True):
                await asyncio.sleep(0)
                steps.append("cleaned up")
            await asyncio.Event().wait()
        await asyncio.sleep(0)

    asyncio.run(main())
    assert steps == [(0, 1), "cleaned up"]


@pytest.mark.parametrize("has_begun", [False, True])
def test_a_record_on_its_way_to_a_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_begun: bool
) -> None:
    """If the call has begun, the task waits for the outcome. Otherwise the call is skipped."""
    arrived = threading.Event()
    cancelled = threading.Event()
    ended = threading.Event()
    kind, name = (RecordSending, "_begin") if has_begun else (BackgroundCall, "_run")
    original = getattr(kind, name)

    def pause(*arguments: object) -> object:
        arrived.set()
        cancelled.wait(HANG)
        try:
            return original(*arguments)
        finally:
            ended.set()

    async def main() -> object:
        task = asyncio.create_task(broker.asend("t", "x"))
        while not arrived.is_set():
            await asyncio.sleep(0)
        task.cancel()
        await asyncio.sleep(0)
        cancelled.set()
        await asyncio.wait([task])
        return None if task.cancelled() else task.result()

    with open_indirect(tmp_path / "o.db") as broker:
        broker.create("t", 1)
        monkeypatch.setattr(kind, name, pause)
        assert asyncio.run(main()) == ((0, 0) if has_begun else None)
        assert ended.wait(HANG)
        assert count_sent(broker) == has_begun


def test_a_cancelled_loop_of_sends_knows_each_record(tmp_path: Path) -> None:
    positions: list[Position] = []

    async def work() -> None:
        while True:
            positions.append(await broker.asend("t", "x"))

    async def main() -> None:
        task = asyncio.create_task(work())
        while not positions:
            await asyncio.sleep(0)
        task.cancel()
        await asyncio.wait([task], timeout=HANG)
        assert task.cancelled()

    with open_file(tmp_path, 1_000_000) as broker:
        asyncio.run(main())
        assert count_sent(broker) == len(positions)
