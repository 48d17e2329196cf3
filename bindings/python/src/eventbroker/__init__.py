"""Consumer groups, retries and dead letters: in memory, in a file or on a cluster.

>>> from eventbroker import EventBroker
>>> with EventBroker.at("memory:") as broker:  # or "orders.db", or "nats://HOST/NAME"
...     broker.create("orders", groups=["billing"])
...     position = broker.send("orders", json={"item": "book"}, key="ada")
...     billing = broker.serve("orders", "billing", lambda record: print(record.json()))
True
{'item': 'book'}

In memory, the end of the `with` lets the handlers finish the records. A worker that goes on until
Ctrl-C or SIGTERM calls eventbroker.run(billing).

The everyday calls; help(EventBroker.send) and so on describe them:

    EventBroker.at      opens a broker, or creates it
    broker.create       declares a topic with its groups
    broker.send         sends a record, now or later; send_many sends several at once
    broker.cancel       withdraws a record that is not due yet
    broker.serve        calls your handler with each record, and retries it after an exception;
                        serve_batches calls it with several records at once
    broker.consume      does the same for the body of your own loop
    eventbroker.run     waits for Ctrl-C or SIGTERM, and then stops the services cleanly
    broker.retain       keeps the settled records of a topic as a history
    broker.inspect      shows how far the groups are
    broker.find         says what has become of the record with an id
    broker.problems     returns what is wrong, for a health check
    broker.failures     returns the dead letters with their reasons; redeliver sends them again
    broker.backup       writes a copy to a file
    broker.close        finishes the work and closes the broker, as the end of `with` does

For asyncio, put an a in front: aat, asend, aserve, arun. A duration is a timedelta or a number of
seconds, and a time is a datetime or a number like time.time().

The other calls of EventBroker are for operators, or low-level. The package also has:

    MessageBroker       each group acknowledges the messages of a topic one by one
    PubSub              calls your handlers with the messages of a topic
    assign              Kafka's range assignment

The brokers are in a library written in Go. Importing this package finds and checks the library;
if that fails, ImportError says why. The first call loads it. A process can fork until then, and
each child can create its own brokers.

Which library is loaded:
    The package uses the first of these: the library that the process has already loaded, the file
    that EVENTBROKER_LIBRARY names, the file in the package, or build/lib (on Windows
    build/windows/lib) of the checkout around the package. So all languages in a process can share
    a broker; see from_handle. An extension module that links the library must find the file by
    itself, or be imported after the first call. On macOS, the import checks only the version.

The accelerator:
    This optional C extension is faster than ctypes, and EVENTBROKER_PURE=1 turns it off. Both keep
    the GIL during a call to a file that need not wait. So a disk that suddenly hangs holds up all
    threads for that one call.

Ctrl-C interrupts a waiting call within 100 ms, with these effects:
    - send and send_many may have published their record or their whole batch.
    - run and `with broker.serve(...)` wait for running handlers. If one hangs, press Ctrl-C again.
    - close no longer waits for the handlers, but still stops the service or closes the broker.
    - next releases its records, unless Ctrl-C comes just as it returns.
    - After poll, records that you did not get may stay in flight. Call leave and join to get them.
    - A call that waits for a busy file has no effect. But a settlement or a leave is done later.

Other signals:
    The first call installs the library's handlers, which eventbroker.h lists. Yours keep working,
    except for SIGURG. With Popen(..., restore_signals=False), a child no longer inherits that
    SIGPIPE is ignored. An idle main thread wakes for a record, for a signal, and once a second.
    With your own signal.set_wakeup_fd, or on Windows, it wakes every 0.1 s.

The end of the program:
    Close your brokers first. After your atexit functions, handlers get only one second. Python
    ends its thread pools even earlier, so asyncio.to_thread and executors then fail in a handler.

Windows:
    - Ctrl-C ends the package's waits, but not your own Event.wait(). Use run or service.wait().
    - Outside run, Ctrl-Break ends the process, unless you call
      signal.signal(signal.SIGBREAK, signal.default_int_handler).
    - Each event loop gets an extra thread, and its timeouts end up to 50 ms late.
    - A waiting next takes max_payload bytes of memory for each record that it asks for.

gevent and eventlet:
    Async handlers, and the lanes and pools of PubSub, do not work, because they need real threads.
    A call to a file or a cluster blocks all greenlets. PubSub.close does not wait for a handler in
    another greenlet. Warnings of a file or a cluster, and of calls such as create, go to standard
    error instead of the logger.

Free-threaded Python:
    It installs the same wheel and uses ctypes, and the GIL stays off. If a daemon thread creates
    brokers while the process ends, weakref.finalize may print a harmless RuntimeError. A child that
    is forked while other threads run may hang on a lock of the interpreter.

Subinterpreters:
    If they share the GIL, they can use everything. When one ends, its brokers are closed. Close a
    PubSub with lanes or a pool before that, because the process crashes if a handler still runs one
    second later. Warnings of a file or a cluster, and of calls such as create, go to the main
    interpreter's logger, or to standard error.

    With their own GIL, they use ctypes. Lanes and pools raise RuntimeError.
"""

import sys as _sys

from ._native.accelerate import accelerated
from ._native.constants import EVENT_DELAYED as _EVENT_DELAYED
from ._native.error import (
    ClosedError,
    DamagedError,
    DiskFullError,
    ForkedError,
    FullError,
    InternalError,
    InUseError,
    StorageError,
    TimedOutError,
    UnknownOutcomeError,
    UnreachableError,
)
from ._native.ffi import loading as _loading

TYPE_CHECKING = False  # importing typing takes long
if TYPE_CHECKING:
    from . import assign
    from ._classes import *  # noqa: F403
    from ._service.run import arun as arun
    from ._service.run import run as run

# ruff: noqa: F405
__all__ = [
    "DELAYED",
    "AsyncService",
    "Batch",
    "Batches",
    "Blocked",
    "BrokerRecord",
    "ClosedError",
    "Consumer",
    "ConsumerRecord",
    "DamagedError",
    "DeadLetter",
    "DelayedRecord",
    "Delivery",
    "DiskFullError",
    "EventBroker",
    "Failure",
    "ForkedError",
    "FullError",
    "GroupDescription",
    "GroupPartition",
    "GroupRecordStatus",
    "GroupStatus",
    "HeadStatus",
    "HeldRecord",
    "InUseError",
    "InternalError",
    "Message",
    "MessageBroker",
    "PartitionDescription",
    "PendingRecord",
    "Position",
    "Problem",
    "ProducerRecord",
    "PubSub",
    "Rebalance",
    "RecordStatus",
    "Records",
    "Service",
    "Settlement",
    "Status",
    "StorageError",
    "Taken",
    "TimedOutError",
    "Topic",
    "TopicDescription",
    "TopicHistory",
    "TopicStatus",
    "UnknownOutcomeError",
    "UnreachableError",
    "accelerated",
    "assign",
]
# `import *` leaves these out, because it would replace a program's own run, or asyncio's.
_FUNCTIONS = ("arun", "run")
__version__ = "0.7.0"

DELAYED = _EVENT_DELAYED
"""The offset that EventBroker.send returns for a delayed record."""


def _finish_imports() -> None:
    """Run the imports of this package that `-X lazy_imports=all` has put off.

    They check the library, and register hooks for the exit and for forks. Also, their first use
    may come at the exit or in a signal handler, where an import can fail.
    """
    # Only the tests under Wine use a Python without this function; see ci/lib/system/wine.sh.
    if not hasattr(_sys, "get_lazy_imports") or _sys.get_lazy_imports() != "all":
        return
    done = {f"{__name__}.dramatiq"}  # one of its imports may be the caller
    while new := {name for name in _sys.modules.copy() if name.split(".")[0] == __name__} - done:
        done |= new
        for module in filter(None, map(_sys.modules.get, sorted(new))):
            for name in vars(module).copy():
                getattr(module, name)


def _set_modules(names: dict[str, object]) -> None:
    """Let tracebacks, pickles and help() show the names that users import."""
    for name in (*__all__, *_FUNCTIONS):
        if callable(public := names.get(name)):
            public.__module__ = __name__


def _import(name: str) -> object:
    """Import assign or _classes at their first use, so that importing the package is fast."""
    if name in ("GroupDetails", "Letter", "TopicDetails"):  # only pickle asks for them
        from ._values import old_pickles  # noqa: PLC0415

        return getattr(old_pickles, name)
    if name not in (*__all__, *_FUNCTIONS, "Payload"):
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    with _loading:
        if name == "assign":
            import eventbroker.assign  # noqa: PLC0415 - with "from", it would come here again

            _finish_imports()
            return eventbroker.assign
        from . import _classes  # noqa: PLC0415

        _finish_imports()
        _set_modules(vars(_classes))
        for known in (*_classes.__all__, *_FUNCTIONS):
            globals().setdefault(known, getattr(_classes, known))  # a test may have replaced it
    return globals()[name]


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__, *_FUNCTIONS})


_finish_imports()
_set_modules(globals())
if not TYPE_CHECKING:  # otherwise type checkers would accept every name
    __getattr__ = _import
