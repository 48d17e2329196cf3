"""Prints the public names of the module in its argument: a name, a tab and a fact in each line.

A later version may add lines. If it loses a line, it breaks a program.
"""

import importlib
import inspect
import re
import sys
from collections.abc import Callable, Iterator
from types import ModuleType

import eventbroker

Facts = Iterator[tuple[str, str]]

# Programs do not notice whether a class has these methods of its own.
HOOKS = {"__del__", "__post_init__", "__repr__", "__getnewargs__", "__annotate_func__"}


def describe(name: str, value: object) -> Facts:
    """Yield the facts about a value and its members."""
    if isinstance(value, ModuleType):
        yield name, "module"
        for member in value.__all__:
            yield f"{name}.{member}", "comes with import *"
        for member in (*value.__all__, *getattr(value, "_FUNCTIONS", ())):
            yield from describe(f"{name}.{member}", getattr(value, member))
    elif isinstance(value, type):
        yield from describe_class(name, value)
    elif inspect.isroutine(value) and callable(value):  # a cached_property is only the former
        yield from describe_function(name, value)
    else:
        yield name, "attribute"
        if name.rpartition(".")[2].isupper():
            yield name, f"constant {value!r}"


def describe_class(name: str, kind: type) -> Facts:
    """Yield the base classes, the fields and the members, also the inherited ones."""
    yield name, "class"
    if name == f"{kind.__module__}.{kind.__qualname__}":
        yield name, "is pickled under this name"
    if hasattr(kind, "_fields"):  # programs unpack a named tuple, so a new field breaks them
        yield name, f"has exactly the fields {kind._fields}"
    for base in kind.__mro__[1:]:
        has_public_name = base.__name__ in eventbroker.__all__
        is_public = has_public_name and getattr(eventbroker, base.__name__) is base  # no namesake
        if base.__module__ == "builtins" or is_public:
            yield name, f"derives from {base.__name__}"
    for base in kind.__mro__:
        if not base.__module__.startswith("eventbroker"):
            continue
        for member in [*vars(base), *inspect.get_annotations(base)]:
            value = getattr(kind, member, None)
            special = member.endswith("__") and inspect.isfunction(value)
            if not member.startswith("_") or (special and member not in HOOKS):
                yield from describe(f"{name}.{member}", value)


def describe_function(name: str, function: Callable[..., object]) -> Facts:
    """Yield the ways to call a function, and the defaults."""
    yield name, "async function" if inspect.iscoroutinefunction(function) else "function"
    if name.endswith("__") and not name.endswith(("__init__", "__new__")):
        return  # Python decides about the arguments
    declared = inspect.signature(function).parameters.values()
    parameters = [p for p in declared if p.name not in ("self", "cls", "_cls")]
    named = [p for p in parameters if p.kind not in (p.VAR_POSITIONAL, p.VAR_KEYWORD)]
    for count in range(sum(p.default is p.empty for p in named), len(named) + 1):
        yield name, f"takes {count} arguments"
    for position, p in enumerate(parameters):
        parameter = f"{name}({position if p.kind is p.POSITIONAL_ONLY else p.name})"
        if p.kind in (p.POSITIONAL_ONLY, p.POSITIONAL_OR_KEYWORD):
            yield parameter, f"position {position}"
        if p.kind in (p.KEYWORD_ONLY, p.POSITIONAL_OR_KEYWORD):
            yield parameter, "keyword"
        if p.default is not p.empty:
            yield parameter, "default " + describe_default(p.default)


def describe_default(value: object) -> str:
    """Return what help shows of a default, and the value that it hides."""
    if repr(value) == "<omitted>":
        return f"<omitted> {str(value)!r}" if isinstance(value, str) else f"<omitted> {value}"
    return re.sub(" at 0x[0-9a-f]+", "", repr(value))


if __name__ == "__main__":
    for line in describe(sys.argv[1], importlib.import_module(sys.argv[1])):
        sys.stdout.write("\t".join(line) + "\n")
