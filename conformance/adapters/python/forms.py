"""Chooses between the blocking forms of the binding and, with --async, its awaitable forms.

The adapter writes each step once, as a coroutine. With --async, all steps run in one event loop.
Otherwise they never suspend, and `finish` runs them on the calling thread without a loop.
"""

import asyncio
import contextvars
import sys
import threading
import time
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from typing import Any

AsyncFunction = Callable[..., Coroutine[Any, Any, Any]]

ASYNC = "--async" in sys.argv


def finish[T](coroutine: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine that never suspends, and return its result."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: T = end.value
        return result
    raise AssertionError("a blocking step has suspended")


async def invoke(target: object, name: str, /, *arguments: Any, **options: Any) -> Any:
    """Call a method, or await its twin whose name begins with `a`."""
    return await result_of(getattr(target, "a" * ASYNC + name)(*arguments, **options))


async def result_of(call: Any) -> Any:
    """Return the result of a call that has the same name in both forms."""
    return await call if ASYNC else call


def as_handler(function: AsyncFunction) -> Callable[..., Any]:
    """Return the function in the form that a service calls."""
    return function if ASYNC else lambda *arguments: finish(function(*arguments))


async def sleep(seconds: float) -> None:
    """Let other threads or tasks run."""
    await result_of((asyncio.sleep if ASYNC else time.sleep)(seconds))


def new_event() -> threading.Event | asyncio.Event:
    """Return an event; pass its `wait()` to `result_of`."""
    return asyncio.Event() if ASYNC else threading.Event()


def new_future() -> Future[Any] | asyncio.Future[Any]:
    """Return a future that the caller ends."""
    return asyncio.Future() if ASYNC else Future()


def start(coroutine: Coroutine[Any, Any, Any]) -> Callable[[], bool]:
    """Start a thread or task, and return a function that reports whether it has ended."""
    if ASYNC:  # with a copy of this context, the task would count as the calling handler
        return contextvars.Context().run(asyncio.ensure_future, coroutine).done
    thread = threading.Thread(target=finish, args=(coroutine,), daemon=True)
    thread.start()
    return lambda: not thread.is_alive()


def adapt(target: Any) -> Any:
    """Return a broker or a loop in a form that `async with` and `async for` take."""
    return target if ASYNC else Blocking(target)


class Blocking:
    """Turns `async with` into `with`, and `async for` into `for`."""

    def __init__(self, target: Any) -> None:
        """The target is a context manager, an iterable or an iterator."""
        self._target = target

    async def __aenter__(self) -> Any:
        return self._target.__enter__()

    async def __aexit__(self, *error: object) -> Any:
        return self._target.__exit__(*error)

    def __aiter__(self) -> Blocking:
        return Blocking(iter(self._target))

    async def __anext__(self) -> Any:
        try:
            return next(self._target)
        except StopIteration:
            raise StopAsyncIteration from None
