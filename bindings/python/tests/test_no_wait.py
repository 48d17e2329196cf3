"""An event loop calls a file directly, and needs an executor thread only if a call would wait.

A slow disk can refuse any direct call. So a test of a direct call repeats it until it succeeds.
"""

import asyncio
import time
from itertools import groupby
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Slow, eventually
from test_awaitable import COUNT, by_asend, by_aserve, by_loop, check_other_tasks_run
from test_file import locked, open_indirect, tracking_executors, until_executors

from eventbroker import EventBroker, FullError, HeldRecord

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path


@pytest.fixture
def broker(path: Path) -> Iterator[EventBroker]:
    with EventBroker.at(path, timeout=2 * HANG) as opened:
        opened.create("t", 1)
        yield opened


async def by_prefetch(broker: EventBroker, work: Callable[[], object]) -> None:
    await (await broker.aserve("t", "g", lambda _: work(), prefetch=8)).drain()


async def by_asend_many(broker: EventBroker, work: Callable[[], object]) -> None:
    for _ in range(COUNT):
        await broker.asend_many("t", ["x"])
        work()


async def by_asend_with_id(broker: EventBroker, work: Callable[[], object]) -> None:
    for _ in range(COUNT):
        await broker.asend("t", "x", id=str(time.monotonic_ns()))
        work()


SENDS = [by_asend, by_asend_many, by_asend_with_id]


def count_direct_calls(broker: EventBroker, repeat: Any) -> int:
    """Return how often repeat has done its work twice without an executor thread in between."""
    broker.send_many("t", ["x"] * COUNT)
    with tracking_executors() as steps:
        asyncio.run(repeat(broker, lambda: steps.append("w")))
    assert steps.count("w") == COUNT
    return sum(len([*row]) - 1 for step, row in groupby(steps) if step == "w")


@pytest.mark.parametrize("repeat", [*SENDS, by_aserve, by_prefetch, by_loop])
def test_a_record_needs_no_executor(broker: EventBroker, repeat: Any) -> None:
    eventually(lambda: count_direct_calls(broker, repeat))


@pytest.mark.parametrize("repeat", [by_aserve, by_loop])
def test_an_executor_waits_for_the_sync_of_each_acknowledgement(path: Path, repeat: Any) -> None:
    with EventBroker.at(path, sync=True) as broker:
        broker.create("t", 1)
        assert count_direct_calls(broker, repeat) == 0


def test_an_executor_gets_all_options(path: Path) -> None:
    """With the accelerator, the cases reach only the direct call."""

    async def send(broker: EventBroker) -> None:
        await broker.asend("t", "a", key="k", headers={"h": "v"}, time=7, partition=63)
        await broker.asend("t", "b", delay=3600, id="i")
        await broker.asend("t", "c", not_before=4e9, id="i", latest=True)
        await broker.asend("t", "d", not_before=5e9, id="j")
        await broker.asend("t", "e", not_before=5e9, id="j", latest=True)

    with open_indirect(path) as broker:
        broker.create("t", 64)
        asyncio.run(send(broker))
        [record] = broker.peek("t", "", 63)
        assert (record.key, record.headers, record.time) == ("k", (("h", "v"),), 7)
        delayed = [(one.record.payload, one.due) for one in broker.delayed("t")]
        assert delayed == [("c", 4e9), ("e", 5e9)]
        assert broker.inspect("t").sent == 1


@pytest.mark.parametrize("repeat", [by_asend, by_aserve, by_prefetch, by_loop])
def test_other_tasks_keep_running(broker: EventBroker, repeat: Any) -> None:
    broker.send_many("t", ["x"] * COUNT)
    check_other_tasks_run(broker, repeat)


def test_a_send_whose_time_is_over_waits_for_no_more_turns(path: Path) -> None:
    """Each turn of the event loop takes longer than the timeout and a tick of Windows' clock."""

    async def main() -> None:
        task = asyncio.create_task(broker.asend("t", "b", timeout=0.001))
        while not task.done():
            await asyncio.sleep(0)
            time.sleep(0.02)
            steps.append("turn")
        await task

    with EventBroker.at(path, capacity=1) as broker:
        broker.create("t", 1)
        broker.create_group("t", "g")
        broker.send("t", "a")
        with tracking_executors() as steps, pytest.raises(FullError):
            asyncio.run(main())
    assert [*steps, "-"].index("-") <= 3  # until its end, or an executor thread


def test_each_record_has_its_own_task(broker: EventBroker) -> None:
    tasks: set[object] = set()
    broker.send_many("t", ["x"] * COUNT)
    asyncio.run(by_aserve(broker, lambda: tasks.add(asyncio.current_task())))
    assert len(tasks) == COUNT


def test_a_stopped_process_holds_up_no_other_task_or_thread(
    broker: EventBroker, path: Path
) -> None:
    """Each worker has a record when the process stops, and then wants to acknowledge it."""
    handled: list[str] = []
    slow = Slow()

    async def main() -> None:
        async def handle(record: HeldRecord[str]) -> None:
            handled.append(record.payload)
            await is_locked.wait()

        async def loop() -> None:
            async with broker.consume("t", "loop") as records:
                async for record in records:
                    await handle(record)
                    if record.payload == "c":
                        break

        is_locked = asyncio.Event()
        looping = asyncio.create_task(loop())
        async with broker.aserve("t", "tasks", handle) as service:
            await asyncio.to_thread(eventually, lambda: len(handled) == 2 and slow.entered.is_set())
            with locked(path), tracking_executors() as steps:
                is_locked.set()
                slow.leave.set()
                sending = asyncio.gather(broker.asend("t", "b"), broker.asend_many("t", ["b"]))
                await until_executors(steps, 3)  # two acknowledgements and the first send
                assert handled == ["a", "a"]
            await sending
            await broker.asend("t", "c")
            await looping
            await service.wait_idle(HANG)

    for group in ("loop", "tasks", "threads"):
        broker.create_group("t", group)
    broker.send("t", "a")
    with broker.serve("t", "threads", slow) as threads:  # type: ignore[arg-type]
        asyncio.run(main())
        threads.wait_idle(HANG)
    assert sorted(handled) == [*"aabbbbcc"]


def test_a_record_that_cannot_be_read_is_given_back(path: Path) -> None:
    with EventBroker.at(path, binary=True) as owner:
        owner.create("t", 1)
        owner.send("t", b"\xff")
        with EventBroker.from_handle(owner.handle).consume("t", "g") as records:
            with pytest.raises(UnicodeDecodeError):
                next(iter(records))
            [group] = owner.inspect("t").groups
            assert (group.in_flight, group.failed) == (0, 0)
