"""Threads, and signals in the middle of a call."""

import signal
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING

import pytest
from handlers import PROGRAM_HANG
from marks import needs_sigalrm

from eventbroker import EventBroker
from eventbroker.assign import Member, Subscription, range_assign

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

THREADS = 8
EACH = 500


@pytest.mark.long
def test_every_record_is_delivered_once_in_each_group() -> None:
    """Eight threads publish while eight poll and ack in two groups (EB-15)."""
    broker = EventBroker(20)
    broker.create("t", THREADS)
    start = threading.Barrier(2 * THREADS)

    def publish(thread: int) -> None:
        start.wait()
        for n in range(EACH):
            while broker.publish("t", n % THREADS, f"{thread}.{n}") < 0:
                assert time.monotonic() < deadline

    def consume(thread: int) -> Counter[str]:
        group = f"g{thread % 2}"
        member = f"m{thread}"
        seen: Counter[str] = Counter()
        start.wait()
        while done[group] < THREADS * EACH:
            assert time.monotonic() < deadline
            for record in broker.poll("t", group, member, 3):
                assert broker.ack("t", group, member, record.partition, record.offset)
                seen[record.payload] += 1
                with lock:
                    done[group] += 1
        return seen

    lock = threading.Lock()
    done = {"g0": 0, "g1": 0}
    deadline = time.monotonic() + PROGRAM_HANG
    for thread in range(THREADS):
        broker.join("t", f"g{thread % 2}", f"m{thread}")
    with ThreadPoolExecutor(2 * THREADS) as pool:
        publishers = [pool.submit(publish, thread) for thread in range(THREADS)]
        consumers = [pool.submit(consume, thread) for thread in range(THREADS)]
        for publisher in publishers:
            publisher.result()
        seen = [consumer.result() for consumer in consumers]
    every = Counter(f"{thread}.{n}" for thread in range(THREADS) for n in range(EACH))
    assert sum(seen[0::2], Counter()) == every
    assert sum(seen[1::2], Counter()) == every


def test_each_thread_gets_its_own_results_and_errors() -> None:
    def work(thread: int) -> None:
        data = Subscription(1, [f"t{thread}"] * 100).encode()
        owned = {f"m{thread}": {f"t{thread}": [*range(100)]}}
        for n in range(200):
            topics = Subscription.decode(data).topics
            assert range_assign({topics[n % 100]: 100}, [Member(f"m{thread}", topics)]) == owned
            with pytest.raises(ValueError, match=rf"version {-1 - thread} "):
                Subscription.decode((-1 - thread).to_bytes(2, "big", signed=True))

    with ThreadPoolExecutor(THREADS) as pool:
        list(pool.map(work, range(THREADS)))


@pytest.mark.alone
@needs_sigalrm
def test_a_signal_handler_may_poll_during_a_poll() -> None:
    """The inner poll must not write into the buffer that the outer one reads."""
    broker = EventBroker(1)
    for topic, payload in (("outer", "o" * 1000), ("inner", "i" * 1000)):
        broker.create(topic, 64)
        broker.join(topic, "g", "m")
        broker.publish_many(topic, [(partition, payload) for partition in range(64)])

    def poll(topic: str) -> None:
        records = broker.poll(topic, "g", "m", 64)
        assert {r.payload for r in records} == {topic[0] * 1000}
        for record in records:
            broker.retry(topic, "g", "m", record.partition, record.offset)

    interruptions = 0

    def on_alarm(*_: object) -> None:
        nonlocal interruptions
        interruptions += 1
        poll("inner")
        if interruptions < 100:
            signal.setitimer(signal.ITIMER_REAL, 0.001)

    signal.signal(signal.SIGALRM, on_alarm)
    signal.setitimer(signal.ITIMER_REAL, 0.001)
    while interruptions < 100:
        poll("outer")


def test_ctrl_c_ends_a_loop_of_calls(run_python: RunPython) -> None:
    """Ctrl-C works even if faulthandler has installed handlers without an alternate stack."""
    done = run_python("""
import faulthandler, signal, threading
from handlers import eventually, functions_of
from systems import send_signal
from eventbroker import EventBroker
faulthandler.enable()
b = EventBroker(1); b.create("t", 1)
def interrupt():
    eventually(lambda: "work" in functions_of(threading.main_thread().ident))
    send_signal(signal.SIGINT)
def work():  # in some versions of Python, a try around calls of C functions only misses it
    while True: b.poll("t", "g", "m", 1)
try:
    threading.Thread(target=interrupt).start()
    work()
except KeyboardInterrupt: print("interrupted", b.publish("t", 0, "x"))
""")
    assert (done.stdout, done.stderr, done.returncode) == ("interrupted 0\n", "", 0)
