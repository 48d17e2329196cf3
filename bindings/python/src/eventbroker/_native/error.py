"""The package's own exceptions. Wrong arguments raise ValueError or TypeError."""

import sys
import threading


class ClosedError(RuntimeError):
    """The broker, topic or consumer is closed."""


class ForkedError(RuntimeError):
    """The process is a forked child, and its parent made a call before the fork.

    The first call loads the library, which does not survive a fork. So let the parent only import
    the package, and create brokers in the children: with gunicorn in the application's startup or
    in post_fork, with Celery in a task or on worker_process_init, and with multiprocessing in the
    function that the child runs. With "forkserver", Linux's default, and with "spawn", the parent
    may have a broker, too, if it opens that under `if __name__ == "__main__"`.
    """


class InternalError(RuntimeError):
    """The library has a bug; please report it. Later calls to the broker raise this too."""


class TimedOutError(TimeoutError):
    """The time is over; the message says what the call was waiting for."""


class FullError(RuntimeError):
    """The partition or the broker is full; the message says why. Nothing was published."""


class InUseError(OSError):
    """Another broker, in this process or in another, has the file open and cannot share it."""


class DamagedError(OSError):
    """The file is damaged or does not belong to a broker. It was not changed.

    On a cluster: the log was replaced or has lost its end. The connection has ended for good.
    """


class StorageError(OSError):
    """The operating system could not use the file, or the file is gone; the message says why."""


class DiskFullError(OSError):
    """The disk is full. The call changed nothing."""


class UnreachableError(ConnectionError):
    """No server or no replica of the cluster can be reached. The call changed nothing."""

    cause: str = "unknown"
    """Why: "no_server", "denied", "no_replica", "old_replica" or "no_storage"; more may come."""


class UnknownOutcomeError(RuntimeError):
    """The cluster has not answered in time, so repeating the call may do the same thing twice.

    The call takes effect before all later calls of this connection, or never. In a file: a
    settlement or a leave has waited too long for the lock, or the sync of the call has failed.
    """


OUTAGE = (UnreachableError, TimedOutError, UnknownOutcomeError)  # a cluster does not answer


def report(error: BaseException) -> None:
    """Pass the exception to threading.excepthook, as if it had ended this thread."""
    thread = threading.current_thread()
    shown = threading.ExceptHookArgs((type(error), error, error.__traceback__, thread))
    try:
        threading.excepthook(shown)
    except BaseException as broken:  # the user may have replaced the hook
        sys.excepthook(type(broken), broken, broken.__traceback__)
