"""The queues of other libraries. Each function measures one, and ends the process."""

import asyncio
import threading
from contextlib import suppress
from importlib import import_module
from queue import Queue
from typing import Any

from load import BACKLOG, GROUP, PREFETCH, TOPIC, answer, answer_async, answer_singly, handle

FETCH_TIME = 0.02  # seconds for which a worker of JetStream waits for the rest of a batch


def plain(workers: int) -> None:
    """Measures queue.Queue."""
    queue: Queue[str] = Queue(BACKLOG)

    def work() -> None:
        while True:
            handle(queue.get())
            queue.task_done()

    for _ in range(workers):
        threading.Thread(target=work, daemon=True).start()
    answer_singly(queue.put)


async def plain_async(workers: int) -> None:
    """Measures asyncio.Queue."""
    queue: asyncio.Queue[str] = asyncio.Queue(BACKLOG)

    async def work() -> None:
        while True:
            handle(await queue.get())
            queue.task_done()

    async def send(payload: str, count: int) -> None:
        for _ in range(count):
            await queue.put(payload)

    await asyncio.gather(*(work() for _ in range(workers)), answer_async(send))


def dramatiq(workers: int, broker: Any) -> None:
    """Measures dramatiq with this broker."""
    library = import_module("dramatiq")
    actor = library.actor(handle, broker=broker)
    library.Worker(broker, worker_threads=workers).start()
    answer_singly(actor.send)


def huey(workers: int, place: str) -> None:
    """Measures huey on SQLite. Like a file of the broker, it waits for the disk."""
    queue = import_module("huey").SqliteHuey(filename=place, fsync=True, results=False)
    task = queue.task(retries=2)(handle)
    queue.create_consumer(workers=workers, periodic=False).start()
    answer_singly(task)


def add_entries(client: Any, payload: str, count: int) -> Any:
    """Returns a pipeline of Redis that adds the entries and trims the stream."""
    pipeline = client.pipeline(transaction=False)
    fields = {"payload": payload}
    for _ in range(count):
        pipeline.xadd(TOPIC, fields)
    return pipeline.xtrim(TOPIC, maxlen=BACKLOG, approximate=True)


def handle_entries(streams: Any) -> list[str]:
    """Handles the answer to XREADGROUP, and returns the ids."""
    ((_, entries),) = streams
    for _, fields in entries:
        handle(fields["payload"])
    return [entry[0] for entry in entries]


def connect_redis(module: str, socket: str) -> Any:
    """Returns a client whose reads may block for any time. It parses answers with hiredis."""
    return import_module(module).Redis(
        unix_socket_path=socket, decode_responses=True, socket_timeout=None, protocol=2
    )


def redis(workers: int, socket: str) -> None:
    """Measures Redis Streams. A worker reads a batch, and acknowledges it with one command."""
    client = connect_redis("redis", socket)
    client.xgroup_create(TOPIC, GROUP, "0", mkstream=True)

    def work(name: str) -> None:
        while True:
            streams = client.xreadgroup(GROUP, name, {TOPIC: ">"}, PREFETCH // workers, block=0)
            client.xack(TOPIC, GROUP, *handle_entries(streams))

    for i in range(workers):
        threading.Thread(target=work, args=[f"m{i}"], daemon=True).start()
    answer(lambda payload, count: add_entries(client, payload, count).execute(), check_room=True)


async def redis_async(workers: int, socket: str) -> None:
    """Does the same as redis with asyncio."""
    client = connect_redis("redis.asyncio", socket)
    await client.xgroup_create(TOPIC, GROUP, "0", mkstream=True)

    async def work(name: str) -> None:
        while True:
            read = client.xreadgroup(GROUP, name, {TOPIC: ">"}, PREFETCH // workers, block=0)
            await client.xack(TOPIC, GROUP, *handle_entries(await read))

    async def send(payload: str, count: int) -> None:
        await add_entries(client, payload, count).execute()

    working = [work(f"m{i}") for i in range(workers)]
    await asyncio.gather(*working, answer_async(send, check_room=True))


async def open_jetstream(urls: str) -> Any:
    """Creates a stream with three copies, and a pull consumer for all workers."""
    nats = import_module("nats")
    js = (await nats.connect(urls.split(","))).jetstream(timeout=2)

    async def create() -> None:
        await js.add_stream(name=TOPIC, num_replicas=3)
        # Acks that are on their way count as pending, so the default would hold the workers back.
        await js.add_consumer(TOPIC, durable_name=GROUP, max_ack_pending=BACKLOG)

    for _ in range(30):
        with suppress(nats.errors.Error):  # servers ignore or refuse requests during an election
            await create()
            return js
        await asyncio.sleep(0.1)
    await create()
    return js


async def jetstream(workers: int, urls: str) -> None:
    """Measures JetStream. The workers fetch batches, and do not wait for their acks."""
    js = await open_jetstream(urls)
    errors = import_module("nats.js.errors")  # until the server has heard of stream and consumer

    async def work() -> None:
        consumer = await js.pull_subscribe_bind(GROUP, TOPIC)
        while True:
            with suppress(asyncio.TimeoutError, errors.ServiceUnavailableError):
                for message in await consumer.fetch(PREFETCH // workers, FETCH_TIME):
                    handle(message.data.decode())
                    await message.ack()

    async def send(payload: str, count: int) -> None:
        data = payload.encode()
        for stored in [await js.publish_async(TOPIC, data) for _ in range(count)]:
            try:
                await stored
            except errors.NoStreamResponseError:
                await asyncio.sleep(0.1)
                await send(payload, 1)

    await asyncio.gather(*(work() for _ in range(workers)), answer_async(send, check_room=True))


def run(queue: str, workers: int, place: str) -> None:
    """Runs the queue."""
    match queue:
        case "plain":
            plain(workers)
        case "plain+async":
            asyncio.run(plain_async(workers))
        case "dramatiq":
            dramatiq(workers, import_module("dramatiq.brokers.stub").StubBroker())
        case "file+dramatiq":
            dramatiq(workers, import_module("eventbroker.dramatiq").Broker(place))
        case "redis+dramatiq":
            brokers = import_module("dramatiq.brokers.redis")
            dramatiq(workers, brokers.RedisBroker(unix_socket_path=place, protocol=2))
        case "huey":
            huey(workers, place)
        case "redis+batches":
            redis(workers, place)
        case "redis+batches+async":
            asyncio.run(redis_async(workers, place))
        case "jetstream+batches+async":
            asyncio.run(jetstream(workers, place))
        case _:
            raise SystemExit(f"there is no queue {queue!r}")
