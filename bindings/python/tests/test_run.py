"""What run and arun add to the library's rule, which the corpus proves: signals and tasks."""

import asyncio
import re
import signal
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually, waits
from systems import OWN_CONSOLE

from eventbroker import EventBroker, TimedOutError, arun, run
from eventbroker._service.member import Member

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator

    RunPython = Callable[..., subprocess.CompletedProcess[str]]


def start(run_python: RunPython, call: str) -> tuple[str, str, int]:
    program = f"import signalled; signalled.{call}"
    done = run_python(program, OWN_CONSOLE, PYTHONWARNINGS="error,ignore:This process")  # a fork
    errors = re.sub("(?m)^(serving|run waits for a handler): .*\n", "", done.stderr)
    return done.stdout, errors, done.returncode


def members(broker: EventBroker) -> list[str]:
    return [member for group in broker.describe("t").groups for member in group.members]


@pytest.fixture
def broker() -> Iterator[EventBroker]:
    with EventBroker.at("memory:") as broker:
        broker.create("t")
        yield broker


def test_an_import_of_all_names_keeps_the_programs_own_run() -> None:
    names: dict[str, object] = {"run": print, "arun": print}
    exec("from eventbroker import *", names)
    assert (names["EventBroker"], names["run"], names["arun"]) == (EventBroker, print, print)


@pytest.mark.long
def test_signals(run_python: RunPython) -> None:
    assert start(run_python, "main()") == ("", "", 0)


def test_repeats_of_a_signal(run_python: RunPython) -> None:
    assert start(run_python, "repeats()") == ("", "", 0)


def test_a_second_sigterm_ends_a_blocked_loop(run_python: RunPython) -> None:
    code = 3 if sys.platform == "win32" else -signal.SIGTERM  # 3 is from the C runtime
    ended = start(run_python, "a_second_sigterm_ends_a_blocked_loop()")
    assert ended == ("after the first", "", code)


@pytest.mark.parametrize("form", ["run", "arun"])
@pytest.mark.parametrize("rounds", [30, pytest.param(1000, marks=pytest.mark.slow)])
def test_a_storm(run_python: RunPython, form: str, rounds: int) -> None:
    assert start(run_python, f"storm({form!r}, {rounds})") == ("", "", 0)


def test_another_thread_only_waits(broker: EventBroker, caplog: pytest.LogCaptureFixture) -> None:
    before = signal.getsignal(signal.SIGTERM)
    with ThreadPoolExecutor(1) as pool, broker.serve("t", "g", id) as service:
        thread = pool.submit(threading.get_ident).result()
        ended = pool.submit(run, service)
        eventually(lambda: waits(thread))
        assert (signal.getsignal(signal.SIGTERM), service.running) == (before, True)
    assert ended.result() is None
    assert caplog.text.count("run gets no signals outside the main thread") == 1


@pytest.mark.skipif(sys.platform == "win32", reason="its loops have no add_signal_handler")
def test_arun_warns_of_a_later_signal_handler(
    broker: EventBroker, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def displace() -> None:
        async with broker.aserve("t", "g", id) as service:
            running = asyncio.create_task(arun(service))
            await asyncio.sleep(0)
            assert "signal=" not in caplog.text
            asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, int)
            await asyncio.to_thread(eventually, lambda: "signal=SIGTERM" in caplog.text)
        await running

    monkeypatch.setattr("eventbroker._service.run._LONGEST_SLEEP", 0.01)
    asyncio.run(displace())
    assert caplog.text.count("run does not get a signal") == 1


def test_the_exception_of_a_crashed_worker_is_raised(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    def crash(member: Member, *arguments: int) -> object:
        if member._group == "crashes":
            raise MemoryError("no buffer")
        return try_step(member, *arguments)

    try_step = Member.try_step
    monkeypatch.setattr(Member, "try_step", crash)
    with pytest.raises(MemoryError, match="no buffer"):
        run(broker.serve("t", "g", id), broker.serve("t", "crashes", id))
    with pytest.raises(MemoryError, match="no buffer"):
        asyncio.run(arun(broker.serve("t", "g", id), broker.aserve("t", "crashes", id)))
    assert members(broker) == []


def test_run_does_not_block_the_loop_of_async_handlers(broker: EventBroker) -> None:
    async def handle(_: object) -> None:
        run(other)

    with broker.serve("t", "h", id) as other, broker.serve("t", "g", handle) as service:
        broker.send("t", "a")
        with pytest.raises(TimedOutError, match="cannot end while run waits"):
            service.wait_idle(HANG)
        assert other.running


def test_a_cancelled_arun_cancels_all_handlers_and_awaits_them(broker: EventBroker) -> None:
    async def hang(_: object) -> None:
        began.put_nowait(None)
        try:
            await asyncio.sleep(HANG)
        finally:
            cancelled.append(None)
            while len(cancelled) < 2:  # so the services cannot be ended one after the other
                await asyncio.sleep(0)

    async def main() -> None:
        services = [await broker.aserve("t", "g", hang), broker.aserve("t", "h", hang)]
        task = asyncio.create_task(arun(*services, threads))
        for _ in services:
            await began.get()
        task.cancel()
        await asyncio.wait([task])
        assert task.cancelled()
        assert (len(cancelled), threads.running) == (2, False)
        assert asyncio.all_tasks() == {asyncio.current_task()}

    began: asyncio.Queue[None] = asyncio.Queue()
    cancelled: list[None] = []
    for group in "gh":
        broker.create_group("t", group)
    broker.send("t", "a")
    with broker.serve("t", "i", id) as threads:
        asyncio.run(main())
    for group in "gh":
        with broker.consume("t", group, timeout=0) as records:
            assert [record.attempt for record in records] == [1]


def test_a_failed_start_stops_what_arun_has_started(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", id, member="own") as own:
            new = [broker.aserve("t", "g", id, member=name) for name in ("first", "own", "last")]
            with pytest.raises(ValueError, match="member"):
                await arun(own, *new)
            assert (own.running, members(broker)) == (True, ["own"])

    asyncio.run(main())


def test_a_service_of_another_loop_is_refused(broker: EventBroker) -> None:
    with closing(asyncio.new_event_loop()) as loop:
        service = loop.run_until_complete(broker.aserve("t", "g", id))
        with pytest.raises(RuntimeError, match="belongs to another event loop"):
            asyncio.run(arun(service))
        loop.run_until_complete(service.stop())


def test_a_wrong_argument_gets_a_hint(broker: EventBroker) -> None:
    async def main() -> None:
        async with broker.aserve("t", "g", id) as service:
            check("write await arun(...), or use serve instead of aserve", service)
            with pytest.raises(TypeError, match=r"or Service, not list; .* arun\(\*services\)$"):
                await arun([service])  # type: ignore[arg-type]

    def check(hint: str, given: Any) -> None:
        with pytest.raises(TypeError) as raised:
            run(good, given)
        kind = type(given).__name__
        said = f"invalid argument: services: item 1 must be Service, not {kind}; {hint}"
        assert str(raised.value) == said

    with broker.serve("t", "g", id) as good, broker.consume("t", "g") as records:
        check("unpack it, as in run(*services)", [good])
        check("use serve instead of consume, or end the loop with records.stop()", records)
        check("pass the result of broker.serve(topic, group, handler)", print)
        check("await it, or pass it to asyncio.run", coroutine := main())
        asyncio.run(coroutine)
        assert good.running
