"""Servers that import the application and then fork. ci/prove installs them and runs this file."""

import os
import socket
import subprocess
import sys
from contextlib import contextmanager
from http.client import HTTPResponse
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from handlers import PROGRAM_HANG

import eventbroker

if TYPE_CHECKING:
    from collections.abc import Iterator

WORK = """
import os
from eventbroker import EventBroker, ForkedError

parent = os.getpid()
def start(*_, **__):
    global broker
    broker = EventBroker(5)
if os.environ["START"] == "in the parent": start()

def work():
    assert os.getpid() != parent
    handled = []
    try:
        broker.create("t", 1); broker.send("t", "handled")
        broker.serve("t", "g", handled.append).drain(60)
    except ForkedError as error:
        return str(error)
    return handled[0].payload
"""

GUNICORN = """
def application(environ, start_response):
    start_response("200 OK", [])
    return [work().encode()]
"""
GUNICORN_HOOK = """
def post_fork(server, worker):
    import app
    if not hasattr(app, "broker"): app.start()
"""

CELERY = """
from celery import Celery, signals
app = Celery(broker="filesystem://")
app.conf.broker_transport_options = {"data_folder_in": "queue", "data_folder_out": "queue"}
app.conf.worker_enable_remote_control = False
if os.environ["START"] == "in the child": signals.worker_process_init.connect(start)

@app.task
def task(): os.write(1, f"result: {work()}\\n".encode())

@signals.worker_ready.connect
def send(**_): task.delay()
"""

starts = pytest.mark.parametrize(
    ("start", "answer"), [("in the child", "handled"), ("in the parent", "used in a forked child")]
)


@contextmanager
def run(folder: Path, start: str, command: str, *kept: int) -> Iterator[Iterator[str]]:
    """Run a server with app.py in the folder, and yield its output. It must end cleanly."""
    package = str(Path(eventbroker.__file__).parents[1])
    with subprocess.Popen(
        [sys.executable, "-m", *command.split()],
        cwd=folder,
        env={**os.environ, "PYTHONPATH": package, "START": start, "HOME": str(folder)},
        stdout=subprocess.PIPE,
        text=True,
        pass_fds=kept,
    ) as server:
        try:
            assert server.stdout
            yield server.stdout
        finally:
            server.terminate()
        assert server.wait(PROGRAM_HANG) == 0


@starts
def test_gunicorn_with_preload(tmp_path: Path, start: str, answer: str) -> None:
    (tmp_path / "app.py").write_text(WORK + GUNICORN, encoding="utf-8")
    (tmp_path / "gunicorn.conf.py").write_text(GUNICORN_HOOK, encoding="utf-8")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        command = f"gunicorn --preload --workers 2 --bind fd://{listener.fileno()} app"
        with (
            run(tmp_path, start, command, listener.fileno()),
            socket.create_connection(listener.getsockname(), PROGRAM_HANG) as client,
            HTTPResponse(client) as response,
        ):
            client.sendall(b"GET / HTTP/1.0\r\n\r\n")
            response.begin()
            assert response.read().decode().startswith(answer)


@starts
def test_celery_with_prefork(tmp_path: Path, start: str, answer: str) -> None:
    (tmp_path / "app.py").write_text(WORK + CELERY, encoding="utf-8")
    (tmp_path / "queue").mkdir()
    with run(tmp_path, start, "celery --app app worker --pool prefork --concurrency 2") as output:
        result = next(line for line in output if line.startswith("result: "))
        assert result.startswith(f"result: {answer}")
