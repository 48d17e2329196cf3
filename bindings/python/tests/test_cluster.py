"""Brokers in a cluster, with a real server and replica: ci/test 'Cluster: bindings'."""

import asyncio
import copy
import os
import pickle
import signal
import socket
import threading
import time
from contextlib import ExitStack, suppress
from functools import partial
from queue import Queue
from typing import TYPE_CHECKING, Any, assert_type

import pytest
from handlers import HANG, eventually, functions_of
from homes import NEVER, Cluster
from marks import needs_fork
from systems import resume, send_signal
from test_gil import check_waits_release_the_gil, run_with_ctypes
from test_no_wait import count_direct_calls
from test_order import IN_EVERY_HOME, start_behind_a_call
from test_pending_signals import AWAIT_STOP, MAKE_ROOM, interrupt_send

from eventbroker import (
    DamagedError,
    EventBroker,
    ForkedError,
    FullError,
    HeldRecord,
    MessageBroker,
    ProducerRecord,
    UnknownOutcomeError,
    UnreachableError,
    accelerated,
)
from eventbroker._calls import background_call
from eventbroker._calls.poller import Poller
from eventbroker._event.merged_batch import MergedBatch
from eventbroker._native import no_wait
from eventbroker._native.error import OUTAGE

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path


SOON = 0.3


@pytest.fixture
def long_grace() -> None:
    """Keep the short limit of cleaning up, because it must end during an outage."""


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    started = Cluster(tmp_path)
    with started.processes:
        started.start_empty()
        yield started


@pytest.fixture
def refusing() -> Iterator[str]:
    """The URL of a port that refuses connections."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield f"nats://127.0.0.1:{held.getsockname()[1]}"


@pytest.fixture
def broker(cluster: Cluster) -> Iterator[EventBroker]:
    """A connection whose calls do not time out. The topic t has one partition with the record a."""
    with cluster.connect() as connected:
        connected.create("t", 1)
        connected.publish("t", 0, "a")
        yield connected


@pytest.fixture
def hasty(cluster: Cluster) -> Iterator[EventBroker]:
    """A connection whose calls time out soon."""
    with insist(lambda: cluster.connect(SOON)) as connected:
        yield connected


@pytest.mark.usefixtures("broker")
def test_at_takes_the_servers_from_the_current_environment(
    cluster: Cluster, refusing: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("NATS_URL", refusing)
    with pytest.raises(UnreachableError):
        EventBroker.at("nats:///n", timeout=SOON)
    monkeypatch.setenv("NATS_URL", cluster.url)
    with EventBroker.at("nats:///n", timeout=NEVER) as second:
        assert second.publish("t", 0, "b") == 1


def test_a_variable_that_was_removed_before_the_import_is_removed(
    cluster: Cluster, run_python: Callable[..., Any]
) -> None:
    program = """if True:
        import os
        os.environ["ANY_NEW_VARIABLE"] = "moves the array of variables"
        del os.environ["NATS_URL"]
        from eventbroker import EventBroker
        EventBroker.at("nats:///n")
    """
    assert "NATS_URL is not set" in run_python(program, NATS_URL=cluster.url).stderr


def insist(call: Callable[[], Any]) -> Any:
    """Repeat a call with a short timeout, because a busy machine looks like an outage."""
    end = time.monotonic() + HANG
    while time.monotonic() < end:
        with suppress(*OUTAGE):
            return call()
    return call()


def members(broker: EventBroker) -> list[str]:
    return [member for group in broker.describe("t").groups for member in group.members]


def interrupt(call: Callable[[], object]) -> None:
    """Press Ctrl-C when the call waits for an executor thread, and check that this ends it."""
    main = threading.get_ident()

    def press() -> None:
        eventually(lambda: functions_of(main)[0] == "result")
        send_signal(signal.SIGINT)

    threading.Thread(target=press).start()
    with pytest.raises(KeyboardInterrupt):
        call()


def test_connections_share_the_brokers(cluster: Cluster, broker: EventBroker) -> None:
    with cluster.connect() as other:
        assert repr(other) == "<EventBroker on a cluster>"
        assert other.topic("t").send("b", key="k") == (0, 1)
        with pytest.raises(FullError, match="no group"):
            other.send("t", "c", timeout=0.01)
    with broker.consume("t", "g", timeout=0) as records:
        assert [(r.payload, r.key) for r in records] == [("a", None), ("b", "k")]
    for capacity in (0, 3):
        with pytest.raises(ValueError, match="capacity"):
            EventBroker.at(f"{cluster.url}/n", capacity=capacity)
    with EventBroker.at(f"{cluster.url}/n", create=False) as adopting:
        assert adopting.send("t", "text") == (0, 2)


def test_a_connection_adopts_the_options(cluster: Cluster) -> None:
    url = cluster.url
    part = b"\xff" * 5000
    long = b"\xff" * 2**20
    with pytest.raises(ValueError, match="max_attempts"):
        MessageBroker.connect(url, name="n")
    EventBroker.at(f"{url}/n", capacity=1, binary=True, max_payload=len(long)).close()
    MessageBroker.connect(url, name="n", max_attempts=1, binary=True, max_payload=len(long)).close()
    with EventBroker.at(f"{url}/n") as events:
        events.create("t", 2)
        assert events.publish_many("t", [(0, part), (1, part)]) == [0, 0]
        assert events.topic("t").join("g", "m").next().records[0].payload == part
    with asyncio.run(MessageBroker.aconnect(url, name="n")) as messages:
        messages.create_topic("t")
        messages.publish("t", long)
        assert messages.poll("t", "g") == ("t", 0, long, 1)
    if TYPE_CHECKING:
        assert_type(events, EventBroker[Any])
        assert_type(messages, MessageBroker[Any])
        assert_type(MessageBroker.connect(url, name="n", binary=True), MessageBroker[bytes])
        assert_type(MessageBroker.connect(url, name="n", max_attempts=1), MessageBroker[str])


def test_a_replaced_log_ends_everything(cluster: Cluster, broker: EventBroker) -> None:
    broker.create("u", 1)
    consumer = broker.topic("u").join("g", "m")

    def both_wait(poller: Poller) -> bool:
        in_next = any("_take_more" in functions_of(one.ident) for one in threading.enumerate())
        return in_next and consumer._handle in poller._waiting

    async def main() -> None:
        with broker.serve("u", "a", print) as service, broker.consume("u", "b") as loop:
            async with broker.aserve("u", "c", print) as tasks, broker.consume("u", "d") as aloop:
                ends = (asyncio.to_thread(service.wait), asyncio.to_thread(next, iter(loop)))
                ending = asyncio.gather(
                    *ends, tasks.wait(), anext(aiter(aloop)), return_exceptions=True
                )
                waiting = asyncio.gather(asyncio.to_thread(consumer.next), consumer.anext())
                await asyncio.to_thread(eventually, partial(both_wait, Poller.of_running_loop()))
                await asyncio.to_thread(cluster.start_empty)
                assert [type(error) for error in await ending] == [DamagedError] * 4
                assert [taken.records for taken in await waiting] == [[], []]

    asyncio.run(main())
    with pytest.raises(DamagedError, match="another log"):
        consumer.next()


def test_warnings_about_the_url(cluster: Cluster, caplog: pytest.LogCaptureFixture) -> None:
    with pytest.raises(ValueError, match=r"the query after .* would be ignored"):
        MessageBroker.connect(f"{cluster.url}?color=red", name="n", max_attempts=1)
    MessageBroker.connect(f"{cluster.url},{cluster.url}", name="n", max_attempts=1).close()
    [warning] = caplog.records
    assert (warning.name, warning.levelname) == ("eventbroker", "WARNING")
    assert "runs alone" in warning.message


def test_causes(cluster: Cluster, refusing: str) -> None:
    with pytest.raises(UnreachableError) as caught:
        asyncio.run(EventBroker.aat(f"{refusing}/n"))
    error = caught.value
    for same in (error, copy.copy(error), pickle.loads(pickle.dumps(error))):
        assert (same.cause, str(same)) == ("no_server", str(error))

    def lacks_replica() -> bool:
        with pytest.raises(OUTAGE) as caught:
            EventBroker.at(f"{cluster.url}/other", timeout=SOON)
        return isinstance(caught.value, UnreachableError) and caught.value.cause == "no_replica"

    eventually(lacks_replica)  # a busy machine looks like another outage


def test_errors_of_connect(tmp_path: Path, refusing: str) -> None:
    connect: Any = partial(MessageBroker.connect, refusing, name="n", max_attempts=1)
    with pytest.raises(TypeError, match="timout"):
        connect(timout=1)
    with pytest.raises(ValueError, match="timeout"):
        connect(timeout=0)
    for option in ("credentials", "ca"):
        with pytest.raises(ValueError, match=f"{option}: .*missing"):
            connect(**{option: tmp_path / "missing"})


def test_a_settlement_with_an_unknown_outcome_is_carried_out(
    cluster: Cluster, broker: EventBroker, hasty: EventBroker
) -> None:
    consumer = insist(lambda: hasty.topic("t").join("g", "m"))
    [record], _ = insist(consumer.next)
    with cluster.silent(), pytest.raises(UnknownOutcomeError):
        consumer.next([record])
    broker.wait_idle("t", "g", HANG)


def test_a_nested_loop_counts_as_the_main_thread(broker: EventBroker) -> None:
    """Although executor threads make its calls. A loop on such a thread must wait."""
    with broker.consume("t", "g", member="c", order="partition") as outer:
        held = next(iter(outer))
        with broker.consume("t", "g", member="b", timeout=SOON) as other:
            assert background_call.run(lambda: next(iter(other), None)) is None  # on such a thread
        with broker.consume("t", "g", member="a", timeout=HANG) as inner:
            assert (next(iter(inner)).payload, held.revoked) == ("a", True)


def test_a_service_outlasts_an_outage(
    cluster: Cluster, broker: EventBroker, hasty: EventBroker, caplog: pytest.LogCaptureFixture
) -> None:
    held: Queue[HeldRecord] = Queue()
    finish = threading.Event()

    def handle(record: HeldRecord) -> None:
        held.put(record)
        finish.wait(HANG)

    with insist(lambda: hasty.serve("t", "g", handle)):
        first = held.get(timeout=HANG)
        with cluster.silent():
            assert not first.revoked
            finish.set()
            eventually(lambda: "waiting for the cluster" in caplog.text)
            with pytest.raises(UnknownOutcomeError):  # meanwhile, the worker's next call fails, too
                hasty.leave("t", "g", "nobody")
        broker.publish("t", 0, "b")
        assert held.get(timeout=HANG).payload == "b"
    eventually(lambda: not members(broker))


def test_idle_services_and_loops_log_an_outage(
    cluster: Cluster, broker: EventBroker, caplog: pytest.LogCaptureFixture
) -> None:
    def have_logged(message: str) -> bool:
        groups = ["serve", "aserve", "consume"]
        return all(caplog.text.count(f"{message}: topic=t group={g} ") == 1 for g in groups)

    def interrupt() -> None:
        with cluster.silent():
            eventually(lambda: have_logged("waiting for the cluster"))
        eventually(lambda: have_logged("the cluster is back"))

    async def main() -> None:
        async with broker.aserve("t", "aserve", lambda _: None):
            await asyncio.to_thread(interrupt)

    with broker.serve("t", "serve", lambda _: None), broker.consume("t", "consume"):
        asyncio.run(main())


def test_an_async_loop_outlasts_an_outage(
    cluster: Cluster, broker: EventBroker, hasty: EventBroker, caplog: pytest.LogCaptureFixture
) -> None:
    async def loop(records: Any) -> None:
        assert (await anext(records)).payload == "a"
        with cluster.silent():
            second = asyncio.ensure_future(anext(records))
            await asyncio.to_thread(eventually, lambda: "waiting for the cluster" in caplog.text)
        await broker.asend("t", "b")
        assert (await second).payload == "b"

    asyncio.run(loop(aiter(insist(lambda: hasty.consume("t", "g").__enter__()))))


def test_tasks_run_during_an_outage(cluster: Cluster, broker: EventBroker) -> None:
    consumer = broker.topic("t").join("g", "m")

    async def enter() -> None:
        async with broker.consume("t", "h"):
            pass

    async def cancel_calls() -> None:
        with cluster.silent():
            service = broker.aserve("t", "h", print)
            for call in (
                consumer.anext(),
                broker.asend("t", "b"),
                enter(),
                service,
                broker.atopics(),
            ):
                task = asyncio.ensure_future(call)
                await asyncio.sleep(0)
                assert task.cancel()
                await asyncio.wait([task])
            consumer.close()

    asyncio.run(cancel_calls())
    consumer = broker.topic("t").consumer("g", "m")
    eventually(lambda: broker.groups("t") == ["g", "h"] and members(broker) == ["m"])
    assert [(r.payload, r.attempt) for r in consumer.next(timeout=HANG).records] == [("a", 1)]


@pytest.mark.parametrize("how", ["aack", "abandon"])
def test_tasks_run_while_a_record_is_settled(
    cluster: Cluster, broker: EventBroker, how: str
) -> None:
    """A call that blocked the event loop would end before the cluster answers, or never."""

    async def settle(records: Any, silence: ExitStack) -> None:
        async for record in records:
            silence.enter_context(cluster.silent())
            if how == "aack":
                asyncio.get_running_loop().call_soon(silence.close)
                assert await record.aack()
            break

    async def main() -> None:
        async with broker.consume("t", "g", max_attempts=1) as records:
            with ExitStack() as silence:
                await asyncio.create_task(settle(records, silence))
                waiting = [not call.done for call in records._member._finishing]
        assert waiting == [True] or how == "aack"

    asyncio.run(main())
    [partition] = broker.describe("t").groups[0].partitions
    assert (partition.committed, partition.dead_letters) == (1, how == "abandon")


def test_sends_wait_for_room(broker: EventBroker) -> None:
    broker.publish("t", 0, "b")
    consumer = broker.topic("t").join("g", "m")

    async def send() -> None:
        tasks = []
        waiting = Poller.of_running_loop()._waiting
        for payload in ("cancelled", "c"):
            tasks.append(asyncio.ensure_future(broker.asend("t", payload, timeout=None)))
            await asyncio.to_thread(eventually, lambda: len(waiting) == len(tasks))
        tasks[0].cancel()
        await asyncio.wait(tasks[:1])
        broker.seek("t", "g", 0, 2)
        assert await tasks[1] == (0, 2)

    asyncio.run(send())
    assert consumer.poll(1)[0].payload == "c"


@pytest.mark.parametrize("is_batch", [False, True])
def test_a_send_with_an_id_waits_for_a_late_answer(
    cluster: Cluster, broker: EventBroker, hasty: EventBroker, is_batch: bool
) -> None:
    async def send() -> object:
        if is_batch:
            return (await hasty.asend_many("t", [ProducerRecord("b", id="b")], timeout=NEVER))[0]
        return await hasty.asend("t", "b", id="b", timeout=NEVER)

    async def main() -> None:
        with insist(lambda: cluster.connect(SOON)) as other, cluster.silent():
            sending = asyncio.create_task(send())
            for _ in range(3):  # each lasts for the timeout of both connections
                with pytest.raises(OUTAGE):
                    await other.acreate("u", 1)
        assert await sending == (0, 1)

    asyncio.run(main())
    assert broker.send("t", "b", id="b", timeout=NEVER).duplicate


def test_a_batch_of_sends_with_ids_waits_for_a_late_answer(
    cluster: Cluster, broker: EventBroker, hasty: EventBroker, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server stops just before the batch's call. A later send keeps its own time limit."""

    def stop_server(*arguments: Any) -> object:
        insist(lambda: hasty.create("u", 2))  # so that no earlier call keeps the batch's call back
        silence.enter_context(cluster.silent())
        is_silent.set()
        return send_with_timeout(*arguments)

    async def main() -> None:
        sends = (hasty.asend("u", c, id=c, partition=1, timeout=None) for c in "ab")
        first, *late = await start_behind_a_call(hasty.asend("u", "x", partition=0), *sends)
        with silence:
            await asyncio.gather(first, return_exceptions=True)
            assert await asyncio.to_thread(is_silent.wait, HANG)
            for _ in range(2):
                with pytest.raises(OUTAGE):
                    await hasty.asend("u", "x", partition=0)
        sent = await asyncio.gather(*late)
        assert [(*position, position.duplicate) for position in sent] == [(1, 0, 0), (1, 1, 0)]

    silence = ExitStack()
    is_silent = threading.Event()
    send_with_timeout = MergedBatch.send_with_timeout
    monkeypatch.setattr(MergedBatch, "send_with_timeout", stop_server)
    broker.create("u", 2)
    asyncio.run(main())


def test_a_batch_of_sends_with_ids_does_not_wait_for_room(cluster: Cluster) -> None:
    async def main(broker: EventBroker) -> None:
        sends = (broker.asend("t", c, id=c, timeout=None) for c in "bc")
        _, second, third = await start_behind_a_call(broker.asend("t", "a"), *sends)
        assert await asyncio.wait_for(second, HANG) == (0, 1)
        await broker.aseek("t", "g", 0, 1)
        assert await third == (0, 2)

    with cluster.connect() as broker:
        broker.create("t", 1)
        broker.create_group("t", "g")
        asyncio.run(main(broker))


@pytest.mark.parametrize("check", IN_EVERY_HOME)
def test_order(cluster: Cluster, check: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    def connect(capacity: int, **options: Any) -> EventBroker:
        options |= {"timeout": NEVER}
        return EventBroker.at(f"{cluster.url}/n", capacity=capacity, **options)

    monkeypatch.setattr(background_call, "_GRACE", HANG)
    check(connect)


def test_every_waiting_task_gets_its_turn(broker: EventBroker) -> None:
    broker.create("u", 3)
    consumer = broker.topic("u").join("g", "m")

    async def take() -> None:
        tasks = asyncio.gather(*(consumer.anext() for _ in range(3)))
        waiting = Poller.of_running_loop()._waiting
        await asyncio.to_thread(eventually, lambda: len(waiting.get(consumer._handle, ())) == 3)
        broker.publish_many("u", enumerate("abc"))
        await asyncio.wait_for(tasks, HANG)

    asyncio.run(take())


def test_close_comes_after_the_last_settlement(cluster: Cluster, broker: EventBroker) -> None:
    async def fail() -> None:
        with cluster.connect() as other, other.consume("t", "g", max_attempts=1) as records:
            async for _ in records:
                raise LookupError

    with pytest.raises(LookupError):
        asyncio.run(fail())
    eventually(lambda: len(broker.failures("t", "g")) == 1)


def test_a_service_stops_during_an_outage(cluster: Cluster, broker: EventBroker) -> None:
    both = threading.Barrier(2, timeout=HANG)

    def fail(_: HeldRecord) -> None:
        both.wait()
        both.wait()
        raise LookupError

    moved: Queue[list[int]] = Queue()
    service = broker.serve(
        "t", "g", fail, max_attempts=1, on_assigned=moved.put, on_revoked=moved.put
    )
    assert moved.get(timeout=HANG) == [0]
    both.wait()
    with cluster.silent():
        both.wait()
        service.stop()
        began = time.monotonic()
        service.stop(SOON)
        assert time.monotonic() - began >= SOON, "with a timeout, it waits for the cluster"
    assert moved.get_nowait() == [0]
    assert (len(broker.failures("t", "g")), members(broker)) == (1, [])


@pytest.mark.alone
def test_ctrl_c_ends_calls_and_loses_no_record(cluster: Cluster, broker: EventBroker) -> None:
    consumers = [broker.topic("t").join(group, "m") for group in "fgh"]
    for consumer in consumers:
        consumer._get_clone()  # otherwise Ctrl-C could end this step, before the call is made
    with cluster.silent():
        interrupt(cluster.connect)
        interrupt(lambda: EventBroker.from_handle(broker.handle).publish("t", 0, "b"))
        interrupt(lambda: broker.send("t", "c", timeout=None))
        interrupt(lambda: broker.poll("t", "f", "m", 1))
        interrupt(lambda: consumers[1].poll(1))
        interrupt(consumers[2].next)
        interrupt(broker.topics)
    for consumer in consumers:
        assert [record.payload for record in consumer.next(timeout=HANG).records] == ["a"]


def test_pending_signals_end_a_send(cluster: Cluster, run_python: Callable[..., Any]) -> None:
    broker = f"EventBroker.at('{cluster.url}/n', capacity=1, timeout={NEVER})"
    program = interrupt_send(broker, 'b.send("t", "x", timeout=None)')
    done = run_python(f"{program}sender = calls[0][0]\n{AWAIT_STOP}{MAKE_ROOM}")
    assert (done.stdout, done.stderr, done.returncode) == ("False True 1\n", "", 0)


def test_a_loop_ends_during_an_outage(cluster: Cluster, broker: EventBroker) -> None:
    records = broker.consume("t", "g").__enter__()
    next(iter(records))
    with cluster.silent():
        records.__exit__(None, None, None)
    eventually(lambda: not members(broker))
    assert broker.describe("t").groups[0].partitions[0].committed == 0


@needs_fork
def test_a_forked_child_leaves_the_connection_alone(cluster: Cluster, broker: EventBroker) -> None:
    broker.join("t", "g", "m")
    if (child := os.fork()) == 0:
        try:
            for call in (broker.topics, cluster.connect):
                with pytest.raises(ForkedError):
                    call()
            broker.close()
            os._exit(0)
        finally:
            os._exit(1)
    assert os.waitpid(child, 0)[1] == 0
    assert members(broker) == ["m"]


@needs_fork
def test_forked_siblings_are_different_clients(
    cluster: Cluster, run_python: Callable[..., Any]
) -> None:
    """The siblings have the same seed for Go's math/rand, although each loads the library."""
    ended = run_python(f"""
import multiprocessing
from eventbroker import EventBroker

def send(number):
    with EventBroker.at("{cluster.url}/n", timeout={HANG}) as broker:
        broker.create("t")
        connected.wait({HANG})
        broker.send("t", str(number))

fork = multiprocessing.get_context("fork")
connected = fork.Barrier(8)
for number in range(8):
    fork.Process(target=send, args=[number]).start()
""")
    assert "Traceback" not in ended.stderr
    with EventBroker.at(f"{cluster.url}/n") as broker:
        assert sorted(record.payload for record in broker.peek("t", "", 0)) == list("01234567")


@pytest.mark.parametrize("outage", [False, True])
def test_exit(
    cluster: Cluster, broker: EventBroker, run_python: Callable[..., Any], outage: bool
) -> None:
    ended = run_python(f"""
from systems import suspend
from eventbroker import EventBroker, _exit
broker = EventBroker.at("{cluster.url}/n", capacity=2, timeout={NEVER}, lease={NEVER})
broker.join("t", "g", "m")
broker.create_group("t", "h")
broker.serve("t", "h", id).wait_idle({HANG})
if {outage}:
    suspend({cluster.server})
else:
    _exit._GRACE = {HANG}
""")
    resume(cluster.server)
    assert (ended.returncode, ended.stderr) == (0, "")
    eventually(lambda: outage or not members(broker))


def test_a_prefetched_record_needs_no_executor(cluster: Cluster) -> None:
    async def by_key(broker: EventBroker, work: Callable[[], object]) -> None:
        await (await broker.aserve("t", "g", lambda _: work(), order="key", prefetch=8)).drain()

    with cluster.connect() as broker:
        broker.create("t", 64)
        eventually(lambda: count_direct_calls(broker, by_key))


def test_ctypes_waits_without_the_gil(
    request: pytest.FixtureRequest, run_python: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if accelerated and os.environ.get("NATS_SERVER"):
        run_with_ctypes(run_python, f"{__file__}::{request.node.name}", tmp_path)
        return
    cluster = request.getfixturevalue("cluster")
    monkeypatch.delattr(no_wait, "event_send")  # a try would be in vain
    with cluster.connect(2 * HANG) as broker:
        check_waits_release_the_gil(broker, cluster.silent())
