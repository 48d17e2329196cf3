"""The first step of closing a broker: its services finish their work (SV-41).

The library decides what that work is. But only the binding knows when the handlers of aserve cannot
run, because their event loop has ended, or is blocked by the caller. Such a service leaves its
group at once, and the others go on.
"""

from __future__ import annotations

import threading
from contextlib import contextmanager, suppress
from ctypes import byref, c_uint64
from math import inf
from time import monotonic
from typing import TYPE_CHECKING, Any

from eventbroker._calls import coroutines
from eventbroker._calls.holder import closing_on_this_thread
from eventbroker._calls.loop_guard import LoopGuard
from eventbroker._calls.poller import Poller
from eventbroker._calls.wait import SLICE, slices
from eventbroker._calls.worker import current_worker, exiting
from eventbroker._native import abi, log
from eventbroker._native.constants import EVENT_AGAIN
from eventbroker._native.error import ClosedError, ForkedError, InternalError
from eventbroker._native.ffi import check
from eventbroker._native.lazy import asyncio, current_loop

from .base_service import get_caller
from .signals import is_in_signal_handler
from .task_service import list_task_services

if TYPE_CHECKING:
    from collections.abc import Iterator

    from .task_service import TaskService

_SIGNAL_LIMIT = 5.0  # s; the interrupted code may hold a lock that a handler needs
_ENDED = (ClosedError, ForkedError, InternalError)  # then no handler can finish a record


def guard_close(broker: int) -> LoopGuard:
    """Return the guard for finish_work. It raises if that would block async handlers of serve."""
    names = ("close", "use `async with`, or await aclose()")
    return LoopGuard(*names, []) if coroutines.is_inside() else LoopGuard.of_broker(*names, broker)


def finish_work(broker: int, guard: LoopGuard) -> None:
    """Wait until the services of the broker have closed."""
    is_in_handlers_loop = coroutines.is_inside() and current_loop() is not None
    if exiting.is_set() or coroutines.is_loop_thread() or is_in_handlers_loop:
        return  # any service may need that loop
    limit = monotonic() + _SIGNAL_LIMIT
    with suppress(*_ENDED), guard.waiting():
        while True:
            awaited = _leave_stuck(broker, current_loop())
            with _waiter(broker) as waiter:
                for wait in slices(None):
                    if _is_over(waiter, min(wait, SLICE)):
                        return
                    guard.check()
                    if monotonic() > limit:  # not earlier, because the search copies all locals
                        if is_in_signal_handler():
                            return
                        limit = inf
                    if not all(service._can_run() for service in awaited):
                        break


async def afinish_work(broker: int) -> None:
    """Do the same as finish_work for asyncio."""
    with suppress(*_ENDED):
        while True:
            awaited = _leave_stuck(broker, None)
            with _waiter(broker) as waiter:
                while all(service._can_run() for service in awaited):
                    if _is_over(waiter, 0):
                        return
                    await Poller.of_running_loop().wait(waiter, SLICE / 1000)


def _leave_stuck(broker: int, blocked: asyncio.AbstractEventLoop | None) -> list[TaskService[Any]]:
    """End the services of aserve whose handlers cannot run, and return the others."""
    others = []
    for service in list_task_services(broker):
        if service._can_run() and service._loop is not blocked:
            others.append(service)
        else:
            service._shut_down(may_block=True)
    return others


@contextmanager
def _waiter(broker: int) -> Iterator[int]:
    """Yield the library's waiter, or 0 without services. The end of the block stops them."""
    task = asyncio.current_task() if current_loop() else None
    worker = current_worker()
    thread = worker.ident if worker else id(task) if task else threading.get_ident()
    waiter = c_uint64()
    try:
        with closing_on_this_thread():
            caller = get_caller()
            check(abi.event_close_waiter(broker, thread, *caller, byref(waiter)))
            yield waiter.value
    finally:
        abi.event_waiter_close(waiter)


def _is_over(waiter: int, milliseconds: int) -> bool:
    return not waiter or log.call(abi.event_waiter_wait, waiter, milliseconds) != EVENT_AGAIN
