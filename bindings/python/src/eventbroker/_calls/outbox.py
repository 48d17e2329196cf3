"""Outbox: keeps the order of the sends of one event loop to one topic of a file or a cluster.

Helper threads overtake each other. So a *lane* begins a call only after its previous call has
returned. The parcels that have come meanwhile make that call together, as a *group*, and so share
a sync or a round trip. A parcel leaves its lane when the broker has published or refused it, or
has put it into the queue for room, which keeps the order from there.

The broker takes all records of a group or none. If it refuses a group, the lane halves its groups
until the parcel at fault goes alone. So that parcel gets its own error, or its own wait for room.

An outbox normally has one lane. But each parcel that lacks room needs a call of its own, which
would hold up the other partitions. So the outbox then *splits*, and gives each route a lane. A
parcel without a route waits until these lanes are empty, and holds up the parcels behind it.

A call that fails also answers for the parcels behind it whose time is over. Otherwise each of them
would wait for the failures of all before it, and parcels could come faster than they leave.

Only the thread of the event loop uses an outbox, except for _Lane.returned. Between its steps:

- The lanes are either only the lane None, or only lanes of routes.
- The first parcel in _queue waits for the other sort of lanes to end.
- Each lane has a call on its way, or else the task of its first parcel is awake and makes the call.
- An outbox is in `outboxes` as long as it has a lane. Otherwise a send may go directly.
"""

from __future__ import annotations

from collections import deque
from contextlib import suppress
from copy import copy
from functools import partial
from typing import TYPE_CHECKING, TypeAlias
from weakref import ref

from eventbroker._native.constants import EVENT_MAX_BATCH
from eventbroker._native.error import (
    OUTAGE,
    DiskFullError,
    FullError,
    TimedOutError,
    UnknownOutcomeError,
)
from eventbroker._native.lazy import asyncio, find_running_loop
from eventbroker._native.system import monotonic, system

from .background_call import BackgroundCall, await_briefly
from .cancellation import create_future, wake
from .poller import Poller

if TYPE_CHECKING:
    from collections.abc import Callable

    from .parcel import Parcel

_Key: TypeAlias = "tuple[int, int, bytes]"  # the id of the loop, the broker and the topic
_Outcome: TypeAlias = "BaseException | Callable[[], None] | None"  # of Parcel.call

# These errors leave no effect, and a part of the group may be their cause.
_REFUSALS = (FullError, DiskFullError, ValueError, TypeError)

outboxes: dict[_Key, ref[Outbox]] = {}  # weak, because a loop may end without its tasks
system.after_fork(outboxes.clear)


def has_outbox(broker: int, topic: bytes) -> bool:
    """Return whether a send to the topic must queue behind earlier sends of the running loop."""
    return (id(find_running_loop()), broker, topic) in outboxes


async def flush(broker: int) -> None:
    """Wait until the broker has the parcels that are in its outboxes now, or stops answering."""
    loop = id(asyncio.get_running_loop())
    for key, reference in outboxes.copy().items():
        if key[:2] == (loop, broker) and (outbox := reference()):
            await outbox.flush()


class Place:
    """The place of a parcel in an outbox. The parcel's task must call leave in the end."""

    def __init__(
        self, broker: int, topic: bytes, parcel: Parcel, on_cancel: Callable[[], object] | None
    ) -> None:
        """Put the parcel behind all others. on_cancel is as in create_future."""
        self.parcel = parcel
        self.began = monotonic()
        self.lane: _Lane | None = None  # while the parcel waits in a lane
        self.is_in_group = False  # while it is on its way together with other parcels
        self.is_done = False  # whether it has its outcome
        self._has_left = False
        self._errors: list[BaseException] = []  # at most one
        self._on_cancel = on_cancel
        self._woken: asyncio.Future[None] | None = None
        self._outbox = Outbox.find(broker, topic)
        self._outbox.add(self)

    async def wait(self) -> None:
        """Wait until the parcel's call has returned, and raise its error."""
        if self.lane and self.lane.returned:
            await self._outbox.catch_up(self.lane)
        while not self.is_done:
            if (lane := self.lane) and not lane.calls and lane.places[0] is self:
                await self._outbox.lead(lane)
            else:
                self._woken = create_future(self._on_cancel)
                await self._woken
        if self._errors:
            raise self._errors.pop()  # if it stayed, its traceback would form a cycle

    def leave(self) -> None:
        """Give up the place. A call that is on its way still holds up the lane."""
        self._has_left = True
        self._errors.clear()
        self._outbox.remove(self)

    async def await_group(self) -> None:
        """After leave, wait for the call of the parcel's group, but not for a whole outage."""
        if self.is_in_group:
            self._woken = create_future(None)
            await await_briefly(self._woken)

    def is_gone(self) -> bool:
        """Return whether the task has left, or will leave at its next step."""
        is_cancelled = self._woken is not None and self._woken.cancelled()
        return self._has_left or self.is_done or is_cancelled

    def wake(self) -> None:
        """Resume the task if it sleeps."""
        if self._woken is not None:
            wake(self._woken)

    def finish(self, error: BaseException | None) -> None:
        """End the wait of the task."""
        if error is not None and not self._has_left:
            self._errors.append(copy(error) if self.is_in_group else error)
        self.is_in_group = False
        self.is_done = True
        self.wake()


class _Lane:
    """Parcels that keep their order."""

    def __init__(self, route: object) -> None:
        self.route = route
        self.places: deque[Place] = deque()  # of the parcels that are not on their way
        self.calls = 0  # on their way: at most one group, and parcels with only_follows_ids
        self.called_at = 0.0  # when these calls began
        self.returned: deque[tuple[list[Place], _Outcome]] = deque()  # helpers append their calls
        self.most = EVENT_MAX_BATCH  # parcels in the next group

    def find_first(self) -> Place | None:
        """Return the first place whose task still waits, and drop the places before it."""
        while self.places and self.places[0].is_gone():
            self.places.popleft().lane = None
        return self.places[0] if self.places else None

    def pop(self) -> Place:
        place = self.places.popleft()
        place.lane = None
        return place

    async def take(self, helpers: asyncio.Semaphore) -> list[list[Place]]:
        """Remove the groups that can start together. Only the wait for the first helper suspends.

        Each group holds the semaphore. No id comes twice, because the groups overtake each other,
        and because a batch cannot replace its own record.
        """
        await helpers.acquire()
        group = [self.pop()]
        groups = [group]
        first = last = group[0].parcel
        count, size = first.count, first.size
        ids: set[bytes] = set()
        while len(group) < self.most and (place := self.find_first()):
            parcel = place.parcel
            if parcel.runs_alone or first.runs_alone:
                break
            count += parcel.count
            size += parcel.size
            if count > EVENT_MAX_BATCH or size > first.find_max_size():
                break
            ids.update(last.find_ids())  # only now, because a batch must search its frame
            if not ids.isdisjoint(parcel.find_ids()):
                break
            if parcel.only_follows_ids or first.only_follows_ids:
                if helpers.locked():
                    break
                await helpers.acquire()
                groups.append([self.pop()])
                if not parcel.only_follows_ids:
                    group, first = groups[-1], parcel
            elif (kind := parcel.find_kind()) is not None and kind == first.find_kind():
                group.append(self.pop())
            else:
                break
            last = parcel
        return groups


class Outbox:
    """The parcels of one event loop for one topic."""

    @classmethod
    def find(cls, broker: int, topic: bytes) -> Outbox:
        """Return the outbox of the running loop for the topic, which may be new."""
        key = (id(asyncio.get_running_loop()), broker, topic)
        known = outboxes.get(key)
        return (known and known()) or cls(key)

    def __init__(self, key: _Key) -> None:
        """Enter the outbox into `outboxes`. The caller must add a place."""
        self._key = key
        self._loop = asyncio.get_running_loop()  # also keeps its id from being used again
        self._helpers = Poller.of_running_loop().calls
        self._queue: deque[Place] = deque()  # the places that cannot enter a lane yet
        self._lanes: dict[object, _Lane] = {}  # by route
        self._is_split = False
        self._present: set[Place] = set()  # the places that their tasks have not left
        self._someone_left: asyncio.Future[None] | None = None  # for flush
        outboxes[key] = ref(self, partial(outboxes.pop, key))

    def add(self, place: Place) -> None:
        """Put the place behind all others."""
        self._present.add(place)
        self._queue.append(place)
        self._fill_lanes()

    def remove(self, place: Place) -> None:
        """Forget a place that its task has left."""
        self._present.discard(place)
        if self._someone_left is not None:
            wake(self._someone_left)
        if place.lane:
            self._advance(place.lane)

    async def flush(self) -> None:
        """Wait until the present tasks have left, or none has left for a while."""
        earlier = [*self._present]
        for place in earlier:
            while place in self._present:
                if self._someone_left is None or self._someone_left.done():
                    self._someone_left = create_future(None)
                if not await await_briefly(self._someone_left):
                    return

    async def lead(self, lane: _Lane) -> None:
        """Start the next calls of a lane that has none on its way."""
        groups = await lane.take(self._helpers)
        lane.calls = len(groups)
        lane.called_at = monotonic()
        for group in groups:
            self._start(lane, group)

    async def catch_up(self, lane: _Lane) -> None:
        """Deal with the calls that have returned, and start the next ones. It never suspends.

        Thousands of tasks may begin their sends before the loop gets to the helper's message. They
        would all queue, although a file could take them directly again.
        """
        self._land_returned(lane)
        while lane.places and not lane.calls and not self._helpers.locked():
            await self.lead(lane)

    def _start(self, lane: _Lane, group: list[Place]) -> None:
        for place in group:
            place.is_in_group = len(group) > 1
        parcels = [place.parcel for place in group]
        parcels[0].expects_room = lane.most > 1
        try:
            is_done = parcels[0].try_directly(parcels)
        except Exception as error:
            self._land(lane, group, error)
            return
        except BaseException:
            self._land(lane, group, UnknownOutcomeError("a signal has interrupted the call"))
            raise
        if is_done:
            self._land(lane, group, None)
            return

        def hand_back(outcome: _Outcome) -> None:
            lane.returned.append((group, outcome))
            self._post(self._land_returned, lane)

        _call_in_helper(partial(parcels[0].call, parcels), hand_back)

    def _post(self, work: Callable[..., None], *arguments: object) -> None:
        with suppress(RuntimeError):  # the loop is closed
            self._loop.call_soon_threadsafe(work, *arguments)

    def _land_returned(self, lane: _Lane) -> None:
        while lane.returned:
            self._land(lane, *lane.returned.popleft())

    def _land(self, lane: _Lane, group: list[Place], outcome: _Outcome) -> None:
        """Deal with a call that has returned, and let the lane go on."""
        self._helpers.release()
        lane.calls -= 1
        lacks_room = isinstance(outcome, FullError) or group[0].parcel.is_waiting()
        if len(group) > 1 and isinstance(outcome, _REFUSALS):
            lane.most = len(group) // 2
            self._put_back(lane, group)
        elif callable(outcome):
            _call_in_helper(outcome, partial(self._post, _finish, group))
        else:
            _finish(group, outcome)
            if isinstance(outcome, OUTAGE):
                self._share_outage(lane, outcome)
            elif isinstance(outcome, FullError):
                _share_refusal(lane, group[0].parcel, outcome)
        if outcome is None and not lacks_room:
            lane.most = min(2 * lane.most, EVENT_MAX_BATCH)
        if lacks_room and not self._is_split:
            self._split(lane)
        self._advance(lane)

    def _share_outage(self, lane: _Lane, error: Exception) -> None:
        """Fail the parcels that have waited for as long as their own call could have taken."""
        if isinstance(error, UnknownOutcomeError):  # they have had no effect
            error = TimedOutError("timed out: an earlier call for the topic has got no answer")
        now = monotonic()
        for place in [*lane.places, *self._queue]:
            if not place.is_gone() and now - place.began >= place.parcel.find_patience():
                place.finish(copy(error))

    def _put_back(self, lane: _Lane, group: list[Place]) -> None:
        lane.places.extendleft(reversed(group))
        for place in group:
            place.lane = lane
            place.is_in_group = False
            if place.is_gone():  # it may be in await_group
                place.wake()

    def _split(self, lane: _Lane) -> None:
        self._is_split = True
        for place in lane.places:
            place.lane = None
        self._queue.extendleft(reversed(lane.places))
        lane.places.clear()

    def _advance(self, lane: _Lane) -> None:
        """Wake the task that must make the next call of the lane, or end the lane."""
        if lane.calls:
            return
        if first := lane.find_first():
            first.wake()
            return
        del self._lanes[lane.route]
        if lane.route is not None and not self._lanes:
            self._is_split = False
        self._fill_lanes()
        if not self._lanes:
            outboxes.pop(self._key, None)

    def _fill_lanes(self) -> None:
        """Move places from the queue to their lanes, until one must wait for the present lanes."""
        while self._queue:
            place = self._queue[0]
            if not place.is_gone():
                route = place.parcel.find_route() if self._is_split else None
                if self._lanes and (route is None) != (None in self._lanes):
                    return
                if (lane := self._lanes.get(route)) is None:
                    lane = self._lanes[route] = _Lane(route)
                    place.wake()
                lane.places.append(place)
                place.lane = lane
            self._queue.popleft()


def _share_refusal(lane: _Lane, refused: Parcel, error: FullError) -> None:
    """Fail the parcels that would have got the same refusal in the same call."""
    if lane.route is not None and refused.needs_room_by(lane.called_at):
        for place in lane.places:
            if not place.is_gone() and place.parcel.needs_room_by(lane.called_at):
                place.finish(copy(error))


def _call_in_helper(work: Callable[[], _Outcome], then: Callable[[_Outcome], None]) -> None:
    """Let a helper call then with the result or the exception of the work."""

    def run() -> None:
        try:
            outcome = work()
        except BaseException as error:
            then(error)
        else:
            then(outcome)

    BackgroundCall(run).start()


def _finish(group: list[Place], outcome: _Outcome) -> None:
    for place in group:
        place.finish(outcome if isinstance(outcome, BaseException) else None)
