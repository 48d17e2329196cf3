"""Topic and Consumer: names of an EventBroker that were looked up once."""

from __future__ import annotations

from array import array
from contextlib import suppress
from ctypes import byref, c_uint64
from functools import partial
from itertools import starmap
from time import monotonic
from typing import TYPE_CHECKING, Any, Generic, NoReturn, Self

from eventbroker._calls.awaitable import acall, awaitable
from eventbroker._calls.background_call import arun, call, needs_executor, run
from eventbroker._calls.broker import raise_closed
from eventbroker._calls.buffer import (
    call_with_buffer,
    make_buffer,
    read_broker_records,
    read_consumer_records,
)
from eventbroker._calls.holder import closers
from eventbroker._calls.poller import Poller
from eventbroker._calls.sleep import sleep_until_ready
from eventbroker._calls.wait import call_and_wait, get_slice, slices, this_thread, to_deadline
from eventbroker._native import abi
from eventbroker._native.accelerate import accelerate
from eventbroker._native.constants import (
    BUFFER_TOO_SMALL,
    CONNECTED,
    EVENT_MAX_BATCH,
    EVENT_MAX_PARTITIONS,
    EVENT_MAX_RECORDS,
    NO_WAIT,
)
from eventbroker._native.error import OUTAGE, ClosedError, DamagedError, DiskFullError, StorageError
from eventbroker._native.ffi import check
from eventbroker._native.lazy import asyncio
from eventbroker._native.owner import Owner
from eventbroker._values.argument import (
    Duration,
    Time,
    check_int,
    check_timeout,
    encode,
    encode_time,
    take_items,
)
from eventbroker._values.batch import encode_settlements
from eventbroker._values.consumer_record import ConsumerRecord, Rebalance, Taken
from eventbroker._values.json_payload import write_json
from eventbroker._values.partitions import Partitions, to_partitions
from eventbroker._values.payload import Payload
from eventbroker._values.position import Duplicate, Position
from eventbroker._values.record import BrokerRecord

from .everyday import try_send
from .ordered_call import Publish, in_order
from .specified import give_back

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from types import EllipsisType

    from eventbroker._values.consumer_record import Settlement

    from .encoded_record import Headers
    from .everyday import EverydayEventBroker
    from .producer_record import ProducerRecords

# Errors that end a wait without an exception, because the next call raises them.
_PERSISTENT_ERRORS = (ClosedError, DamagedError, DiskFullError, StorageError, ValueError)


class Child(Owner, Generic[Payload]):
    """Base class of Topic and Consumer, which are closed together with their broker."""

    _broker: EverydayEventBroker[Payload]  # keeps the broker open
    _name: str  # of the topic
    _free: Callable[[int], int]

    def __init__(self) -> None:
        """Raise TypeError: only a broker makes them."""
        name = type(self).__name__
        raise TypeError(f"a {name} is made by EventBroker.topic and the methods of Topic")

    @classmethod
    def _of(
        cls,
        broker: EverydayEventBroker[Payload],
        topic: str,
        new: Callable[..., int],
        *arguments: Any,
    ) -> Self:
        """Return a new object that owns the handle which new(*arguments, address) makes."""
        if broker._handle >= CONNECTED and needs_executor(broker._handle):
            return run(partial(cls._of, broker, topic, new, *arguments), cls.close)
        child = cls.__new__(cls)
        child._broker = broker
        child._name = topic
        child._binary = broker._binary
        child._syncs = broker._syncs
        child._own_new(cls._free, new, *arguments)
        broker._children()[child._handle] = child
        if not broker._handle:  # its close may have missed this child
            child.close()
        return child

    def _raise_closed(self) -> NoReturn:
        if "_broker" in self.__dict__ and not self._broker._handle:
            raise_closed()
        raise ClosedError(f"{type(self).__name__.lower()} is closed")

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self._name if self._handle else 'closed'}>"


def _make_publish(topic: Child[Any], work: partial[Any]) -> Publish:
    return Publish(topic._broker, work, topic._name)


@accelerate(BrokerRecord, Position, Duplicate)
class Topic(Child[Payload]):
    """Low-level: a handle to a topic, returned by EventBroker.topic.

    Its methods do the same as those of EventBroker and raise the same errors, but
    do not look up the topic again. They also raise ClosedError if this handle is closed.
    Any number of threads may use it.

    Closing it, for example by using it as a context manager, frees the handle and
    leaves the topic as it is. It is also closed when the broker is closed and when
    it is garbage-collected.

    >>> from eventbroker import EventBroker
    >>> with EventBroker(2) as broker:
    ...     broker.create("orders", 1)
    ...     topic = broker.topic("orders")
    ...     topic.publish(0, "a")
    ...     consumer = topic.join("billing", "m1")
    ...     consumer.poll(10)
    ...     consumer.ack(0, 0)
    True
    0
    [BrokerRecord(topic='orders', partition=0, offset=0, payload='a')]
    True
    """

    _free = staticmethod(abi.event_topic_close)
    _write_json = staticmethod(write_json)  # for the accelerator

    @property
    def name(self) -> str:
        """The name of the topic."""
        return self._name

    def publish(self, partition: int, payload: Payload) -> int:
        """Append a payload to a partition and return its offset, or -1 if the partition is full.

        See EventBroker.publish.
        """
        handle = self._handle or self._raise_closed()
        p = check_int("partition", partition)
        data = encode("payload", payload, self._binary)
        return call(abi.event_topic_publish, handle, p, data, len(data))

    def send(
        self,
        payload: Payload | EllipsisType = ...,
        *,
        json: Any = ...,
        key: Payload | None = None,
        headers: Headers[Payload] = None,
        time: Time | None = None,
        partition: int | None = None,
        timeout: Duration | None = 0,
        delay: Duration | None = None,
        not_before: Time | None = None,
        id: str | None = None,
        latest: bool = False,
    ) -> Position:
        """Publish a record with a key, headers and a time, and return its position.

        See EventBroker.send.
        """
        if not self._handle:
            self._raise_closed()
        if json is not ...:
            payload = write_json(payload, json, self._binary)
        record = (self._name, payload, key, headers, time, partition, delay, not_before)
        broker = self._broker
        if not closers and (sent := try_send(broker, record, timeout, id, latest, NO_WAIT)):
            return sent
        return broker._sending(record, id, latest).send(timeout)

    async def asend(
        self,
        payload: Payload | EllipsisType = ...,
        *,
        json: Any = ...,
        key: Payload | None = None,
        headers: Headers[Payload] = None,
        time: Time | None = None,
        partition: int | None = None,
        timeout: Duration | None = 0,
        delay: Duration | None = None,
        not_before: Time | None = None,
        id: str | None = None,
        latest: bool = False,
    ) -> Position:
        """Do the same as send for asyncio. See EventBroker.asend."""
        if not self._handle:
            self._raise_closed()
        return await self._broker.asend(
            self._name,
            payload,
            json=json,
            key=key,
            headers=headers,
            time=time,
            partition=partition,
            timeout=timeout,
            delay=delay,
            not_before=not_before,
            id=id,
            latest=latest,
        )

    def send_many(
        self, records: ProducerRecords[Payload], *, timeout: Duration | None = 0
    ) -> list[Position]:
        """Publish all records or none, and return their positions. See EventBroker.send_many."""
        if not self._handle:
            self._raise_closed()
        return self._broker.send_many(self._name, records, timeout=timeout)

    async def asend_many(
        self, records: ProducerRecords[Payload], *, timeout: Duration | None = 0
    ) -> list[Position]:
        """Do the same as send_many for asyncio. See EventBroker.asend_many."""
        if not self._handle:
            self._raise_closed()
        return await self._broker.asend_many(self._name, records, timeout=timeout)

    def consumer(self, group: str, member: str) -> Consumer[Payload]:
        """Return a handle to a member of a consumer group, without joining the group.

        Raises:
            ValueError: a name is malformed.
        """
        handle = self._handle or self._raise_closed()
        g = encode("group", group)
        m = encode("member", member)
        arguments = (handle, g, len(g), m, len(m))
        return Consumer._of(self._broker, self._name, abi.event_consumer, *arguments)

    def join(self, group: str, member: str) -> Consumer[Payload]:
        """Add a member to a consumer group, as EventBroker.join does, and return a handle to it.

        Raises the same exceptions as consumer().
        """
        consumer = self.consumer(group, member)
        consumer.join()
        return consumer

    apublish = awaitable(publish, in_order(_make_publish))
    aconsumer = awaitable(consumer)
    ajoin = awaitable(join)


@accelerate(BrokerRecord, ConsumerRecord, Taken)
class Consumer(Child[Payload]):
    """Low-level: a handle to a member of a consumer group, from Topic.join or Topic.consumer.

    Its methods do the same as those of EventBroker and raise the same errors, but
    do not look up the names again. They also raise ClosedError if this handle is closed.
    Any number of threads may use it.

    next is for workers that handle records, retry them and give up. It settles the
    records that the worker has handled, takes the next ones, and waits if there is none:

    >>> from eventbroker import EventBroker
    >>> broker = EventBroker(10)
    >>> broker.create("orders", 1)
    True
    >>> orders = broker.topic("orders")
    >>> orders.publish(0, "a")
    0
    >>> worker = orders.join("billing", "m1")
    >>> [record], _ = worker.next()
    >>> record
    ConsumerRecord(topic='orders', partition=0, offset=0, payload='a', attempt=1, delivery=1)
    >>> [record], _ = worker.next([record.retry()])  # it has failed
    >>> record.attempt
    2
    >>> worker.next([record], timeout=0)  # it is done
    Taken(records=[], settled=[1])

    The member may leave and join again; the handle remains valid. Closing the
    handle does not make the member leave. Like a Topic, it is also closed when the
    broker is closed and when it is garbage-collected.
    """

    _free = staticmethod(abi.event_consumer_close)
    _max_record_size = 0  # size of the longest record in bytes, or 0 until the library has said it
    _clone: Consumer[Payload] | None = None
    _rebalancing: asyncio.Task[Rebalance] | None = None  # until anext_rebalance has its result

    def join(self) -> list[int]:
        """Add the member to the group and return the partitions that it now owns.

        See EventBroker.join.
        """
        handle = self._handle or self._raise_closed()
        owned = Partitions()
        return owned[: call(abi.event_consumer_join, handle, owned, EVENT_MAX_PARTITIONS)]

    def leave(self) -> bool:
        """Remove the member from the group. See EventBroker.leave."""
        handle = self._handle or self._raise_closed()
        return call(abi.event_consumer_leave, handle) == 1

    def poll(self, max_records: int) -> list[BrokerRecord[Payload]]:
        """Return the next records for the member. See EventBroker.poll."""
        if self._handle >= CONNECTED and needs_executor(self._handle):
            return run(partial(self.poll, max_records), partial(give_back, self._get_clone().retry))
        arguments = (self._handle or self._raise_closed(), check_int("max_records", max_records))
        return call_with_buffer(
            abi.event_consumer_poll, arguments, read_broker_records, self._name, self._binary
        )

    def ack(self, partition: int, offset: int) -> bool:
        """Acknowledge a record that poll returned. See EventBroker.ack."""
        return self._settle(abi.event_consumer_ack, partition, offset)

    def retry(self, partition: int, offset: int) -> bool:
        """Retry a record, so that the next poll delivers it again. See EventBroker.retry."""
        return self._settle(abi.event_consumer_retry, partition, offset)

    async def apoll(self, max_records: int) -> list[BrokerRecord[Payload]]:
        """Do the same as poll for asyncio. If you cancel it, its records are retried."""
        retry = (self._get_clone() if self._may_wait() else self).retry
        return await acall(self, partial(self.poll, max_records), partial(give_back, retry))

    ajoin = awaitable(join)
    aleave = awaitable(leave)
    aack = awaitable(ack)
    aretry = awaitable(retry)

    def _settle(self, function: Callable[..., int], partition: int, offset: int) -> bool:
        handle = self._handle or self._raise_closed()
        p = check_int("partition", partition)
        o = check_int("offset", offset)
        return call(function, handle, p, o) == 1

    def next(
        self,
        settlements: Iterable[Settlement | ConsumerRecord[Payload]] = (),
        max_records: int = 1,
        timeout: Duration | None = None,
    ) -> Taken[Payload]:
        """Settle the records that were handled, and take the next ones; wait if there are none.

        This takes at most one record from each partition that the member owns. Several
        threads can use the same Consumer; they share the partitions of the member.

        Args:
            settlements: up to 1,024 settlements of earlier records, for example
                [record.retry()]. A record itself stands for record.ack().
            max_records: how many records to take, from 0 through 64.
            timeout: how many seconds to wait for a record, up to 86,400. None means
                without limit.

        Returns:
            The records, and a result for each settlement. There are no records if the
            time is over, or if the member leaves, the topic is deleted, or the consumer
            or the broker is closed during the wait.

        Raises:
            ValueError: the member is not in the group, the topic does not exist, or an
                argument is out of range. Then nothing is settled.
        """
        if not self._handle:
            self._raise_closed()
        settled = encode_settlements(settlements)
        limit = check_int("max_records", max_records)
        timeout = check_timeout(timeout)
        taken = self._take(abi.event_consumer_next, settled, limit, 0)
        if taken.records or limit == 0:
            return taken
        return self._wait(limit, timeout, taken.settled)

    async def anext(
        self,
        settlements: Iterable[Settlement | ConsumerRecord[Payload]] = (),
        max_records: int = 1,
        timeout: Duration | None = None,
    ) -> Taken[Payload]:
        """Do the same as next for asyncio: other tasks run while this one waits.

        You can cancel the wait at any time: no record gets lost, because a call that waits
        has taken none. Its settlements were carried out before it began to wait. In a file or on
        a cluster, a call that is in progress still settles, and releases the records it takes.

        If your task is cancelled while it handles a record, pass record.release() to the next call.
        """
        limit = check_int("max_records", max_records)
        end = to_deadline(timeout)
        poller = Poller.of_running_loop()  # may fail, so it comes before the settlements
        connected = self._handle >= CONNECTED
        budget = this_thread.budget
        if connected:
            copied = [*take_items("settlements", settlements, EVENT_MAX_BATCH)]
            first = partial(self.next, copied, limit, 0)
            taken = await arun(first, self._get_clone()._release)
        elif monotonic() > budget.end and not budget.renew() and 0 <= limit <= EVENT_MAX_RECORDS:
            settled = self.next(settlements, 0, 0).settled
            await budget.yield_to_loop()  # in between, so that a cancellation loses nothing
            taken = Taken([], settled)
            with suppress(ClosedError, ValueError):  # the next call raises it
                taken = self._take_more(limit, 0, settled)
        else:
            taken = self.next(settlements, limit, 0)
        if limit == 0:
            return taken
        with suppress(*_PERSISTENT_ERRORS):
            while not taken.records and (left := end - monotonic()) > 0:
                await poller.wait(self._handle, left)
                # Await nothing after this: a task that is cancelled would lose its records.
                more = partial(self._take_more, limit, 0, taken.settled)
                taken = await arun(more, self._get_clone()._release) if connected else more()
        return taken

    def next_rebalance(self, timeout: Duration | None = None) -> Rebalance:
        """Wait until the partitions of the member change, and return the changes.

        These are all changes since the last call. The first call returns the partitions that
        the member owns. If the member leaves, the topic is deleted or the broker is closed,
        the remaining partitions are revoked. Only one thread should call this for a member.

        Args:
            timeout: how many seconds to wait, up to 86,400. None means without limit.

        Returns:
            The changes. They are empty if the time is over, or if the consumer was closed
            during the wait.

        Raises:
            ValueError: the member is not in the group, the topic does not exist, or timeout
                is out of range.
        """
        handle = self._handle or self._raise_closed()
        revoked = c_uint64()
        assigned = c_uint64()

        def wait(milliseconds: int) -> int:
            arguments = (handle, milliseconds, byref(revoked), byref(assigned))
            return check(abi.event_consumer_next_rebalance(*arguments))

        call_and_wait(wait, (), timeout, 0)
        return Rebalance(to_partitions(revoked.value), to_partitions(assigned.value))

    async def anext_rebalance(self, timeout: Duration | None = None) -> Rebalance:
        """Do the same as next_rebalance for asyncio.

        If you cancel it, the next call of anext_rebalance returns the changes that it has missed.
        """
        end = to_deadline(timeout)
        longest = get_slice(self._handle)
        while True:
            task = self._rebalancing
            is_own = task is None or task.cancelled()
            if task is None or is_own:
                seconds = max(0, min(end - monotonic(), longest / 1000))
                task = asyncio.create_task(arun(partial(self.next_rebalance, seconds)))
                task.add_done_callback(lambda done: done.cancelled() or done.exception())
                self._rebalancing = task
            elif monotonic() > end + longest / 1000:  # another caller begins every slice
                return Rebalance([], [])
            await asyncio.wait([task])
            if self._rebalancing is task:  # otherwise another caller has the result
                self._rebalancing = None
                changes = task.result()
                if any(changes) or (is_own and (monotonic() >= end or not self._handle)):
                    return changes

    async def anext_at(
        self,
        now: Time,
        settlements: Iterable[Settlement | ConsumerRecord[Payload]] = (),
        max_records: int = 1,
    ) -> Taken[Payload]:
        """Do the same as next_at for asyncio. If you cancel it, its records are released."""
        undo = (self._get_clone() if self._may_wait() else self)._release
        return await acall(self, partial(self.next_at, now, settlements, max_records), undo)

    def next_at(
        self,
        now: Time,
        settlements: Iterable[Settlement | ConsumerRecord[Payload]] = (),
        max_records: int = 1,
    ) -> Taken[Payload]:
        """Do the same as next, but without waiting, and at the given time.

        Use it in tests, or to replay calls. now is a datetime, or seconds since 1970.
        """
        if not self._handle:
            self._raise_closed()
        settled = encode_settlements(settlements)
        limit = check_int("max_records", max_records)
        milliseconds = encode_time("now", now)
        return self._take(abi.event_consumer_next_at, settled, limit, milliseconds)

    def _wait(self, limit: int, timeout: float | None, settled: list[int]) -> Taken[Payload]:
        """Wait for records, and return them with the results of earlier settlements.

        The following call raises the error. This one must return what it has settled.
        """
        end = to_deadline(timeout)
        for wait in slices(timeout, get_slice(self._handle)):
            try:
                taken = self._take_more(limit, wait, settled)
            except _PERSISTENT_ERRORS:
                break
            if taken.records:
                return taken
            sleep_until_ready(self._handle, end)
        return Taken([], settled)

    def _take_more(self, limit: int, milliseconds: int, settled: list[int]) -> Taken[Payload]:
        """Take records for a call that waits. An outage does not end the wait."""
        try:
            return self._take(abi.event_consumer_next, array("q"), limit, milliseconds, settled)
        except OUTAGE:
            return Taken([], settled)

    def _get_clone(self) -> Consumer[Payload]:
        """Return a handle that can give records back, also when this one is closed."""
        if self._clone is None:
            handle = self._handle or self._raise_closed()
            self._clone = Consumer._of(self._broker, self._name, abi.event_consumer_clone, handle)
        return self._clone

    def _release(self, taken: Taken[Payload]) -> None:
        """Give back the records of a call whose caller is gone."""
        if taken.records:
            self.next([record.release() for record in taken.records], 0)

    def _take(
        self,
        function: Callable[..., int],
        settled: array[int],
        limit: int,
        milliseconds: int,
        earlier: Iterable[int] = (),
    ) -> Taken[Payload]:
        """Settle and take records. The results of earlier settlements come first.

        If Ctrl-C prevents the return of the records, they are delivered again. So a caller must
        return the result as it is: Ctrl-C can interrupt every other call, also Taken(...).
        """
        handle = self._handle or self._raise_closed()
        if handle >= CONNECTED and needs_executor(handle):
            again = partial(self._take, function, settled, limit, milliseconds, earlier)
            return run(again, self._get_clone()._release)
        size = min(max(limit, 1), EVENT_MAX_RECORDS) * self._max_record_size
        buffer = make_buffer(size)
        address, numbers = settled.buffer_info()
        arguments = (handle, address, numbers // 5, limit, milliseconds, buffer, size)
        counts: list[int] = []
        try:
            counts.extend(starmap(function, [arguments]))  # in C, so Ctrl-C cannot lose the count
            if counts[0] == BUFFER_TOO_SMALL:
                self._max_record_size = abi.needed()
                return self._take(function, settled, limit, milliseconds, earlier)
            records = read_consumer_records(buffer, check(counts[0]), self._name, self._binary)
            return Taken(records, [*earlier, *settled[4::5]])
        except BaseException:
            if counts and counts[0] > 0:
                records = read_consumer_records(buffer, counts[0], "", binary=True)  # cannot fail
                back = encode_settlements([record.release() for record in records])
                function(handle, back.buffer_info()[0], len(records), 0, milliseconds, buffer, size)
            raise
