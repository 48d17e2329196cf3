"""A child that is forked after a call raises ForkedError at once. Other children work."""

import contextlib
import os
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any

import pytest
from calls import CALLS, make
from handlers import HANG, eventually, waits
from marks import needs_fork

from eventbroker import (
    Consumer,
    EventBroker,
    ForkedError,
    FullError,
    MessageBroker,
    PubSub,
    Topic,
)
from eventbroker._native.system import system
from eventbroker.assign import Assignment, Subscription, range_assign

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DISPATCHERS = ("synchronous", "lanes", "pool")


def make_pubsub(dispatcher: Any) -> PubSub:
    pubsub = PubSub(dispatcher=dispatcher)
    pubsub.create_topic("t", retain=100)
    pubsub.subscribe("t", "a", lambda _: True)
    return pubsub


def use(made: Any) -> None:
    """Call the methods that several threads can repeat; for a PubSub only two."""
    if isinstance(made, PubSub):
        made.publish("t", "x")
        made.drain()
        return
    for kind, method, good in CALLS:
        if isinstance(made, kind) and method not in ("delete_topic", "join_with", "leave", "seek"):
            with contextlib.suppress(FullError):
                getattr(made, method)(**good)


def refuse_every_call(made: Any) -> None:
    """Check, in a forked child, that nothing can be called or made."""
    calls: list[Callable[[], object]]
    calls = [
        lambda method=method, good=good: getattr(made, method)(**good)  # type: ignore[misc]
        for kind, method, good in CALLS
        if isinstance(made, kind)
    ]
    calls += [lambda kind=kind: make(kind) for kind in (EventBroker, MessageBroker, PubSub)]
    calls += [lambda: PubSub(dispatcher="pool"), Subscription(0, []).encode]
    calls += [lambda: Assignment.decode(bytes(10)), lambda: range_assign({}, [])]
    for call in calls:
        with pytest.raises(ForkedError, match=r"forked child.*gunicorn.*Celery.*multiprocessing"):
            call()
    made.close()
    made.close()


def exit_code_of_fork(child: Callable[[], None]) -> int:
    """Run child in a forked process and return its exit code, which is 0 if child returned."""
    if (pid := os.fork()) == 0:
        code = 1
        try:
            child()
            code = 0
        finally:
            os._exit(code)
    deadline = time.monotonic() + HANG
    while time.monotonic() < deadline:
        done, status = os.waitpid(pid, os.WNOHANG)
        if done:
            return os.waitstatus_to_exitcode(status)
        time.sleep(0.01)
    os.kill(pid, signal.SIGKILL)
    os.waitpid(pid, 0)
    return pytest.fail("the child hangs")


@contextlib.contextmanager
def at_work(work: Callable[[int], object]) -> Iterator[None]:
    """Call work again and again on four threads."""
    stop = threading.Event()

    def repeat(n: int) -> None:
        while not stop.is_set():
            work(n)

    threads = [threading.Thread(target=repeat, args=(n,)) for n in range(4)]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stop.set()
        for thread in threads:
            thread.join()


@pytest.mark.skipif(
    system.is_free_threaded(), reason="a child can inherit Python's own locks locked"
)
@pytest.mark.parametrize("kind", [EventBroker, Topic, Consumer, MessageBroker, *DISPATCHERS])
@needs_fork
@pytest.mark.long
def test_a_child_that_is_forked_while_threads_are_in_calls_is_refused(kind: Any) -> None:
    with make_pubsub(kind) if kind in DISPATCHERS else make(kind) as made:
        with at_work(lambda _: use(made)):
            for _ in range(5):
                assert exit_code_of_fork(lambda: refuse_every_call(made)) == 0
        use(made)  # the parent goes on


@needs_fork
def test_so_is_one_that_is_forked_while_a_thread_waits_for_a_record() -> None:
    consumer = make(Consumer)
    with ThreadPoolExecutor(1) as pool, consumer._broker as broker:  # close ends the wait
        taken = pool.submit(consumer.next)
        (thread,) = pool._threads
        eventually(lambda: waits(thread.ident))
        assert exit_code_of_fork(lambda: refuse_every_call(consumer)) == 0
        broker.publish("t", 0, "x")
        assert taken.result(HANG).records[0].payload == "x"


@needs_fork
def test_so_is_one_that_is_forked_while_handlers_come_and_go() -> None:
    """A lock that another thread holds during the fork stays locked in the child."""
    with make_pubsub("lanes") as pubsub:

        def come_and_go(n: int) -> None:
            pubsub.subscribe("t", f"s{n}", lambda _: True)
            pubsub.publish("t", "x")
            pubsub.unsubscribe("t", f"s{n}")

        with at_work(come_and_go):
            for _ in range(10):
                assert exit_code_of_fork(lambda: refuse_every_call(pubsub)) == 0


@pytest.mark.parametrize("dispatcher", DISPATCHERS)
@needs_fork
def test_so_is_one_that_a_handler_forks(dispatcher: Any) -> None:
    codes: SimpleQueue[int] = SimpleQueue()
    with make_pubsub(dispatcher) as pubsub:

        def handle(_: object) -> bool:
            codes.put(exit_code_of_fork(lambda: refuse_every_call(pubsub)))
            return True

        pubsub.subscribe("t", "b", handle)
        use(pubsub)
        assert codes.get(timeout=2 * HANG) == 0  # longer than it waits for the child


@needs_fork
def test_a_forked_child_exits_normally(run_python: RunPython) -> None:
    """Finalizers and exit functions run there, too, and do nothing."""
    done = run_python(
        "import atexit, os, sys\n"
        "from eventbroker import EventBroker, ForkedError, PubSub\n"
        "b = EventBroker(1)\n"
        "lanes, pool = PubSub(dispatcher='lanes'), PubSub(dispatcher='pool')\n"
        "if (pid := os.fork()) == 0:\n"
        "    atexit._clear()  # multiprocessing does so, too\n"
        "    try: b.create('t', 1)\n"
        "    except ForkedError: sys.exit(7)\n"
        "_, status = os.waitpid(pid, 0)\n"
        "print(os.waitstatus_to_exitcode(status), b.create('t', 1))\n",
        PYTHONWARNINGS="ignore",
    )
    assert (done.stdout, done.stderr) == ("7 True\n", "")


# Each process that has called work() warns of one record at its exit, and not earlier.
WORK = """
import multiprocessing, os, sys, threading
from eventbroker import *

def work():
    global broker
    broker = EventBroker(5)
    broker.create("t", 1); broker.send("t", "x")
    async def handle(record): print("handled", flush=True)
    broker.serve("t", "g", handle).drain(60)
    broker.create("u", 1); broker.serve("u", "g", id).stop(); broker.send("u", "lost")

def use_after_the_main_thread():
    threading.main_thread().join()
    print(broker.create("v", 1), flush=True)
"""
LOST = "records were not handled: records=1 groups=u/g\n"


@needs_fork
def test_parent_and_child_create_brokers_after_the_fork(run_python: RunPython) -> None:
    done = run_python(f"{WORK}\nif os.fork(): os.wait()\nwork()")
    assert (done.stdout, done.stderr, done.returncode) == (2 * "handled\n", 2 * LOST, 0)


MULTIPROCESSING = """
def child(early):
    if not early: work()
    threading.Thread(target=use_after_the_main_thread).start()
    if sys.argv[1] == "spawn":
        import atexit; atexit.register(lambda: broker.create("w", 1))

early = sys.argv[2] == "while importing"
if __name__ == "__main__":
    context = multiprocessing.get_context(sys.argv[1])
    context.set_forkserver_preload(["eventbroker"])
    process = context.Process(target=child, args=[early])
    process.start(); process.join()
    sys.exit(process.exitcode)
elif early:
    work()
"""


@pytest.mark.parametrize(
    ("method", "when"),
    [
        pytest.param("fork", "later", marks=needs_fork),
        pytest.param("forkserver", "later", marks=needs_fork),
        pytest.param("forkserver", "while importing", marks=needs_fork),
        ("spawn", "later"),
    ],
)
@pytest.mark.long
def test_a_child_of_multiprocessing_creates_a_broker_and_closes_it_at_its_exit(
    run_python: RunPython, tmp_path: Path, method: str, when: str
) -> None:
    main = tmp_path / "main.py"
    main.write_text(WORK + MULTIPROCESSING, encoding="utf-8")
    done = run_python(
        f"import runpy, sys; sys.argv[1:] = {method!r}, {when!r}\n"
        f"runpy.run_path({str(main)!r}, run_name='__main__')"
    )
    assert (done.stdout, done.stderr, done.returncode) == ("handled\nTrue\n", LOST, 0)
