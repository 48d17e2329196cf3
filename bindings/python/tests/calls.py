"""Every call of the package, with good arguments."""

import inspect
import tempfile
from pathlib import Path
from typing import Any

from eventbroker import Consumer, EventBroker, MessageBroker, PubSub, Settlement, Topic

_folder = tempfile.TemporaryDirectory(prefix="eventbroker-")  # until the interpreter exits

GOOD: dict[str, Any] = {
    "topic": "t",
    "group": "joined",
    "member": "m",
    "name": "t",
    "payload": "x",
    "id": "x",
    "window": 1,
    "start": "oldest",
    "max_bytes": 1000,
    "partition_count": 1,
    "partition": 0,
    "offset": 0,
    "attempt": 1,
    "max_records": 1,
    "messages": [(0, "x")],
    "records": ["x"],
    "positions": [(0, 0)],
    "deliveries": [1],
    "settlement": Settlement(0, 1),
    "settlements": (),
    "reason": "x",
    "now": 0,
    "timeout": 0,
    "handler": lambda _: True,
    "path": str(Path(_folder.name, "backup")),
}
_NOT_CALLED = (
    *("at", "close", "connect", "from_handle", "subscriber"),  # they use no broker at once
    *("consume", "serve", "aserve", "wait_idle"),  # what they do goes on, and needs a group
    *("serve_batches", "aserve_batches"),
)
# These get a group of their own, so that the group of the other calls stays as it is.
_CHANGE_GROUPS = ("create_group", "delete_group", "join", "join_with", "leave")
_WANTED = (  # although they are optional
    *(("retain", "max_bytes"), ("send", "payload"), ("publish", "payload")),
    ("create", "partition_count"),
)
_NEED_A_FILE = ((EventBroker, "backup"),)


def arguments_of(kind: type) -> dict[str, dict[str, Any]]:
    """Return the arguments of each public method that is not async, without options.

    A Consumer has all of them, so that next does not wait.
    """
    methods = inspect.getmembers(kind, inspect.isroutine)
    return {
        name: {
            p.name: "g" if p.name == "group" and name in _CHANGE_GROUPS else GOOD[p.name]
            for p in inspect.signature(method).parameters.values()
            if (p.name != "self" and (p.default is p.empty or kind is Consumer))
            or (name, p.name) in _WANTED
        }
        for name, method in methods
        if name[0] != "_" and name not in _NOT_CALLED and not inspect.iscoroutinefunction(method)
    }


CALLS = [
    (kind, method, arguments)
    for kind in (EventBroker, Topic, Consumer, MessageBroker, PubSub)
    for method, arguments in arguments_of(kind).items()
    if (kind, method) not in _NEED_A_FILE
]


def make(kind: type) -> Any:
    """Return an object of the class, on whose broker the topic t exists."""
    if kind is PubSub or kind is MessageBroker:
        broker = PubSub() if kind is PubSub else MessageBroker(1)
        broker.create_topic("t")
        return broker
    events = EventBroker(2)
    events.create("t", 2)
    if kind is EventBroker:
        events.join("t", "joined", "m")
        return events
    return events.topic("t") if kind is Topic else events.topic("t").join("g", "m")
