"""ByHandles: an EventBroker that looks up each topic and consumer only once (EB-18)."""

from typing import Any

import forms

from eventbroker import EventBroker

# operation => how many of its arguments name its Topic or Consumer
NAMES = dict.fromkeys(("publish", "send", "send_many"), 1)
NAMES |= dict.fromkeys(("join", "leave", "poll", "ack", "retry"), 3)


class ByHandles(EventBroker):
    """A broker that keeps its Topic and Consumer objects, through which `invoke` calls it."""


async def find(broker: EventBroker, topic: Any, *names: Any) -> Any:
    """Return the Topic, or with a group and a member the Consumer."""
    kept = broker.__dict__.setdefault("_kept", {}) if isinstance(broker, ByHandles) else {}
    key = repr((topic, *names))  # a wrong name may not be hashable
    if key in kept:
        return kept[key]
    if names:
        return kept.setdefault(
            key, await forms.invoke(await find(broker, topic), "consumer", *names)
        )
    return kept.setdefault(key, await forms.invoke(broker, "topic", topic))


async def invoke(broker: EventBroker, operation: str, *arguments: Any, **options: Any) -> Any:
    """Call a method of the broker, or for ByHandles the method of its Topic or Consumer."""
    count = NAMES.get(operation, 0) if isinstance(broker, ByHandles) else 0
    target = await find(broker, *arguments[:count]) if count else broker
    return await forms.invoke(target, operation, *arguments[count:], **options)
