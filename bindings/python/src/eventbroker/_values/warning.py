"""Warns about a value that changes on its way, if a refusal would break programs."""

from functools import cache

from eventbroker._native import log
from eventbroker._native.constants import LOG_WARNING


@cache
def warn_once(text: str) -> None:
    """Log each text once. warnings.warn would raise in a program that runs with -W error."""
    log.write(LOG_WARNING, text.encode(errors="backslashreplace"))
