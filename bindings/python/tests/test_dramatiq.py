"""What eventbroker.dramatiq adds to dramatiq. dramatiq_suite.py runs dramatiq's own tests."""

import os
import shutil
import threading
import time
import uuid
from contextlib import closing, contextmanager
from enum import Enum
from typing import TYPE_CHECKING, Any

import dramatiq
import pytest
from dramatiq.rate_limits.backends.stub import StubBackend as StubLimits
from dramatiq.results import ResultMissing, Results
from dramatiq.results.backends.stub import StubBackend
from handlers import HANG, eventually, location
from homes import HOMES, Cluster, new_home
from intercept import intercept
from marks import needs_fork, needs_unix

from eventbroker import EventBroker, StorageError
from eventbroker._native.constants import OFF, SYNC_SENDS
from eventbroker.dramatiq import Broker, _warn_once

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

QUEUE = ("default", "dramatiq")
HOUR = 3_600_000


class App:
    """A broker with a worker that has not started."""

    def __init__(self, broker: Broker) -> None:
        self.broker = broker
        self.client = broker.client
        self.worker = dramatiq.Worker(broker, worker_timeout=10, worker_threads=2)
        self.calls: list[Any] = []

    def actor(self, then: Callable[[Any], object] = str, **options: Any) -> Any:
        """Declare an actor that adds its argument to calls, and then calls a function with it."""

        def work(argument: Any) -> None:
            self.calls.append(argument)
            then(argument)

        return dramatiq.actor(broker=self.broker, **options)(work)

    def finish(self) -> list[str]:
        """Run all messages, and return the reasons of the dead letters."""
        if not self.worker.workers:
            self.worker.start()
        self.broker.join("default", timeout=HANG * 1000)
        return [failure.reason for failure in self.broker.client.failures(*QUEUE)]

    def members(self) -> list[str]:
        return self.client.describe("default").groups[0].members


@pytest.fixture(autouse=True)
def quick_restarts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("dramatiq.worker.CONSUMER_RESTART_DELAY_SECS", 0.01)


@pytest.fixture(autouse=True)
def no_earlier_warnings() -> None:
    _warn_once.cache_clear()


@contextmanager
def open_app(address: str | Path) -> Iterator[App]:
    with closing(Broker(address)) as broker:
        made = App(broker)
        try:
            yield made
        finally:
            made.worker.stop()


@pytest.fixture(params=HOMES if "NATS_SERVER" in os.environ else HOMES[:2])
def app(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[App]:
    with new_home(request.param, tmp_path) as address, open_app(address) as made:
        yield made


def fail_if_bad(argument: str) -> None:
    if "bad" in argument:
        raise ValueError("no credit")


def test_a_key_keeps_its_order_across_retries(app: App) -> None:
    work = app.actor(fail_if_bad, key=lambda name: name[0], max_retries=5, max_backoff=2)
    for name in ("a1", "a2 bad", "a3"):
        work.send(name)
    assert app.finish() == ["ValueError: no credit" + location(fail_if_bad, 2)]
    assert app.calls == ["a1", *["a2 bad"] * 6, "a3"]


@pytest.mark.parametrize(("hours", "backoff"), [(2, 2), (72, 24)])
def test_a_retry_holds_back_only_its_key(
    app: App, hours: int, backoff: int, caplog: pytest.LogCaptureFixture
) -> None:
    def postpone(name: str) -> None:
        if name == "a1":
            raise dramatiq.Retry("no stock", delay=hours * HOUR)

    work = app.actor(postpone, key=lambda name: name[0])
    work.send("a1")
    work.send("a2")
    app.worker.start()
    eventually(lambda: any(one.rests_until for one in app.client.pending(*QUEUE)))
    [pending] = app.client.pending(*QUEUE)
    assert pending.reason == "dramatiq.errors.Retry: no stock" + location(postpone, 2)
    assert pending.rests_until == pytest.approx(time.time() + backoff * 3600, abs=600)
    assert ("a retry of work with a key waits at most a day" in caplog.text) == (hours != backoff)
    work.send("b1")
    eventually(lambda: app.calls == ["a1", "b1"])


def test_keys(app: App) -> None:
    work = app.actor(key=lambda argument: argument)
    work.send("ä")
    work.send(argument=0)
    work.send(None)
    work.send_with_options(args=("a",), key="b")
    work.send_with_options(args=("a",), key=None)
    with pytest.raises(TypeError, match="key of work: must be str, int or UUID, not list"):
        work.send([])
    with pytest.raises(TypeError, match="key of other: must be a function"):
        app.actor(actor_name="other", key="argument")
    keys = [record.key for record in app.client.peek(*QUEUE, 0)]
    assert keys == ["ä".encode(), b"0", None, b"b", None]


def test_an_enum_has_the_key_of_its_value(app: App) -> None:
    class Shop(str, Enum):  # noqa: UP042 - unlike in a StrEnum, str() is not the value
        ACME = "acme"

    class Floor(int, Enum):
        TOP = 7

    work = app.actor(key=lambda argument: argument)
    for argument in (Shop.ACME, "acme", Floor.TOP, 7, True):
        work.send(argument)
    keys = [record.key for record in app.client.peek(*QUEUE, 0)]
    assert keys == [b"acme", b"acme", b"7", b"7", b"True"]


def test_a_uuid_as_the_option_key_lasts_through_delays_and_retries(app: App) -> None:
    key = uuid.UUID(int=7)
    work = app.actor(fail_if_bad, max_retries=1, max_backoff=2)
    assert work.send_with_options(args=("bad",), key=key).options["key"] is key
    work.send_with_options(args=("late and bad",), key=key, delay=HOUR)
    app.client.end_delays("default")
    assert len(app.finish()) == 2
    assert app.calls == ["bad", "bad", "late and bad", "late and bad"]
    assert [one.record.key for one in app.client.failures(*QUEUE)] == [str(key).encode()] * 2


def test_a_uuid_is_a_key_in_a_pipeline_and_in_the_callback_of_a_group(app: App) -> None:
    class Keys(dramatiq.Middleware):
        def before_process_message(self, _broker: Any, message: Any) -> None:
            keys[message.args[0]] = message.record.key

    def step(number: int) -> Any:
        key = uuid.UUID(int=number)
        return work.message_with_options(args=(number,), key=key, pipe_ignore=True)

    keys: dict[int, bytes] = {}
    app.broker.add_middleware(Keys())
    app.broker.add_middleware(dramatiq.middleware.GroupCallbacks(StubLimits()))
    work = app.actor()
    dramatiq.pipeline([step(1), step(2), step(3)], broker=app.broker).run()
    group = dramatiq.group([step(4)], broker=app.broker)
    group.add_completion_callback(step(5))
    group.run()
    assert app.finish() == []
    assert keys == {number: str(uuid.UUID(int=number)).encode() for number in range(1, 6)}


def test_an_empty_key_is_logged_once(app: App, caplog: pytest.LogCaptureFixture) -> None:
    work = app.actor(key=lambda argument: argument)
    work.send("")
    work.send("")
    assert caplog.messages.count("a key of work is empty, so such messages keep no order") == 1


def test_a_delayed_message_has_an_eta_until_it_is_due(app: App) -> None:
    class Admin(dramatiq.Middleware):
        def after_enqueue(self, _broker: Any, message: Any, _delay: Any) -> None:
            etas.append(message.options.get("eta"))

    etas: list[int] = []
    app.broker.add_middleware(Admin())
    message = app.actor().send_with_options(args=("a",), delay=HOUR)
    app.broker.enqueue(message)
    eta = message.options["eta"]
    assert eta / 1000 == pytest.approx(time.time() + 3600, abs=600)
    dues = [delayed.due for delayed in app.client.delayed("default")]
    assert dues == pytest.approx([eta / 1000] * 2, abs=600)
    app.client.end_delays("default")
    assert app.finish() == []
    assert app.calls == ["a", "a"]
    assert etas == [eta, eta]


def test_a_consumer_returns_messages_in_the_order_of_sending(app: App) -> None:
    work = app.actor()
    for number in range(100):
        work.send(number)
    with closing(app.broker.consume("default", prefetch=4, timeout=HANG * 1000)) as consumer:
        for number in range(100):
            message = next(consumer)
            assert message is not None
            assert message.args == (number,)
            consumer.ack(message)


def test_a_retry_without_a_key_has_the_changed_options(app: App) -> None:
    app.actor(fail_if_bad, max_retries=2, max_backoff=2).send("bad")
    assert app.finish() == ["ValueError: no credit" + location(fail_if_bad, 2)]
    assert app.calls == ["bad"] * 3
    assert "no credit" in app.client.failures(*QUEUE)[0].record.json()["options"]["traceback"]
    assert app.client.inspect("default").ids == 0  # they would take room for an hour


def test_a_retry_that_cannot_be_sent_is_not_lost(app: App) -> None:
    def fail(_: str) -> None:
        raise ValueError("x" * 2**20)  # dramatiq adds the traceback to the message

    app.actor(fail, max_retries=1, max_backoff=2).send("a")
    end = "..." + location(fail, 1)
    assert app.finish() == ["ValueError: ".ljust(512 - len(end), "x") + end]
    assert app.calls == ["a", "a"]


def test_a_pipeline_that_cannot_go_on_is_a_dead_letter(app: App) -> None:
    second = app.actor(actor_name="second", key=lambda _: 1.5)
    dramatiq.pipeline([app.actor().message("a"), second.message()], broker=app.broker).run()
    [reason] = app.finish()
    assert reason.startswith("cannot send to second: key of second: must be")


def test_a_prefetched_message_does_not_run_after_it_is_taken_away(app: App) -> None:
    results = StubBackend()
    app.broker.add_middleware(Results(backend=results, store_results=True))
    go_on = threading.Event()
    work = app.actor(lambda _: go_on.wait(HANG))
    work.send(0)
    work.send(1)
    app.worker.start()
    eventually(lambda: len(app.calls) == 2)
    prefetched = work.send(2)
    eventually(app.worker.work_queue.qsize)
    assert app.client.reject(*QUEUE, 0, 2)
    go_on.set()
    app.worker.join()
    assert sorted(app.calls) == [0, 1]
    with pytest.raises(ResultMissing):
        results.get_result(prefetched)


def test_wrong_records_become_dead_letters(app: App) -> None:
    message = app.actor().send("a").asdict()
    for _ in range(app.worker.queue_prefetch):
        app.client.send("default", b"\xff")
    for change in ({"options": 1}, {"actor_name": "gone"}, {"queue_name": "other"}):
        app.client.send("default", json=message | change)
    kinds = [reason.partition(":")[0] for reason in app.finish()]
    assert kinds == [*["dramatiq cannot decode the message"] * 5, "dramatiq.errors.ActorNotFound"]
    assert app.calls == ["a", "a"]


def test_flush_drops_delayed_messages_and_dead_letters(app: App) -> None:
    work = app.actor(fail_if_bad, max_retries=0)
    work.send("bad")
    assert len(app.finish()) == 1
    app.client.pause(*QUEUE)
    message = work.send("waiting")
    for _ in range(101):  # more than a page
        app.broker.enqueue(message, delay=HOUR)
    assert app.client.inspect("default").delayed == 101
    app.broker.flush_all()
    assert app.finish() == []


def test_flush_leaves_a_topic_that_is_no_queue(app: App) -> None:
    app.client.create("reminders", groups=["mail"])
    app.client.send("reminders", b"pay", id="order 7", delay=3600)
    with pytest.raises(dramatiq.QueueNotFound):
        app.broker.flush("reminders")
    assert app.client.inspect("reminders").delayed == 1


def test_sending_needs_no_actor(app: App) -> None:
    with pytest.raises(dramatiq.QueueNotFound):
        app.broker.flush("mail")
    app.broker.enqueue(dramatiq.Message("mail", "greet", (), {}, {}))
    with pytest.raises(dramatiq.QueueJoinTimeout):
        app.broker.join("mail", timeout=1)


def test_a_stop_gives_back_the_prefetched_messages(app: App) -> None:
    work = app.actor()
    for number in range(10):
        work.send(number)
    app.worker.worker_threads = 0
    app.worker.start()
    eventually(lambda: app.worker.work_queue.qsize() >= 4)
    assert len(app.client.pending(*QUEUE)) == 4
    app.worker.stop()
    eventually(lambda: app.members() == [])
    assert app.client.pending(*QUEUE) == []  # no attempt has failed
    assert len(app.client.peek(*QUEUE, 0)) == 10


def test_a_pause_repeats_no_message(app: App) -> None:
    go_on = threading.Event()
    work = app.actor(lambda _: go_on.wait(HANG))
    for number in range(3):
        work.send(number)
    app.worker.start()
    eventually(lambda: len(app.calls) == 2 and app.worker.work_queue.qsize() == 1)
    consumer = app.worker.consumers["default"]
    consumer.pause()
    assert consumer.paused_event.wait(HANG)
    consumer.resume()
    eventually(lambda: len(app.members()) == 2)
    go_on.set()
    assert app.finish() == []
    assert sorted(app.calls) == [0, 1, 2]
    eventually(lambda: len(app.members()) == 1)


def test_senders_and_workers_create_a_deleted_queue_again(app: App) -> None:
    work = app.actor()
    work.send("deleted")
    app.client.delete_topic("default")
    work.send("a")
    app.finish()
    app.client.delete_topic("default")
    eventually(app.client.topics)
    work.send("b")
    app.finish()
    assert app.calls == ["a", "b"]


def test_senders_and_workers_go_on_after_close(app: App) -> None:
    work = app.actor()
    for number, close in enumerate([app.client.close, app.broker.close]):
        app.finish()
        close()
        work.send(number)
    assert app.finish() == []
    assert app.calls == [0, 1]


@needs_unix("way to delete an open file")
@pytest.mark.parametrize("held", [0, 1, 4])
def test_a_worker_waits_for_a_restored_file(
    path: Path, held: int, caplog: pytest.LogCaptureFixture
) -> None:
    backup = path.with_name("backup.db")
    go_on = threading.Event()
    with open_app(path) as app, closing(Broker(path)) as sender:
        work = app.actor(lambda _: go_on.wait(HANG))
        app.finish()
        sender.client.topics()  # opens the file
        shutil.copy(path, backup)  # the file is idle, so that is like a backup and a restore
        for _ in range(held):
            sender.enqueue(work.message("lost"))
        eventually(lambda: app.worker.work_queue.unfinished_tasks == held)
        eventually(lambda: len(app.calls) == min(held, 2))
        path.unlink()
        for client in (app.client, sender.client):
            with pytest.raises(StorageError):
                eventually(lambda client=client: not client.topics())  # type: ignore[misc]
        go_on.set()
        eventually(lambda: caplog.text.count("Consumer encountered") >= 2)
        app.worker.join()
        with pytest.raises(StorageError, match="deleted"):
            sender.enqueue(work.message("refused"))
        assert not path.exists()
        backup.rename(path)
        sender.enqueue(work.message("new"))
        eventually(lambda: "new" in app.calls)
        assert app.finish() == []
    assert app.calls == [*["lost"] * min(held, 2), "new"]
    assert "bug in Dramatiq" not in caplog.text
    assert "Failed to process" not in caplog.text


@needs_unix("way to delete an open file")
def test_enqueue_and_close_report_a_deleted_file(path: Path) -> None:
    broker = Broker(path)
    message = dramatiq.actor(broker=broker)(lambda: None).message()
    broker.enqueue(message)
    path.unlink()
    with pytest.raises(StorageError, match="deleted"):
        broker.enqueue(message)
    with pytest.raises(StorageError, match="may lack the last calls"):
        broker.close()
    broker.close()


@pytest.mark.parametrize(("options", "sync"), [({}, SYNC_SENDS), ({"sync": False}, OFF)])
def test_enqueue_waits_for_the_disk_by_default(path: Path, options: Any, sync: int) -> None:
    with intercept("event_at") as call:
        Broker(path, **options).client  # noqa: B018 - the property opens the file
    assert call[3].sync == sync


def test_a_worker_goes_on_after_a_cluster_has_lost_its_log(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path)
    with cluster.processes:
        cluster.start_empty()
        with open_app(f"{cluster.url}/n") as app:
            work = app.actor()
            work.send("a")
            app.finish()
            cluster.start_empty()
            eventually(lambda: app.broker.client is not app.client)
            work.send("b")
            assert app.finish() == []
    assert app.calls == ["a", "b"]


@pytest.mark.parametrize(
    ("existing", "used"),
    [([], "first"), (["first"], "first"), (["later"], "later"), (["first", "later"], "first")],
)
def test_a_change_of_the_folder_makes_no_second_file(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
    existing: list[str],
    used: str,
) -> None:
    (tmp_path / "first").mkdir()
    (tmp_path / "later").mkdir()
    for folder in existing:
        EventBroker.at(tmp_path / folder / "tasks.db", binary=True).close()
    monkeypatch.chdir(tmp_path / "first")
    brokers = [Broker("tasks.db"), Broker("memory:")]
    for folder in ("later", "."):
        monkeypatch.chdir(tmp_path / folder)
        for broker in brokers:
            broker.enqueue(dramatiq.Message("default", "work", (), {}, {}))
            broker.close()
    assert {file.parent.name for file in tmp_path.rglob("*") if file.is_file()} == {*existing, used}
    assert ("the current folder has changed" in caplog.text) == ("later" in existing)
    with EventBroker.at(tmp_path / used / "tasks.db") as client:
        assert len(client.peek(*QUEUE, 0)) == 2


def test_suspects_do_not_hold_up_the_queue(path: Path, run_python: Any) -> None:
    go_on = threading.Event()
    with open_app(path) as app:
        work = app.actor(lambda number: number >= 16 or go_on.wait(2 * HANG))
        for number in range(32):
            work.send(number)
        for _ in range(2):
            run_python(f"""if True:
                import os, eventbroker.dramatiq
                consumer = eventbroker.dramatiq.Broker({str(path)!r}).consume("default", 16)
                held = [next(consumer) for _ in range(16)]
                os._exit(1)
            """)
            eventually(lambda: app.members() == [])
        app.worker.start()
        eventually(lambda: sorted(app.calls) == [0, *range(16, 32)])
        go_on.set()
        assert app.finish() == []
    assert sorted(app.calls) == [*range(32)]


def test_wrong_arguments(path: Path) -> None:
    EventBroker.at(path).close()
    with pytest.raises(ValueError, match="holds text"):
        Broker(path).flush("default")
    with pytest.raises(TypeError, match="synk"):
        Broker("memory:", synk=True)


@needs_fork
def test_a_process_may_fork_after_it_has_declared_actors(run_python: Any) -> None:
    result = run_python("""if True:
        import os, dramatiq, eventbroker.dramatiq
        work = dramatiq.actor(print, broker=eventbroker.dramatiq.Broker("memory:"))
        print(work.send(1)) if os.fork() == 0 else os.wait()
    """)
    lost = "records were not handled: records=1 groups=default/dramatiq\n"  # no worker has run
    assert (result.stdout, result.stderr) == ("print(1)\n", lost)


def test_only_the_adapter_needs_dramatiq(run_python: Any) -> None:
    result = run_python("""if True:
        import sys
        sys.modules["dramatiq"] = None
        from eventbroker import *
        print(EventBroker.at("memory:").topics())
    """)
    assert result.stdout == "[]\n"
