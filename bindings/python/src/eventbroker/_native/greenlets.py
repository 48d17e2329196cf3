"""Programs in which gevent or eventlet has replaced threads by greenlets.

All greenlets run on one thread, so a call that waits in the library would stop them all.
Instead, a greenlet sleeps and tries again; see slices() in _calls/wait.py.
"""

from __future__ import annotations

import threading


def find_greenlet_package() -> str:
    """Return "gevent" or "eventlet" if it has replaced threads, otherwise ""."""
    package = threading.get_ident.__module__.partition(".")[0]
    return package if package in ("gevent", "eventlet") else ""


def require_threads(what: str, instead: str) -> None:
    """Raise RuntimeError if new threads would be greenlets."""
    if package := find_greenlet_package():
        raise RuntimeError(f"{what}, but {package} has replaced threads by greenlets: {instead}")
