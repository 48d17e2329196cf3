"""What a handler returns or raises: unfinished work, warnings, and exceptions as text."""

from __future__ import annotations

import sys
import warnings
from functools import partial
from types import AsyncGeneratorType, CodeType, CoroutineType, GeneratorType, coroutine
from typing import TYPE_CHECKING, Any

from eventbroker._native.error import report
from eventbroker._native.lazy import asyncio, inspect

from . import coroutines

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Coroutine, Generator
    from contextvars import Context

    from .coroutines import Admit, Follow

_MAX_REASON = 1024  # bytes that the library keeps, so no more characters are needed

_warned: set[object] = set()  # handlers, each with the text of its warning


@coroutine
def call_in_task(
    context: Context, on_wait: Callable[[], object], function: Callable[..., object], *given: object
) -> Generator[Any, Any, object]:
    """Call a handler of aserve, and await the work that it returns, all in the context.

    A task has a context of its own, too, but costs more than a record. on_wait is called before
    each wait. The last work gives the result.

    Raises:
        TypeError: the handler has returned a generator.
    """
    result: Any = context.run(function, *given)
    while result is not None:
        work = result if type(result) is CoroutineType else _find_work(result)
        if work is None:
            break
        step: Callable[[Any], object] = work.send
        sent = None
        while True:
            try:
                awaited = context.run(step, sent)
            except StopIteration as done:
                result = done.value
                break
            finally:
                sent = None  # an exception would form a cycle with its traceback
            on_wait()
            try:
                step = work.send
                sent = yield awaited
            except BaseException as error:
                step = work.throw
                sent = error
    return result


def _find_work(result: Any) -> Coroutine[Any, Any, object] | None:
    if _is_future_of_thread(result):
        return _await(asyncio.wrap_future(result))
    if inspect.isawaitable(result):
        return _await(result)
    if isinstance(result, GeneratorType | AsyncGeneratorType):
        raise TypeError("the handler returned a generator, whose body has not run")
    return None


async def _await(work: Awaitable[object]) -> object:
    result = await work
    if asyncio.isfuture(work) or _name_failure(result):
        return result
    return None  # pools and clients return themselves


def finish_in_thread(
    handler: object, result: object, admit: Admit, follow: Follow | None = None
) -> object:
    """Return the awaited result of a handler of serve, and warn if it is unfinished work."""
    if inspect.isawaitable(result):
        result = coroutines.run(result, admit, follow)
    if work := _name_work(result):
        text = f"returned {work}, but serve does not wait for it, and counts the call as a success"
        _warn_without_raising(handler, f"{text}: finish the work in the handler")
    return result


def warn_of_failure(handler: object, result: object, record: object) -> None:
    """Warn if the result means a failure, although the record will be acknowledged (SV-34)."""
    if (failure := _name_failure(result)) and not hasattr(record, "_is_gone"):
        text = f"returned {failure}, which does not fail its record"
        hint = "to fail, raise an exception, or call record.retry() or record.reject()"
        _warn_without_raising(handler, f"{text}: {hint}")


def _name_failure(result: object) -> str:
    """Return what kind of failure the result is, or ""."""
    if result is False:
        return "False"
    kind: Any = result if issubclass(type(result), type) else type(result)
    return "an exception" if issubclass(kind, BaseException) else ""


def _warn_without_raising(handler: object, text: str) -> None:
    try:
        warn_about(handler, text)
    except Exception as error:  # for example, the user has turned warnings into exceptions
        report(error)


def _name_work(result: object) -> str:
    """Return what kind of unfinished work the result is, or ""."""
    if isinstance(result, GeneratorType | AsyncGeneratorType):
        return "a generator"
    if _is_future_of_thread(result):
        return "a future"
    return "an awaitable" if inspect.isawaitable(result) else ""


def _is_future_of_thread(result: object) -> bool:
    return isinstance(result, getattr(sys.modules.get("concurrent.futures"), "Future", ()))


def describe_error(error: BaseException) -> bytes:
    """Return the exception as text, for example "ValueError: boom"."""
    name = type(error).__qualname__
    try:
        message = str(error)[:_MAX_REASON]
        text = f"{name}: {message}" if message else name
    except Exception as broken:
        text = f"{name}: <its text raised {type(broken).__qualname__}>"
    return text.encode(errors="replace")


def warn_about(handler: Any, text: str) -> None:
    """Warn once for each function and text, at its definition, because no caller is the user's."""
    while isinstance(handler, partial):
        handler = handler.func
    code = getattr(handler, "__code__", None) or getattr(type(handler).__call__, "__code__", None)
    if type(code) is not CodeType:  # a mock has any attribute
        code = None
    name = getattr(handler, "__qualname__", type(handler).__qualname__)
    file, line = (code.co_filename, code.co_firstlineno) if code else ("eventbroker", 0)
    key = (file, code, name, text)  # functions with the same decorator differ only in their names
    if key in _warned:
        return
    _warned.add(key)
    warnings.warn_explicit(f"the handler {name} {text}", RuntimeWarning, file, line)
