"""asend writes to a file on the loop's thread, and returns after the library's wait for the disk.

The tests of broker/file show that this wait syncs.
"""

import asyncio
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually
from test_file import tracking_executors

from eventbroker import EventBroker, UnknownOutcomeError
from eventbroker._calls import background_call
from eventbroker._calls.disk_wait import DiskWait
from eventbroker._native import abi, constants

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

SENDS: dict[str, Callable[[EventBroker], Any]] = {
    "asend": lambda broker: broker.asend("t", "x"),
    "with an id": lambda broker: broker.asend("t", "x", id="i", latest=True),
    "with headers": lambda broker: broker.asend("t", "x", headers={"h": "v"}, timeout=None),
    "asend_many": lambda broker: broker.asend_many("t", ["x"]),
    "by a topic": lambda broker: broker.topic("t").asend("x"),
    "borrowed": lambda broker: EventBroker.from_handle(broker.handle).asend("t", "x"),
}


@pytest.fixture
def broker(path: Path) -> Iterator[EventBroker]:
    with EventBroker.at(path) as opened:
        opened.create("t")
        opened.create("u")
        yield opened


@contextmanager
def holding_the_disk() -> Iterator[list[Any]]:
    """Keep each wait for the disk from beginning until the block ends. Yield these waits."""
    held: list[Any] = []
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(DiskWait, "_begin", lambda *arguments: held.append(arguments))
            yield held
    finally:  # a round that ends early still awaits its sends
        for arguments in held:
            DiskWait._begin(*arguments)


async def turns() -> None:
    for _ in range(10):
        await asyncio.sleep(0)


def with_direct_calls(broker: EventBroker, scene: Any) -> None:
    """Repeat the scene until it runs without an executor, which a busy machine can prevent.

    The scene gets a coroutine function that begins sends, and returns their tasks. If one of them
    needs an executor, that function ends the round.
    """

    class IndirectError(Exception):
        pass

    async def main() -> bool:
        async def begin(*sends: Any) -> list[Any]:
            with tracking_executors() as steps:
                tasks = [*map(asyncio.ensure_future, sends)]
                await turns()
            begun.extend(tasks)
            if steps:
                raise IndirectError
            return tasks

        begun: list[Any] = []
        try:
            await asyncio.wait_for(scene(begin), HANG)
        except IndirectError:
            await asyncio.gather(*begun, return_exceptions=True)
            return False
        return True

    eventually(lambda: broker.topics() and asyncio.run(main()))


@pytest.mark.parametrize("name", SENDS)
def test_a_send_returns_after_the_wait_for_the_disk(broker: EventBroker, name: str) -> None:
    async def scene(begin: Any) -> None:
        before = broker.inspect("t").sent
        with holding_the_disk():
            [task] = await begin(SENDS[name](broker))
            assert (broker.inspect("t").sent, task.done()) == (before + 1, False)
        assert await task in ((0, before), [(0, before)])

    with_direct_calls(broker, scene)


def test_the_sends_to_all_topics_share_one_wait(broker: EventBroker) -> None:
    async def scene(begin: Any) -> None:
        with holding_the_disk() as held:
            tasks = await begin(*(broker.asend(topic, "x") for topic in "tu" * 4))
        assert len(held) == 1
        await asyncio.gather(*tasks)

    with_direct_calls(broker, scene)


def test_sends_behind_a_queued_call_wait_for_the_disk(broker: EventBroker) -> None:
    """They are merged, and made on the loop's thread as soon as apublish has returned."""

    async def main() -> bool:
        with holding_the_disk() as held:
            first = asyncio.ensure_future(broker.apublish("t", 0, "a"))
            tasks = [asyncio.ensure_future(broker.asend("t", text)) for text in "bc"]
            before = await first
            with tracking_executors() as steps:
                while broker.inspect("t").sent < before + 3:
                    await asyncio.sleep(0)
                await turns()
            is_direct = bool(held) and not steps
            assert not (is_direct and any(task.done() for task in tasks))
        assert await asyncio.gather(*tasks) == [(0, before + 1), (0, before + 2)]
        return is_direct

    eventually(lambda: asyncio.run(main()))


def test_a_send_succeeds_if_the_broker_is_closed_before_the_wait(path: Path) -> None:
    def round_is_direct() -> bool:
        async def main() -> bool:
            with holding_the_disk(), tracking_executors() as steps:
                task = asyncio.ensure_future(opened.asend("t", "x"))
                await turns()
                if steps:
                    await task
                opened.close()
            assert (await task).partition == 0
            return not steps

        with EventBroker.at(path) as opened:
            opened.create("t")
            opened.send("t", "grows the file")
            return asyncio.run(main())

    eventually(round_is_direct)


def test_each_task_gets_the_error_of_the_sync(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(begin: Any) -> None:
        with holding_the_disk():
            tasks = await begin(broker.asend("t", "x"), broker.asend("u", "x"))
        first, second = await asyncio.gather(*tasks, return_exceptions=True)
        assert type(first) is type(second) is UnknownOutcomeError
        assert first is not second

    monkeypatch.setattr(abi, "event_waiter_wait", lambda *_: constants.UNKNOWN_OUTCOME)
    with_direct_calls(broker, scene)


def test_a_wait_that_cannot_begin_fails_its_tasks(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main() -> None:
        asyncio.get_running_loop().set_exception_handler(lambda *_: None)
        with pytest.raises(UnknownOutcomeError, match="the wait for the disk has failed"):
            await asyncio.wait_for(DiskWait.of(broker.handle).wait(), HANG)

    monkeypatch.setattr(abi, "event_poller_watch", lambda *_: constants.CLOSED)
    asyncio.run(main())


def test_a_cancellation_comes_after_the_position(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(begin: Any) -> None:
        async def work() -> None:
            positions.append(await broker.asend("t", "x"))
            await asyncio.Event().wait()

        positions: list[object] = []
        with holding_the_disk():
            [task] = await begin(work())
            task.cancel()
            await turns()
            assert not task.done()
        await asyncio.wait([task])
        assert (task.cancelled(), positions) == (True, [(0, broker.inspect("t").sent - 1)])

    async def scene_that_ends(begin: Any) -> None:
        before = asyncio.all_tasks()
        try:
            await scene(begin)
        finally:
            for task in asyncio.all_tasks() - before:
                task.cancel()

    monkeypatch.setattr(background_call, "_GRACE", HANG)
    with_direct_calls(broker, scene_that_ends)


def test_a_cancellation_does_not_wait_for_a_disk_that_hangs(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(begin: Any) -> None:
        with holding_the_disk():
            [task] = await begin(broker.asend("t", "x"))
            task.cancel()
            await asyncio.wait([task])
            assert task.cancelled()

    monkeypatch.setattr(background_call, "_GRACE", 0)
    with_direct_calls(broker, scene)


@pytest.mark.parametrize("options", [{"address": "memory:"}, {"sync": False}])
def test_without_a_sync_no_send_waits(path: Path, options: Any) -> None:
    async def main() -> None:
        with holding_the_disk() as held:
            await opened.asend("t", "x")
            await opened.asend_many("t", ["x"])
            await turns()
        assert not held

    with EventBroker.at(options.get("address", path), sync=options.get("sync", "sends")) as opened:
        opened.create("t")
        asyncio.run(main())
