"""Stops the program's clock in the year 2096, so that no full hour passes while it runs."""

import time

time.time = lambda: 4_000_000_000.0

# BLOCK
