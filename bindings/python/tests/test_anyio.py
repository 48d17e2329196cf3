"""A cancelled scope of anyio cancels every later wait, too. Clean-ups must still be awaited."""

import asyncio
import threading
from functools import partial
from typing import TYPE_CHECKING, Any

import pytest
from handlers import HANG

from eventbroker import EventBroker
from eventbroker._calls.background_call import BackgroundCall
from eventbroker._calls.poller import Poller

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterator
    from pathlib import Path

anyio = pytest.importorskip("anyio")


@pytest.fixture
def broker(tmp_path: Path) -> Iterator[EventBroker]:
    """A broker in a file, whose only partition is full."""
    with EventBroker.at(tmp_path / "o.db", capacity=1) as made:
        made.create("t", 1)
        made.create_group("t", "g")
        made.send("t", "a")
        yield made


def cancel(block: Callable[[Callable[[], None]], Awaitable[object]]) -> None:
    """Run the block in a scope. The block gets a function that cancels the scope."""

    async def main() -> None:
        with anyio.CancelScope() as scope:
            await block(scope.cancel)
        assert scope.cancelled_caught

    asyncio.run(main())


class SlowExecutors:
    """After hold, executor threads work only when the event loop has run many more times."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self._open = threading.Event()
        self._open.set()
        run = BackgroundCall._run

        def run_later(call: BackgroundCall[Any]) -> None:
            self._open.wait(HANG)
            run(call)

        monkeypatch.setattr(BackgroundCall, "_run", run_later)

    def hold(self) -> None:
        self._open.clear()
        after_iterations(self._open.set)

    def release(self) -> bool:
        """Let the executor threads work, and return whether they could do so before."""
        was_open = self._open.is_set()
        self._open.set()
        return was_open


def after_iterations(action: Callable[[], object], left: int = 100) -> None:
    """Do it much later than a task ends that does not wait for its clean-up."""
    later = partial(after_iterations, action, left - 1) if left else action
    asyncio.get_running_loop().call_soon(later)


async def leave_a_loop(broker: EventBroker, end: Callable[[], None]) -> None:
    async with broker.consume("t", "g") as records:
        async for _ in records:
            end()
            await anyio.sleep_forever()


async def close_the_broker(broker: EventBroker, end: Callable[[], None]) -> None:
    async with broker:
        end()
        await anyio.sleep_forever()


@pytest.mark.parametrize("block", [leave_a_loop, close_the_broker])
def test_the_end_of_a_block(
    broker: EventBroker, monkeypatch: pytest.MonkeyPatch, block: Any
) -> None:
    executors = SlowExecutors(monkeypatch)

    def end(cancel_scope: Callable[[], None]) -> None:
        executors.hold()
        cancel_scope()

    cancel(lambda cancel_scope: block(broker, partial(end, cancel_scope)))
    assert executors.release()


def test_a_send_is_withdrawn(broker: EventBroker, monkeypatch: pytest.MonkeyPatch) -> None:
    executors = SlowExecutors(monkeypatch)
    wait = Poller.wait

    async def send(cancel_scope: Callable[[], None]) -> None:
        def cancel_and_wait(*given: Any) -> Any:
            executors.hold()
            cancel_scope()
            return wait(*given)

        monkeypatch.setattr(Poller, "wait", cancel_and_wait)
        await broker.asend("t", "b", timeout=None)

    cancel(send)
    assert executors.release()
    broker.seek("t", "g", 0, 1)
    assert broker.send("t", "c").offset == 1


def test_serve_waits_for_its_handler(broker: EventBroker) -> None:
    began = threading.Event()
    finish = threading.Event()

    def handle(_: object) -> None:
        began.set()
        finish.wait(HANG)

    async def serve(cancel_scope: Callable[[], None]) -> None:
        async with broker.serve("t", "g", handle):
            assert began.wait(HANG)
            after_iterations(finish.set)
            cancel_scope()
            await anyio.sleep_forever()

    cancel(serve)
    assert finish.is_set()
    broker.wait_idle("t", "g", 0)
