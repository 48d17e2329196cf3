"""Prepares tracebacks for the log, and tells the user's frames from the others."""

from __future__ import annotations

import sys
from functools import partial
from types import TracebackType
from typing import Any

_OWN = __name__.partition("._native")[0] + "."  # also if another package contains this one

# These packages call handlers, so their frames can come before a handler's.
_CALLERS = frozenset({"asyncio", "concurrent", "contextlib", "dramatiq"})

_MAX_ENTRIES = 1000  # because a traceback grows each time that the same exception is raised
_MAX_TEXT = 2000  # characters of an exception's text and notes in a traceback


def make_exc_info(
    error: BaseException,
) -> tuple[type[BaseException], BaseException, TracebackType | None]:
    """Return the exception for logging, with a copy of its traceback that lacks our frames."""
    copy = None
    for entry, _ in _list_entries(error):
        copy = TracebackType(copy, entry.tb_frame, entry.tb_lasti, entry.tb_lineno or 0)
    return type(error), error, copy


def format_safely(error: BaseException, entries: TracebackType | None) -> str | None:
    """Return the traceback with the text of each exception on one line, escaped and cut.

    Such a text often has a part of a payload, which must not forge a line of the log. Return None
    if the usual traceback is the same, so that the program's formatter keeps its own form.
    """
    from traceback import TracebackException  # noqa: PLC0415 - logging has imported it

    whole = TracebackException(type(error), error, entries, lookup_lines=False, compact=True)
    is_changed = False
    parts: list[Any] = [whole]
    while parts:
        part = parts.pop()
        text = "".join(part.format_exception_only()).removesuffix("\n")
        safe = _escape(text)
        is_changed = is_changed or safe != text
        part.format_exception_only = partial(_make_lines, safe)  # format calls it for each part
        members = getattr(part, "exceptions", None) or ()  # of a group
        parts += filter(None, (part.__cause__, part.__context__, *members))
    return "".join(whole.format()).removesuffix("\n") if is_changed else None


def _make_lines(text: str, **_: object) -> list[str]:
    return [text + "\n"]


def _escape(text: str) -> str:
    escaped = "".join(c if c.isprintable() else repr(c)[1:-1] for c in text[:_MAX_TEXT])
    return escaped + "..." if len(text) > _MAX_TEXT else escaped


def find_location(chain: list[BaseException]) -> TracebackType | None:
    """Return the innermost entry in the user's code, for an exception and its causes.

    If all code is installed or standard, the user's code is the package of the handler.
    """
    others = []
    for error in reversed(chain):
        for entry, package in _list_entries(error):
            if not _is_library(entry.tb_frame.f_code.co_filename, package):
                return entry
            if package not in _CALLERS:
                others.append((entry, package))
    return next((entry for entry, package in others if package == others[-1][1]), None)


def _list_entries(error: BaseException) -> list[tuple[TracebackType, str]]:
    """Return the entries that are not ours, innermost first, each with its top-level package."""
    entries: list[tuple[TracebackType, str]] = []
    entry = error.__traceback__
    while entry is not None and len(entries) < _MAX_ENTRIES:
        module = str(entry.tb_frame.f_globals.get("__name__"))
        if not module.startswith(_OWN):
            entries.append((entry, module.partition(".")[0]))
        entry = entry.tb_next
    return entries[::-1]


def _is_library(file: str, package: str) -> bool:
    return (
        package in sys.stdlib_module_names
        or "site-packages" in file
        or "dist-packages" in file
        or file == "<string>"  # generated code, such as the methods of a dataclass
    )
