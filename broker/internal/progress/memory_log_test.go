package progress

import (
	"bytes"
	"context"
	"io"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

// A memoryLog is a [cluster.Log] for one replica at a time. It loses nothing.
type memoryLog struct {
	grown chan struct{} // wakes Tail

	mu       sync.Mutex
	entries  []cluster.Entry
	snapshot []byte
}

func newMemoryLog() *memoryLog { return &memoryLog{grown: make(chan struct{}, 1)} }

func (l *memoryLog) Append(data []byte) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = append(l.entries, cluster.Entry{Position: uint64(len(l.entries) + 1), Time: time.Now(), Data: data})
	select {
	case l.grown <- struct{}{}:
	default:
	}
	return nil
}

func (l *memoryLog) Tail(ctx context.Context, from uint64, each func(cluster.Entry) error) error {
	for {
		l.mu.Lock()
		entries := l.entries[from-1:]
		l.mu.Unlock()
		for _, e := range entries {
			if err := each(e); err != nil {
				return err
			}
			from++
		}
		select {
		case <-l.grown:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *memoryLog) Save(_ context.Context, _ uint64, write func(io.Writer) error) error {
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.snapshot = data.Bytes()
	return nil
}

func (l *memoryLog) Load(_ context.Context, read func(io.Reader) error) error {
	l.mu.Lock()
	snapshot := l.snapshot
	l.mu.Unlock()
	if snapshot == nil {
		return nil
	}
	return read(bytes.NewReader(snapshot))
}
