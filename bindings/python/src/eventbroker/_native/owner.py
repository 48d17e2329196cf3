"""Owner: base class of everything that has a handle of the library."""

from __future__ import annotations

import weakref
from ctypes import byref, c_uint64
from typing import TYPE_CHECKING, Any, NoReturn, Self

from . import log
from .constants import CONNECTED, LOG_ERROR
from .ffi import check

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import TracebackType


class Owner:
    """Owns or borrows a handle of the library. The handle is 0 once it is closed."""

    # Defaults for an object whose __init__ failed.
    _handle = 0
    _binary = False  # whether the payloads are bytes
    _syncs = False  # whether it is in a file whose sends may have to wait for the disk
    _finalizer: weakref.finalize[..., Any] | None = None

    _check = staticmethod(check)  # for the accelerator

    def _own_new(
        self, close: Callable[[int], object], new: Callable[..., int], *arguments: Any
    ) -> int:
        """Own the handle that new(*arguments, address) writes to the address; return the result.

        close(handle) frees it, at the latest when self is collected. If that fails, close returns
        the exception, which a finalizer can only log.
        """
        handle = c_uint64()
        try:
            result = check(new(*arguments, byref(handle)))
            self._handle = handle.value
            self._finalizer = weakref.finalize(self, _finalize, close, handle.value)
            self._finalizer.atexit = False  # _exit closes the brokers at exit
        except BaseException:  # Ctrl-C may come as soon as new has returned
            close(handle.value)
            raise
        return result

    def close(self) -> None:
        """Close this object; later calls raise ClosedError. Closing twice is allowed.

        Calls in progress on other threads finish. In a forked child it does nothing.
        """
        self._close_handle()

    def _close_handle(self) -> object:
        """Close the handle, and return the exception if that has failed."""
        result = None
        if self._finalizer is not None and (alive := self._finalizer.peek()):
            _, _, (close, handle), _ = alive
            result = close(handle)
            self._finalizer.detach()  # not earlier: Ctrl-C may have interrupted close
        self._handle = 0  # not earlier: a closed object must not have an open broker
        return result

    def _may_wait(self) -> bool:
        """Return whether every call may wait, so that an event loop needs an executor thread."""
        return self._handle >= CONNECTED

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self.close()

    def __reduce__(self) -> NoReturn:
        raise TypeError(f"{type(self).__name__} cannot be copied or pickled")


def _finalize(close: Callable[[int], object], handle: int) -> None:
    log_close_error(close(handle))


def log_close_error(result: object) -> None:
    """Log the result of closing if it is an exception, because no caller is left to get it."""
    if isinstance(result, Exception):
        log.write(LOG_ERROR, str(result).encode(errors="backslashreplace"))
