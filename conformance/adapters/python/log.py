"""The log of a case: what the binding writes to its logger.

Any warning, and any exception that no caller gets, ends the adapter. A user would see them.
"""

import logging
import os
import sys
import threading
import time
import traceback
import warnings
from typing import TYPE_CHECKING, Any, NoReturn

from forms import sleep

from eventbroker._calls.broker_log import flush

if TYPE_CHECKING:
    from collections.abc import Callable

WAIT_TIMEOUT = 8  # seconds after which a wait of the adapter gives up
IN_VAIN = "the adapter has waited in vain"

entries: list[str] = []


async def wait_for(holds: Callable[[], object]) -> bool:
    """Wait until the condition holds. Return False if it takes too long."""
    end = time.monotonic() + WAIT_TIMEOUT
    while not holds():
        if time.monotonic() > end:
            return False
        await sleep(0.001)
    return True


async def require(holds: Callable[[], object]) -> None:
    """Wait until the condition holds, or fail."""
    if not await wait_for(holds):
        raise AssertionError(IN_VAIN)


async def wait_for_items(items: list[Any], count: int) -> list[Any]:
    """Wait until the list has that many items, and return all of them."""
    await wait_for(lambda: len(items) >= count)
    return items[:]


async def read(count: int) -> list[str]:
    """Return the entries so far, and wait until there are that many."""
    flush()
    return await wait_for_items(entries, count)


def clear() -> None:
    """Drop the entries of earlier cases."""
    flush()
    entries.clear()


class Collector(logging.Handler):
    """Keeps the text of each entry, without its traceback."""

    def emit(self, record: logging.LogRecord) -> None:
        """Add the entry."""
        entries.append(record.getMessage())


def abort_on_warning(message: Warning | str, *_: object, **__: object) -> NoReturn:
    """End the adapter; the signature is that of warnings.showwarning."""
    abort(message if isinstance(message, Warning) else Warning(message))


def abort(error: BaseException | None) -> NoReturn:
    """Print the error, and end the adapter from any thread, so that the case fails."""
    traceback.print_exception(error)
    os._exit(1)


logging.getLogger("eventbroker").addHandler(Collector())
warnings.simplefilter("always")
warnings.showwarning = abort_on_warning
threading.excepthook = lambda lost: abort(lost.exc_value)
sys.unraisablehook = lambda lost: abort(lost.exc_value)
