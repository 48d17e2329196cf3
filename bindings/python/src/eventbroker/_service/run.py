"""run and arun. The library decides when a run ends, and which failure it has."""

from __future__ import annotations

import time
from collections.abc import Coroutine, Generator
from contextlib import AsyncExitStack, suppress
from ctypes import byref, c_uint64
from math import inf
from typing import TYPE_CHECKING, Any

from eventbroker._calls import coroutines
from eventbroker._calls.loop_guard import LoopGuard
from eventbroker._calls.poller import Poller
from eventbroker._calls.sleep import sleep_until_ready
from eventbroker._calls.wait import SLICE, repeat
from eventbroker._native import abi, log
from eventbroker._native.constants import EVENT_AGAIN, LOG_WARNING
from eventbroker._native.ffi import check
from eventbroker._native.lazy import asyncio
from eventbroker._values.argument import type_error

from . import signals
from .async_service import AsyncService
from .base_service import get_caller
from .records import Batches, Records
from .service import Service

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .base_service import BaseService

# Python misses a signal that comes just before an event loop falls asleep, until the loop wakes.
_LONGEST_SLEEP = 1.0  # s


def run(*services: Service[Any]) -> None:
    """Wait for Ctrl-C or SIGTERM, until a service fails, or until all have ended. Then stop all.

        eventbroker.run(broker.serve("orders", "billing", bill, workers=8))

    All services stop taking records at once, their running handlers finish, and they leave their
    groups. The records that wait remain there. The services may belong to several brokers.

    run takes the signals only from its call on, so call it directly after serve.

    After a signal, run returns normally. It ignores further signals for a second, because
    launchers such as uv make one signal arrive twice. For the same reason, it returns no sooner
    than 0.3 s after the signal. A later signal does what it would have done without run, so a
    later Ctrl-C raises KeyboardInterrupt without waiting for the handlers. run restores the earlier
    signal handlers, and an ignored signal stays ignored. On Windows, it also takes Ctrl-Break.

    Only the main thread gets signals. In another thread or greenlet, run logs a warning, and just
    waits for the services. In handlers, prefer subprocess to os.system, which ignores Ctrl-C.

    If services have failed, it raises the reason of the first, like Service.wait. An exception
    in a handler is only a failed attempt, and does not end the run.

    Raises:
        TypeError: an argument is not from serve.
        ValueError: there is no service, or the topic, group or member of a service was removed.
        TimedOutError: too many handlers hang, or the caller is a handler that would wait for
            itself. In the second case, no service has stopped.
        RuntimeError: async handlers run in the caller's event loop; await arun.
    """
    _check_services("run", services, (Service,))
    caller = get_caller()
    is_inside = coroutines.is_inside()  # then it would block the event loop of async handlers
    if services and is_inside:
        caller = (services[0]._handle, 0)
    guard = LoopGuard("run", "await arun()", [] if is_inside else services)
    waiter = _Waiter(services)
    try:
        signals.listen(waiter.on_signal)
        waiter.begin(caller)
        with guard.waiting():
            repeat(waiter.wait, SLICE, guard.check if guard.is_in_loop else waiter.sleep)
        if linger := signals.get_linger(waiter.on_signal):
            time.sleep(linger)
        waiter.close()
    except BaseException:  # not finally: an earlier handler may raise in the middle of close
        waiter.close()
        raise
    waiter.raise_failure()


async def arun(*services: AsyncService[Any] | Service[Any]) -> None:
    """Do the same as run for asyncio. It starts the services of aserve that are new.

        await eventbroker.arun(broker.aserve("orders", "billing", bill, workers=20))

    If it is cancelled, the services stop, too. As at the end of `async with`, it then cancels the
    handlers of aserve and waits for them, and their records are released. A later Ctrl-C under
    asyncio.run is such a cancellation. If a service cannot start, arun stops those that it has
    started. A callback from the event loop's add_signal_handler still gets every signal. Add it
    before arun begins; otherwise it takes the signal away, and arun logs a warning.
    """
    _check_services("arun", services, (AsyncService, Service))
    in_tasks = [service for service in services if isinstance(service, AsyncService)]
    new = [service for service in in_tasks if service._is_new]
    poller = Poller.of_running_loop()
    waiter = _Waiter(services, asyncio.get_running_loop())
    try:
        signals.listen(waiter.on_signal)  # first, because a cluster may take long to join
        for service in in_tasks:
            if service._is_new:
                await service
            service._check_loop()
        waiter.begin(get_caller())
        while waiter.wait(0) == EVENT_AGAIN:
            await poller.wait(waiter.handle.value, inf)
        if linger := signals.get_linger(waiter.on_signal):
            await asyncio.sleep(linger)
        waiter.close()
    except BaseException as error:
        waiter.close()
        was_refused = isinstance(error, Exception) and not waiter.handle
        await _abandon(new if was_refused else services, error)
        raise
    for service in in_tasks:
        await service._join_tasks(None)
    waiter.raise_failure()


class _Waiter:
    """The library's waiter for one run, and the signal that it has yet to learn of."""

    def __init__(
        self, services: Sequence[BaseService[Any]], loop: asyncio.AbstractEventLoop | None = None
    ) -> None:
        self.handle = c_uint64()  # 0 until begin
        self._services = services
        self._loop = loop
        self._timer: asyncio.TimerHandle | None = None
        self._has_signal = False
        self._warnings: set[str] = set()  # that are logged
        self._failure: Exception | None = None

    def on_signal(self) -> None:
        """Set the flag and wake the event loop. A signal handler calls this."""
        self._has_signal = True
        if self._loop is not None:
            # Now, because a handler may block the event loop until the process is killed. The
            # library holds no lock that this call needs while Python's code runs.
            self._stop_after_signal()
            with suppress(RuntimeError):  # the loop is closed
                self._loop.call_soon_threadsafe(self._stop_after_signal)

    def begin(self, caller: tuple[int, int]) -> None:
        handles = (c_uint64 * len(self._services))(*(one._handle for one in self._services))
        check(abi.event_run_waiter(handles, len(handles), *caller, byref(self.handle)))
        self._tick()

    def wait(self, milliseconds: int) -> int:
        """Return EVENT_AGAIN if the run goes on after this time. Keep its failure for later."""
        self._stop_after_signal()
        self._check_signals()
        try:
            result = log.call(abi.event_waiter_wait, self.handle, milliseconds)
            if result != EVENT_AGAIN and (failed := abi.event_waiter_failed(self.handle)) >= 0:
                self._services[failed]._raise_failure(result)
        except Exception as error:
            if abi.event_waiter_failed(self.handle) < 0:  # such as from another signal's handler
                raise
            self._failure = error
            return 0
        return result

    def sleep(self) -> None:
        """Sleep until wait has something to do."""
        sleep_until_ready(self.handle.value, inf, self._is_due)

    def raise_failure(self) -> None:
        if self._failure is not None:
            raise self._failure

    def close(self) -> None:
        """Stop the services if the run has begun, and restore the signal handlers."""
        if self._timer is not None:
            self._timer.cancel()
        abi.event_waiter_stop(self.handle)
        abi.event_waiter_close(self.handle)
        signals.forget(self.on_signal)

    def _tick(self) -> None:
        """Wake the event loop regularly until close, without a call of the library."""
        if self._loop is not None:
            self._timer = self._loop.call_later(_LONGEST_SLEEP, self._tick)
            self._check_signals()

    def _is_due(self) -> bool:
        return self._has_signal or signals.awaits_repeats(self.on_signal)

    def _check_signals(self) -> None:
        signals.expire(self.on_signal)
        for warning in signals.list_warnings(self.on_signal):
            if warning not in self._warnings:
                self._warnings.add(warning)
                log.write(LOG_WARNING, warning.encode())

    def _stop_after_signal(self) -> None:
        if self._has_signal and self.handle:
            self._has_signal = False
            abi.event_waiter_stop(self.handle)


async def _abandon(services: Sequence[BaseService[Any]], error: BaseException) -> None:
    """Stop all services at once, and end those of aserve as if the error left `async with`."""
    blocks = AsyncExitStack()
    for service in services:
        abi.event_service_stop(service._handle)
        if isinstance(service, AsyncService):
            service._is_new = False  # so that it does not warn of a missing start
            if service._supervisor is not None:
                if not isinstance(error, Exception):
                    service._abort()  # now, because its turn comes only when the others have ended
                blocks.push_async_exit(service)
    await blocks.__aexit__(type(error), error, error.__traceback__)


def _check_services(function: str, services: Sequence[object], kinds: tuple[type, ...]) -> None:
    for index, given in enumerate(services):
        if not issubclass(type(given), kinds):
            wanted = " or ".join(kind.__name__ for kind in kinds)
            raise type_error(f"services: item {index}", given, wanted, _find_hint(function, given))


def _find_hint(function: str, given: object) -> str:
    serve = "aserve" if function == "arun" else "serve"
    if isinstance(given, AsyncService):
        return "write await arun(...), or use serve instead of aserve"
    if isinstance(given, (list, tuple, set, Generator)):
        return f"unpack it, as in {function}(*services)"
    if isinstance(given, (Records, Batches)):
        return f"use {serve} instead of consume, or end the loop with records.stop()"
    if isinstance(given, Coroutine):
        return "await it, or pass it to asyncio.run"
    return f"pass the result of broker.{serve}(topic, group, handler)"
