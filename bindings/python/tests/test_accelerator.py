"""Tests how the accelerator is loaded, and mistakes that only C code can make.

ci/test runs all other tests with the accelerator, and ci/prove without it.
"""

import copy
import gc
import inspect
import os
import shutil
import sys
import weakref
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from systems import ACCELERATOR

import eventbroker
from eventbroker import (
    BrokerRecord,
    Consumer,
    ConsumerRecord,
    Delivery,
    EventBroker,
    HeldRecord,
    MessageBroker,
    Position,
    ProducerRecord,
    Taken,
    Topic,
)
from eventbroker._native.system import system

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

PACKAGE = Path(eventbroker.__file__).parent
SHOW = "import eventbroker as e; print(e.accelerated, e.EventBroker(1).create('t', 1))"
needs_it = pytest.mark.skipif(not eventbroker.accelerated, reason="the accelerator is not in use")


def test_it_is_in_use_if_the_variable_is_0() -> None:
    if "EVENTBROKER_PURE" in os.environ:
        assert eventbroker.accelerated is (os.environ["EVENTBROKER_PURE"] == "0")


@pytest.mark.parametrize(("pure", "used"), [("1", False), ("", True), ("0", True)])
def test_a_variable_turns_it_off(run_python: RunPython, pure: str, used: bool) -> None:
    used = used and not system.is_free_threaded() and (PACKAGE / ACCELERATOR).exists()
    assert run_python(SHOW, EVENTBROKER_PURE=pure).stdout == f"{used} True\n"


def test_the_variable_is_not_guessed(run_python: RunPython) -> None:
    said = run_python(SHOW, EVENTBROKER_PURE="false").stderr
    assert "ImportError: EVENTBROKER_PURE is 'false': set it to 1" in said


def test_results_have_the_hash_of_their_fields(broker: EventBroker) -> None:
    positions = [broker.send("t", "a"), *broker.send_many("t", ["b"])]
    broker.join("t", "g", "m")
    for result in (*positions, *broker.poll("t", "g", "m", 2)):
        assert hash(result) == hash((*result,))


def test_a_broken_file_is_ignored(tmp_path: Path, run_python: RunPython) -> None:
    ignored = shutil.ignore_patterns("__pycache__", ACCELERATOR)
    package = shutil.copytree(
        PACKAGE, tmp_path / "eventbroker", ignore=ignored, copy_function=shutil.copyfile
    )
    (package / ACCELERATOR).write_bytes(b"no library")
    library = eventbroker._native.ffi._find_file()
    shown = run_python(
        SHOW, PYTHONPATH=str(tmp_path), EVENTBROKER_LIBRARY=library, EVENTBROKER_PURE=""
    )
    assert (shown.stdout, shown.stderr) == ("False True\n", "")


OTHER = """
import sys, types
other = types.ModuleType("eventbroker._accel")
other.FUNCTIONS, other.__file__ = [], "_accel.abi3.so"
other.connect = lambda addresses, version: None
sys.modules[other.__name__] = other
try:
    import eventbroker
except ImportError as error:
    print(error)
"""


@pytest.mark.skipif(
    system.is_free_threaded(), reason="a free-threaded Python ignores the accelerator"
)
def test_another_version_is_refused(run_python: RunPython) -> None:
    shown = run_python(OTHER, EVENTBROKER_PURE="0").stdout
    assert shown.startswith(
        "_accel.abi3.so does not match this version of the package: build it again"
    )


@needs_it
@pytest.mark.parametrize("kind", [EventBroker, Topic, Consumer, MessageBroker])
def test_help_is_the_same(kind: type) -> None:
    fast, slow = kind.__mro__[1:3]
    assert (kind.__name__, kind.__doc__) == (slow.__name__, slow.__doc__)
    methods = [name for name in vars(fast) if not name.startswith("_")]
    assert methods
    for name in methods:
        one = getattr(kind, name)
        other = getattr(slow, name)
        assert one is not other
        assert inspect.getdoc(one) == inspect.getdoc(other)
        shown, written = ([*inspect.signature(f).parameters.values()][1:] for f in (one, other))
        assert shown == [p.replace(annotation=p.empty) for p in written]


@pytest.mark.alone
@needs_it
def test_reference_counts_stay_the_same() -> None:
    name = f"topic-{os.getpid()}"  # a constant may be immortal, and then its count means nothing
    kept: list[Any] = [BrokerRecord, Delivery, Topic, Consumer, name]
    kept += [ConsumerRecord, Taken, Position]
    with EventBroker(5000, kafka_limits=True) as broker, MessageBroker(1) as messages:
        broker.create(name, 1)
        messages.create_topic(name)
        topic = broker.topic(name)
        consumer = topic.join("g", "m")
        topic.publish(0, "x")

        def work() -> None:
            assert consumer.poll(1) == [(name, 0, 0, "x")]
            assert consumer.retry(0, 0) is True
            assert broker.poll(name, "g", "m", 1) == [(name, 0, 0, "x")]
            assert broker.retry(name, "g", "m", 0, 0) is True
            taken = consumer.next((), 1, 0)
            assert taken.records[0][:4] == (name, 0, 0, "x")
            assert consumer.next([], 1, 0.0) == ([], [])
            assert consumer.retry(0, 0) is True
            assert consumer.next(taken.records, max_records=0) == ([], [0])
            assert consumer.ack(0, 1) is False
            with pytest.raises(ValueError, match="offset"):
                consumer.ack(0, -1)
            topic.publish(0, "y")
            broker.publish_many(name, [(0, "y")])
            assert broker.send(name, "y", key=name, headers={name: name}).partition == 0
            record = ProducerRecord(name, name, {name: name}, id=name)
            assert len(broker.send_many(name, [record])) == 1
            assert topic.send(json=name).partition == 0
            assert messages.poll(name, "g") is None
            offset = messages.publish(name, "x")
            assert messages.poll(name, "g") == (name, offset, "x", 1)
            assert messages.ack(name, "g", offset, 1) is True

        work()
        counts = [sys.getrefcount(one) for one in kept]
        for _ in range(1000):
            work()
        after = [sys.getrefcount(one) for one in kept]
    # Others use None and True, too. A leak would change a count by 1000.
    changes = [(one, new - old) for one, old, new in zip(kept, counts, after, strict=True)]
    assert [(one, change) for one, change in changes if abs(change) >= 500] == []


@needs_it
def test_a_held_record_frees_its_fields() -> None:
    with EventBroker(1) as broker:
        broker.create("topic", 1)
        broker.send("topic", "payload", key="key")
        with broker.consume("topic", "g") as records:
            record = next(iter(records))
            kept = [HeldRecord, record._member, record.topic, record.payload, record._attributes]
            counts = [sys.getrefcount(one) for one in kept]
            del record
            assert [sys.getrefcount(one) + 1 for one in kept] == counts


def test_a_held_record_in_a_cycle_is_collected() -> None:
    broker: Any = EventBroker(1)
    broker.create("t", 1)
    broker.send("t", "x", key="k")
    with broker.consume("t", "g", timeout=0) as records:
        [broker.kept] = records
    twin = copy.copy(broker.kept)
    assert (repr(twin), twin.key) == (repr(broker.kept), "k")
    gone = weakref.ref(broker)
    del broker, records, twin
    gc.collect()
    assert gone() is None


COLLECTION = """
import gc
from eventbroker import EventBroker
broker = EventBroker(1)
broker.create('t', 64)
topic = broker.topic('t')
broker.publish_many('t', [(p, 'x') for p in range(64)])
lists = [[] for _ in range(200)]  # so that Python reuses no old list for the next one

class Cycle:
    def __init__(self):
        self.me = self
    def __del__(self):
        lists = [one for one in gc.get_objects() if type(one) is list]
        seen.extend(one[0] for one in lists if len(one) == 64)
        consumer._name = 'u' * 30
        kept.append('v' * 30)

kept, seen = [], []
for allocations in range(70):
    consumer = topic.join(f'g{allocations}', 'm')
    consumer._name = 't' * int('30')
    Cycle()
    gc.set_threshold(1 + allocations, 1000, 1000)
    records = consumer.poll(64)
    gc.set_threshold(0)
    assert {one.topic for one in records} <= {'t' * 30, 'u' * 30}, records[0]
    assert gc.is_tracked(records)
    gc.collect()
print(len(kept))
"""


def test_the_garbage_collector_sees_no_incomplete_list(run_python: RunPython) -> None:
    done = run_python(COLLECTION)
    assert (done.stdout, done.stderr, done.returncode) == ("70\n", "", 0)


def test_a_subclass_may_override_a_method_and_call_it() -> None:
    class Loud(EventBroker):
        """A broker that publishes in capitals."""

        def publish(self, topic: str, partition: int, payload: str) -> int:
            return super().publish(topic, partition, payload.upper())

    with Loud(1) as broker:
        broker.create("t", 1)
        broker.publish("t", 0, "x")
        assert broker.topic("t").join("g", "m").poll(1) == [("t", 0, 0, "X")]
