"""The real command `dramatiq` on a file, with two processes that are killed again and again.

Each of EVENTBROKER_ROUNDS has 100 kills of workers. Without it, there are four.
"""

import os
import re
import signal
import subprocess
import sys
from contextlib import closing, contextmanager, suppress
from itertools import groupby
from pathlib import Path
from typing import TYPE_CHECKING

import dramatiq
import pytest
from handlers import HANG, eventually
from marks import needs_fork

import eventbroker
from eventbroker.dramatiq import Broker

if TYPE_CHECKING:
    from collections.abc import Iterator

KILLS = 100 * int(os.environ.get("EVENTBROKER_ROUNDS", "0")) or 4
KEYS = 11
COMMAND = ("-m", "dramatiq", "tasks", "--processes=2", "--threads=4")
QUEUE = ("default", "dramatiq")

TASKS = """
import os, random, signal, time, dramatiq, eventbroker.dramatiq

dramatiq.set_broker(eventbroker.dramatiq.Broker("tasks.db"))

def log(name, line):
    with open(name, "a") as file:
        file.write(f"{line}\\n")

@dramatiq.actor(max_retries=None, max_backoff=10)
def work(number):
    time.sleep(random.random() / 50)
    if random.random() < 0.1:
        raise dramatiq.Retry()
    log("done", number)

def log_start():
    log(f"started-{os.getppid()}", 1)

@dramatiq.actor
def kill():
    while not os.path.exists(f"started-{os.getppid()}"):  # until then, a kill can hang the command
        time.sleep(0.01)
    log("killed", 1)
    os.kill(os.getpid(), signal.SIGKILL)

class Docker(dramatiq.Middleware):
    def before_worker_shutdown(self, broker, worker):
        time.sleep(0.5)  # its period of grace
        os.killpg(0, signal.SIGKILL)

@dramatiq.actor
def outlast_a_deployment():
    dramatiq.get_broker().add_middleware(Docker())
    while not os.path.exists(f"started-{os.getppid()}"):
        time.sleep(0.01)
    os.kill(os.getpid(), signal.SIGTERM)
    time.sleep(3600)
"""


@contextmanager
def python(folder: Path, *arguments: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run Python, and kill all its processes at the end."""
    package = str(Path(eventbroker.__file__).parents[1])
    env = {**os.environ, "PYTHONPATH": package, "dramatiq_worker_timeout": "50"}
    command = [sys.executable, *arguments]
    with subprocess.Popen(command, cwd=folder, env=env, start_new_session=True) as process:
        try:
            yield process
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


class Shop:
    """Sends numbers, and runs the workers. Even numbers have keys; every third odd one a delay."""

    def __init__(self, broker: Broker, folder: Path) -> None:
        self.broker = broker
        self.client = broker.client
        self.folder = folder
        self.sent = 0
        (folder / "tasks.py").write_text(TASKS)

    def send(self, count: int) -> None:
        for number in range(self.sent, self.sent + count):
            options = {} if number % 2 else {"key": number % KEYS}
            delay = 20 if number % 6 == 1 else None
            self.broker.enqueue(
                dramatiq.Message("default", "work", (number,), {}, options), delay=delay
            )
        self.sent += count

    def read(self, name: str) -> list[int]:
        return [int(line) for line in (self.folder / name).read_text().split()]

    @contextmanager
    def workers(self) -> Iterator[subprocess.Popen[bytes]]:
        with python(self.folder, *COMMAND, "--fork-function=tasks:log_start") as process:
            yield process
        eventually(lambda: not self.client.describe("default").groups[0].members)

    def finish(self) -> None:
        self.broker.join("default", timeout=HANG * 1000)

    def are_both_busy(self) -> bool:
        if self.client.inspect("default").groups[0].lag < 30:
            self.send(30)
        return len({one.member for one in self.client.pending(*QUEUE) if one.since}) == 2


@needs_fork
@pytest.mark.long
def test_kills_lose_no_message(tmp_path: Path) -> None:
    with closing(Broker(tmp_path / "tasks.db")) as broker:
        shop = Shop(broker, tmp_path)
        shop.send(30)
        for start in range(KILLS // 2):
            with shop.workers():
                if start % 2 == 0:  # a third death with the same message would rightly give it up
                    shop.finish()
                eventually(shop.are_both_busy)
        with shop.workers() as process:
            shop.finish()
            shop.send(30)
            killer = broker.enqueue(dramatiq.Message("default", "kill", (), {}, {}))
            shop.send(30)
            process.wait(HANG)  # the command ends if a worker dies
        while not shop.client.failures(*QUEUE):
            assert len(shop.read("killed")) < 4
            with shop.workers() as process:
                process.wait(HANG)
        with shop.workers():
            shop.finish()
        [failure] = shop.client.failures(*QUEUE)

    assert (failure.record.payload, failure.reason) == (killer.encode(), "the process was lost")
    assert len(shop.read("killed")) in (3, 4)  # 4 if other messages ran beside the third
    done = shop.read("done")
    assert set(done) == set(range(shop.sent))
    for first in range(0, 2 * KEYS, 2):
        of_key = (number for number in done if number % (2 * KEYS) == first)
        assert [number for number, _ in groupby(of_key)] == list(range(first, shop.sent, 2 * KEYS))


@needs_fork
@pytest.mark.slow
def test_a_kill_during_a_shutdown_is_no_crash(tmp_path: Path) -> None:
    with closing(Broker(tmp_path / "tasks.db")) as broker:
        shop = Shop(broker, tmp_path)
        broker.enqueue(dramatiq.Message("default", "outlast_a_deployment", (), {}, {}))
        with shop.workers() as process:
            assert process.wait(HANG) == -signal.SIGKILL
        [group] = shop.client.inspect("default").groups
        assert (group.lag, group.failed) == (1, 0)


@needs_fork
def test_the_program_of_the_page(tmp_path: Path) -> None:
    page = (Path(__file__).parents[3] / "broker/docs/dramatiq.md").read_text(encoding="utf-8")
    (tmp_path / "tasks.py").write_text(page.split("```python\n")[1].split("```")[0])
    with python(tmp_path, "tasks.py") as sender:
        assert sender.wait(HANG) == 0
    log = tmp_path / "log"
    with python(tmp_path, *COMMAND, "--processes=1", "--log-file=log") as process:
        eventually(lambda: log.exists() and "a pen" in log.read_text())
        process.terminate()
        assert process.wait(HANG) == 0
    assert re.findall("a book|a pen", log.read_text()) == ["a book", "a pen"]
    with closing(Broker(tmp_path / "tasks.db")) as broker:
        assert broker.client.inspect("default").groups[0].lag == 0
