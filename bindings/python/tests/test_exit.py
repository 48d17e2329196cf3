"""The exit of the interpreter while threads are in calls to every broker.

EVENTBROKER_ROUNDS is how often each kind of exit is tried.
"""

import os
import re
from typing import TYPE_CHECKING

import pytest
from systems import TERMINATED

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

ROUNDS = int(os.environ.get("EVENTBROKER_ROUNDS", "2"))

# How the main thread ends, the exit code, and the output.
ENDS = {
    "returns": ("pass", 0, ""),
    "exits": ("sys.exit(3)", 3, ""),
    "exits at once": ("os._exit(4)", 4, ""),
    "fails": (
        "raise ValueError('meant')",
        1,
        r"Traceback \(most recent call last\):\n  File .*\n(    .*\n)*ValueError: meant\n",
    ),
    "is terminated": ("os.kill(os.getpid(), signal.SIGTERM)", TERMINATED, ""),
}

PROGRAM = """
import logging, os, signal, sys, threading, time
from eventbroker import *
logging.disable()  # the exit counts the messages that are lost

inside = threading.Semaphore(0)
def forever(work):
    inside.release()
    try:
        while True: work()
    except ClosedError: pass  # by the exit of the interpreter

events = EventBroker(1000)
events.create("t", 1); events.join("t", "g", "m")
def event():
    events.publish("t", 0, "x" * 100)
    for r in events.poll("t", "g", "m", 1): events.ack("t", "g", "m", 0, r.offset)

events.create("u", 1)
worker = events.topic("u").join("g", "m")  # waits for ever

messages = MessageBroker(2)
messages.create_topic("t")
def message():
    messages.publish("t", "x" * 100)
    if d := messages.poll("t", "g"): messages.nack("t", "g", d.offset, d.attempt)

walked = PubSub(max_attempts=1)
walked.create_topic("t", retain=100); walked.subscribe("t", "a", lambda m: m.offset % 2 == 0)
def walk(): walked.publish("t", "x"); walked.drain(); walked.status("t", "a")

pushed = [PubSub(dispatcher="lanes"), PubSub(dispatcher="pool", handler_timeout=0.001)]
called = [threading.Event() for _ in pushed]
for b, once in zip(pushed, called):
    b.create_topic("t", retain=100)
    def handle(m, b=b, once=once): return once.set() is None and b.publish("t", "x") > 0
    for n in range(3): b.subscribe("t", f"s{n}", handle)
    b.publish("t", "x")

class Late:
    def __del__(self):
        try: events.publish("t", 0, "late")
        except ClosedError: pass
late = Late()
events.itself = events

more = lambda: EventBroker(1).create("u", 64)
for work in (event, event, worker.next, message, message, walk, more):
    threading.Thread(target=forever, args=(work,), daemon=True).start()
for _ in range(7): assert inside.acquire(timeout=60)
for once in called: assert once.wait(60)
"""

# At the exit, weakref.finalize reads its registry without a lock, while a thread creates brokers.
RACE_OF_PYTHON = re.compile(
    r"Exception ignored in atexit callback[^\n]*finalize\._exitfunc.*?"
    r"RuntimeError: dictionary changed size during iteration\n",
    re.DOTALL,
)

# The handlers of PROGRAM return False, time out, and publish while the exit closes their broker.
FAILED_ATTEMPT = re.compile(
    r"(eventbroker: )?handler failed: topic=t .* "
    r'error="(the handler returned False|the handler took longer|ClosedError).*\n'
)


@pytest.mark.parametrize(("end", "status", "output"), ENDS.values(), ids=ENDS)
@pytest.mark.long
def test_a_process_exits_while_threads_are_in_calls(
    run_python: RunPython, end: str, status: int, output: str
) -> None:
    for n in range(ROUNDS):
        done = run_python(f"{PROGRAM}\ntime.sleep({n % 20} / 1000)\n{end}\n")
        assert (done.returncode, done.stdout) == (status, ""), done.stderr
        errors = RACE_OF_PYTHON.sub("", FAILED_ATTEMPT.sub("", done.stderr))
        assert re.fullmatch(output, errors), done.stderr
