"""Kills the FastAPI example on a file under load. ci/prove installs gunicorn and runs this file."""

import json
import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPConnection, IncompleteRead
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count
from pathlib import Path
from typing import Any
from uuid import uuid4

import eventbroker
from eventbroker import EventBroker

HERE = Path(__file__).parent
HANG = 120  # seconds after which the test stops waiting
ROUNDS = 8
CLIENTS = 8
WEB_WORKERS = 4


class Payments(ThreadingHTTPServer):
    """A payment service that takes a moment, so that kills hit running handlers."""

    request_queue_size = 128  # more than all processes have workers

    def __init__(self) -> None:
        """Listen on a free port."""
        super().__init__(("127.0.0.1", 0), Payment)
        self.paid: list[tuple[str, dict[str, Any]]] = []  # with the language of the worker


class Payment(BaseHTTPRequestHandler):
    server: Payments

    def handle(self) -> None:
        """Answer a request, unless its worker is killed."""
        with suppress(ConnectionError, json.JSONDecodeError):
            super().handle()

    def do_PUT(self) -> None:
        """Pay an order."""
        order = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        time.sleep(0.01)
        with suppress(BlockingIOError):
            if not self.connection.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT):
                return  # the worker is dead, so another worker must pay the order
        self.server.paid.append((self.headers["User-Agent"].partition("-")[0], order))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Log nothing."""


class Shop:
    """The example, and a worker in Go."""

    def __init__(self, folder: Path, listener: socket.socket, payments: Payments) -> None:
        """Prepare the programs in the folder."""
        shutil.copy(HERE / "fastapi" / "main.py", folder)
        subprocess.run(["go", "build", "-o", folder, "testdata/worker.go"], cwd=HERE, check=True)
        self.folder = folder
        self.listener = listener
        self.payments = payments
        self.file = folder / "orders.db"
        self.accepted: list[str] = []
        self.members: set[str] = set()  # of all rounds

    @contextmanager
    def running(self) -> Iterator[None]:
        """Start all processes, and kill them at the end in a random order."""
        options = f"--workers {WEB_WORKERS} --bind fd://{self.listener.fileno()} --timeout {HANG}"
        gunicorn = f"gunicorn --preload --worker-class asgi {options} --log-level warning main:app"
        commands = [[sys.executable, "-m", *gunicorn.split()], ["./worker"]]
        environment = {
            **os.environ,
            "PYTHONPATH": str(Path(eventbroker.__file__).parents[1]),
            "PAYMENTS": f"http://127.0.0.1:{self.payments.server_port}",
            "BROKER": str(self.file),
            "HOME": str(self.folder),
            "no_proxy": "*",
        }
        with ExitStack() as stack:
            for command in random.sample(commands, 2):
                process = subprocess.Popen(
                    command,
                    cwd=self.folder,
                    env=environment,
                    pass_fds=[self.listener.fileno()],
                    start_new_session=True,
                )
                stack.enter_context(process)
                stack.callback(os.killpg, process.pid, signal.SIGKILL)
            yield

    def wait_until_busy(self) -> None:
        """Wait until all new processes are in the group, and then for orders and payments."""

        def have_joined() -> bool:
            # The file is open only briefly, so that no process has it open after the kill.
            with suppress(ValueError), EventBroker.at(self.file, create=False) as broker:
                groups = broker.describe("orders").groups
                self.members.update(member for group in groups for member in group.members)
            return len(self.members) == expected

        def are_busy() -> bool:
            workers = Counter(language for language, _ in self.payments.paid[paid:])
            return min(len(self.accepted) - accepted, workers["Go"], workers["python"]) >= 50

        def have_recovered() -> bool:
            # Otherwise three kills could hit the same order, and make it a dead letter.
            with EventBroker.at(self.file, create=False) as broker:
                return broker.inspect("orders").groups[0].retrying == 0

        expected = len(self.members) + WEB_WORKERS + 1
        eventually(have_joined)
        accepted = len(self.accepted)
        paid = len(self.payments.paid)
        eventually(have_recovered)
        eventually(are_busy)

    def keep_ordering(self, number: int, end: threading.Event) -> None:
        """Place orders with rising amounts. An order without an answer is not accepted."""
        host, port = self.listener.getsockname()
        for cents in count(1):
            if end.is_set():
                return
            order = str(uuid4())
            customer = f"{number}-{cents % 32}"
            body = json.dumps({"id": order, "customer": customer, "cents": cents})
            with (
                closing(HTTPConnection(host, port, HANG)) as client,
                suppress(ConnectionError, IncompleteRead),
            ):
                client.request("POST", "/orders", body, {"Content-Type": "application/json"})
                assert client.getresponse().status == 202
                self.accepted.append(order)


def eventually(holds: Callable[[], object]) -> None:
    end = time.monotonic() + HANG
    while not holds():
        assert time.monotonic() < end
        time.sleep(0.01)


def test_every_accepted_order_is_paid_although_all_processes_are_killed(tmp_path: Path) -> None:
    with ExitStack() as stack:
        payments = stack.enter_context(Payments())
        threading.Thread(target=payments.serve_forever, args=[0.01]).start()
        stack.callback(payments.shutdown)
        pool = stack.enter_context(ThreadPoolExecutor(CLIENTS))
        end = threading.Event()
        shop = Shop(tmp_path, stack.enter_context(socket.create_server(("127.0.0.1", 0))), payments)
        stack.callback(end.set)
        load = pool.map(shop.keep_ordering, range(CLIENTS), [end] * CLIENTS)
        for _ in range(ROUNDS):
            with shop.running():
                shop.wait_until_busy()
        with shop.running(), EventBroker.at(shop.file, create=False) as broker:
            end.set()
            list(load)
            broker.wait_idle("orders", "billing", HANG)
            assert broker.failures("orders", "billing") == []

    paid = {order["id"]: order for _, order in payments.paid}  # in the order of the first payments
    assert set(shop.accepted) - paid.keys() == set()
    last: dict[str, int] = {}
    for order in paid.values():
        assert order["cents"] > last.get(order["customer"], 0)
        last[order["customer"]] = order["cents"]
    sys.stdout.write(f"{len(shop.accepted)} orders accepted, {ROUNDS} kills of all, none lost\n")
