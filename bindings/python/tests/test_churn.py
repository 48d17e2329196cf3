"""Members join, leave, fail and are cancelled all the time, while others publish.

EVENTBROKER_ROUNDS is how many seconds it takes.
"""

import asyncio
import os
import random
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG

from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Callable

    from eventbroker import HeldRecord, Records

SECONDS = int(os.environ.get("EVENTBROKER_ROUNDS", "2"))
PARTITIONS = 8
OPTIONS: Any = {"max_attempts": 0, "backoff": 0.001}


class Churn:
    """A topic, and what its groups have handled."""

    def __init__(self, broker: EventBroker) -> None:
        self.broker = broker
        self.end = time.monotonic() + SECONDS
        self.empty = set(range(PARTITIONS))
        self.handled: dict[tuple[str, int], list[int]] = defaultdict(list)

    def is_over(self) -> bool:
        """On a busy machine, the time may be over before each partition has a record."""
        return time.monotonic() >= self.end and not self.empty

    def publish(self) -> None:
        while not self.is_over():
            partition = random.randrange(PARTITIONS)
            self.broker.publish("t", partition, "x")
            self.empty.discard(partition)
            time.sleep(0.0005)

    def handle(self, group: str, record: HeldRecord) -> None:
        chance = random.random()
        if chance < 0.02:
            raise ValueError
        if chance < 0.03:
            raise SystemExit
        if chance < 0.1:
            time.sleep(0.001)
        self.handled[group, record.partition].append(record.offset)

    def serve(self, group: str) -> None:
        """Replace a service by another one."""
        with self.broker.serve("t", group, partial(self.handle, group), workers=2, **OPTIONS):
            time.sleep(random.random() / 20)

    def consume(self, group: str) -> None:
        """Loop until an exception or stop."""
        with self.broker.consume("t", group, **OPTIONS) as records:
            timer = threading.Timer(random.random() / 20, records.stop)
            timer.start()
            for record in records:
                self.handle(group, record)

    def consume_in_asyncio(self, group: str) -> None:
        """Loop in two tasks. One of them is cancelled."""

        async def work(records: Records) -> None:
            async for record in records:
                await asyncio.sleep(random.random() / 5000)
                try:
                    self.handle(group, record)
                except SystemExit as error:  # it would end the event loop
                    raise ValueError from error

        async def main() -> None:
            async with self.broker.consume("t", group, **OPTIONS) as records:
                tasks = [asyncio.create_task(work(records)) for _ in range(2)]
                await asyncio.sleep(random.random() / 50)
                tasks[0].cancel()
                await asyncio.sleep(random.random() / 50)
                records.stop()
                await asyncio.gather(*tasks, return_exceptions=True)

        asyncio.run(main())

    def repeat(self, work: Callable[[str], None], group: str) -> None:
        while not self.is_over():
            with suppress(ValueError, SystemExit):
                work(group)


@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
def test_members_come_and_go() -> None:
    """Each group handles every record, in the order of its partition."""
    with EventBroker(1000) as broker, ThreadPoolExecutor(12) as pool:
        broker.create("t", PARTITIONS)
        for group in "ab":
            broker.join("t", group, "first")
            broker.leave("t", group, "first")
        churn = Churn(broker)
        work = (churn.serve, churn.serve, churn.consume, churn.consume_in_asyncio)
        members = [pool.submit(churn.repeat, one, group) for group in "ab" for one in work]
        for ended in [pool.submit(churn.publish) for _ in range(4)] + members:
            ended.result(SECONDS + HANG)
        for group in "ab":
            with broker.serve("t", group, partial(churn.handle, group), **OPTIONS):
                broker.wait_idle("t", group, HANG)
        check(broker, churn)


def check(broker: EventBroker, churn: Churn) -> None:
    topic = broker.describe("t")
    assert all(partition.next > 0 for partition in topic.partitions)
    for group in topic.groups:
        for p, partition in enumerate(group.partitions):
            expected = [*range(topic.partitions[p].next)]
            assert [*dict.fromkeys(churn.handled[group.name, p])] == expected
            assert (partition.lag, partition.in_flight, partition.dead_letters) == (0, False, 0)
