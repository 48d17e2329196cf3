"""Types of arguments.

The corpus proves what the library checks: ranges, None, long integers, names.
"""

import math
import tracemalloc
from decimal import Decimal
from enum import IntEnum
from fractions import Fraction
from functools import partial
from itertools import repeat
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple
from unittest.mock import Mock
from uuid import UUID

import pytest
from calls import CALLS, make
from handlers import Collector

from eventbroker import EventBroker, MessageBroker, PubSub, assign
from eventbroker._calls.broker import _encode_options
from eventbroker._values.argument import to_milliseconds

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable, Iterator

    from eventbroker import Message


class Index:
    """Accepted by operator.index, like the integers of numpy."""

    def __index__(self) -> int:
        return 0


class Liar(int):
    """An int that passes every comparison and has the index 0."""

    def __index__(self) -> int:
        return 0

    def __le__(self, other: object) -> bool:
        return True

    def __ge__(self, other: object) -> bool:
        return True


class Disguise(str):
    """A str that compares and encodes as another one."""

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 0

    def encode(self, *_: object) -> bytes:
        return b"other"


class Partition(IntEnum):
    """An IntEnum, whose members are accepted as partition numbers."""

    FIRST = 0
    SECOND = 1


WRONG = {str: b"t", int: True}  # others get 5
ARGUMENTS = [(kind, method, good, name) for kind, method, good in CALLS for name in good]


@pytest.mark.parametrize(("kind", "method", "good", "name"), ARGUMENTS)
def test_wrong_type_names_the_argument(
    kind: type, method: str, good: dict[str, Any], name: str
) -> None:
    wrong = {**good, name: WRONG.get(type(good[name]), 5)}
    argument = "topic" if method == "topic" else name
    with pytest.raises(TypeError, match=f"^invalid argument: {argument}: must be "):
        getattr(make(kind), method)(**wrong)


def test_not_a_str(broker: EventBroker) -> None:
    values: list[Any] = [1, 1.0, True, ("t",), object(), Mock(spec=str)]
    for value in values:
        with pytest.raises(TypeError) as raised:
            broker.publish("t", 0, value)
        said = f"must be str (bytes with binary=True), not {type(value).__name__}"
        assert str(raised.value) == f"invalid argument: payload: {said}"


def test_not_an_int(broker: EventBroker) -> None:
    values: list[Any] = [True, False, 0.0, b"0", None, 1j, Index(), Mock(spec=int)]
    for value in values:
        said = f"^invalid argument: partition: must be int, not {type(value).__name__}$"
        with pytest.raises(TypeError, match=said):
            broker.publish("t", value, "x")


HINTS: list[tuple[bool, str, dict[str, Any], str]] = [
    (False, "send", {"payload": b"x"}, "not bytes; convert it with decode()"),
    (False, "send", {"key": bytearray(1)}, "not bytearray; convert it with decode()"),
    (False, "send", {"key": 7}, "not int; convert it with str()"),
    (False, "send", {"headers": {"a": 7}}, "not int; convert it with str()"),
    (False, "send", {"id": UUID(int=7)}, "not UUID; convert it with str()"),
    (False, "send", {"partition": "0"}, "not str; convert it with int()"),
    (False, "send", {"partition": "first"}, "must be int, not str"),
    (False, "publish", {"payload": {}}, "not dict; convert it with json.dumps()"),
    (True, "send", {"key": 7}, "not int; convert it with str(), and then with encode()"),
    (True, "publish", {"payload": []}, "with json.dumps(), and then with encode()"),
]


@pytest.mark.parametrize(("binary", "method", "wrong", "said"), HINTS)
def test_a_wrong_type_gets_a_hint(binary: Any, method: str, wrong: Any, said: str) -> None:
    good = {"topic": "t", "partition": 0, "payload": b"x" if binary else "x"}
    with EventBroker(1, binary=binary) as broker, pytest.raises(TypeError) as raised:
        getattr(broker, method)(**good | wrong)
    assert str(raised.value).endswith(said)


@pytest.mark.parametrize(
    ("method", "arguments", "said"),
    [
        ("create", ("t", "billing"), "not str; pass the names of groups as groups=[...]"),
        ("create", ("t", ["billing"]), "not list; pass the names of groups as groups=[...]"),
        ("create", ("t", "2"), "not str; convert it with int()"),
        ("__class__", ("o.db",), "not str; pass an address to EventBroker.at"),
        ("__class__", (Path("o.db"),), "Path; pass an address to EventBroker.at"),
    ],
)
def test_a_misplaced_argument_names_its_place(method: str, arguments: Any, said: str) -> None:
    with EventBroker(1) as broker, pytest.raises(TypeError) as raised:
        getattr(broker, method)(*arguments)
    assert str(raised.value).endswith(said)


@pytest.mark.parametrize("value", [2**64, Liar(2**64), 10**5000], ids=["int", "liar", "long"])
def test_int_outside_64_bits(broker: EventBroker, value: int) -> None:
    said = "an integer of more than 128 bits" if value > 2**128 else int.__repr__(value)
    with pytest.raises(ValueError, match=f"^invalid argument: partition: {said} is outside "):
        broker.publish("t", value, "x")


def test_subclasses_count_by_their_value(broker: EventBroker) -> None:
    assert broker.publish(Disguise("t"), Partition.SECOND, Disguise("x")) == 0
    broker.join("t", "g", Disguise("m"))
    [record] = broker.poll(Disguise("t"), "g", "m", 1)
    assert record == ("t", 1, 0, "x")
    assert type(record.topic) is str
    assert broker.ack("t", "g", "m", Partition.SECOND, Liar(0)) is True


def test_unknown_or_missing_argument(broker: Any) -> None:
    for call in (
        partial(broker.create, topic="u", partitions=1),
        partial(broker.__class__, 1, 1024),
        partial(broker.publish, "t", 0),
        partial(broker.topic("t").publish, 0, "x", 1),
    ):
        with pytest.raises(TypeError, match=r"partitions|positional|payload"):
            call()


# Batches


class Position(NamedTuple):
    """A named tuple, which is accepted as a pair."""

    partition: int
    offset: int


def test_a_batch_is_any_iterable_of_pairs(broker: EventBroker) -> None:
    assert broker.publish_many("t", ((0, c) for c in "ab")) == [0, 1]
    assert broker.publish_many("t", {0: "c"}.items()) == [2]
    assert broker.publish_many("t", ([1, "d"],)) == [0]  # type: ignore[arg-type]
    broker.join("t", "g", "m")
    broker.poll("t", "g", "m", 2)
    acked = broker.ack_many("t", "g", "m", [Position(0, 0), Position(1, 0), Position(0, 1)])
    assert acked == [True, True, False]
    assert {type(one) for one in acked} == {bool}


def endless(item: object, limit: int) -> Iterator[Any]:
    """Yield one item more than the limit allows, and fail if the caller reads on."""
    yield from repeat(item, limit + 1)
    pytest.fail("the caller reads beyond the limit")


def test_too_many_groups_are_not_read(broker: EventBroker) -> None:
    with pytest.raises(ValueError, match="groups: has 1025 elements; at most 1024"):
        broker.create("new", groups=endless("g", 1024))
    with pytest.raises(ValueError, match="groups: has 2001 elements; at most 1024"):
        broker.create("new", groups=["g"] * 2000 + [None])  # type: ignore[list-item]
    assert "new" not in broker.topics()


def test_a_batch_is_not_read_beyond_its_limit_in_bytes() -> None:
    longest = bytes(1 << 20)
    unread: Any = None
    with EventBroker.at("memory:", binary=True) as broker:
        broker.create("t")
        with pytest.raises(ValueError, match=r"records: have more than 268435456 bytes \(256 MiB"):
            broker.send_many("t", [longest] * 257 + [unread])
        with pytest.raises(ValueError, match="messages: have more than 268435456 bytes"):
            broker.publish_many("t", [(0, longest)] * 257 + [(0, unread)])
        assert broker.describe("t").partitions[0].next == 0


def test_a_batch_in_a_file_is_not_read_beyond_a_payload_that_is_too_long(tmp_path: Path) -> None:
    unread: Any = None
    with EventBroker.at(tmp_path / "a.db", max_payload=10) as broker:
        broker.create("t")
        with pytest.raises(ValueError, match=r"payload of message 0: .*max_payload"):
            broker.publish_many("t", [(0, "x" * 11), (0, unread)])


def test_a_batch_with_too_many_bytes_is_not_copied() -> None:
    longest = bytes(1 << 20)
    with EventBroker.at("memory:", binary=True) as broker:
        broker.create("t")
        tracemalloc.start()
        try:
            with pytest.raises(ValueError, match="messages: have more than 268435456 bytes"):
                broker.publish_many("t", [(0, longest)] * 257)
            assert tracemalloc.get_traced_memory()[1] < 10 * len(longest)
        finally:
            tracemalloc.stop()


class Three(list[Any]):
    """A list that reports a length of 2, but has 3 items."""

    def __len__(self) -> int:
        return 2

    def __iter__(self) -> Iterator[Any]:
        return iter("abc")


BATCHES: list[tuple[Any, type[Exception], str]] = [
    ("ab", TypeError, "{0}s: must be a list or another iterable, not str; put it into a list"),
    ({0: "x"}, TypeError, "{0}s: must be a list or another iterable, not dict"),
    (None, ValueError, "{0}s: is null"),
    ([None], ValueError, "{0}s: {0} 0: is null"),
    (["ab"], TypeError, "{0}s: {0} 0: must be a pair, not str"),
    ([{1, 2}], TypeError, "{0}s: {0} 0: must be a pair, not set"),
    ([Mock(spec=list)], TypeError, "{0}s: {0} 0: must be a pair, not Mock"),
    ([(0,)], ValueError, "{0}s: {0} 0: has 1 elements; 2 are needed"),
    ([Three()], ValueError, "{0}s: {0} 0: has 3 elements; 2 are needed"),
    ([(True, 0)], TypeError, "{0}s: partition of {0} 0: must be int, not bool"),
    ([(0, 0.5)], TypeError, "{0}s: {1} of {0} 0: must be {2}, not float"),
    ([(0, 0)] * 1025, ValueError, "{0}s: has 1025 elements; at most 1024 are allowed"),
    (range(2**80), ValueError, "{0}s: has 1025 or more elements; at most 1024 are allowed"),
]


def test_wrong_batches(broker: EventBroker) -> None:
    for value, error, said in BATCHES:
        with pytest.raises(error) as raised:
            broker.publish_many("t", value)
        assert str(raised.value) == "invalid argument: " + said.format(
            "message", "payload", "str (bytes with binary=True)"
        )
        with pytest.raises(error) as raised:
            broker.ack_many("t", "g", "m", value)
        assert str(raised.value) == "invalid argument: " + said.format("position", "offset", "int")


@pytest.mark.long
def test_an_endless_iterable_is_not_read_to_its_end(broker: EventBroker) -> None:
    with pytest.raises(ValueError, match="positions: has 1025 or more elements"):
        broker.ack_many("t", "g", "m", endless((0, 0), 1024))
    with pytest.raises(ValueError, match="deliveries: has 10000001 or more elements"):
        broker.discard("t", "g", endless(1, 10_000_000))
    with pytest.raises(ValueError, match=r"headers: .* max_payload"):
        broker.send("t", "x", headers=endless(("", ""), 65536))


def test_endless_topics_of_a_member_are_not_read_to_their_end() -> None:
    with pytest.raises(ValueError, match="topics: has 10000001 or more elements"):
        assign.Member("m", endless("t", 10**7))  # type: ignore[arg-type]


def test_a_dead_letter_without_a_list_is_refused(broker: EventBroker) -> None:
    broker.send("t", "x")
    with broker.consume("t", "g") as records:
        next(iter(records)).reject()
    [failure] = broker.failures("t", "g")
    for one in (failure, failure.record):
        with pytest.raises(TypeError, match=f"deliveries: must be a list .* {type(one).__name__}$"):
            broker.redeliver("t", "g", one)  # type: ignore[arg-type]
    assert broker.redeliver("t", "g", broker.failures("t", "g")) == 1


def test_none_is_no_limit_of_bytes() -> None:
    with EventBroker(2, max_bytes=None) as events, MessageBroker(1, max_bytes=None) as messages:
        events.create("t", 1)
        messages.create_topic("t")
        assert [events.publish("t", 0, "x") for _ in range(2)] == [0, 1]
        assert messages.publish("t", "x") < messages.publish("t", "x")
    assert _encode_options(binary=False, remaining={"max_bytes": None}).max_bytes == 0  # connect


def test_what_follows_a_text_that_is_too_long_is_not_copied(broker: EventBroker) -> None:
    long = "x" * 2**20
    tracemalloc.start()
    try:
        with pytest.raises(ValueError, match=r"payload of message 1: .*max_payload"):
            broker.publish_many("t", [(0, "x"), *[(0, long)] * 100])
        with pytest.raises(ValueError, match=r"headers: .* max_payload"):
            broker.send("t", "x", headers=[("name", long)] * 100)
        assert tracemalloc.get_traced_memory()[1] < 10 * len(long)
    finally:
        tracemalloc.stop()


# Options

POOL: dict[str, Any] = {"dispatcher": "pool"}
OPTIONS: list[tuple[Callable[..., Any], str, Any]] = [
    (EventBroker, "capacity_per_partition", 1.0),
    (MessageBroker, "max_attempts", None),
    *((partial(kind, 1), "max_payload", "1") for kind in (EventBroker, MessageBroker)),
    *((PubSub, name, True) for name in ("dispatcher", "max_attempts", "max_payload", "path")),
    (PubSub, "sync", 0),
    *((kind, "binary", 1) for kind in (partial(EventBroker, 1), partial(MessageBroker, 1), PubSub)),
    (partial(EventBroker, 1), "kafka_limits", 1),
    (partial(PubSub, **POOL), "workers", 1.0),
    *(
        (partial(PubSub, **POOL), name, value)
        for name in ("handler_timeout", "block_timeout")
        for value in ("1", True, 1j, Decimal(1), Fraction(1, 2))
    ),
]


@pytest.mark.parametrize(("kind", "option", "value"), OPTIONS)
def test_wrong_type_of_an_option(kind: Callable[..., Any], option: str, value: Any) -> None:
    with pytest.raises(TypeError, match=f"^invalid argument: {option}: must be "):
        kind(**{option: value})


def test_a_time_of_0_means_the_default() -> None:
    with PubSub(**POOL, handler_timeout=0, block_timeout=0.0) as broker:
        assert broker._block_timeout == 1


TIMES = [-1, 0.000999, 86_400.001, 2**2000, math.nan, math.inf]


@pytest.mark.parametrize("value", TIMES, ids=lambda value: str(value)[:9])
def test_a_time_out_of_range(value: float) -> None:
    with pytest.raises(ValueError, match=r"^invalid argument: block_timeout: .* is outside "):
        PubSub(block_timeout=value)


def test_seconds_are_rounded_to_milliseconds() -> None:
    for count in (*range(1, 3000), 86_399_999, 86_400_000):
        assert to_milliseconds("t", count / 1000) == count
    assert to_milliseconds("t", 0.0017) == 2


def test_only_zero_is_rounded_to_zero() -> None:
    assert [to_milliseconds("rest", seconds, 0) for seconds in (0, 1e-9, 0.0005)] == [0, 1, 1]


def test_a_path_that_is_not_utf8() -> None:
    with pytest.raises(ValueError, match=r"^invalid argument: path: has a lone surrogate"):
        PubSub(path="/tmp/\udcff")


# Functions


async def coroutine(_: Message) -> bool:
    return True


async def generator(_: Message) -> AsyncIterator[bool]:
    yield True


class Async:
    """An object that is called like a coroutine function."""

    async def __call__(self, _: Message) -> bool:
        return True


@pytest.mark.parametrize(
    "value", [coroutine, generator, lambda _: (yield), partial(coroutine), Async(), 0, "f"]
)
def test_a_filter_is_a_plain_function(value: Any) -> None:
    with PubSub() as broker:
        broker.create_topic("t")
        with pytest.raises(TypeError, match=r"^invalid argument: filter: must "):
            broker.subscribe("t", "a", Collector(), filter=value)
        assert broker.status("t", "a").subscribed is False


@pytest.mark.parametrize("value", [generator, partial(generator), lambda _: (yield), 0, "f"])
def test_a_handler_is_no_generator(value: Any) -> None:
    with PubSub() as broker, EventBroker(1) as events:
        broker.create_topic("t")
        events.create("t", 1)
        for call in (
            lambda: broker.subscribe("t", "a", value),
            lambda: broker.subscriber("t", "a")(value),
            lambda: events.serve("t", "g", value),
        ):
            with pytest.raises(TypeError, match=r"^invalid argument: handler: must "):
                call()
        assert broker.status("t", "a").subscribed is False
        assert events.groups("t") == []


def test_wrong_type_of_policy_or_group() -> None:
    with PubSub() as broker:
        broker.create_topic("t")
        options: list[dict[str, Any]] = [{"policy": b"drop"}, {"group": b"g"}]
        for option in options:
            with pytest.raises(TypeError, match=r"^invalid argument: (policy|group): must be str"):
                broker.subscribe("t", "a", Collector(), **option)
