"""ResultReader: reads the frames that grow, for the generated readers in results.py."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from eventbroker._native.constants import ORDER_NAMES

from .consumer_record import ConsumerRecord
from .words import WordReader

if TYPE_CHECKING:
    from collections.abc import Callable

    from .rules import Order


class ResultReader(WordReader):
    """Reads a frame that may have fewer or more fields than this version knows."""

    def __init__(self, frame: bytes, binary: bool = False) -> None:
        """Begin at the first 8-byte word. binary says whether record payloads are bytes."""
        super().__init__(frame)
        self._binary = binary

    def number(self) -> int:
        """Read an integer. After the end it is 0, so every missing field is empty."""
        return 0 if self.is_at_end() else super().number()

    def frame(self) -> ResultReader:
        """Return a reader for an inner frame, and skip all of that frame."""
        return ResultReader(self.octets(), self._binary)

    def results[T](self, read: Callable[[ResultReader], T]) -> list[T]:
        """Read a list of inner frames."""
        return [read(self.frame()) for _ in range(self.number())]

    def order(self) -> Order:
        """Read the order of a group."""
        return ORDER_NAMES[self.number()]  # type: ignore[return-value]  # a group has an order

    def record(self) -> ConsumerRecord[Any]:
        """Read the frame "consumer_record"."""
        frame = self.frame()
        position = frame.text(), frame.number(), frame.number()
        payload = frame.octets() if self._binary else frame.text()
        attributes = frame.octets()
        record = ConsumerRecord(*position, payload, attempt=frame.number(), delivery=frame.number())
        if attributes:
            vars(record)["_attributes"] = attributes
        return record
