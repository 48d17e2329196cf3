"""Says what to do about an argument of a wrong type."""

from __future__ import annotations

from datetime import date, timedelta
from os import PathLike

_BYTES = (bytes, bytearray, memoryview)
_TEXTS = ("key", "id", "headers")  # arguments that programs often have as a number or a UUID
_TIMEDELTA = "pass a timedelta, such as timedelta(hours=1)"


def find_hint(name: str, value: object, wanted: str) -> str:
    """Return the advice for this value, or "" if none applies. The arguments are type_error's."""
    kind = type(value)
    if issubclass(kind, BaseException) and name in ("rest", "reason") and "str" in wanted:
        return "pass str(exc)"
    if wanted.startswith(("str", "bytes")):
        return _hint_for_text(name, kind, wanted)
    if wanted == "int":
        return _hint_for_int(name, value)
    if "timedelta" in wanted:
        return _hint_for_duration(name, value)
    if wanted.endswith("float or datetime"):
        return _hint_for_time(name, kind)
    is_single = issubclass(kind, str) and wanted == "a list or another iterable"
    return "put it into a list" if is_single and name != "headers" else ""


def _hint_for_int(name: str, value: object) -> str:
    if _is_text_of(int, value):
        return "convert it with int()"
    if name == "partition_count" and issubclass(type(value), (str, list, tuple, set)):
        return "pass the names of groups as groups=[...]"
    if name == "capacity_per_partition" and issubclass(type(value), (str, PathLike)):
        return "pass an address to EventBroker.at"
    return ""


def _hint_for_duration(name: str, value: object) -> str:
    if issubclass(type(value), date):
        hints = {"delay": "pass a time as not_before", "seconds": _TIMEDELTA}
        return hints.get(name, "subtract datetime.now() from it")
    if _is_text_of(float, value):
        return "convert it with float()"
    return _TIMEDELTA if issubclass(type(value), str) else ""


def _is_text_of(number: type[float], value: object) -> bool:
    if not issubclass(type(value), str):
        return False
    try:
        number(str.__str__(value))
    except ValueError:
        return False
    return True


def _hint_for_text(name: str, kind: type, wanted: str) -> str:
    is_binary = wanted.startswith("bytes")
    then = ", and then with encode()" if is_binary else ""
    if name == "bytes" and issubclass(kind, str):  # a message of Kafka is never text
        return "convert hexadecimal text with bytes.fromhex()"
    if issubclass(kind, str if is_binary else _BYTES):
        return f"convert it with {'encode' if is_binary else 'decode'}()"
    if "payload" in name and issubclass(kind, (dict, list)):
        return f"convert it with json.dumps(){then}"
    is_of_record = name == "id" or wanted != "str"  # the path of a TLS key is also named key
    if is_of_record and name.partition(":")[0] in _TEXTS and _is_identifier(kind):
        return f"convert it with str(){then}"
    return ""


def _is_identifier(kind: type) -> bool:
    return issubclass(kind, int) or kind.__name__ == "UUID"  # importing uuid takes long


def _hint_for_time(name: str, kind: type) -> str:
    if issubclass(kind, timedelta):
        if name == "not_before":
            return "pass a duration as delay"
        return (
            "subtract it from datetime.now(timezone.utc)"
            if name == "start"
            else "add it to a datetime"
        )
    if issubclass(kind, date):
        return "add a time of day with datetime.combine()"
    return "convert it with datetime.fromisoformat()" if issubclass(kind, str) else ""
