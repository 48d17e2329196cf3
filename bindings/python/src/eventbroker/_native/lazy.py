"""Modules that are imported at their first use, because they take longer than this package."""

from __future__ import annotations

import sys
from importlib import import_module
from typing import TYPE_CHECKING, Any

__all__ = ["annotationlib", "asyncio", "current_loop", "inspect", "json", "re"]


class _Module:
    def __init__(self, name: str) -> None:
        self._name = name

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # tools ask every global for such names
            raise AttributeError(name)
        found = getattr(import_module(self._name), name)
        setattr(self, name, found)
        return found


if TYPE_CHECKING:
    import annotationlib
    import asyncio
    import inspect
    import json
    import re
else:
    annotationlib = _Module("annotationlib")
    asyncio = _Module("asyncio")
    inspect = _Module("inspect")
    json = _Module("json")
    re = _Module("re")


def current_loop() -> asyncio.AbstractEventLoop | None:
    """Return the event loop that is running in this thread, without importing asyncio."""
    find = getattr(sys.modules.get("asyncio"), "_get_running_loop", None)
    return find() if find else None
