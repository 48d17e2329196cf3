"""What the cases cannot say about serve_batches and aserve_batches."""

import asyncio
import inspect
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG

from eventbroker import Batch, EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path


@pytest.fixture(params=["memory", "file"])
def broker(request: pytest.FixtureRequest, path: Path) -> Iterator[EventBroker]:
    """A broker whose topic t has 100 records."""
    with EventBroker.at("memory:" if request.param == "memory" else path, sync=False) as made:
        made.create("t", groups=["g"])
        made.send_many("t", [*map(str, range(100))])
        yield made


@pytest.mark.parametrize("name", ["serve", "aserve"])
def test_it_has_the_options_of_serve(name: str) -> None:
    def list_defaults(name: str) -> dict[str, Any]:
        parameters = inspect.signature(getattr(EventBroker, name)).parameters
        return {one.name: one.default for one in parameters.values()}

    expected = list_defaults(name) | {"size": 64, "wait": 0}
    del expected["prefetch"]
    assert list_defaults(f"{name}_batches") == expected


def test_serve_takes_an_async_handler(broker: EventBroker) -> None:
    sizes = []

    async def store(batch: Batch) -> None:
        await asyncio.sleep(0)
        sizes.append(len(batch))

    broker.serve_batches("t", "g", store).drain(HANG)
    assert sizes == [64, 36]


def test_wait_idle_raises_the_failure_of_several_records(broker: EventBroker) -> None:
    service = broker.serve_batches("t", "g", lambda _: 1 / 0, backoff=3600)
    with pytest.raises(ZeroDivisionError):
        service.wait_idle(HANG)


def test_a_batch_that_has_acknowledged_itself_has_no_failure(broker: EventBroker) -> None:
    def store(batch: Batch) -> bool:
        batch.ack()
        return False

    broker.serve_batches("t", "g", store).wait_idle(HANG)
    assert broker.inspect("t").groups[0].lag == 0


def test_a_stop_returns_the_objects_of_a_late_batch(broker: EventBroker) -> None:
    async def main() -> None:
        held: asyncio.Future[Batch] = asyncio.Future()

        async def hang(batch: Batch) -> None:
            held.set_result(batch)
            await asyncio.sleep(HANG)

        service = await broker.aserve_batches("t", "g", hang, size=3)
        batch = await held
        assert {*map(id, await service.stop(0))} == {*map(id, batch)}

    asyncio.run(main())


def test_a_cancelled_block_releases_its_batch(broker: EventBroker) -> None:
    async def main() -> None:
        block: Any = asyncio.current_task()

        async def hang(_: Batch) -> None:
            block.cancel()
            await asyncio.sleep(HANG)

        async with broker.aserve_batches("t", "g", hang) as service:
            await service.wait()

    with pytest.raises(asyncio.CancelledError):
        asyncio.run(main())
    attempts: list[int] = []
    broker.serve("t", "g", lambda record: attempts.append(record.attempt)).drain(HANG)
    assert attempts == [1] * 100
