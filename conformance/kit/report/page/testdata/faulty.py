"""Passes requests to the adapter in Go, and adds the fault that its argument names."""

import json
import subprocess
import sys
from pathlib import Path

MARKUP = "</script><img src=x onerror=alert(1)>"

fault = sys.argv[1]
program = Path(__file__).parents[5] / "build/bin/adapter-go"
with subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as adapter:
    for line in sys.stdin.buffer:
        adapter.stdin.write(line)
        adapter.stdin.flush()
        request, answer = json.loads(line), json.loads(adapter.stdout.readline())
        for calls, results in zip(
            request.get("threads", []), answer.get("results", []), strict=False
        ):
            for call, result in zip(calls, results, strict=True):
                if call[0] == "ack" and result.get("ok") is False:
                    if fault == "crashes":
                        sys.exit(MARKUP + "\nframe" * 30)
                    result["ok"] = {"accepts": True, "injects": MARKUP, "none": False}[fault]
        print(json.dumps(answer), flush=True)  # noqa: T201 (the answer)
