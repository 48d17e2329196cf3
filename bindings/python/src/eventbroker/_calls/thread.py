"""The class of all threads of this package."""

from __future__ import annotations

import sys
import threading


class Thread(threading.Thread):
    """A thread whose start does not hide Ctrl-C."""

    def start(self) -> None:
        """Start the thread.

        Ctrl-C can break the lock that threading waits with, which then raises RuntimeError.
        Callers would take that for a refusal and go on, so this raises the interrupt instead.

        Raises:
            RuntimeError: the system or the interpreter refuses another thread.
        """
        earlier = sys.exc_info()[1]
        try:
            super().start()
        except RuntimeError as error:
            hidden = error.__context__
            if hidden is None or hidden is earlier or isinstance(hidden, Exception):
                raise
            raise hidden from None
