"""Runs the README's worker, whose file is the argument, and presses Ctrl-C after the book.

The signal comes from within the process, so this also works on Windows and in an emulator.
"""

import runpy
import signal
import sys
import time


def print_and_press(*values: object) -> None:
    sys.stdout.write(" ".join(map(str, values)) + "\n")
    if "book" not in values:
        return
    while signal.getsignal(signal.SIGINT) is signal.default_int_handler:  # until run begins
        time.sleep(0.01)
    signal.raise_signal(signal.SIGINT)


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores Ctrl-C
    runpy.run_path(sys.argv[1], {"print": print_and_press}, "__main__")
