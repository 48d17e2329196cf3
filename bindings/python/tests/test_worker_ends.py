"""Programs that end in the ways of real workers: by a stop, an exit or a crash."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from handlers import PROGRAM_HANG, eventually
from homes import new_home
from marks import needs_unix

import eventbroker
from eventbroker import EventBroker

pytestmark = needs_unix("SIGTERM")

IMPORTS = """
import asyncio, os, signal, sys, threading, time
from eventbroker import EventBroker, arun, run
"""

PIPELINE = """
def await_stop():
    while not (services and signal.getsignal(signal.SIGTERM) != signal.SIG_DFL):
        time.sleep(0.001)
    os.kill(os.getpid(), signal.SIGTERM)
    while services[0].running:
        time.sleep(0.001)

def bill(order):
    billing.wait()
    b.send("mails", "invoice", timeout=None)

async def abill(order):
    await asyncio.to_thread(billing.wait)
    await b.asend("mails", "invoice", timeout=None)

def mail(invoice):  # it makes room for only one of the three sends
    billing.wait()
    await_stop()

async def main():
    services.append(b.serve("mails", "mail", mail))
    await arun(b.aserve("orders", "billing", abill, workers=3, max_attempts=1), *services)

billing = threading.Barrier(4)
services = []
with EventBroker.at(sys.argv[1], capacity=3) as b:
    b.create("orders", groups=["billing"])
    b.create("mails")
    b.create_group("mails", "mail", "partition")
    b.send_many("orders", ["order"] * 3)
    b.send_many("mails", ["old"] * 3)
    if sys.argv[2] == "run":
        services.append(b.serve("mails", "mail", mail))
        run(b.serve("orders", "billing", bill, workers=3, max_attempts=1), *services)
    else:
        asyncio.run(main())
    print([(g.lag, g.failed) for topic in ("orders", "mails") for g in b.inspect(topic).groups])
"""

LOOP = """
with EventBroker.at(sys.argv[1]) as b, b.consume("jobs", "g", timeout=0, max_attempts=3) as jobs:
    try:
        for job in jobs:
            if job.payload == "bad":
                sys.exit() if sys.argv[2] == "exit" else int("bad")
    except ValueError:
        pass
"""

KILLER = """
def work(job):
    together.wait()
    if job.payload == "bad":
        os.kill(os.getpid(), 9)
    if together.parties == 100:
        threading.Event().wait()

together = threading.Barrier(int(sys.argv[2]))
with EventBroker.at(sys.argv[1]) as b:
    b.serve("jobs", "g", work, workers=100).drain()
"""


def start(program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-c", IMPORTS + program, *arguments],
        env={**os.environ, "PYTHONPATH": str(Path(eventbroker.__file__).parents[1])},
        capture_output=True,
        text=True,
        timeout=PROGRAM_HANG,
        check=False,
    )


@pytest.mark.parametrize("form", ["run", "arun"])
@pytest.mark.parametrize("home", ["memory", "file"])
def test_a_full_pipeline_ends_at_sigterm(home: str, form: str, tmp_path: Path) -> None:
    ended = start(PIPELINE, "memory:" if home == "memory" else str(tmp_path / "shop.db"), form)
    assert (ended.returncode, ended.stdout) == (0, "[(2, 0), (3, 0)]\n"), ended.stderr


@pytest.mark.parametrize(
    ("home", "end"),
    [("file", "exit"), ("file", "caught"), pytest.param("cluster", "exit", marks=pytest.mark.slow)],
)
def test_a_record_that_ends_each_loop_fails(home: str, end: str, tmp_path: Path) -> None:
    with new_home(home, tmp_path) as address, EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        broker.send_many("jobs", ["bad"] + ["good"] * 20)
        for _ in range(3):
            assert start(LOOP, address, end).stderr == ""
        assert "has used up its three free returns" in start(LOOP, address, end).stderr

        start(LOOP, address, end)
        [group] = broker.inspect("jobs").groups
        assert (group.acknowledged, group.failed, group.dead_letters) == (20, 1, 0)


def test_the_others_run_together_when_the_killer_is_found(tmp_path: Path) -> None:
    address = str(tmp_path / "jobs.db")
    with EventBroker.at(address) as broker:
        broker.create("jobs", groups=["g"])
        broker.send_many("jobs", ["bad"] + ["good"] * 99)

    def is_idle() -> bool:
        with EventBroker.at(address) as broker:
            return broker.inspect("jobs").groups[0].in_flight == 0

    for running in [100, 100, 1]:
        assert start(KILLER, address, str(running)).returncode == -signal.SIGKILL
        eventually(is_idle)
    assert start(KILLER, address, "99").returncode == 0
    with EventBroker.at(address) as broker:
        assert [one.record.payload for one in broker.failures("jobs", "g")] == ["bad"]
        assert broker.inspect("jobs").groups[0].acknowledged == 99
