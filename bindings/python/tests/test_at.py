"""What Python adds to at, create and retry_for. The cases test their rules and defaults."""

import asyncio
import math
import threading
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG
from intercept import InterceptedError, intercept

from eventbroker import EventBroker
from eventbroker._native import abi, constants

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable


@pytest.mark.parametrize(
    ("address", "said"),
    [
        ("memory:", "a PathLike cannot name a broker in memory; pass the address as a str$"),
        (":memory:", "a PathLike cannot name a broker in memory; pass the address as a str$"),
        ("./memory", "looks like a broker in memory.* pass the address as a str.$"),
        ("nats://host/shop", "looks like an address.* pass the address as a str.$"),
        ("${NAME}.db", "looks like a text with a variable .* as an empty file.$"),
    ],
)
def test_a_path_that_looks_like_another_address_is_refused(
    address: str, said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(ValueError, match=f"(?s)^invalid argument: address: .*{said}"):
        EventBroker.at(Path(address))
    assert [*tmp_path.iterdir()] == []


@pytest.mark.parametrize(
    ("wrong", "error", "said"),
    [
        ({"address": 5}, TypeError, "address: must be str, bytes or PathLike, not int"),
        ({"address": None}, ValueError, "address: is null"),
        ({"capacity": 0}, ValueError, "capacity: must be more than 0"),
        ({"timeout": timedelta()}, ValueError, "timeout: must be more than 0"),
        ({"lease": 0}, ValueError, "lease: must be more than 0"),
        ({"key": 5}, TypeError, "key: must be str, not int$"),
    ],
)
def test_a_wrong_argument_makes_no_file(
    wrong: Any, error: type[Exception], said: str, path: Path
) -> None:
    with pytest.raises(error, match=f"^invalid argument: {said}"):
        EventBroker.at(**{"address": path} | wrong)
    assert not path.exists()


def test_a_binary_file_returns_bytes_without_the_option(path: Path) -> None:
    with EventBroker.at(path, binary=True) as first, EventBroker.at(path) as second:
        first.create("t")
        first.send("t", b"\xff")
        assert second.peek("t", "", 0)[0].payload == b"\xff"


@pytest.mark.parametrize(
    ("address", "has_executor"), [("memory:", False), ("orders.db", False), ("nats:///shop", True)]
)
def test_only_a_cluster_needs_an_executor_for_ctrl_c(
    address: str, has_executor: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    def report(*_: object) -> int:
        raise InterceptedError(threading.current_thread() is not threading.main_thread())

    monkeypatch.setattr(abi, "event_at", report)
    with pytest.raises(InterceptedError) as raised:
        EventBroker.at(address)
    assert raised.value.args == (has_executor,)


FORGOTTEN = """
import logging, os
from eventbroker import EventBroker
logging.basicConfig(format="logged: %(message)s")
memory, file = EventBroker.at("memory:"), EventBroker.at(os.environ["FILE"])
memory.create("t")
memory.send("t", "x")
with memory.consume("t", "g"):
    pass
"""


def test_opening_logs_and_the_exit_closes_a_broker(
    run_python: Callable[..., subprocess.CompletedProcess[str]], path: Path
) -> None:
    done = run_python(FORGOTTEN, FILE=str(path))
    assert (done.stdout, done.returncode) == ("", 0)
    created, unhandled = done.stderr.splitlines()
    assert created.startswith("logged: created a new file: ")
    assert unhandled.startswith("logged: records were not handled: records=1")


def test_tasks_run_during_a_backup_of_memory(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def wait_and_write(*arguments: object) -> int:
        assert threading.current_thread() is not threading.main_thread()
        assert has_run.wait(HANG)
        return int(write(*arguments))

    async def main() -> None:
        async with await EventBroker.aat("memory:") as broker:
            await broker.acreate("t", groups=["g"])
            asyncio.get_running_loop().call_soon(has_run.set)
            await broker.abackup(path)

    has_run = threading.Event()
    write = abi.event_backup
    monkeypatch.setattr(abi, "event_backup", wait_and_write)
    asyncio.run(main())
    with EventBroker.at(path) as restored:
        assert restored.groups("t") == ["g"]


def test_groups_are_any_iterable_of_names() -> None:
    with EventBroker.at("memory:") as broker:
        with pytest.raises(TypeError, match=r"groups: must be a list .*; put it into a list$"):
            broker.create("t", groups="billing")
        with pytest.raises(TypeError, match=r"groups: group 1: must be str, not int$"):
            broker.create("t", groups=["a", 1])  # type: ignore[list-item]
        with pytest.raises(ValueError, match="partition_count: 0 is outside"):
            broker.create("t", 0, groups=["a"])
        assert broker.create("t", groups=iter("ab"))
        assert broker.groups("t") == ["a", "b"]


@pytest.mark.parametrize(
    ("name", "value", "error", "said"),
    [
        ("retry_for", timedelta(), ValueError, "for no retries, pass max_attempts=1"),
        ("retry_for", math.inf, ValueError, "for no limit, omit it and pass max_attempts=0"),
        ("retry_for", timedelta.max, ValueError, "for no limit, omit it and pass max_attempts=0"),
        ("retry_for", "1h", TypeError, r"not str; pass a timedelta, such as timedelta\(hours=1\)"),
        ("retry_for", 0.0009, ValueError, "is less than 0.001 seconds"),
        ("max_attempts", math.inf, TypeError, "not float; for no limit, pass max_attempts=0"),
        ("max_attempts", 1.5, TypeError, "not float"),
    ],
)
def test_a_wrong_limit_of_retries_gets_a_hint(
    name: str, value: Any, error: type[Exception], said: str
) -> None:
    with EventBroker(1) as broker, pytest.raises(error, match=f": {name}: .*{said}$"):
        broker.consume("t", "g", **{name: value})


def test_none_counts_as_omitted(broker: EventBroker) -> None:
    omitted: dict[str, Any] = dict.fromkeys(("max_attempts", "max_backoff", "jitter", "order"))
    with intercept("event_service") as written:
        broker.consume("t", "g", **omitted)
    with intercept("event_service") as default:
        broker.consume("t", "g")
    assert bytes(written[6]) == bytes(default[6])
    assert (default[6].max_attempts, default[6].jitter, default[6].order) == (0, 0, 0)


def test_a_written_backoff_of_zero_is_off(broker: EventBroker) -> None:
    with intercept("event_service") as call:
        broker.consume("t", "g", backoff=0)
    assert call[6].backoff_ms == constants.OFF


@pytest.mark.parametrize("name", ["workers", "max_attempts", "prefetch"])
def test_minus_one_is_not_taken_for_off(broker: EventBroker, name: str) -> None:
    options: dict[str, Any] = {name: -1}
    with pytest.raises(ValueError, match=f"^invalid argument: {name}: -1 is negative$"):
        broker.serve("t", "g", id, **options)
