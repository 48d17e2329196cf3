package cluster

import (
	"log/slog"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
)

const (
	repeatPause   = 10 * time.Second // before a message is repeated
	minMismatches = 4
	maxKeys       = 10_000 // of each map, to bound its memory
)

// A throttledLog logs faults that can recur many times a second, but limits how often. It also logs the end of an
// outage. Any number of goroutines may use it.
type throttledLog struct {
	logger *slog.Logger

	mu          sync.Mutex           // guards the rest
	last        map[string]time.Time // message => when it was logged
	mismatches  map[[2]uint64]int    // client and number of a request => how often it got a mismatch
	reasons     map[string]bool      // the warnings of this outage; empty if the log works
	refusedSize int                  // the size of the last entry that the log has refused
	refusedAt   time.Time
}

func (l *throttledLog) warn(message string, args ...any) {
	if l.isDue(message) {
		l.logger.Warn(message, args...)
	}
}

func (l *throttledLog) error(message string, args ...any) {
	if l.isDue(message) {
		l.logger.Error(message, args...)
	}
}

func (l *throttledLog) isDue(message string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	due := time.Since(l.last[message]) >= repeatPause
	if due {
		l.last[message] = time.Now()
	}
	return due
}

// logMismatch logs a client that keeps repeating a request. A few requests may be late copies from a closed connection.
func (l *throttledLog) logMismatch(r *protocol.Request, reason string) {
	l.mu.Lock()
	if len(l.mismatches) >= maxKeys {
		clear(l.mismatches)
	}
	key := [2]uint64{r.Client, r.Number}
	l.mismatches[key]++
	isPersistent := l.mismatches[key] >= minMismatches
	l.mu.Unlock()
	if isPersistent {
		l.error("refusing a client that was connected before", "reason", reason)
	}
}

// outage logs each warning once in an outage. The error may be nil.
func (l *throttledLog) outage(message string, err error) {
	key := message
	args := []any(nil)
	if err != nil {
		key = message + err.Error()
		args = []any{"error", err}
	}
	l.mu.Lock()
	known := l.reasons[key]
	if l.reasons == nil || len(l.reasons) >= maxKeys {
		l.reasons = map[string]bool{}
	}
	l.reasons[key] = true
	l.mu.Unlock()
	if !known {
		l.logger.Warn(message, args...)
	}
}

func (l *throttledLog) refused(size int, err error) {
	l.mu.Lock()
	l.refusedSize = size
	l.refusedAt = time.Now()
	l.mu.Unlock()
	l.outage("the log refuses entries; trying again", err)
}

// stored ends an outage, unless the entry is shorter than one that was refused lately, because short
// entries may still fit into a quota.
func (l *throttledLog) stored(size int, position uint64) {
	l.mu.Lock()
	over := len(l.reasons) > 0 && (size >= l.refusedSize || time.Since(l.refusedAt) >= repeatPause)
	if over {
		l.reasons = nil
	}
	l.mu.Unlock()
	if over {
		l.logger.Info("the log works again", "position", position)
	}
}
