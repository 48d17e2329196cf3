package service

import "time"

// One stop often arrives as two signals, because launchers such as uv, PyInstaller and timeout pass on a signal that
// the whole process group has already got. Both durations begin at the first signal.
const (
	// SignalRepeat is how long further signals count as repeats of the first, and have no effect.
	SignalRepeat = time.Second

	// SignalLinger is how long a run keeps the signals even if its services have ended. A run restores the earlier
	// handlers when it returns, so a repeat would then kill the program's clean-up. uv repeats SIGINT after 200 ms.
	SignalLinger = 300 * time.Millisecond
)
