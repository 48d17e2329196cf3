"""The cause and the location in the reason for an exception, and the stack in the log."""

import asyncio
import json
import re
import traceback
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, location

from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    with EventBroker(10) as broker:
        broker.create("t", 1)
        broker.send("t", "a")
        yield broker


def find_price() -> None:
    raise KeyError("price")


def bill(_: object) -> None:
    try:
        find_price()
    except KeyError as error:
        raise RuntimeError("billing failed") from error


async def abill(record: object) -> None:
    bill(record)


REASON = f"RuntimeError: billing failed; caused by KeyError: 'price'{location(find_price, 1)}"


def serve(broker: EventBroker, handler: Any) -> str:
    """Return the reason of the dead letter that the handler makes."""
    with broker.serve("t", "g", handler, max_attempts=1):
        broker.wait_idle("t", "g", HANG)
    return broker.failures("t", "g")[0].reason


def serve_raising(broker: EventBroker, error: BaseException) -> str:
    """Return the reason for the exception, up to its location."""

    def fail(_: object) -> None:
        raise error

    reason = serve(broker, fail)
    assert reason.endswith(location(fail, 1))
    return reason.removesuffix(location(fail, 1))


def install(package: str, source: str, **names: Any) -> Any:
    """Return the function `call` of an installed package with this source."""
    names["__name__"] = package
    exec(compile(source, f"/venv/site-packages/{package}.py", "exec"), names)
    return names["call"]


@pytest.mark.parametrize("handler", [bill, abill])
def test_a_reason_has_its_root_and_location(broker: EventBroker, handler: Any) -> None:
    assert serve(broker, handler) == REASON


def test_aserve(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", abill, max_attempts=1):
            await asyncio.to_thread(broker.wait_idle, "t", "g", HANG)

    asyncio.run(main())
    assert broker.failures("t", "g")[0].reason == REASON


@pytest.mark.parametrize("batches", [False, True])
def test_a_loop(broker: EventBroker, batches: bool) -> None:
    with suppress(RuntimeError), broker.consume("t", "g", max_attempts=1) as records:
        for item in records.batches(2) if batches else records:
            bill(item)
    assert broker.failures("t", "g")[0].reason == REASON


@pytest.mark.parametrize(
    ("links", "cause"),
    [
        ({"__context__": OSError("b")}, "; caused by OSError: b"),
        ({"__context__": OSError("b"), "__cause__": OSError("c")}, "; caused by OSError: c"),
        ({"__context__": OSError("b"), "__cause__": None}, ""),  # as after `from None`
        ({"__cause__": OSError("\ud800\0")}, "; caused by OSError: \\ud800\0"),
    ],
)
def test_cause_and_context(
    broker: EventBroker, links: dict[str, Any], cause: str, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level("ERROR", "eventbroker")  # pytest-xdist cannot pass on a logged surrogate
    error = ValueError("a")
    for name, link in links.items():
        setattr(error, name, link)
    assert serve_raising(broker, error) == f"ValueError: a{cause}"


def test_a_cycle(broker: EventBroker) -> None:
    errors = [OSError(n) for n in range(3)]
    for n in range(3):
        errors[n - 1].__cause__ = errors[n]
    assert serve_raising(broker, errors[0]) == "OSError: 0; caused by OSError: 2"


def test_a_group(broker: EventBroker) -> None:
    group = ExceptionGroup("a", [ExceptionGroup("b", [OSError("c")]), OSError("d")])
    reason = serve_raising(broker, group)
    assert reason == "ExceptionGroup: a (2 sub-exceptions); caused by OSError: c"


def test_long_texts(broker: EventBroker) -> None:
    error = OSError("é" * 9999)
    error.__cause__ = OSError("✓" * 9999)
    reason = serve_raising(broker, error)
    assert re.fullmatch(r"OSError: é+\.{3}; caused by OSError: ✓+\.{3}", reason)


def test_the_location_is_outside_libraries(broker: EventBroker) -> None:
    parse = install("bank", "def call(record): record.json()")

    def handle(record: object) -> None:
        parse(record)

    decorated = install("tracing", "def call(record): handle(record)", handle=handle)
    assert serve(broker, decorated).endswith(location(handle, 1))


def test_an_installed_handler_has_a_location(broker: EventBroker) -> None:
    parse = install("bank", "def call(): loads('')", loads=json.loads)
    handler = install("shop", "def call(_): pay()\ndef pay(): parse()", parse=parse)
    assert serve(broker, handler).endswith("; at shop.py:2 in pay")


def test_only_the_log_lacks_our_frames(
    broker: EventBroker, caplog: pytest.LogCaptureFixture
) -> None:
    service = broker.serve("t", "g", lambda record: record.json(), max_attempts=1)
    with service, pytest.raises(json.JSONDecodeError) as raised:
        service.wait_idle(HANG)
    [logged] = [record.exc_info for record in caplog.records if record.exc_info]
    assert logged[1] is raised.value
    assert [frame.name for frame in traceback.extract_tb(logged[2])] == ["<lambda>"]
    assert traceback.extract_tb(raised.tb)[-1].filename.endswith("json_payload.py")
