"""Programs in which gevent or eventlet has replaced threads by greenlets."""

from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

# In each step, a wait can only end if other greenlets run meanwhile.
PROGRAM = """
import asyncio, threading
events = EventBroker(10)
events.create("t", 1, groups=["g", "h"])
changes, late = [], []
service = events.serve("t", "g", lambda record: late.append(record), on_assigned=changes.append)
with events.consume("t", "h") as records:
    threading.Thread(target=events.publish, args=("t", 0, "x")).start()
    for record in records: records.stop()
service.wait_idle(60)
print(record.payload, late[0].payload, changes, service.drain())

from concurrent.futures import Future
def fail_later(record):
    future = Future()
    threading.Thread(target=future.set_exception, args=[ValueError("late")]).start()
    return future
events.create("v", 1); events.publish("v", 0, "x")
events.serve("v", "g", fail_later, on_error=lambda record, error: record.reject(str(error))).drain()
assert [failure.reason for failure in events.failures("v", "g")] == ["late"]

def take_over():
    with events.consume("u", "i", member="a", timeout=0) as records: print(list(records))
events.create("u", 1); events.publish("u", 0, "x")
with events.consume("u", "i", member="b", handler_timeout=3600) as records:
    record = next(iter(records))
    other = threading.Thread(target=take_over)  # another greenlet must wait for the record
    other.start(); other.join()
    print(record.ack())

small = EventBroker(1)
small.create("t", 1)
small.join("t", "g", "m")
small.publish("t", 0, "x")
small.poll("t", "g", "m", 1)
threading.Thread(target=small.ack, args=("t", "g", "m", 0, 0)).start()
print(small.send("t", "y", timeout=None))

async def take():
    async with events.consume("t", "h", timeout=60) as records:
        threading.Thread(target=events.publish, args=("t", 0, "y")).start()
        async for record in records: return record.ack() and record.payload
print(asyncio.run(take()))

pubsub = PubSub(max_attempts=1)
pubsub.create_topic("t")
pubsub.subscribe("t", "s", lambda message: True)
pubsub.publish("t", "x")
threading.Thread(target=pubsub.drain).start()
pubsub.wait_idle(60)

async def handle(message): return True
pubsub.subscribe("t", "async", handle)
pubsub.publish("t", "x")
pubsub.drain()
print(pubsub.dead_letters("t", "async")[0].error)
for dispatcher in ("pool", "lanes"):
    try:
        pubsub = PubSub(dispatcher=dispatcher)
        pubsub.create_topic("t")
        pubsub.subscribe("t", "s", print)
    except RuntimeError as error: print(error)
events.serve("t", "g", id).wait_idle(60)  # the exit stops it
"""
PATCHES = {
    "gevent": "import gevent.monkey; gevent.monkey.patch_all()",
    "eventlet": "import eventlet; eventlet.monkey_patch()",
}


@pytest.mark.parametrize("package", PATCHES)
@pytest.mark.parametrize("patch_first", [True, False])
@pytest.mark.long
def test_waits_let_other_greenlets_run(
    run_python: RunPython, package: str, *, patch_first: bool
) -> None:
    head = [PATCHES[package], "from eventbroker import *"]
    program = "\n".join(head if patch_first else head[::-1]) + PROGRAM
    done = run_python(program, PYTHONWARNINGS="ignore")  # eventlet says that it is old
    why = f"but {package} has replaced threads by greenlets: use"
    refused = f'lanes and pools need threads, {why} dispatcher="synchronous" and call drain, or use'
    error = f"RuntimeError: async handlers need a thread, {why} handlers that are not async"
    assert done.stdout.splitlines() == [
        "x x [[0]] None",
        "[]",
        "True",
        "Position(partition=0, offset=1)",
        "y",
        error,
        *[f"{refused} EventBroker.serve"] * 2,
    ]
    logged = 'handler failed: topic=t subscription=async offset=1 attempt=1 then="dead letter"'
    rejected = "new dead letter: topic=v group=g partition=0 offset=0 attempt=1 reason=late"
    assert (done.stderr, done.returncode) == (f'{rejected}\n{logged} error="{error}"\n{error}\n', 0)


RUN_IN_A_GREENLET = """
import signal, threading, time
from eventbroker import EventBroker, run
events = EventBroker(10)
events.create("t", 1)
service = events.serve("t", "g", id)
def send():
    while signal.getsignal(signal.SIGTERM) == signal.SIG_DFL: time.sleep(0.001)
    signal.raise_signal(signal.SIGTERM)
threading.Thread(target=send).start()
run(service)
other = threading.Thread(target=run, args=[service])
other.start(); other.join()
"""


@pytest.mark.parametrize("package", PATCHES)
@pytest.mark.long
def test_run_warns_outside_the_main_greenlet(run_python: RunPython, package: str) -> None:
    done = run_python(PATCHES[package] + RUN_IN_A_GREENLET, PYTHONWARNINGS="ignore")
    assert (done.stderr.count("run gets no signals"), done.returncode) == (1, 0)


SIGNALLED = """
import signal, sys
from eventbroker import EventBroker
signal.signal(signal.SIGTERM, lambda *_: sys.exit(3))
with EventBroker.at("memory:") as broker:
    broker.create("t", groups=["g"])
    broker.send("t", "x")
    service = broker.serve("t", "g", lambda _: signal.raise_signal(signal.SIGTERM), max_attempts=1)
    try: service.wait_idle(60)
    except RuntimeError as error: print(error)
    service.stop()
    print(service.running, broker.failures("t", "g"))
"""


def test_the_exit_of_a_signal_handler_in_a_handler_counts_no_attempt(run_python: RunPython) -> None:
    done = run_python(PATCHES["gevent"] + SIGNALLED)
    assert done.stdout == "a handler raised SystemExit(3)\nFalse []\n"
