"""The results that can get more fields."""

import copy
import pickle
from struct import pack
from typing import Any

import pytest

from eventbroker import (
    Blocked,
    ConsumerRecord,
    EventBroker,
    GroupRecordStatus,
    PendingRecord,
    Problem,
    RecordStatus,
    TopicHistory,  # noqa: F401 - for eval
    TopicStatus,  # noqa: F401
)
from eventbroker._values import results
from eventbroker._values.result_reader import ResultReader

RECORD = ConsumerRecord("t", 1, 2, "x", 3, 4)
PENDING = PendingRecord(record=RECORD, member="m", since=0.5, rests_until=None, reason="boom")
BLOCKED = Blocked(by_bytes=1, by_batch=2, for_delays=3)
STATUS = results.read_topic_status(ResultReader(b""))._replace(blocked=BLOCKED, ids=7)
PROBLEM = Problem(
    kind="stuck", topic="t", group="g", text="a", advice="b", records=1, reason="", record=PENDING
)


def frame(*values: int | str | bytes) -> bytes:
    """Return a frame of numbers and strings."""
    written = b""
    for value in values:
        if isinstance(value, int):
            written += pack("<q", value)
        else:
            data = value.encode() if isinstance(value, str) else value
            written += pack("<q", len(data)) + data + bytes(-len(data) % 8)
    return written


def test_every_generated_type_is_public() -> None:
    kinds = [v for n, v in vars(results).items() if isinstance(v, type) and n[0] != "_"]
    assert Problem in kinds
    assert [kind for kind in kinds if kind.__module__ == results.__name__] == []


def test_all_fields_count(broker: EventBroker) -> None:
    broker.create_group("t", "g")
    before = broker.inspect("t")
    assert before == broker.inspect("t")
    broker.pause("t", "g")
    assert before != broker.inspect("t")
    for value in (before, before.groups[0], PENDING):
        assert [*value._asdict()] == [*type(value).__annotations__]
    assert PENDING._replace(reason="") != PENDING


def test_a_result_is_no_tuple() -> None:
    kind: Any = PendingRecord
    with pytest.raises(TypeError, match="positional"):
        kind(RECORD, "m", 0.5, None)
    with pytest.raises(TypeError, match="not iterable"):
        iter(kind(**PENDING._asdict()))


def test_replace_keeps_or_changes_a_later_field() -> None:
    changed = STATUS._replace(sent=0, ids=8)
    assert (changed.sent, changed.ids, changed.blocked, STATUS.ids) == (0, 8, BLOCKED, 7)
    assert f"groups=[], blocked={BLOCKED}, ids=8, " in repr(changed)
    assert BLOCKED._replace(by_batch=0)._asdict() == {"by_bytes": 1, "by_batch": 0, "for_delays": 3}
    assert BLOCKED._replace(by_batch=0) != BLOCKED


@pytest.mark.parametrize(("value", "name"), [(STATUS, "ids"), (PROBLEM, "record")])
def test_a_result_is_immutable_and_its_copies_have_all_fields(value: Any, name: str) -> None:
    twins = [pickle.loads(pickle.dumps(value, n)) for n in range(pickle.HIGHEST_PROTOCOL + 1)]
    for twin in (*twins, copy.copy(value), copy.deepcopy(value), eval(repr(value))):
        assert (twin, repr(twin), vars(twin)) == (value, repr(value), vars(value))
    with pytest.raises(AttributeError):
        setattr(value, name, 0)
    with pytest.raises(AttributeError):
        delattr(value, name)


def test_a_constructor_names_the_wrong_field() -> None:
    with pytest.raises(TypeError, match="Blocked needs the field 'by_batch'"):
        Blocked(by_bytes=1, for_delays=3)  # type: ignore[call-arg]
    with pytest.raises(TypeError, match="Blocked has no field 'other'"):
        BLOCKED._replace(other=1)


def test_a_reader_skips_unknown_fields_and_leaves_missing_ones_empty() -> None:
    longer = frame("a", "retrying", 2, "boom", 0, "turn", 0, "unknown field", 9)
    shorter = frame("b", "handled")
    data = frame("retrying", 1, 5, 0, 2, longer, shorter, 0, 9)
    found = results.read_record_status(ResultReader(data))
    groups = [
        GroupRecordStatus(
            name="a", state="retrying", attempt=2, reason="boom", delivery=0, waits_for="turn"
        ),
        GroupRecordStatus(name="b", state="handled", attempt=0, reason="", delivery=0),
    ]
    assert found == RecordStatus(state="retrying", partition=1, offset=5, due=None, groups=groups)


def test_the_status_of_a_broker_has_the_later_fields(broker: EventBroker) -> None:
    broker.create_group("t", "g")
    assert broker.inspect("t").groups[0].paused_since is None
    broker.pause("t", "g")
    status = broker.inspect("t")
    assert isinstance(status.groups[0].paused_since, float)
    assert (status.id_window, status.history) == (3600, broker.history("t"))
