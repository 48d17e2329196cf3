"""AsyncService: the service that aserve returns."""

from __future__ import annotations

import warnings
from typing import TYPE_CHECKING, Any, NoReturn, Self

from eventbroker._calls.poller import Poller
from eventbroker._calls.shield import shield_after
from eventbroker._native.constants import (
    EVENT_UNTIL_CLOSED,
    EVENT_UNTIL_DRAINED,
    EVENT_UNTIL_ENDED,
    EVENT_UNTIL_IDLE,
    EVENT_UNTIL_STOPPED,
)
from eventbroker._native.error import TimedOutError
from eventbroker._native.lazy import asyncio
from eventbroker._values.argument import Duration, check_timeout
from eventbroker._values.payload import Payload

from .base_service import get_caller
from .task_service import TaskService

if TYPE_CHECKING:
    from collections.abc import Generator

    from .held_record import HeldRecord


class AsyncService(TaskService[Payload]):
    """Tasks that call a handler with the records of a topic, from aserve or aserve_batches.

    Pass it to eventbroker.arun, start it with `async with`, or await it. It runs until you stop
    it, or close the broker. The end of the `async with` calls aclose, or stop if an exception
    leaves the block. If that block is cancelled, so are the handlers; their records are released,
    as by HeldRecord.release().

    >>> import asyncio
    >>> from eventbroker import EventBroker
    >>> async def bill(record):
    ...     print(record.payload)
    >>> async def main():
    ...     async with await EventBroker.aat("memory:") as broker:
    ...         await broker.acreate("orders")
    ...         async with broker.aserve("orders", "billing", bill):
    ...             await broker.asend("orders", "a")
    >>> asyncio.run(main())
    a
    """

    async def stop(self, timeout: Duration | None = None) -> list[HeldRecord[Payload]]:
        """Take no more records, let the running handlers finish, and leave the group.

        The records that wait remain in the group; see drain. You can call it more than once. In a
        handler of the service it does not wait; the service leaves the group when its last handler
        has finished. If you cancel it, the service still stops.

        Args:
            timeout: how long to wait for the handlers, and for a cluster that does not answer, up
                to a day. None means without limit for the handlers, and a few seconds for the
                cluster.

        Returns:
            The records whose handlers did not finish in time. These handlers are cancelled. Other
            members of the group get the records again, as after HeldRecord.release().

        Raises:
            ValueError: timeout is out of range.
            TypeError: timeout is neither a number of seconds nor a timedelta.
            RuntimeError: the service was not started, or its event loop is not running.
        """
        return await self._wait(EVENT_UNTIL_STOPPED, timeout)

    async def drain(self, timeout: Duration | None = None) -> None:
        """Wait until the group has settled every record, and then stop. See Service.drain."""
        try:
            await self._wait(EVENT_UNTIL_DRAINED, timeout)
        except TimedOutError:
            if get_caller() == (0, 0):
                await self._join_tasks(check_timeout(timeout))
            raise

    async def aclose(self) -> None:
        """Finish the work that would otherwise be lost, and then stop. See Service.close."""
        await self._wait(EVENT_UNTIL_CLOSED, None)

    async def wait(self, timeout: Duration | None = None) -> None:
        """Wait until the service has ended, and its handlers have finished. See Service.wait."""
        await self._wait(EVENT_UNTIL_ENDED, timeout)

    async def wait_idle(self, timeout: Duration | None = 10.0) -> None:
        """Wait until the group has settled every record, or raise the first failure of a handler.

        See Service.wait_idle.
        """
        await self._wait(EVENT_UNTIL_IDLE, timeout)

    def __await__(self) -> Generator[Any, None, Self]:
        return self.__aenter__().__await__()

    async def __aenter__(self) -> Self:
        if not self.running:  # otherwise it is `async with await broker.aserve(...)`
            if not self._is_new:
                raise RuntimeError("a service starts only once: call aserve again")
            self._is_new = False
            Poller.of_running_loop()  # may fail, so it comes before the join
            await self._member.ajoin()
            self._start_tasks()
        return self

    async def __aexit__(self, kind: type[BaseException] | None, *_: object) -> None:
        if kind is GeneratorExit:  # which may forbid awaiting
            self._abort()
            return
        if kind is not None and not issubclass(kind, Exception):
            self._abort()
        stop = asyncio.create_task(self.aclose() if kind is None else self.stop())
        cancelled = None
        while not stop.done():  # like a TaskGroup, because the handlers may use the caller's pools
            try:
                with shield_after(type(cancelled)):
                    await asyncio.wait([stop])
            except asyncio.CancelledError as error:
                cancelled = error
                self._abort()
        stop.result()
        if cancelled is not None:
            raise cancelled

    if not TYPE_CHECKING:  # type checkers report a `with` themselves

        def __enter__(self) -> NoReturn:
            self._is_new = False
            raise TypeError("aserve needs `async with`; outside asyncio, use serve")

        def __exit__(self, *_: object) -> None: ...

    def __del__(self) -> None:
        if self._is_new:
            text = f"{self!r} was never started: use `async with`, or await it"
            warnings.warn(text, RuntimeWarning, stacklevel=2)

    async def _wait(self, until: int, timeout: Duration | None) -> list[HeldRecord[Payload]]:
        is_end = until in (EVENT_UNTIL_STOPPED, EVENT_UNTIL_CLOSED, EVENT_UNTIL_ENDED)
        if is_end and self._supervisor is not None and self._loop.is_closed():
            self._shut_down()
        else:
            self._check_loop()
        caller = get_caller()
        late = await self._await(until, timeout, caller)
        if until != EVENT_UNTIL_IDLE and caller == (0, 0) and not late:
            await self._join_tasks(check_timeout(timeout))
        return late

    def _check_loop(self) -> None:
        """Raise RuntimeError if the service has no tasks that can run."""
        if self._supervisor is None:
            raise RuntimeError("the service was not started: use `async with`, or await it")
        if not self._loop.is_running():
            raise RuntimeError(
                "the service belongs to another event loop, which is not running: start it in this "
                "loop; in pytest, give the fixture and the test the same loop scope"
            )
