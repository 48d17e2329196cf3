"""A PubSub during Ctrl-C and at the exit of the interpreter: programs neither hang nor crash."""

import re
from typing import TYPE_CHECKING

import pytest
from handlers import without_interrupted_attempts
from marks import needs_sigalrm

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

HEAD = """
import faulthandler, os, signal, sys, threading, time
from eventbroker import *
from handlers import eventually, functions_of, waits_with_timeout
from systems import send_signal

def interrupt_when(holds):
    def interrupt():
        eventually(lambda: holds(threading.main_thread().ident))
        send_signal(signal.SIGINT)
    threading.Thread(target=interrupt, daemon=True).start()

entered, leave = threading.Event(), threading.Event()
def hang(message):
    entered.set()
    eventually(leave.is_set)  # Ctrl-C in leave.wait could break the event's lock
    return True
"""


def test_ctrl_c_in_a_handler_of_drain(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub()
b.create_topic("t"); b.subscribe("t", "a", hang); b.publish("t", "x")
interrupt_when(lambda main: "eventually" in functions_of(main))
try: b.drain()
except KeyboardInterrupt: print(b.status("t", "a").attempts)
leave.set()
print(b.drain())
b.close()
""")
    logged = "handler failed: topic=t subscription=a offset=0 attempt=1 then=retry"
    assert done.stderr == f"{logged} error=KeyboardInterrupt\n"
    assert (done.stdout, done.returncode) == ("1\n1\n", 0)


@needs_sigalrm
def test_ctrl_c_at_any_point_of_drain_loses_nothing(run_python: RunPython) -> None:
    """Ctrl-C may come after the library has handed out a message and before it gets the result."""
    done = run_python(f"""{HEAD}
b = PubSub(max_attempts=0)
b.create_topic("t"); b.subscribe("t", "a", lambda m: True)
def alarm(*_): raise KeyboardInterrupt
signal.signal(signal.SIGALRM, alarm)
interruptions = 0
for n in range(5000):
    try:
        signal.setitimer(signal.ITIMER_REAL, (1 + n % 200) / 1e6)
        b.publish("t", "x"); b.publish("t", "y")
        while True: b.drain()
    except KeyboardInterrupt:
        interruptions += 1
b.drain()
last = b.publish("t", "z")
print(interruptions, b.drain(), b.offset("t", "a") == last + 1)
b.close()
print(len(b._handlers.subscribers))
""")
    assert (done.stdout, done.returncode) == ("5000 1 True\n0\n", 0)
    assert without_interrupted_attempts(done.stderr) == ""


@pytest.mark.parametrize("pure", ["0", "1"])
def test_a_long_drain_lets_other_threads_run_and_ctrl_c_ends_it(
    run_python: RunPython, pure: str
) -> None:
    """The handler runs no Python code, and Ctrl-C comes from a thread that needs the GIL."""
    program = f"""{HEAD}
b = PubSub(max_attempts=0)
b.create_topic("t")
for n in range(1000): b.subscribe("t", f"s{{n}}", bool)
for _ in range(100_000): b.publish("t", "x")
interrupt_when(lambda _: b.offset("t", "s0") > 0)
try: b.drain()
except KeyboardInterrupt: print(b.offset("t", "s999"))
"""
    done = run_python(program, EVENTBROKER_PURE=pure)
    assert (done.stdout, done.returncode) == ("0\n", 0)


@needs_sigalrm
@pytest.mark.parametrize("pure", ["0", "1"])
def test_a_signal_between_two_handlers_ends_drain_and_costs_no_attempt(
    run_python: RunPython, pure: str
) -> None:
    program = f"""{HEAD}
b = PubSub(max_attempts=1)
b.create_topic("t")
names = [f"s{{n}}" for n in range(1000)]
for name in names: b.subscribe("t", name, bool)
for _ in range(100_000): b.publish("t", "x")
def alarm(_, frame):
    if frame.f_code.co_name in ("handle", "conclude", "alarm") or b.offset("t", "s0") == 0:
        signal.setitimer(signal.ITIMER_REAL, 1e-3)
    else: raise TimeoutError
signal.signal(signal.SIGALRM, alarm)
signal.setitimer(signal.ITIMER_REAL, 1e-3)
try: b.drain()
except TimeoutError: print(any(b.dead_letters("t", name) for name in names))
"""
    done = run_python(program, EVENTBROKER_PURE=pure)
    assert (done.stdout, done.returncode) == ("False\n", 0)
    assert re.fullmatch("records were not handled: .*\n", done.stderr)


@needs_sigalrm
def test_ctrl_c_during_the_cleanup_after_ctrl_c_loses_nothing(run_python: RunPython) -> None:
    done = run_python(
        f"""{HEAD}
b = PubSub(max_attempts=0)
b.create_topic("t"); b.subscribe("t", "a", lambda m: True)
def alarm(_, frame):
    global shots
    while frame and frame.f_code is not PubSub.drain.__code__: frame = frame.f_back
    if not frame and shots: signal.setitimer(signal.ITIMER_REAL, 1e-3)
    if frame and shots:
        shots -= 1  # limited, because each alarm may interrupt the handler of the last one
        signal.setitimer(signal.ITIMER_REAL, (5 + n % 50) / 1e6)
        raise KeyboardInterrupt
signal.signal(signal.SIGALRM, alarm)
for n in range(500):
    b.publish("t", "x"); b.publish("t", "y")
    shots = 4
    signal.setitimer(signal.ITIMER_REAL, (10 + n) / 1e6)
    try:
        while True: b.drain()
    except KeyboardInterrupt:
        shots = 0
    signal.setitimer(signal.ITIMER_REAL, 0)
    b.drain()
    last = b.publish("t", "z")
    if b.drain() != 1 or b.offset("t", "a") != last + 1: break
else: print("fine")
b.close()
""",
        EVENTBROKER_PURE="1",
    )  # the accelerator cleans up in C
    assert (done.stdout, done.returncode) == ("fine\n", 0)
    assert without_interrupted_attempts(done.stderr) == ""


def test_ctrl_c_while_subscribe_starts_a_lane(run_python: RunPython) -> None:
    """Thread.start raises the KeyboardInterrupt after the thread has started."""
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="lanes")
b.create_topic("t")
start = threading.Thread.start
def interrupted(thread):
    start(thread)
    raise KeyboardInterrupt
threading.Thread.start = interrupted
try: b.subscribe("t", "a", lambda m: True)
except KeyboardInterrupt: print(b.status("t", "a").subscribed)
threading.Thread.start = start
b.close()
print(threading.active_count(), len(b._handlers.subscribers))
""")
    assert (done.stdout, done.stderr, done.returncode) == ("False\n1 0\n", "", 0)


@pytest.mark.parametrize("dispatcher", ["lanes", "pool"])
def test_ctrl_c_while_close_waits(run_python: RunPython, dispatcher: str) -> None:
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="{dispatcher}")
b.create_topic("t"); b.subscribe("t", "a", hang); b.publish("t", "x")
entered.wait(60)
interrupt_when(lambda main: "finish_work" in functions_of(main))
try: b.close()
except KeyboardInterrupt: print("interrupted")
try: b.publish("t", "y")
except ClosedError: print("closed")
leave.set()
b.close()
print(threading.active_count() <= 2)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\nclosed\nTrue\n", "", 0)


def test_ctrl_c_while_publish_waits(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="lanes", block_timeout=3600)
b.create_topic("t", retain=1); b.subscribe("t", "a", hang, policy="block"); b.publish("t", "x")
entered.wait(60)
interrupt_when(waits_with_timeout)
try: b.publish("t", "y")
except KeyboardInterrupt: print("interrupted")
leave.set()
print(b.publish("t", "z"))
b.wait_idle(60)
b.close()
""")
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\n1\n", "", 0)


def test_ctrl_c_while_wait_idle_waits(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="lanes")
b.create_topic("t"); b.subscribe("t", "a", hang); b.publish("t", "x")
interrupt_when(waits_with_timeout)
try: b.wait_idle(3600)
except KeyboardInterrupt: print("interrupted")
leave.set()
b.wait_idle(60)
b.close()
""")
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\n", "", 0)


@needs_sigalrm
def test_a_signal_handler_may_use_the_broker(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub()
b.create_topic("t"); b.create_topic("u")
count = 0
def alarm(*_):
    global count
    count += 1
    b.subscribe("u", "inner", lambda m: True)
    b.publish("u", "x")
    b.drain()
    b.unsubscribe("u", "inner")
    if count < 300: signal.setitimer(signal.ITIMER_REAL, 0.0003)
signal.signal(signal.SIGALRM, alarm)
signal.setitimer(signal.ITIMER_REAL, 0.0003)
while count < 300:
    b.subscribe("t", "outer", lambda m: True)
    b.publish("t", "x"); b.drain()
    assert b.offset("t", "outer") > 0
    b.unsubscribe("t", "outer")
print(len(b._handlers.subscribers))
""")
    assert (done.stdout, done.stderr, done.returncode) == ("0\n", "", 0)


# What a handler does when the main thread ends.
HANDLERS = {
    "nothing": "lambda m: True",
    "publishes": "lambda m: b.publish('t', 'again') > -2",
    "waits": "lambda m: threading.Event().wait()",
    "computes": "lambda m: all(True for _ in iter(int, 1))",
    "fails": "lambda m: 1 / 0",
    "exits": "lambda m: sys.exit()",
    "closes": "lambda m: b.close() or True",
}


@pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
@pytest.mark.parametrize("handler", HANDLERS.values(), ids=HANDLERS)
@pytest.mark.long
def test_the_interpreter_exits_with_a_broker_open(
    run_python: RunPython, dispatcher: str, handler: str
) -> None:
    done = run_python(f"""{HEAD}
import logging; logging.disable()  # the exit counts the messages that are lost
b = PubSub(dispatcher="{dispatcher}", max_attempts=0)
b.create_topic("t")
for n in range(4): b.subscribe("t", f"s{{n}}", lambda m: entered.set() or ({handler})(m))
b.itself = b
try: b.publish("t", "x")
except ClosedError: pass
def drain():
    try: b.drain()
    except (ClosedError, SystemExit): pass
if "{dispatcher}" == "synchronous": threading.Thread(target=drain, daemon=True).start()
assert entered.wait(60)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("", "", 0)


def test_the_logger_counts_a_message_that_comes_just_before_the_end(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
import logging
from eventbroker._native import abi
logging.basicConfig(stream=sys.stdout, format="%(message)s")
b = PubSub(dispatcher="lanes")
b.create_topic("t")
closed = threading.Event()
b.subscribe("t", "s", lambda m: entered.set() or closed.wait(60))
b.publish("t", "x")
assert entered.wait(60)
def publish_and_close(*arguments, close=abi.pubsub_close):
    abi.pubsub_close = close
    b.publish("t", "late")
    try: return close(*arguments)
    finally: closed.set()
abi.pubsub_close = publish_and_close
""")
    lost = "records were not handled: records=1 groups=t/s\n"
    assert (done.stdout, done.stderr, done.returncode) == (lost, "", 0)


def test_the_exit_waits_for_handlers(run_python: RunPython) -> None:
    """The test gives handlers 60 seconds instead of one, because the machine may be busy."""
    done = run_python(f"""{HEAD}
from eventbroker import _exit
_exit._GRACE *= 60
b = PubSub(dispatcher="lanes")
b.create_topic("t")
@b.subscriber("t", "a")
def handle(m):
    entered.set()
    threading.main_thread().join()  # returns when the exit has begun
    print("done")
    return True
b.publish("t", "x")
entered.wait(60)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("done\n", "", 0)


def test_a_thread_that_is_not_a_daemon_keeps_its_broker_open(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
b = PubSub(dispatcher="lanes")
b.create_topic("t")
b.subscribe("t", "a", lambda m: print(m.payload) is None)
def work():
    threading.main_thread().join()  # returns when the exit has begun
    b.publish("t", "x")
    b.wait_idle(60)
threading.Thread(target=work).start()
""")
    assert (done.stdout, done.stderr, done.returncode) == ("x\n", "", 0)


def test_exit_functions_may_use_brokers(run_python: RunPython) -> None:
    """Also those that were registered before the import, which run last."""
    done = run_python("""
import atexit
def flush():
    orders.publish(0, "x")
    billing.wait_idle(60)
    pushed.publish("t", "y")
    pushed.wait_idle(60)
    messages.publish("t", "z")
    print(messages.poll("t", "g").payload)
atexit.register(flush)
from eventbroker import *
events, messages = EventBroker(2), MessageBroker(1)
pushed = PubSub(dispatcher="pool")
events.create("t", 1)
for broker in (messages, pushed): broker.create_topic("t")
orders = events.topic("t")
billing = events.serve("t", "g", lambda record: print(record.payload))
pushed.subscribe("t", "s", lambda message: print(message.payload) is None)
atexit.register(flush)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("x\ny\nz\n" * 2, "", 0)
