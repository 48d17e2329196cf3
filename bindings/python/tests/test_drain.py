"""drain raises if it leaves records, in each of its forms."""

import asyncio
import threading
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually

from eventbroker import ClosedError, EventBroker, TimedOutError

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path


@pytest.fixture(params=["memory", "file"])
def broker(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker whose topic t has a record that is due in an hour."""
    in_file = request.param == "file"
    with EventBroker.at(tmp_path / "o.db") if in_file else EventBroker(5) as made:
        made.create("t", 1)
        made.send("t", "later", delay=3600)
        yield made


in_each_form = pytest.mark.parametrize("form", ["drain", "adrain", "aserve"])


async def drain(broker: EventBroker, form: str, timeout: float) -> None:
    if form == "aserve":
        async with broker.aserve("t", "g", print) as tasks:
            await tasks.drain(timeout)
        return
    async with broker.serve("t", "g", print) as threads:
        if form == "adrain":
            await threads.adrain(timeout)
        else:
            await asyncio.to_thread(threads.drain, timeout)


@in_each_form
def test_the_time_is_over(broker: EventBroker, form: str) -> None:
    with pytest.raises(TimedOutError, match=r"drain (has left 1 record|may have left records) of"):
        asyncio.run(drain(broker, form, 0.01))


def test_the_broker_is_closed(broker: EventBroker) -> None:
    service = broker.serve("t", "g", print)
    broker.close()
    with pytest.raises(ClosedError):
        service.drain()


@pytest.mark.parametrize("how", ["serve", "aserve"])
def test_a_late_handler_is_cancelled(how: str) -> None:
    started = threading.Event()
    cancelled = threading.Event()

    async def handle(_: object) -> None:
        started.set()
        try:
            await asyncio.sleep(2 * HANG)
        finally:
            cancelled.set()

    async def main(broker: EventBroker) -> None:
        service = await getattr(broker, how)("t", "g", lambda record: handle(record)).__aenter__()  # noqa: PLW0108 - serve warns of an async def here
        await asyncio.to_thread(started.wait, HANG)
        with pytest.raises(TimedOutError, match="drain has left 1 record"):
            await (service.drain if how == "aserve" else service.adrain)(0)
        assert await asyncio.to_thread(cancelled.wait, HANG)

    with EventBroker(1) as broker:
        broker.create("t", 1)
        broker.send("t", "x")
        asyncio.run(main(broker))


@in_each_form
def test_the_topic_is_deleted_meanwhile(
    broker: EventBroker, caplog: pytest.LogCaptureFixture, form: str
) -> None:
    def delete() -> None:
        eventually(lambda: "drain waits for delayed records" in caplog.text)
        broker.delete_topic("t")

    async def main() -> None:
        await asyncio.gather(drain(broker, form, HANG), asyncio.to_thread(delete))

    with pytest.raises(ValueError, match="topic"):
        asyncio.run(main())
