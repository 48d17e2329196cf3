"""The defaults that help, inspect.signature and editors show."""

import ast
import inspect
import re
import typing
from contextlib import suppress
from typing import Any

import pytest

import eventbroker


def list_calls(module: Any) -> list[Any]:
    """Return the public functions, constructors and methods."""
    found = [
        getattr(module, name) for name in (*module.__all__, *vars(module).get("_FUNCTIONS", ()))
    ]
    for kind in [*filter(inspect.isclass, found)]:
        ours = [base for base in kind.__mro__ if base.__module__.startswith("eventbroker")]
        names = {name for base in ours for name in vars(base)}
        public = [name for name in names if name[0] != "_" or name in ("__init__", "__new__")]
        found += [getattr(kind, name) for name in sorted(public)]
    return [one for one in found if inspect.isroutine(one) and callable(one)]


def find_literals(call: Any) -> dict[str, tuple[object, object]]:
    """Return the shown and the real value of each default that a reader can write down."""
    found = {}
    for name, parameter in inspect.signature(call).parameters.items():
        with suppress(SyntaxError, ValueError):
            found[name] = (ast.literal_eval(repr(parameter.default)), parameter.default)
    return found


@pytest.fixture(params=["eventbroker", "eventbroker.assign", "eventbroker.dramatiq"])
def calls(request: pytest.FixtureRequest) -> list[Any]:
    return list_calls(pytest.importorskip(request.param))


def test_writing_a_shown_default_is_the_same_as_omitting_it(calls: list[Any]) -> None:
    assert any(map(find_literals, calls))
    assert not [
        f"{call.__qualname__}({name}={shown!r})"
        for call in calls
        for name, (shown, real) in find_literals(call).items()
        if (type(shown), shown) != (type(real), real)
    ]


def test_no_shown_0_stands_for_another_number() -> None:
    calls = list_calls(eventbroker)
    text = re.sub(r"\n {8,}", " ", "\n".join(inspect.getdoc(call) or "" for call in calls))
    names = set(re.findall(r"(?m)^ {4}(\w+): .*\b0 means (?:\d|the default)", text))
    assert "max_backoff" in names
    assert not [
        f"{call.__qualname__}({name}=0)"
        for call in calls
        for name, (shown, _) in find_literals(call).items()
        if name in names and shown == 0
    ]


def test_editors_find_the_same_defaults_in_overloads() -> None:
    written = [call for call in list_calls(eventbroker) if hasattr(call, "__code__")]
    pairs = [(call, overload) for call in written for overload in typing.get_overloads(call)]
    assert pairs
    for call, overload in pairs:
        shown = find_literals(inspect.unwrap(overload))  # it may be a classmethod
        assert shown.items() <= find_literals(call).items(), call
