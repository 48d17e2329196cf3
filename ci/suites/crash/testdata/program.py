"""A publisher or a worker, as program_test.go describes."""

import itertools
import os
import sys

from eventbroker import EventBroker, HeldRecord

path, name, role, sync, max_attempts, prefetch = sys.argv[1:]


def _report(text: str) -> None:
    os.write(1, f"{name} {text}\n".encode())


def _payload(key: str | None, n: int) -> str:
    return f"{n} {key} " * (3000 if n % 64 == 0 else 1 + n % 20)


def _handle(record: HeldRecord[str]) -> None:
    n = int(record.payload.partition(" ")[0])
    if record.payload != _payload(record.key, n):
        raise ValueError(f"{name} got a wrong payload")
    _report(f"took {record.key} {n}")
    rejects = n in range(2, 100, 16)
    if not rejects and prefetch != "0":
        return
    if not (record.reject() if rejects else record.ack()):
        raise RuntimeError(f"{name} could not settle")
    _report(f"settled {record.key} {n}")


broker = EventBroker.at(path, create=False, sync="sends" if sync == "sends" else sync == "true")
if role == "publisher":
    _report("ready")
    for n in itertools.count(1):
        for key in (name + "x", name + "y", name + "z"):
            broker.send("t", _payload(key, n), key=key, timeout=None)
            _report(f"sent {key} {n}")
else:
    service = broker.serve(
        "t",
        role,
        _handle,
        workers=3,
        order="key" if role == "by-key" else "partition",
        member=name,
        max_attempts=int(max_attempts),
        prefetch=int(prefetch),
    )
    _report("ready")
    service.wait()
