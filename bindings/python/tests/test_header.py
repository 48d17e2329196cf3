"""What the package assumes about cabi/eventbroker.h, beyond what cabi/generate copies from it."""

from ctypes import sizeof
from typing import Any, get_args

import pytest

import eventbroker
from eventbroker._event import encoded_record
from eventbroker._native import constants, ffi, structs
from eventbroker._pubsub.pubsub import Dispatcher, Policy
from eventbroker._values.argument import _MAX_SECONDS
from eventbroker._values.rules import Order


def test_each_exception_has_the_status_with_its_name() -> None:
    for name in eventbroker.__all__:
        if name.endswith("Error"):
            words = "".join(f"_{c}" if c.isupper() else c for c in name.removesuffix("Error"))
            status = getattr(constants, words.lstrip("_").upper())
            assert type(ffi.error_of(status)) is getattr(eventbroker, name)


def test_the_types_of_choices_have_all_names() -> None:
    assert get_args(Order.__value__) == constants.ORDER_NAMES[1:]
    assert get_args(Dispatcher.__value__) == constants.DISPATCHER_NAMES
    assert get_args(Policy.__value__) == constants.POLICY_NAMES


def test_the_brokers_can_share_code() -> None:
    assert structs.MESSAGE_HEADER_LAYOUT.format == structs.EVENT_RECORD_LAYOUT.format
    assert constants.PUBSUB_MAX_TIMEOUT == _MAX_SECONDS * 1000


@pytest.mark.parametrize(
    ("layout", "struct"),
    [
        (encoded_record.HEADER_LAYOUT, structs.EventHeader),
        (encoded_record.OPTIONS_LAYOUT, structs.EventSendOptions),
        (encoded_record.RECORD_LAYOUT, structs.EventProducerRecord),
    ],
)
def test_the_packed_structs_have_the_layouts_of_the_header(layout: Any, struct: Any) -> None:
    values = tuple(range(1, len(struct._fields_) + 1))
    assert layout.size == sizeof(struct)
    assert layout.unpack(struct(*values)) == values
