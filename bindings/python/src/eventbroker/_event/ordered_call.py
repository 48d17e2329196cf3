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
    from collections.abc import Collection
    from functools import partial

    from .event_broker import EventBroker
    from .topic import Topic


class _Call(PendingCall):
    """A call of a blocking method, which a subclass of the broker may override."""

    result: Any

    def __init__(self, work: partial[Any], broker: EventBroker[Any]) -> None:
        self._work = work
        self._broker = broker
        self._context = copy_context()

    def answer_timeout(self) -> float:
        return get_connection_timeout(self._broker._handle)

    def call(self, batch: list[Any]) -> None:  # noqa: ARG002 - it is never merged
        self.result = self._context.run(self._work)


class _CallForId(_Call):
    only_follows_ids = True

    def record_ids(self) -> Collection[bytes]:
        return [_get_text(self._work, 1, "id")]


class _EndDelays(_Call):
    """Not even calls for other ids may overtake it, because records are due in the calls' order."""

    runs_alone = True


class _Publish(_Call):
    """A call of publish. A batch of them is one publish_many, which has the same results."""

    def __init__(
        self, work: partial[Any], broker: EventBroker[Any], topic: bytes, given: dict[str, Any]
    ) -> None:
        super().__init__(work, broker)
        self._topic = topic
        self._message = (given.get("partition"), payload := given.get("payload"))
        is_usual = bool(given) and type(payload) in (str, bytes) and _is_original(work.func)
        self._kind = (_Publish, id(broker)) if is_usual else None
        self.size = len(payload) if is_usual else 0  # type: ignore[arg-type]

    def batch_kind(self) -> object:
        return self._kind

    def call(self, batch: list[Any]) -> None:
        if len(batch) == 1:
            super().call(batch)
            return
        messages = [pending._message for pending in batch]
        data, count = encode_messages(messages, self._broker._binary, EVENT_MAX_PAYLOAD)
        offsets = (c_int64 * count)()
        names = (self._broker._handle, self._topic, len(self._topic))
        check(abi.event_publish_many(*names, data, len(data), count, offsets))
        for pending, offset in zip(batch, offsets, strict=True):
            pending.result = offset


async def publish_in_order(broker: EventBroker[Any], work: partial[Any]) -> Any:
    """Return the result of EventBroker.publish."""
    await this_thread.budget.before_call()
    if not broker._may_wait():
        return work()
    topic = _get_text(work, 0, "topic")
    given = _name_arguments(work, "topic", "partition", "payload")
    return await _call_in_order(broker, topic, _Publish(work, broker, topic, given))


async def publish_to_topic_in_order(target: Topic[Any], work: partial[Any]) -> Any:
    """Return the result of Topic.publish."""
    await this_thread.budget.before_call()
    if not target._may_wait():
        return work()
    topic = _to_bytes(target._name)
    given = _name_arguments(work, "partition", "payload")
    return await _call_in_order(target._broker, topic, _Publish(work, target._broker, topic, given))


async def publish_many_in_order(broker: EventBroker[Any], work: partial[Any]) -> Any:
    """Return the result of EventBroker.publish_many."""
    return await _work_in_order(_Call, broker, work)


async def call_for_id_in_order(broker: EventBroker[Any], work: partial[Any]) -> Any:
    """Return the result of EventBroker.cancel or forget."""
    return await _work_in_order(_CallForId, broker, work)


async def end_delays_in_order(broker: EventBroker[Any], work: partial[Any]) -> Any:
    """Return the result of EventBroker.end_delay or end_delays."""
    return await _work_in_order(_EndDelays, broker, work)


def must_queue(broker: int, topic: object) -> bool:
    """Do the same as has_send_queue for a topic that is not validated yet."""
    return has_send_queue(broker, _to_bytes(topic))


async def _work_in_order(kind: type[_Call], broker: EventBroker[Any], work: partial[Any]) -> Any:
    await this_thread.budget.before_call()
    if not broker._may_wait():
        return work()
    return await _call_in_order(broker, _get_text(work, 0, "topic"), kind(work, broker))


async def _call_in_order(broker: EventBroker[Any], topic: bytes, call: _Call) -> Any:
    entry = Entry(broker._handle, topic, call, None)
    try:
        await entry.wait()
    finally:
        entry.leave()
    return call.result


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
