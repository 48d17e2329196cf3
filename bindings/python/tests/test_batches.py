"""Loops over Records.batches: what is special in Python. The corpus has the rules."""

import asyncio
import threading
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually
from systems import interrupt_main

from eventbroker import Batch, EventBroker, Records

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path


@pytest.fixture(params=["memory", "file"])
def broker(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker with the records a and b in the topic t, and the group g, ordered by key."""
    in_memory = request.param == "memory"
    with EventBroker(9, max_payload=2**20) if in_memory else EventBroker.at(tmp_path / "b") as made:
        made.create("t", 1)
        made.create_group("t", "g", "key")
        made.publish_many("t", [(0, "a"), (0, "b")])
        yield made


def count_in_flight(broker: EventBroker) -> int:
    return broker.inspect("t").groups[0].in_flight


def show(batch: Batch) -> list[tuple[str, int]]:
    return [(record.payload, record.attempt) for record in batch]


def take_again(broker: EventBroker) -> list[tuple[str, int]]:
    """Return the payloads and attempts of the records that are left."""
    with broker.consume("t", "g", order="key", timeout=0) as records:
        return [(record.payload, record.attempt) for record in records]


def test_a_batch_is_a_sequence_of_any_size(broker: EventBroker) -> None:
    long = "é" * 2**18
    broker.send("t", long, key="k")
    with broker.consume("t", "g", order="key") as records:
        batch = next(iter(records.batches(9)))
        assert show(batch) == [("a", 1), ("b", 1), (long, 1)]
        assert (len(batch), batch[-1].key, batch[:2]) == (3, "k", [batch[0], batch[1]])
        assert repr(batch) == f"Batch({list(batch)})"


def test_wrong_uses(broker: EventBroker) -> None:
    async def main(records: Any) -> None:
        with pytest.raises(RuntimeError, match="needs a `with`"):
            aiter(records.batches(2))
        with pytest.raises(TypeError, match=r"^invalid argument: size: must be int"):
            records.batches(2.0)
        with pytest.raises(ValueError, match=r"^invalid argument: wait: nan is outside"):
            records.batches(2, float("nan"))
        async with records:
            with pytest.raises(RuntimeError, match="use `async for` here"):
                iter(records.batches(2))
            with pytest.raises(ValueError, match=r"^invalid argument: size: "):
                await anext(aiter(records.batches(0)))

    asyncio.run(main(broker.consume("t", "g", order="key")))


def test_an_exception_while_a_batch_is_read_gives_it_back(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> None:
        raise MemoryError

    monkeypatch.setattr("eventbroker._service.batches.HeldRecord", fail)
    with broker.consume("t", "g", order="key") as records:
        with pytest.raises(MemoryError):
            next(iter(records.batches(9)))
        assert take_again(broker) == [("a", 1), ("b", 1)]


@pytest.mark.alone
def test_ctrl_c_ends_the_wait_for_a_full_batch(broker: EventBroker) -> None:
    def interrupt() -> None:
        eventually(lambda: count_in_flight(broker) == 2)
        interrupt_main()

    thread = threading.Thread(target=interrupt)
    thread.start()
    with pytest.raises(KeyboardInterrupt), broker.consume("t", "g", order="key") as records:
        next(iter(records.batches(9, wait=10 * HANG)))
    thread.join()
    assert take_again(broker) == [("a", 1), ("b", 1)]


@pytest.mark.parametrize("wait", [0, HANG], ids=["in the body", "while the batch fills"])
def test_a_cancelled_task_leaves_its_records_to_the_next_loop(
    broker: EventBroker, wait: float, monkeypatch: pytest.MonkeyPatch
) -> None:
    paused = asyncio.Event()

    async def pause(*_: object) -> None:
        paused.set()
        await asyncio.sleep(HANG)

    async def hold(records: Records) -> None:
        async for _ in records.batches(3, wait):
            await pause()

    async def main() -> None:
        async with broker.consume("t", "g", order="key") as records:
            monkeypatch.setattr(records._member, "await_record", pause)
            task = asyncio.create_task(hold(records))
            await paused.wait()
            monkeypatch.undo()
            assert count_in_flight(broker) == 2
            task.cancel()
            with suppress(asyncio.CancelledError):
                await task
            await broker.asend("t", "c")
            batch = await anext(aiter(records.batches(3, HANG)))
            assert sorted(show(batch)) == [("a", 1), ("b", 1), ("c", 1)]

    asyncio.run(main())


def test_tasks_share_the_wait_for_a_full_batch(broker: EventBroker) -> None:
    """A task that already waits for a record must not hide the end of another task's wait."""
    handled = asyncio.Queue[str]()

    async def work(records: Records) -> None:
        async for batch in records.batches(9, wait=0.002):
            for record in batch:
                handled.put_nowait(record.payload)

    async def main() -> None:
        async with broker.consume("t", "g", order="key") as records:
            tasks = [asyncio.create_task(work(records)) for _ in range(4)]
            assert {await asyncio.wait_for(handled.get(), HANG) for _ in "ab"} == {"a", "b"}
            for payload in map(str, range(100)):
                await broker.asend("t", payload, timeout=HANG)
                assert await asyncio.wait_for(handled.get(), HANG) == payload
            records.stop()
            await asyncio.gather(*tasks)

    asyncio.run(main())
