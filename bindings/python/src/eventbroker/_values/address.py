"""The arguments of EventBroker.at."""

from __future__ import annotations

import os
from ctypes import sizeof
from typing import TypeAlias, TypedDict

from eventbroker._native import structs

from .argument import Duration, encode_path, to_milliseconds, value_error
from .file import FilePath, Sync, encode_file_path, encode_number, encode_switch, encode_sync

OptionalPath: TypeAlias = str | os.PathLike[str] | None


class AtOptions(TypedDict, total=False):
    """The options of EventBroker.at, except binary."""

    capacity: int | None
    max_payload: int | None
    max_bytes: int | None
    sync: Sync
    timeout: Duration
    lease: Duration
    credentials: OptionalPath
    ca: OptionalPath
    certificate: OptionalPath
    key: OptionalPath


def encode_address(address: FilePath) -> bytes:
    """Return an address for the library. A PathLike is a file, even if it is named "memory:"."""
    data = encode_file_path(address, "address")
    if isinstance(address, os.PathLike):
        return os.path.join(b".", data)  # noqa: PTH118 - it leaves an absolute path as it is
    return data


def encode_at_options(
    kept: tuple[int | None, int | None, bool | None, int | None],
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
