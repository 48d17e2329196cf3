"""The awaited calls that keep their order among the sends, such as apublish and acancel.

For example, one task begins asend(id="7", delay=60), and the next begins acancel for that id. On a
thread of its own, the cancel could arrive first and find nothing. So in a file or on a cluster,
these calls pass the topic's send queue, too.

- Each runs the blocking method, so overrides and mocks take effect. Only calls of the package's own
  publish are merged.
- The arguments are not validated yet. Reading them here never fails; the method raises the error.
"""

from __future__ import annotations

from contextvars import copy_context
from ctypes import c_int64
from types import BuiltinMethodType
from typing import TYPE_CHECKING, Any

from eventbroker._calls.broker import get_connection_timeout
from eventbroker._calls.pending_call import PendingCall
from eventbroker._calls.send_queue import Entry, has_send_queue
from eventbroker._calls.wait import this_thread
from eventbroker._native import abi
from eventbroker._native.constants import EVENT_MAX_PAYLOAD
from eventbroker._native.ffi import check
from eventbroker._values.batch import encode_messages

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Collection
    from functools import partial

    from eventbroker._calls.broker import Broker
    from eventbroker._native.owner import Owner


class OrderedCall(PendingCall):
    """A call of a blocking method, which a subclass of the broker may override."""

    result: Any

    def __init__(self, broker: Broker[Any], work: partial[Any], topic: str | None = None) -> None:
        """Store the call. A method of Topic needs topic, because its arguments lack the name."""
        self.broker = broker
        self.topic = _get_text(work, 0, "topic") if topic is None else _to_bytes(topic)
        self._work = work
        self._context = copy_context()

    def answer_timeout(self) -> float:
        return get_connection_timeout(self.broker._handle)

    def call(self, batch: list[Any]) -> None:  # noqa: ARG002 - it is never merged
        self.result = self._context.run(self._work)


class CallForId(OrderedCall):
    """A call of cancel or forget."""

    only_follows_ids = True

    def record_ids(self) -> Collection[bytes]:
        return [_get_text(self._work, 1, "id")]


class EndDelays(OrderedCall):
    """A call of end_delay or end_delays.

    It also keeps its order with calls for other ids, because records become due in that order.
    """

    runs_alone = True


class Publish(OrderedCall):
    """A call of publish. A batch of them is one publish_many, which has the same results."""

    def __init__(self, broker: Broker[Any], work: partial[Any], topic: str | None = None) -> None:
        super().__init__(broker, work, topic)
        names = ("topic", "partition", "payload") if topic is None else ("partition", "payload")
        given = _name_arguments(work, *names)
        self._message = (given.get("partition"), payload := given.get("payload"))
        is_usual = bool(given) and type(payload) in (str, bytes) and _is_original(work.func)
        self._kind = (Publish, id(broker)) if is_usual else None
        self.size = len(payload) if is_usual else 0  # type: ignore[arg-type]

    def batch_kind(self) -> object:
        return self._kind

    def call(self, batch: list[Any]) -> None:
        if len(batch) == 1:
            super().call(batch)
            return
        messages = [pending._message for pending in batch]
        data, count = encode_messages(messages, self.broker._binary, EVENT_MAX_PAYLOAD)
        offsets = (c_int64 * count)()
        names = (self.broker._handle, self.topic, len(self.topic))
        check(abi.event_publish_many(*names, data, len(data), count, offsets))
        for pending, offset in zip(batch, offsets, strict=True):
            pending.result = offset


def in_order[Target: Owner](
    make_call: Callable[[Target, partial[Any]], OrderedCall],
) -> Callable[[Target, partial[Any]], Awaitable[Any]]:
    """Return a replacement for acall that passes the topic's send queue."""

    async def run(target: Target, work: partial[Any]) -> Any:
        await this_thread.budget.before_call()
        if not target._may_wait():
            return work()
        call = make_call(target, work)
        entry = Entry(call.broker._handle, call.topic, call, None)
        try:
            await entry.wait()
        finally:
            entry.leave()
        return call.result

    return run


def must_queue(broker: int, topic: object) -> bool:
    """Do the same as has_send_queue for a topic that is not validated yet."""
    return has_send_queue(broker, _to_bytes(topic))


def _get_text(work: partial[Any], index: int, name: str) -> bytes:
    """Return the argument that has this index or this name."""
    return _to_bytes(work.args[index] if index < len(work.args) else work.keywords.get(name))


def _name_arguments(work: partial[Any], *names: str) -> dict[str, Any]:
    """Return the arguments by their names, or nothing if they are not exactly these."""
    given = dict(zip(names, work.args, strict=False), **work.keywords)
    is_exact = len(work.args) + len(work.keywords) == len(names) and given.keys() == {*names}
    return given if is_exact else {}


def _to_bytes(text: Any) -> bytes:
    """Return a name in UTF-8. The call itself raises the error for a wrong name."""
    return str.encode(text, errors="replace") if issubclass(type(text), str) else b""


def _is_original(method: Any) -> bool:
    """Return whether a bound method is the package's own. A batch would bypass an override."""
    if isinstance(method, BuiltinMethodType):  # of the accelerator
        return True
    return str(getattr(method, "__globals__", {}).get("__package__")) == __package__
