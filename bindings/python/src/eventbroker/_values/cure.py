"""Says what to do about an argument of a wrong type."""

from __future__ import annotations

from eventbroker._native.lazy import is_time_type

_BYTES = (bytes, bytearray, memoryview)
_TEXTS = ("key", "id", "headers")  # arguments that programs often have as a number or a UUID


def find_cure(name: str, kind: type, wanted: str) -> str:
    """Return the advice for a value of this kind, or "" if there is none.

    name and wanted are the arguments of type_error.
    """
    if wanted.startswith(("str", "bytes")):
        return _cure_text(name, kind, wanted)
    if wanted == "float or timedelta" and is_time_type(kind, "date"):
        return "pass a time as not_before" if name == "delay" else "subtract datetime.now() from it"
    if wanted.endswith("float or datetime"):
        return _cure_time(name, kind)
    if issubclass(kind, str):
        return {
            "int": "convert it with int()",
            "float or timedelta": "convert it with float()",
            "a list or another iterable": "" if name == "headers" else "put it into a list",
        }.get(wanted, "")
    return ""


def _cure_text(name: str, kind: type, wanted: str) -> str:
    is_binary = wanted.startswith("bytes")
    then = ", and then with encode()" if is_binary else ""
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


def _cure_time(name: str, kind: type) -> str:
    if is_time_type(kind, "timedelta"):
        if name == "not_before":
            return "pass a duration as delay"
        return "subtract it from datetime.now()" if name == "start" else "add it to a datetime"
    if is_time_type(kind, "date"):
        return "add a time of day with datetime.combine()"
    return "convert it with datetime.fromisoformat()" if issubclass(kind, str) else ""
