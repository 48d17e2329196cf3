"""Handlers of a PubSub that are async functions, and warnings about common mistakes."""

import asyncio
import re
import threading
import warnings
from functools import partial
from typing import TYPE_CHECKING, Any

import pytest
from handlers import eventually, without_interrupted_attempts

from eventbroker import Message, PubSub, TimedOutError

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

    RunPython = Callable[..., subprocess.CompletedProcess[str]]

DISPATCHERS: Any = ("synchronous", "lanes", "pool")


async def confirm(_: Message) -> bool:
    await asyncio.sleep(0)
    return True


class Confirm:
    """An object that is called like a coroutine function."""

    async def __call__(self, message: Message) -> bool:
        return await confirm(message)


@pytest.mark.parametrize("dispatcher", DISPATCHERS)
def test_an_async_handler(dispatcher: Any) -> None:
    """It confirms and fails like any other, and an exception does not end the event loop."""
    results: list[Any] = [SystemExit, ValueError, asyncio.CancelledError, False, True]

    async def handle(_: Message) -> bool:
        await asyncio.sleep(0)
        result = results.pop(0)
        if result not in (True, False):
            raise result
        return bool(result)

    def drain() -> bool:
        try:
            broker.drain()
        except BaseException as error:
            interrupts.append(type(error))
        return not results

    interrupts: list[type] = []
    threading.excepthook, hook = (
        (lambda args: interrupts.append(args.exc_type)),
        threading.excepthook,
    )
    with PubSub(dispatcher=dispatcher, max_attempts=5) as broker:
        broker.create_topic("t")
        for name, handler in (("a", handle), ("b", partial(confirm)), ("c", Confirm())):
            broker.subscribe("t", name, handler)
        broker.publish("t", "x")
        eventually(drain)
        eventually(lambda: {broker.offset("t", name) for name in "abc"} == {1})
        assert broker.dead_letters("t", "a") == []
    threading.excepthook = hook
    assert interrupts == [SystemExit, asyncio.CancelledError]


@pytest.mark.parametrize("in_thread", [False, True])
def test_an_async_handler_does_not_wait_for_itself(in_thread: bool) -> None:
    """Neither close nor publish waits there, like in other handlers."""
    seen: list[object] = []

    async def call(function: Callable[..., object], *arguments: str) -> object:
        return await asyncio.to_thread(function, *arguments) if in_thread else function(*arguments)

    async def handle(_: Message) -> bool:
        with pytest.raises(TimedOutError):
            await call(broker.publish, "t", "y")
        seen.append(await call(broker.close))
        return True

    with PubSub(dispatcher="lanes", block_timeout=3600) as broker:
        broker.create_topic("t", retain=1)
        broker.subscribe("t", "a", handle, policy="block")
        broker.publish("t", "x")
        eventually(lambda: seen == [None])


def test_drain_in_an_async_handler() -> None:
    """It cannot wait for the event loop in which it runs."""
    with PubSub(max_attempts=1) as inner, PubSub() as outer:
        for broker in (inner, outer):
            broker.create_topic("t")
            broker.publish("t", "x")

        async def drain(_: Message) -> bool:
            return inner.drain() == 0

        inner.subscribe("t", "a", confirm)
        outer.subscribe("t", "a", drain)
        inner.publish("t", "x")
        outer.publish("t", "x")
        assert outer.drain() == 1
        assert "inside another async handler" in inner.dead_letters("t", "a")[0].error


def test_ctrl_c_cancels_an_async_handler(run_python: RunPython) -> None:
    """It also works when the handler is just ending."""
    done = run_python("""
import asyncio, signal, threading
from handlers import eventually, is_asleep
from systems import send_signal
from eventbroker import PubSub
b = PubSub()
b.create_topic("t")
@b.subscriber("t", "a")
async def handle(m):
    try:
        if m.attempt == 1:
            eventually(lambda: is_asleep(threading.main_thread()))
            send_signal(signal.SIGINT)
            await asyncio.sleep(60)
    finally: print("ended", m.attempt)
    return True
b.publish("t", "x")
try: b.drain()
except KeyboardInterrupt: print("interrupted")
print(b.drain())

b.create_topic("u")
@b.subscriber("u", "a")
async def end(m):
    send_signal(signal.SIGINT)
    return True
for _ in range(200):
    b.publish("u", "x")
    try: b.drain()
    except KeyboardInterrupt: pass
b.unsubscribe("u", "a")
""")
    expected = "ended 1\ninterrupted\nended 2\n1\n"
    assert (done.stdout, done.returncode) == (expected, 0)
    assert re.fullmatch("(.*by=unsubscribe.*\n)?", without_interrupted_attempts(done.stderr))


@pytest.mark.parametrize("dispatcher", DISPATCHERS)
def test_a_handler_that_returns_none(dispatcher: Any) -> None:
    """There is one warning, which shows the definition of the handler."""

    def forget(_: Message) -> None: ...

    async def forget_it(_: Message) -> None: ...

    seen: list[Message] = []
    handlers: Any = (forget, partial(forget_it), seen.append)
    forget.__code__ = forget.__code__.replace(co_name=dispatcher)  # a new function for each test
    with warnings.catch_warnings(record=True) as caught, PubSub(dispatcher=dispatcher) as broker:
        warnings.simplefilter("always")
        broker.create_topic("t")
        for n, handler in enumerate(handlers):
            broker.subscribe("t", f"s{n}", handler)
        broker.publish("t", "x")
        eventually(lambda: broker.drain() or len(broker.dead_letters("t", "s0")) == 1)
    [warning] = [one for one in caught if "forget returned" in str(one.message)]
    assert warning.category is RuntimeWarning
    assert str(warning.message).endswith("return True to confirm")
    assert (warning.filename, warning.lineno) == (__file__, forget.__code__.co_firstlineno)


@pytest.mark.parametrize("end", ["exception", "exit"])
def test_lost_messages_are_logged_where_a_warning_could_not_raise(
    run_python: Any, end: str
) -> None:
    done = run_python(
        f"""
from contextlib import suppress
from eventbroker import PubSub
b = PubSub(dispatcher="pool", max_attempts=0)
b.create_topic("t"); b.subscribe("t", "a", lambda _: False)
for _ in range(3): b.publish("t", "x")
if {end == "exception"}:
    with suppress(KeyError), b: raise KeyError
""",
        PYTHONWARNINGS="error",
    )
    retry = r'(?m)^handler failed: .* then=retry error="the handler returned False, not True"\n'
    logged = re.sub(retry, "", done.stderr)  # the pool may have begun before the end
    if "records=2" in logged:  # the third message's handler was running, and fails after the close
        given_up = "unhandled records were given up: by=close topic=t subscription=a records=1\n"
        logged = logged.replace(given_up, "", 1)
    assert re.fullmatch(r"records were not handled: records=[23] groups=t/a\n", logged)
    assert done.returncode == 0
