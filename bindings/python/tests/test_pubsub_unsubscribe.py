"""No handler begins after unsubscribe has returned, and a group loses no message by it (PS-08)."""

import asyncio
import os
import sys
import threading
from contextvars import Context
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, Collector, Slow, eventually

from eventbroker import Message, PubSub
from eventbroker._calls import coroutines
from eventbroker._native import abi

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

ROUNDS = 10_000 if "EVENTBROKER_ROUNDS" in os.environ else 300


@pytest.fixture(params=["lanes", "pool"])
def broker(request: pytest.FixtureRequest) -> Iterator[PubSub]:
    """A broker with threads and a topic t. A failed attempt would leave a dead letter."""
    with PubSub(dispatcher=request.param, max_attempts=1) as made:
        made.create_topic("t")
        yield made


RACE = """
import logging, sys, threading, time
from eventbroker import PubSub
logging.disable()
# A forced switch can stop a handler at its entry, and unsubscribe waits for that only briefly.
sys.setswitchinterval(600)

def drain():
    while not done:
        b.drain()
        time.sleep(0)

def make_handler(has_returned):
    def handle(message):
        if has_returned:
            late.append(message)
        offsets.append(message.offset)
        return True
    return handle

late, offsets, done = [], [], False
b = PubSub(dispatcher=DISPATCHER, max_attempts=1)
b.create_topic("t")
b.subscribe("t", "stays", make_handler([]), group="g")
drainer = threading.Thread(target=drain)
if DISPATCHER == "synchronous": drainer.start()
for n in range(ROUNDS):
    has_returned = []
    b.subscribe("t", "leaves", make_handler(has_returned), group="g")
    for _ in range(1 + n % 3): last = b.publish("t", "x")
    sum(range(n % 50 * 100))
    b.unsubscribe("t", "leaves")
    has_returned.append(True)
b.wait_idle(60)
done = True
if DISPATCHER == "synchronous": drainer.join()
b.close()
print(len(late), offsets == [*range(last + 1)])
"""


@pytest.mark.skipif(
    not sys._is_gil_enabled(),
    reason="without the GIL, a handler can begin while unsubscribe is returning",
)
@pytest.mark.parametrize("pure", ["0", "1"])
@pytest.mark.parametrize("dispatcher", ["synchronous", "lanes", "pool"])
def test_rounds_of_publish_and_unsubscribe(
    run_python: RunPython, dispatcher: str, pure: str
) -> None:
    done = run_python(
        f"DISPATCHER = {dispatcher!r}; ROUNDS = {ROUNDS}{RACE}", EVENTBROKER_PURE=pure
    )
    assert (done.stdout, done.stderr) == ("0 True\n", "")


def test_unsubscribe_lets_a_call_of_another_thread_begin(
    broker: PubSub, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Slow stands for a handler whose thread Python has stopped at its entry."""
    slow = Slow()
    pausing: list[threading.Thread] = []

    monkeypatch.setattr(
        "eventbroker._pubsub.handlers.sleep", lambda _: pausing.append(threading.current_thread())
    )
    broker.subscribe("t", "idle", Collector())
    broker.publish("t", "x")
    broker.wait_idle(HANG)
    broker.unsubscribe("t", "idle")
    has_left = threading.Event()  # wait_idle may return while this handler still runs

    def leave(_: object) -> bool:
        broker.unsubscribe("t", "itself")
        has_left.set()
        return True

    broker.subscribe("t", "itself", leave)
    broker.publish("t", "x")
    assert has_left.wait(HANG)
    assert not pausing
    broker.subscribe("t", "a", slow)
    broker.publish("t", "x")
    assert slow.entered.wait(HANG)
    assert asyncio.run(broker.aunsubscribe("t", "a"))
    slow.leave.set()
    assert pausing
    assert threading.current_thread() not in pausing  # the event loop goes on


@pytest.mark.parametrize("is_borrowed", [False, True])
@pytest.mark.parametrize("dispatcher", ["lanes", "pool"])
def test_a_delivery_that_was_taken_goes_to_the_next_member(
    dispatcher: Any, is_borrowed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    leaves = Collector()
    stays = Collector()
    wait = abi.pubsub_wait

    def wait_and_unsubscribe(*arguments: Any) -> int:
        status: int = wait(*arguments)
        if status == 1:
            (PubSub.from_handle(made.handle) if is_borrowed else made).unsubscribe("t", "leaves")
        return status

    monkeypatch.setattr(abi, "pubsub_wait", wait_and_unsubscribe)
    with PubSub(dispatcher=dispatcher, max_attempts=1) as made:
        made.create_topic("t")
        made.subscribe("t", "leaves", leaves, group="g")
        made.subscribe("t", "stays", stays, group="g")
        made.publish("t", "x")
        made.wait_idle(HANG)
    assert (leaves.messages, stays.messages) == ([], [Message("t", 0, "x", 1)])


def test_a_subscription_may_end_after_its_subscriber_was_found(broker: PubSub) -> None:
    given = Collector()
    broker.subscribe("t", "a", given)
    assert broker._handlers is not None
    subscribers = broker._handlers.subscribers
    [cookie] = subscribers

    def copy_context() -> Context:
        broker.unsubscribe("t", "a")
        return Context()

    subscribers[cookie] = subscribers[cookie]._replace(copy_context=copy_context)
    broker.publish("t", "x")
    broker.wait_idle(HANG)
    broker.close()
    assert given.messages == []


def test_a_subscription_may_end_during_its_filter(
    broker: PubSub, caplog: pytest.LogCaptureFixture
) -> None:
    given = Collector()
    slow = Slow()
    broker.subscribe("t", "a", given, filter=slow)
    broker.publish("t", "x")
    assert slow.entered.wait(HANG)
    broker.unsubscribe("t", "a")
    slow.leave.set()
    eventually(lambda: any("given up" in line and "records=1" in line for line in caplog.messages))
    assert given.messages == []


@pytest.mark.parametrize("is_wrapped", [False, True])
def test_an_async_handler_may_wait_for_the_event_loop(
    broker: PubSub, is_wrapped: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    slow = Slow()
    leaves = Collector()
    stays = Collector()
    is_waiting = threading.Event()
    run = coroutines.run

    async def block(message: Message) -> bool:
        return slow(message)

    async def handle(message: Message) -> Any:
        return leaves(message)

    def wrap(message: Message) -> Any:
        return handle(message)

    def announce_and_run(*given: Any) -> Any:
        is_waiting.set()
        return run(*given)

    broker.create_topic("other")
    broker.subscribe("other", "a", block)
    broker.publish("other", "x")
    assert slow.entered.wait(HANG)
    monkeypatch.setattr(coroutines, "run", announce_and_run)
    broker.subscribe("t", "leaves", wrap if is_wrapped else handle, group="g")
    broker.subscribe("t", "stays", stays, group="g")
    broker.publish("t", "x")
    assert is_waiting.wait(HANG)
    broker.unsubscribe("t", "leaves")
    slow.leave.set()
    broker.wait_idle(HANG)
    assert (leaves.messages, stays.messages) == ([], [Message("t", 0, "x", 1)])


def test_a_handler_that_has_begun_may_return_an_awaitable(broker: PubSub) -> None:
    given = Collector()

    async def finish(message: Message) -> Any:
        return given(message)

    broker.subscribe("t", "a", lambda message: broker.unsubscribe("t", "a") and finish(message))
    broker.publish("t", "x")
    given.until(1)
