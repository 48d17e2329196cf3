"""Fixtures of several test files."""

import gc
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from alone import isolate
from handlers import HANG, PROGRAM_HANG
from handles import ByHandles

import eventbroker
from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:  # in a background job of a shell
    signal.signal(signal.SIGINT, signal.default_int_handler)  # programs inherit it


@pytest.hookimpl(trylast=True)  # after -k and -m have chosen the tests
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items[:] = map(isolate, items)
    gc.freeze()  # otherwise each gc.collect would visit all modules and tests


@pytest.fixture(autouse=True)
def no_earlier_garbage() -> None:
    """Finalize what earlier tests have left, because a forgotten broker logs its lost records."""
    gc.collect()


@pytest.fixture(autouse=True)
def long_grace(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let cleaning up wait for a file. On a busy machine, the usual second may be too short."""
    monkeypatch.setattr("eventbroker._calls.background_call._GRACE", HANG)


@pytest.fixture(params=[EventBroker, ByHandles])
def broker(request: pytest.FixtureRequest) -> Iterator[EventBroker]:
    """A broker with a topic t that has 2 partitions for 5 records each."""
    with request.param(5) as made:
        assert made.create("t", 2)
        yield made


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """A path at which there is no file yet."""
    return tmp_path / "orders.db"


@pytest.fixture
def run_python() -> Callable[..., subprocess.CompletedProcess[str]]:
    """Run a program in a new interpreter with the same package. It can import these modules."""

    def run(
        program: str, flags: int = 0, timeout: float = PROGRAM_HANG, **environment: str
    ) -> subprocess.CompletedProcess[str]:
        package = str(Path(eventbroker.__file__).parents[1])
        tests = str(Path(__file__).parent)
        found = os.pathsep.join(filter(None, [package, tests, os.environ.get("PYTHONPATH")]))
        return subprocess.run(
            [sys.executable, "-c", program],
            env={**os.environ, "PYTHONPATH": found, "PYTHONIOENCODING": "utf-8", **environment},
            capture_output=True,
            encoding="utf-8",
            creationflags=flags,
            timeout=timeout,
            check=False,
        )

    return run
