"""Member: what a loop over consume and a service have in common."""

from __future__ import annotations

import logging
import os
import time
from typing import TYPE_CHECKING, Any

from . import _abi
from ._argument import INT32_MAX, check_int, encode, to_milliseconds
from ._errand import arun
from ._error import OUTAGE, ClosedError
from ._ffi import CONNECTED
from ._held_record import HeldRecord
from ._topic import Consumer

if TYPE_CHECKING:
    from ._consumer_record import Rebalance, Settlement
    from ._event_broker import EventBroker

DEFAULT_ATTEMPTS = 3
DEFAULT_BACKOFF = 0.1  # s
_LONGEST_BACKOFF = 10.0  # s
_MAX_DOUBLINGS = 20  # more than from 1 ms to the longest back-off

logger = logging.getLogger("eventbroker")


class _Membership(Consumer[Any]):
    """A handle to a member that leaves its group when the handle is closed or forgotten."""

    @staticmethod
    def _free(handle: int) -> int:
        _abi.event_consumer_hurry(handle)
        _abi.event_consumer_leave(handle)
        return int(_abi.event_consumer_close(handle))


class Member:
    """A new member of a group, with the rules for failed attempts.

    It has three handles. stop closes _waiting, which ends the waits for records. _ending settles
    the last record of a loop, so it waits only briefly for a cluster. _settling does the rest.
    """

    def __init__(
        self,
        broker: EventBroker[Any],
        topic: str,
        group: str,
        name: str | None,
        max_attempts: int,
        backoff: float,
    ) -> None:
        """Check the arguments of consume and serve, without joining the group."""
        if name is None:
            name = os.urandom(8).hex()  # unique across processes
        self._max_attempts = check_int("max_attempts", max_attempts, 0, INT32_MAX)
        self._backoff = to_milliseconds("backoff", backoff) / 1000
        self._broker = broker
        self._settling: Consumer[Any] | None = None
        self._stopped = False
        self.topic, self.group, self.name = topic, group, name
        self.connected = broker._handle >= CONNECTED
        if not self.connected:  # otherwise join checks the names, which an event loop can await
            broker.topic(topic).consumer(group, name).close()

    def join(self) -> None:
        """Join the group. Raise ValueError if it has a member with this name."""
        g, m = encode("group", self.group), encode("member", self.name)
        topic = self._broker.topic(self.topic)
        join = (_abi.event_topic_join_new, topic._handle, g, len(g), m, len(m))
        joined = _Membership._of(self._broker, self.topic, *join)
        try:
            topic.close()
            self._waiting, self._ending = joined._clone(), joined._clone()
            _abi.event_consumer_hurry(self._ending._handle)
        except BaseException:
            joined.close()
            raise
        self._settling = joined
        if self._stopped:
            self.stop()

    def take(
        self, done: HeldRecord[Any] | None, timeout: float | None = None
    ) -> HeldRecord[Any] | None:
        """Acknowledge a record, and wait for the next one.

        Return None after stop, if the broker is closed, or if the time is over. Without a
        timeout, wait for the end of an outage.
        """
        while True:
            try:
                taken = self._waiting.next([done._record] if done else (), 1, timeout)
                if taken.records:
                    return HeldRecord(taken.records[0], self)
                done = None
                self._waiting.next((), 0)  # raises the error that has ended the wait, if any
            except ClosedError:
                if done is not None:
                    done.ack()
            except OUTAGE as error:
                self._note_outage(error, timeout)
                done = None  # the library keeps the settlement until the cluster is back
                continue
            return None

    async def atake(
        self, done: HeldRecord[Any] | None, timeout: float | None = None
    ) -> HeldRecord[Any] | None:
        """Do the same as take for asyncio."""
        while True:
            try:
                taken = await self._waiting.anext([done._record] if done else (), 1, timeout)
                if taken.records:  # await nothing now: a cancelled task would lose the record
                    return HeldRecord(taken.records[0], self)
                done = None
                await self._waiting.anext((), 0)
            except ClosedError:
                if done is not None and self.connected:
                    await arun(done.ack)
                elif done is not None:
                    done.ack()
            except OUTAGE as error:
                self._note_outage(error, timeout)
                done = None
                continue
            return None

    def _note_outage(self, error: Exception, timeout: float | None) -> None:
        """Log the error. A loop with a timeout raises it, because records may be left."""
        if self._stopped:
            return
        if timeout is not None:
            raise error
        logger.warning("group %s of %s waits for the cluster: %s", self.group, self.topic, error)

    def settle(self, settlement: Settlement, *, last: bool = False) -> int | None:
        """Settle a record at once. Return what Consumer.next returns, or None in an outage."""
        consumer = self._ending if last else self._settling
        try:
            return consumer.next([settlement], 0).settled[0] if consumer else 0
        except (ClosedError, ValueError):  # the member has left, or its topic is deleted
            return 0
        except OUTAGE:
            return None

    def fail(self, held: HeldRecord[Any], rest: float | None = None) -> Settlement:
        """Return the settlement of a failed attempt."""
        record = held._record
        if 0 < self._max_attempts <= record.attempt:
            return record.reject()
        if rest is None:
            doubled = self._backoff * 2 ** min(record.attempt - 1, _MAX_DOUBLINGS)
            rest = min(doubled, max(self._backoff, _LONGEST_BACKOFF))
        return record.retry(rest)

    def flush(self, end: float) -> None:
        """Wait until a cluster has carried out all earlier calls, or time.monotonic reaches end."""
        while time.monotonic() < end:
            try:
                self._ending.next((), 0)
            except OUTAGE:
                continue
            except (ClosedError, ValueError):  # the broker is closed, or the member has left
                pass
            return

    def wait_idle(self, timeout: float | None) -> None:
        """Wait until the group has settled every record. See EventBroker.wait_idle."""
        self._broker.wait_idle(self.topic, self.group, timeout)

    def next_rebalance(self) -> Rebalance | None:
        """Wait until the partitions of the member change. Return None when it has left."""
        try:
            return self._settling.next_rebalance() if self._settling else None
        except (ClosedError, ValueError):
            return None

    def stop(self) -> None:
        """End the calls that wait for records. It takes no lock, so signal handlers may call it."""
        self._stopped = True
        if self._settling is not None:
            self._waiting.close()
            _abi.event_consumer_hurry(self._settling._handle)

    def leave(self) -> None:
        """Leave the group, which gives back all records that are in flight."""
        self.stop()
        if self._settling is not None:
            self._settling.close()
