package model

import "github.com/eventbroker/eventbroker/conformance/kit/surface"

// Now is the current time of the model, in milliseconds. It is later than the times that cases pass to next_at, unless
// they stand for the future.
const Now int64 = 1 << 42

// timeValue returns a time as a field of a result. Of the current time, the model knows only that it is set.
func timeValue(time int64) any {
	if time == Now {
		return surface.Set()
	}
	return time
}

// nowIf returns the current time as a field of a result, or 0 for a missing time.
func nowIf(condition bool) any {
	if condition {
		return timeValue(Now)
	}
	return int64(0)
}
