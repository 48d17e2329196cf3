"""drain raises the reason of a failed service, in each of its forms."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually

from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path


@pytest.fixture(params=["memory", "file"])
def broker(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EventBroker]:
    """A broker whose topic t has a record that is due in an hour."""
    in_file = request.param == "file"
    with EventBroker.open(tmp_path / "o.db") if in_file else EventBroker(5) as made:
        made.create("t", 1)
        made.send("t", "later", delay=3600)
        yield made


@pytest.mark.parametrize("form", ["drain", "adrain", "aserve"])
def test_the_topic_is_deleted_meanwhile(
    broker: EventBroker, caplog: pytest.LogCaptureFixture, form: str
) -> None:
    async def drain() -> object:
        if form == "aserve":
            async with broker.aserve("t", "g", print) as tasks:
                return await tasks.drain(HANG)
        async with broker.serve("t", "g", print) as threads:
            if form == "adrain":
                return await threads.adrain(HANG)
            return await asyncio.to_thread(threads.drain, HANG)

    def delete() -> None:
        eventually(lambda: "drain waits for delayed records" in caplog.text)
        broker.delete_topic("t")

    async def main() -> None:
        await asyncio.gather(drain(), asyncio.to_thread(delete))

    with pytest.raises(ValueError, match="topic"):
        asyncio.run(main())
