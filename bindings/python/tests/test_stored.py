"""What a file or a cluster keeps beyond a process, as far as the binding carries it."""

import asyncio
import time
from typing import TYPE_CHECKING

import pytest
from test_file import running

from eventbroker import EventBroker, PubSub

if TYPE_CHECKING:
    from pathlib import Path


def test_create_logs_other_partitions(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with EventBroker.at(tmp_path / "broker.db") as broker:
        assert [broker.create("t", count) for count in (2, 2, 12, 12)] == [True] + 3 * [False]
        assert not asyncio.run(broker.acreate("t", 3))
    _created, first, second = caplog.records
    assert (first.name, first.levelname) == ("eventbroker", "WARNING")
    assert "topic=t partitions=2 wanted=12 " in first.message
    assert "wanted=3 " in second.message


def test_create_topic_logs_another_retain(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    for retain in (5, 5, 9):
        with PubSub(path=tmp_path / "pubsub.db") as broker:
            broker.create_topic("t", retain=retain)
    [warning] = caplog.records
    assert "topic=t retain=5 wanted=9 " in warning.message


# Says when its call waits for room, and then hangs, so that it cannot stop its sender.
HANGING_SENDER = """
import time
from eventbroker._event import sending
sending.wait_for_room = lambda *_, **__: print(flush=True) or time.sleep(3600)
"""


@pytest.mark.parametrize("call", ["send('t', 'late'", "send_many('t', ['late']"])
def test_the_file_knows_the_timeout_of_a_send(tmp_path: Path, call: str) -> None:
    path = tmp_path / "broker.db"
    with EventBroker.at(path, capacity=1) as broker:
        broker.create("t", 1)
        broker.create_group("t", "g")
        broker.publish("t", 0, "first")
        with running(f"{HANGING_SENDER}broker.{call}, timeout=0.01)", path):
            time.sleep(0.02)  # the timeout
            broker.seek("t", "g", 0, 1)
            assert broker.publish("t", 0, "second") == 1
