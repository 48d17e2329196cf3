"""The arguments of EventBroker.at."""

from __future__ import annotations

import os
from ctypes import sizeof
from typing import TYPE_CHECKING, Any, TypedDict

from eventbroker._native import structs
from eventbroker._native.constants import CONNECTED
from eventbroker._values.argument import (
    Duration,
    check_bool,
    encode_path,
    to_milliseconds,
    value_error,
)
from eventbroker._values.file import Sync, encode_number, encode_switch, encode_sync

if TYPE_CHECKING:
    from collections.abc import Callable

    from eventbroker._calls.broker import Broker

type OptionalPath = str | os.PathLike[str] | None

_AS_STR = "pass the address as a str"


class AtOptions(TypedDict, total=False):
    """The options of EventBroker.at, except binary."""

    capacity: int | None
    max_payload: int | None
    max_bytes: int | None
    create: bool
    sync: Sync
    timeout: Duration
    lease: Duration
    credentials: OptionalPath
    ca: OptionalPath
    certificate: OptionalPath
    key: OptionalPath


def open_path_like[B: Broker[Any]](at: Callable[[], B]) -> B:
    """Return at() for an address that was given as a PathLike, which never stands for memory.

    The library reads its text like every address, so that it refuses the same typos.
    """
    try:
        broker = at()
    except ValueError as error:
        if "put ./ before it" not in str(error):  # a Path would undo this hint
            raise
        raise ValueError(f"{error}\nA Path drops ./ and shortens //, so {_AS_STR}.") from None
    if broker._handle < CONNECTED:
        broker.close()
        raise value_error("address", f"a PathLike cannot name a broker in memory; {_AS_STR}")
    return broker


def encode_at_options(
    kept: tuple[int | None, int | None, bool | None, int | None],
    create: bool,
    sync: Sync,
    timeout: Duration,
    lease: Duration,
    **paths: OptionalPath,
) -> structs.AtOptions:
    """Return the options for the library, where 0 means that an option is not set."""
    capacity, max_payload, binary, max_bytes = kept
    options = structs.AtOptions(
        size=sizeof(structs.AtOptions),
        capacity_per_partition=encode_number("capacity", capacity),
        max_payload=encode_number("max_payload", max_payload),
        binary=encode_switch("binary", binary),
        max_bytes=encode_number("max_bytes", max_bytes),
        sync=encode_sync(sync),
        timeout=to_milliseconds("timeout", timeout),
        lease=to_milliseconds("lease", lease, 2, 3600),
        no_create=not check_bool("create", create),
    )
    numbers = {"capacity": capacity, "timeout": options.timeout, "lease": options.lease}
    for name, number in numbers.items():
        if number == 0:  # the library would take the default
            raise value_error(name, "must be more than 0")
    for name, path in paths.items():
        data = b"" if path is None else encode_path(name, path)
        setattr(options, name, data)
        setattr(options, f"{name}_len", len(data))
    return options
