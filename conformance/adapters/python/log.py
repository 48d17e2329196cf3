"""The log of a case: what the binding writes to its logger, and its warning at close."""

import logging
import re
import time
import warnings
from collections.abc import Callable
from typing import Any

from forms import sleep

PATIENCE = 8  # seconds after which a wait of the adapter gives up

entries: list[str] = []


async def wait_for(holds: Callable[[], object]) -> bool:
    """Wait until the condition holds. Return False if it takes too long."""
    end = time.monotonic() + PATIENCE
    while not holds():
        if time.monotonic() > end:
            return False
        await sleep(0.001)
    return True


async def wait_for_items(items: list[Any], count: int) -> list[Any]:
    """Wait until the list has that many items, and return all of them."""
    await wait_for(lambda: len(items) >= count)
    return items[:]


class Collector(logging.Handler):
    """Keeps the text of each entry, without its traceback."""

    def emit(self, record: logging.LogRecord) -> None:
        """Add the entry."""
        entries.append(record.getMessage())


def keep_warning(message: Warning | str, *_: object, **__: object) -> None:
    """Add the entry that the warning of PubSub.close has in parentheses."""
    entries.extend(re.findall(r"^closed before handlers got all messages \((.*)\)", str(message)))


logging.getLogger("eventbroker").addHandler(Collector())
warnings.simplefilter("always", RuntimeWarning)
warnings.showwarning = keep_warning
