"""Runs the core's cases from `conform list --json` on the Python binding, without the kit."""

# ruff: noqa: ANN001, ANN002, ANN201, ANN202, D103
import json
import sys

from eventbroker import EventBroker, MessageBroker, PubSub, assign


def call(broker, calls, op, *args):
    def handle(m):
        calls.setdefault((m.topic, args[1]), []).append([m.offset, m.payload])
        rule = next((r for r in rules if r.get("match", m.payload) == m.payload and r["times"]), {})
        rule["times"] = rule.get("times", -1) - 1
        for inner in rule.get("do", []):
            attempt(call, broker, calls, *inner)
        return 1 / 0 if rule.get("ret") == "throw" else rule.get("ret", True)

    if op == "subscribe":
        rules = [{"times": -1, **rule} for rule in args[2]]
        return broker.subscribe(*args[:2], handle) and None
    if op == "decode_subscription":
        s = assign.Subscription.decode(*args)
        return {"version": s.version, "topics": list(s.topics), "user_data": s.user_data}
    if op == "range_assign":
        return assign.range_assign(args[0], [assign.Member(**member) for member in args[1]])
    result = list(calls.get(args, [])) if op == "calls_of" else getattr(broker, op)(*args)
    return [plain(v) for v in result] if isinstance(result, list) else plain(result)


def plain(v):
    return {k: x for k, x in v._asdict().items() if k != "error"} if hasattr(v, "_asdict") else v


def attempt(function, *args):
    try:
        return {"returns": function(*args)}
    except ValueError:
        return {"raises": "invalid_argument"}


NEW = {"event": EventBroker, "message": MessageBroker, "pubsub": PubSub, "assign": object}
cases = json.load(sys.stdin, object_hook=lambda o: bytes.fromhex(o["hex"]) if "hex" in o else o)
LACKS = {"threads", "pubsub_threads", "raw_bytes"}
for case in (c for c in cases if LACKS.isdisjoint([*c, *c["needs"]])):
    new, calls = attempt(NEW[case["system"]], *case["new"]), {}
    assert new.get("raises") == case.get("new_raises"), case["id"]
    for step in case.get("steps", []):
        got = attempt(call, new["returns"], calls, *step["call"])
        assert {"call": step["call"], **got} == step, (case["id"], step, got)
