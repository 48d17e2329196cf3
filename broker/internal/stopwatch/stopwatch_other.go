//go:build !windows

package stopwatch

import "time"

var start = time.Now()

// Now returns the time since a fixed instant.
func Now() time.Duration { return time.Since(start) }
