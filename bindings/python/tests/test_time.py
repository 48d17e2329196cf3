"""A timedelta is the same as its seconds, and a datetime is the same as its timestamp."""

import asyncio
import time
from datetime import UTC, date, datetime, timedelta, timezone, tzinfo
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG
from intercept import intercept

from eventbroker import (
    EventBroker,
    FullError,
    ProducerRecord,
    PubSub,
    Settlement,
    TimedOutError,
    accelerated,
)
from eventbroker._native import abi
from eventbroker._native.structs import EventSendOptions

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

SHORT = timedelta(milliseconds=1)
LONG = timedelta(seconds=2.5)
WHEN = datetime(2100, 1, 1, 2, 0, 0, 1000, timezone(timedelta(hours=2)))
STAMP = 4_102_444_800.001


def test_the_times_of_a_record(broker: EventBroker) -> None:
    times: dict[str, Any] = {"time": WHEN, "not_before": WHEN}
    broker.send("t", "x", **times)
    broker.topic("t").send("x", id="a", **times)
    asyncio.run(broker.asend("t", "x", **times))
    broker.send_many("t", [ProducerRecord("x", **times), ProducerRecord("x")._replace(**times)])
    delayed = broker.delayed("t")
    assert [(one.record.time, one.due) for one in delayed] == [(STAMP, STAMP)] * 5
    assert broker.delayed("t", (WHEN, delayed[3].sequence)) == delayed[4:]


def test_a_delay_is_rounded_up(broker: EventBroker) -> None:
    delay = timedelta(days=3, microseconds=1)
    with intercept("event_send") as call:  # the accelerator leaves a wrong topic to Python
        broker.send("missing", "x", delay=delay)
    options = EventSendOptions.from_buffer_copy(call[6])
    assert (options.delay_ms, options.not_before_ms) == (3 * 86_400_000 + 1, 0)


@pytest.mark.skipif(not accelerated, reason="the accelerator is not in use")
@pytest.mark.parametrize("given", [{"json": 1}, {"payload": "1", "timeout": LONG}])
def test_the_accelerator_sends_what_python_has_converted(
    given: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(abi, "event_send", None)
    with EventBroker(5) as broker:
        broker.create("t", 1)
        assert broker.send("t", **given) == (0, 0)
        assert broker.topic("t").send(**given) == (0, 1)
        assert asyncio.run(broker.asend("t", **given)) == (0, 2)
        before = time.time()
        broker.send("t", **given, delay=timedelta(days=3))
        assert before - 1 < broker.delayed("t")[0].due - 3 * 86_400 < time.time() + 1


def test_records_and_settlements_keep_seconds(broker: EventBroker) -> None:
    record = ProducerRecord("x", time=WHEN, delay=LONG, not_before=WHEN)
    assert (record.time, record.delay, record.not_before) == (STAMP, 2.5, STAMP)
    broker.send("t", "x")
    [taken], _ = broker.topic("t").join("g", "m").next_at(WHEN)
    assert broker.pending("t", "g")[0].since == STAMP
    assert {settle(LONG).rest for settle in (taken.retry, taken.reject, taken.release)} == {2.5}
    rest: Any = LONG
    broker.settle_with("t", "g", "m", Settlement(0, taken.delivery, "retry", rest), "", WHEN)
    assert broker.pending("t", "g")[0].rests_until == pytest.approx(STAMP + 2.5, abs=1e-4)


def test_a_history_and_its_starts(broker: EventBroker) -> None:
    broker.retain("t", seconds=timedelta(days=7), max_bytes=1000)
    assert broker.history("t").seconds == 7 * 86_400
    broker.set_id_window("t", LONG)
    assert broker.set_id_window("t", 0) == 2.5
    for seconds in (1, 2, 3):
        broker.send("t", "x", time=seconds, partition=0)
    broker.create_group("t", "first")
    broker.create_group("t", "g", start=datetime.fromtimestamp(2, UTC))
    assert [group.lag for group in broker.inspect("t").groups] == [3, 2]
    assert broker.seek_to("t", "g", datetime.fromtimestamp(2.0004, UTC)) == 2


def test_every_wait_ends(broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")
    assert consumer.next(timeout=SHORT).records == []
    assert asyncio.run(consumer.anext(timeout=SHORT)).records == []
    assert consumer.next_rebalance(timedelta(seconds=HANG)).assigned == [0, 1]
    assert asyncio.run(consumer.anext_rebalance(SHORT)) == ([], [])
    with broker.consume("t", "loop", timeout=SHORT) as records:
        assert [*records] == []
    broker.send_many("t", ["x"] * 5 + [ProducerRecord("x")] * 5)
    waits: list[tuple[type[Exception], Callable[[], object]]] = [
        (FullError, lambda: broker.send("t", "x", timeout=SHORT)),
        (FullError, lambda: broker.send_many("t", ["x"], timeout=SHORT)),
        (FullError, lambda: asyncio.run(broker.asend("t", "x", timeout=SHORT))),
        (FullError, lambda: asyncio.run(broker.asend_many("t", ["x"], timeout=SHORT))),
        (TimedOutError, lambda: broker.wait_idle("t", "g", SHORT)),
        (TimedOutError, lambda: asyncio.run(broker.await_idle("t", "g", SHORT))),
    ]
    for error, wait in waits:
        with pytest.raises(error):
            wait()


def test_an_awaited_send_waits_for_room_in_a_file(path: Path) -> None:
    with EventBroker.at(path, capacity=1) as broker:
        broker.create("t", 1)
        broker.send("t", "x")
        with pytest.raises(FullError):
            asyncio.run(broker.asend("t", "x", timeout=SHORT))


def test_options(broker: EventBroker, path: Path) -> None:
    rules: dict[str, Any] = {"backoff": LONG, "max_backoff": 2 * LONG, "retry_for": 4 * LONG}
    with intercept("event_service") as call:
        broker.serve("t", "g", id, handler_timeout=3 * LONG, **rules)
    assert (call[6].backoff_ms, call[6].max_backoff_ms) == (2500, 5000)
    assert (call[6].handler_timeout_ms, call[6].retry_for_ms) == (7500, 10_000)
    with intercept("event_join_with") as call:
        broker.join_with("t", "g", "m", hand_over=LONG)
    assert call[8].hand_over_ms == 2500
    with intercept("event_at") as call:
        EventBroker.at(path, timeout=LONG, lease=2 * LONG)
    assert (call[3].timeout, call[3].lease) == (2500, 5000)
    with intercept("pubsub_new") as call:
        PubSub(handler_timeout=LONG, block_timeout=2 * LONG)
    assert (call[1].handler_timeout, call[1].block_timeout) == (2500, 5000)
    with pytest.raises(ValueError, match="timeout: must be more than 0"):
        EventBroker.at(path, timeout=timedelta())


@pytest.mark.parametrize("name", ["backoff", "max_backoff", "handler_timeout", "retry_for", "wait"])
def test_an_option_below_a_millisecond_is_refused(broker: EventBroker, name: str) -> None:
    options: dict[str, Any] = {name: timedelta(microseconds=999)}
    with pytest.raises(ValueError, match=f"^invalid argument: {name}: 0.000999 is "):
        broker.serve_batches("t", "g", id, **options)


class NoOffset(tzinfo):
    """A datetime with this zone is as naive as one without a zone."""

    def utcoffset(self, _: object) -> None: ...
    def dst(self, _: object) -> None: ...
    def tzname(self, _: object) -> None: ...


@pytest.mark.parametrize("zone", [None, NoOffset()])
def test_a_datetime_needs_a_time_zone(broker: EventBroker, zone: tzinfo | None) -> None:
    when: Any = datetime(2020, 1, 1, tzinfo=zone)
    consumer = broker.topic("t").join("g", "m")
    broker.send("t", "x")
    calls: list[Callable[[], object]] = [
        lambda: broker.send("t", "x", time=when),
        lambda: broker.topic("t").send("x", id="a", not_before=when),
        lambda: asyncio.run(broker.asend("t", "x", not_before=when)),
        lambda: ProducerRecord("x", not_before=when),
        lambda: broker.send_many("t", [ProducerRecord("x")._replace(time=when)]),
        lambda: broker.seek_to("t", "g", when),
        lambda: broker.create_group("t", "h", start=when),
        lambda: broker.delayed("t", (when, 0)),
        lambda: consumer.next_at(when),
    ]
    for call in calls:
        with pytest.raises(
            ValueError, match=r"has no time zone; add \.astimezone\(\) .*timezone\.utc"
        ):
            call()
    status = broker.inspect("t")
    assert (status.sent, status.delayed, [group.lag for group in status.groups]) == (1, 0, [1])


@pytest.mark.parametrize(
    ("wrong", "error", "said"),
    [
        ({"delay": WHEN}, TypeError, "not datetime; pass a time as not_before"),
        ({"timeout": WHEN}, TypeError, "not datetime; subtract datetime.now() from it"),
        ({"not_before": LONG}, TypeError, "not timedelta; pass a duration as delay"),
        ({"time": LONG}, TypeError, "not timedelta; add it to a datetime"),
        ({"time": date(2100, 1, 1)}, TypeError, "add a time of day with datetime.combine()"),
        ({"time": "2100-01-01"}, TypeError, "not str; convert it with datetime.fromisoformat()"),
        ({"delay": "1"}, TypeError, "not str; convert it with float()"),
        ({"delay": "3d"}, TypeError, "not str; pass a timedelta, such as timedelta(hours=1)"),
        ({"delay": -LONG}, ValueError, "-2.5 is outside 0 through 315360000 seconds"),
        ({"time": STAMP * 1000}, ValueError, "is outside 0 through 253402300799.999 seconds"),
    ],
)
def test_a_wrong_time_says_what_to_pass(wrong: Any, error: type[Exception], said: str) -> None:
    with EventBroker(1) as broker, pytest.raises(error) as raised:
        broker.send("t", "x", **wrong)
    assert str(raised.value).startswith(f"invalid argument: {next(iter(wrong))}: ")
    assert str(raised.value).endswith(said)
