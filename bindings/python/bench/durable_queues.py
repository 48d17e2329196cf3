"""The queues of durable.py. A send returns when the disk has its record, unless the sync is off."""

import asyncio
import socket
import sqlite3
import threading
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any, NoReturn, Protocol

from load import GROUP, PAYLOAD, TOPIC

from eventbroker import EventBroker, PubSub

if TYPE_CHECKING:
    from collections.abc import Callable

    Send = Callable[[], object]  # sends one record
    Handler = Callable[[], None]  # is called for each delivery

RETAIN = 100_000  # messages of pub-sub


class Queue(Protocol):
    """A topic with one group."""

    def sender(self) -> Send:
        """Returns a function for one thread."""

    async def asend(self) -> None:
        """Sends one record. Many tasks may call it at once."""

    def serve(self, workers: int, handler: Handler) -> None:
        """Starts threads that each take one record at a time, and acknowledge it."""


def start_thread(work: Callable[[], object]) -> None:
    """Starts a thread that does not keep the process alive."""
    threading.Thread(target=work, daemon=True).start()


class File:
    """The event broker, with no option unless the sync is off."""

    def __init__(self, path: str, *, sync: bool) -> None:
        """Creates what is missing."""
        self.broker = EventBroker.at(path) if sync else EventBroker.at(path, sync=False)
        self.broker.create(TOPIC, groups=[GROUP])

    def sender(self) -> Send:
        """See Queue."""
        return partial(self.broker.send, TOPIC, PAYLOAD)

    async def asend(self) -> None:
        """See Queue."""
        await self.broker.asend(TOPIC, PAYLOAD)

    def serve(self, workers: int, handler: Handler) -> None:
        """See Queue."""
        self.service = self.broker.serve(TOPIC, GROUP, lambda _: handler(), workers=workers)


def file_publisher(path: str, subscribers: int, handler: Handler) -> Send:
    """Opens pub-sub's file, with a thread for each subscriber."""

    def confirm(_message: object) -> bool:
        handler()
        return True

    broker = PubSub(path=path, dispatcher="lanes")
    broker.create_topic(TOPIC, retain=RETAIN)
    for i in range(subscribers):
        broker.subscribe(TOPIC, f"s{i}", confirm)
    return partial(broker.publish, TOPIC, PAYLOAD)


class Sqlite:
    """A table in SQLite.

    The threads share a connection under a lock, because with their own connections they would
    sleep while the file is busy. A worker deletes a record when it takes it. That saves a sync,
    but a crash would lose the record.
    """

    def __init__(self, path: str, *, sync: bool) -> None:
        """Creates what is missing."""
        self.database = sqlite3.connect(
            path, timeout=60, isolation_level=None, check_same_thread=False
        )
        self.lock = threading.Lock()
        self.inboxes: list[SimpleQueue[None]] = []  # each gets an item for each record
        self.execute("pragma journal_mode = wal")
        self.execute(f"pragma synchronous = {'full' if sync else 'normal'}")
        self.execute("create table if not exists records (id integer primary key, payload)")

    def execute(self, statement: str, *values: object) -> list[Any]:
        """Runs one transaction."""
        with self.lock:
            return self.database.execute(statement, values).fetchall()

    def send(self) -> None:
        """Inserts a record, and wakes its readers, so that they need not poll."""
        self.execute("insert into records (payload) values (?)", PAYLOAD)
        for inbox in self.inboxes:
            inbox.put(None)

    def sender(self) -> Send:
        """See Queue."""
        return self.send

    async def asend(self) -> None:
        """See Queue."""
        await asyncio.to_thread(self.send)

    def serve(self, workers: int, handler: Handler) -> None:
        """See Queue."""
        inbox: SimpleQueue[None] = SimpleQueue()
        self.inboxes.append(inbox)

        def work() -> NoReturn:
            take = "delete from records where id = (select min(id) from records) returning payload"
            while True:
                inbox.get()
                (_record,) = self.execute(take)
                handler()

        for _ in range(workers):
            start_thread(work)


def sqlite_publisher(path: str, subscribers: int, handler: Handler) -> Send:
    """Starts a thread for each subscriber, which stores its position but need not read."""
    table = Sqlite(path, sync=True)
    table.execute("create table positions (subscriber integer primary key, next)")

    def work(subscriber: int) -> NoReturn:
        while True:
            table.inboxes[subscriber].get()
            handler()
            table.execute("update positions set next = next + 1 where subscriber = ?", subscriber)

    for subscriber in range(subscribers):
        table.execute("insert into positions values (?, 0)", subscriber)
        table.inboxes.append(SimpleQueue())
        start_thread(partial(work, subscriber))
    return table.send


def encode(*words: str) -> bytes:
    """Returns a command of Redis. The words must be ASCII."""
    return "".join([f"*{len(words)}\r\n", *(f"${len(w)}\r\n{w}\r\n" for w in words)]).encode()


class RedisError(Exception):
    """Redis has refused a command, or closed the connection."""


class RedisConnection:
    """Speaks the protocol of Redis directly, because redis-py would take more CPU time."""

    def __init__(self, path: str) -> None:
        """Connects to the Unix socket."""
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(path)
        self.answers = self.socket.makefile("rb")

    def ask(self, commands: bytes) -> Any:
        """Sends commands, and returns the first answer."""
        self.socket.sendall(commands)
        return self.read()

    def read(self) -> Any:
        """Returns the next answer, as a string or as nested lists of strings."""
        line = self.answers.readline()
        match line[:1]:
            case b"*":
                return [self.read() for _ in range(int(line[1:]))]
            case b"$":
                return self.answers.readline()[:-2].decode()
            case b"+" | b":":
                return line[1:-2].decode()
        raise RedisError(line)


class Redis:
    """A stream in Redis. Each thread and each task has its own connection."""

    ADD = encode("XADD", TOPIC, "*", "payload", PAYLOAD)

    def __init__(self, path: str) -> None:
        """Creates what is missing."""
        self.path = path
        self.idle: list[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = []
        with suppress(RedisError):  # another process has created the group
            RedisConnection(path).ask(encode("XGROUP", "CREATE", TOPIC, GROUP, "0", "MKSTREAM"))

    def sender(self) -> Send:
        """See Queue."""
        return partial(RedisConnection(self.path).ask, self.ADD)

    async def asend(self) -> None:
        """See Queue."""
        reader, writer = (
            self.idle.pop() if self.idle else await asyncio.open_unix_connection(self.path)
        )
        writer.write(self.ADD)
        if not (line := await reader.readline()).startswith(b"$"):
            raise RedisError(line)
        await reader.readline()  # the id of the entry
        self.idle.append((reader, writer))

    def serve(self, workers: int, handler: Handler) -> None:
        """See Queue. An ack and the next take share a round trip, and so a sync."""

        def work(name: str) -> NoReturn:
            connection = RedisConnection(self.path)
            limits = "COUNT", "1", "BLOCK", "0"
            take = encode("XREADGROUP", "GROUP", GROUP, name, *limits, "STREAMS", TOPIC, ">")
            streams = connection.ask(take)
            while True:
                ((_topic, ((entry, _fields),)),) = streams
                handler()
                connection.ask(encode("XACK", TOPIC, GROUP, entry) + take)
                streams = connection.read()

        for i in range(workers):
            start_thread(partial(work, f"m{i}"))
