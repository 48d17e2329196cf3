"""BaseService: what the services of serve and aserve have in common."""

from __future__ import annotations

from contextlib import contextmanager, nullcontext, suppress
from contextvars import copy_context
from ctypes import byref, c_uint64
from math import inf
from typing import TYPE_CHECKING, Any, Generic

from eventbroker._calls.buffer import call_with_buffer, read_consumer_records
from eventbroker._calls.holder import closing_on_this_thread
from eventbroker._calls.poller import Poller
from eventbroker._calls.reason import make_reason
from eventbroker._calls.result import describe_error
from eventbroker._calls.worker import current_worker
from eventbroker._native import abi, log
from eventbroker._native.constants import (
    EVENT_AGAIN,
    EVENT_COUNTED,
    EVENT_COUNTED_FIRST,
    EVENT_CRASHED,
    EVENT_FAILED,
    EVENT_IN_HANDLER,
    EVENT_IN_WORKER,
    EVENT_UNTIL_CLOSED,
    EVENT_UNTIL_DRAINED,
    EVENT_UNTIL_ENDED,
    EVENT_UNTIL_IDLE,
    EVENT_UNTIL_STOPPED,
)
from eventbroker._native.error import ClosedError, ForkedError
from eventbroker._native.ffi import check
from eventbroker._values.argument import Duration, check_handler, to_milliseconds
from eventbroker._values.payload import Payload

from .batches import list_records
from .held_record import HeldRecord
from .records import get_thread_number

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from eventbroker._calls.worker import Worker
    from eventbroker._values.consumer_record import ConsumerRecord

    from .batches import Batch
    from .member import Member

type RecordHandler[P: str | bytes = str] = Callable[[HeldRecord[P]], object]
type BatchHandler[P: str | bytes = str] = Callable[[Batch[P]], object]
type OnPartitions = Callable[[list[int]], object]
type OnError[P: str | bytes = str] = Callable[[HeldRecord[P], BaseException], object]

CALLBACK_THREAD = -1  # in place of a delivery


class BaseService(Generic[Payload]):
    """Waits for the library's service, and tells it of failures. Subclasses run the workers."""

    def __init__(
        self,
        member: Member,
        handler: RecordHandler[Payload] | BatchHandler[Payload],
        on_assigned: OnPartitions | None,
        on_revoked: OnPartitions | None,
        on_error: OnError[Payload] | None,
    ) -> None:
        """Check the functions."""
        self._member = member
        self._handle = member._handle  # the member owns it
        self._handler: Callable[[Any], object] = check_handler("handler", handler)
        given: dict[str, Any]
        given = {"on_assigned": on_assigned, "on_revoked": on_revoked, "on_error": on_error}
        self._callbacks = {n: check_handler(n, f) for n, f in given.items() if f is not None}
        self._watches = on_assigned is not None or on_revoked is not None
        self._context = copy_context()  # each call of these functions begins in a copy
        self._late: set[int] = set()  # deliveries that a stop has taken from their handlers
        self._failure: BaseException | None = None  # for EVENT_FAILED
        self._crash: BaseException | None = None  # for EVENT_CRASHED

    @property
    def running(self) -> bool:
        """Whether the service takes records: until it stops or fails, or its broker is closed."""
        with suppress(ClosedError):
            return check(abi.event_service_running(self._handle)) == 1
        return False

    def __repr__(self) -> str:
        return f"<{type(self).__name__} of {self._member._name} for {self._member._group}>"

    def _list_workers(self) -> Iterable[Worker]:
        """Return the workers that may hold a record. Any thread may call it."""
        raise NotImplementedError

    @contextmanager
    def _waiter(
        self, until: int, timeout: Duration | None, caller: tuple[int, int], late: list[Any]
    ) -> Iterator[int]:
        """Begin what eb_event_service_wait does. At the end, add the late records to late."""
        waiter = c_uint64()
        limit = -1 if timeout is None else to_milliseconds("timeout", timeout, 0)
        arguments = (self._handle, get_thread_number(self._member), until, limit, *caller)
        try:
            check(abi.event_service_waiter(*arguments, byref(waiter)))
            yield waiter.value
        finally:
            try:
                if until == EVENT_UNTIL_CLOSED:  # after Ctrl-C, the library would stop it later
                    abi.event_service_stop(self._handle)
                stops = until in (EVENT_UNTIL_STOPPED, EVENT_UNTIL_DRAINED)
                if waiter.value and stops and timeout is not None:  # also if the caller is gone
                    late += self._take_late(waiter)
            finally:
                abi.event_waiter_close(waiter)

    async def _await(
        self, until: int, timeout: Duration | None, caller: tuple[int, int] = (0, 0)
    ) -> list[HeldRecord[Payload]]:
        """Do what eb_event_service_wait does in an event loop, and return the late records."""
        late: list[HeldRecord[Payload]] = []
        poller = Poller.of_running_loop()
        with (
            closing_on_this_thread() if until == EVENT_UNTIL_CLOSED else nullcontext(),
            suppress(*get_ignored_errors(until)),
            self._waiter(until, timeout, caller, late) as waiter,
        ):
            while (result := log.call(abi.event_waiter_wait, waiter, 0)) == EVENT_AGAIN:
                await poller.wait(waiter, inf)
            self._raise_failure(result)
        return late

    def _take_late(self, waiter: c_uint64) -> list[HeldRecord[Payload]]:
        """Cancel the late handlers, and return their objects, or new ones if they have none yet."""
        reading = (read_consumer_records, self._member._name, self._member._binary)
        late: list[ConsumerRecord[Payload]]
        late = call_with_buffer(abi.event_waiter_late, (waiter,), *reading)
        self._late.update(record.delivery for record in late)
        held: dict[int, Any] = {}
        for worker in self._list_workers():
            if worker.delivery in self._late:
                held.update((record._delivery, record) for record in list_records(worker.record))
                worker.cancel()
        return [held.get(record.delivery) or HeldRecord(record, self._member) for record in late]

    def _raise_failure(self, result: int) -> None:
        """Raise the exception for which the result of a waiter stands."""
        error = (
            self._failure
            if result & EVENT_FAILED
            else self._crash
            if result & EVENT_CRASHED
            else None
        )
        if isinstance(error, Exception):
            raise error
        if error is not None:  # SystemExit would end the caller
            raise RuntimeError(f"a handler raised {error!r}") from error

    def _end_with_error(self, error: BaseException, delivery: int) -> None:
        """End the service, because a worker cannot go on."""
        if self._crash is None:
            self._crash = error
        self._fail(EVENT_IN_WORKER, delivery, error)

    def _fail(self, source: int, delivery: int, error: BaseException) -> bool:
        """Tell the library of a failure, and return whether on_error must get it."""
        text = b"an exception without a text"
        with suppress(BaseException):
            text = describe_error(error)
            if source == EVENT_IN_HANDLER:
                text = make_reason(error, text)
        arguments = (source, delivery, text, len(text))
        result = self._member.call(abi.event_service_fail, *arguments, error=error)
        if result & EVENT_COUNTED_FIRST:
            self._failure = error
        return result in (EVENT_COUNTED, EVENT_COUNTED_FIRST)  # not the failure of several records


def get_caller() -> tuple[int, int]:
    """Return caller and caller_delivery for eb_event_service_waiter."""
    if (worker := current_worker()) is None:
        return 0, 0
    return worker.service, 0 if worker.delivery == CALLBACK_THREAD else worker.delivery


def get_ignored_errors(until: int) -> tuple[type[Exception], ...]:
    """Return the exceptions after which this kind of wait has nothing to do."""
    if until == EVENT_UNTIL_ENDED:
        return (ClosedError,)  # the end of its event loop has closed the service
    if until == EVENT_UNTIL_DRAINED:
        return (ForkedError,)  # the records are the parent's
    return () if until == EVENT_UNTIL_IDLE else (ForkedError, ClosedError)
