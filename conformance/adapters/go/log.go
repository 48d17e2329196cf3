package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
)

// logged has the entries of the current case.
var logged = &logBook{Handler: slog.NewTextHandler(io.Discard, nil)}

func init() { slog.SetDefault(slog.New(logged)) }

// A logBook keeps entries in the form that the other languages print.
type logBook struct {
	slog.Handler
	mu      sync.Mutex
	entries []string
}

func (l *logBook) Handle(_ context.Context, r slog.Record) error {
	entry := r.Message + ":"
	for a := range r.Attrs {
		entry += fmt.Sprintf(" %s=%q", a.Key, a.Value)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = append(l.entries, entry)
	return nil
}

func (l *logBook) empty() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = nil
}

// await waits for this number of entries with the message.
func (l *logBook) await(message string, count int) error {
	isOther := func(entry string) bool { return !strings.HasPrefix(entry, message+":") }
	return eventually(&l.mu, func() bool { return len(slices.DeleteFunc(slices.Clone(l.entries), isOther)) >= count })
}

// atLeast waits for this number of entries, and returns all.
func (l *logBook) atLeast(count int) (entries []string, _ error) {
	_ = eventually(&l.mu, func() bool { entries = slices.Clone(l.entries); return len(entries) >= count })
	return entries, nil
}
