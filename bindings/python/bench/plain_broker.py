"""Has publish, poll and ack as the contract specifies them, behind one lock."""

import re
import threading
from collections import deque
from typing import NamedTuple

from load import CAPACITY

MAX_PAYLOAD = 1024
MAX_RECORDS = 64

is_name = re.compile(r"[A-Za-z0-9_-]{1,64}").fullmatch


class Record(NamedTuple):
    """A result of poll."""

    topic: str
    partition: int
    offset: int
    payload: str


class _Group:
    def __init__(self, members: list[str], partitions: int) -> None:
        self.owners = [members[p % len(members)] for p in range(partitions)]
        self.committed = [0] * partitions
        self.in_flight = [False] * partitions


class _Topic:
    def __init__(self, groups: dict[str, _Group], partitions: int) -> None:
        self.logs: list[deque[str]] = [deque() for _ in range(partitions)]
        self.first = [0] * partitions  # the offset of each log's first payload
        self.groups = groups


class PlainBroker:
    """A broker in plain Python."""

    def __init__(self, topic: str, group: str, members: list[str], partitions: int) -> None:
        """Creates a topic, and a group with these sorted members."""
        self._lock = threading.Lock()
        self._topics = {topic: _Topic({group: _Group(members, partitions)}, partitions)}

    def publish(self, topic: str, partition: int, payload: str) -> int:
        """Returns the offset, or -1 if the partition is full."""
        if len(payload.encode()) > MAX_PAYLOAD:
            raise ValueError
        with self._lock:
            t = self._find(topic, partition)
            log = t.logs[partition]
            if len(log) == CAPACITY:
                return -1
            log.append(payload)
            return t.first[partition] + len(log) - 1

    def poll(self, topic: str, group: str, member: str, max_records: int) -> list[Record]:
        """Takes at most one record from each partition of the member."""
        if not (is_name(group) and is_name(member) and 1 <= max_records <= MAX_RECORDS):
            raise ValueError
        with self._lock:
            t = self._find(topic)
            g = t.groups.get(group)
            if g is None:
                return []
            records = []
            for p, log in enumerate(t.logs):
                index = g.committed[p] - t.first[p]
                if g.owners[p] == member and not g.in_flight[p] and index < len(log):
                    g.in_flight[p] = True
                    records.append(Record(topic, p, g.committed[p], log[index]))
                    if len(records) == max_records:
                        break
            return records

    def ack(self, topic: str, group: str, member: str, partition: int, offset: int) -> bool:
        """Ends a delivery, and removes the record if all groups are past it."""
        if not (is_name(group) and is_name(member) and offset >= 0):
            raise ValueError
        with self._lock:
            t = self._find(topic, partition)
            g = t.groups.get(group)
            if g is None or g.owners[partition] != member:
                return False
            if not g.in_flight[partition] or g.committed[partition] != offset:
                return False
            g.in_flight[partition] = False
            g.committed[partition] += 1
            if all(other.committed[partition] > offset for other in t.groups.values()):
                t.logs[partition].popleft()
                t.first[partition] += 1
            return True

    def _find(self, topic: str, partition: int = 0) -> _Topic:
        found = self._topics.get(topic)
        if found is None or not 0 <= partition < len(found.logs):
            raise ValueError
        return found
