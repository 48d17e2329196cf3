"""The homes of a broker, including a cluster with a real server and replica."""

import json
import os
import subprocess
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import mkdtemp
from typing import TYPE_CHECKING

import pytest
from handlers import eventually
from systems import resume, suspend

from eventbroker import EventBroker

if TYPE_CHECKING:
    from collections.abc import Iterator

NEVER = 3600  # seconds; a test that waits for this timeout or lease hangs
HOMES = ("memory", "file", "cluster")


class Cluster:
    """A server with a replica."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.processes = ExitStack()
        self.url = "nats://127.0.0.1:-1"

    def start_empty(self) -> None:
        """Start both with an empty log. A running server is replaced on the same port."""
        self.processes.close()
        folder = Path(mkdtemp(dir=self.folder))
        config = folder / "nats.conf"
        printed = replica_prints("--print-config")
        config.write_text(printed.replace("store_dir: data", f"store_dir: '{folder}'"))
        port = self.url.rpartition(":")[2]
        server = running("NATS_SERVER", "-c", config, "-p", port, "--ports_file_dir", folder)
        self.server = self.processes.enter_context(server)
        eventually(lambda: any(file.read_text() for file in folder.glob("*.ports")))
        [self.url] = json.loads(next(folder.glob("*.ports")).read_text())["nats"]
        replica_prints("--server", self.url, "--name", "n", "--create")
        replica = running("EVENTBROKER_REPLICA", "--server", self.url, "--name", "n")
        self.processes.enter_context(replica)

    def connect(self, timeout: float = NEVER) -> EventBroker:
        return EventBroker.at(f"{self.url}/n", capacity=2, timeout=timeout, lease=NEVER)

    @contextmanager
    def silent(self) -> Iterator[None]:
        suspend(self.server)
        try:
            yield
        finally:
            resume(self.server)


def program(variable: str) -> str:
    return os.environ.get(variable) or pytest.skip(f"{variable} does not name a program")


def replica_prints(*arguments: str) -> str:
    return subprocess.check_output([program("EVENTBROKER_REPLICA"), *arguments], text=True)


@contextmanager
def running(variable: str, *arguments: str | Path) -> Iterator[int]:
    with subprocess.Popen([program(variable), *arguments]) as process:
        try:
            yield process.pid
        finally:
            process.kill()


@contextmanager
def new_home(home: str, folder: Path) -> Iterator[str]:
    """Yield the address of an empty home."""
    if home != "cluster":
        yield "memory:" if home == "memory" else str(folder / "broker.db")
        return
    cluster = Cluster(folder)
    with cluster.processes:
        cluster.start_empty()
        yield f"{cluster.url}/n"
