"""Marks for tests that need a feature of the operating system."""

import os
import signal
import sys

import pytest

needs_fork = pytest.mark.skipif(not hasattr(os, "fork"), reason="Windows has no fork")
needs_sigalrm = pytest.mark.skipif(
    not hasattr(signal, "setitimer"), reason="Windows has no SIGALRM"
)


def needs_unix(feature: str) -> pytest.MarkDecorator:
    return pytest.mark.skipif(sys.platform == "win32", reason=f"Windows has no {feature}")


def needs_linux(feature: str) -> pytest.MarkDecorator:
    return pytest.mark.skipif(sys.platform != "linux", reason=f"only Linux has {feature}")
