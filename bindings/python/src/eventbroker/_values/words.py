"""Writes and reads word frames, the format of structured values in eventbroker.h."""

from __future__ import annotations

from contextlib import suppress
from struct import error as struct_error
from struct import pack, unpack_from
from typing import TYPE_CHECKING

from .argument import INT32_MAX, INT32_MIN, check_int, copy_bytes, encode

if TYPE_CHECKING:
    from collections.abc import Sequence

_WORD = 8
_NULL = -1


class _Encodings(dict[str, bytes]):
    """Maps a string to its words. The members of a group mostly name the same topics."""

    def __missing__(self, value: str) -> bytes:
        data = value.encode()
        words = self[value] = pack("<q", len(data)) + data + bytes(-len(data) % _WORD)
        return words


class WordWriter:
    """Writes the parts of an argument into a frame and checks their types.

    Errors name the argument and the part.
    """

    def __init__(self, argument: str) -> None:
        """Begin an empty frame for the argument with this name."""
        self._argument = argument
        self._parts: list[bytes] = []
        self._encodings = _Encodings()  # never larger than the frame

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

    def texts(self, part: str, values: Sequence[str], owner: str = "") -> None:
        """Write a list of strings. In an error, owner follows the part and the index."""
        self.count(len(values))
        if {*map(type, values)} == {str}:  # other types may define equality
            with suppress(UnicodeEncodeError):  # the loop names the wrong string
                self._parts.append(b"".join(map(self._encodings.__getitem__, values)))
                return
        for i, value in enumerate(values):
            self.text(f"{part}[{i}]{owner}", value)

    def try_pair(self, text: str, values: Sequence[int]) -> bool:
        """Do the same as text and int32s if all values are exactly right, or return False.

        That takes less time, because only an error needs the names of the parts.
        """
        if type(text) is not str or {*map(type, values)} != {int}:
            return False
        count = len(values)
        try:
            numbers = pack(f"<q{count}i{count % 2 * 4}x", count, *values)
            self._parts.append(self._encodings[text] + numbers)
        except struct_error, UnicodeEncodeError:
            return False
        return True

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
        number: int = unpack_from("<q", self._frame, self._at)[0]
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

    def int32s_by_text(self) -> dict[str, list[int]]:
        """Read a list of pairs of a string and integers of 32 bits.

        It does the same as text and int32s in less time, because it calls no method.
        """
        count = self.number()
        frame = self._frame
        halves = memoryview(frame).cast("i")  # of little-endian words; a length fits the first
        at = self._at // 4
        found = {}
        for _ in range(count):
            start, length = 4 * at + _WORD, halves[at]
            text = frame[start : start + length].decode()
            at += 4 + (length + 7) // _WORD * 2  # two lengths, and the padded string between them
            length = halves[at - 2]
            found[text] = halves[at : at + length].tolist()
            at += length + length % 2
        self._at = 4 * at
        return found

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
