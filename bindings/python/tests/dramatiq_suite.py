"""A plugin of pytest that gives dramatiq's own tests our broker, in each home.

dramatiq_suite in ci/lib/python.sh fetches the source package, and runs its tests for the stub and
for Redis. That package lacks the tests of the folder middleware. Tests without a broker are left
out, and so are those that do not apply. test_dramatiq_command.py tests dramatiq's command.
"""

import sys
import time
from contextlib import closing, contextmanager
from typing import TYPE_CHECKING, Any
from unittest.mock import MagicMock

import dramatiq
import pytest
from dramatiq.rate_limits.backends.stub import StubBackend as Limits
from dramatiq.results.backends.stub import StubBackend as Results
from homes import HOMES, new_home

from eventbroker.dramatiq import Broker

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

# The tests import these clients. Mocks cannot connect to a server.
sys.modules.update(dict.fromkeys(["pika", "pika.exceptions", "redis"], MagicMock()))

# What the tests import from their module common.
__all__ = ["RABBITMQ_CREDENTIALS", "skip_in_ci", "skip_on_pypy", "skip_on_windows", "worker"]
RABBITMQ_CREDENTIALS = None
skip_in_ci = skip_on_pypy = skip_on_windows = pytest.mark.skipif(condition=False, reason="")

OTHER_BROKERS = ("test_cli.py", "test_pidfile.py", "test_rabbitmq.py", "test_watch.py")

# The endings of the names of tests that do not apply.
NOT_APPLICABLE = (
    # These use the stub's own queues.
    "test_actors_can_be_sent_messages",
    "eta_and_logs_warning",
    "none_eta",
    "can_be_flushed",
    "respects_prefetch",
    # This expects an error for sending to an undeclared queue, which Redis allows, too.
    "messages_on_undeclared_queues",
    # These use Redis's keys or scripts.
    "can_be_requeued",
    "be_dead_lettered",
    "are_cleaned_up",
    "redis_messages_belonging_to_missing_actors_are_rejected",
    "messages_on_shutdown",
    "on_connection_error",
    "on_missing_id",
    "race_condition",
)


def pytest_ignore_collect(collection_path: Path) -> bool:
    return collection_path.name in OTHER_BROKERS


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    left_out = [
        item
        for item in items
        if "stub_broker" not in item.fixturenames or item.originalname.endswith(NOT_APPLICABLE)
    ]
    items[:] = [item for item in items if item not in left_out]
    config.hook.pytest_deselected(items=left_out)


class LikeStub(Broker):
    """Adds what the tests use of dramatiq's StubBroker."""

    def __init__(self, address: str) -> None:
        super().__init__(address)
        # The types and texts of exceptions, by message id. A test checks that no exception is kept.
        self.errors: dict[str, tuple[type[BaseException], str]] = {}

    def emit_before(self, signal: str, *args: Any, **kwargs: Any) -> None:
        if signal == "nack":
            error = args[0]._exception or Exception()
            self.errors[args[0].message_id] = (type(error), str(error))
        super().emit_before(signal, *args, **kwargs)

    @property
    def dead_letters(self) -> list[dramatiq.Message[Any]]:
        queues = (self.client.failures(topic, "dramatiq") for topic in self.client.topics())
        return [dramatiq.Message.decode(one.record.payload) for queue in queues for one in queue]

    def join(self, queue_name: str, *, timeout: int | None = None, fail_fast: bool = True) -> None:
        super().join(queue_name, timeout=timeout)
        if fail_fast and (letters := self.dead_letters):
            kind, text = self.errors[letters[0].message_id]
            raise kind(text)


@contextmanager
def worker(broker: Broker, **options: Any) -> Iterator[dramatiq.Worker]:
    running = dramatiq.Worker(broker, **options)
    running.start()
    try:
        yield running
    finally:
        running.stop()


@pytest.fixture(params=HOMES)
def stub_broker(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Broker]:
    with new_home(request.param, tmp_path) as address, closing(LikeStub(address)) as broker:
        broker.client.topics()  # connects before a test starts its clock
        broker.emit_after("process_boot")
        dramatiq.set_broker(broker)
        yield broker


@pytest.fixture
def stub_worker(stub_broker: Broker) -> Iterator[dramatiq.Worker]:
    with worker(stub_broker, worker_timeout=100, worker_threads=32) as running:
        yield running


@pytest.fixture
def redis_broker(stub_broker: Broker) -> Broker:
    return stub_broker


@pytest.fixture
def redis_worker(stub_worker: dramatiq.Worker) -> dramatiq.Worker:
    return stub_worker


@pytest.fixture
def result_backend(monkeypatch: pytest.MonkeyPatch) -> Results:
    # With the usual back-off, the polling alone can exceed the half second that a test allows.
    monkeypatch.setattr("dramatiq.results.backend.BACKOFF_FACTOR", 5)
    return Results()


@pytest.fixture
def redis_result_backend(result_backend: Results) -> Results:
    return result_backend


@pytest.fixture(autouse=True)
def longer_sleep(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Give each message of this test more than a millisecond to reach the worker."""
    if request.function.__name__ == "test_workers_process_messages_in_order":
        monkeypatch.setattr(request.module, "time", MagicMock(sleep=lambda _: time.sleep(0.5)))


@pytest.fixture
def rate_limiter_backend() -> Limits:
    return Limits()
