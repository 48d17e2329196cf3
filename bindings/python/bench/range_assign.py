"""Divides the partitions of 100 topics among the members of a group.

ci/suites/bench/experiment/assign.go starts this program, and describes its arguments, input and
output.
"""

import sys
from functools import partial
from importlib import import_module
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from load import now

from eventbroker.assign import Member, range_assign

if TYPE_CHECKING:
    from collections.abc import Callable

    Assigner = Callable[[], dict[str, Any]]  # returns the assignment of each member

TOPICS = [f"topic-{i}" for i in range(100)]


def ours(ids: list[str]) -> Assigner:
    """Prepares the arguments of range_assign."""
    members = [Member(member, TOPICS) for member in ids]
    return partial(range_assign, dict.fromkeys(TOPICS, len(ids)), members)


def kafka_python(ids: list[str]) -> Assigner:
    """Prepares the arguments of kafka-python's assignor, and checks that its result is ours."""
    assignor = import_module("kafka.coordinator.assignors.range").RangePartitionAssignor
    partitions = {topic: {*range(len(ids))} for topic in TOPICS}
    cluster = SimpleNamespace(partitions_for_topic=partitions.get)
    members = [
        SimpleNamespace(member_id=one, group_instance_id=None, metadata=assignor.metadata(TOPICS))
        for one in ids
    ]
    assign = partial(assignor.assign, cluster, members)
    if {member: dict(owned.assignment) for member, owned in assign().items()} != ours(ids)():
        raise SystemExit("kafka-python assigns other partitions")
    return assign


def main(library: str, members: int) -> None:
    """Answers the lines of the input."""
    prepare = {"ours": ours, "kafka-python": kafka_python}[library]
    assign = prepare([f"member-{i}" for i in range(members)])
    calls = complete = 0
    for line in sys.stdin:
        end = now() + int(line.split()[2])
        while True:
            calls += 1
            complete += len(assign()) == members
            if now() >= end:
                break
        print(calls, complete, 0, flush=True)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
