"""Begins the calls of a plan without awaiting them, beside a service that is paused once.

Standard input has the plans, and standard output gets their reports; see asyncio_test.go.
"""

from __future__ import annotations

import asyncio
import json
import sys
from typing import Any

from eventbroker import EventBroker, HeldRecord, ProducerRecord, Topic

LONG_TIMEOUT = 600  # seconds


def connect(plan: dict[str, Any]) -> EventBroker:
    """Return a broker in the home that the plan names."""
    if plan["Home"] == "memory":
        return EventBroker(plan["Capacity"])
    return EventBroker.at(
        plan["Address"],
        capacity=plan["Capacity"],
        sync=plan["Sync"],
        timeout=LONG_TIMEOUT,
        lease=LONG_TIMEOUT,
    )


async def make(broker: EventBroker, topic: Topic, call: dict[str, Any]) -> dict[str, Any]:
    """Make a call of the plan, and return its result."""
    if call["Cancels"]:
        return {"IsCancelled": await broker.acancel(topic.name, call["ID"])}
    key, payloads = call["Key"], call["Payloads"]
    if len(payloads) > 1:
        batch = [ProducerRecord(payload, key=key) for payload in payloads]
        sent, *_ = await broker.asend_many(topic.name, batch, timeout=LONG_TIMEOUT)
    elif call["ID"]:
        sent = await broker.asend(
            topic.name, payloads[0], key=key, id=call["ID"], delay=86400, latest=call["Replaces"]
        )
    elif call["UsesHandle"]:
        sent = await topic.asend(payloads[0], key=key, timeout=LONG_TIMEOUT)
    else:
        sent = await broker.asend(topic.name, payloads[0], key=key, timeout=LONG_TIMEOUT)
    return {"Partition": sent.partition, "Offset": sent.offset, "Duplicate": sent.duplicate}


async def play(broker: EventBroker, plan: dict[str, Any]) -> dict[str, Any]:
    """Make all calls of the plan, and return the report."""
    name, order = plan["Topic"], plan["Order"]
    events: list[dict[str, str]] = []
    has_begun = asyncio.Event()

    async def handle(record: HeldRecord) -> None:
        has_begun.set()
        events.append({"Kind": "begin", "Payload": record.payload})
        await asyncio.sleep(0)
        events.append({"Kind": "end", "Payload": record.payload})

    async def pause_once() -> None:
        await has_begun.wait()
        await broker.apause(name, "g")
        while (await broker.ainspect(name)).groups[0].in_flight:
            await asyncio.sleep(0.001)
        events.append({"Kind": "quiet"})
        await asyncio.sleep(0.02)  # gives a handler the chance to begin
        events.append({"Kind": "resume"})
        await broker.aresume(name, "g")

    broker.create(name, 2)
    broker.create_group(name, "g", order=order)
    topic = broker.topic(name)
    async with broker.aserve(name, "g", handle, order=order, workers=2, prefetch=plan["Prefetch"]):
        pausing = asyncio.create_task(pause_once())
        tasks = []
        for call in plan["Calls"]:
            tasks.append(asyncio.create_task(make(broker, topic, call)))
            if call["Yields"]:
                await asyncio.sleep(0)
        results = await asyncio.gather(*tasks)
        await pausing
        left = broker.delayed(name)
        for delayed in left:  # otherwise the group would be idle only tomorrow
            broker.cancel(name, delayed.record.id or "")
        await broker.await_idle(name, "g", timeout=LONG_TIMEOUT)
    return {"Results": results, "Delayed": [d.record.payload for d in left], "Events": events}


def main() -> None:
    """Read the plans, and write their reports."""
    reports = []
    for plan in json.load(sys.stdin):
        with connect(plan) as broker:
            reports.append(asyncio.run(play(broker, plan)))
    json.dump(reports, sys.stdout)


main()
