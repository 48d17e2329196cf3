"""Several signals come at once, and each handler raises. The interrupted call still cleans up."""

from typing import TYPE_CHECKING

import pytest

import eventbroker
from eventbroker import EventBroker

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

HEAD = """
import asyncio, ctypes, signal, sys
from handlers import Collector, eventually
from eventbroker import EventBroker, PubSub
from eventbroker._native import abi
from eventbroker._native.constants import CLOSED
from systems import C_LIBRARY, SIGNALS as signals
armed = True

def handle(number, frame):
    while frame and frame.f_globals["__name__"].partition(".")[0] != "eventbroker":
        frame = frame.f_back
    if frame and armed: raise KeyboardInterrupt

for number in signals: signal.signal(number, handle)

def interrupt_after(name):
    '''Let all signals be pending when a function of the library returns. Return its calls.'''
    original, calls = getattr(abi, name), []
    def call(*arguments):
        setattr(abi, name, original)
        calls.append(arguments)
        original(*arguments)
        list(map(ctypes.CDLL(C_LIBRARY)["raise"], signals))  # in C, so that no handler runs between
    setattr(abi, name, call)
    return calls
"""


def interrupt_send(broker: str, call: str, function: str = "event_sender_wait") -> str:
    """Return a program that interrupts a wait for room in the broker b."""
    return f"""{HEAD}
b = {broker}
b.create("t", 1); b.join("t", "g", "m"); b.publish("t", 0, "first"); b.poll("t", "g", "m", 1)
calls = interrupt_after({function!r})
try: {call}
except KeyboardInterrupt: armed = False
"""


MAKE_ROOM = 'print(armed, b.ack("t", "g", "m", 0, 0), b.publish("t", 0, "next"))\n'
AWAIT_STOP = "eventually(lambda: abi.event_sender_wait(sender, 0) == CLOSED)\n"


def open_broker(home: str, folder: Path) -> str:
    path = str(folder / "orders.db")
    if home == "memory":
        return "EventBroker(1)"
    EventBroker.at(path, capacity=1).close()  # otherwise the program would warn of the new file
    return f"EventBroker.at({path!r})"


@pytest.mark.parametrize("home", ["memory", "file"])
@pytest.mark.parametrize(
    "call", ['b.send("t", "x", timeout=None)', 'b.send_many("t", ["x"], timeout=None)']
)
def test_a_send_publishes_nothing(
    run_python: RunPython, tmp_path: Path, home: str, call: str
) -> None:
    done = run_python(interrupt_send(open_broker(home, tmp_path), call) + MAKE_ROOM)
    assert (done.stdout, done.stderr, done.returncode) == ("False True 1\n", "", 0)


@pytest.mark.parametrize(("home", "count"), [("memory", 3), ("file", 1)])
def test_an_awaited_send_publishes_nothing(
    run_python: RunPython, tmp_path: Path, home: str, count: int
) -> None:
    call = f"del signals[{count}:]; loop.run_until_complete(b.asend('t', 'x', timeout=None))"
    broker = f"{open_broker(home, tmp_path)}; loop = asyncio.new_event_loop()"
    program = interrupt_send(broker, call, "event_poller_watch")
    done = run_python(f"{program}sender = calls[0][1]\n{AWAIT_STOP}{MAKE_ROOM}loop.close()")
    assert (done.stdout, done.stderr, done.returncode) == ("False True 1\n", "", 0)


@pytest.mark.skipif(not eventbroker.accelerated, reason="Python needs a function to clean up")
@pytest.mark.parametrize("home", ["memory", "file"])
def test_a_loop_gives_its_record_back(run_python: RunPython, tmp_path: Path, home: str) -> None:
    """The other thread can run only while the main thread is in the library."""
    done = run_python(f"""{HEAD}
import _thread, threading
def interrupt_and_send():
    go.acquire()
    for number in signals[:2]: _thread.interrupt_main(number)
    b.send("t", "x")
signal.signal(signal.SIGINT, signal.default_int_handler)
b = {open_broker(home, tmp_path)}
b.create("t", 1)
with b.consume("t", "g", timeout=0) as records:
    (go := threading.Lock()).acquire()
    sys.setswitchinterval(100)
    (thread := threading.Thread(target=interrupt_and_send)).start()
    try: go.release(); records._member.step(0, 0, -1, -1)
    except KeyboardInterrupt: armed = False
    thread.join()
    print(armed, [(record.payload, record.attempt) for record in records])
""")
    assert (done.stdout, done.stderr, done.returncode) == ("False [('x', 1)]\n", "", 0)


def test_a_subscription_gets_its_lane(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="lanes"); b.create_topic("t")
interrupt_after("pubsub_subscribe")
try: b.subscribe("t", "a", Collector())
except KeyboardInterrupt: armed = False
b.close()
import threading
eventually(lambda: threading.active_count() == 1)
print(armed)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("False\n", "", 0)
