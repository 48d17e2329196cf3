"""Payload: whether the payloads of a broker are str or bytes.

BrokerRecord alone means BrokerRecord[str]. One variable serves all classes, so that the bound and
the default stand in one place.
"""

from typing import Generic, NamedTuple, TypeVar

__all__ = ["Generic", "NamedTuple", "Payload"]  # the generated results.py imports all three

Payload = TypeVar("Payload", bound=str | bytes, default=str)
