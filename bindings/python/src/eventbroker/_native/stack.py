"""Tells the user's frames in a traceback from the others."""

from __future__ import annotations

import sys
from types import TracebackType

_OWN = __name__.partition("._native")[0] + "."  # also if another package contains this one

# These packages call handlers, so their frames can come before a handler's.
_CALLERS = frozenset({"asyncio", "concurrent", "contextlib", "dramatiq"})

_MAX_ENTRIES = 1000  # because a traceback grows each time that the same exception is raised


def make_exc_info(
    error: BaseException | None,
) -> tuple[type[BaseException], BaseException, TracebackType | None] | None:
    """Return the exception for logging, with a copy of its traceback that lacks our frames."""
    if error is None:
        return None
    copy = None
    for entry, _ in _list_entries(error):
        copy = TracebackType(copy, entry.tb_frame, entry.tb_lasti, entry.tb_lineno or 0)
    return type(error), error, copy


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
