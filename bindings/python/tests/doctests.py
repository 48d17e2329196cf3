"""Runs the examples in the docstrings without pytest."""

import doctest
import importlib
import pkgutil
import sys

import eventbroker

# The first repeats the docstrings of other modules, and the others need further packages.
LEFT_OUT = ("eventbroker._accel", "eventbroker.__pyinstaller", "eventbroker.dramatiq")


def main() -> int:
    """Return the number of failed examples, or 1 if there are no examples."""
    _ = eventbroker.EventBroker  # doctest finds the classes only after their first use
    found = pkgutil.walk_packages(eventbroker.__path__, "eventbroker.")
    names = [module.name for module in found if not module.name.startswith(LEFT_OUT)]
    results = [doctest.testmod(importlib.import_module(name)) for name in ["eventbroker", *names]]
    return sum(result.failed for result in results) if any(r.attempted for r in results) else 1


if __name__ == "__main__":
    sys.exit(main())
