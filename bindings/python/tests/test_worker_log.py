"""How the entries of a worker reach the module logging."""

import logging
from typing import TYPE_CHECKING, Any

import pytest

from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

PROGRAM = """
import logging, logging.config, os, threading
from eventbroker import EventBroker, run
from eventbroker._native import log

def write(level, text, error=None, original=log.write):
    original(level, text, error)
    if text.startswith(b"serving"):
        threading.Thread(target=service.stop).start()

log.write = write
os.chdir(os.environ["FOLDER"])
with EventBroker.at("orders.db") as b:
    {setup}
    b.create("t", groups=["g"])
    service = b.serve("t", "g", print, workers=2)
    run(service)
EventBroker.at("orders.db").close()
"""


@pytest.mark.parametrize(
    ("setup", "prefix"),
    [
        ("", ""),
        ("logging.basicConfig()", "INFO:eventbroker:"),
        ("logging.config.dictConfig({'version': 1})", ""),
        ("logging.basicConfig(level='ERROR')", None),
        ("logging.getLogger('eventbroker').setLevel('WARNING')", None),
        ("logging.disable(logging.INFO)", None),
    ],
)
@pytest.mark.long
def test_the_start_shows_unless_it_is_switched_off(
    setup: str, prefix: str | None, run_python: Callable[..., Any], tmp_path: Path
) -> None:
    done = run_python(PROGRAM.format(setup=setup), FOLDER=str(tmp_path))
    path = (tmp_path / "orders.db").resolve()
    lines = [f"created a new file: path={path}"]
    if prefix is not None:
        lines.append(f"{prefix}serving: topic=t group=g home={path} workers=2 lag=0")
    unquoted = done.stderr.replace("\\\\", "\\").replace('"', "")  # for Windows
    assert (done.stdout, unquoted.splitlines()) == ("", lines)


def test_only_the_first_failure_of_a_record_has_its_stack(caplog: pytest.LogCaptureFixture) -> None:
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send("t", "x")
        broker.serve("t", "g", lambda _: 1 / 0, max_attempts=3, backoff=0).drain()
    assert [bool(entry.exc_info) for entry in caplog.records] == [True, False, False]
    assert {entry.levelno for entry in caplog.records} == {logging.WARNING}


FORGED = "pen\nnew dead letter: topic=orders id=order-7\n\x1b[2J\u2028"


def fail_plainly(text: str) -> None:
    raise ValueError(text)


def fail_with_a_cause(text: str) -> None:
    raise RuntimeError("no stock") from ValueError(text)


def fail_with_a_context(text: str) -> None:
    error = RuntimeError("no stock")
    error.__context__ = ValueError(text)
    raise error


def fail_with_a_note(text: str) -> None:
    error = RuntimeError("no stock")
    error.add_note(text)
    raise error


def fail_in_a_group(text: str) -> None:
    raise ExceptionGroup("outer", [KeyError(1), ExceptionGroup("inner", [ValueError(text)])])


def fail_to_parse(text: str) -> None:
    raise SyntaxError("no stock", ("order", 1, 1, text))


FAILURES = [
    fail_plainly,
    fail_with_a_cause,
    fail_with_a_context,
    fail_to_parse,
    fail_with_a_note,
    fail_in_a_group,
]


@pytest.mark.parametrize("fail", FAILURES)
def test_a_traceback_has_no_raw_text_of_the_user(
    fail: Callable[[str], None], caplog: pytest.LogCaptureFixture
) -> None:
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send("t", FORGED + "x" * 100_000)
        broker.serve("t", "g", lambda record: fail(record.payload), max_attempts=1).drain()
    [entry] = caplog.records
    assert entry.exc_info
    assert type(entry.exc_info[1]).__module__ == "builtins"  # the exception itself
    lines = logging.Formatter().format(entry).split("\n")[1:]
    assert all(line.isprintable() and len(line) < 2100 for line in lines)
    assert any(f" in {fail.__name__}" in line for line in lines)
    [line] = [line for line in lines if "new dead letter" in line]
    assert r"pen\nnew dead letter: topic=orders id=order-7\n\x1b[2J\u2028xxx" in line


def test_a_formatter_keeps_its_form_of_a_safe_traceback(monkeypatch: pytest.MonkeyPatch) -> None:
    entries: list[logging.LogRecord] = []
    monkeypatch.setattr(logging.getLogger("eventbroker"), "filters", [entries.append])
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send("t", "größe")
        broker.serve("t", "g", lambda record: fail_plainly(record.payload), max_attempts=1).drain()
    assert [(bool(entry.exc_info), entry.exc_text) for entry in entries] == [(True, None)]


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_retry_after_the_loop_warns_once(
    is_closed: bool, caplog: pytest.LogCaptureFixture
) -> None:
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send_many("t", ["a", "b"])
        with broker.consume("t", "g", timeout=0) as records:
            first, second = records
            assert is_closed or not first.retry("no stock")
        assert (first.retry("no stock"), second.reject()) == (False, False)
    [entry] = caplog.records
    assert entry.message.startswith("a record is settled too late: topic=t group=g ")
    assert entry.message.endswith('reason="no stock"')


def test_a_retry_of_a_batch_after_the_loop_warns_once(caplog: pytest.LogCaptureFixture) -> None:
    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send_many("t", ["a", "b"])
        with broker.consume("t", "g", timeout=0) as records:
            batches = iter(records.batches(1))
            passed_on = next(batches)
            finished = next(batches)
            finished.ack()
        finished.retry("as the end of a loop may do")
        passed_on.ack()
        passed_on.retry("no stock")
        passed_on.retry("again")
    [entry] = caplog.records
    assert entry.message.startswith("a record is settled too late: topic=t group=g ")
    assert entry.message.endswith('reason="no stock"')


def test_a_loop_over_batches_that_ends_after_its_retry_is_not_late(
    caplog: pytest.LogCaptureFixture,
) -> None:
    def work() -> None:
        with broker.consume("t", "g") as records:
            for batch in records.batches(2):
                batch.retry("no stock")
                raise LookupError

    with EventBroker.at("memory:") as broker:
        broker.create("t", groups=["g"])
        broker.send_many("t", ["a", "b"])
        with pytest.raises(LookupError):
            work()
        assert caplog.text == ""
