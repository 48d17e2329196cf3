"""The two forms in which the library returns partitions: an array, and a set of bits."""

from ctypes import c_int32

from eventbroker._native.constants import EVENT_MAX_PARTITIONS

Partitions = c_int32 * EVENT_MAX_PARTITIONS


def to_partitions(numbers: int) -> list[int]:
    """Return the partitions whose bits are set."""
    return [p for p in range(EVENT_MAX_PARTITIONS) if numbers >> p & 1]
