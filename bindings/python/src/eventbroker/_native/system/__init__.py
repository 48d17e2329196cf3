"""Has everything that differs between operating systems. linux.py and unix.py describe the names.

Tools import all modules on every system, so a module uses its system only inside functions.
mypy checks a module only with the option --platform for its system.
"""

import sys

if sys.platform == "linux":
    from . import linux as system
elif sys.platform == "darwin":
    from . import darwin as system
elif sys.platform == "win32":
    from . import windows as system
else:
    raise ImportError(
        f"eventbroker runs on Linux, macOS and Windows, and this system is {sys.platform}",
        name="eventbroker",
    )

__all__ = ["system"]
