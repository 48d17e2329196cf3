"""The operations of services and loops. A case has rules for what handlers and callbacks do."""

import asyncio
import re
import threading
import time
from collections import defaultdict
from concurrent.futures import Future
from functools import partial
from typing import TYPE_CHECKING, Any, Self

import forms
import log
import payload
from forms import ASYNC, AsyncFunction, result_of
from gates import Gates
from log import IN_VAIN, require
from threads import attempt
from times import to_duration

import eventbroker
from eventbroker import Batch, EventBroker, HeldRecord, Records

if TYPE_CHECKING:
    from collections.abc import Callable

Step = list[Any]
Rule = dict[str, Any]


class RuleError(Exception):
    """What a rule throws."""


class Case:
    """A broker with the services, loops, gates and notes of one case."""

    def __init__(self, broker: EventBroker, call_broker: AsyncFunction) -> None:
        """Begin without services. call_broker makes the other operations."""
        self.broker = broker
        self.call_broker = call_broker
        self.services: dict[str, Any] = {}  # Service or AsyncService
        self.loops: dict[str, Records] = {}
        self.started: list[Callable[[], bool]] = []  # whether each thread or task has ended
        self.calls: dict[str, list[Any]] = defaultdict(list)  # by service or loop
        self.notes: dict[str, list[Any]] = defaultdict(list)
        self.lock = threading.Lock()  # guards the counters of rules
        self.gates = Gates()
        self.ending = False

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        """End whatever the case has started."""
        async with forms.adapt(self.broker):
            self.ending = True
            self.gates.open_all()
            for loop in [*self.loops.values()]:
                loop.stop()
            for service in [*self.services.values()]:
                await result_of(service.stop())
            await require(lambda: all(has_ended() for has_ended in self.started))
        # Overdue handlers and supervisors may still log.
        await require(lambda: not has_workers())


class Steps:
    """Makes the steps of a case, or those of a handler or callback. Each operation is a method."""

    def __init__(
        self, case: Case, record: HeldRecord | None = None, given: Any = None, batch: Any = None
    ) -> None:
        """The record, the other argument and the batch belong to the handler or callback."""
        self._case = case
        self._record = record
        self._given = given
        self._batch = batch
        self._is_cancelled = False

    async def __call__(self, operation: str, *arguments: Any) -> Any:
        """Make a step and return its result."""
        if method := getattr(self, operation, None):
            return await self._insist(method, *arguments)
        return await self._insist(self._case.call_broker, self._case.broker, operation, *arguments)

    async def serve(
        self, name: str, topic: str, group: str, rules: list[Rule], given: Any = ()
    ) -> None:
        options = to_options(given)
        for key in options.keys() & {"on_assigned", "on_revoked", "on_error"}:
            options[key] = forms.as_handler(partial(self._call_back, key, options[key]))
        handle = self._make_handler(name, rules)

        async def handle_batch(batch: Batch) -> Any:
            steps = Steps(self._case, batch=batch)  # for all records, as is a cancellation
            for record in batch:
                if (result := await handle(record, steps)) not in (None, True):
                    return result
            return None

        call, handler = "serve", forms.as_handler(handle)
        if "batches" in options:
            if options.pop("prefetch", 0):
                raise ValueError("prefetch: serve_batches has no such argument")
            size, wait = options.pop("batches")
            options |= {"size": size, "wait": to_duration(wait)}
            call, handler = "serve_batches", forms.as_handler(handle_batch)
        self._case.services[name] = await self._invoke(call, topic, group, handler, **options)

    async def consume(
        self, name: str, topic: str, group: str, rules: list[Rule], given: Any = ()
    ) -> Any:
        body = self._make_handler(name, rules)
        options = to_options(given)
        size, wait = options.pop("batches", (None, None))
        loop = self._case.broker.consume(topic, group, **options)
        try:
            async with forms.adapt(loop) as records:
                self._case.loops[name] = records
                if self._case.ending:
                    records.stop()
                items = records if size is None else records.batches(size, to_duration(wait))
                async for item in forms.adapt(items):
                    batch = item if isinstance(item, Batch) else None
                    for record in batch or [item]:
                        if await body(record, Steps(self._case, batch=batch)) == "break":
                            return None
        except RuleError as error:
            return str(error)
        return None

    async def stop_loop(self, name: str) -> None:
        await require(lambda: name in self._case.loops)
        self._case.loops[name].stop()

    async def stop(self, name: str, limit: int | None) -> list[Any]:
        return [[r.partition, r.offset] for r in await self._wait(name, "stop", limit)]

    async def late_records(self, name: str, limit: int) -> Any:
        return await self._wait(name, "stop", limit)

    async def drain(self, name: str, limit: int | None) -> Any:
        return await self._wait(name, "drain", limit)

    async def service_idle(self, name: str, limit: int | None) -> str | None:
        try:
            await self._wait(name, "wait_idle", limit)
        except RuleError as error:
            return str(error)
        return None

    async def service_wait(self, name: str, limit: int | None) -> None:
        await self._wait(name, "wait", limit)

    async def run(self, names: list[str]) -> None:
        await forms.invoke(eventbroker, "run", *[await self._service(name) for name in names])

    async def running(self, name: str) -> Any:
        return (await self._service(name)).running

    async def close_service(self, name: str) -> None:
        await forms.invoke(await self._service(name), "close")

    async def progress(self, topic: str, group: str) -> dict[str, Any]:
        description = await self._invoke("describe", topic)
        [found] = [one for one in description.groups if one.name == group]
        partitions = [[p.committed, p.attempts, p.dead_letters] for p in found.partitions]
        return {"members": len(found.members), "partitions": partitions}

    async def causes(self, topic: str, group: str) -> list[Any]:
        thrown = r"(?s)^RuleError: (.*); at services\.py:\d+ in _follow$"
        return [
            [record.partition, record.offset, re.sub(thrown, r"threw \1", reason), member]
            for record, reason, member, _ in await self._invoke("failures", topic, group)
        ]

    async def redeliver_all(self, topic: str, group: str, source: str) -> Any:
        letters = await self._list_letters(topic, group, source)
        return await self._invoke("redeliver", topic, group, letters)

    async def discard_all(self, topic: str, group: str, source: str) -> Any:
        letters = await self._list_letters(topic, group, source)
        return await self._invoke("discard", topic, group, letters)

    async def handled(self, name: str) -> list[Any]:
        return sorted(self._case.calls[name][:], key=lambda call: call[0])

    async def gate(self, gate: str) -> None:
        opened = self._case.gates.arrive(gate)
        await self._insist(lambda: result_of(opened.wait()))  # so that it arrives only once

    async def reached(self, gate: str, count: int) -> None:
        await self._case.gates.reached(gate, count)

    async def open(self, gate: str) -> None:
        await self._case.gates.open(gate)

    async def until(self, step: Step, value: Any) -> None:
        end = time.monotonic() + log.WAIT_TIMEOUT
        while await attempt(self, step) != {"ok": value}:
            if time.monotonic() > end:
                raise AssertionError(IN_VAIN)
            await forms.sleep(0.001)

    async def start(self, step: Step) -> None:
        self._case.started.append(forms.start(attempt(Steps(self._case), step)))

    async def note(self, name: str, step: Step) -> None:
        result = await attempt(self, step)
        self._case.notes[name].append([step[0], result])

    async def notes(self, name: str, count: int) -> list[Any]:
        return await log.wait_for_items(self._case.notes[name], count)

    async def log(self, count: int) -> list[str]:
        return await log.read(count)

    async def settle(self, outcome: str, backoff: int, reason: str | None = None) -> Any:
        has_backoff = outcome == "retry" or (outcome == "release" and backoff != 0)
        arguments = [to_duration(backoff)] if has_backoff else []
        arguments += [] if reason is None else [reason]
        return await forms.invoke(self._record, outcome, *arguments)

    async def fail(self, reason: str | None = None) -> Any:
        arguments = [] if reason is None else [reason]
        return await forms.invoke(self._record, "retry", *arguments)

    async def record(self) -> Any:
        return self._record

    async def header(self, name: str) -> Any:
        record: Any = self._record
        value = record.header(name)
        if name in dict(record.headers):
            return payload.decode(value)
        return "" if value is None else f"{value!r} is not None"

    async def batch(self) -> list[Any]:
        return [payload.read(record) for record in self._batch]

    async def settle_batch(self, outcome: str, reason: str | None = None) -> None:
        arguments = [] if outcome == "ack" or reason is None else [reason]
        await forms.invoke(self._batch, outcome, *arguments)

    async def revoked(self) -> Any:
        return self._record and (await self._record.arevoked() if ASYNC else self._record.revoked)

    async def cancelled(self) -> bool:
        await forms.sleep(0)  # a task learns of its cancellation only when it suspends
        return self._is_cancelled

    async def argument(self) -> Any:
        return str(self._given) if isinstance(self._given, RuleError) else self._given

    async def _insist(self, function: AsyncFunction, *arguments: Any) -> Any:
        """Make a call. If a handler or callback is cancelled in it, remember that and repeat it."""
        try:
            return await function(*arguments)
        except asyncio.CancelledError:
            if self._record is None and self._given is None:
                raise
        self._is_cancelled = True
        return await self._insist(function, *arguments)

    async def _invoke(self, operation: str, *arguments: Any, **options: Any) -> Any:
        return await forms.invoke(self._case.broker, operation, *arguments, **options)

    async def _list_letters(self, topic: str, group: str, source: str) -> Any:
        failures = await self._invoke("failures", topic, group)
        return failures if source == "failures" else [failure.record for failure in failures]

    async def _service(self, name: str) -> Any:
        await require(lambda: name in self._case.services)
        return self._case.services[name]

    async def _wait(self, name: str, method: str, limit: int | None) -> Any:
        is_default = limit is None and method != "wait_idle"
        arguments = [] if is_default else [to_duration(limit)]
        return await result_of(getattr(await self._service(name), method)(*arguments))

    def _make_handler(self, name: str, rules: list[Rule]) -> AsyncFunction:
        """Return a handler that follows the first rule that matches the record."""
        case = self._case
        left = [rule.get("times", float("inf")) for rule in rules]

        async def handle(record: HeldRecord, steps: Steps | None = None) -> Any:
            value = payload.read(record)
            chosen = {}
            with case.lock:
                case.calls[name].append([record.partition, record.offset, value, record.attempt])
                for i, rule in enumerate(rules):
                    if left[i] > 0 and rule.get("match", value) == value:
                        left[i] -= 1
                        chosen = rule
                        break
            steps = steps or Steps(case)
            steps._record = record
            return await steps._follow(chosen, f"{value}#{record.attempt}")

        return handle

    async def _call_back(self, name: str, rule: Rule, *given: Any) -> None:
        record = given[0] if name == "on_error" else None
        await Steps(self._case, record, given[-1])._follow(rule, name)

    async def _follow(self, rule: Rule, text: str) -> Any:
        """Make the steps of a rule, ignoring their errors, and return or raise what it says."""
        if "future" in str(rule.get("ret")):
            return self._start_futures(rule, text)
        for step in rule.get("do", ()):
            await attempt(self, step)
        if rule.get("ret") == "throw":
            raise RuleError(text)
        if rule.get("ret") == "throw_if_cancelled" and await self("cancelled"):
            raise asyncio.CancelledError
        results = {"false": False, "full": -1, "other": 0, "error": RuleError(text)}
        return results.get(rule.get("ret", ""), rule.get("ret"))

    def _start_futures(self, rule: Rule, text: str) -> Any:
        """Return what the rule says. Another thread or task makes its steps and ends the future."""
        kind = rule["ret"]
        first, last = forms.new_future(), forms.new_future()

        async def work() -> None:
            await self._follow({"do": rule.get("do", ())}, text)
            if last.cancelled():  # by a time limit
                return
            if kind == "cancelled_future":
                last.cancel()
            elif kind == "failed_future":
                last.set_exception(RuleError(text))
            else:
                last.set_result(False if kind == "false_future" else None)

        if isinstance(last, Future) and kind != "cancelled_future":
            last.set_running_or_notify_cancel()  # as a pool does, so that it can always end
        if kind == "failed_futures":
            first.set_exception(RuleError(text))
        else:
            first.set_result(None)
        self._case.started.append(forms.start(work()))
        return [first, last] if kind.endswith("futures") else last


def has_workers() -> bool:
    """Report whether a thread or task of a service or loop is still running."""
    if ASYNC and len(asyncio.all_tasks()) > 1:
        return True
    return any(thread.name == "eventbroker-service" for thread in threading.enumerate())


def to_options(given: Any) -> dict[str, Any]:
    """Return a copy of the options with durations as a program writes them."""
    times = ("backoff", "max_backoff", "hand_over", "timeout", "handler_timeout", "retry_for")
    return {name: to_duration(one) if name in times else one for name, one in dict(given).items()}
