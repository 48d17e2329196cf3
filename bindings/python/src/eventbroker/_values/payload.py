"""Payload: whether the payloads of a broker are str or bytes.

BrokerRecord alone means BrokerRecord[str]. One variable serves all classes, so that the bound and
the default stand in one place.
"""

from typing import TypeVar

Payload = TypeVar("Payload", bound=str | bytes, default=str)
