"""The package has the same statuses, limits and structures as cabi/eventbroker.h."""

from __future__ import annotations

import re
from ctypes import Structure, c_char_p, c_int64, c_uint64, c_void_p
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from eventbroker import (
    DELAYED,
    ClosedError,
    DamagedError,
    DiskFullError,
    ForkedError,
    FullError,
    InUseError,
    StorageError,
    TimedOutError,
    UnknownOutcomeError,
    UnreachableError,
)
from eventbroker._calls import broker as _broker
from eventbroker._calls import buffer as _buffer
from eventbroker._calls import wait as _wait
from eventbroker._native import ffi
from eventbroker._native import log as _log
from eventbroker._pubsub import handlers as _handlers
from eventbroker._pubsub import pubsub as _pubsub
from eventbroker._pubsub import receiver as _receiver
from eventbroker._service import base_service as _base_service
from eventbroker._service import member as _member
from eventbroker._values import argument as _argument
from eventbroker._values import batch as _batch

if TYPE_CHECKING:
    from struct import Struct

HEADER = (Path(__file__).resolve().parents[3] / "cabi" / "eventbroker.h").read_text("utf-8")
TYPES = {
    "int64_t": c_int64,
    "uint64_t": c_uint64,
    "char *": c_char_p,
    "eb_log *": c_void_p,
}


def value(name: str) -> int:
    [found] = re.findall(rf"(?:#define {name} +|\b{name} = )(-?\d+)", HEADER)
    return int(found)


def test_statuses() -> None:
    for name in (
        "BUFFER_TOO_SMALL",
        "CLOSED",
        "TIMED_OUT",
        "DAMAGED",
        "DISK_FULL",
        "STORAGE",
        "FULL",
        "OFF",
    ):
        assert value(f"EB_{name}") == getattr(ffi, name)
    assert {
        value("EB_INVALID_ARGUMENT"): ValueError,
        value("EB_CLOSED"): ClosedError,
        value("EB_FORKED"): ForkedError,
        value("EB_TIMED_OUT"): TimedOutError,
        value("EB_IN_USE"): InUseError,
        value("EB_DAMAGED"): DamagedError,
        value("EB_DISK_FULL"): DiskFullError,
        value("EB_UNREACHABLE"): UnreachableError,
        value("EB_UNKNOWN_OUTCOME"): UnknownOutcomeError,
        value("EB_STORAGE"): StorageError,
        value("EB_FULL"): FullError,
    } == ffi._EXCEPTIONS
    causes = {int(n): name.lower() for name, n in re.findall(r"EB_CAUSE_(\w+) = (\d+)", HEADER)}
    assert causes == {0: UnreachableError().cause, **ffi._CAUSES}


def test_version_and_limits() -> None:
    assert (value("EB_ABI_MAJOR"), value("EB_ABI_MINOR")) == ffi._ABI
    assert value("EB_EVENT_MAX_PARTITIONS") == 64
    assert value("EB_EVENT_MAX_BATCH") == _batch.MAX_BATCH
    assert value("EB_EVENT_MAX_RECORDS") == _buffer.MAX_RECORDS
    assert value("EB_EVENT_DEFAULT_PAYLOAD") == _broker.DEFAULT_PAYLOAD
    assert value("EB_EVENT_MAX_PAYLOAD") == _broker.MAX_PAYLOAD
    assert value("EB_EVENT_DELAYED") == DELAYED
    assert value("EB_PUBSUB_DEFAULT_PAYLOAD") == _broker.DEFAULT_PAYLOAD
    assert value("EB_PUBSUB_MAX_PAYLOAD") == _broker.MAX_PAYLOAD
    assert value("EB_PUBSUB_NO_LIMIT") == _pubsub._NO_LIMIT
    assert value("EB_PUBSUB_MAX_TIMEOUT") == _argument._MAX_SECONDS * 1000
    assert value("EB_PUBSUB_MAX_IDENTIFIER") == _receiver.MAX_TOPIC


def test_choices() -> None:
    for choices in (_pubsub._DISPATCHERS, _pubsub._POLICIES):
        assert [value(f"EB_PUBSUB_{name.upper()}") for name in choices] == [*range(len(choices))]
    assert [value(f"EB_EVENT_BY_{name.upper()}") for name in ("partition", "key")] == [0, 1]
    outcomes = (_handlers.CONFIRMED, _handlers.FAILED, _handlers.FILTERED)
    names = ("CONFIRMED", "FAILED", "FILTERED")
    assert tuple(value(f"EB_PUBSUB_{name}") for name in names) == outcomes


def test_the_numbers_of_services() -> None:
    others = ["TYPE_CHECKING", "CALLBACK_THREAD", "_NO_RECORD", "ORDERS"]
    others += [*dir(ffi), *dir(_batch), *dir(_buffer), *dir(_wait)]
    for module in (_member, _base_service):
        for name in filter(str.isupper, vars(module)):
            if name not in others:
                assert value(f"EB_EVENT_{name}") == getattr(module, name)
    assert value("EB_EVENT_AGAIN") == _wait.AGAIN
    assert [value(f"EB_EVENT_{name.upper()}") for name in _batch.OUTCOMES] == [*range(6)]
    assert value("EB_LOG_SIZE") == _log.Entry.text.size


def members_of(name: str) -> list[tuple[str, str]]:
    [members] = re.findall(rf"struct {name} {{(.*?)}}", HEADER, re.DOTALL)
    code = re.sub(r"/\*.*?\*/", "", members, flags=re.DOTALL).replace("const ", "")
    return re.findall(r"(\w+\s+\*?)(\w+);", code)


OPTIONS = [
    ("eb_event_options", ffi.Options),
    ("eb_message_options", ffi.Options),
    ("eb_connect_options", ffi.ConnectOptions),
    ("eb_file_options", ffi.FileOptions),
    ("eb_event_rules", ffi.Rules),
    ("eb_event_service_options", ffi.ServiceOptions),
    ("eb_pubsub_options", ffi.PubSubOptions),
    ("eb_pubsub_subscription", ffi.PubSubSubscription),
]


@pytest.mark.parametrize(("name", "structure"), OPTIONS)
def test_options(name: str, structure: type[Structure]) -> None:
    declared = [(member, TYPES[kind.strip()]) for kind, member in members_of(name)]
    assert declared == list(structure._fields_)


RECORDS = [
    ("eb_event_record", _buffer.RECORD),
    ("eb_event_consumer_record", _buffer.CONSUMER_RECORD),
    ("eb_message_header", _buffer.RECORD),
    ("eb_pubsub_dead_letter", _buffer.DEAD_LETTER),
    ("eb_pubsub_subscription_status", _buffer.STATUS),
    ("eb_pubsub_delivery", _receiver.DELIVERY),
]


@pytest.mark.parametrize(("name", "record"), RECORDS)
def test_headers_of_records(name: str, record: Struct) -> None:
    codes = {"int64_t": "q", "int32_t": "i", "uint64_t": "Q"}
    assert "<" + "".join(codes[kind.strip()] for kind, _ in members_of(name)) == record.format
