"""Runs the adapter for Python, and records for count.sh which lines of the binding run."""

import functools
import importlib
import inspect
import os
import runpy
import sys
import threading
from importlib.machinery import ExtensionFileLoader, ModuleSpec
from pathlib import Path
from types import CodeType, FrameType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterator

PACKAGE = Path("bindings/python/src/eventbroker")
ran: set[tuple[str, int]] = set()  # file and line
calls: dict[str, int] = {}  # by the line that count.sh prints for a method without code of its own


def trace(frame: FrameType, event: str, _: object) -> Any:
    """Record a line, and follow only the functions of the binding."""
    file = frame.f_code.co_filename
    if event == "line":
        ran.add((file, frame.f_lineno))
    return trace if "/src/eventbroker/" in file else None


def find_lines(code: CodeType, name: str = "") -> Iterator[tuple[int, str]]:
    """Yield each line of code inside a function, with the name of the outermost function."""
    for inner in code.co_consts:
        if isinstance(inner, CodeType) and inner.co_name != "__annotate__":
            is_function = inner.co_flags & inspect.CO_OPTIMIZED  # the body of a class lacks it
            if inner.co_name.startswith("<generic parameters"):  # wraps a function or a class
                is_function = 0
            yield from find_lines(inner, name or (inner.co_name if is_function else ""))
    for _, _, line in code.co_lines():
        if name and line and line != code.co_firstlineno:
            yield line, name


def count_calls(kind: type, name: str) -> None:
    """Count the calls of a method that shares its code with others, as the forms for asyncio do."""
    function = vars(kind)[name]
    if not inspect.isfunction(function) or function.__code__.co_name == name:
        return
    key = f"{os.path.relpath(function.__code__.co_filename)} 0 {kind.__name__}.{name}"
    calls[key] = 0

    @functools.wraps(function)
    def counting(*arguments: Any, **options: Any) -> Any:
        calls[key] += 1
        return function(*arguments, **options)

    setattr(kind, name, counting)


def load_accelerator(folder: Path) -> None:
    """Let the binding import the accelerator with counters in place of its own."""
    name = "eventbroker._accel"
    loader = ExtensionFileLoader(name, str(folder / "_accel.abi3.so"))
    sys.modules[name] = loader.create_module(ModuleSpec(name, loader, origin=loader.path))
    loader.exec_module(sys.modules[name])


def main() -> None:
    """Answer the kit until the input ends, and then write the lines."""
    folder = Path(os.environ["REACH_FOLDER"])
    load_accelerator(folder)
    threading.settrace(trace)
    sys.settrace(trace)
    binding = importlib.import_module("eventbroker")
    public = ("EventBroker", "Topic", "Consumer", "MessageBroker", "PubSub")
    for kind in {base for name in public for base in getattr(binding, name).__mro__}:
        for name in [name for name in vars(kind) if not name.startswith("_")]:
            count_calls(kind, name)
    runpy.run_path("conformance/adapters/python", run_name="__main__")
    with (folder / f"{os.getpid()}.txt").open("w", encoding="utf-8") as out:
        for key, count in calls.items():
            print(count, key, file=out)
        for file in PACKAGE.rglob("*.py"):
            for line, name in find_lines(compile(file.read_text("utf-8"), file, "exec")):
                print(int((str(file.absolute()), line) in ran), file, line, name, file=out)


main()
