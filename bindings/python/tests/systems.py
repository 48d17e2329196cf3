"""What the tests do differently on Linux, macOS and Windows."""

import ctypes
import os
import signal
import subprocess
import sys
import threading
from contextlib import suppress
from pathlib import Path

if sys.platform == "win32":
    from ctypes.wintypes import HANDLE

    ACCELERATOR = "_accel.pyd"
    PYTHON = sys._base_executable  # type: ignore[attr-defined]  # a venv's starts a second process
    OWN_CONSOLE = subprocess.CREATE_NO_WINDOW  # creationflags for a program that presses keys
    TERMINATED = int(signal.SIGTERM)  # the exit code after os.kill
    SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGBREAK]
    KEYS = {"Ctrl-C": signal.SIGINT, "Ctrl-Break": signal.SIGBREAK}
    C_LIBRARY = "ucrtbase"
    ODD_NAME = b"\xed\xa0\x80"  # a name of a file that is not UTF-8: a lone surrogate
    BAD_NAME = b"\xff"  # one that cannot be encoded

    _kernel = ctypes.WinDLL("kernel32")
    _kernel.OpenProcess.restype = HANDLE
    _kernel.CreateThread.restype = HANDLE
    _kernel.SetConsoleCtrlHandler(None, 0)  # a process inherits that Ctrl-C is ignored
    _SUSPEND_RESUME = 0x800  # PROCESS_SUSPEND_RESUME

    def send_signal(number: int) -> None:
        """Let this process get the signal. As for a key, Python's C handler runs on this thread."""
        signal.raise_signal(number)

    def interrupt_main() -> None:
        """Call the handlers of only this process on a new thread, as the console does."""
        event = HANDLE(signal.CTRL_C_EVENT)
        thread = HANDLE(_kernel.CreateThread(None, None, _kernel.CtrlRoutine, event, 0, None))
        assert _kernel.WaitForSingleObject(thread, -1) == 0
        _kernel.CloseHandle(thread)

    def press(key: str) -> None:
        """Press one of KEYS. All processes of the console get it, so use OWN_CONSOLE."""
        if key == "Ctrl-C":
            assert _kernel.GenerateConsoleCtrlEvent(signal.CTRL_C_EVENT, 0)
        elif hasattr(ctypes.WinDLL("ntdll"), "wine_get_version"):
            send_signal(signal.SIGBREAK)  # Wine's console and C runtime lack Ctrl-Break
        else:
            assert _kernel.GenerateConsoleCtrlEvent(signal.CTRL_BREAK_EVENT, 0)

    def suspend(pid: int) -> None:
        _call_with_process("NtSuspendProcess", pid)

    def resume(pid: int) -> None:
        _call_with_process("NtResumeProcess", pid)

    def _call_with_process(function: str, pid: int) -> None:
        process = HANDLE(_kernel.OpenProcess(_SUSPEND_RESUME, 0, pid))
        assert ctypes.WinDLL("ntdll")[function](process) == 0
        _kernel.CloseHandle(process)

    def resident() -> int:
        counters = (ctypes.c_uint64 * 9)()  # PROCESS_MEMORY_COUNTERS
        assert _kernel.K32GetProcessMemoryInfo(HANDLE(-1), counters, ctypes.sizeof(counters))
        return int(counters[2])  # WorkingSetSize

else:
    ACCELERATOR = "_accel.abi3.so"
    PYTHON = sys.executable
    OWN_CONSOLE = 0
    TERMINATED = -signal.SIGTERM
    SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGHUP]
    KEYS = {"Ctrl-C": signal.SIGINT}
    C_LIBRARY = None
    ODD_NAME = b"\xff"
    BAD_NAME = "\ud800"

    # Without the GIL, the main thread frees a Thread that it has made. That runs a callback of a
    # weak reference, where Python ignores the signal's exception. So the senders are never freed.
    _senders: set[threading.Thread] = set()

    def send_signal(number: int) -> None:
        _senders.add(threading.current_thread())
        os.kill(os.getpid(), number)

    def interrupt_main() -> None:
        press("Ctrl-C")

    def press(key: str) -> None:
        if sys.platform == "darwin":  # a kqueue sees only the signals of the process
            send_signal(KEYS[key])
        else:
            _senders.add(threading.current_thread())
            signal.pthread_kill(threading.main_thread().ident or 0, KEYS[key])

    def suspend(pid: int) -> None:
        """Stop a process. If it is a child, wait until it has stopped."""
        os.kill(pid, signal.SIGSTOP)
        with suppress(ChildProcessError):
            os.waitpid(pid, os.WUNTRACED)

    def resume(pid: int) -> None:
        os.kill(pid, signal.SIGCONT)

    def resident() -> int:
        """Return how many bytes of memory this process uses."""
        if sys.platform == "darwin":
            return 1024 * int(subprocess.check_output(["ps", "-o", "rss=", "-p", str(os.getpid())]))
        pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
        return pages * os.sysconf("SC_PAGE_SIZE")
