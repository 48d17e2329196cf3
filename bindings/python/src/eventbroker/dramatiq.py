"""A broker for dramatiq that needs no server. It comes with the extra `dramatiq`."""

from __future__ import annotations

import os
import threading
import traceback
import uuid
from contextlib import suppress
from contextvars import ContextVar
from functools import cache, partial
from inspect import signature
from math import ceil
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Any

import dramatiq
from dramatiq.common import current_millis

from eventbroker import (
    ClosedError,
    DamagedError,
    EventBroker,
    HeldRecord,
    InternalError,
    Position,
    Records,
    StorageError,
    TimedOutError,
)
from eventbroker._calls.reason import make_reason
from eventbroker._calls.worker import exiting
from eventbroker._native import log
from eventbroker._native.constants import LOG_WARNING

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator
    from os import PathLike

__all__ = ["Broker"]


_GROUP = "dramatiq"
_ROOM_TIMEOUT = 30  # seconds for which a message waits for room in a full queue
_MAX_BACKOFF = 86_400  # seconds
_RETRY_FOR = 3650 * 86_400  # the maximum, because dramatiq ends the retries
_ENDED = (ClosedError, DamagedError, InternalError, StorageError)  # what an ended connection raises

# Set while middleware handles the success of a message, for example to send a pipeline's next step.
# dramatiq only logs the errors of middleware, and would then acknowledge the message.
_succeeded: ContextVar[_Delivery | None] = ContextVar("succeeded", default=None)


class Broker(dramatiq.Broker):
    """Keeps dramatiq's messages in memory, in a file or on a cluster.

    Each queue is a topic with the group "dramatiq". Its messages with the same key run one at a
    time and in order, also across retries. A key is a str, an int or a UUID; None is no key.
    The option `key` of a message is the key itself, and an actor's option is a function:

        @dramatiq.actor(key=lambda customer, item: customer)
        def bill(customer, item): ...
    """

    def __init__(
        self,
        address: str | PathLike[str],
        *,
        middleware: list[dramatiq.Middleware] | None = None,
        **options: Any,
    ) -> None:
        """Remember the address. The first use opens it, so the process may fork until then.

        The address and the options are those of EventBroker.at, except that binary is always set.
        A relative path begins in the folder that is current now.
        """
        signature(EventBroker.at).bind(address, binary=True, **options)  # refuses unknown options
        self._address = address
        self._file = _find_file(address)
        self._options = options
        self._opening = threading.Lock()  # guards _client, _address and _file
        self._client: EventBroker[bytes] | None = None
        self._created: set[str] = set()  # queues whose topic and group exist
        super().__init__(middleware)
        self.actor_options.add("key")

    @property
    def client(self) -> EventBroker[bytes]:
        """The connection, for example for client.failures("default", "dramatiq")."""
        with self._opening:
            if self._client is None:
                self._client = self._open()
            return self._client

    def declare_actor(self, actor: dramatiq.Actor[..., Any]) -> None:
        """Add an actor. Raises TypeError if its key is no function."""
        key = actor.options.get("key")
        if key is not None and not callable(key):
            raise TypeError(f"key of {actor.actor_name}: must be a function of its arguments")
        super().declare_actor(actor)

    def declare_queue(self, queue_name: str) -> None:
        """Add a queue. It needs no second queue for delays, because its topic keeps them."""
        if queue_name not in self.queues:
            self.emit_before("declare_queue", queue_name)
            self.queues[queue_name] = None
            self.emit_after("declare_queue", queue_name)

    def enqueue(
        self, message: dramatiq.Message[Any], *, delay: int | None = None
    ) -> dramatiq.Message[Any]:
        """Send a message, after the delay in milliseconds. Raises like EventBroker.send."""
        original = message
        now = current_millis()
        if delay is None and isinstance(eta := message.options.get("eta"), int | float):
            delay = ceil(eta - now)
        seconds = max(delay or 0, 0) / 1000
        if delay is not None:
            message = message.copy(options={"eta": now + delay})
        self.emit_before("enqueue", message, delay)
        if isinstance(original, _Delivery) and original.reason and original.finish:
            # A retry. The record stays until a copy is sent, and with a key to keep its place.
            original.backoff = min(seconds, _MAX_BACKOFF)
            if original.record.key is None:
                self._send(message, None, seconds)
                original.backoff = None
            elif seconds > _MAX_BACKOFF:
                _warn_once(f"a retry of {message.actor_name} with a key waits at most a day")
        else:
            try:
                self._send(message, self._get_key(message), seconds)
            except Exception as error:
                if cause := _succeeded.get():
                    cause.reason = f"cannot send to {message.actor_name}: {error}"
                    cause.fail()
                raise
        self.emit_after("enqueue", message, delay)
        return message

    def emit_before(self, signal: str, *args: Any, **kwargs: Any) -> None:
        """Call the middleware, but skip a message that was taken away while it was prefetched."""
        if signal == "worker_shutdown":
            # dramatiq closes them only after its actors, so a kill meanwhile would be a crash.
            for thread in list(args[0].consumers.values()):
                if consumer := thread.consumer:
                    consumer.close()
        is_start = signal == "process_message" and isinstance(args[0], _Delivery)
        if is_start and args[0].record.revoked:
            args[0].give_back()
            raise dramatiq.middleware.SkipMessage
        super().emit_before(signal, *args, **kwargs)

    def emit_after(self, signal: str, *args: Any, **kwargs: Any) -> None:
        """Call the middleware, but not after that skip, because it would overwrite the result."""
        if signal == "process_message" and "result" in kwargs:
            _succeeded.set(args[0])
            super().emit_after(signal, *args, **kwargs)
            _succeeded.set(None)
        elif signal != "skip_message" or args[0].finish:
            super().emit_after(signal, *args, **kwargs)

    def consume(
        self, queue_name: str, prefetch: int = 1, timeout: int = 30_000
    ) -> dramatiq.Consumer:
        """Return a consumer that holds at most prefetch messages."""
        records = self._find(queue_name).consume(queue_name, _GROUP, retry_for=_RETRY_FOR)
        return _Consumer(records, prefetch, timeout / 1000)

    def join(self, queue_name: str, *, timeout: int | None = None) -> None:
        """Wait until each message of a queue is done or a dead letter, also each delayed one."""
        client = self._find(queue_name)
        try:
            client.wait_idle(queue_name, _GROUP, timeout / 1000 if timeout else None)
        except TimedOutError as error:
            raise dramatiq.QueueJoinTimeout(str(error)) from None

    def flush(self, queue_name: str) -> None:
        """Drop all messages and dead letters of a queue, except redelivered dead letters."""
        client = self._find(queue_name)
        last = None
        while page := client.delayed(queue_name, last):
            for delayed in page:
                if delayed.record.id:
                    client.cancel(queue_name, delayed.record.id)
            last = page[-1]
        client.seek_to(queue_name, _GROUP, "end")
        while failures := client.failures_after(queue_name, _GROUP):
            client.discard(queue_name, _GROUP, failures)

    def flush_all(self) -> None:
        """Flush each declared queue."""
        for queue_name in self.get_declared_queues():
            self.flush(queue_name)

    def close(self) -> None:
        """Close the connection until the next use. Unfinished messages go back to their queues.

        Raises like EventBroker.close.
        """
        with self._opening:
            if self._client is not None:
                try:
                    self._client.close()
                finally:
                    self._client = None

    def _open(self) -> EventBroker[bytes]:
        self._created.clear()
        if self._file and self._file != (here := _find_file(self._address)):
            if here and here.exists():  # versions up to 0.3.0 have kept their messages there
                self._file = self._file if self._file.exists() else here
                _warn_once(f"the current folder has changed since Broker(); using {self._file}")
            self._address = self._file
        try:
            client = EventBroker.at(self._address, binary=True, **self._options)
        except ValueError as error:
            if not str(error).startswith("invalid argument: binary:"):
                raise
            reason = "this broker holds text, but dramatiq needs bytes; use a new one"
            raise ValueError(f"address: {reason}") from None
        self._address = self._file or self._address  # not earlier: at finds typos in the original
        return client

    def _call[T](self, work: Callable[[EventBroker[bytes]], T]) -> T:
        """Return work(client). If the connection has ended, try once more with a new one."""
        client = self.client
        try:
            return work(client)
        except _ENDED as error:
            # A new connection would create an empty file, which is in the way of a restore.
            is_missing = self._file is not None and not self._file.exists()
            if is_missing or exiting.is_set() or not _has_ended(client):
                raise
            dramatiq.get_logger(__name__).warning("connecting again after this error: %s", error)
        with self._opening:
            with suppress(*_ENDED):  # the warning has named this error
                client.close()
            if self._client is client:  # another thread may have replaced it
                self._client = None
        return work(self.client)

    def _create(self, client: EventBroker[bytes], queue_name: str) -> None:
        if client.create(queue_name, groups=[_GROUP]):
            client.set_id_window(queue_name, 0)  # ids are only for flush
        self._created.add(queue_name)

    def _find(self, queue_name: str) -> EventBroker[bytes]:
        def find(client: EventBroker[bytes]) -> EventBroker[bytes]:
            if queue_name in self.queues:
                self._create(client, queue_name)
            elif queue_name not in client.topics() or _GROUP not in client.groups(queue_name):
                raise dramatiq.QueueNotFound(queue_name)
            return client

        return self._call(find)

    def _get_key(self, message: dramatiq.Message[Any]) -> bytes | None:
        key = message.options.get("key")
        actor = self.actors.get(message.actor_name)
        if "key" not in message.options and actor and actor.options.get("key"):
            key = actor.options["key"](*message.args, **message.kwargs)
        if not isinstance(key, str | int | uuid.UUID | None):
            kind = type(key).__name__
            raise TypeError(f"key of {message.actor_name}: must be str, int or UUID, not {kind}")
        if key == "":
            _warn_once(f"a key of {message.actor_name} is empty, so such messages keep no order")
        # The actor gets the value of an enum, but str would return its name.
        if isinstance(key, str):
            return str.encode(key)
        if isinstance(key, int) and not isinstance(key, bool):
            return b"%d" % key
        return None if key is None else str(key).encode()

    def _send(self, message: dramatiq.Message[Any], key: bytes | None, delay: float) -> Position:
        topic = message.queue_name
        new_id = uuid.uuid4().hex if delay else None  # a retry repeats the message_id
        message = message.copy(options=_with_text_keys(message.options))
        message.options.pop("eta", None)  # a worker would send the message again, behind later ones
        payload = message.encode()

        def create_and_send(client: EventBroker[bytes]) -> Position:
            send = partial(client.send, key=key, delay=delay, id=new_id, timeout=_ROOM_TIMEOUT)
            if topic in self._created:
                with suppress(ValueError):  # the topic may be deleted; any other error comes again
                    return send(topic, payload)
            self._create(client, topic)
            return send(topic, payload)

        return self._call(create_and_send)


def _with_text_keys(options: dict[str, Any]) -> dict[str, Any]:
    """Return a copy with the text of each key that is a UUID, because JSON has no such type.

    The options also hold the next step of a pipeline, and the callbacks of a group.
    """

    def convert(message: dict[str, Any]) -> dict[str, Any]:
        return message | {"options": _with_text_keys(message["options"])}

    options = dict(options)
    if isinstance(options.get("key"), uuid.UUID):
        options["key"] = str(options["key"])
    if target := options.get("pipe_target"):
        options["pipe_target"] = convert(target)
    if callbacks := options.get("group_completion_callbacks"):
        options["group_completion_callbacks"] = [convert(one) for one in callbacks]
    return options


def _find_file(address: str | PathLike[str]) -> Path | None:
    """Return the absolute path, or None if the address may name memory or a cluster.

    It cannot ask the library, because that would not survive a fork.
    """
    if not isinstance(address, str | bytes | os.PathLike):  # the first use refuses it
        return None
    path = Path(os.fsdecode(address))
    return path.absolute() if path.is_absolute() or ":" not in str(path) else None


def _has_ended(client: EventBroker[bytes]) -> bool:
    """Return whether all calls fail. A damaged block, for example, fails only some."""
    try:
        client.topics()
    except _ENDED:
        return True
    return False


class _Delivery(dramatiq.MessageProxy):
    """A message with its record."""

    def __init__(self, record: HeldRecord[bytes], finish: Callable[[], None]) -> None:
        message = dramatiq.Message.decode(record.payload).copy(queue_name=record.topic)
        if record.attempt > 1:  # a record cannot change, so its attempts count the retries
            message.options["retries"] = message.options.get("retries", 0) + record.attempt - 1
        super().__init__(message)
        self.record = record
        self.finish: Callable[[], None] | None = finish  # None after the settlement
        self.reason = ""  # why it has failed
        self.backoff: float | None = None  # if set, ack retries the record after these seconds

    def stuff_exception(self, exception: BaseException) -> None:
        super().stuff_exception(exception)
        text = "".join(traceback.format_exception_only(exception)).strip()
        self.reason = make_reason(exception, text.encode(errors="backslashreplace")).decode()

    def settle(self, method: Callable[..., bool], *arguments: object) -> None:
        if finish := self.finish:
            self.finish = None
            method(self.record, *arguments)
            finish()

    def give_back(self) -> None:
        """Release a record that no actor has got. The delay keeps that from using up a return."""
        self.settle(HeldRecord.release, 0.001)


class _Consumer(dramatiq.Consumer):
    """Takes records on a thread of its own, because a loop cannot go on after a timeout.

    Unlike the low-level calls, a loop can retry a record any number of times, and still give it up
    after it has killed three processes. It also waits until an outage is over.
    """

    def __init__(self, records: Records[bytes], prefetch: int, timeout: float) -> None:
        self._records = records
        self._timeout = timeout
        self._taken: SimpleQueue[_Delivery] = SimpleQueue()  # not yet passed to dramatiq
        self._failure: Exception | None = None
        self._is_closed = False
        threading.Thread(target=self._take, args=[prefetch], daemon=True).start()

    def _take(self, prefetch: int) -> None:
        free: SimpleQueue[Iterator[HeldRecord[bytes]]] = SimpleQueue()  # a loop holds one record
        try:
            with self._records:
                for _ in range(prefetch):
                    free.put(iter(self._records))
                # Each loop must end before the member leaves: a worker that pauses closes its
                # consumers, but runs their messages when it resumes.
                for _ in range(prefetch):
                    while record := next(loop := free.get(), None):
                        self._pass_on(record, partial(free.put, loop))
            if not self._is_closed:  # the connection is closed
                self._failure = StopIteration()
        except Exception as error:
            self._failure = error

    def _pass_on(self, record: HeldRecord[bytes], finish: Callable[[], None]) -> None:
        try:
            self._taken.put(_Delivery(record, finish))
        except (dramatiq.DecodeError, TypeError) as error:
            record.reject(f"dramatiq cannot decode the message: {error.__cause__ or error}")
            finish()
        if self._is_closed:  # close may have missed this record
            self.close()

    def __next__(self) -> dramatiq.MessageProxy | None:
        if self._failure:
            raise self._failure  # dramatiq logs it, and makes a new consumer
        with suppress(Empty):
            return self._taken.get(timeout=self._timeout)
        return None

    def ack(self, message: dramatiq.MessageProxy) -> None:
        if message.backoff is None:
            message.settle(HeldRecord.ack)
        else:
            message.settle(HeldRecord.retry, message.backoff, message.reason)

    def nack(self, message: dramatiq.MessageProxy) -> None:
        message.settle(HeldRecord.reject, message.reason or "a middleware has failed the message")

    def requeue(self, messages: Iterable[dramatiq.MessageProxy]) -> None:
        for message in messages:
            message.give_back()

    def close(self) -> None:
        self._is_closed = True
        self._records.stop()
        with suppress(Empty):
            while True:
                self._taken.get_nowait().give_back()


@cache
def _warn_once(text: str) -> None:
    """Log each text once. warnings.warn would raise in a program that runs with -W error."""
    log.write(LOG_WARNING, text.encode(errors="backslashreplace"))
