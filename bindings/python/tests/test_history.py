"""The forms of a history and of a start that only Python has. The cases test the rules."""

from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from eventbroker import EventBroker


def test_a_missing_limit_is_none(broker: EventBroker) -> None:
    assert broker.retain("t", max_bytes=100)
    assert not broker.retain("t", seconds=0, max_bytes=100)
    assert broker.history("t") == (None, 100, 0, 0, [0, 0], None)
    assert broker.retain("t", seconds=0)
    assert not broker.retain("t", max_bytes=0)
    assert broker.history("t") == (None, None, 0, 0, [0, 0], None)


def test_retain_without_a_limit_changes_nothing(broker: EventBroker) -> None:
    broker.retain("t", max_bytes=100)
    with pytest.raises(TypeError, match="pass seconds=0 to drop the history"):
        broker.retain("t")
    assert broker.history("t").max_bytes == 100


def test_a_wrong_limit_says_what_to_pass(broker: EventBroker) -> None:
    with pytest.raises(ValueError, match=r"max_bytes: \d+ is outside 0 through"):
        broker.retain("t", max_bytes=2**63)
    with pytest.raises(TypeError, match=r": seconds: .*, not datetime; pass a timedelta, such as"):
        broker.retain("t", seconds=datetime.max)  # type: ignore[arg-type]


def test_a_duration_is_rounded_up(broker: EventBroker) -> None:
    broker.retain("t", seconds=1e-9, max_bytes=100)
    assert broker.history("t").seconds == 0.001


@pytest.mark.parametrize("time", [1.001, 1.0014, 1.0016, 1_700_000_000.0004])
def test_a_start_includes_the_record_of_its_time(broker: EventBroker, time: float) -> None:
    for at in (time - 0.002, time):
        broker.send("t", "x", time=at, partition=0)
    broker.create_group("t", "g")
    assert broker.seek_to("t", "g", time) == 1


def test_the_time_0_is_the_oldest_start(broker: EventBroker) -> None:
    broker.retain("t", max_bytes=1000)
    broker.send("t", "x")
    broker.create_group("t", "first", start="end")
    broker.create_group("t", "second", start=0)
    assert [group.lag for group in broker.inspect("t").groups] == [0, 1]


@pytest.mark.parametrize(
    ("start", "error", "said"),
    [
        ("latest", ValueError, "'latest' is not oldest, end or a time"),
        (True, TypeError, 'must be "oldest", "end", float or datetime, not bool'),
        (
            timedelta(hours=1),
            TypeError,
            r".*, not timedelta; subtract it from datetime\.now\(timezone\.utc\)",
        ),
        (float("inf"), ValueError, "inf is outside 0 through"),
    ],
)
def test_a_wrong_start_creates_no_group(
    broker: EventBroker, start: Any, error: type[Exception], said: str
) -> None:
    with pytest.raises(error, match=f"^invalid argument: start: {said}"):
        broker.create_group("t", "g", start=start)
    assert broker.groups("t") == []
