"""Fixtures of several test files."""

from __future__ import annotations

import gc
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from handlers import PROGRAM_HANG
from handles import ByHandles

import eventbroker
from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:  # in a background job of a shell
    signal.signal(signal.SIGINT, signal.default_int_handler)  # programs inherit it


@pytest.fixture(autouse=True)
def no_collection() -> Iterator[None]:
    """Collect garbage only between tests, and where a test asks for it.

    Otherwise the finalizers of earlier tests run at any moment. Python ignores a Ctrl-C that comes
    in one of them, and Python 3.11 can deadlock if one runs in sys._current_frames.
    """
    gc.disable()
    yield
    gc.enable()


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

    def run(program: str, flags: int = 0, **environment: str) -> subprocess.CompletedProcess[str]:
        package = str(Path(eventbroker.__file__).parents[1])
        tests = str(Path(__file__).parent)
        found = os.pathsep.join(filter(None, [package, tests, os.environ.get("PYTHONPATH")]))
        return subprocess.run(
            [sys.executable, "-c", program],
            env={**os.environ, "PYTHONPATH": found, "PYTHONIOENCODING": "utf-8", **environment},
            capture_output=True,
            encoding="utf-8",
            creationflags=flags,
            timeout=PROGRAM_HANG,
            check=False,
        )

    return run
