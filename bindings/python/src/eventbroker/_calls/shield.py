"""Lets a cancelled task wait for its clean-up, also under anyio, which Starlette and FastAPI use.

asyncio cancels a task once. A cancelled scope of anyio cancels each of its waits again, so a
clean-up would not be awaited, and a loop around it would use a whole core.
"""

from __future__ import annotations

import sys
from contextlib import AbstractContextManager, nullcontext

from eventbroker._native.lazy import asyncio


def shield_after(kind: object) -> AbstractContextManager[object]:
    """Return a block that anyio does not cancel again, if kind is a type of cancellation."""
    scope = getattr(sys.modules.get("anyio"), "CancelScope", None)
    if scope is None or not (isinstance(kind, type) and issubclass(kind, asyncio.CancelledError)):
        return nullcontext()
    shielded: AbstractContextManager[object] = scope(shield=True)
    return shielded
