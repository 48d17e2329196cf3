"""What aserve adds to the rules of services, which the corpus proves."""

import asyncio
import gc
import signal
import sys
import threading
from contextlib import nullcontext, suppress
from functools import partial
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually, location
from homes import HOMES, new_home

from eventbroker import EventBroker, HeldRecord, Records
from eventbroker._native.system import system

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterator
    from pathlib import Path


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    """A broker whose topic t has eight partitions with two records each."""
    with EventBroker(10) as broker:
        broker.create("t", 8)
        broker.publish_many("t", [(p, payload) for payload in "ab" for p in range(8)])
        yield broker


def run(main: Coroutine[Any, Any, object]) -> None:
    asyncio.run(asyncio.wait_for(main, HANG))


def progress(broker: EventBroker) -> tuple[int, int, int]:
    """Return the members, the acknowledged records and the failed attempts of the only group."""
    [group] = broker.describe("t").groups
    parts = group.partitions
    return len(group.members), sum(p.committed for p in parts), sum(p.attempts for p in parts)


class Hangs:
    """A handler that waits for ever, and needs several iterations of the event loop to clean up."""

    def __init__(self) -> None:
        self.began: asyncio.Queue[None] = asyncio.Queue()
        self.cleaned = 0

    async def __call__(self, _: HeldRecord) -> None:
        self.began.put_nowait(None)
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(0.01)
            self.cleaned += 1


@pytest.mark.alone
def test_everything_runs_in_the_callers_loop_and_ends_with_the_block(broker: EventBroker) -> None:
    contexts: set[tuple[object, ...]] = set()

    async def track(*_: object) -> None:
        await asyncio.sleep(0)
        threads = frozenset(threading.enumerate()) - before
        contexts.add((asyncio.get_running_loop(), *(thread.name for thread in threads)))

    async def main() -> None:
        tasks = asyncio.all_tasks()
        callbacks: Any = {"on_assigned": track, "on_revoked": track}
        async with broker.aserve("t", "g", track, handler_timeout=HANG, **callbacks) as service:
            await service.wait_idle(HANG)
        pollers = [] if system.HAS_DESCRIPTORS else ["eventbroker-poller"]
        assert contexts == {(asyncio.get_running_loop(), *pollers)}
        assert asyncio.all_tasks() == tasks

    before = frozenset(threading.enumerate())
    run(main())


@pytest.mark.parametrize("is_eager", [False, True])
def test_as_many_handlers_run_as_there_are_workers(broker: EventBroker, is_eager: bool) -> None:
    async def main() -> None:
        if is_eager:
            asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
        running: set[object] = set()
        full = asyncio.Event()
        counts = []
        tasks = []

        async def handle(record: HeldRecord) -> None:
            running.add(record)
            counts.append(len(running))
            tasks.append(asyncio.current_task())
            if len(running) == 5:
                full.set()
            await full.wait()
            for _ in range(10 * record.partition * (record.offset == 0)):
                await asyncio.sleep(0)
            running.remove(record)

        service = await broker.aserve("t", "g", handle, workers=5)
        await service.drain()
        assert (max(counts), len({*tasks})) == (5, 16)  # and each has a task of its own

    run(main())


@pytest.mark.parametrize("at_its_end", [False, True])
def test_cancelling_the_block_cancels_the_handlers(broker: EventBroker, at_its_end: bool) -> None:
    async def main() -> None:
        async def serve() -> None:
            async with broker.aserve("t", "g", handler, workers=2, **callbacks):
                await asyncio.gather(*(handler.began.get() for _ in range(3)))
                is_ready.set()
                if not at_its_end:
                    await asyncio.Event().wait()

        handler = Hangs()
        is_ready = asyncio.Event()
        revoked = list[object]()
        callbacks: Any = {"on_assigned": handler, "on_revoked": revoked.extend}
        task = asyncio.create_task(serve())
        await is_ready.wait()
        while task.cancel():  # again and again, like a cancel scope of anyio
            await asyncio.sleep(0)
        assert (task.cancelled(), handler.cleaned, progress(broker)) == (True, 3, (0, 0, 0))
        assert revoked == [*range(8)]

    run(main())


def test_the_end_of_the_loop_gives_the_records_back(
    broker: EventBroker, caplog: pytest.LogCaptureFixture
) -> None:
    async def main() -> Hangs:
        async def handle(record: HeldRecord) -> None:
            with suppress(asyncio.CancelledError) if record.partition % 2 else nullcontext():
                await (handler(record) if record.partition == 7 else asyncio.Event().wait())

        handler = Hangs()
        await broker.aserve("t", "g", handle, workers=8, max_attempts=1)
        await handler.began.get()
        return handler

    assert (asyncio.run(main()).cleaned, progress(broker), caplog.text) == (1, (0, 0, 0), "")


def exit_and_uninstall(number: int, _: object) -> None:
    signal.signal(number, signal.SIG_IGN)
    sys.exit(3)


def exit_without_arguments(number: int, frame: object) -> None:
    del number, frame
    sys.exit(3)


@pytest.mark.parametrize(
    ("on_signal", "kind"),
    [
        (signal.default_int_handler, KeyboardInterrupt),
        (exit_and_uninstall, SystemExit),
        (exit_without_arguments, SystemExit),
        (partial(lambda code, *_: sys.exit(code), 3), SystemExit),
    ],
)
def test_an_exit_of_a_signal_handler_ends_the_loop_and_counts_no_attempt(
    broker: EventBroker,
    caplog: pytest.LogCaptureFixture,
    request: pytest.FixtureRequest,
    on_signal: Callable[..., None],
    kind: type[BaseException],
) -> None:
    earlier = signal.signal(signal.SIGTERM, on_signal)
    request.addfinalizer(partial(signal.signal, signal.SIGTERM, earlier))

    async def handle(record: HeldRecord) -> None:
        if record.payload == "b":
            signal.raise_signal(signal.SIGTERM)

    async def main() -> None:
        async with broker.aserve("t", "g", handle, max_attempts=1) as service:
            await service.wait(HANG)

    with pytest.raises(kind):
        asyncio.run(main())
    gc.collect()
    assert (progress(broker), broker.failures("t", "g"), caplog.text) == ((0, 8, 0), [], "")


@pytest.mark.parametrize("is_signal", [False, True])
def test_an_exit_in_the_loop_of_another_task_counts_unless_it_is_a_signal(
    broker: EventBroker, request: pytest.FixtureRequest, *, is_signal: bool
) -> None:
    earlier = signal.signal(signal.SIGTERM, exit_and_uninstall)
    request.addfinalizer(partial(signal.signal, signal.SIGTERM, earlier))

    async def work(records: Records) -> None:
        async for _ in records:
            if is_signal:
                signal.raise_signal(signal.SIGTERM)
            sys.exit(3)

    async def main() -> None:
        async with broker.consume("t", "g", max_attempts=1) as records:
            await asyncio.gather(work(records))

    with pytest.raises(SystemExit):
        asyncio.run(main())
    assert len(broker.failures("t", "g")) == (0 if is_signal else 1)


@pytest.mark.parametrize("home", HOMES)
@pytest.mark.parametrize("has_on_error", [False, True])
def test_an_exit_of_a_handler_ends_the_loop_and_counts_an_attempt(
    home: str, tmp_path: Path, caplog: pytest.LogCaptureFixture, *, has_on_error: bool
) -> None:
    errors: list[BaseException] = []

    async def on_error(_: HeldRecord, error: BaseException) -> None:
        await asyncio.sleep(0)
        errors.append(error)

    async def main(broker: EventBroker) -> None:
        hook = on_error if has_on_error else None
        options: dict[str, Any] = {"max_attempts": 2, "backoff": 0, "on_error": hook}
        async with broker.aserve("t", "g", lambda _: sys.exit(3), **options) as service:
            await service.wait_idle(HANG)

    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("t", groups=["g"])
        broker.send("t", "x")
        for _ in range(2):
            with pytest.raises(SystemExit, match="3"):
                asyncio.run(main(broker))
        eventually(lambda: broker.failures("t", "g"))
        assert broker.failures("t", "g")[0].reason.startswith("SystemExit: 3")
    assert len(errors) + caplog.text.count("handler failed") == 2


@pytest.mark.parametrize("waits", [True, False])
def test_a_cancellation_stays_with_its_record(broker: EventBroker, waits: bool) -> None:
    async def handle(record: HeldRecord) -> None:
        if (record.partition, record.offset) == (0, 0) and (task := asyncio.current_task()):
            task.cancel()
            if not waits:
                return
        await asyncio.sleep(0)

    async def main() -> None:
        await (await broker.aserve("t", "g", handle, max_attempts=1)).drain()

    run(main())
    failures = [(*one.record[1:3], one.reason) for one in broker.failures("t", "g")]
    reason = "CancelledError" + location(handle, 5)
    assert (progress(broker), failures) == ((0, 16, 0), [(0, 0, reason)] * waits)


def test_callbacks_go_on_after_their_task_was_cancelled(broker: EventBroker) -> None:
    def cancel(_: object) -> None:
        if task := asyncio.current_task():
            task.cancel()

    async def main() -> None:
        async with broker.aserve(
            "t", "g", id, on_assigned=cancel, on_revoked=revoked.extend
        ) as one:
            await one.drain()

    revoked: list[int] = []
    run(main())
    assert revoked == [*range(8)]


def test_a_task_that_outlives_its_handler_can_wait_for_the_service(broker: EventBroker) -> None:
    async def main() -> None:
        async def drain() -> tuple[int, int, int]:
            await service.drain()
            return progress(broker)

        async def handle(_: HeldRecord) -> None:
            if started.empty() and not progress(broker)[1]:
                started.put_nowait(asyncio.create_task(drain()))
            else:
                await asyncio.sleep(0)

        started: asyncio.Queue[asyncio.Task[Any]] = asyncio.Queue()
        async with broker.aserve("t", "g", handle) as service:
            assert await (await started.get()) == (0, 16, 0)

    run(main())


def test_another_loop_can_stop_the_service(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", handler := Hangs()) as service:
            await handler.began.get()
            assert len(await asyncio.to_thread(asyncio.run, service.stop(0))) == 1
        assert handler.cleaned == 1

    run(main())


def test_a_service_whose_loop_does_not_run(broker: EventBroker) -> None:
    loop = asyncio.new_event_loop()
    service = loop.run_until_complete(broker.aserve("t", "g", lambda _: None))
    with pytest.raises(RuntimeError, match="belongs to another event loop, which is not running"):
        run(service.wait_idle())
    loop.run_until_complete(service.stop())
    with pytest.raises(RuntimeError, match="starts only once"):
        loop.run_until_complete(service)
    loop.close()
    run(service.stop())


def test_a_call_that_blocks_the_handlers_warns(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", lambda _: None) as service:
            broker.join("t", "other", "m")
            with pytest.raises(RuntimeWarning, match="blocks the event loop"):  # an error in tests
                broker.wait_idle("t", "other", HANG)
            await service.wait_idle(HANG)

    run(main())


def test_a_call_that_would_wait_for_the_handlers_raises(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", lambda _: None) as service:
            broker.publish_many("t", [(0, "c")] * 8)
            with pytest.raises(RuntimeError, match=r"would block the event loop.*await_idle"):
                broker.wait_idle("t", "g", HANG)
            with pytest.raises(RuntimeError, match=r"would block the event loop.*asend"):
                broker.send("t", "d", partition=0, timeout=HANG)
            with pytest.raises(RuntimeError, match=r"would block the event loop.*asend"):
                broker.send_many("t", ["d"] * 60, timeout=HANG)
            await service.wait_idle(HANG)
            broker.wait_idle("t", "g")  # need not wait
            broker.send("t", "e", timeout=HANG)
        assert progress(broker)[1] == 16 + 8 + 1

    run(main())


def test_a_service_that_was_not_started(broker: EventBroker) -> None:
    service: Any = broker.aserve("t", "g", print)
    with pytest.raises(RuntimeError, match="was not started: use `async with`"):
        run(service.drain())
    with pytest.raises(TypeError, match="aserve needs `async with`"), service:
        pass
    with pytest.warns(RuntimeWarning, match="of t for g> was never started"):
        broker.aserve("t", "g", print)
    assert broker.groups("t") == []


def test_serve_in_a_running_loop(broker: EventBroker) -> None:
    """Its waits can be awaited."""

    async def main() -> None:
        loop = asyncio.get_running_loop()
        iterations = threading.Semaphore(0)

        def handle(_: HeldRecord) -> None:
            loop.call_soon_threadsafe(iterations.release)
            iterations.acquire()

        async with broker.serve("t", "g", handle) as service:
            await service.await_idle(HANG)
            broker.publish("t", 0, "c")
            await asyncio.gather(service.await_end(), service.adrain())
        assert broker.describe("t").groups[0].partitions[0].committed == 3

    run(main())


def test_stop_cancels_a_late_async_handler_of_serve(broker: EventBroker) -> None:
    began = threading.Event()
    cancelled = threading.Event()

    async def handle(_: HeldRecord) -> None:
        try:
            began.set()
            await asyncio.Event().wait()
        finally:
            cancelled.set()

    service = broker.serve("t", "g", handle)
    assert began.wait(HANG)
    assert len(service.stop(0)) == 1
    assert cancelled.wait(HANG)
    service.wait(HANG)
    assert progress(broker) == (0, 0, 0)


def test_a_cancel_scope_of_anyio_cancels_the_end_only_once(broker: EventBroker) -> None:
    anyio = pytest.importorskip("anyio")
    cancels: list[object] = []
    entered = asyncio.Event()

    class Counted(asyncio.Task[None]):
        def cancel(self, msg: object = None) -> bool:
            cancels.append(msg)
            return super().cancel(msg)

    async def handle(_: object) -> None:
        entered.set()
        try:
            await asyncio.Event().wait()
        finally:
            for _ in range(200):
                await asyncio.sleep(0)

    async def host() -> None:
        with anyio.CancelScope() as scope:
            async with broker.aserve("t", "g", handle):
                await broker.asend("t", "x")
                await entered.wait()
                scope.cancel()
        assert scope.cancelled_caught

    async def main() -> None:
        await Counted(host())

    asyncio.run(main())
    assert len(cancels) == 1
