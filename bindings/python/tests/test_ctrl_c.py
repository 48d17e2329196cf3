"""The keys of a console end every kind of wait. Other tests check what the wait leaves behind."""

from typing import TYPE_CHECKING

import pytest
from systems import KEYS, OWN_CONSOLE

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

LOGGED = (  # a key in drain fails the attempt
    "handler failed: topic=t subscription=a offset=0 attempt=1 then=retry error=KeyboardInterrupt\n"
    "records were not handled: records=1 groups=t/a\n"
)

HEAD = """
import asyncio, signal, threading
from eventbroker import *
from handlers import eventually, functions_of, is_asleep, stack_of, waits, waits_with_timeout
from systems import KEYS, press
import logging; logging.disable()

def waits_for_handler(thread): return functions_of(thread)[:2] == ["_wait", "run"]
def loop_sleeps(thread):
    selects = [frame for frame in stack_of(thread) if frame.f_code.co_name == "select"]
    return any(frame.f_locals["timeout"] != 0 for frame in selects)

def interrupt(call, has_begun=waits):
    def wait_and_press():
        main = threading.main_thread()
        eventually(lambda: has_begun(main.ident) and is_asleep(main))
        press(key)
    presser = threading.Thread(target=wait_and_press)
    presser.start()
    try: call()
    except KeyboardInterrupt: print("interrupted", flush=True)
    presser.join()

b = EventBroker(1)
for topic in "empty", "full": b.create(topic, 1)
b.join("full", "g", "m"); b.send("full", "x")
"""

THREADS = """
leave = threading.Event()
async def hang(_): await asyncio.Event().wait()
p = PubSub(); p.create_topic("t"); p.subscribe("t", "a", hang); p.publish("t", "x")
with b.serve("full", "h", lambda _: leave.wait()) as s, b.consume("empty", "h") as records:
    interrupt(s.wait)
    interrupt(lambda: s.drain(None))
    interrupt(lambda: b.send("full", "y", timeout=None), waits_with_timeout)
    interrupt(b.topic("empty").join("g", "m").next)
    interrupt(lambda: next(iter(records)))
    interrupt(p.drain, waits_for_handler)
    leave.set()
p.unsubscribe("t", "a")
"""

TASKS = """
async def handle(_): return True
p = PubSub(); p.create_topic("t"); p.subscribe("t", "a", handle)
async def serve():
    async with b.aserve("empty", "h", handle) as service: await service.wait()
async def wait_after_a_handler():
    p.publish("t", "x"); p.drain()  # the package starts its own event loop
    await asyncio.Event().wait()

def run(new_loop, main):
    loop = new_loop()
    task = loop.create_task(main)
    loop.run_until_complete(asyncio.sleep(0))
    interrupt(loop.run_forever, loop_sleeps)
    task.cancel()
    loop.run_until_complete(asyncio.wait([task]))
    loop.close()

run(asyncio.new_event_loop, wait_after_a_handler())
for new_loop in asyncio.new_event_loop, asyncio.SelectorEventLoop:
    run(new_loop, serve())
    run(new_loop, b.asend("full", "y", timeout=None))
"""


@pytest.mark.parametrize("key", KEYS)
@pytest.mark.parametrize(("program", "waits"), [(THREADS, 6), (TASKS, 5)], ids=["threads", "tasks"])
def test_a_key_ends_a_wait(run_python: RunPython, key: str, program: str, waits: int) -> None:
    handler = f"key = {key!r}; signal.signal(KEYS[key], signal.default_int_handler)"
    done = run_python(HEAD + handler + program, OWN_CONSOLE)
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\n" * waits, "", 0)


BROKEN_START = """
import threading
from eventbroker import *

def start(thread, start=threading.Thread.start):
    start(thread)
    try: raise KeyboardInterrupt
    finally: threading.Lock().release()  # as in threading.Event.wait
threading.Thread.start = start
try: EventBroker(1)  # starts the thread of the log
except KeyboardInterrupt: print("interrupted")

async def confirm(_): return True
p = PubSub(); p.create_topic("t"); p.subscribe("t", "a", confirm); p.publish("t", "x")
b = EventBroker(1); b.create("t", 1)
for call in p.drain, lambda: b.serve("t", "g", print):
    try: call()
    except KeyboardInterrupt: print("interrupted")
"""


def test_a_key_is_not_lost_while_a_thread_starts(run_python: RunPython) -> None:
    done = run_python(BROKEN_START)
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\n" * 3, LOGGED, 0)


EARLY_KEY = """
import asyncio, threading
from eventbroker import *

schedule = asyncio.BaseEventLoop.call_soon_threadsafe
cancelled = threading.Event()
def start(loop, *call):
    schedule(loop, cancelled.wait)
    schedule(loop, *call)
    loop.call_soon_threadsafe = lambda *call: (schedule(loop, *call), cancelled.set())
    raise KeyboardInterrupt
asyncio.BaseEventLoop.call_soon_threadsafe = start

async def handle(_): print("begun")
p = PubSub(); p.create_topic("t"); p.subscribe("t", "a", handle); p.publish("t", "x")
try: p.drain()
except KeyboardInterrupt: print("interrupted")
"""


def test_a_key_before_an_async_handler_begins_leaves_no_warning(run_python: RunPython) -> None:
    done = run_python(EARLY_KEY)
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted\n", LOGGED, 0)
