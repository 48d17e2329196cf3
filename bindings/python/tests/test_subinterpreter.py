"""Several interpreters in one process use the package and share brokers.

"legacy" interpreters share the process's lock and can do everything. In
"isolated" interpreters Python forbids some things.
"""

import re
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

# concurrent.interpreters can create only isolated interpreters.
HEAD = """
import sys, threading
import _interpreters as interpreters
from _interpreters import create

def run(interpreter, program):
    if failure := interpreters.run_string(interpreter, program):
        print(failure.formatted, flush=True)

def at_once(*works):
    threads = [threading.Thread(target=work) for work in works]
    for thread in threads: thread.start()
    for thread in threads: thread.join()
"""

EVERYTHING = """
import threading
from eventbroker import *
from eventbroker.assign import Subscription

e, m, s = EventBroker(2), MessageBroker(1), PubSub()
e.create("t", 1); e.publish("t", 0, "x"); e.join("t", "g", "m")
assert e.poll("t", "g", "m", 1) == [("t", 0, 0, "x")]
m.create_topic("t"); m.publish("t", "x")
assert m.poll("t", "g") == ("t", 0, "x", 1)
s.create_topic("t"); s.subscribe("t", "a", lambda m: m.payload == "x"); s.publish("t", "x")
assert s.drain() == 1
assert Subscription.decode(Subscription(0, ["a"]).encode()).topics == ("a",)
try: e.create("t", 0)
except ValueError as error: assert "partition_count" in str(error)
else: assert False
"""

PUSHES = """
pushed = [PubSub(dispatcher="lanes"), PubSub(dispatcher="pool")]
for b in pushed:
    called = threading.Event()
    b.create_topic("t"); b.subscribe("t", "a", lambda _: called.set() is None)
    b.publish("t", "x")
    assert called.wait(60)
"""


@pytest.mark.long
def test_interpreters_on_several_threads(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
def work():
    for _ in range(3):
        interpreter = create("legacy")
        run(interpreter, {EVERYTHING + PUSHES!r} + "for b in (e, m, s, *pushed): b.close()")
        interpreters.destroy(interpreter)
at_once(work, work, work)
{EVERYTHING}{PUSHES}
print("fine")
""")
    assert (done.stdout, done.stderr, done.returncode) == ("fine\n", "", 0)


@pytest.mark.long
def test_an_interpreter_ends_with_brokers_and_their_threads_alive(run_python: RunPython) -> None:
    """The end of an interpreter closes its own brokers and no others."""
    done = run_python(f"""{HEAD}
import os
from eventbroker import *
own = EventBroker(1)
read, write = os.pipe()
for _ in range(5):
    interpreter = create("legacy")
    run(interpreter, {EVERYTHING + PUSHES!r} + f'''
from eventbroker import _exit
_exit._GRACE *= 60  # the process would crash if threads were left
import logging; logging.disable()  # the end counts the messages that are lost
e.create("u", 1); e.serve("u", "g", id, workers=2, on_revoked=id)
def again(message): return pushed[message.offset % 2].publish("t", "y") > 0
async def handle(_): return True
for b in pushed:
    b.subscribe("t", "again", again); b.subscribe("t", "async", handle); b.publish("t", "x")
import os
os.write({{write}}, repr([b.handle for b in (e, m, s, *pushed)]).encode())
''')
    interpreters.destroy(interpreter)
    handles = eval(os.read(read, 1000))
    for kind, handle in zip((EventBroker, MessageBroker, PubSub, PubSub, PubSub), handles):
        topic = ("t", 0) if kind is EventBroker else ("t",)
        try: print(kind.from_handle(handle).publish(*topic, "x"))
        except ClosedError: pass
print(own.create("t", 1), threading.active_count())
""")
    assert (done.stdout, done.returncode) == ("True 1\n", 0)
    # The main interpreter logs each message whose call the end has cut off.
    lost = r"unhandled records were given up: by=close topic=t subscription=\w+ records=1\n"
    assert re.fullmatch(f"({lost})*", done.stderr)


@pytest.mark.parametrize("kind", ["legacy", "isolated"])
@pytest.mark.long
def test_interpreters_share_a_broker_by_its_handle(run_python: RunPython, kind: str) -> None:
    done = run_python(f"""{HEAD}
from eventbroker import *
e, m, s, given = EventBroker(1), MessageBroker(1), PubSub(dispatcher="lanes"), []
e.create("t", 1); e.join("t", "g", "m"); m.create_topic("t"); s.create_topic("t")
def handle(message):
    given.append(message.offset)
    return True
s.subscribe("t", "a", handle)
program = f'''
from eventbroker import *
with MessageBroker.from_handle({{m.handle}}) as m, PubSub.from_handle({{s.handle}}) as s:
    for n in range(300): m.publish("t", str(n)); s.publish("t", str(n))
[r] = EventBroker.from_handle({{e.handle}}).poll("t", "g", "m", 1) or [BrokerRecord(*"tpox")]
assert type(r) is BrokerRecord  # each interpreter has a class of its own
'''
def work():
    interpreter = create("{kind}")
    run(interpreter, program)
    interpreters.destroy(interpreter)
at_once(work, work, work)
e.publish("t", 0, "x")
assert type(e.poll("t", "g", "m", 1)[0]) is BrokerRecord
offsets = []
while d := m.poll("t", "g"): offsets.append(d.offset); m.ack("t", "g", d.offset, 1)
while s.offset("t", "a") < 900: pass
s.close()
print(offsets == given == [*range(900)])
""")
    assert (done.stdout, done.stderr, done.returncode) == ("True\n", "", 0)


def test_an_interpreter_ends_with_the_thread_of_a_poller(run_python: RunPython) -> None:
    done = run_python(f"""{HEAD}
interpreter = create("legacy")
run(interpreter, '''
import asyncio
from eventbroker import _exit
from eventbroker._calls.poller import Poller
from eventbroker._native.system import system
_exit._GRACE *= 60
system.HAS_DESCRIPTORS = False
async def main(): return Poller.of_running_loop()
loop = asyncio.SelectorEventLoop()
kept = loop.run_until_complete(main())  # as by a task that has not ended
loop.close()
print(kept._thread.is_alive(), flush=True)
''')
interpreters.destroy(interpreter)
""")
    assert (done.stdout, done.stderr, done.returncode) == ("True\n", "", 0)


def test_an_isolated_interpreter(run_python: RunPython) -> None:
    """It cannot have daemon threads, which lanes and pools need."""
    done = run_python(f"""{HEAD}
interpreter = create("isolated")
run(interpreter, {EVERYTHING!r} + '''
def refused(call):
    try: call()
    except RuntimeError as error: print(error)
lanes = PubSub(dispatcher="lanes")
lanes.create_topic("t")
refused(lambda: lanes.subscribe("t", "a", print))
print(lanes.status("t", "a").subscribed, len(lanes._handlers.subscribers))
refused(lambda: PubSub(dispatcher="pool"))
print("fine", flush=True)
''')
interpreters.destroy(interpreter)
{EVERYTHING}
""")
    assert (done.stderr, done.returncode) == ("", 0)
    why, *lines = done.stdout.splitlines()
    assert "thread" in why
    assert lines == ["False 0", why, "fine"]
