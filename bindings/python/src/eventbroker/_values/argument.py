"""Checks the types of arguments and converts them for the library.

ctypes silently cuts integers to 64 bits and turns None into a null pointer, so
every argument is checked here first. Ranges and names are left to the library.

Errors read like the library's: "invalid argument: NAME: REASON". If a part of an
argument is wrong, NAME is "ARGUMENT: PART", for example
"invalid argument: members: id of member 2 is null".
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, timedelta
from itertools import islice
from typing import Any

from eventbroker._native.lazy import inspect

from .hint import find_hint

type Duration = float | timedelta
"""A number is in seconds."""
type Time = float | datetime
"""A number is in seconds since 1970. A datetime needs a time zone."""


INT32_MIN = -(2**31)
INT32_MAX = 2**31 - 1
INT64_MIN = -(2**63)
INT64_MAX = 2**63 - 1
UINT64_MAX = 2**64 - 1

MIN_SECONDS = 0.001
_MAX_SECONDS = 86_400
MAX_DELAY = 3650 * 86_400  # seconds
MAX_TIME = 253_402_300_799.999  # the end of the year 9999, in seconds since 1970

_MAX_ITEMS = 10_000_000  # of an iterable in a call that has no limit of its own
_READABLE_BITS = 128  # longer integers are not written out in messages


def check_int(name: str, value: int, low: int = INT64_MIN, high: int = INT64_MAX) -> int:
    """Return value as a plain int from low to high.

    Subclasses of int, such as IntEnum, are accepted, but not bool and not other
    types with an __index__ method.

    Raises:
        TypeError: value is not an int.
        ValueError: value is out of range.
    """
    if type(value) is not int:
        if type(value) is bool or not _is(value, int):
            raise wrong_type(name, value, "int")
        value = int.__index__(value)
    if not low <= value <= high:
        raise ValueError(_message(name, f"{_shorten(value)} is outside {low} through {high}"))
    return value


def check_bool(name: str, value: bool) -> int:
    """Return 1 for True and 0 for False.

    Raises:
        TypeError: value is not a bool.
        ValueError: value is None.
    """
    if type(value) is not bool:
        raise type_error(name, value, "bool")
    return int(value)


def check_function[F: Callable[..., object]](name: str, value: F) -> F:
    """Return value.

    Raises:
        TypeError: value is not callable, or is an async function or a generator function.
        ValueError: value is None.
    """
    check_handler(name, value)
    if is_async(value):
        raise TypeError(_message(name, "must not be an async function: it would not be awaited"))
    return value


def check_handler[F: Callable[..., object]](name: str, value: F) -> F:
    """Return value, which may be an async function.

    Raises:
        TypeError: value is not callable, or is a generator function.
        ValueError: value is None.
    """
    if not callable(value):
        raise type_error(name, value, "callable")
    if any(map(_is_generator, (value, type(value).__call__))):
        raise TypeError(_message(name, "must not be a generator function: its body would not run"))
    return value


def check_instance[T](name: str, value: T, kind: type[Any]) -> T:
    """Return value.

    Raises:
        TypeError: value is not an instance of kind.
        ValueError: value is None.
    """
    if not isinstance(value, kind):
        raise type_error(name, value, kind.__qualname__)
    return value


def check_iterable[T](name: str, value: Iterable[T]) -> Iterable[T]:
    """Return value, without iterating over it.

    Raises:
        TypeError: value is a string, a mapping or not iterable.
        ValueError: value is None.
    """
    if isinstance(value, (str, bytes, bytearray, memoryview, Mapping)) or not isinstance(
        value, Iterable
    ):
        raise type_error(name, value, "a list or another iterable")
    return value


def take_items[T](name: str, value: Iterable[T], limit: int) -> list[T]:
    """Return the items of value without checking their types.

    Raises like check_iterable(), and ValueError if there are more items than the limit.
    """
    if type(value) is list and len(value) <= limit:
        return value
    items = [*islice(check_iterable(name, value), limit + 1)]  # it may be endless
    if len(items) > limit:
        known = type(value) is list or type(value) is tuple
        size = len(value) if known else f"{len(items)} or more"  # type: ignore[arg-type]
        raise value_error(name, f"has {size} elements; at most {limit} are allowed")
    return items


def copy_items[T](name: str, value: Iterable[T]) -> tuple[T, ...]:
    """Do the same as take_items() for a list or tuple of any length, or another iterable."""
    return tuple(value if type(value) in (list, tuple) else take_items(name, value, _MAX_ITEMS))


def copy_bytes(name: str, value: bytes | bytearray | memoryview) -> bytes:
    """Return the content of value.

    Raises:
        TypeError: value is not bytes, bytearray or memoryview.
        ValueError: value is None.
    """
    if type(value) is bytes:
        return value
    if not _is(value, (bytes, bytearray, memoryview)):
        raise type_error(name, value, "bytes")
    return memoryview(value).tobytes()


def encode(name: str, value: str | bytes, binary: bool | None = None) -> bytes:
    """Return value in UTF-8, or the bytes of a value that is binary.

    binary is None if the value cannot be bytes with any option.

    Raises:
        TypeError: value is not a str, or not bytes if it is binary.
        ValueError: value is None or has a lone surrogate.
    """
    if binary:
        return copy_bytes(name, value)  # type: ignore[arg-type]
    try:
        return str.encode(value)  # type: ignore[arg-type]
    except UnicodeEncodeError as error:
        raise value_error(name, f"has a lone surrogate at index {error.start}") from None
    except TypeError:
        pass  # so that it does not become the context of our error
    raise type_error(name, value, "str" if binary is None else "str (bytes with binary=True)")


def encode_reason(reason: str) -> bytes:
    """Return the reason for a failure in UTF-8, with an escape sequence for a lone surrogate.

    Raises:
        TypeError: reason is not a str.
        ValueError: reason is None.
    """
    if not _is(reason, str):
        raise type_error("reason", reason, "str")
    return str.encode(reason, errors="backslashreplace")


def encode_path(name: str, value: str | os.PathLike[str]) -> bytes:
    """Return a path in UTF-8. Raises the same exceptions as encode()."""
    return encode(name, os.fspath(value) if isinstance(value, os.PathLike) else value)


def to_index(name: str, value: str, options: tuple[str, ...]) -> int:
    """Return the index of value in options.

    Raises:
        TypeError: value is not a str.
        ValueError: value is None or not one of the options.
    """
    chosen = encode(name, value).decode()
    if chosen not in options:
        raise value_error(name, f"{chosen[:64]!a} is none of {', '.join(options)}")
    return options.index(chosen)


def to_seconds(name: str, duration: Duration, wanted: str = "float or timedelta") -> float:
    """Return a duration in seconds, without checking its range.

    Raises:
        TypeError: duration is not an int, a float or a timedelta.
        ValueError: duration is None.
    """
    if _is_number(duration):
        return duration  # type: ignore[return-value]
    if not issubclass(type(duration), timedelta):
        raise type_error(name, duration, wanted)
    return duration.total_seconds()  # type: ignore[union-attr]


def to_timestamp(name: str, time: Time, wanted: str = "float or datetime") -> float:
    """Return a time in seconds since 1970, without checking its range.

    Raises:
        TypeError: time is not an int, a float or a datetime.
        ValueError: time is None, or a datetime without a time zone.
    """
    if _is_number(time):
        return time  # type: ignore[return-value]
    if not issubclass(type(time), datetime):
        raise type_error(name, time, wanted)
    if time.tzinfo is None or time.utcoffset() is None:  # type: ignore[union-attr]
        hint = (
            "add .astimezone() if it is local time, or .replace(tzinfo=timezone.utc) if it is UTC"
        )
        raise value_error(name, f"{time} has no time zone; {hint}")
    return time.timestamp()  # type: ignore[union-attr]


def unwrap_duration(value: Any) -> Any:
    """Return a timedelta in seconds, and any other value as it is, because a call will check it."""
    return value.total_seconds() if issubclass(type(value), timedelta) else value


def unwrap_time(name: str, value: Any) -> Any:
    """Do the same as unwrap_duration() for a datetime."""
    return to_timestamp(name, value) if issubclass(type(value), datetime) else value


def to_milliseconds(
    name: str, duration: Duration, low: float = MIN_SECONDS, high: float = _MAX_SECONDS
) -> int:
    """Return 0, or a duration from low through high seconds, in milliseconds, rounded.

    Only 0 becomes 0, because that means not to wait at all.

    Raises like to_seconds(), and ValueError if duration is NaN or out of range.
    """
    seconds = to_seconds(name, duration)
    return _round_seconds(name, seconds, low, high) or int(seconds > 0)


def _round_seconds(name: str, seconds: float, low: float, high: float) -> int:
    if seconds != 0 and not low <= seconds <= high:
        shown = _shorten(seconds) if isinstance(seconds, int) else float.__repr__(seconds)
        zero = ", and is not 0" if low else ""
        raise value_error(name, f"{shown} is outside {low} through {high} seconds{zero}")
    return round(float(seconds) * 1000)


def round_up(name: str, duration: Duration, high: float = MAX_DELAY) -> int:
    """Do the same as to_milliseconds(), but round up, so that nothing happens early."""
    seconds = to_seconds(name, duration)
    milliseconds = _round_seconds(name, seconds, 0, high)
    return milliseconds + (milliseconds / 1000 < seconds)


def encode_time(name: str, time: Time) -> int:
    """Return a time in milliseconds since 1970, rounded.

    Raises like to_timestamp(), and ValueError if time is NaN, before 1970 or after 9999.
    """
    return _round_seconds(name, to_timestamp(name, time), 0, MAX_TIME)


def check_timeout(timeout: Duration | None) -> float | None:
    """Return a time to wait in seconds as a plain float, or None, which means without limit.

    Raises the same exceptions as to_milliseconds().
    """
    if timeout is None:
        return None
    if type(timeout) is int and 0 <= timeout <= _MAX_SECONDS:  # the default of send, in less time
        return float(timeout)
    seconds = to_seconds("timeout", timeout)
    _round_seconds("timeout", seconds, 0, _MAX_SECONDS)
    return float(seconds)


def value_error(name: str, reason: str) -> ValueError:
    """Return the error for an argument with a wrong value."""
    return ValueError(_message(name, reason))


def type_error(name: str, value: object, wanted: str, hint: str = "") -> Exception:
    """Return the error for an argument of a wrong type: a ValueError for None, or a TypeError.

    The message ends with the hint. Without one, it ends with the usual hint for such a value.
    """
    if value is None:
        return value_error(name, "is null")
    return wrong_type(name, value, wanted, hint)


def wrong_type(name: str, value: object, wanted: str, hint: str = "") -> TypeError:
    """Do the same as type_error(), but return a TypeError for None, too."""
    reason = f"must be {wanted}, not {type(value).__qualname__}"
    hint = hint or find_hint(name, value, wanted)
    return TypeError(_message(name, f"{reason}; {hint}" if hint else reason))


def _is_number(value: object) -> bool:
    return type(value) is not bool and issubclass(type(value), (int, float))


def _is(value: object, kind: type | tuple[type, ...]) -> bool:
    """Like isinstance, but ignores __class__, which mocks set to another type."""
    return issubclass(type(value), kind)


def is_async(function: object) -> bool:
    """Return whether the function is an `async def`, or an object that is called like one."""
    return any(map(inspect.iscoroutinefunction, (function, type(function).__call__)))


def _is_generator(function: object) -> bool:
    return inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function)


def _message(name: str, reason: str) -> str:
    separator = " " if ":" in name else ": "
    return f"invalid argument: {name}{separator}{reason}"


def _shorten(value: int) -> str:
    """Return value in decimal, or its size if it is too long to read."""
    if value.bit_length() <= _READABLE_BITS:
        return str(value)
    return f"an integer of more than {_READABLE_BITS} bits"
