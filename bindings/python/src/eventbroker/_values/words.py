"""Writes and reads word frames, the format of structured values in eventbroker.h."""

from __future__ import annotations

from struct import pack, unpack_from
from typing import TYPE_CHECKING

from .argument import INT32_MAX, INT32_MIN, check_int, copy_bytes, encode

if TYPE_CHECKING:
    from collections.abc import Sequence

_WORD = 8
_NULL = -1


class WordWriter:
    """Writes the parts of an argument into a frame and checks their types.

    Errors name the argument and the part.
    """

    def __init__(self, argument: str) -> None:
        """Begin an empty frame for the argument with this name."""
        self._argument = argument
        self._parts: list[bytes] = []

    def frame(self) -> bytes:
        """Return the frame."""
        return b"".join(self._parts)

    def count(self, count: int) -> None:
        """Write the number of elements that follow."""
        self._parts.append(pack("<q", count))

    def number(self, part: str, value: int) -> None:
        """Write an integer. The library checks its range."""
        self.count(check_int(self.name(part), value))

    def int32s(self, part: str, values: Sequence[int]) -> None:
        """Write integers of 32 bits."""
        checked = [
            value
            if type(value) is int and INT32_MIN <= value <= INT32_MAX
            else check_int(self.name(f"{part}[{i}]"), value, INT32_MIN, INT32_MAX)
            for i, value in enumerate(values)
        ]
        self.count(len(checked))
        self._padded(pack(f"<{len(checked)}i", *checked))

    def text(self, part: str, value: str) -> None:
        """Write a string in UTF-8."""
        self.octets(encode(self.name(part), value))

    def texts(self, part: str, values: Sequence[str]) -> None:
        """Write a list of strings."""
        self.count(len(values))
        for i, value in enumerate(values):
            self.text(f"{part}[{i}]", value)

    def optional_text(self, part: str, value: str | None) -> None:
        """Write a string in UTF-8, or null."""
        if value is None:
            self.count(_NULL)
        else:
            self.text(part, value)

    def optional_octets(self, part: str, value: bytes | None) -> None:
        """Write bytes, or null."""
        if value is None:
            self.count(_NULL)
        else:
            self.octets(copy_bytes(self.name(part), value))

    def name(self, part: str) -> str:
        """Return the name of a part in errors."""
        return f"{self._argument}: {part}"

    def octets(self, data: bytes) -> None:
        """Write bytes."""
        self.count(len(data))
        self._padded(data)

    def _padded(self, data: bytes) -> None:
        self._parts.append(data)
        self._parts.append(bytes(-len(data) % _WORD))


class WordReader:
    """Reads a frame from the library, from the beginning."""

    def __init__(self, frame: bytes) -> None:
        """Begin at the first word."""
        self._frame = frame
        self._at = 0

    def is_at_end(self) -> bool:
        """Return whether the whole frame was read."""
        return self._at >= len(self._frame)

    def number(self) -> int:
        """Read an integer, which may be the number of elements that follow."""
        number: int
        (number,) = unpack_from("<q", self._frame, self._at)
        self._at += _WORD
        return number

    def int32s(self) -> tuple[int, ...]:
        """Read integers of 32 bits."""
        count = self.number()
        values = unpack_from(f"<{count}i", self._frame, self._at)
        self._skip(4 * count)
        return values

    def text(self) -> str:
        """Read a string."""
        return self.octets().decode()

    def octets(self) -> bytes:
        """Read bytes."""
        return self._string(self.number())

    def texts(self) -> tuple[str, ...]:
        """Read a list of strings."""
        return tuple(self.text() for _ in range(self.number()))

    def optional_text(self) -> str | None:
        """Read a string, or None for null."""
        data = self.optional_octets()
        return None if data is None else data.decode()

    def optional_octets(self) -> bytes | None:
        """Read bytes, or None for null."""
        length = self.number()
        return None if length == _NULL else self._string(length)

    def _string(self, length: int) -> bytes:
        start = self._at
        self._skip(length)
        return self._frame[start : start + length]

    def _skip(self, length: int) -> None:
        self._at += length + -length % _WORD
