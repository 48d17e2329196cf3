"""Lifetime: the blocks and the closing of a PubSub, and the event loop that they give it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Self

from eventbroker._calls import broker_log, coroutines
from eventbroker._calls.background_call import arun
from eventbroker._calls.broker import Broker
from eventbroker._calls.shield import shield_after
from eventbroker._calls.user_loop import blocking
from eventbroker._calls.worker import copy_for_thread
from eventbroker._native.accelerate import accelerator
from eventbroker._values.payload import Payload

from . import pubsub_thread
from .closing import INSTEAD_OF_CLOSE, finish_work
from .handlers import Handlers, of_broker

if TYPE_CHECKING:
    from collections.abc import Callable
    from contextlib import AbstractContextManager


class Lifetime(Broker[Payload]):
    """The base class of PubSub."""

    # Defaults for a borrower, which calls no handlers, and for an object whose __init__ failed.
    _owned = 0
    _handlers: Handlers | None = None
    _is_in_memory = False
    _is_accelerated = False  # not while it seeks a loop or closes, because publish must notice that
    _seeks_loop = False  # for an async handler that was subscribed outside of a loop
    _is_closing = False

    def close(self) -> None:
        """Deliver the messages that wait, close the broker, and wait for the running handlers.

        The handlers also get the messages that they publish meanwhile, each up to three times.
        Further retries, and the messages of other publishers, get as much time again, but at least
        a second. With the synchronous dispatcher, close calls the handlers itself. A warning counts
        the messages that are left. With a path, the messages stay in the file instead.

        Ctrl-C closes the broker at once, and so does an exception that leaves the `with`. Both
        cancel the async handlers in your event loop. Calls that wait on other threads, and later
        calls, raise ClosedError. Closing twice is allowed; if Ctrl-C interrupted the first call,
        the second one waits again for the running handlers. In a forked child it does nothing.

        close skips the last wait in a handler, and for handlers that have exceeded handler_timeout.
        In one of the broker's own handlers, it delivers nothing.

        Raises:
            RuntimeError: async handlers run in the caller's event loop; await aclose.
            DiskFullError, StorageError, DamagedError: the broker is closed, but its file may lack
                changes.
        """
        self._close(pubsub_thread.find_caller())

    def _close(self, caller: Handlers | None) -> None:
        """Do the work of close. caller has the handler that closes, if there is any."""
        if (handlers := self._handlers) is not None and self._handle and caller is not handlers:
            handlers.refuse_blocking("close", INSTEAD_OF_CLOSE)
            try:
                self._is_closing = True
                self._is_accelerated = False
                finish_work(handlers, caller)
            except BaseException:
                self._abort()
                raise
        self._close_and_wait(caller)

    def _close_at_once(self) -> None:
        """Close without waiting. No handler begins afterwards."""
        pubsub_thread.begin_close(self._owned)
        self._handle = 0  # not earlier: a closed object must not have an open broker
        if self._handlers is not None:
            self._handlers.clear()

    def _abort(self) -> None:
        """Also cancel the handlers in the program's loops: they may wait for the failed code."""
        self._close_at_once()
        if self._handlers is not None and pubsub_thread.find_caller() is not self._handlers:
            self._handlers.loops.cancel_calls()

    def _close_and_wait(self, caller: Handlers | None) -> None:
        """Close without delivering more messages, and wait for the running handlers."""
        self._close_at_once()
        if self._handlers is None or not self._owned:
            return
        error = pubsub_thread.wait_until_closed(self._handlers, caller)
        broker_log.flush()  # for the lost messages, and handlers that have exceeded their timeout
        if error is not None:
            self._owned = 0  # so that only the first close raises it
            raise error

    def __enter__(self) -> Self:
        self._note_use()
        return self

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        if kind is None:
            self.close()
        else:
            self._abort()
            self._close_and_wait(pubsub_thread.find_caller())

    async def aclose(self) -> None:
        """Do the same as close for asyncio: other tasks run while this one waits.

        A cancellation closes the broker at once.
        """
        self._adopt_loop()
        await self._aclose_with(self._close)

    async def __aenter__(self) -> Self:
        if self._handlers is not None and (loop := coroutines.find_user_loop()) is not None:
            self._handlers.loops.set_default(loop)
        self._note_use()
        return self

    async def __aexit__(self, kind: type[BaseException] | None, *_: object) -> None:
        if kind is None:
            await self.aclose()
        elif kind is GeneratorExit:  # which may forbid awaiting
            self.__exit__(kind)
        else:
            self._abort()
            with shield_after(kind):
                await self._aclose_with(self._close_and_wait)

    async def _aclose_with(self, close: Callable[[Handlers | None], None]) -> None:
        try:
            await arun(partial(copy_for_thread().run, close, pubsub_thread.find_caller()))
        except BaseException:
            self._abort()
            raise

    def _adopt_loop(self) -> None:
        """Let the async handlers without a loop run in the caller's, unless they have another."""
        if (handlers := self._handlers) is not None:
            if (loop := coroutines.find_user_loop()) is not None and handlers.loops.may_adopt():
                handlers.loops.set_default(loop)
            handlers.is_used.set()

    def _note_use(self) -> None:
        """Do the same as _adopt_loop, quickly if no handler needs that."""
        if (handlers := self._handlers) is None or (
            handlers.is_used.is_set() and not self._seeks_loop
        ):
            return
        self._adopt_loop()
        self._seeks_loop = self._seeks_loop and handlers.loops.may_adopt()
        if not self._seeks_loop and not self._is_closing:
            self._is_accelerated = self._is_in_memory and accelerator is not None

    def _blocking(self, call: str, instead: str) -> AbstractContextManager[None]:
        """Return the block for a wait for the handlers. Raise if it would block their loop."""
        if (handlers := self._handlers or of_broker.get(self._handle)) is None:
            return blocking()
        handlers.refuse_blocking(call, instead)
        return blocking(handlers.loops)
