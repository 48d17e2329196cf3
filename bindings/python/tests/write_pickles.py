"""Pickles each value and exception of a release, for test_pickle.py.

Run it with that release's package in PYTHONPATH:

    python3 tests/write_pickles.py tests/testdata/COMMIT.pickle
"""

import dataclasses
import inspect
import pickle
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

import eventbroker
from eventbroker import assign

if TYPE_CHECKING:
    from collections.abc import Iterator

# The attributes that are not fields.
PROPERTIES = ("key", "headers", "time", "args", "cause")
PROPERTIES_OF_IDS = ("id", "delay", "not_before", "latest", "duplicate")


def make_plain_values() -> Iterator[object]:
    """Yield an instance of each result and exception. Its fields contain their names."""
    for name in eventbroker.__all__:
        kind = getattr(eventbroker, name)
        if isinstance(kind, type) and issubclass(kind, tuple):
            names = inspect.signature(kind).parameters
            yield kind(**{name: name for name in names if name != "json"})  # it excludes a payload
        elif isinstance(kind, type) and hasattr(kind, "_asdict"):  # a result that is no tuple
            yield kind(**{name: name for name in kind.__annotations__})
        elif isinstance(kind, type) and issubclass(kind, Exception):
            error: Any = kind("boom")
            if hasattr(error, "cause"):
                error.cause = "no_replica"
            yield error


def make_messages() -> Iterator[object]:
    """Yield an instance of each class of assign."""
    owned = assign.TopicPartitions("t", [1, 2])
    yield owned
    yield assign.Subscription(3, ["t"], b"u", [owned], 4, "rack")
    yield assign.Assignment(0, [owned])
    yield assign.Member("m", ["t"], "i")


def take_records(payload: Any, key: Any, header: Any) -> Iterator[object]:
    """Yield a record that has all attributes, a copy with another payload, and a duplicate."""
    options: Any = {"binary": isinstance(payload, bytes)}
    with eventbroker.EventBroker(1, **options) as broker:
        broker.create("t", 1)
        broker.send("t", payload, key=key, headers={"h": header}, time=1.5, id="é")
        duplicate = broker.send("t", payload, id="é")
        [record] = broker.topic("t").join("g", "m").next().records
    yield record
    yield record._replace(payload=None)
    yield duplicate


def read_attributes(value: Any) -> dict[str, object]:
    """Return what a program can read from the value, as built-in types."""
    if dataclasses.is_dataclass(value):
        return {field.name: repr(getattr(value, field.name)) for field in dataclasses.fields(value)}
    fields = value._asdict() if hasattr(value, "_asdict") else ()
    names = (*fields, *PROPERTIES, *PROPERTIES_OF_IDS)
    return {name: repr(getattr(value, name)) for name in names if hasattr(value, name)}


def main(file: str) -> None:
    """Write a list with the class name, the repr, the attributes and the pickle of each value."""
    values = [*make_plain_values(), *make_messages()]
    values += take_records("é", "key", "value")
    values += take_records(b"\xff", b"\xfe", b"\xfd")
    samples = []
    for value in values:
        data = pickle.dumps(value)  # first, because a value may keep the attributes that were read
        kind = eventbroker.Position if isinstance(value, eventbroker.Position) else type(value)
        name = f"{kind.__module__}.{kind.__qualname__}"
        samples.append((name, repr(value), read_attributes(value), data))
    Path(file).write_bytes(pickle.dumps(samples))


if __name__ == "__main__":
    main(sys.argv[1])
