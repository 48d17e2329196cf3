"""Workers in processes of their own, which are stopped, killed, and judged by their logs."""

import os
import random
import signal
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from handlers import HANG, eventually
from homes import new_home
from marks import needs_unix

import eventbroker
from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator

pytestmark = needs_unix("SIGTERM")

JOBS = 3
WORKER = f"""
import asyncio, os, sys, threading
from eventbroker import EventBroker, arun, run

started = threading.Event()

def work(job):
    if job.payload == "healthy":
        os.write(2, b"handled\\n")
        return
    if job.payload == "exit":
        sys.exit(3)
    if job.payload == "poison":
        if sys.argv[2] == "run":
            started.wait()
            service.stop()  # a handler's own stop is no excuse
        os.kill(os.getpid(), 9)
    os.write(2, b"began attempt %d\\n" % job.attempt)
    os.read(0, 1)  # until the test closes the pipe

async def awork(job):
    await asyncio.to_thread(work, job)

async def stop_jobs(_):
    service.stop(0)  # an async handler does not wait, so it takes no record away

with EventBroker.at(sys.argv[1], lease=3) as b:
    if sys.argv[2] == "run":
        service = b.serve("jobs", "g", work, workers={JOBS})
        started.set()
        run(service)
    elif sys.argv[2] == "loop":
        with b.consume("jobs", "g") as jobs:
            for job in jobs:
                work(job)
    elif sys.argv[2] == "one worker":
        run(b.serve("jobs", "g", work))
    elif sys.argv[2] == "serial stops":
        first = b.serve("jobs", "g", work)
        with b.serve("jobs", "h", work):
            run(first)  # the second service would stop only afterwards
    elif sys.argv[2] == "with a stopper":
        service = b.serve("jobs", "g", work, workers={JOBS})
        b.serve("stops", "g", stop_jobs)
        run(service)
    else:
        asyncio.run(arun(b.aserve("jobs", "g", awork, workers={JOBS})))
"""


class Worker(subprocess.Popen[bytes]):
    """A process that runs WORKER, with its standard error in a file."""

    def __init__(self, address: str, folder: Path, form: str) -> None:
        self.log = folder / "worker.log"
        package = str(Path(eventbroker.__file__).parents[1])
        with self.log.open("w") as log:
            super().__init__(
                [sys.executable, "-c", WORKER, address, form],
                env={**os.environ, "PYTHONPATH": package},
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
                start_new_session=True,
            )

    def count(self, text: str) -> int:
        return self.log.read_text().count(text)

    def await_lines(self, text: str, count: int = 1) -> None:
        eventually(lambda: self.poll() is not None or self.count(text) >= count)
        assert self.count(text) == count, self.log.read_text()


@contextmanager
def started(address: str, folder: Path, form: str = "run") -> Iterator[Worker]:
    with Worker(address, folder, form) as worker:
        try:
            yield worker
        finally:
            worker.kill()
        assert worker.stdout
        assert worker.stdout.read() == b""


def deploy(worker: Worker, signals: list[tuple[str, signal.Signals]], is_killed: bool) -> None:
    worker.await_lines("began attempt 1", JOBS)
    worker.await_lines("serving: topic=jobs group=g ")
    for send, number in signals:
        getattr(os, send)(worker.pid, number)
    worker.await_lines("run waits for a handler: ", JOBS)
    if is_killed:
        os.killpg(worker.pid, signal.SIGKILL)
    assert worker.stdin
    worker.stdin.close()
    assert worker.wait(HANG) == (-signal.SIGKILL if is_killed else 0)


STOPS = [
    [("kill", signal.SIGTERM)],
    [("killpg", signal.SIGTERM)],
    [("killpg", signal.SIGTERM), ("kill", signal.SIGTERM)],
    [("killpg", signal.SIGINT), ("kill", signal.SIGTERM)],
]


@pytest.mark.parametrize(
    ("home", "rounds"),
    [
        ("file", 5),
        pytest.param("file", 200, marks=pytest.mark.slow),
        pytest.param("cluster", 200, marks=pytest.mark.slow),
    ],
)
def test_deployments_cost_no_attempt(home: str, rounds: int, tmp_path: Path) -> None:
    chance = random.Random(1)
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        kills = 0  # in a row
        for i in range(rounds):
            if kills == 0:
                broker.send_many("jobs", ["long"] * JOBS)
            is_killed = i < 3 or (i < rounds - 1 and kills < 3 and chance.random() < 0.5)
            with started(address, tmp_path, chance.choice(["run", "arun"])) as worker:
                deploy(worker, chance.choice(STOPS), is_killed)
            assert worker.count(f" home={address} workers={JOBS} lag={JOBS}\n") == 1
            assert worker.count("was stopping, so no attempt counts") == JOBS * (kills > 0)
            kills = kills + 1 if is_killed else 0
        [group] = broker.inspect("jobs").groups
        assert (group.failed, group.dead_letters, group.lag) == (0, 0, 0)


def kill_during_stop(worker: Worker, handlers: int) -> None:
    worker.await_lines("began attempt 1", handlers)
    worker.await_lines("serving: topic=jobs group=g ")
    worker.terminate()
    worker.await_lines("run waits for a handler: topic=jobs group=g ")
    worker.kill()


@pytest.mark.parametrize("home", ["file", pytest.param("cluster", marks=pytest.mark.slow)])
@pytest.mark.parametrize(("form", "first"), [("loop", "exit"), ("one worker", "hang")])
def test_a_record_that_ends_each_worker_stops_no_other_key(
    home: str, form: str, first: str, tmp_path: Path
) -> None:
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        for key, payload in enumerate([first] + ["healthy"] * 20):
            broker.send("jobs", payload, key=str(key))
        for _ in range(4):
            with started(address, tmp_path, form) as worker:
                if first == "hang":
                    kill_during_stop(worker, 1)
                assert worker.wait(HANG) == (3 if first == "exit" else -signal.SIGKILL)
            assert worker.count("handled\n") == 0
            eventually(lambda: not broker.inspect("jobs").groups[0].members)
        with started(address, tmp_path, form) as worker:
            worker.await_lines("handled\n", 20)
        [failed] = [p for p in broker.pending("jobs", "g") if p.record.offset == 0]
        assert failed.reason.startswith("its worker has ended, and ")


@pytest.mark.parametrize("home", ["file", pytest.param("cluster", marks=pytest.mark.slow)])
def test_serial_stops_cost_no_attempt(home: str, tmp_path: Path) -> None:
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g", "h"])
        broker.send("jobs", "long")
        for _ in range(3):
            with started(address, tmp_path, "serial stops") as worker:
                kill_during_stop(worker, 2)
            eventually(lambda: not any(g.members for g in broker.inspect("jobs").groups))
        assert [group.failed for group in broker.inspect("jobs").groups] == [0, 0]


def test_a_stop_from_an_async_handler_of_another_service_excuses_a_kill(tmp_path: Path) -> None:
    with new_home("file", tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        broker.create("stops", groups=["g"])
        broker.send_many("jobs", ["long"] * JOBS)
        with started(address, tmp_path, "with a stopper") as worker:
            worker.await_lines("began attempt 1", JOBS)
            worker.await_lines("serving: topic=jobs group=g ")
            broker.send("stops", "now")
            worker.await_lines("run waits for a handler: ", JOBS)
        with started(address, tmp_path) as worker:
            worker.await_lines("began attempt ", JOBS)
            assert worker.count("began attempt 1") == JOBS


@pytest.mark.parametrize("home", ["file", pytest.param("cluster", marks=pytest.mark.slow)])
def test_the_logs_name_a_record_that_kills(home: str, tmp_path: Path) -> None:
    record = "topic=jobs group=g partition=0 offset=0"
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        broker.send("jobs", "poison", key="ann", id="j-1")
        for attempt, form in [(1, "run"), (2, "run"), (3, "arun")]:
            with started(address, tmp_path, form) as worker:
                assert worker.wait(HANG) == -signal.SIGKILL
            line = f"after a lost process: {record} attempt={attempt} key=ann id=j-1 "
            assert worker.count(line + 'detail="the process had only this record"') == (attempt > 1)
        with started(address, tmp_path) as worker:
            worker.await_lines(f"new dead letter: {record} attempt=3 ")
        assert worker.count('key=ann id=j-1 reason="the process was lost"\n') == 1
