"""What Linux and macOS have in common."""

from __future__ import annotations

import mmap
import os
import sys

TYPE_CHECKING = False  # importing typing takes long
assert sys.platform != "win32" or not TYPE_CHECKING
if TYPE_CHECKING:
    from _thread import RLock
    from collections.abc import Callable

LIBRARY = "libeventbroker.so.2"
BUILD_FOLDER = "build/lib"  # where a checkout has the library
COMMAND = "eventbroker"
HAS_DESCRIPTORS = True  # whether every event loop can watch a pipe that the library writes to
TICK = 0.0  # s: how much too early a timer of the system can end
LOCK_SLICE: float | None = None  # s: longest wait for a lock or queue, if Ctrl-C cannot end it

encode_path = os.fsencode

_ADDRESS_SPACE = 2  # GB that the Go runtime and a few threads need, most of them only reserved


def is_free_threaded() -> bool:
    """Report whether this Python is a free-threaded build."""
    return "t" in sys.abiflags


def after_fork(function: Callable[[], object]) -> None:
    """Call the function in every forked child."""
    os.register_at_fork(after_in_child=function)


def around_fork(before: Callable[[], object], in_parent: Callable[[], object]) -> None:
    """Call the functions before and after every fork, on the thread that forks."""
    os.register_at_fork(before=before, after_in_parent=in_parent)


def hold_during_fork(lock: RLock) -> None:
    """Let every fork wait for the lock."""
    os.register_at_fork(before=lock.acquire, after_in_parent=lock.release)
    # Not release, because a server that is written in C may run only the hooks of the child.
    after_fork(lock._at_fork_reinit)  # type: ignore[attr-defined]


def call_without_signals(function: Callable[[], object]) -> None:
    """Call the function while all signals are blocked. A thread that it starts inherits that."""
    import signal  # noqa: PLC0415 - importing it takes long

    before = signal.pthread_sigmask(signal.SIG_BLOCK, ())
    try:
        signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())  # may raise for Ctrl-C
        function()
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def map_memory(size: int) -> mmap.mmap:
    """Return zeroed memory, whose pages take time and space only when they are used."""
    return mmap.mmap(-1, size, flags=mmap.MAP_PRIVATE)


def find_limit() -> str:
    """Return the limit of this process at which the Go runtime would end it, or ""."""
    flags = mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS
    try:
        mmap.mmap(-1, _ADDRESS_SPACE * 2**30, flags=flags, prot=0).close()
    except OSError:
        return (
            f"it needs {_ADDRESS_SPACE} GB of address space, and a limit leaves less to this "
            "process: start it after 'ulimit -v unlimited'"
        )
    return ""


def hand_over(program: str, arguments: list[str]) -> int:
    """Give the signals and streams to a program. Return its exit code if this process remains."""
    os.execv(program, [COMMAND, *arguments])
