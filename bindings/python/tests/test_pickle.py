"""What a release has pickled still loads. write_pickles.py has written the files in testdata."""

import pickle
import pkgutil
import re
import traceback
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

import eventbroker

if TYPE_CHECKING:
    import subprocess
    from collections.abc import Callable

TESTDATA = Path(__file__).with_name("testdata")
RELEASES = [
    "cb97c13",
    "377815b",
    "a94940af",
    "b75652c3",
    "d0a62878",
    "de0ffbc8",
    "87d3b2d4",
    "a5c96e73",
]

# DeadLetter has more fields than in this release.
LONGER_REPRS = {("cb97c13", "eventbroker.DeadLetter"), ("cb97c13", "eventbroker.Letter")}
GROWN = {
    f"eventbroker.{name}"
    for name in ("GroupRecordStatus", "GroupStatus", "PendingRecord", "RecordStatus", "TopicStatus")
}


@pytest.mark.parametrize("release", RELEASES)
def test_values_of_a_release_load(release: str) -> None:
    samples = pickle.loads((TESTDATA / f"{release}.pickle").read_bytes())
    assert samples
    for name, shown, attributes, data in samples:
        value = pickle.loads(data)
        if "replace" in attributes:  # that option of ProducerRecord loads as latest
            attributes.setdefault("latest", attributes.pop("replace"))
            shown = re.sub(r"replace=(?:'replace', latest=)?", "latest=", shown)  # noqa: PLW2901
        kind = type(value)
        if attributes.get("duplicate") == "True":  # its class is private
            [kind] = kind.__bases__
        current = name.replace(".Letter", ".DeadLetter")
        shown = re.sub("^Letter", "DeadLetter", shown)  # noqa: PLW2901
        assert kind is pkgutil.resolve_name(current)
        assert f"{kind.__module__}.{kind.__qualname__}" == current
        assert {field: repr(getattr(value, field)) for field in attributes} == attributes
        if name in GROWN:  # the fields that the release lacked have their defaults
            assert repr(value).startswith(shown.removesuffix(")"))
        else:
            assert repr(value) == shown or (release, name) in LONGER_REPRS


def test_a_value_loads_before_the_package_is_imported(
    run_python: Callable[..., subprocess.CompletedProcess[str]],
) -> None:
    value = eventbroker.Position(1, 2)
    done = run_python(f"import pickle; print(pickle.loads({pickle.dumps(value)!r}))")
    assert (done.stdout, done.stderr) == (f"{value}\n", "")


def test_a_traceback_shows_the_public_name() -> None:
    with eventbroker.EventBroker(1) as broker:
        pass
    with pytest.raises(eventbroker.ClosedError) as raised:
        broker.topics()
    shown = traceback.format_exception_only(raised.value)
    assert shown == ["eventbroker.ClosedError: broker is closed\n"]
