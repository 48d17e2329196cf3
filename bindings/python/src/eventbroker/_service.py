"""Service: threads that call a handler with the records of a topic."""

from __future__ import annotations

import inspect
import os
import threading
import time
from typing import TYPE_CHECKING, Any, TypeAlias

from . import _coroutines, _worker
from ._argument import check_handler, check_int
from ._error import ClosedError, TimedOutError, report
from ._member import logger
from ._payload import Generic, Payload
from ._wait import find_end

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import TracebackType

    from typing_extensions import Self

    from ._consumer_record import Settlement
    from ._held_record import HeldRecord
    from ._member import Member

RecordHandler: TypeAlias = "Callable[[HeldRecord[Payload]], object]"
OnPartitions: TypeAlias = "Callable[[list[int]], object]"

MAX_WORKERS = 1024
_SLICE = 0.02  # s: how soon wait_idle notices an error
_CLUSTER_SLICE = 0.25  # s: longer, because each slice costs entries in the log
_PAUSE = 0.002  # s

_stopping: set[threading.Thread] = set()  # the threads that are waiting in Service.stop


class Service(Generic[Payload]):
    """Threads that call a handler with the records of a topic, returned by EventBroker.serve.

    The service runs until you call stop, or close the broker. As a context manager it stops at
    the end of the `with`, when all running handlers have finished.

    >>> from eventbroker import EventBroker
    >>> with EventBroker(10) as broker:
    ...     broker.create("orders", 1)
    ...     with broker.serve("orders", "billing", lambda record: print(record.payload)) as service:
    ...         offset = broker.publish("orders", 0, "a")
    ...         service.wait_idle()
    True
    a
    """

    def __init__(
        self,
        member: Member,
        handler: RecordHandler[Payload],
        workers: int,
        on_assigned: OnPartitions | None,
        on_revoked: OnPartitions | None,
    ) -> None:
        """Join the group and start the threads."""
        self._member = member
        self._handler = check_handler("handler", handler)
        self._process = os.getpid()
        self._error: BaseException | None = None  # the first since the last wait_idle
        count = check_int("workers", workers, 1, MAX_WORKERS)
        threads: list[threading.Thread] = [_Worker(self._work) for _ in range(count)]
        # The threads that have not ended, and the last record of each.
        self._held: dict[threading.Thread, HeldRecord[Payload] | None] = dict.fromkeys(threads)
        self._watcher: threading.Thread | None = None
        if on_assigned is not None or on_revoked is not None:
            for name, function in (("on_assigned", on_assigned), ("on_revoked", on_revoked)):
                if function is not None:
                    check_handler(name, function)
            self._watcher = _Worker(lambda: self._watch(on_assigned, on_revoked))
            threads.append(self._watcher)
        member.join()
        _worker.services.add(self)
        try:
            for thread in threads:
                thread.start()
        except BaseException:
            self._leave()  # ends the threads that have started
            raise

    def stop(self, timeout: float | None = None) -> list[HeldRecord[Payload]]:
        """Take no more records, let the running handlers finish, and leave the group.

        The records that wait remain in the group; see drain.

        You can call it from any thread, from a signal handler, and more than once. In a handler
        it does not wait for that handler, and in one that is `async def` it does not wait at
        all; then the service leaves the group when its last handler has finished. In a forked
        child it does nothing.

        Args:
            timeout: how many seconds to wait for the handlers, and for a cluster that does not
                answer, up to 86,400. None means without limit for the handlers, and a few
                seconds for the cluster.

        Returns:
            The records whose handlers did not finish in time. Other members of the group get
            them again, and no failed attempt counts.

        Raises:
            ValueError: timeout is out of range.
            TypeError: timeout is not a float.
        """
        end = find_end(timeout)
        if os.getpid() != self._process:
            return []
        self._member.stop()
        if _coroutines.inside.get():  # waiting would stop the event loop of the handlers
            return []
        late = self._wait_for_handlers(end)
        if not self._held:
            self._leave()
            while (
                self._watcher not in (None, threading.current_thread()) and time.monotonic() < end
            ):
                time.sleep(_PAUSE)
        if timeout is not None:
            self._member.flush(end)
        return late

    def drain(self, timeout: float | None = None) -> list[HeldRecord[Payload]]:
        """Wait until the group has settled every record of the topic, and then stop.

        Use it at the end of a program, because the records that still wait would be lost with
        the process. Stop publishing first. If the time is over before, it logs how many records
        are left. In a handler it only stops. On a cluster, use stop: the records remain, and other
        processes may go on publishing.

        The argument, the result and the errors are those of stop.
        """
        end = find_end(timeout)
        inside = isinstance(threading.current_thread(), _Worker) or _coroutines.inside.get()
        if not inside and os.getpid() == self._process:
            try:
                self._member.wait_idle(timeout)
            except (ClosedError, TimedOutError, ValueError) as error:
                logger.warning("%r stops before its group is idle: %s", self, error)
        return self.stop(None if timeout is None else max(0.0, end - time.monotonic()))

    def wait_idle(self, timeout: float | None = 10.0) -> None:
        """Wait until the group has settled every record of the topic.

        If a handler has failed since the last call, this raises its exception at once. So a
        test that waits for its handlers fails early.

        Args:
            timeout: how many seconds to wait, up to 86,400. None means without limit.

        Raises:
            TimedOutError: the time is over; the message says what is left.
            ValueError: timeout is out of range, or the topic was deleted.
            TypeError: timeout is not a float.
            ClosedError: the broker is closed.
        """
        end = find_end(timeout)
        idle, longest = False, _CLUSTER_SLICE if self._member.connected else _SLICE
        while not idle:
            left = max(0.0, end - time.monotonic())
            try:
                self._member.wait_idle(min(left, longest))
                idle = True
            except TimedOutError:
                if left == 0 and self._error is None:
                    raise
            self._raise_error()

    def _remember(self, error: BaseException) -> None:
        if self._error is None:
            self._error = error

    def _raise_error(self) -> None:
        error, self._error = self._error, None
        if isinstance(error, Exception):
            raise error
        if error is not None:  # SystemExit would end the caller
            raise RuntimeError(f"a handler raised {error!r}") from error

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self.stop()

    def __repr__(self) -> str:
        return f"<Service of {self._member.topic} for {self._member.group}>"

    def _wait_for_handlers(self, end: float) -> list[HeldRecord[Payload]]:
        """Wait until all other threads have ended. Give back the records of those that are late.

        This sleeps instead of waiting for a lock, because a signal handler may interrupt it and
        call it again.
        """
        me = threading.current_thread()
        _stopping.add(me)
        try:
            while (running := self._find_running(me)) and time.monotonic() < end:
                time.sleep(_PAUSE)
        finally:
            _stopping.discard(me)
        late = [record for thread in running if (record := self._held.pop(thread, None))]
        return [record for record in late if self._member.settle(record._record.release()) != 0]

    def _find_running(self, me: threading.Thread) -> list[threading.Thread]:
        """Return the threads for which me has to wait in stop."""
        # Two handlers that call stop must not wait for each other.
        skipped = {me, *_stopping} if isinstance(me, _Worker) else {me}
        return [thread for thread in tuple(self._held) if thread not in skipped]

    def _work(self) -> None:
        """Handle records until stop."""
        thread, done = threading.current_thread(), None
        try:
            while (record := self._member.take(done)) is not None:
                self._held[thread] = record
                done = record if self._handle(record) else None
        except ValueError as error:  # the topic or the group was deleted
            self._remember(error)
            logger.error("%r has ended: %s", self, error)
        finally:
            self._held.pop(thread, None)
            if not self._held:
                self._leave()

    def _leave(self) -> None:
        self._member.leave()
        _worker.services.discard(self)

    def _handle(self, record: HeldRecord[Payload]) -> bool:
        """Call the handler, and return whether it succeeded."""
        try:
            _call(self._handler, record)
        except BaseException as error:  # SystemExit, too: a thread that ends would keep its record
            self._remember(error)  # before wait_idle finds the record settled
            settlement = self._member.fail(record)
            fate = _describe(settlement, self._member.settle(settlement))
            _log(
                error,
                "the handler of topic %s for group %s has failed in attempt %d: partition %d, "
                "offset %d. %s",
                *(record.topic, self._member.group, record.attempt, record.partition),
                *(record.offset, fate),
            )
            return False
        return True

    def _watch(self, on_assigned: OnPartitions | None, on_revoked: OnPartitions | None) -> None:
        """Report changes of the partitions until the member has left."""
        owned: set[int] = set()
        try:
            while (change := self._member.next_rebalance()) is not None:
                owned = owned.difference(change.revoked).union(change.assigned)
                self._report(on_revoked, change.revoked)
                self._report(on_assigned, change.assigned)
            self._report(on_revoked, sorted(owned))
        finally:
            self._watcher = None

    def _report(self, function: OnPartitions | None, partitions: list[int]) -> None:
        if function is None or not partitions:
            return
        try:
            _call(function, partitions)
        except BaseException as error:
            self._remember(error)
            _log(error, "%r: %r failed", self, function)


class _Worker(threading.Thread):
    """A thread of a service."""

    def __init__(self, work: Callable[[], None]) -> None:
        super().__init__(target=work, name="eventbroker-service", daemon=True)


def _call(function: Callable[[Any], object], argument: object) -> None:
    returned = function(argument)
    if returned is not None and inspect.isawaitable(returned):
        _coroutines.run(returned)


def _log(error: BaseException, text: str, *arguments: object) -> None:
    """Log the exception of a user's function."""
    try:
        logger.warning(text, *arguments, exc_info=error)
    except BaseException as broken:  # of a log handler or filter; it must not end the thread
        report(broken)


def _describe(settlement: Settlement, result: int | None) -> str:
    """Say what became of a record whose handler has failed."""
    if result is None:
        return "The record will be settled when the cluster is back."
    if result == 0:
        return "The record was settled before, or another member has it."
    if result < 0:
        return "There is no room for another dead letter, so the record will be delivered again."
    if settlement.outcome == "reject":
        return "The record is a dead letter now."
    return f"The record will be delivered again after {settlement.rest:g} s."
