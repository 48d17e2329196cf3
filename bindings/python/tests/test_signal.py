"""The package does not change how a program handles signals, and signals do no harm to it."""

import signal
from typing import TYPE_CHECKING

import pytest
from marks import needs_linux

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

# SIGPIPE has a test of its own. The Go runtime also handles SIGURG, SIGBUS, SIGFPE and SIGSEGV.
HEAD = """
import os, re, signal, sys, threading, time
SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGALRM, signal.SIGCHLD, signal.SIGUSR1,
         signal.SIGUSR2, signal.SIGHUP, signal.SIGQUIT, signal.SIGABRT, signal.SIGPROF]
CODE = {"own": lambda *_: None, "default": signal.SIG_DFL, "ignored": signal.SIG_IGN}

def kernel_state():
    lines = dict(line.split(":", 1) for line in open("/proc/self/status") if ":" in line)
    sets = [int(lines[name], 16) for name in ("SigBlk", "SigIgn", "SigCgt")]
    return {int(number): [bits >> number - 1 & 1 for bits in sets] for number in SIGNALS}

def python_state():
    return {int(number): signal.getsignal(number) for number in SIGNALS}

def use_everything():
    with EventBroker(1) as e, MessageBroker(1) as m, PubSub() as s:
        e.create("t", 1); e.publish("t", 0, "x"); m.create_topic("t"); m.publish("t", "x")
        s.create_topic("t"); s.subscribe("t", "a", lambda _: True); s.publish("t", "x"); s.drain()
    for dispatcher in ("lanes", "pool"):
        with PubSub(dispatcher=dispatcher) as b:
            called = threading.Event()
            b.create_topic("t"); b.subscribe("t", "a", lambda _: called.set() is None)
            b.publish("t", "x")
            assert called.wait(60)
"""


@pytest.mark.parametrize("disposition", ["own", "default", "ignored"])
@needs_linux("/proc")
def test_loading_and_using_the_library_leaves_signals_as_they_were(
    run_python: RunPython, disposition: str
) -> None:
    done = run_python(f"""{HEAD}
for number in SIGNALS: signal.signal(number, CODE["{disposition}"])
before = kernel_state(), python_state()
import eventbroker
print((kernel_state(), python_state()) == before)
from eventbroker import *
use_everything()
print((kernel_state(), python_state()) == before)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("True\nTrue\n", "", 0)


@needs_linux("/proc")
def test_blocked_signals_stay_blocked(run_python: RunPython) -> None:
    """SIGCHLD and SIGPROF are exceptions: Go unblocks them on every thread that calls it."""
    done = run_python(f"""{HEAD}
signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
from eventbroker import *
use_everything()
unblocked = [{{*SIGNALS}} - signal.pthread_sigmask(signal.SIG_BLOCK, ())]
unblocked += [{{number for number, (blocked, _, _) in kernel_state().items() if not blocked}}]
print([numbers <= {{signal.SIGCHLD, signal.SIGPROF}} for numbers in unblocked])
""")
    assert (done.stdout, done.stderr, done.returncode) == ("[True, True]\n", "", 0)


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM", "SIGALRM", "SIGUSR1"])
@pytest.mark.parametrize("disposition", ["default", "ignored"])
@needs_linux("tgkill")
@pytest.mark.long
def test_a_signal_does_what_the_program_wants(
    run_python: RunPython, name: str, disposition: str
) -> None:
    """The signal is sent to every thread, of Python and of the Go runtime."""
    done = run_python(f"""{HEAD}
import ctypes
signal.signal(signal.{name}, CODE["{disposition}"])
from eventbroker import *
use_everything()
lanes = PubSub(dispatcher="lanes")
lanes.create_topic("t"); lanes.subscribe("t", "a", lambda m: True)
for thread in os.listdir("/proc/self/task"):
    ctypes.CDLL(None).tgkill(os.getpid(), int(thread), signal.{name})
lanes.close()
use_everything()
print("alive")
""")
    expected = ("", -signal.Signals[name]) if disposition == "default" else ("alive\n", 0)
    assert (done.stdout, done.returncode, done.stderr) == (*expected, "")


@pytest.mark.parametrize(
    ("disposition", "expected"),
    [("own", ("own\nbroken\n", 0)), ("default", ("", -13)), ("ignored", ("broken\n", 0))],
)
@needs_linux("a SIGPIPE that Go passes on")
def test_a_broken_pipe(run_python: RunPython, disposition: str, expected: tuple[str, int]) -> None:
    """The Go runtime installs a handler for SIGPIPE, which calls the program's."""
    done = run_python(f"""{HEAD}
CODE["own"] = lambda *_: print("own", flush=True)
signal.signal(signal.SIGPIPE, CODE["{disposition}"])
from eventbroker import *
use_everything()
read, write = os.pipe()
os.close(read)
try: os.write(write, b"x")
except BrokenPipeError: print("broken")
assert signal.getsignal(signal.SIGPIPE) == CODE["{disposition}"]
""")
    assert (done.stdout, done.returncode, done.stderr) == (*expected, "")


STORM = """
import ctypes
from collections import Counter
from eventbroker import *

counts = Counter()
def count(number, _): counts[number] += 1
STORM = signal.SIGINT, signal.SIGTERM, signal.SIGALRM
for number in STORM: signal.signal(number, count)

over = threading.Event()
def storm():
    tgkill = ctypes.CDLL(None).tgkill
    while not over.wait(0.001):
        os.kill(os.getpid(), signal.SIGINT)
        for thread in os.listdir("/proc/self/task"):  # also those that Go's runtime started
            tgkill(os.getpid(), int(thread), signal.SIGTERM)

failed = []
threading.excepthook = failed.append
threads = []
def meanwhile(work):
    threads.append(threading.Thread(target=work, daemon=True))
    threads[-1].start()
"""


@needs_linux("tgkill")
def test_a_storm_of_signals(run_python: RunPython) -> None:
    """SIGINT, SIGTERM and SIGALRM interrupt every thread a thousand times a second."""
    done = run_python(f"""{HEAD}{STORM}
EACH = 1000

def events(topic, e=EventBroker(5)):
    e.create(topic, 1)
    e.join(topic, "g", "m")
    for n in range(EACH):
        assert e.publish(topic, 0, str(n)) == n
        assert e.poll(topic, "g", "m", 1) == [(topic, 0, n, str(n))]
        assert e.ack(topic, "g", "m", 0, n) is True

def takes(e=EventBroker(5)):
    e.create("t", 1)
    c = e.topic("t").join("g", "m")
    done = []
    for n in range(EACH):
        assert e.publish("t", 0, str(n)) == n
        done, _ = c.next(done)
        assert [(r.payload, r.attempt) for r in done] == [(str(n), 1)]

def messages(m=MessageBroker(1)):
    m.create_topic("t")
    for n in range(EACH):
        assert m.publish("t", str(n)) == n
        assert m.poll("t", "g") == ("t", n, str(n), 1)
        assert m.ack("t", "g", n, 1) is True

def drains(s=PubSub()):
    s.create_topic("t")
    s.subscribe("t", "a", lambda m: m.payload == str(m.offset))
    for n in range(EACH):
        assert s.publish("t", str(n)) == n
        assert s.drain() == 1

def pushes(dispatcher):
    with PubSub(dispatcher=dispatcher, block_timeout=3600) as b:
        given = Counter()
        b.create_topic("t", retain=5)
        for name in "abc":
            def handle(m, name=name):
                given[name] += m.payload == str(m.offset) == str(given[name])
                return True
            b.subscribe("t", name, handle, policy="block")
        for n in range(EACH):
            assert b.publish("t", str(n)) == n
        while any(b.offset("t", name) < EACH for name in "abc"): time.sleep(0.001)
        assert given == dict.fromkeys("abc", EACH)

meanwhile(storm)
signal.setitimer(signal.ITIMER_REAL, 0.001, 0.001)
for work in (lambda: events("u"), lambda: events("v"), lambda: pushes("pool")):
    meanwhile(work)
for work in (takes, messages, drains):
    meanwhile(work)
events("t")
pushes("lanes")
for thread in threads[1:]: thread.join()
while min(counts[number] for number in STORM) < 50: drains(PubSub())
print(python_state()[signal.SIGTERM] == python_state()[signal.SIGALRM] == count)
over.set()
signal.setitimer(signal.ITIMER_REAL, 0)
threads[0].join()
# A last signal may come during the exit. Python prints an error if signal.signal ignores a signal
# that still waits for its handler, so the C function signal makes the kernel ignore them.
for number in STORM: ctypes.CDLL(None).signal(int(number), int(signal.SIG_IGN))
print(failed)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("True\n[]\n", "", 0)
