"""How the entries of a worker reach the module logging."""

import logging
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from eventbroker import EventBroker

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
