//go:build !linux

package futex

import (
	"sync/atomic"
	"time"
)

// Supported reports whether this system has futexes.
const Supported = false

// A Flag has no use on this system.
type Flag struct{}

// Wait must not be called on this system.
func (*Flag) Wait(time.Duration) { panic("futex: not supported") }

// Set must not be called on this system.
func (*Flag) Set() { panic("futex: not supported") }

func wait(*atomic.Uint32, uint32) { panic("futex: not supported") }

func wakeOne(*atomic.Uint32) { panic("futex: not supported") }
