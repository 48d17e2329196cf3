"""The processes of a crowd; ci/suites/bench/experiment/crowd.go describes their lines."""

# ruff: noqa: PLC0415

import os
import select
import sys
import time
import traceback
from importlib import import_module
from random import randrange
from threading import Thread
from typing import TYPE_CHECKING, Any, NoReturn

from load import BACKLOG, CAPACITY, GROUP, PARTITIONS, delays, handle, now
from peers import connect_redis, handle_entries

if TYPE_CHECKING:
    from collections.abc import Callable

FIRST_SOCKET = 3


def answer_as_sender(send: Callable[[str], object]) -> None:
    """Sends at least one record for a line. A sender that is late catches up until the end."""
    print(os.getpid(), flush=True)
    for line in sys.stdin:
        due, pause, end = map(int, line.split())
        count = 0
        while count == 0 or max(due, time.time_ns()) < end:
            time.sleep(max(0, due - time.time_ns()) / 1e9)
            send(f"{now():0100}")
            count += 1
            due += pause
        print(count, flush=True)


def answer_as_worker() -> None:
    """Prints the new delays for each line."""
    print(os.getpid(), flush=True)
    for _ in sys.stdin:
        new = delays.copy()
        del delays[: len(new)]  # the handlers may have added more
        print(" ".join(map(str, new)), flush=True)


def share_file(path: str, role: str, topic: str, ways: list[str]) -> None:
    """Sends to the file, or serves it."""
    import eventbroker

    sync: dict[str, Any] = {"sync": False} if "nosync" in ways else {}
    broker: eventbroker.EventBroker[str] = eventbroker.EventBroker.at(
        path, capacity=CAPACITY, **sync
    )
    broker.create(topic, PARTITIONS if "bykey" in ways else 16)

    def send(payload: str) -> None:
        broker.send(topic, payload, key=f"customer-{randrange(1000)}", timeout=None)

    if role == "send":
        answer_as_sender(send)
        return
    service = broker.serve(
        topic,
        GROUP,
        lambda record: handle(record.payload),
        workers=1,
        order="key" if "bykey" in ways else "partition",
    )
    Thread(target=answer_as_worker).start()
    service.wait()


def share_redis(socket: str, role: str, topic: str) -> None:
    """Does the same with a stream. Like a service, a thread takes one entry at a time."""
    client = connect_redis("redis", socket)
    try:
        client.xgroup_create(topic, GROUP, "0", mkstream=True)
    except import_module("redis").ResponseError as error:
        if "BUSYGROUP" not in str(error):
            raise

    if role == "send":
        answer_as_sender(lambda payload: client.xadd(topic, {"payload": payload}, maxlen=BACKLOG))
        return
    Thread(target=answer_as_worker).start()
    name = str(os.getpid())
    while True:
        streams = client.xreadgroup(GROUP, name, {topic: ">"}, 1, block=0)
        client.xack(topic, GROUP, *handle_entries(streams))


def exit_with_input() -> NoReturn:
    """Ends the process when its input is closed, whatever the other threads do."""
    hang_up = select.poll()
    hang_up.register(sys.stdin, select.POLLHUP)
    hang_up.poll()
    os._exit(0)


def run_process(queue: str, place: str, role_and_topic: str) -> NoReturn:
    """Runs a process after its fork."""
    home, *ways = queue.split("+")
    role, topic = role_and_topic.split(":")
    try:
        Thread(target=exit_with_input).start()
        if home == "redis":
            share_redis(place, role, topic)
        else:
            share_file(place, role, topic, ways)
    except BaseException:
        traceback.print_exc()
        os._exit(1)
    os._exit(0)


def run(queue: str, place: str, roles: list[str]) -> None:
    """Imports the library, forks a process for each role, and waits for them."""
    if queue.startswith("redis"):
        import_module("redis")
    else:
        from eventbroker import EventBroker  # noqa: F401 - only its first call starts threads
    sockets = range(FIRST_SOCKET, FIRST_SOCKET + len(roles))
    for socket, role in zip(sockets, roles, strict=True):
        if os.fork() == 0:
            os.dup2(socket, sys.stdin.fileno())
            os.dup2(socket, sys.stdout.fileno())
            os.closerange(sockets.start, sockets.stop)
            run_process(queue, place, role)
    os.closerange(sockets.start, sockets.stop)
    statuses = [os.wait()[1] for _ in roles]
    sys.exit(any(statuses))
