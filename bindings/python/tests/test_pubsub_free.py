"""A PubSub frees the handlers of subscriptions that have ended (PS-23)."""

import gc
import logging
import sys
import tracemalloc
import weakref
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG, eventually

from eventbroker import Message, PubSub
from eventbroker._native import abi

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable, Iterator
    from pathlib import Path

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DISPATCHERS: Any = ("synchronous", "lanes", "pool")
WAYS = ("unsubscribe", "itself", "borrower", "disconnect", "group", "group's disconnect")


class Listener:
    """Confirms each message after its action, which may end the subscription."""

    def __init__(self, action: Callable[[], object] = bool) -> None:
        self._action = action

    def accepts(self, _: Message) -> bool:
        return True

    def __call__(self, _: Message) -> bool:
        self._action()
        return True


def end_in(way: str, broker: PubSub, name: str) -> weakref.ref[Listener]:
    """Subscribe to the topic t, which retains one message, and make the subscription end."""

    def fall_behind() -> None:
        broker.publish("t", "y")
        broker.publish("t", "z")

    options: dict[str, Any] = {}
    listener = Listener()
    if way == "itself":
        listener = Listener(lambda: broker.unsubscribe("t", name))
    if way.endswith("disconnect"):
        listener = Listener(fall_behind)
        options["policy"] = "disconnect"
    if way.startswith("group"):
        options["group"] = "stays" if way == "group" else name
    else:
        options["filter"] = listener.accepts
    broker.subscribe("t", name, listener, **options)
    if way in ("unsubscribe", "group"):
        broker.unsubscribe("t", name)
    elif way == "borrower":  # like another language, which does not know the handlers
        assert abi.pubsub_unsubscribe(broker.handle, b"t", 1, name.encode(), len(name)) == 1
    else:
        broker.publish("t", "x")
    broker.drain()
    broker.wait_idle(HANG)
    return weakref.ref(listener)


@pytest.fixture(autouse=True)
def no_collector() -> Iterator[None]:
    """A handler must go without the garbage collector, and without a log that keeps it."""
    gc.disable()
    logging.disable()
    yield
    logging.disable(logging.NOTSET)
    gc.enable()


@pytest.mark.parametrize("has_file", [False, True])
@pytest.mark.parametrize("dispatcher", DISPATCHERS)
def test_each_way_frees_the_handler(dispatcher: Any, has_file: bool, path: Path) -> None:
    with PubSub(dispatcher=dispatcher, path=path if has_file else None) as broker:
        broker.create_topic("t", retain=1)
        for n, way in enumerate(WAYS):
            listener = end_in(way, broker, f"s{n}")
            eventually(lambda listener=listener: listener() is None)  # type: ignore[misc]
            assert not broker.status("t", f"s{n}").subscribed
        last = Listener()
        broker.subscribe("t", "last", last)
        listener = weakref.ref(last)
        del last
    assert listener() is None


@pytest.mark.parametrize("dispatcher", DISPATCHERS)
def test_an_async_handler_that_has_raised_is_freed(dispatcher: Any) -> None:
    class Failing:
        async def __call__(self, _: Message) -> bool:
            raise KeyError

    handler = Failing()
    reference = weakref.ref(handler)
    with PubSub(dispatcher=dispatcher, max_attempts=1) as broker:
        broker.create_topic("t")
        broker.subscribe("t", "a", handler)
        del handler
        broker.publish("t", "x")
    eventually(lambda: reference() is None)


@pytest.mark.parametrize("lanes", [8, 40], ids=["few", "crowd"])
def test_an_idle_lane_frees_the_buffer_of_a_large_message(lanes: int) -> None:
    sizes = []

    def note(message: Message) -> bool:
        sizes.append(len(message.payload))
        return True

    with PubSub(dispatcher="lanes", max_payload=2**20) as broker:
        broker.create_topic("t")
        for lane in range(lanes):
            broker.subscribe("t", str(lane), note)
        tracemalloc.start()
        try:
            broker.publish("t", "x" * 2**20)
            broker.wait_idle(HANG)
            eventually(lambda: tracemalloc.get_traced_memory()[0] < 4 * 2**20)
        finally:
            tracemalloc.stop()
    assert sizes == [2**20] * lanes


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
@pytest.mark.parametrize("dispatcher", DISPATCHERS)
def test_memory_comes_back(run_python: RunPython, dispatcher: str) -> None:
    program = f"""
import logging, os
from eventbroker import PubSub
from test_pubsub_free import WAYS, end_in
logging.disable()
def resident(): return int(open("/proc/self/statm").read().split()[1]) * os.sysconf("SC_PAGESIZE")
with PubSub(dispatcher="{dispatcher}") as b:
    b.create_topic("t", retain=1)
    before = resident()
    for n in range(100_000): end_in(WAYS[n % len(WAYS)], b, f"s{{n}}")
    print((resident() - before) / 1e6)
"""
    done = run_python(program, timeout=570)  # seconds; lanes needs three minutes of a slow core
    assert (done.stderr, done.returncode) == ("", 0)
    assert float(done.stdout) < 10
