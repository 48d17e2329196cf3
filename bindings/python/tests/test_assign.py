"""Types and lists in eventbroker.assign. The corpus proves the bytes and the assignments."""

from collections import ChainMap
from dataclasses import replace
from enum import IntEnum
from typing import Any

import pytest
from test_short_call import Impostor

from eventbroker._native import abi
from eventbroker.assign import Assignment, Member, Subscription, TopicPartitions, range_assign

OWNED = [TopicPartitions("a", [1]), TopicPartitions("é", [2, -3])]
FULL = Subscription(3, ["a", "é"], b"\0\xff", OWNED, 7, "rack")
MEMBER = Member("m", ["t"])


class Number(IntEnum):
    """An IntEnum, whose members are accepted as integers."""

    THREE = 3


class Disguise(bytes):
    """Bytes for which bytes() returns other bytes."""

    def __bytes__(self) -> bytes:
        return b"other"


def test_a_long_message_is_read_whole() -> None:
    owned = [TopicPartitions("t", range(50_000)), TopicPartitions("", [])]
    value = Subscription(3, [f"topic-{n}" for n in range(20_000)], b"\1" * 200_000, owned, 0, "é")
    assert Subscription.decode(value.encode()) == value
    assert range_assign({"t": 1_000_000}, [MEMBER]) == {"m": {"t": [*range(1_000_000)]}}


@pytest.mark.parametrize(("members", "partitions"), [(1, 100_000), (200, 200), (200, 1)])
def test_the_library_assigns_once(
    members: int, partitions: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    def assign(*arguments: Any) -> int:
        results.append(original(*arguments))
        return results[-1]

    original = abi.assign_range
    results: list[int] = []
    monkeypatch.setattr(abi, "assign_range", assign)
    topics = [f"t{n}" for n in range(30)]
    group = [Member(f"m{n}", topics) for n in range(members)]
    assert len(range_assign(dict.fromkeys(topics, partitions), group)) == members
    assert len(results) == 1


def test_a_result_may_be_larger_than_expected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("eventbroker.assign._MAX_EXPECTED", 0)
    assert range_assign({"t": 1000}, [MEMBER]) == {"m": {"t": [*range(1000)]}}


def test_names_of_any_length_are_read() -> None:
    counts = {"é" * (n // 2) + "\0" * (n % 2): n + 1 for n in range(20)}
    owned = {topic: [*range(count)] for topic, count in counts.items()}
    assert range_assign(counts, [Member("m", [*counts]), Member("n", [])]) == {"m": owned, "n": {}}


def test_neighbours_may_have_similar_topics() -> None:
    topics = [["a", "b"], ["a", "b"], ["a", "c"], ["a", "cc"], ["a"], [], ["a", "b", "é"]]
    members = [Member(f"m{i}", names) for i, names in enumerate(topics)]
    assert [*range_assign({"a": 6, "b": 4, "c": 1, "cc": 1, "é": 1}, members).values()] == [
        {"a": [0], "b": [0, 1]},
        {"a": [1], "b": [2]},
        {"a": [2], "c": [0]},
        {"a": [3], "cc": [0]},
        {"a": [4]},
        {},
        {"a": [5], "b": [3], "é": [0]},
    ]


def test_subclasses_of_str_count_by_their_value() -> None:
    members = [MEMBER, Member("n", [Impostor("u")])]
    assert range_assign({"t": 1, "u": 1}, members) == {"m": {"t": [0]}, "n": {"u": [0]}}
    owned = [TopicPartitions("t", [1]), TopicPartitions(Impostor("u"), [1])]
    decoded = Assignment.decode(Assignment(0, owned).encode())
    assert [one.topic for one in decoded.partitions] == ["t", "u"]


@pytest.mark.parametrize("kind", [bytes, bytearray, memoryview, Disguise])
def test_bytes_may_have_other_types(kind: Any) -> None:
    assert Subscription.decode(kind(FULL.encode())) == FULL
    assert Subscription(0, [], kind(b"ab")) == Subscription(0, [], b"ab")


def test_a_memoryview_may_have_gaps() -> None:
    data = bytearray(2 * len(FULL.encode()))
    data[::2] = FULL.encode()
    assert Subscription.decode(memoryview(data)[::2]) == FULL


def test_subclasses_of_int_count_by_their_value() -> None:
    named = replace(
        FULL, version=Number.THREE, owned_partitions=[TopicPartitions("a", [Number(3)])]
    )
    assert named.encode() == replace(FULL, owned_partitions=[TopicPartitions("a", [3])]).encode()


def test_lists_are_copied() -> None:
    topics = ["a"]
    user_data = bytearray(b"u")
    value = Subscription(0, topics, user_data)  # type: ignore[arg-type]
    topics.append("b")
    user_data += b"v"
    assert (value.topics, value.user_data) == (("a",), b"u")


def test_any_iterable_and_any_mapping_are_accepted() -> None:
    counts = ChainMap({"t": 1}, {"u": 1})
    members = (Member(name, {"t"}) for name in "ba")  # type: ignore[arg-type]
    assert range_assign(counts, members) == {"a": {"t": [0]}, "b": {}}


def test_the_result_belongs_to_the_caller() -> None:
    range_assign({"t": 2}, [MEMBER])["m"]["t"].append(7)
    assert range_assign({"t": 2}, [MEMBER]) == {"m": {"t": [0, 1]}}


# A constructor or call, its wrong argument, the type of the error and its message.
WRONG: list[tuple[Any, Any, type[Exception], str]] = [
    (Subscription.decode, "00", TypeError, "bytes: must be bytes, not str"),
    (Assignment.decode, None, ValueError, "bytes: is null"),
    (lambda v: Subscription(0, [], v), "u", TypeError, "user_data: must be bytes, not str"),
    (lambda v: Assignment(0, [], v), "u", TypeError, "user_data: must be bytes, not str"),
    (lambda v: Subscription(0, v), "ab", TypeError, "topics: must be a list or another iterable"),
    (lambda v: Subscription(0, v), None, ValueError, "topics: is null"),
    (lambda v: Subscription(0, [], None, v), 5, TypeError, "owned_partitions: must be a list"),
    (lambda v: Assignment(0, v), {"a": 1}, TypeError, "partitions: must be a list or another"),
    (lambda v: TopicPartitions("a", v), 5, TypeError, "partitions: must be a list or another"),
    (lambda v: Member("m", v), "t", TypeError, "topics: must be a list or another iterable"),
]
# A field of a Subscription that is wrong, and the message of encode.
FIELDS: list[tuple[dict[str, Any], type[Exception], str]] = [
    ({"version": True}, TypeError, "version must be int, not bool"),
    ({"generation_id": 1.0}, TypeError, "generation_id must be int, not float"),
    ({"topics": ["a", b"a"]}, TypeError, "topics[1] must be str, not bytes"),
    ({"topics": ["a", "\ud800"]}, ValueError, "topics[1] has a lone surrogate"),
    (
        {"owned_partitions": [TopicPartitions("\ud800", [1])]},
        ValueError,
        "owned_partitions[0].topic has a lone surrogate",
    ),
    ({"rack_id": 5}, TypeError, "rack_id must be str, not int"),
    ({"owned_partitions": [("a", [1])]}, TypeError, "owned_partitions[0] must be TopicPartitions"),
]
for _value, _error, _said in (
    (2**31, ValueError, "2147483648 is outside -2147483648 through "),
    (-(2**31) - 1, ValueError, "-2147483649 is outside "),
    (True, TypeError, "must be int, not bool"),
):
    _owned = [OWNED[0], TopicPartitions("a", [0, _value])]
    _place = "owned_partitions[1].partitions[1]"
    FIELDS.append(({"owned_partitions": _owned}, _error, f"{_place} {_said}"))
FIELDS.append(({"version": 1, "generation_id": 2**31}, ValueError, "generation_id 2147483648 "))
WRONG += [
    (lambda v: replace(FULL, **v).encode(), field, error, f"subscription: {said}")
    for field, error, said in FIELDS
]
WRONG += [
    (lambda v: range_assign(v, [MEMBER]), counts, TypeError, f"partitions_by_topic: {said}")
    for counts, said in (
        ([("t", 1)], "must be Mapping, not list"),
        ({b"t": 1}, "a topic must be str, not bytes"),
        ({"t": True}, "count of topic 't' must be int, not bool"),
        ({"a:b": 1.0}, "count of topic 'a:b' must be int, not float"),
    )
]
WRONG += [
    (lambda v: range_assign({}, v), members, TypeError, f"members: {said}")
    for members, said in (
        ({"m": MEMBER}, "must be a list or another iterable, not dict"),
        ([{"id": "m", "topics": []}], "member 0 must be Member, not dict"),
        ([Member(1, [])], "id of member 0 must be str, not int"),  # type: ignore[arg-type]
        ([MEMBER, Member("m", [], b"i")], "instance_id of member 1 must be str, not bytes"),  # type: ignore[arg-type]
        ([Member("m", [7])], "topics[0] of member 0 must be str, not int"),  # type: ignore[list-item]
    )
]


@pytest.mark.parametrize(("call", "value", "error", "said"), WRONG)
def test_wrong_type_names_its_place(
    call: Any, value: Any, error: type[Exception], said: str
) -> None:
    with pytest.raises(error) as raised:
        call(value)
    assert str(raised.value).startswith(f"invalid argument: {said}")


@pytest.mark.parametrize("kind", [Subscription, Assignment])
def test_a_message_as_text_gets_a_hint(kind: Any) -> None:
    with pytest.raises(TypeError, match=r"not str; convert hexadecimal text with bytes\.fromhex"):
        kind.decode("0000 00000000 ffffffff")
