"""Outcome: finishes the work in a handler's result, and finds the failure in it (SV-34).

A result may be any object. So only its type is examined, and none of its own code runs: the
comparisons of an array raise, a mock has every attribute, and an ORM's proxy loads its rows.
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator
from contextlib import suppress
from functools import lru_cache
from types import CoroutineType, GeneratorType, NoneType
from typing import Any, Literal

from eventbroker._native.greenlets import find_greenlet_package
from eventbroker._native.lazy import asyncio, inspect
from eventbroker._values.position import Position

from . import coroutines

type _Kind = Literal[
    "data", "status", "error", "class", "lazy", "collection", "awaitable", "task", "future", "job"
]

_COLLECTIONS: tuple[Any, ...] = (
    *(list, tuple, dict, set, frozenset, deque),
    *(type({}.keys()), type({}.values()), type({}.items())),
)
_INERT = frozenset(("data", "status"))  # kinds that are no work, and contain nothing
_POLL = 0.005  # s; a job of multiprocessing takes no callback after its start
_IF_DONE = "return None if the work is done"


def finish_in_thread(
    result: object, record: object, place: coroutines.Place, admit: coroutines.Admit
) -> None:
    """Wait for the work in the result of a handler of serve, and raise its first failure.

    record is None for a callback. The wait is a task, so that a time limit can cancel the work.
    """
    while type(result) is CoroutineType:
        result = coroutines.run(result, place, admit)
    if _classify(type(result)) == "data":
        return
    outcome = Outcome(result, record)
    if outcome.work and find_greenlet_package():  # the event loop would need a thread
        outcome.wait_for_threads()
    if outcome.work:
        is_async = any(_classify(type(one)) == "awaitable" for one in outcome.work)
        try:
            coroutines.run(outcome.wait(), place if is_async else None, admit)
        finally:
            outcome.cancel()  # an overdue wait never starts
    outcome.raise_failure()


async def finish_in_task(result: object, record: object) -> None:
    """Do the same as finish_in_thread for aserve."""
    outcome = Outcome(result, record)
    await outcome.wait()
    outcome.raise_failure()


class Outcome:
    """The unfinished work and the first failure in a result."""

    def __init__(self, result: object, record: object) -> None:
        """Examine the result. Without a record, only work can fail, and no value does."""
        self.work: list[Any] = []
        self._record: Any = record  # a HeldRecord or a Batch
        self._failure: BaseException | None = None
        self._seen: dict[int, object] = {}  # by id; an awaited pool or client returns itself
        self._results: deque[object] = deque([result])  # of the handler, or of its work
        self._examine()

    async def wait(self) -> None:
        """Wait for all work, even after a failure, because otherwise the retry would overlap it."""
        while self.work:
            work = [*map(_start, self.work)]
            self.work.clear()
            await asyncio.gather(*map(_watch, work), return_exceptions=True)
            for one in work:
                self._collect(one)
            self._examine()

    def wait_for_threads(self) -> None:
        """Do the same as wait without an event loop, as long as no work needs one."""
        while self.work and _classify(type(self.work[0])) in ("future", "job"):
            self._collect(self.work.pop(0))
            self._examine()

    def cancel(self) -> None:
        """Cancel the work that wait has not taken, from any thread."""
        for one in self.work:
            kind = _classify(type(one))
            if type(one) is CoroutineType:
                one.close()
            elif kind == "future":
                one.cancel()
            elif kind == "task":
                with suppress(RuntimeError):  # its loop is closed
                    one.get_loop().call_soon_threadsafe(one.cancel)

    def raise_failure(self) -> None:
        """Raise the first failure, unless the user has settled the record, or found it revoked."""
        if self._failure is None or (self._record is not None and self._record._is_settled()):
            return
        if isinstance(self._failure, Exception):
            raise self._failure
        name = type(self._failure).__qualname__  # as an exception, it could end the event loop
        raise RuntimeError(f"the handler's work ended with {name}") from self._failure

    def _examine(self) -> None:
        """Sort the results, and all that they contain, into work and failures."""
        while self._results:
            result = self._results.popleft()
            self._check_status(result, "")
            parts = deque([result])
            while parts:
                part = parts.popleft()
                kind = _classify(type(part))
                if kind in _INERT or id(part) in self._seen:
                    continue
                if kind != "collection":
                    self._seen[id(part)] = part
                    self._examine_part(part, kind)
                    continue
                values = _list_values(part)
                if part is result and _has_statuses(part, values):
                    for value in values:
                        self._check_status(value, f" in a {type(part).__name__}")
                if issubclass(type(part), dict):
                    values += dict.keys(part)  # type: ignore[arg-type]  # {pool.submit(f, x): x}
                if not _INERT.issuperset(map(_classify, {*map(type, values)})):
                    self._seen[id(part)] = part
                    parts += values

    def _examine_part(self, part: Any, kind: _Kind) -> None:
        if kind == "error":
            self._fail_by_value(part)
        elif kind == "class":
            if issubclass(part, BaseException):
                self._fail_by_value(_returned(f"the class {part.__qualname__}", _IF_DONE))
        elif kind == "lazy" and not (type(part) is GeneratorType and inspect.isawaitable(part)):
            what = f"a lazy {type(part).__name__}, whose work may not have run"
            self._fail(_returned(what, "loop over it in the handler, or return a list"))
        elif kind in ("task", "future") and part.done():
            self._collect(part)
        else:
            self.work.append(part)

    def _check_status(self, value: Any, place: str) -> None:
        if _classify(type(value)) != "status":
            return
        if type(value) is not int:
            if not value:
                self._fail_by_value(_returned(f"False{place}", _IF_DONE))
        elif value == -1:
            what = f"-1{place}, as publish does if the partition is full"
            self._fail_by_value(_returned(what, _IF_DONE))

    def _collect(self, work: Any) -> None:
        """Take the result or the failure of a task, future or job. It blocks until the end."""
        if _classify(type(work)) == "job":
            try:
                self._results.append(work.get())
            except Exception as error:
                self._fail(error)
            return
        try:
            failure = work.exception()
        except BaseException:
            if not work.cancelled():  # a signal has interrupted a greenlet
                raise
            failure = _returned("a future that was cancelled", "let it finish, or return None")
        if failure is None:
            self._results.append(work.result())
        else:
            self._fail(failure)

    def _fail_by_value(self, failure: BaseException) -> None:
        if self._record is not None:
            self._fail(failure)

    def _fail(self, failure: BaseException) -> None:
        if self._failure is None:
            self._failure = failure


def _returned(what: str, hint: str) -> RuntimeError:
    return RuntimeError(f"the handler returned {what}: {hint}")


def _find_kind(kind: type) -> _Kind:
    """Return what the objects of a type mean as a result.

    Iterators are lazy only if they are listed, because the cursor of a finished query is one, too.
    """
    if kind in (bool, int, *_find_classes("numpy", "bool_")):
        return "status"
    if issubclass(kind, Position):  # the most usual tuple, which need not be searched
        return "data"
    if kind.__module__ == "itertools":
        return "lazy"
    lazy = (
        *(Generator, AsyncGenerator, map, filter, zip, enumerate),
        *_find_classes("multiprocessing.pool", "IMapIterator"),
        *_find_classes("asyncio.tasks", "_AsCompletedIterator"),
    )
    meanings: dict[_Kind, tuple[type, ...]] = {
        "error": (BaseException,),
        "class": (type,),
        "future": _find_classes("concurrent.futures", "Future"),
        "task": _find_classes("asyncio", "Future"),
        "job": _find_classes("multiprocessing.pool", "AsyncResult"),
        "awaitable": (Awaitable,),
        "lazy": lazy,
        "collection": _COLLECTIONS,
    }
    return next((name for name, bases in meanings.items() if issubclass(kind, bases)), "data")


_classify: Callable[[type], _Kind] = lru_cache(maxsize=256)(_find_kind)


def _find_classes(module: str, name: str) -> tuple[type, ...]:
    """Return the class if its module is imported. Otherwise no result can be an instance."""
    found = getattr(sys.modules.get(module), name, None)
    return (found,) if isinstance(found, type) else ()


def _list_values(collection: Any) -> list[object]:
    """Return a copy, because other threads may change the collection."""
    kind = type(collection)
    if issubclass(kind, dict):
        return [*dict.values(collection)]
    base = kind if kind in _COLLECTIONS else next(b for b in _COLLECTIONS if issubclass(kind, b))
    return [*base.__iter__(collection)]


def _has_statuses(collection: object, values: list[object]) -> bool:
    """Return whether the collection has bools or ints whose False or -1 would mean failure.

    A tuple or dict with values of several types is a row, such as the (order, False) of Django's
    get_or_create. So is a named tuple.
    """
    kinds = [*map(_classify, {*map(type, values)} - {NoneType})]
    if "status" not in kinds:
        return False
    kind = type(collection)
    if kind in (tuple, dict):
        return sum(one in ("data", "status", "collection") for one in kinds) == 1
    return not issubclass(kind, (tuple, dict))


def _start(work: Any) -> Any:
    """Return the work as a task of the running loop, a future of a thread, or a job."""
    kind = _classify(type(work))
    if kind in ("future", "job"):
        return work
    if kind == "task":
        loop = work.get_loop()
        if loop is asyncio.get_running_loop():
            return work
        if loop.is_running():
            return asyncio.run_coroutine_threadsafe(_await(work), loop)
    return asyncio.create_task(work if type(work) is CoroutineType else _await(work))


async def _await(work: Awaitable[object]) -> object:
    return await work


def _watch(work: Any) -> Awaitable[object]:
    """Return an awaitable that ends with the work. Cancelling it cancels the work, if possible."""
    return _poll(work) if _classify(type(work)) == "job" else asyncio.wrap_future(work)


async def _poll(job: Any) -> None:
    while not job.ready():
        await asyncio.sleep(_POLL)
