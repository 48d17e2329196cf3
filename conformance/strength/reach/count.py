"""Runs the adapter for Python, and counts the calls of the binding's public methods for count.sh.

It wraps the methods, because most forms for asyncio share their code, so that a profiler cannot
tell them apart.
"""

import functools
import inspect
import os
import runpy
from pathlib import Path
from typing import Any

from eventbroker import Consumer, EventBroker, MessageBroker, PubSub, Topic, assign

calls: dict[str, int] = {}


def count_calls(owner: Any, name: str) -> None:
    """Replace a function or a method with one that also counts its calls."""
    found = inspect.getattr_static(owner, name)
    is_static = isinstance(found, classmethod | staticmethod)
    function = found.__func__ if is_static else found
    if not inspect.isfunction(function):
        return
    key = f"{owner.__name__.rpartition('.')[2]}.{name}()"
    calls[key] = 0

    @functools.wraps(function)
    def counting(*arguments: Any, **options: Any) -> Any:
        calls[key] += 1
        return function(*arguments, **options)

    setattr(owner, name, type(found)(counting) if is_static else counting)


def main() -> None:
    """Answer the kit until the input ends, and then write the counts."""
    classes = (EventBroker, Topic, Consumer, MessageBroker, PubSub)
    for owner in (*classes, assign.Subscription, assign.Assignment):
        for name in dir(owner):
            if not name.startswith("_"):
                count_calls(owner, name)
    count_calls(assign, "range_assign")
    runpy.run_path("conformance/adapters/python", run_name="__main__")
    lines = [f"{count} {key}\n" for key, count in calls.items()]
    Path(os.environ["REACH_FOLDER"], f"{os.getpid()}.txt").write_text("".join(lines), "utf-8")


main()
