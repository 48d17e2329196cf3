package wal

import (
	"sync/atomic"
	"time"
)

// A sleeper is the Sleep and the Wake of [Shared] within one process, in which only the leader sleeps.
type sleeper chan struct{}

func newSleeper() sleeper { return make(sleeper, 1) }

func (s sleeper) sleep(word *atomic.Uint32, value uint32, limit time.Duration) {
	if word.Load() == value {
		select {
		case <-s:
		case <-time.After(limit):
		}
	}
}

func (s sleeper) wake(*atomic.Uint32, uint32, int) {
	select {
	case s <- struct{}{}:
	default:
	}
}
