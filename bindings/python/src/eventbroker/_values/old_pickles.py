"""Loads the pickles that releases up to 0.6.0 have written. Only pickle uses these names."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple, Self

from .record import DeadLetter


class PickledAsTuple:
    """A base of a Result that was a named tuple. Its pickles pass the first fields to __new__."""

    if TYPE_CHECKING:
        _names: tuple[str, ...]
    else:  # otherwise type checkers would accept these items in a call of the class

        def __new__(cls, /, *items: Any, **_: Any) -> Self:
            result = object.__new__(cls)
            if items:
                vars(result).update(zip(cls._names, items, strict=False))
            return result


class Letter:
    """The name of a PubSub's dead letter in a pickle. It loads as a DeadLetter without a topic."""

    def __new__(cls, *fields: Any) -> Any:
        return DeadLetter("", *fields)


class GroupDetails(NamedTuple):
    """A group of a pickled TopicDetails. A GroupStatus has the same fields, and more."""

    name: str
    order: str
    in_flight: int
    retrying: int
    held_back: int


class TopicDetails(NamedTuple):
    """A pickled result of details. It is no TopicStatus, whose other fields would be invented."""

    delayed: int
    next_due: float | None
    groups: list[GroupDetails]


GroupDetails.__module__ = TopicDetails.__module__ = "eventbroker"  # as in their pickles


def load_producer_record(record: object, state: dict[str, Any]) -> None:
    """Restore a ProducerRecord, whose options may have replace, with or without latest.

    replace becomes latest, which also sends the record if the earlier one is published.
    """
    vars(record).update(state)
    if options := state.get("_options"):
        vars(record)["_options"] = (*options[:3], options[-1])
