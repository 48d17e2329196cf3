"""Finds the parts of the reason for an exception, which the library joins."""

from __future__ import annotations

from ctypes import c_char

from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_REASON
from eventbroker._native.stack import find_location

from .result import describe_error

_Buffer = c_char * EVENT_MAX_REASON


def make_reason(error: BaseException, text: bytes) -> bytes:
    """Return the text of the exception with its root cause and location in the user's code."""
    chain = _list_chain(error)
    cause = describe_error(chain[-1]) if len(chain) > 1 else b""
    file = function = b""
    line = 0
    if entry := find_location(chain):
        code = entry.tb_frame.f_code
        file = code.co_filename.encode(errors="backslashreplace")
        function = code.co_name.encode(errors="backslashreplace")
        line = entry.tb_lineno or 0
    location = (file, len(file), line, function, len(function))
    buffer = _Buffer()
    size = abi.event_reason(text, len(text), cause, len(cause), *location, buffer, len(buffer))
    return buffer.raw[:size] if size >= 0 else text  # the call fails in a forked child


def _list_chain(error: BaseException) -> list[BaseException]:
    """Return the exception and its causes. The cause of a group is its first member."""
    chain: dict[int, BaseException] = {}  # by id, because an exception may define equality
    link: BaseException | None = error
    while link is not None and id(link) not in chain:
        chain[id(link)] = link
        if isinstance(link, BaseExceptionGroup):
            link = link.exceptions[0]
        elif link.__cause__ is not None or link.__suppress_context__:
            link = link.__cause__
        else:
            link = link.__context__
    return list(chain.values())
