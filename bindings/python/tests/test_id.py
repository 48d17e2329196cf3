"""Ids: what the binding adds to them. The cases test their rules."""

import asyncio
import copy
import pickle
from functools import partial
from typing import Any

import pytest
from test_send import let_tasks_wait

from eventbroker import DELAYED, EventBroker, Position, ProducerRecord

LATE = 4_000_000_000


def test_a_duplicate_equals_the_first_position(broker: EventBroker) -> None:
    first = broker.send("t", "x", id="a", partition=1)
    duplicates = [
        broker.send("t", "y", id="a"),
        broker.send("t", "y", id="a", headers=iter([("read by", "Python")])),
        broker.topic("t").send("y", id="a"),
        asyncio.run(broker.asend("t", "y", id="a")),
        *broker.send_many("t", [ProducerRecord("y", id="a")]),
    ]
    assert (first, first.duplicate) == ((1, 0), False)
    for one in duplicates:
        for twin in (one, copy.copy(one), pickle.loads(pickle.dumps(one))):
            assert isinstance(twin, Position)
            assert ({twin}, len(twin), twin.duplicate) == ({first}, 2, True)
            assert repr(twin) == "Position(partition=1, offset=0, duplicate=True)"
    assert b"eventbroker._" not in pickle.dumps(duplicates)  # private modules may move


def test_sends_that_wait_get_their_receipts() -> None:
    async def main() -> list[tuple[Position, bool]]:
        record = ProducerRecord("y", id="a")
        single = asyncio.create_task(broker.asend("t", "x", id="a", timeout=None))
        batch = asyncio.create_task(broker.asend_many("t", [record], timeout=None))
        await let_tasks_wait()
        broker.seek("t", "g", 0, 1)
        return [(one, one.duplicate) for one in (await single, *await batch)]

    with EventBroker(1) as broker:
        broker.create("t", 1)
        broker.create_group("t", "g")
        broker.send("t", "first")
        assert asyncio.run(main()) == [((0, 1), False), ((0, 1), True)]


@pytest.mark.parametrize("latest", [False, True])
def test_a_producer_record_keeps_its_options(latest: bool) -> None:
    record = ProducerRecord("x", "k", id="a", delay=1, not_before=2, latest=latest)
    assert [*record] == ["x", "k", None, None, None]
    for twin in (
        copy.deepcopy(record),
        pickle.loads(pickle.dumps(record)),
        eval(repr(record)),
        ProducerRecord(**record._asdict()),
        record._replace(key="other", id="b")._replace(key="k")._replace(id="a"),
        record._replace(latest=not latest)._replace(latest=latest),
    ):
        assert (twin.id, twin.delay, twin.not_before) == ("a", 1, 2)
        assert twin.latest is latest
        assert {twin} == {record}
    assert record != record._replace(latest=not latest)
    assert len({record, record._replace(id="b"), ProducerRecord("x", "k")}) == 3
    assert record != tuple(record)
    with pytest.raises(AttributeError):
        record.other = 1


@pytest.mark.parametrize(
    "state",
    [
        b"V_options\n(Va\nI60\nNI01\nts",  # replace
        b"V_options\n(Va\nI60\nNI01\ntsVlatest\nI00\ns",  # after latest was read
        b"V_options\n(Va\nI60\nNI00\nI01\nts",  # latest
    ],
)
def test_replace_in_an_old_pickle_is_latest(broker: EventBroker, state: bytes) -> None:
    old = pickle.loads(b"ceventbroker\nProducerRecord\n(Vx\nNNNI0\ntR}" + state + b"b.")
    assert (old, old.latest) == (
        ProducerRecord("x", partition=0, id="a", delay=60, latest=True),
        True,
    )
    broker.send("t", "published", id="a", partition=0)
    assert broker.send_many("t", [old]) == [(0, DELAYED)]


def test_replace_is_refused(broker: EventBroker) -> None:
    options: Any = {"id": "a", "delay": 60, "replace": True}
    for send in (partial(broker.send, "t"), broker.topic("t").send, ProducerRecord):
        with pytest.raises(TypeError, match="unexpected keyword argument 'replace'"):
            send("x", **options)


def test_a_producer_record_without_options_is_a_plain_tuple() -> None:
    record = ProducerRecord("x", "k")
    assert (record.id, record.delay, record.not_before, record.latest) == (None, None, None, False)
    assert {record} == {("x", "k", None, None, None)}
    assert (*record._asdict(),) == record._fields


@pytest.mark.parametrize("name", ["", "é", "12345678", "x" * 256])
def test_an_id_is_text_in_a_binary_broker(name: str) -> None:
    with EventBroker(5, binary=True) as broker:
        broker.create("t", 1)
        broker.send("t", b"", key=b"\xff", headers={"a": b"\xff"}, id=name)
        [record] = broker.peek("t", "", 0)
        assert (record.id, pickle.loads(pickle.dumps(record)).id) == (name or None,) * 2


WRONG: list[tuple[dict[str, Any], type[Exception], str, str]] = [
    ({"id": 17}, TypeError, "id", "must be str, not int"),
    ({"id": b"a"}, TypeError, "id", "must be str, not bytes"),
    ({"id": "\ud83d"}, ValueError, "id", "has a lone surrogate"),
    ({"id": "é" * 129}, ValueError, "id", ""),
    ({"id": "a", "delay": "1"}, TypeError, "delay", "must be float or timedelta, not str"),
    ({"latest": None}, ValueError, "latest", "is null"),
    ({"id": "a", "delay": 1, "latest": 1}, TypeError, "latest", "must be bool, not int"),
    ({"latest": True}, ValueError, "latest", ""),
    ({"latest": 0}, TypeError, "latest", "must be bool, not int"),
]


@pytest.mark.parametrize(("wrong", "error", "name", "said"), WRONG)
def test_a_wrong_option_publishes_nothing(
    broker: EventBroker, wrong: dict[str, Any], error: type[Exception], name: str, said: str
) -> None:
    with pytest.raises(error, match=f"^invalid argument: {name}: {said}"):
        broker.send("t", "x", **wrong)
    with pytest.raises(error, match=f"^invalid argument: {name}: {said}"):
        asyncio.run(broker.asend("t", "x", **wrong))
    with pytest.raises(error, match=f"^invalid argument: records: {name} of record 1: {said}"):
        broker.send_many("t", ["x", ProducerRecord("y", **wrong)])
    status = broker.inspect("t")
    assert (status.sent, status.delayed) == (0, 0)


@pytest.mark.parametrize("length", range(1000, 1032, 4))
def test_a_batch_is_never_cut_short(broker: EventBroker, length: int) -> None:
    """The binding stops copying at a record that is too long. The library must refuse it."""
    batch = [ProducerRecord("x" * length, id="a"), ProducerRecord("y")]
    if length <= 1024 - 16:
        assert len(broker.send_many("t", iter(batch))) == 2
    else:
        with pytest.raises(ValueError, match="of record 0"):
            broker.send_many("t", iter(batch))


def test_keep_id_must_be_a_bool(broker: EventBroker) -> None:
    broker.send("t", "x", id="a", delay=60)
    with pytest.raises(TypeError, match="keep_id: must be bool, not str"):
        broker.cancel("t", "a", keep_id="no")  # type: ignore[arg-type]
    assert broker.inspect("t").delayed == 1


def test_a_window_is_rounded_up(broker: EventBroker) -> None:
    assert broker.set_id_window("t", 1e-9) == 3600
    assert broker.set_id_window("t", 0) == 0.001


def test_a_page_begins_after_an_element(broker: EventBroker) -> None:
    times = {"c": LATE + 0.001, "a": LATE, "b": LATE}
    broker.send_many("t", [ProducerRecord("x", id=n, not_before=at) for n, at in times.items()])
    found = broker.delayed("t", max_records=1)
    while page := broker.delayed("t", after=found[-1], max_records=1):
        assert page[0] not in found
        found += page
    assert [(one.record.id, one.due) for one in found] == sorted(times.items())
    assert found[0].record.offset == DELAYED
    assert broker.delayed("t") == found


@pytest.mark.parametrize("wrong", [0, "ab", (0,), (0, 0, 0)])
def test_a_wrong_page(broker: EventBroker, wrong: Any) -> None:
    with pytest.raises(TypeError, match="after: must be DelayedRecord or a pair"):
        broker.delayed("t", wrong)
