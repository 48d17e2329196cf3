"""The names that the package offers, and its values."""

import copy
import doctest
import inspect
import pickle
import re
from typing import Any

import pytest

import eventbroker
from eventbroker import (
    BrokerRecord,
    ConsumerRecord,
    DeadLetter,
    DelayedRecord,
    Delivery,
    EventBroker,
    Failure,
    HeldRecord,
    Message,
    Position,
    Settlement,
    Status,
    Taken,
    assign,
)
from eventbroker.assign import Assignment, Member, Subscription, TopicPartitions

PUBLIC = [(eventbroker, name) for name in eventbroker.__all__]
PUBLIC += [(assign, name) for name in assign.__all__]
OWNED = TopicPartitions("t", [1, 2])
VALUES = [
    BrokerRecord("t", 1, 2, "x"),
    ConsumerRecord("t", 1, 2, "x", 3, 4),
    Failure(ConsumerRecord("t", 1, 2, "x", 3, 4), "ValueError: boom", "m", 0.5),
    DelayedRecord(ConsumerRecord("t", 1, -2, "x", 0, 0), 0.5, 1),
    Settlement(1, 2, "retry", 0.5),
    Position(1, 2),
    Delivery("t", 1, "x", 2),
    DeadLetter("t", 1, "x", 2),
    Message("t", 1, "x", 2),
    DeadLetter("t", 1, "x", 2, "ValueError: boom"),
    Status(subscribed=True, offset=1, attempts=2, lost=3, reason=""),
    OWNED,
    Subscription(3, ["t"], b"u", [OWNED], 4, "rack"),
    Assignment(0, [OWNED]),
    Member("m", ["t"], "i"),
]


@pytest.mark.parametrize(("module", "name"), PUBLIC)
def test_a_public_name_is_documented_and_names_its_module(module: Any, name: str) -> None:
    public = getattr(module, name)
    if not inspect.isclass(public):
        return
    assert public.__module__ == module.__name__
    assert public.__doc__
    for method, function in inspect.getmembers(public, callable):
        assert method.startswith("_") or inspect.getdoc(function), method


def test_the_examples_of_methods_hold() -> None:
    """Doctest skips the methods of a class that names the package as its module."""
    runner = doctest.DocTestRunner(verbose=False)
    classes = filter(inspect.isclass, (getattr(module, name) for module, name in PUBLIC))
    for public in classes:
        for method in filter(inspect.isfunction, vars(public).values()):
            for example in doctest.DocTestFinder().find(method):
                runner.run(example)
    failed, attempted = runner.summarize()
    assert attempted
    assert not failed


def test_help_lists_the_everyday_calls_and_marks_the_others() -> None:
    table = str(inspect.getdoc(EventBroker)).split("The everyday calls:")[1].split("\n\n")[1]
    everyday = set(re.findall(r"^ +(\S+)", table, re.MULTILINE))
    assert len(everyday) <= 17
    unmarked = {
        name
        for name, member in inspect.getmembers(EventBroker)
        if name[0] != "_" and not str(member.__doc__).startswith(("Low-level:", "For operators:"))
    }
    methods = everyday - {"eventbroker.run"}
    assert unmarked == methods | {f"a{name}" for name in methods - {"consume"}}


@pytest.mark.parametrize("method", ["topic", "send", "pause", "join", "publish", "__init__"])
def test_a_wrong_call_names_the_public_class(broker: EventBroker, method: str) -> None:
    with pytest.raises(TypeError, match=rf"^EventBroker\.{method}\(\) missing"):
        getattr(broker, method)()


def test_each_method_is_named_after_the_public_class() -> None:
    for name, method in inspect.getmembers(EventBroker, inspect.isfunction):
        if name[0] != "_" and method.__module__.startswith("eventbroker._event."):
            assert method.__qualname__ == f"EventBroker.{name}"


@pytest.mark.parametrize("method", ["serve", "pause", "join", "ajoin"])
def test_a_method_can_be_pickled(method: str) -> None:
    function = getattr(EventBroker, method)
    assert pickle.loads(pickle.dumps(function)) is function


@pytest.mark.parametrize(("unit", "name"), [("é", "characters"), (b"\xff", "bytes")])
def test_a_record_prints_only_the_beginning_of_its_payload(unit: Any, name: str) -> None:
    def make(payload: Any) -> list[Any]:
        found = [v._replace(payload=payload) for v in VALUES if hasattr(v, "payload")]  # type: ignore[attr-defined]
        found += [Taken([found[1]], []), Failure(found[1], "", "m", 0)]
        return [*found, HeldRecord(found[1], None)]  # type: ignore[arg-type]

    for whole, cut in zip(make(unit * 100), make(unit * 101), strict=True):
        shown = f"payload={unit * 100!r}"
        assert shown in repr(whole)
        assert repr(cut) == repr(whole).replace(shown, f"{shown}... (101 {name})")


@pytest.mark.parametrize("value", VALUES)
def test_a_value_is_immutable_and_can_be_copied(value: object) -> None:
    for twin in (eval(repr(value)), pickle.loads(pickle.dumps(value)), copy.deepcopy(value)):
        assert type(twin) is type(value)
        assert len({twin, value}) == 1
    for field in (*type(value).__annotations__, "other"):
        with pytest.raises((AttributeError, TypeError)):
            setattr(value, field, "changed")
