"""Programs that send signals to run and arun. test_run.py starts them in other processes."""

import asyncio
import itertools
import os
import random
import signal
import socket
import subprocess
import sys
import threading
import warnings
from contextlib import suppress
from functools import partial
from math import inf
from queue import SimpleQueue
from time import perf_counter, sleep
from traceback import walk_stack
from typing import TYPE_CHECKING, Any, NoReturn
from unittest.mock import patch

from handlers import HANG, Slow, eventually, is_asleep
from systems import KEYS, press, send_signal

import eventbroker
from eventbroker import EventBroker
from eventbroker._calls.sleep import sleep_until_ready
from eventbroker._service import run as module
from eventbroker._service import signals

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from types import FrameType

NUMBERS = [signal.SIGTERM, *KEYS.values()]
LOOPS = [asyncio.new_event_loop, *([asyncio.SelectorEventLoop] * (sys.platform == "win32"))]

if sys.platform == "win32":  # Wine refuses a byte for the wakeup socket while another is being sent
    sys.unraisablehook = lambda e: e.exc_type is BlockingIOError or sys.__unraisablehook__(e)

broker = EventBroker.at("memory:")
broker.create("t", groups=["g"])


def handlers() -> list[object]:
    return [signal.getsignal(number) for number in NUMBERS]


def set_handlers(handler: Any) -> None:
    for number in NUMBERS:
        signal.signal(number, handler)


def members() -> list[str]:
    return broker.describe("t").groups[0].members


def in_thread(work: Callable[[], object]) -> None:
    threading.Thread(target=work, daemon=True).start()


def run_threads(handler: Any) -> None:
    eventbroker.run(broker.serve("t", "g", handler), broker.serve("t", "g", handler))


def run_tasks(loop: asyncio.AbstractEventLoop, handler: Any) -> None:
    services = (broker.aserve("t", "g", handler), broker.aserve("t", "g", handler))
    loop.run_until_complete(eventbroker.arun(*services))
    assert not asyncio.all_tasks(loop)


def each_signal_ends_an_idle_run() -> None:
    def send_when_asleep(send: Callable[[], object], before: list[object]) -> None:
        eventually(lambda: handlers() != before and is_asleep(threading.main_thread()))
        send()

    longest = module._LONGEST_SLEEP
    module._LONGEST_SLEEP = inf  # so the signal itself must wake the event loop
    loops = [new_loop() for new_loop in LOOPS]
    sends = [partial(press, key) for key in KEYS] + [partial(send_signal, signal.SIGTERM)]
    runs: list[Any] = [run_threads, *(partial(run_tasks, loop) for loop in loops)]
    for run, send in itertools.product(runs, sends):
        before = handlers()
        in_thread(partial(send_when_asleep, send, before))
        run(id)
        assert (handlers(), members()) == (before, [])
    for loop in loops:
        loop.close()
    module._LONGEST_SLEEP = longest


@patch.object(signals, "SIGNAL_REPEAT", inf)
def a_repeated_signal_lets_the_handler_finish() -> None:
    def handle(_: object) -> None:
        eventually(lambda: handlers() != before)
        send_signal(signal.SIGTERM)
        eventually(lambda: not service.running)
        for number in NUMBERS:  # as a launcher does
            send_signal(number)

    before = handlers()
    service: Any = broker.serve("t", "g", handle)
    broker.send_many("t", ["a", "b", "c"])
    eventbroker.run(service)
    service = broker.aserve("t", "g", lambda record: asyncio.to_thread(handle, record))
    asyncio.run(eventbroker.arun(service))
    with broker.consume("t", "g", timeout=0) as records:
        assert [(record.payload, record.attempt) for record in records] == [("c", 1)]


def an_idle_run_waits_for_a_repeat() -> None:
    def send() -> None:
        eventually(lambda: handlers()[0] != before[0])
        times.append(perf_counter())
        send_signal(signal.SIGTERM)

    before = handlers()
    times: list[float] = []
    loop = asyncio.new_event_loop()
    runs: list[Any] = [run_threads, partial(run_tasks, loop)]
    for run in runs:
        in_thread(send)
        run(id)
        assert perf_counter() - times.pop() > 0.2  # the delay of uv
        assert handlers() == before
    loop.close()


def a_signal_during_the_start_is_kept() -> None:
    async def join_slowly() -> None:  # as in a file or on a cluster
        signal.raise_signal(signal.SIGTERM)
        await asyncio.to_thread(service._member.join)

    service: Any = broker.aserve("t", "g", id)
    service._member.ajoin = join_slowly
    asyncio.run(eventbroker.arun(service))
    assert members() == []


def send_twice(number: int, has_begun: Callable[[], object]) -> None:
    before = handlers()

    def send() -> None:
        eventually(lambda: has_begun() and signal.getsignal(signal.SIGINT) not in before)
        send_signal(number)
        eventually(lambda: handlers() == before)
        send_signal(number)

    in_thread(send)


def a_second_ctrl_c_interrupts_run() -> None:
    broker.send("t", "a")
    hangs: Any = Slow()
    send_twice(signal.SIGINT, hangs.entered.is_set)
    try:
        eventbroker.run(broker.serve("t", "g", hangs))
    except KeyboardInterrupt:
        hangs.leave.set()
    assert hangs.leave.is_set()
    eventually(lambda: not members())


def a_second_ctrl_c_cancels_arun() -> None:
    async def hang(_: object) -> None:
        steps.append("began")
        try:
            await asyncio.sleep(HANG)
        finally:
            steps.append("cleaned up")

    async def wait() -> None:
        send_twice(signal.SIGINT, lambda: steps)  # here, because asyncio.run has its own handler
        await eventbroker.arun(broker.aserve("t", "g", hang))

    steps: list[str] = []
    broker.send("t", "a")
    try:
        asyncio.run(wait())
    except KeyboardInterrupt:
        steps.append("interrupted")
    assert steps == ["began", "cleaned up", "interrupted"]
    assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    with broker.consume("t", "g", timeout=0) as records:
        assert [record.attempt for record in records] == [1]


def a_second_sigterm_ends_a_blocked_loop() -> None:
    def block(_: object) -> None:
        signal.raise_signal(signal.SIGTERM)
        signal.raise_signal(signal.SIGINT)
        os.write(1, b"still running" if service.running else b"after the first")
        sleep(1.05)
        signal.raise_signal(signal.SIGTERM)
        os.write(1, b", and the second")

    broker.send("t", "a")
    service = broker.aserve("t", "g", block)
    asyncio.run(eventbroker.arun(service))


def one_signal_ends_all_calls_of_arun() -> None:
    async def wait() -> None:
        before = handlers()
        services = [broker.aserve("t", "g", id) for _ in range(3)]
        first, *others = [asyncio.create_task(eventbroker.arun(one)) for one in services]
        await asyncio.sleep(0)
        await services[0].stop()
        await first  # it has set the handlers, but the others still need them
        signal.raise_signal(signal.SIGTERM)
        await asyncio.gather(*others)
        assert handlers() == before

    asyncio.run(wait())


def the_programs_own_settings_remain() -> None:
    def check(_: object) -> None:
        seen.append(signal.getsignal(signal.SIGINT))
        signal.raise_signal(signal.SIGTERM)
        signal.signal(signal.SIGTERM, signal.default_int_handler)

    seen: list[object] = []
    loop = asyncio.SelectorEventLoop()
    reader, writer = socket.socketpair()
    with reader, writer:
        writer.setblocking(False)  # noqa: FBT003 - it has no keyword
        signal.set_wakeup_fd(writer.fileno())
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        broker.send("t", "a")
        run_tasks(loop, check)
        assert signal.set_wakeup_fd(-1) == writer.fileno()
        assert reader.recv(2) == bytes([signal.SIGTERM])
    loop.close()
    assert seen == [signal.SIG_IGN]
    assert handlers()[:2] == [signal.default_int_handler, signal.SIG_IGN]


def a_forked_child_has_the_earlier_handlers() -> None:
    def fork(_: object) -> None:
        if (child := os.fork()) == 0:
            signal.raise_signal(signal.SIGTERM)
            os._exit(0)
        codes.append(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        signal.raise_signal(signal.SIGTERM)

    codes: list[int] = []
    broker.send("t", "a")
    asyncio.run(eventbroker.arun(broker.aserve("t", "g", fork)))
    assert codes == [-signal.SIGTERM]


def a_new_child_can_be_terminated() -> None:
    def fork(_: object) -> None:
        for _ in range(20):
            reader, writer = os.pipe()
            if (child := os.fork()) == 0:
                os.read(reader, 1)
                os._exit(0)
            os.kill(child, signal.SIGTERM)
            os.write(writer, b"x")
            codes.add(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
            os.close(reader)
            os.close(writer)
        for prepare in (None, int):  # only with a function, subprocess runs the hooks of a fork
            codes.add(subprocess.call(["sh", "-c", "kill $$"], preexec_fn=prepare))
        masks.append(signal.pthread_sigmask(signal.SIG_BLOCK, ()))
        eventually(lambda: handlers()[0] != signal.SIG_DFL)
        send_signal(signal.SIGTERM)

    warnings.filterwarnings("ignore", ".*multi-threaded", DeprecationWarning)
    codes: set[int] = set()
    masks: list[object] = []
    broker.send("t", "a")
    run_threads(fork)
    broker.send("t", "b")
    asyncio.run(eventbroker.arun(broker.aserve("t", "g", fork)))  # forks on the main thread
    assert (codes, masks) == ({-signal.SIGTERM}, [set(), set()])


class EarlierError(Exception):
    """Comes from the handler that run replaces."""


def raise_earlier(*_: object) -> NoReturn:
    raise EarlierError


def signal_at(line: int, numbers: Sequence[int], call: Callable[[], object]) -> int:
    """Send the signals when the call has run this many lines. Return how many it has run."""
    count = 0

    def trace(frame: FrameType, event: str, _: object) -> Any:
        nonlocal count
        if frame.f_code.co_filename not in (module.__file__, signals.__file__):
            return None
        if len(numbers) > 1 and any(f.f_code.co_name == "_tick" for f, _ in walk_stack(frame)):
            return None  # the second signal raises, and asyncio would log that for a callback
        count += event == "line"
        if event == "line" and count == line:
            for number in numbers:
                signal.raise_signal(number)
        return trace

    def sleep_after_signal(*arguments: Any) -> None:
        if count >= line:  # otherwise the run would never reach the line
            sleep_until_ready(*arguments)

    sys.settrace(trace)
    with suppress(EarlierError), patch.object(module, "sleep_until_ready", sleep_after_signal):
        call()
    sys.settrace(None)
    return count


@patch.object(signals, "SIGNAL_REPEAT", 0)  # so that the second signal raises
def signals_come_at_every_line() -> None:
    module.SLICE = 1  # type: ignore[attr-defined]  # so that a run reaches its last lines soon
    module._LONGEST_SLEEP = 0.001
    set_handlers(raise_earlier)
    before = handlers()
    loop = asyncio.new_event_loop()
    ended = broker.serve("t", "g", id)
    ended.stop()
    for run in (eventbroker.run, lambda one: loop.run_until_complete(eventbroker.arun(one))):
        lines = signal_at(0, [], partial(run, ended))
        assert lines > 0
        for line in range(1, lines + 1):
            for numbers in (NUMBERS[:1], NUMBERS[:2]):
                signal_at(line, numbers, partial(run, ended))
                assert (handlers(), signals._listeners) == (before, {}), line
            with broker.serve("t", "g", id) as running:  # it hangs if the signal is lost
                signal_at(line, [NUMBERS[line % 2]], partial(run, running))
    loop.close()


@patch.object(signals, "SIGNAL_LINGER", 0)
@patch.object(signals, "SIGNAL_REPEAT", 0.05)
@patch.object(module, "_LONGEST_SLEEP", 0.05)
def main() -> None:
    """Run the programs that can share a process, because its start costs more than they do."""
    each_signal_ends_an_idle_run()
    a_signal_during_the_start_is_kept()
    a_second_ctrl_c_interrupts_run()
    a_second_ctrl_c_cancels_arun()
    one_signal_ends_all_calls_of_arun()
    if hasattr(os, "fork"):
        a_forked_child_has_the_earlier_handlers()
        a_new_child_can_be_terminated()
    the_programs_own_settings_remain()  # the last two replace the handlers
    signals_come_at_every_line()


def repeats() -> None:
    an_idle_run_waits_for_a_repeat()
    a_repeated_signal_lets_the_handler_finish()


@patch.object(signals, "SIGNAL_LINGER", 0)
def storm(form: str, rounds: int) -> None:
    """End a busy run in each round, by one signal at a random instant."""

    def send() -> None:
        while events.get() != "over":
            sleep(random.uniform(0, 0.003))
            send_signal(random.choice(NUMBERS))

    def handle(_: object) -> None:
        handled.append(broker.send("t", "next"))
        sleep(0.0002)  # otherwise the handlers would take most of the test's processor time

    events: SimpleQueue[str] = SimpleQueue()  # a signal handler may call its put
    handled: list[object] = []
    set_handlers(lambda *_: events.put("too early"))  # then another signal follows
    before = handlers()
    module.SLICE = 1  # type: ignore[attr-defined]  # otherwise each round would take a slice
    sys.setswitchinterval(1e-4)
    loop = asyncio.new_event_loop()
    run = run_threads if form == "run" else partial(run_tasks, loop)
    broker.send("t", "first")
    in_thread(send)
    for _ in range(rounds):
        events.put("round")
        run(handle)
        assert (handlers(), members()) == (before, [])
    events.put("over")
    loop.close()
    with broker.consume("t", "g", timeout=0) as records:  # none was lost or repeated
        assert [record.offset for record in records] == [len(handled)]
