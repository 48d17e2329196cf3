"""EventBroker: topics of bounded partitions that consumer groups read."""

from __future__ import annotations

import warnings
from collections.abc import Iterable  # noqa: TC003 - for typing.get_type_hints
from ctypes import byref, c_int64, c_uint8, c_uint64, sizeof
from functools import partial
from os import PathLike
from typing import TYPE_CHECKING, Any, Literal, overload
from weakref import WeakValueDictionary

from eventbroker._calls import coroutines
from eventbroker._calls.awaitable import acall, acall_in_executor, awaitable, wait_in_slices
from eventbroker._calls.background_call import arun, call, needs_executor, run
from eventbroker._calls.broker import Broker, raise_closed
from eventbroker._calls.buffer import (
    call_with_buffer,
    read_bytes,
    read_consumer_records,
    read_delayed,
    read_failures,
    read_records,
)
from eventbroker._calls.send_queue import send_queues
from eventbroker._calls.wait import call_and_wait, get_slice, this_thread
from eventbroker._native import abi, log
from eventbroker._native.accelerate import accelerate, accelerated
from eventbroker._native.constants import (
    CONNECTED,
    EVENT_DEFAULT_PAYLOAD,
    EVENT_FORGET_LATE,
    EVENT_MAX_PARTITIONS,
    EVENT_MAX_PAYLOAD,
    EVENT_WAIT_FOR_OTHERS,
    TIMED_OUT,
)
from eventbroker._native.ffi import check
from eventbroker._native.lazy import current_loop
from eventbroker._native.structs import EventOptions, EventRules
from eventbroker._native.system import monotonic
from eventbroker._service.async_service import AsyncService
from eventbroker._service.member import Member, to_flags
from eventbroker._service.records import Records
from eventbroker._service.service import Service
from eventbroker._values.argument import (
    Duration,
    Time,
    check_bool,
    check_int,
    check_timeout,
    encode,
    encode_reason,
    encode_time,
    is_async,
    round_up,
    to_milliseconds,
)
from eventbroker._values.batch import (
    encode_after,
    encode_deliveries,
    encode_groups,
    encode_messages,
    encode_positions,
    encode_settlement,
)
from eventbroker._values.description import read_description, read_names
from eventbroker._values.details import read_details
from eventbroker._values.file import encode_file_options, encode_file_path
from eventbroker._values.json_payload import write_json
from eventbroker._values.partitions import Partitions, to_partitions
from eventbroker._values.payload import Payload
from eventbroker._values.position import Duplicate, Position
from eventbroker._values.record import BrokerRecord
from eventbroker._values.result_reader import ResultReader
from eventbroker._values.results import (
    read_history,
    read_pending_record,
    read_problem,
    read_record_status,
    read_topic_status,
)
from eventbroker._values.rules import (
    OMITTED_ATTEMPTS,
    OMITTED_DURATION,
    OMITTED_JITTER,
    OMITTED_ORDER,
    encode_order,
    encode_rules,
)
from eventbroker._values.start import encode_start

from .address import encode_at_options, open_path_like
from .ordered_call import (
    call_for_id_in_order,
    end_delays_in_order,
    must_queue,
    publish_in_order,
    publish_many_in_order,
)
from .producer_record import ProducerRecord
from .send import RecordSending, try_converted
from .send_id import IdBatchSending, IdSending
from .send_many import BatchSending, encode_records
from .sending import wait_for_room
from .topic import Topic, give_back

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import EllipsisType

    from typing_extensions import Unpack

    from eventbroker._calls.broker import ConnectOptions
    from eventbroker._service.base_service import OnError, OnPartitions, RecordHandler
    from eventbroker._values.batch import Deliveries
    from eventbroker._values.consumer_record import (
        ConsumerRecord,
        DelayedRecord,
        Failure,
        Settlement,
    )
    from eventbroker._values.description import TopicDescription
    from eventbroker._values.details import TopicDetails
    from eventbroker._values.file import FileOptions, FilePath, Sync
    from eventbroker._values.results import (
        PendingRecord,
        Problem,
        RecordStatus,
        TopicHistory,
        TopicStatus,
    )
    from eventbroker._values.rules import Order
    from eventbroker._values.start import Start

    from .address import AtOptions, OptionalPath
    from .producer_record import ProducerRecords
    from .send import Headers
    from .sending import Sending
    from .topic import Child

_FOREIGN_LOOP = (
    "serve runs async functions in another event loop, where the pools, clients and locks of the "
    "running loop do not work: use `async with broker.aserve(...)`"
)


@accelerate(BrokerRecord, Position, Duplicate, ProducerRecord)
class EventBroker(Broker[Payload]):
    """Topics of records that groups of workers handle: in memory, in a file or on a cluster.

    >>> def bill(record):
    ...     print(record.json())
    >>> with EventBroker.at("memory:") as broker:  # or "orders.db", or "nats://HOST/NAME"
    ...     broker.create("orders", groups=["billing"])
    ...     position = broker.send("orders", json={"total": 12}, key="ann")
    ...     with broker.serve("orders", "billing", bill) as service:
    ...         service.wait_idle()  # in a test; a worker calls eventbroker.run(service)
    True
    {'total': 12}

    The everyday calls:

        at                opens a broker by its address
        create            adds a topic and its groups; each group gets every record
        send              publishes a record, now or later
        send_many         publishes several records, all or none
        cancel            removes a delayed record
        serve             calls a handler with each record, and retries those that fail
        consume           does the same as a loop
        eventbroker.run   runs services until Ctrl-C, SIGTERM or a failure
        retain            keeps records after they were handled, to read them again
        inspect           returns the totals of a topic and its groups
        find              returns what has become of the record with an id
        problems          returns what is wrong, for a health check
        failures          returns the records that a group has given up, with the reasons
        redeliver         tries those records again
        backup            writes the broker to a file
        close             closes the broker; so does the end of a `with`

    All other methods are marked "For operators" or "Low-level".

    In asyncio, use aserve and `async for`. Each method that can wait has a form with an a in front
    that you await, such as aat and asend. In a file or on a cluster, all can wait.

    A duration is a timedelta, or a number of seconds. A time is a datetime, or a number of seconds
    since 1970; a datetime without a time zone is in local time. Results are always numbers.

    Any number of threads may use the same broker. Each call is atomic. In memory, only backup,
    wait_idle, the loops over consume, the calls of Consumer that begin with next, and send and
    send_many with a timeout wait. A broker that you do not close is closed when it is
    garbage-collected or when the interpreter exits.

    With ctypes, each call releases the GIL. The accelerator keeps it during short calls, because
    they take less time than releasing it; see help(eventbroker).

    The names of topics, groups and members have letters A-Z and a-z, digits, _ and -. A broker that
    at has created, or that has kafka_limits, allows dots and 249 characters; others allow 64.

    A call that fails has changed nothing. Besides the errors that it names, every method raises:

        ValueError: an argument is malformed or out of range, or None instead of a
            str; the message names the argument.
        TypeError: an argument has the wrong type. Nothing is converted: a bool is
            not accepted as an int, nor bytes as a str. With the option binary, payloads,
            keys and the values of headers must be bytes instead.
        ClosedError: the broker is closed.
        ForkedError: this process is a forked child of a process that has used the library.
        InternalError: the library has a bug.
    """

    @overload
    @classmethod
    def at(
        cls, address: FilePath, *, binary: Literal[False], **options: Unpack[AtOptions]
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    def at(
        cls, address: FilePath, *, binary: Literal[True], **options: Unpack[AtOptions]
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    def at(
        cls, address: FilePath, *, binary: bool | None = None, **options: Unpack[AtOptions]
    ) -> EventBroker[Any]: ...
    @classmethod
    def at(
        cls,
        address: FilePath,
        *,
        capacity: int | None = None,
        max_payload: int | None = None,
        binary: bool | None = None,
        max_bytes: int | None = None,
        sync: Sync = False,
        timeout: Duration = 30,
        lease: Duration = 10,
        credentials: OptionalPath = None,
        ca: OptionalPath = None,
        certificate: OptionalPath = None,
        key: OptionalPath = None,
    ) -> EventBroker[Any]:
        """Open the broker at an address, and create it if it is missing.

            "memory:" or ":memory:"   a new broker in the memory of this process
            "orders.db", a Path       a file that the processes of this machine share; see open
            "nats://HOST/NAME"        a broker in a cluster; see connect. The scheme may also be
                                      tls, ws or wss. "nats:///NAME" reads the variable NATS_URL.

        With the result, a new group is ordered by key, and a record that fails is retried for an
        hour; see consume. Names may have 249 characters, also dots.

        The broker keeps capacity, max_payload, binary and max_bytes. If it exists, those that you
        pass must match. The other options are harmless where they have no meaning.

        Args:
            address: where the broker is. A PathLike counts as its text, but never means memory.
            capacity: how many records a partition can hold. A new broker has 1,000,000.
            max_payload: maximum length of a record in bytes. A new broker has 1,048,576.
            binary: whether payloads, keys and the values of headers are bytes instead of str. A
                new broker has False.
            max_bytes: how many bytes of records make the broker full. A new broker has 256 MiB,
                but in a file no limit. Here and for max_payload, 0 is the same as None.
            sync: whether calls to a file wait for the disk; see open.
            timeout: how many seconds a call waits for the lock of a file, or for a cluster.
            lease: how many seconds a cluster keeps the members of a process that has died.
            credentials: path of a NATS credentials file.
            ca: path of the certificates that TLS trusts.
            certificate: path of this client's TLS certificate.
            key: path of the certificate's private key.

        Raises:
            ValueError: the address is mistyped, or an option is out of range or differs from the
                broker's. A file or a cluster also has the errors of open or connect.
        """
        data = encode_file_path(address, "address")
        limits = EventOptions(sizeof(EventOptions))
        paths = {"credentials": credentials, "ca": ca, "certificate": certificate, "key": key}
        stored = (capacity, max_payload, binary, max_bytes)
        options = encode_at_options(stored, sync, timeout, lease, **paths)
        arguments = (data, len(data), byref(options), byref(limits))
        work = partial(cls._attach, abi.event_close, abi.event_at, arguments, options, limits)
        if isinstance(address, PathLike):
            work = partial(open_path_like, work)
        # Ctrl-C can end the wait for a cluster only if an executor thread makes the call.
        return run(work, cls.close) if b"://" in data else work()

    @overload
    @classmethod
    async def aat(
        cls, address: FilePath, *, binary: Literal[False], **options: Unpack[AtOptions]
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    async def aat(
        cls, address: FilePath, *, binary: Literal[True], **options: Unpack[AtOptions]
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    async def aat(
        cls, address: FilePath, *, binary: bool | None = None, **options: Unpack[AtOptions]
    ) -> EventBroker[Any]: ...
    @classmethod
    async def aat(
        cls, address: FilePath, *, binary: bool | None = None, **options: Unpack[AtOptions]
    ) -> EventBroker[Any]:
        """Do the same as at for asyncio: `async with await EventBroker.aat(...)`."""
        return await arun(partial(cls.at, address, **options, binary=binary), cls.close)

    @overload
    def __init__(
        self: EventBroker[str],
        capacity_per_partition: int,
        *,
        max_payload: int = EVENT_DEFAULT_PAYLOAD,
        binary: Literal[False] = False,
        kafka_limits: bool = False,
        max_bytes: int | None = 0,
    ) -> None: ...
    @overload
    def __init__(
        self: EventBroker[bytes],
        capacity_per_partition: int,
        *,
        max_payload: int = EVENT_DEFAULT_PAYLOAD,
        binary: Literal[True],
        kafka_limits: bool = False,
        max_bytes: int | None = 0,
    ) -> None: ...
    def __init__(
        self,
        capacity_per_partition: int,
        *,
        max_payload: int = EVENT_DEFAULT_PAYLOAD,
        binary: bool = False,
        kafka_limits: bool = False,
        max_bytes: int | None = 0,
    ) -> None:
        """Low-level: create a broker in memory, with small limits and without the defaults of at.

        Args:
            capacity_per_partition: how many records a partition can hold, from 1
                through 1,000.
            max_payload: maximum length of a payload in UTF-8 bytes, from 1 through
                1,048,576. 0 means the default.
            binary: whether payloads, keys and the values of headers are bytes instead of
                str. They may then have any content.
            kafka_limits: whether a partition can hold up to 2,147,483,647 records, and
                names can have 249 characters, also dots, like those of Kafka's topics.
            max_bytes: while the records and dead letters of all topics have at least this many
                bytes, the broker is full. 0 and None mean no limit.

        Raises:
            ValueError: an argument is out of range.
        """
        capacity = check_int("capacity_per_partition", capacity_per_partition)
        create = (abi.event_close, abi.event_new, capacity)
        self._create_broker(*create, max_payload, binary, kafka_limits, max_bytes)

    @overload
    @classmethod
    def open(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: Literal[False],
        **options: Unpack[FileOptions],
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    def open(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: Literal[True],
        **options: Unpack[FileOptions],
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    def open(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> EventBroker[Any]: ...
    @classmethod
    def open(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        max_payload: int | None = None,
        binary: bool | None = None,
        kafka_limits: bool | None = None,
        max_bytes: int | None = None,
        create: bool = True,
        sync: Sync = False,
        timeout: Duration = 30,
    ) -> EventBroker[Any]:
        """Low-level: open the broker in a file, without the defaults of at.

        If the file is missing or empty, open creates the broker. Any number of processes of this
        machine can open the same file, in any language, and share its topics and groups. A call
        that has returned survives a crash of any process. close makes the members of this
        connection leave, and so does a crash of this process.

        The file keeps the options from capacity_per_partition through max_bytes, which
        EventBroker() describes. An option that is None is taken from the file, and so is a
        max_payload or max_bytes of 0. The other options must match the file. If the file is binary,
        its payloads are bytes, also without binary=True.

        Warnings about the file go to the logger "eventbroker". On the main thread, Ctrl-C and
        SIGTERM end the wait for the file's lock, except in its first 20 ms. If your signal handler
        raises nothing, the call times out early. Closing and exiting then take a few seconds.

        Args:
            path: the file. Beside it, open creates PATH-lock, which holds no data.
            capacity_per_partition: a new file has 1,000,000, or 1,000 with kafka_limits=False.
            max_payload: a new file has 1,048,576.
            binary: a new file has False.
            kafka_limits: a new file has True.
            max_bytes: a new file has no limit.
            create: with False, a missing or empty file is an error.
            sync: whether calls wait for the disk, so that they also survive a loss of power.
                Otherwise the disk gets them about a second later. With "sends", calls that only
                take or settle records do not wait: no record is lost, but some may come again.
            timeout: how many seconds a call waits for the lock of the file, from 0.001 through
                86,400.

        Raises:
            ValueError: an option is out of range or differs from the file's, no file can be
                opened at path, it is on a network file system, or a newer version has written it.
            InUseError: another process uses the file with another lock file.
            DamagedError: the file is damaged or belongs to another program. Every method can raise
                this error and the next three.
            DiskFullError: nothing has changed. Workers can still take and acknowledge records.
            StorageError: the system fails to read or write, or the file was deleted or replaced.
            TimedOutError: a stopped process holds the lock. Nothing has changed. A leave or a
                settlement raises UnknownOutcomeError instead, and is carried out later.
        """
        data = encode_file_path(path)
        limits = EventOptions(sizeof(EventOptions))
        kept = (capacity_per_partition, max_payload, binary, kafka_limits, max_bytes)
        options = encode_file_options(*kept, create, sync, timeout)
        arguments = (data, len(data), byref(options), byref(limits))
        return cls._attach(abi.event_close, abi.event_open, arguments, options, limits)

    @overload
    @classmethod
    async def aopen(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: Literal[False],
        **options: Unpack[FileOptions],
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    async def aopen(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: Literal[True],
        **options: Unpack[FileOptions],
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    async def aopen(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> EventBroker[Any]: ...
    @classmethod
    async def aopen(
        cls,
        path: FilePath,
        capacity_per_partition: int | None = None,
        *,
        binary: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> EventBroker[Any]:
        """Low-level: open for asyncio: `async with await EventBroker.aopen(...)`."""
        work = partial(cls.open, path, capacity_per_partition, binary=binary, **options)
        return await arun(work, cls.close)

    @overload
    @classmethod
    def connect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int,
        binary: Literal[False] = False,
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    def connect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int | None = None,
        binary: Literal[True],
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    def connect(
        cls, url: str, *, name: str, capacity: int | None = None, **options: Unpack[ConnectOptions]
    ) -> EventBroker[Any]: ...
    @classmethod
    def connect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int | None = None,
        binary: bool = False,
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[Any]:
        """Low-level: connect to a broker in a cluster, without the defaults of at.

        The first client creates the broker; later ones must give the same capacity, max_payload,
        binary, kafka_limits and max_bytes. All methods work, but each call waits for the cluster.
        Services, and loops without a timeout, wait until an outage is over. close makes the
        members of this connection leave.

        A call that you interrupt or cancel may still take effect, but the records that it takes
        are delivered again; after poll, that counts as a failed attempt. During an outage,
        wait_idle and next_rebalance need two seconds to react.

        Without a capacity, the broker must exist, and the connection takes the capacity and these
        options from the cluster; only options that are neither 0 nor False must match. If the
        broker is binary, its payloads are then bytes, also without binary=True.

        Args:
            url: a NATS server, for example "nats://localhost:4222", or several with commas.
            name: the name that the replicas were started with.
            capacity: how many records a partition can hold; see EventBroker().
            binary: see EventBroker().
            **options: max_payload, kafka_limits and max_bytes of EventBroker(), and these:
                timeout: how many seconds a call waits for the cluster, from 0.001 through
                    86,400. The default is 30.
                lease: how many seconds members stay in their groups after this process has
                    died, from 2 through 3,600. The default is 10.
                credentials: path of a NATS credentials file.
                ca: path of the certificates that TLS trusts.
                certificate, key: paths of this client's TLS certificate and its private key.

        Raises:
            ValueError: an argument is malformed, out of range, or differs from the first client's;
                or capacity is missing, and no client has created the broker yet.
            UnreachableError: no server or no replica can be reached; see its attribute cause. Every
                method can raise this error and the next three.
            TimedOutError: the cluster is silent. Nothing has changed.
            UnknownOutcomeError: the cluster has not answered, and the call may still take effect.
            DamagedError: the cluster's log was replaced or has lost its end. The connection has
                ended, and so have its services and loops.
        """
        limit = None if capacity is None else check_int("capacity", capacity)
        connect = abi.event_connect_existing if limit is None else abi.event_connect
        return cls._connect(abi.event_close, connect, limit, url, name, binary, options)

    @overload
    @classmethod
    async def aconnect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int,
        binary: Literal[False] = False,
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[str]: ...
    @overload
    @classmethod
    async def aconnect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int | None = None,
        binary: Literal[True],
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[bytes]: ...
    @overload
    @classmethod
    async def aconnect(
        cls, url: str, *, name: str, capacity: int | None = None, **options: Unpack[ConnectOptions]
    ) -> EventBroker[Any]: ...
    @classmethod
    async def aconnect(
        cls,
        url: str,
        *,
        name: str,
        capacity: int | None = None,
        binary: bool = False,
        **options: Unpack[ConnectOptions],
    ) -> EventBroker[Any]:
        """Low-level: connect for asyncio: `async with await EventBroker.aconnect(...)`."""
        connect: Callable[..., EventBroker[Any]] = cls.connect
        given = {"name": name, "capacity": capacity, "binary": binary, **options}
        return await arun(partial(connect, url, **given), cls.close)

    def create(
        self, topic: str, partition_count: int | None = None, *, groups: Iterable[str] = ()
    ) -> bool:
        """Add a topic and its groups, unless they exist. Every process may call it when it starts.

        Args:
            topic: the name of the topic.
            partition_count: from 1 through 64. None means 1 for a new topic. If a topic in a file
                or a cluster has another number than this, the log gets a warning, once.
            groups: up to 1,024 names of consumer groups. The topic keeps each record until all its
                groups have handled it. Missing groups are created as by create_group.

        Returns:
            True, or False if the topic exists.

        Raises:
            ValueError: a name is malformed, or a number is out of range.
        """
        names = self._encode(topic)
        count = 0 if partition_count is None else check_int("partition_count", partition_count)
        frame = encode_groups(groups)
        if partition_count is not None and not (count and frame):  # create_with would accept 0
            return log.call(call, abi.event_create_with_log, *names, count) == 1
        return log.call(call, abi.event_create_with, *names, count, frame, len(frame)) == 1

    def topic(self, name: str) -> Topic[Payload]:
        """Low-level: look up a topic once, for many calls.

        The methods of Topic and Consumer do the same as those of EventBroker, in less time.

        Raises:
            ValueError: the topic does not exist.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", name)
        return Topic._of(self, t.decode(), abi.event_topic, handle, t, len(t))

    def create_group(
        self, topic: str, group: str, order: Order = OMITTED_ORDER, *, start: Start | None = None
    ) -> bool:
        """Low-level: create a consumer group with an order or a start. Otherwise create is enough.

        The topic keeps its records for the group, so call it before you send. A group that starts
        later misses the records that all other groups have read, unless it has a start and the
        topic keeps them; see retain. If some of these are not settled, a warning has their number.

        Args:
            topic: the name of the topic.
            group: the name of the group.
            order: which records the group handles one after the other: those of a "partition", or
                only those with the same "key". By key, a record that is slow or fails holds back
                only its key, and any member takes any record; poll then returns nothing. The call
                that creates a group fixes its order. If you omit it, a broker from at takes the
                order of the group, and "key" for a new group. Other brokers take "partition".
            start: where a new group begins: "oldest", "end" or a time; see seek_to. None means at
                the earliest record that is not in the history.

        Returns:
            True, or False if the group exists; then nothing changes.

        Raises:
            ValueError: the topic does not exist, a name is malformed, start is out of range, or the
                group has another order.
        """
        names = self._encode(topic, group)
        if start is None:
            return call(abi.event_create_group, *names, encode_order(order)) == 1
        at = encode_start(start)
        return call(abi.event_create_group_at, *names, at, encode_order(order)) == 1

    def join(self, topic: str, group: str, member: str) -> list[int]:
        """Low-level: add a member to a consumer group and return the partitions that it now owns.

        If the group does not exist, join creates it, and it starts at the earliest
        record of each partition.

        The partitions are divided anew: with n members sorted by name, partition p
        belongs to member p mod n. If a partition changes its owner, its record in
        flight is delivered again, to the new owner. Joining again changes nothing.

        Returns:
            Partition numbers in ascending order; the list may be empty.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        names = self._encode(topic, group, member)
        owned = Partitions()
        return owned[: call(abi.event_join, *names, owned, EVENT_MAX_PARTITIONS)]

    def join_with(
        self,
        topic: str,
        group: str,
        member: str,
        *,
        max_attempts: int = 0,
        backoff: Duration = 0,
        max_backoff: Duration = OMITTED_DURATION,
        jitter: bool = False,
        hand_over: Duration = OMITTED_DURATION,
        order: Order = OMITTED_ORDER,
    ) -> list[int]:
        """Low-level: join as a new member, with the rules that ConsumerRecord.fail follows.

        If a partition moves to another member with rules, the delivery of a record that
        Consumer.next has returned goes on, and the new owner waits for it.

        Args:
            topic: the name of the topic.
            group: the name of the group.
            member: the name of the new member.
            max_attempts: see consume. A retry in the last attempt also makes a dead letter.
            backoff: see consume.
            max_backoff: where the doubling ends. Omitting it or 0 means 10 seconds, or backoff if
                that is longer.
            jitter: whether each back-off is shortened by up to a half.
            hand_over: for how many seconds after its beginning a delivery may hold up a new owner,
                up to 86,400. Omitting it or 0 means 300.
            order: see create_group. By key, partitions have no owners, so the result is empty.

        Raises:
            ValueError: the topic does not exist, a name is malformed, a rule is out of range, the
                group has another order, or the member is already in the group.
        """
        names = self._encode(topic, group, member)
        owned = c_uint64()
        shared = encode_rules(max_attempts, backoff, max_backoff, jitter, order)
        rules = EventRules(sizeof(EventRules), **shared)
        rules.hand_over_ms = to_milliseconds("hand_over", hand_over)
        call(abi.event_join_with, *names, byref(rules), byref(owned))
        return to_partitions(owned.value)

    def leave(self, topic: str, group: str, member: str) -> bool:
        """Low-level: remove a member from a consumer group.

        The partitions are divided among the remaining members, as join does. The
        group keeps its progress, even without members.

        Returns:
            True, or False if the group or the member does not exist.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        return call(abi.event_leave, *self._encode(topic, group, member)) == 1

    def delete_group(self, topic: str, group: str) -> bool:
        """For operators: delete a consumer group with its members and its progress.

        Records that all other groups have acknowledged are removed at once, so a
        group that is not used any more stops keeping partitions full. If no other
        group is left, the topic keeps its records, except those that a group ordered
        by key has read. To send a removed record with its id again, call forget first,
        or pass latest.

        Returns:
            True, or False if the group does not exist.

        Raises:
            ValueError: the topic does not exist, or a name is malformed.
        """
        return call(abi.event_delete_group, *self._encode(topic, group)) == 1

    def delete_topic(self, topic: str) -> bool:
        """For operators: delete a topic with its records and groups.

        Topic and Consumer objects stand for the names, so they work again when a topic
        with the same name is created.

        Returns:
            True, or False if the topic does not exist.

        Raises:
            ValueError: the name is malformed.
        """
        return call(abi.event_delete_topic, *self._encode(topic)) == 1

    def publish(self, topic: str, partition: int, payload: Payload) -> int:
        """Low-level: append a payload to a partition and return its offset.

        Returns:
            The offset, counted from 0 in each partition, or -1 if the partition is
            full; then nothing is appended. There is room again when every group has
            acknowledged the earliest record. To wait for room or to get an error, use send.

        Raises:
            ValueError: the topic or the partition does not exist, or the payload is
                longer than max_payload.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        p = check_int("partition", partition)
        data = encode("payload", payload, self._binary)
        return call(abi.event_publish, handle, t, len(t), p, data, len(data))

    def send(
        self,
        topic: str,
        payload: Payload | EllipsisType = ...,
        *,
        json: Any = ...,
        key: Payload | None = None,
        headers: Headers[Payload] = None,
        time: Time | None = None,
        partition: int | None = None,
        timeout: Duration | None = 0,
        delay: Duration | None = None,
        not_before: Time | None = None,
        id: str | None = None,
        replace: bool = False,
        latest: bool = False,
    ) -> Position:
        """Publish a record with a key, headers and a time, and return its position.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 4)
        ...     broker.send("orders", "paid", key="order 7", headers={"currency": "EUR"})
        ...     with broker.consume("orders", "billing") as records:
        ...         for record in records:
        ...             print(record.payload, record.key, record.headers)
        ...             records.stop()
        True
        Position(partition=2, offset=0)
        paid order 7 (('currency', 'EUR'),)

        The key, the headers, the id and the payload share the limit max_payload. poll returns only
        the payload; everything else that returns records has them all, and the time.

        Ctrl-C takes a waiting record out of the queue. But like any exception of a signal handler,
        it can also come after the record was published. Only a call with an id is safe to repeat:

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     [broker.send("orders", "paid", id="payment 7").duplicate for _ in range(2)]
        True
        [False, True]

        Args:
            topic: name of the topic.
            payload: the payload. Pass either this or json.
            json: a value to send as JSON, which record.json() returns. None is sent as null.
                A tuple arrives as a list, and each key of a dict as a str.
            key: what the record is about. Records with the same key are in the same partition:
                the partition that Kafka's Java producer chooses. Without a key, the partitions
                take turns. An empty key is the same as None.
            headers: pairs of name and value, or a mapping. A name may come more than once.
            time: the time of the record. The default is now.
            partition: the partition, if the key should not decide.
            timeout: how many seconds to wait for room if the partition is full, up to 86,400.
                None means without limit. A record with a delay or latest never waits for room.
                It does not shorten the wait in an outage; the timeout of at does.
            delay: deliver the record only after this many seconds, up to 3,650 days. Until then it
                holds back no other record, and has no offset: the position has the offset DELAYED.
                It joins the order of its key when it is due and a worker asks for records, so a
                later record can overtake one that is due. None or 0 means no delay.
            not_before: the same with a time. Pass at most one of the two.
            id: up to 256 bytes of text that identify the record. If the topic remembers this id,
                the call needs no room, publishes nothing, and returns the first position, whose
                property duplicate is True; see set_id_window. To send the record again, call forget
                first, or pass latest. An empty id is the same as None. On a cluster, a call with an
                id waits for a late answer until its timeout is over.
            replace: if a delayed record has this id, cancel it and send this record, in one step.
                It needs an id, and delay or not_before.
            latest: the same as replace, but it needs no delay, and the record is never a duplicate.
                If the earlier record is published already, both are handled. So a repeated call
                sends the record again.

        Raises:
            FullError: there is no room. The message says which group is behind.
            ValueError: the topic or the partition does not exist, or an argument is too long
                or out of range; or json has NaN or an infinity.
            TypeError: both or neither of payload and json are given, or JSON has no form for a
                part of the value.
        """
        if json is not ...:
            payload = write_json(payload, json, self._binary)
        record = (topic, payload, key, headers, time, partition, delay, not_before)
        if accelerated and (sent := try_converted(self, record, timeout, id, replace, latest)):
            return sent
        return self._sending(record, id, replace, latest).send(timeout)

    async def asend(
        self,
        topic: str,
        payload: Payload | EllipsisType = ...,
        *,
        json: Any = ...,
        key: Payload | None = None,
        headers: Headers[Payload] = None,
        time: Time | None = None,
        partition: int | None = None,
        timeout: Duration | None = 0,
        delay: Duration | None = None,
        not_before: Time | None = None,
        id: str | None = None,
        replace: bool = False,
        latest: bool = False,
    ) -> Position:
        """Do the same as send for asyncio: other tasks run while this one waits for room.

        The sends that one event loop begins for a key keep their order, also if no task waits for
        the earlier ones. In a file or on a cluster, sends that have queued up make one call, and so
        share a sync or a round trip. Each still gets its own error, or its own wait for room.
        acancel, aforget, aend_delay and aend_delays keep their order among the sends of their ids.

        There is no such order between topics or event loops, nor for blocking calls, MessageBroker
        and PubSub. While a partition is full, sends with different keys can overtake each other,
        and any send can overtake a batch for several partitions.

        If the task is cancelled and the record is not published, asend raises CancelledError, and
        has no effect. If the record is already published, asend returns its position, and the task
        is cancelled at its next await. So asyncio.timeout and asyncio.wait_for then return it, too.

        In these cases, a published record still gives CancelledError, so repeat it only with an id:

        - A file or a cluster has not answered one second after the cancellation, or the task is
          cancelled a second time meanwhile.
        - You cancel asyncio.gather or, before Python 3.12, asyncio.wait_for, which drop results.
        - In Python 3.10, you cancel a task that does more than await asend, unless anyio cancels
          it. Use the timeout of asend instead.
        """
        if json is not ...:
            payload = write_json(payload, json, self._binary)
        budget = this_thread.budget
        if monotonic() > budget.end or budget.callers:
            await budget.before_call()
        is_queued = send_queues and must_queue(self._handle, topic)
        if not is_queued and (
            sent := self._try_send(
                topic,
                payload,
                key,
                headers,
                time,
                partition,
                timeout,
                delay,
                not_before,
                id,
                replace,
                latest,
            )
        ):
            return sent
        record = (topic, payload, key, headers, time, partition, delay, not_before)
        if (
            accelerated
            and not is_queued
            and (sent := try_converted(self, record, timeout, id, replace, latest))
        ):
            return sent
        return await self._sending(record, id, replace, latest).asend(timeout)

    def _try_send(self, *_: object) -> Position | None:
        """Publish a usual record without any wait, or return None. Only the accelerator does it."""
        return None

    # For the accelerator.
    _wait_for_room = staticmethod(wait_for_room)
    _write_json = staticmethod(write_json)

    def _sending(
        self, record: tuple[Any, ...], id: str | None, replace: bool, latest: bool
    ) -> Sending[Position]:
        handle = self._handle or raise_closed()
        if id is None and replace is False and latest is False:
            return RecordSending(handle, self._binary, *record)
        return IdSending(handle, self._binary, *record, id, replace, latest)  # type: ignore[call-arg]

    def send_many(
        self, topic: str, records: ProducerRecords[Payload], *, timeout: Duration | None = 0
    ) -> list[Position]:
        """Publish up to 1,024 records, all or none, and return their positions.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.send_many("orders", ["a pen", ProducerRecord("a book", key="ann")])
        True
        [Position(partition=0, offset=0), Position(partition=0, offset=1)]

        In a file, a batch is one write, and with sync one sync. On a cluster, it takes one entry
        of the log for each 256 KiB, and takes effect with the last entry. A batch that has to wait
        needs one more call for its result, and in a file it is transferred a second time.

        A record is a duplicate as in send, or if an earlier record of the batch has its id. A batch
        with a delayed record or with latest never waits for room.

        Args:
            topic: name of the topic.
            records: payloads, or ProducerRecords for the other arguments of send.
            timeout: how many seconds to wait until there is room for all records, as in send.

        Raises:
            FullError: there is no room for all records. The message says which group is behind.
            ValueError: the topic does not exist, a record is wrong, or the batch can never fit,
                because it exceeds the capacity or max_bytes. The error names the wrong record.
        """
        frame, count, has_options = self._encode_records(records)
        if positions := self._try_send_many(topic, frame, count, has_options, timeout):
            return positions
        kind = IdBatchSending if has_options else BatchSending
        return kind(self._handle or raise_closed(), topic, frame, count).send(timeout)

    async def asend_many(
        self, topic: str, records: ProducerRecords[Payload], *, timeout: Duration | None = 0
    ) -> list[Position]:
        """Do the same as send_many for asyncio: other tasks run while this one waits for room.

        A cancellation has the same effect as in asend, for all records alike.
        """
        await this_thread.budget.before_call()
        frame, count, has_options = self._encode_records(records)
        if not (send_queues and must_queue(self._handle, topic)) and (
            positions := self._try_send_many(topic, frame, count, has_options, timeout)
        ):
            return positions
        kind = IdBatchSending if has_options else BatchSending
        sending = kind(self._handle or raise_closed(), topic, frame, count)
        return await sending.asend(timeout)

    def _encode_records(self, records: ProducerRecords[Payload]) -> tuple[bytes, int, bool]:
        if not self._handle:
            raise_closed()
        return encode_records(records, self._binary, self._max_payload or EVENT_MAX_PAYLOAD)

    def _try_send_many(self, *_: object) -> list[Position] | None:
        """Do the same as _try_send for a batch."""
        return None

    def cancel(self, topic: str, id: str, *, keep_id: bool = False) -> bool:
        """Remove the delayed record with this id.

        Args:
            topic: the topic.
            id: the id of the record.
            keep_id: whether the topic remembers the id for its window from now on, so that a
                repeated send does not bring the record back. Otherwise the id is free at once.

        Returns:
            True, or False if no delayed record has the id; it may be published already.

        Raises:
            ValueError: the topic does not exist, or the id is empty or too long.
        """
        arguments = (*self._encode(topic), *_encode_id(id))
        keeps = check_bool("keep_id", keep_id)
        return call(abi.event_cancel_keeping_id if keeps else abi.event_cancel, *arguments) == 1

    def forget(self, topic: str, id: str) -> bool:
        """For operators: free an id, so that the next send with it is no duplicate.

        The record that has the id stays as it is.

        Returns:
            True, or False if the topic does not remember the id.

        Raises:
            ValueError: as for cancel, or the record is delayed; cancel it instead.
        """
        return call(abi.event_forget, *self._encode(topic), *_encode_id(id)) == 1

    def end_delay(self, topic: str, id: str) -> bool:
        """For operators: make the delayed record with this id due now. Raises like cancel.

        Returns:
            True, or False if no delayed record has the id, or if the record is due already.
        """
        return call(abi.event_end_delay, *self._encode(topic), *_encode_id(id)) == 1

    def end_delays(self, topic: str) -> int:
        """For operators: make all delayed records due now, in their order. Raises like groups().

        With this and retry_now, a test need not sleep.

        Returns:
            The number of records that were not due yet.
        """
        return call(abi.event_end_delays, *self._encode(topic))

    def set_id_window(self, topic: str, window: Duration) -> float:
        """For operators: set how long a topic remembers an id after publishing its record.

        The default is an hour. A topic also remembers an id while the record is delayed, or is kept
        for a group.

        Args:
            topic: the topic.
            window: seconds, from 0 through 3,650 days. It also holds for the ids whose window is
                not over.

        Returns:
            The earlier window in seconds.

        Raises:
            ValueError: the topic does not exist, or window is out of range.
        """
        names = self._encode(topic)
        return call(abi.event_set_id_window, *names, round_up("window", window)) / 1000

    def publish_many(self, topic: str, messages: Iterable[tuple[int, Payload]]) -> list[int]:
        """Low-level: publish up to 1,024 payloads atomically.

        Args:
            topic: the topic of all messages.
            messages: pairs of partition and payload.

        Returns:
            For each message what publish returns: its offset, or -1 if the partition
            was full.

        Raises:
            ValueError: the topic does not exist, there are too many messages, or one
                is wrong; then none is published. The error names the index of the
                wrong message.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        data, count = encode_messages(
            messages, self._binary, self._max_payload or EVENT_MAX_PAYLOAD
        )
        offsets = (c_int64 * count)()
        call(abi.event_publish_many, handle, t, len(t), data, len(data), count, offsets)
        return offsets[:]

    def poll(
        self, topic: str, group: str, member: str, max_records: int
    ) -> list[BrokerRecord[Payload]]:
        """Low-level: return the next records for a member of a consumer group.

        These are at most one record from each partition that the member owns, and at
        most max_records, from 1 through 64. Each record is then in flight: its
        partition delivers nothing more to the group until the member calls ack or
        retry, or the partition changes its owner.

        Returns:
            The records in the order of their partitions. The list is empty if no
            record is available, or if the group or the member does not exist; poll
            does not wait for records.

        Raises:
            ValueError: the topic does not exist, a name is malformed, or max_records
                is out of range.
        """
        handle = self._handle or raise_closed()
        if handle >= CONNECTED and needs_executor(handle):
            undo = partial(give_back, partial(self.retry, topic, group, member))
            return run(partial(EventBroker.poll, self, topic, group, member, max_records), undo)
        t = encode("topic", topic)
        g = encode("group", group)
        m = encode("member", member)
        limit = check_int("max_records", max_records)
        arguments = (handle, t, len(t), g, len(g), m, len(m), limit)
        found = call_with_buffer(abi.event_poll, arguments, read_records, self._binary)
        name = t.decode()
        return [BrokerRecord(name, p, offset, payload) for offset, p, payload in found]

    async def apoll(
        self, topic: str, group: str, member: str, max_records: int
    ) -> list[BrokerRecord[Payload]]:
        """Low-level: do the same as poll for asyncio. If you cancel it, its records are retried."""
        undo = partial(give_back, partial(self.retry, topic, group, member))
        return await acall(self, partial(self.poll, topic, group, member, max_records), undo)

    def ack(self, topic: str, group: str, member: str, partition: int, offset: int) -> bool:
        """Low-level: acknowledge a record that poll returned to the member.

        The group continues with the next record of the partition. A record that every
        group has acknowledged is deleted, or enters the history; see retain.

        Returns:
            True, or False if the record is not in flight or the member does not own
            the partition; then nothing changes.

        Raises:
            ValueError: the topic or the partition does not exist, a name is malformed,
                or the offset is negative.
        """
        return self._settle(abi.event_ack, topic, group, member, partition, offset)

    def ack_many(
        self, topic: str, group: str, member: str, positions: Iterable[tuple[int, int]]
    ) -> list[bool]:
        """Low-level: acknowledge up to 1,024 records atomically.

        Args:
            topic: the topic of all records.
            group: the consumer group.
            member: the member to which poll returned the records.
            positions: pairs of partition and offset.

        Returns:
            For each record what ack returns.

        Raises:
            ValueError: the topic does not exist, a name is malformed, there are too
                many positions, or one is wrong; then none is acknowledged. The error
                names the index of the wrong position.
        """
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        g = encode("group", group)
        m = encode("member", member)
        data, count = encode_positions(positions)
        acked = (c_uint8 * count)()
        names = (t, len(t), g, len(g), m, len(m))
        call(abi.event_ack_many, handle, *names, data, count, acked)
        return [one == 1 for one in acked]

    def retry(self, topic: str, group: str, member: str, partition: int, offset: int) -> bool:
        """Low-level: retry a record that poll returned; the next poll delivers it again.

        Returns:
            True, or False if the record is not in flight or the member does not own
            the partition; then nothing changes.

        Raises:
            ValueError: the topic or the partition does not exist, a name is malformed,
                or the offset is negative.
        """
        return self._settle(abi.event_retry, topic, group, member, partition, offset)

    def _settle(
        self,
        function: Callable[..., int],
        topic: str,
        group: str,
        member: str,
        partition: int,
        offset: int,
    ) -> bool:
        handle = self._handle or raise_closed()
        t = encode("topic", topic)
        g = encode("group", group)
        m = encode("member", member)
        p = check_int("partition", partition)
        o = check_int("offset", offset)
        return call(function, handle, t, len(t), g, len(g), m, len(m), p, o) == 1

    def settle_with(
        self,
        topic: str,
        group: str,
        member: str,
        settlement: Settlement | ConsumerRecord[Payload],
        reason: str,
        now: Time | None = None,
    ) -> int:
        """Low-level: settle one delivery like Consumer.next, with a reason for a dead letter.

        Args:
            topic: the topic.
            group: the consumer group.
            member: the member that has taken the record.
            settlement: for example record.reject().
            reason: what failures returns. Only its first 512 bytes are kept.
            now: see Consumer.next_at. None means the current time.

        Returns:
            The result of the settlement; see Taken.settled.

        Raises:
            ValueError: the topic does not exist, the member is not in the group, or the settlement
                or now is out of range.
        """
        names = self._encode(topic, group, member)
        fields = (c_int64 * 5)(*encode_settlement(settlement))
        text = encode_reason(reason)
        at = -1 if now is None else encode_time("now", now)
        call(abi.event_settle_with, *names, fields, text, len(text), at)
        return int(fields[-1])

    def wait_idle(self, topic: str, group: str, timeout: Duration | None = 10.0) -> None:
        """Low-level: wait until each record of a group is acknowledged or a dead letter.

        Use it in tests, after you have published something and before you check what your
        workers did with it. Prefer Service.wait_idle, which also raises the failure of a handler.

        Args:
            topic: the topic.
            group: the consumer group.
            timeout: how many seconds to wait, up to 86,400. None means without limit.

        Raises:
            TimedOutError: the time is over. The message says what is left.
            ValueError: the topic or the group does not exist, or timeout is out of range.
        """
        check(call_and_wait(abi.event_wait_idle, self._encode(topic, group), timeout, TIMED_OUT))

    async def await_idle(self, topic: str, group: str, timeout: Duration | None = 10.0) -> None:
        """Low-level: do the same as wait_idle for asyncio: other tasks run while this one waits."""
        longest = get_slice(self._handle)
        await wait_in_slices(partial(self.wait_idle, topic, group), timeout, longest)

    def dead_letters(self, topic: str, group: str) -> list[ConsumerRecord[Payload]]:
        """For operators: return the records that the group has rejected, in that order.

        Returns:
            Each record as Consumer.next returned it the last time. The list is empty if
            the group does not exist.

        Raises:
            ValueError: the topic does not exist, or the group's name is malformed.
        """
        return self._call_for_list(abi.event_dead_letters, read_consumer_records, topic, group)

    def failures(self, topic: str, group: str) -> list[Failure[Payload]]:
        """Return the dead letters, each with its reason, member and time. See dead_letters.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     with broker.serve("orders", "billing", lambda r: r.reject("no credit")) as service:
        ...         offset = broker.publish("orders", 0, "a")
        ...         service.wait_idle()
        ...     failures = broker.failures("orders", "billing")
        ...     [(failure.record.payload, failure.reason) for failure in failures]
        ...     broker.discard("orders", "billing", failures)
        True
        [('a', 'no credit')]
        1
        """
        return self._call_for_list(abi.event_failures, read_failures, topic, group)

    def failures_after(
        self, topic: str, group: str, after: int = 0, max_records: int = 100
    ) -> list[Failure[Payload]]:
        """For operators: return one page of failures, in the order of their delivery numbers.

            after = 0
            while page := broker.failures_after("orders", "billing", after):
                print(page)
                after = page[-1].record.delivery

        Args:
            topic: the topic.
            group: the consumer group. If it does not exist, the list is empty.
            after: only failures with a higher delivery number are returned.
            max_records: see peek.

        Raises:
            ValueError: the topic does not exist, the group's name is malformed, after is
                negative, or max_records is out of range.
        """
        numbers = {"after": after, "max_records": max_records}
        return self._call_for_list(abi.event_failures_after, read_failures, topic, group, **numbers)

    def _call_for_list(
        self,
        function: Callable[..., int],
        read: Callable[..., list[Any]],
        topic: str,
        group: str,
        **numbers: int,
    ) -> list[Any]:
        names = self._encode(topic, group)
        arguments = (*names, *map(check_int, numbers, numbers.values()))
        return call_with_buffer(function, arguments, read, names[1].decode(), self._binary)

    def redeliver(self, topic: str, group: str, deliveries: Deliveries) -> int:
        """Deliver dead letters again, before other records of their partitions.

        Services, loops and next get them, but poll does not. Their attempts count from 1 again.

        Args:
            topic: the topic.
            group: the consumer group.
            deliveries: what failures or dead_letters has returned, a part of it, or the delivery
                numbers. They take effect in steps of 65,536. After an error, repeat the call.

        Returns:
            The number of dead letters found; other numbers are ignored.

        Raises:
            ValueError: the topic does not exist, the group's name is malformed, a number
                is below 1, or there are too many.
        """
        return self._call_with_deliveries(abi.event_redeliver, topic, group, deliveries)

    def discard(self, topic: str, group: str, deliveries: Deliveries) -> int:
        """For operators: delete dead letters, and return how many it has found. See redeliver.

        To send such a record with its id again, call forget first, or pass latest.
        """
        return self._call_with_deliveries(abi.event_discard, topic, group, deliveries)

    def _call_with_deliveries(
        self, function: Callable[..., int], topic: str, group: str, deliveries: Deliveries
    ) -> int:
        names = self._encode(topic, group)
        numbers = encode_deliveries(deliveries)
        return call(function, *names, numbers, len(numbers))

    def seek(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: make a group continue at an offset of a partition.

        If the group's current record is in flight, its delivery ends. Records that
        every group has passed are deleted, or enter the history; see retain. To send a
        skipped record with its id again, call forget first, or pass latest. To make one
        failing record a dead letter, use reject instead. A group ordered by key loses all
        unsettled records before the offset, also in a seek to the earliest one.

        Args:
            topic: the topic.
            group: the consumer group.
            partition: the partition.
            offset: the offset of a record that the topic has, also in its history, or of the
                next record that will be published.

        Returns:
            True, or False if the group does not exist.

        Raises:
            ValueError: the topic or the partition does not exist, the group's name is
                malformed, or the partition has no such offset.
        """
        names = self._encode(topic, group)
        p = check_int("partition", partition)
        o = check_int("offset", offset)
        return call(abi.event_seek, *names, p, o) == 1

    def seek_to(self, topic: str, group: str, start: Start) -> int:
        """For operators: do a seek in all partitions at one instant, to repeat or skip records.

        To send a skipped record with its id again, call forget first, or pass latest.

        Args:
            topic: the topic.
            group: the consumer group.
            start: "oldest" for the oldest record, also in the history, or "end" for the next record
                that will be published. A time stands for the first record of each partition that
                has at least this time, or else for the end. A delayed record counts from when it
                was due.

        Returns:
            The group's lag: how many records it now has to handle.

        Raises:
            ValueError: the topic or the group does not exist, or start is out of range. By key,
                also if the start would skip unsettled records by accident, because they are older
                than the oldest record that a seek can reach.
        """
        return call(abi.event_seek_to, *self._encode(topic, group), encode_start(start))

    def retain(
        self, topic: str, *, seconds: Duration | None = None, max_bytes: int | None = None
    ) -> bool:
        """Keep the records that all groups have settled, so that a group can read them again.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.retain("orders", seconds=86_400, max_bytes=1_000_000)
        ...     position = broker.send("orders", "a book")
        ...     late = broker.serve("orders", "billing", lambda r: None).drain()
        ...     broker.create_group("orders", "report", start="oldest")
        ...     late = broker.serve("orders", "report", lambda r: print(r.payload)).drain()
        True
        True
        True
        a book

        These records are the topic's history. It drops its oldest records first, and never makes a
        partition full.

        Each call sets both limits, so it removes a limit that you leave out. If no limit is left,
        the topic keeps nothing, like a new one: retain(topic, seconds=0) drops the history. To see
        the limits, call history(topic).

        Args:
            topic: the topic.
            seconds: how long to keep a record after it was settled, up to 3,650 days. None or 0
                means no limit. It needs max_bytes, unless the broker is in a file or has max_bytes,
                like every broker that at creates.
            max_bytes: how many bytes of records to keep. None or 0 means no limit.

        Returns:
            True, or False if the topic has these limits already.

        Raises:
            TypeError: neither seconds nor max_bytes is given.
            ValueError: the topic does not exist, a limit is out of range, or max_bytes is missing.
        """
        names = self._encode(topic)
        if seconds is None and max_bytes is None:
            raise TypeError("retain needs seconds or max_bytes; pass seconds=0 to drop the history")
        duration = 0 if seconds is None else round_up("seconds", seconds)
        size = 0 if max_bytes is None else check_int("max_bytes", max_bytes, 0)
        return call(abi.event_retain, *names, duration, size) == 1

    def history(self, topic: str) -> TopicHistory:
        """For operators: return the history's limits and its size. Raises like groups()."""
        return read_history(self._call_for_frame(abi.event_history, *self._encode(topic)))

    def _call_for_frame(self, function: Callable[..., int], *arguments: Any) -> ResultReader:
        return ResultReader(call_with_buffer(function, arguments, read_bytes), self._binary)

    def pause(self, topic: str, group: str) -> bool:
        """For operators: deliver no more records to a group until resume.

        Use it, for example, while a database is down. Running handlers finish, their results count,
        and members stay. In a file or on a cluster, the pause holds for all processes, and after a
        restart. drain and wait_idle go on waiting.

        Returns:
            True, or False if the group is paused already.

        Raises:
            ValueError: the topic or the group does not exist.
        """
        return call(abi.event_pause, *self._encode(topic, group)) == 1

    def resume(self, topic: str, group: str) -> bool:
        """For operators: end a pause. Return whether the group was paused. Raises like pause."""
        return call(abi.event_resume, *self._encode(topic, group)) == 1

    def is_paused(self, topic: str, group: str) -> bool:
        """For operators: return whether a group is paused. Raises like pause."""
        return call(abi.event_is_paused, *self._encode(topic, group)) == 1

    def retry_now(self, topic: str, group: str) -> int:
        """For operators: end all back-offs of a group, and return their number.

        Failed attempts still count, and the whole back-off counts for retry_for.

        Raises:
            ValueError: the topic or the group does not exist.
        """
        return call(abi.event_retry_now, *self._encode(topic, group))

    def retry_record_now(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: end the back-off of one record, for example of a result of pending.

        Returns:
            True, or False if the record is not in a back-off.

        Raises:
            ValueError: the topic, the group or the partition does not exist, or offset is negative.
        """
        names = self._encode(topic, group)
        position = (check_int("partition", partition), check_int("offset", offset))
        return call(abi.event_retry_record_now, *names, *position) == 1

    def reject(self, topic: str, group: str, partition: int, offset: int) -> bool:
        """For operators: make a dead letter of one record that the group is running or retrying.

        It touches no other record. The dead letter keeps the reason of the record's last failure.
        If a handler has the record, its result has no effect.

        Returns:
            True, or False if the group is neither running nor retrying this record; see pending.

        Raises:
            FullError: the partition has no room for another dead letter; see discard.
            ValueError: the topic, the group or the partition does not exist, or offset is negative.
        """
        names = self._encode(topic, group)
        position = (check_int("partition", partition), check_int("offset", offset))
        return call(abi.event_reject, *names, *position) == 1

    def reject_id(self, topic: str, group: str, id: str) -> bool:
        """For operators: do the same as reject for the record with this id."""
        return call(abi.event_reject_id, *self._encode(topic, group), *_encode_id(id)) == 1

    def consume(
        self,
        topic: str,
        group: str,
        *,
        member: str | None = None,
        retry_for: Duration | None = None,
        max_attempts: int = OMITTED_ATTEMPTS,
        backoff: Duration = 0.1,
        timeout: Duration | None = None,
        max_backoff: Duration = OMITTED_DURATION,
        jitter: bool = OMITTED_JITTER,
        handler_timeout: Duration | None = None,
        order: Order = OMITTED_ORDER,
    ) -> Records[Payload]:
        """Return a loop over the records of a topic, which waits for new ones.

        The `with` joins the group as a new member, and leaves it at the end. Loop over the
        records inside it; in asyncio, use `async with` and `async for`:

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.publish_many("orders", [(0, "a"), (0, "b")])
        ...     with broker.consume("orders", "billing") as records:
        ...         for record in records:
        ...             print(record.payload)
        ...             if record.payload == "b":
        ...                 records.stop()
        True
        [0, 1]
        a
        b

        A record is acknowledged when the body of the loop has finished, that is, when the loop
        asks for the next record. If an exception leaves the `with`, that was a failed attempt,
        and the record is delivered again. After `break`, `return`, Ctrl-C or the end of a
        cancelled task it is also delivered again, but no failed attempt counts; call
        record.ack() before the `break` if the record is done. If you begin another loop in the
        same `with`, a record that the last loop has not finished counts as failed.

        Several threads or tasks can loop over the same records. If one of them does not finish
        a record, that was a failed attempt, unless its task is being cancelled. Outside the thread
        or task of the `with`, this attempt has no reason. records.stop() ends all their loops.

        When a partition moves, a task waits for the record that another task or thread holds. So
        do not block on a service of a group whose record another task of your event loop holds.
        asyncio.to_thread and, before Python 3.12, asyncio.wait_for hide the task that holds the
        record, so a loop or drain inside them waits for that record, too.
        In the body of a loop, do not await another task that loops over the same group.

        To handle several records at once, loop over records.batches(size).

        Args:
            topic: name of the topic.
            group: name of the consumer group. If it does not exist, it starts at the earliest
                record.
            member: name of the member, which must be new in the group. The default has the
                name of the host, the process id and a random part.
            retry_for: how long a record is retried before it becomes a dead letter, up to 3,650
                days. Its back-offs count, and its failed attempts after the first. If you omit this
                and max_attempts, a broker from at retries for an hour. With a limit of time, the
                third or fourth process that crashes with a record makes it a dead letter, too.
            max_attempts: how many attempts may fail before the record becomes a dead letter.
                0 means no limit. If you omit it, there is no limit with retry_for or with a broker
                from at, and otherwise it is 3. The first limit that a record reaches counts.
            backoff: how many seconds a record waits after the first failed attempt. The time
                doubles with each failure, up to max_backoff. Other keys or partitions go on.
            timeout: end the loop if no record comes for this many seconds. None means never.
            max_backoff: where the doubling ends, from backoff through 86,400 seconds. Omitting it
                or 0 means 60 with a broker from at and otherwise 10, or backoff if that is longer.
            jitter: whether each back-off is shortened by up to a half, which spreads the retries.
                If you omit it, it is on with a broker from at, and otherwise off.
            handler_timeout: how many seconds the body may take for a record, from 0.001 through
                86,400. After that, the attempt has failed and the record is revoked, but the body
                is neither interrupted nor cancelled. None or 0 means no limit.
            order: "partition" or "key"; see create_group. With a broker from at, omit it.

        Raises:
            ValueError: the topic does not exist, a name is malformed, an option is out of range, or
                the group has another order.
        """
        rules = (max_attempts, backoff, max_backoff, jitter, order)
        joining = Member(self, topic, group, member, rules, retry_for, handler_timeout)
        return Records(joining, check_timeout(timeout))

    def serve(
        self,
        topic: str,
        group: str,
        handler: RecordHandler[Payload],
        *,
        workers: int = 1,
        member: str | None = None,
        retry_for: Duration | None = None,
        max_attempts: int = OMITTED_ATTEMPTS,
        backoff: Duration = 0.1,
        on_assigned: OnPartitions | None = None,
        on_revoked: OnPartitions | None = None,
        on_error: OnError[Payload] | None = None,
        max_backoff: Duration = OMITTED_DURATION,
        jitter: bool = OMITTED_JITTER,
        handler_timeout: Duration | None = None,
        order: Order = OMITTED_ORDER,
        prefetch: int = 0,
    ) -> Service[Payload]:
        """Call a handler with each record of a topic, on background threads.

        serve joins the group as a new member and returns. A record is acknowledged when the
        handler returns, whatever it returns. So a future or a generator gets a RuntimeWarning,
        once. So does False or an exception as the result, unless the handler has settled the
        record. If the handler raises an exception, the record is delivered again, as consume
        describes, and the exception is logged as a warning of the logger "eventbroker". Each call
        begins with the context variables that the caller of serve had.

        In a group that is ordered by key, as a broker from at makes it, the workers handle
        different keys at the same time. Otherwise they share the partitions of the member, each of
        which delivers one record at a time, so create more partitions than workers. When a
        partition moves to another service or loop, the running handler finishes, and the new owner
        waits for it.

        Args:
            topic: name of the topic.
            group: name of the consumer group.
            handler: function that takes a HeldRecord. An `async def` runs in an event loop of
                the package, which all its async handlers share, on a background thread. For your
                own event loop, use aserve. serve warns if it gets such a handler inside a running
                loop. An attempt that is overdue before the package's loop runs it never starts.
            workers: how many records to handle at the same time, from 1 through 1,024.
            member: see consume.
            retry_for: see consume. With a broker from at, the default is an hour, unless you pass
                max_attempts.
            max_attempts: see consume. With a broker from at, the default is no limit.
            backoff: see consume.
            on_assigned: function that is called with a list of partitions when the member has
                got them, on a thread of the service. It needs the order "partition", which a broker
                from at then gives to a new group.
            on_revoked: the same when it has lost them, also at the end of the service.
            on_error: function that gets the record and the BaseException of a failed handler, in
                place of the log. It may settle the record, which otherwise counts a failed attempt.
            max_backoff: see consume. With a broker from at, the default is 60 seconds.
            jitter: see consume. With a broker from at, the default is True.
            handler_timeout: how many seconds a handler may take, from 0.001 through 86,400. After
                that, the attempt has failed, and another worker takes its place. An async handler
                is cancelled; any other runs on, and can ask record.revoked. The service fails if
                workers + 64 such handlers are still running. None or 0 means no limit.
            order: see consume. With a broker from at, a new group gets "key" by default.
            prefetch: how many records the service may take before a worker is free, from 0 through
                1,024. It then also sends its acknowledgements together. That is faster in a file
                and on a cluster, but more records come again after a crash. No effect in memory.

        Raises:
            ValueError: the topic does not exist, a name is malformed, an option is out of range, or
                the group has another order.
            RuntimeError: the threads cannot be started.
        """
        functions = (handler, on_assigned, on_revoked, on_error)
        if current_loop() and not coroutines.inside.get() and any(map(is_async, functions)):
            warnings.warn(_FOREIGN_LOOP, RuntimeWarning, stacklevel=2)
        flags = (
            to_flags(on_assigned, on_revoked, on_error) | EVENT_WAIT_FOR_OTHERS | EVENT_FORGET_LATE
        )
        rules = (max_attempts, backoff, max_backoff, jitter, order)
        joining = Member(
            self, topic, group, member, rules, retry_for, handler_timeout, workers, flags, prefetch
        )
        return Service(joining, handler, workers, on_assigned, on_revoked, on_error)

    def aserve(
        self,
        topic: str,
        group: str,
        handler: RecordHandler[Payload],
        *,
        workers: int = 1,
        member: str | None = None,
        retry_for: Duration | None = None,
        max_attempts: int = OMITTED_ATTEMPTS,
        backoff: Duration = 0.1,
        on_assigned: OnPartitions | None = None,
        on_revoked: OnPartitions | None = None,
        on_error: OnError[Payload] | None = None,
        max_backoff: Duration = OMITTED_DURATION,
        jitter: bool = OMITTED_JITTER,
        handler_timeout: Duration | None = None,
        order: Order = OMITTED_ORDER,
        prefetch: int = 0,
    ) -> AsyncService[Payload]:
        """Call an async handler with each record of a topic, in tasks of the running event loop.

            async with broker.aserve("orders", "billing", bill, workers=20) as service:
                await service.wait()

        The service starts with `async with`, or when you await it. Arguments and errors are those
        of serve. The handler and the callbacks run in your event loop, so they can use your pools
        and clients, and must not block. For a broker in memory, there is no thread.

        A record is acknowledged when the handler has finished, and so has a coroutine, task or
        future that it returns. If it returns a generator, the attempt fails. A handler is cancelled
        when handler_timeout or the timeout of stop takes its record away. The service cannot see
        a task that the handler only starts. A result such as False gets the warning of serve.

        A handler that blocks holds up all the others, so they may exceed their handler_timeout.
        send, send_many and wait_idle warn if they block the event loop. A handler that hangs in
        asyncio.to_thread keeps the process from ending. KeyboardInterrupt and SystemExit in a
        handler end the event loop, as in any task.

        If the `async with` is cancelled or asyncio.run ends, the handlers are cancelled, and the
        block waits for their clean-up, also in a cancelled scope of anyio. The last on_revoked is
        left out if all tasks are cancelled.

        Each record has its own task. But in memory and with prefetch, handlers share a task until
        the first of them has had to wait, so clean up what belongs to asyncio.current_task().

        Other tasks run at least every 4 ms, plus the time of one record for each busy task. So any
        awaited call of the broker can be cancelled, even if it need not wait. If it then raises, it
        has had no effect, except for the settlements of anext.

        asend, asend_many, aserve and `async for` over records call a file directly, unless the call
        would wait for a lock, the disk or room. Then they use one of the package's executor
        threads, like all other awaited calls to a file or a cluster. A prefetched record needs no
        thread. On these threads, a cancelled call may still take effect, and calls of different
        tasks can overtake each other, except for sends; see asend. An event loop has at most 64
        such calls in progress, not counting services and loops, and normally one send for each
        topic. Further calls wait, and the timeout of the connection begins when they start. In
        memory, only aat, abackup, anext_rebalance, await_idle of a broker, loops with
        handler_timeout and PubSub use an executor thread.
        """
        flags = to_flags(on_assigned, on_revoked, on_error)
        rules = (max_attempts, backoff, max_backoff, jitter, order)
        joining = Member(
            self, topic, group, member, rules, retry_for, handler_timeout, workers, flags, prefetch
        )
        return AsyncService(joining, handler, workers, on_assigned, on_revoked, on_error)

    def topics(self) -> list[str]:
        """For operators: return the names of all topics, sorted."""
        handle = self._handle or raise_closed()
        return read_names(call_with_buffer(abi.event_topics, (handle,), read_bytes))

    def groups(self, topic: str) -> list[str]:
        """For operators: return the names of the topic's consumer groups, sorted.

        Raises:
            ValueError: the topic does not exist.
        """
        return read_names(call_with_buffer(abi.event_groups, self._encode(topic), read_bytes))

    def describe(self, topic: str) -> TopicDescription:
        """For operators: return a topic and its groups at one instant. Raises like groups()."""
        frame = call_with_buffer(abi.event_describe, self._encode(topic), read_bytes)
        return read_description(frame)

    def details(self, topic: str) -> TopicDetails:
        """For operators: return what describe does not show, at one instant. Raises like groups().

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.create_group("orders", "billing", order="key")
        ...     broker.send("orders", "remind", not_before=4_000_000_000)
        ...     details = broker.details("orders")
        True
        True
        Position(partition=0, offset=-2)
        >>> details.delayed, details.next_due
        (1, 4000000000.0)
        >>> details.groups
        [GroupDetails(name='billing', order='key', in_flight=0, retrying=0, held_back=0)]
        """
        return read_details(call_with_buffer(abi.event_details, self._encode(topic), read_bytes))

    def inspect(self, topic: str) -> TopicStatus:
        """Return the totals of a topic and of each group, at one instant. Raises like groups().

        Like find, problems, pending, peek, delayed, failures_after, history and is_paused, it
        changes nothing and adds no group. On a cluster, these add nothing to the log, so they may
        miss the latest calls of other clients.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.create_group("orders", "billing")
        ...     position = broker.send("orders", "a book", time=1_800_000_000)
        ...     status = broker.inspect("orders")
        True
        True
        >>> [(group.name, group.lag, group.oldest, group.since) for group in status.groups]
        [('billing', 1, 1800000000.0, None)]
        """
        frame = self._call_for_frame(abi.event_inspect_frames, *self._encode(topic))
        return read_topic_status(frame)

    def find(self, topic: str, id: str) -> RecordStatus:
        """Return what has become of the record with this id, in each group. Raises like cancel.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", groups=["billing"])
        ...     position = broker.send("orders", "a book", id="order 7")
        ...     [broker.find("orders", name).state for name in ("order 7", "order 8")]
        True
        ['waiting', 'unknown']

        It finds a record while the topic remembers the id, and a dead letter for as long as that
        exists; see set_id_window.
        """
        frame = self._call_for_frame(abi.event_find, *self._encode(topic), *_encode_id(id))
        return read_record_status(frame)

    def problems(self) -> list[Problem[Payload]]:
        """Return what an operator should look at, in all topics, the worst kind first.

        The command `eventbroker status` shows the same. A healthy broker has none.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders")
        ...     position = broker.send("orders", "a book")
        ...     [(problem.kind, problem.topic) for problem in broker.problems()]
        True
        [('no_groups', 'orders')]
        """
        handle = self._handle or raise_closed()
        return self._call_for_frame(abi.event_problems, handle).results(read_problem)

    def pending(
        self, topic: str, group: str, max_records: int = 100
    ) -> list[PendingRecord[Payload]]:
        """For operators: return the records that a group works on, to find a handler that hangs.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     consumer = broker.topic("orders").join("billing", "m1")
        ...     position = broker.send("orders", "a book")
        ...     taken = consumer.next_at(1_800_000_000)
        ...     [stuck] = broker.pending("orders", "billing")
        True
        >>> stuck.record.payload, stuck.member, stuck.since, stuck.rests_until
        ('a book', 'm1', 1800000000.0, None)

        Args:
            topic: the topic.
            group: the consumer group. If it does not exist, the list is empty.
            max_records: limits each of the two parts of the result; see peek.

        Returns:
            First the records that have been in flight longest. Then, of the other unsettled records
            that have a failed attempt, those with the highest attempt.

        Raises:
            ValueError: the topic does not exist, the group's name is malformed, or max_records is
                out of range.
        """
        arguments = (*self._encode(topic, group), check_int("max_records", max_records))
        frame = self._call_for_frame(abi.event_pending_frames, *arguments)
        return frame.results(read_pending_record)

    def peek(
        self, topic: str, group: str, partition: int, offset: int = 0, max_records: int = 100
    ) -> list[ConsumerRecord[Payload]]:
        """For operators: return records of a partition without taking them.

        Their attempt and delivery are 0.

        >>> with EventBroker(10) as broker:
        ...     broker.create("orders", 1)
        ...     broker.publish_many("orders", [(0, "a"), (0, "b")])
        ...     [record.payload for record in broker.peek("orders", "", 0)]
        True
        [0, 1]
        ['a', 'b']

        Args:
            topic: the topic.
            group: "" for all records, also of the history, or a group for the records that it has
                not settled, without dead letters. If the group does not exist, the list is empty.
            partition: the partition.
            offset: the lowest offset to return.
            max_records: from 1 through 1,000. The list also ends when its payloads, keys and
                headers reach 4 MiB, so only an empty list means that there are no more records.

        Raises:
            ValueError: the topic or the partition does not exist, the group's name is malformed,
                offset is negative, or max_records is out of range.
        """
        numbers = {"partition": partition, "offset": offset, "max_records": max_records}
        return self._call_for_list(abi.event_peek, read_consumer_records, topic, group, **numbers)

    def delayed(
        self,
        topic: str,
        after: DelayedRecord[Payload] | tuple[Time, int] | None = None,
        max_records: int = 100,
    ) -> list[DelayedRecord[Payload]]:
        """For operators: return one page of the delayed records, sorted by when they are due.

        >>> with EventBroker(10) as broker:
        ...     broker.create("mails", 1)
        ...     position = broker.send("mails", "remind", id="order 7", not_before=4_000_000_000)
        ...     page = broker.delayed("mails")
        ...     [(one.record.id, one.due) for one in page], broker.delayed("mails", after=page[-1])
        True
        ([('order 7', 4000000000.0)], [])

        Args:
            topic: the topic.
            after: the last element of the previous page, or the pair of its due and its sequence.
            max_records: see peek.

        Raises:
            ValueError: the topic does not exist, or after or max_records is out of range.
        """
        names = self._encode(topic)
        arguments = (*names, *encode_after(after), check_int("max_records", max_records))
        name = names[1].decode()
        return call_with_buffer(abi.event_delayed, arguments, read_delayed, name, self._binary)

    def backup(self, path: FilePath) -> None:
        """Write the state of the broker to a file, which at and open can open.

        Other threads and processes may use the broker meanwhile. The backup has the state of one
        instant, without members and deliveries in flight. An earlier backup at path is replaced
        when the new one is complete and on the disk.

        Raises:
            ValueError: the broker is neither from at nor from open, no file can be created at path,
                or the file there is no unchanged backup.
            InUseError: the file at path is open.
            DiskFullError, StorageError: the file cannot be written. An earlier backup remains.
        """
        handle = self._handle or raise_closed()
        data = encode_file_path(path)
        call(abi.event_backup, handle, data, len(data))

    def close(self) -> None:
        """Close the broker and its Topic and Consumer objects; later calls raise ClosedError.

        Calls in progress on other threads finish. Closing twice is allowed. In a
        forked child it does nothing. Lost records of services and loops are counted in a warning.
        """
        super().close()
        for reference in self._children().valuerefs():  # a copy, as other threads may add some
            if (child := reference()) is not None:
                child.close()

    acreate = awaitable(create)
    atopic = awaitable(topic)
    acreate_group = awaitable(create_group)
    ajoin = awaitable(join)
    ajoin_with = awaitable(join_with)
    aleave = awaitable(leave)
    adelete_group = awaitable(delete_group)
    adelete_topic = awaitable(delete_topic)
    apublish = awaitable(publish, publish_in_order)
    acancel = awaitable(cancel, call_for_id_in_order)
    aforget = awaitable(forget, call_for_id_in_order)
    aend_delay = awaitable(end_delay, end_delays_in_order)
    aend_delays = awaitable(end_delays, end_delays_in_order)
    aset_id_window = awaitable(set_id_window)
    apublish_many = awaitable(publish_many, publish_many_in_order)
    aack = awaitable(ack)
    aack_many = awaitable(ack_many)
    aretry = awaitable(retry)
    asettle_with = awaitable(settle_with)
    adead_letters = awaitable(dead_letters)
    afailures = awaitable(failures)
    afailures_after = awaitable(failures_after)
    aredeliver = awaitable(redeliver)
    adiscard = awaitable(discard)
    aseek = awaitable(seek)
    aseek_to = awaitable(seek_to)
    aretain = awaitable(retain)
    ahistory = awaitable(history)
    apause = awaitable(pause)
    aresume = awaitable(resume)
    ais_paused = awaitable(is_paused)
    aretry_now = awaitable(retry_now)
    aretry_record_now = awaitable(retry_record_now)
    areject = awaitable(reject)
    areject_id = awaitable(reject_id)
    atopics = awaitable(topics)
    agroups = awaitable(groups)
    adescribe = awaitable(describe)
    adetails = awaitable(details)
    ainspect = awaitable(inspect)
    afind = awaitable(find)
    aproblems = awaitable(problems)
    apending = awaitable(pending)
    apeek = awaitable(peek)
    adelayed = awaitable(delayed)
    abackup = awaitable(backup, acall_in_executor)

    def _children(self) -> WeakValueDictionary[int, Child[Any]]:
        """Return the open Topic and Consumer objects by their handles."""
        children: WeakValueDictionary[int, Child[Any]]
        children = self.__dict__.setdefault("_open_children", WeakValueDictionary())
        return children


def _encode_id(id: str) -> tuple[bytes, int]:
    text = encode("id", id)
    return text, len(text)
