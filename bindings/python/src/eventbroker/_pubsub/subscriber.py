"""Subscriber: how the functions of a subscription are called, and what their results mean."""

from __future__ import annotations

from functools import partial
from sys import intern
from types import FunctionType, MethodType
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from eventbroker._calls import coroutines
from eventbroker._calls.result import warn_about
from eventbroker._native.constants import PUBSUB_FAILED, PUBSUB_FILTERED, PUBSUB_NOT_CALLED
from eventbroker._native.lazy import annotationlib, asyncio, inspect
from eventbroker._values.argument import is_async

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from contextvars import Context
    from inspect import Parameter
    from threading import Event

    from .message import Filter, Message

_POLL = 0.1  # s
_TOPIC_AND_MESSAGE = 2  # arguments
_RETURNED_NONE = "returned None, so its messages fail: return True to confirm"


class Unconfirmed(NamedTuple):
    """The result of a call that has neither confirmed its message nor raised an exception."""

    outcome: int
    text: bytes = b""
    """Why it failed."""


NOT_CALLED = Unconfirmed(PUBSUB_NOT_CALLED)
_FILTERED = Unconfirmed(PUBSUB_FILTERED)


class Subscriber(NamedTuple):
    """The functions of a subscription. accel/pubsub.c reads the first six fields by position."""

    topic: str
    binary: bool
    """Whether payloads are bytes."""
    call: Callable[[Message[Any]], object]
    """Calls the filter and the handler."""
    copy_context: Callable[[], Context] | None
    """Returns the context of one call. None means the context of the caller of drain."""
    ended: list[bool]
    """Empty until the subscription ends. Check it last before a handler begins (PS-08)."""
    thread: list[int]
    """Has one item: the ident of the thread that is in call, or 0."""
    handler: object
    place: coroutines.Place
    may_begin: Event | None
    """An async handler waits for this event, because its loop is not known before."""

    def handle(self, message: Message[Any], ident: int) -> Literal[True] | Unconfirmed:
        """Call the filter and the handler on this thread, which has the ident."""
        _, _, call, copy_context, ended, thread, _, _, _ = self
        context = None if copy_context is None else copy_context()
        try:
            thread[0] = ident
            if ended:
                return NOT_CALLED
            returned = call(message) if context is None else context.run(call, message)
        finally:
            thread[0] = 0
        if returned is True:
            return True
        return self.conclude(returned) if context is None else context.run(self.conclude, returned)

    def conclude(self, returned: object) -> Literal[True] | Unconfirmed:
        """Return True if what call has returned confirms the message (PS-03, PS-12).

        It waits for an async handler, and raises its exception.
        """
        if returned is not True and inspect.isawaitable(returned):
            returned = self._await(returned)
        if returned is True:
            return True
        if type(returned) is Unconfirmed:
            return returned
        if returned is None:
            warn_about(self.handler, _RETURNED_NONE)
        shown = returned if returned is None or returned is False else type(returned).__qualname__
        return Unconfirmed(PUBSUB_FAILED, f"the handler returned {shown}, not True".encode())

    def _await(self, work: Awaitable[object]) -> object:
        while self.may_begin and not self.may_begin.wait(_POLL):
            if self.ended:
                coroutines.discard(work)
                return NOT_CALLED
        if (loop := self.place.loops.register(self.place.own)) and loop.is_current():
            coroutines.discard(work)  # this thread cannot wait for its own loop; drain raises
            return NOT_CALLED
        # A lambda often only wraps a coroutine. If it has unsubscribed itself, it expects the rest.
        is_wrapper = inspect.iscoroutine(work) and not self.ended
        may_skip = is_wrapper or is_async(self.handler)
        is_admitted = True

        def admit(_: object) -> bool:
            nonlocal is_admitted
            is_admitted = not self.ended  # other handlers may have blocked the event loop for long
            return is_admitted

        try:
            return coroutines.run(work, self.place, admit if may_skip else None)
        except coroutines.CutOffError:
            pass
        except asyncio.CancelledError:
            if is_admitted:
                raise
        return NOT_CALLED


def make_subscriber(
    topic: str,
    handler: Callable[..., object],
    accepts: Filter[Any] | None,
    binary: bool,
    context: Context | None,
    place: coroutines.Place,
    may_begin: Event | None,
) -> Subscriber:
    """Return a subscriber. Each call begins in a copy of the context, unless that is None."""
    ended: list[bool] = []
    call = partial(handler, topic) if _takes_topic(handler) else handler
    if accepts is not None:
        call = partial(_call_if_accepted, accepts, call, ended)
    copy_context = None if context is None else context.copy
    topic = intern(topic)  # the accelerator compares topics by identity
    return Subscriber(topic, binary, call, copy_context, ended, [0], handler, place, may_begin)


def _call_if_accepted(
    accepts: Filter[Any], call: Callable[..., object], ended: list[bool], message: Message[Any]
) -> object:
    if not accepts(message):
        return _FILTERED
    return NOT_CALLED if ended else call(message)


def _takes_topic(handler: Callable[..., object]) -> bool:
    """Return whether the handler has the form (topic, message).

    A decorator that only has *args may supply an argument itself. So the function inside must
    also show that its first parameter is the topic, by its name or its type.
    """
    if (required := _count_required(handler)) > 0:
        return required == _TOPIC_AND_MESSAGE
    try:
        first, second, *_ = _list_parameters(handler, follow_wrapped=True)
    except Exception:  # it has fewer parameters, or no signature
        return False
    is_required = second.default is second.empty and second.kind <= second.POSITIONAL_OR_KEYWORD
    is_topic = "topic" in first.name or first.name in ("t", "_") or first.annotation == "str"
    return is_required and is_topic


def _list_parameters(handler: Callable[..., object], follow_wrapped: bool) -> list[Parameter]:
    """Read the annotations as text, because they may name what only a type checker imports."""
    as_text = annotationlib.Format.STRING
    found = inspect.signature(handler, follow_wrapped=follow_wrapped, annotation_format=as_text)
    return [*found.parameters.values()]


def _count_required(handler: Callable[..., object]) -> int:
    """Return how many positional arguments the handler requires, or at most 0 if that is unknown.

    A decorator's own parameters count, because it may supply an argument of the function inside.
    So this reads a function's code, and not its signature, which functools.wraps may have copied.
    """
    if type(handler) is MethodType:
        return _count_required(handler.__func__) - 1
    if type(handler) is FunctionType:
        return handler.__code__.co_argcount - len(handler.__defaults__ or ())
    try:
        parameters = _list_parameters(handler, follow_wrapped=False)
    except Exception:  # some built-in functions have no signature, and a proxy may raise anything
        return 0
    positional = [p for p in parameters if p.kind in (p.POSITIONAL_ONLY, p.POSITIONAL_OR_KEYWORD)]
    return sum(p.default is p.empty for p in positional)
