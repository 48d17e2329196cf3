"""Runs the FastAPI example in a real uvicorn, with a payment service on a socket."""

import json
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection, NotConnected
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from uuid import uuid4

import pytest

import eventbroker
from eventbroker import EventBroker

HANG = 120  # seconds after which a test stops waiting
CLIENTS = 4

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="Windows sends no SIGTERM")


class Payments(ThreadingHTTPServer):
    """A payment service that answers only while it is open."""

    request_queue_size = 64  # more than the example has workers

    def __init__(self) -> None:
        """Listen on a free port."""
        super().__init__(("127.0.0.1", 0), Payment)
        self.open = threading.Event()
        self.fails_once: set[str] = set()
        self.paid: list[str] = []
        self.payment = threading.Semaphore(0)


class Payment(BaseHTTPRequestHandler):
    server: Payments

    def do_PUT(self) -> None:
        """Pay an order, or fail."""
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["id"]
        assert self.server.open.wait(HANG)
        if order in self.server.fails_once:
            self.server.fails_once.remove(order)
            self.send_response(500)
        else:
            self.server.paid.append(order)
            self.server.payment.release()
            self.send_response(200)
        self.end_headers()


class Shop:
    """The example in uvicorn, with connections to it."""

    def __init__(self, stack: ExitStack, payments: Payments, file: Path) -> None:
        """Connect first: the connections wait in the socket until uvicorn has started."""
        self.file = file
        with socket.create_server(("127.0.0.1", 0)) as listener:
            listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # not set for --fd
            host, port = listener.getsockname()
            self.clients = [HTTPConnection(host, port, HANG) for _ in range(CLIENTS)]
            for client in self.clients:
                stack.enter_context(closing(client)).connect()
                client.auto_open = False  # after the end, the port may belong to another program
            options = f"--fd {listener.fileno()} --timeout-keep-alive {HANG} --no-access-log"
            self.process = subprocess.Popen(
                [sys.executable, "-W", "error", "-m", "uvicorn", "main:app", *options.split()],
                cwd=Path(__file__).with_name("fastapi"),
                env={
                    **os.environ,
                    "PYTHONPATH": str(Path(eventbroker.__file__).parents[1]),
                    "BROKER": str(file),
                    "PAYMENTS": f"http://127.0.0.1:{payments.server_port}",
                    "no_proxy": "*",
                },
                pass_fds=[listener.fileno()],
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
            )
        stack.enter_context(self.process)
        stack.callback(self.process.kill)
        self.output: list[str] = []

    def read_until(self, text: str) -> None:
        """Read the output up to the line with this text."""
        for line in self.process.stdout or ():
            self.output.append(line)
            if text in line:
                return
        pytest.fail("".join(self.output))

    def wait(self) -> list[str]:
        """Wait for a clean end, and return the lines of the output that are not information."""
        self.read_until("Application shutdown complete")
        self.output += self.process.stdout or ()
        assert self.process.wait(HANG) == -signal.SIGTERM  # uvicorn raises it again at its end
        return [line for line in self.output if not line.startswith(("INFO:", "created a new"))]


@pytest.fixture
def payments() -> Iterator[Payments]:
    with Payments() as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.open.set()
        server.shutdown()


@pytest.fixture
def shop(payments: Payments, tmp_path: Path) -> Iterator[Shop]:
    with ExitStack() as stack:
        yield Shop(stack, payments, tmp_path / "orders.db")


def place_order(client: HTTPConnection) -> str:
    """Return the ID of a new order that was accepted."""
    order = str(uuid4())
    body = json.dumps({"id": order, "customer": order[:2], "cents": 100})
    client.request("POST", "/orders", body, {"Content-Type": "application/json"})
    response = client.getresponse()
    assert (response.status, response.read()) == (202, b"null")
    return order


def test_every_order_is_paid_and_a_failure_is_retried(shop: Shop, payments: Payments) -> None:
    orders = [place_order(client) for client in shop.clients * 5]
    payments.fails_once.add(orders[0])
    payments.open.set()
    for _ in orders:
        assert payments.payment.acquire(timeout=HANG)
    shop.process.terminate()
    entry, *traceback = shop.wait()
    assert sorted(payments.paid) == sorted(orders)
    assert entry.startswith("handler failed: topic=orders group=billing")
    assert "attempt=1 then=retry" in entry
    assert "".join(traceback).count("Traceback") == 1  # from the failure


def test_sigterm_under_load_loses_no_order(shop: Shop, payments: Payments) -> None:
    accepted: list[str] = []
    progress = threading.Semaphore(0)

    def keep_ordering(client: HTTPConnection) -> None:
        with suppress(ConnectionError, NotConnected):
            while True:
                accepted.append(place_order(client))
                progress.release()

    with ThreadPoolExecutor(CLIENTS) as pool:
        load = pool.map(keep_ordering, shop.clients)
        try:
            for _ in range(100):
                assert progress.acquire(timeout=HANG)
        finally:
            shop.process.terminate()
        shop.read_until("Waiting for application shutdown")
        payments.open.set()  # only now, so that the shutdown begins with every order unpaid
        list(load)
    assert shop.wait() == []
    with (
        EventBroker.at(shop.file) as broker,
        broker.consume("orders", "billing", timeout=0) as left,
    ):
        waiting = [record.json()["id"] for record in left]
    assert sorted(payments.paid + waiting) == sorted(accepted)
