"""Runs each test with the mark `alone` in a process of its own.

All tests of a process share its signals, finalizers, threads and memory. For example, Python
ignores a Ctrl-C that comes while it finalizes the broker of another test.

With EVENTBROKER_TEST_ALONE=1, such a test stays in pytest's process, where a debugger can reach it.
"""

import os
import re
import subprocess
import sys
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from handlers import HANG, PROGRAM_HANG

VARIABLE = "EVENTBROKER_TEST_ALONE"


class Alone(pytest.Item):
    """Replaces a test, and lets another pytest run it with its fixtures."""

    def __init__(self, *, test: pytest.Item, **options: Any) -> None:
        super().__init__(name=test.name, **options)
        self.own_markers = test.own_markers
        self._location = test.reportinfo()

    def reportinfo(self) -> tuple[os.PathLike[str] | str, int | None, str]:
        return self._location

    def runtest(self) -> None:
        done = self._run_child()
        total = done.stdout.rstrip().rpartition("\n")[2]
        if done.returncode == 0 and total.startswith("1 skipped"):
            pytest.skip(re.findall(r"^SKIPPED .*?:\d+: (.*)", done.stdout, re.MULTILINE)[0])
        if done.returncode != 0 or not total.startswith("1 passed"):
            pytest.fail(f"{done.stdout}\nexit code {done.returncode}", pytrace=False)

    def _run_child(self) -> subprocess.CompletedProcess[str]:
        with TemporaryDirectory() as folder:
            options = [
                *("-q", "-rs", "--color=no", f"--basetemp={folder}"),
                *("-o", f"faulthandler_timeout={PROGRAM_HANG}"),  # then it prints its stacks
                *("-o", "addopts=", "-p", "no:cacheprovider", "--disable-plugin-autoload"),
            ]
            return subprocess.run(
                [sys.executable, "-m", "pytest", *options, self.nodeid],
                cwd=self.config.rootpath,
                env={
                    **os.environ,
                    VARIABLE: "1",
                    "PYTEST_ADDOPTS": "",
                    "PYTHONIOENCODING": "utf-8",
                },
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                encoding="utf-8",
                errors="replace",
                timeout=PROGRAM_HANG + HANG,
                check=False,
            )


def isolate(test: pytest.Item) -> pytest.Item:
    """Return the test, or its replacement if it needs a process of its own."""
    if not test.get_closest_marker("alone") or os.environ.get(VARIABLE) or not test.parent:
        return test
    return Alone.from_parent(test.parent, test=test)
