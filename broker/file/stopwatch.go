//go:build !windows

package file

import "time"

// stopwatch returns the time since a fixed instant, exactly enough to measure microseconds.
func stopwatch() time.Duration { return time.Since(processStart) }
