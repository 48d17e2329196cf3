"""Warns about a value that changes on its way, if a refusal would break programs."""

from functools import cache

from eventbroker._native.log import find_logger


@cache
def warn_once(text: str) -> None:
    """Log each text once. warnings.warn would raise in a program that runs with -W error."""
    find_logger().warning(text)
