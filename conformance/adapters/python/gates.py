"""The gates that hold up the handlers of a case."""

import threading
from collections import defaultdict
from typing import Any

import forms
import log


class Gates:
    """The gates of one case. Each is closed until the case opens it, or ends."""

    def __init__(self) -> None:
        """Begin without arrivals."""
        self._lock = threading.Lock()  # guards what follows
        self._arrivals: dict[str, int] = defaultdict(int)
        self._opened = defaultdict[str, Any](forms.new_event)
        self._ended = False
        self._gave_up = False

    def arrive(self, gate: str) -> Any:
        """Count an arrival, and return the event that is set when the gate opens."""
        with self._lock:
            self._arrivals[gate] += 1
            if self._ended:
                self._opened[gate].set()
            return self._opened[gate]

    async def gate(self, gate: str) -> None:
        """Arrive, and wait until the gate is open."""
        await forms.result_of(self.arrive(gate).wait())

    async def reached(self, gate: str, count: int) -> None:
        """Wait for that many arrivals. After one failure, fail at once."""
        if self._gave_up or not await log.wait_for(lambda: self._arrivals.get(gate, 0) >= count):
            self._gave_up = True
            raise AssertionError(log.IN_VAIN)

    async def open(self, gate: str) -> None:
        """Let all arrivals pass, also later ones."""
        with self._lock:
            self._opened[gate].set()

    def open_all(self) -> None:
        """End the case."""
        with self._lock:
            self._ended = True
            for opened in self._opened.values():
                opened.set()
