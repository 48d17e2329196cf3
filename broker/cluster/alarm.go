package cluster

import (
	"log/slog"
	"sync"
	"time"
)

const (
	alarmPause    = 10 * time.Second // before a message is repeated
	minMismatches = 4
	maxKeys       = 10_000 // of each map, to bound its memory
)

// An alarm logs faults that can recur many times a second, but limits how often. It also logs the end of an outage.
// Any number of goroutines may use it.
type alarm struct {
	logger *slog.Logger

	mu          sync.Mutex           // guards the rest
	last        map[string]time.Time // message => when it was logged
	mismatches  map[[2]uint64]int    // client and number of a request => how often it got a mismatch
	reasons     map[string]bool      // the warnings of this outage; empty if the log works
	refusedSize int                  // the size of the last entry that the log has refused
	refusedAt   time.Time
}

func (a *alarm) warn(message string, args ...any) {
	if a.isDue(message) {
		a.logger.Warn(message, args...)
	}
}

func (a *alarm) error(message string, args ...any) {
	if a.isDue(message) {
		a.logger.Error(message, args...)
	}
}

func (a *alarm) isDue(message string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	due := time.Since(a.last[message]) >= alarmPause
	if due {
		a.last[message] = time.Now()
	}
	return due
}

// mismatch logs a client that keeps repeating a request. A few requests may be late copies from a closed connection.
func (a *alarm) mismatch(r *request, reason string) {
	a.mu.Lock()
	if len(a.mismatches) >= maxKeys {
		clear(a.mismatches)
	}
	key := [2]uint64{r.Client, r.Number}
	a.mismatches[key]++
	insists := a.mismatches[key] >= minMismatches
	a.mu.Unlock()
	if insists {
		a.error("refusing a client that was connected before", "reason", reason)
	}
}

// outage logs each warning once in an outage. The error may be nil.
func (a *alarm) outage(message string, err error) {
	key := message
	args := []any(nil)
	if err != nil {
		key = message + err.Error()
		args = []any{"error", err}
	}
	a.mu.Lock()
	known := a.reasons[key]
	if a.reasons == nil || len(a.reasons) >= maxKeys {
		a.reasons = map[string]bool{}
	}
	a.reasons[key] = true
	a.mu.Unlock()
	if !known {
		a.logger.Warn(message, args...)
	}
}

func (a *alarm) refused(size int, err error) {
	a.mu.Lock()
	a.refusedSize = size
	a.refusedAt = time.Now()
	a.mu.Unlock()
	a.outage("the log refuses entries; trying again", err)
}

// stored ends an outage, unless the entry is shorter than one that was refused lately, because short
// entries may still fit into a quota.
func (a *alarm) stored(size int, position uint64) {
	a.mu.Lock()
	over := len(a.reasons) > 0 && (size >= a.refusedSize || time.Since(a.refusedAt) >= alarmPause)
	if over {
		a.reasons = nil
	}
	a.mu.Unlock()
	if over {
		a.logger.Info("the log works again", "position", position)
	}
}
