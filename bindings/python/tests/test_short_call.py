"""The short path of publish, poll and the settlements has the results of the general path."""

from enum import IntEnum
from itertools import product
from typing import TYPE_CHECKING, Any

import pytest

from eventbroker import EventBroker, FullError, MessageBroker
from eventbroker._calls import short_call
from eventbroker._native.constants import MAX_KAFKA_NAME
from eventbroker._native.no_wait import LARGE_COPY

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    Calls = Iterator[tuple[str, list[list[Any]]]]  # a method, and the values of each argument


class Number(IntEnum):
    """An IntEnum, whose members are accepted as integers."""

    ONE = 1


class Impostor(str):
    """A str that claims to be "t"."""

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return hash("t")


NAMES: list[Any] = ["t", "u", Impostor("u"), Impostor("t"), "", "t\0", "\ud800", "t" * 300]
NAMES += [b"t", [], None]
NUMBERS = [1, 0, True, 1.0, Number.ONE, -1, 2**32 + 1, 2**64 + 1, [], None]
PAYLOADS = ["ä\0", b"\xff\0", "", bytearray(b"b"), "\ud800", 1, None]
PAYLOADS += [one * size for one in ("x", b"x") for size in (LARGE_COPY + 1, 2 * LARGE_COPY + 1)]


def event_calls() -> Calls:
    yield "create", [["t"], [2]]
    yield "join", [["t"], ["t"], ["t"]]
    for payload in PAYLOADS:
        yield "publish", [NAMES, NUMBERS, [payload]]
        yield "poll", [["t"], ["t"], ["t"], NUMBERS]
        yield "retry", [["t"], ["t"], ["t"], NUMBERS, NUMBERS]
        yield "poll", [["t"], ["t"], ["t"], [2]]
        yield "ack", [["t"], ["t"], ["t"], [0, 1], [*range(30)]]
    yield "poll", [NAMES, NAMES, NAMES, [1, None]]
    yield "ack", [NAMES, NAMES, NAMES, [1, None], [None]]
    yield "ack", [["t"], ["t"], ["t"], NUMBERS, NUMBERS]


def message_calls() -> Calls:
    yield "create_topic", [["t"]]
    yield "publish", [NAMES, PAYLOADS]
    for offset in range(10):
        yield "poll", [NAMES, NAMES]
        yield "nack", [["t"], ["t"], [offset], NUMBERS]
        yield "poll", [["t"], ["t"]]
        yield "ack", [NAMES, NAMES, [offset, None], [2]]
    yield "ack", [["t"], ["t"], NUMBERS, NUMBERS]


def in_python(broker: Any, method: str) -> Callable[..., Any]:
    """Return the function that the accelerator calls for all but exactly right arguments."""
    function: Callable[..., Any] = getattr(getattr(broker, "_python_class", type(broker)), method)
    return function


@pytest.mark.parametrize("binary", [False, True])
@pytest.mark.parametrize(
    ("kind", "calls"), [(EventBroker, event_calls), (MessageBroker, message_calls)]
)
def test_both_paths_agree(
    kind: Any, calls: Callable[[], Calls], binary: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    def call_all() -> Iterator[tuple[str, str]]:
        with kind(3, binary=binary, max_payload=2 * LARGE_COPY) as broker:
            for method, values in calls():
                for arguments in product(*values):
                    try:
                        yield method, repr(in_python(broker, method)(broker, *arguments))
                    except (TypeError, ValueError, FullError) as error:
                        yield method, repr(error)

    short = [*call_all()]
    monkeypatch.setattr(short_call, "CONNECTED", 0)  # so no broker seems to be in memory
    monkeypatch.setattr(short_call, "MAX_KAFKA_NAME", -1)  # so no name is cached
    monkeypatch.setattr(short_call, "_prepared", {})
    assert short == [*call_all()]
    assert {("ack", "True"), ("ack", "False")} <= {*short}


def test_the_cache_is_bounded() -> None:
    with MessageBroker(1) as broker:
        broker.create_topic("t")
        ack = in_python(broker, "ack")
        for i in range(2 * short_call._MAX_PREPARED):
            assert not ack(broker, "t", f"g{i}", 0, 1)
        assert 0 < len(short_call._prepared) <= short_call._MAX_PREPARED
        long = "g" * (MAX_KAFKA_NAME + 1)
        with pytest.raises(ValueError, match="group"):
            ack(broker, "t", long, 0, 1)
        assert not any(long in key for key in short_call._prepared.copy())


def test_brokers_with_the_same_names_stay_apart() -> None:
    with MessageBroker(1) as first, MessageBroker(1) as second:
        for broker in (first, second):
            broker.create_topic("t")
            assert in_python(broker, "publish")(broker, "t", "x") == 0
