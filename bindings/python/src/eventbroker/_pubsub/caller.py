"""Caller: settles the deliveries whose handlers have not confirmed them."""

from __future__ import annotations

from ctypes import byref

from eventbroker._calls.reason import make_reason
from eventbroker._calls.result import describe_error
from eventbroker._native import abi, log
from eventbroker._native.constants import PUBSUB_FAILED
from eventbroker._native.error import report
from eventbroker._native.structs import Log

from .subscriber import NOT_CALLED, Unconfirmed


class Caller:
    """What drain does after a call. It raises an interrupt again (PS-03).

    An interrupt is an exception such as KeyboardInterrupt or SystemExit, which is no Exception.
    """

    busy = False  # running the user's code, which may take forever; only threads read it
    not_called = NOT_CALLED  # for the accelerator

    def settle(self, token: int, result: Unconfirmed | BaseException) -> int:
        """Report the result, and log its warning. Return the library's status."""
        if not isinstance(result, BaseException):
            return self._settle(token, *result)
        if not isinstance(result, Exception):
            return self._interrupt(token, result)
        try:
            text = describe_error(result)
            reason = make_reason(result, text)
        except BaseException as interrupt:  # from the exception's own methods, or Ctrl-C
            return self._interrupt(token, interrupt)
        return self._fail(token, text, reason, result)

    def _settle(self, token: int, outcome: int, text: bytes) -> int:
        if outcome == PUBSUB_FAILED:  # only this call returns the warning
            return self._fail(token, text, text)
        self.busy = False
        return int(abi.pubsub_settle(token, outcome, text, len(text)))

    def _fail(self, token: int, text: bytes, reason: bytes, error: Exception | None = None) -> int:
        """Report a failure and log it. Return a failed status, because drain must go on."""
        self.busy = False
        entry = Log()
        status: int = abi.pubsub_fail(token, text, len(text), reason, len(reason), byref(entry))
        if entry.level:
            log.write(entry.level, entry.text, error)
        return status

    def _interrupt(self, token: int, interrupt: BaseException) -> int:
        self._settle(token, PUBSUB_FAILED, describe_error(interrupt))
        raise interrupt


class ThreadCaller(Caller):
    """What a thread of the broker does after a call. It reports an interrupt, and goes on."""

    def report(self, error: BaseException) -> None:
        """Pass the error to threading.excepthook, which is the user's code."""
        self.busy = True
        report(error)
        self.busy = False

    def _interrupt(self, token: int, interrupt: BaseException) -> int:
        text = describe_error(interrupt)
        self.report(interrupt)
        return self._settle(token, PUBSUB_FAILED, text)
