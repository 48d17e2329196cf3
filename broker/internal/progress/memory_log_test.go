package progress

import (
	"bytes"
	"context"
	"io"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// A memoryLog is a [cluster.Log] for one replica at a time. It loses nothing.
type memoryLog struct {
	grown chan struct{} // wakes Tail
	pages sync.Map      // from a name to its data

	mu       sync.Mutex
	entries  []cluster.Entry
	index    pages.Index
	snapshot []byte // the newest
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

func (l *memoryLog) SaveAfter(_ context.Context, newest, next pages.Snapshot, write func(io.Writer) error) error {
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.index.Newest == newest && next.Through > newest.Through {
		l.index = pages.Index{Newest: next, Older: newest}
		l.snapshot = data.Bytes()
	}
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

func (l *memoryLog) Snapshots(context.Context) (pages.Index, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.index, nil
}

func (l *memoryLog) PutPage(_ context.Context, name string, data []byte) error {
	l.pages.Store(name, data)
	return nil
}

func (l *memoryLog) GetPage(_ context.Context, name string) ([]byte, error) {
	if data, found := l.pages.Load(name); found {
		return data.([]byte), nil
	}
	return nil, pages.ErrMissing
}

func (l *memoryLog) DeletePage(_ context.Context, name string) error {
	l.pages.Delete(name)
	return nil
}

func (l *memoryLog) ListPages(context.Context) (names []string, _ error) {
	for name := range l.pages.Range {
		names = append(names, name.(string))
	}
	return names, nil
}

func (*memoryLog) CheckStart(context.Context, uint64) error { return nil }

func (*memoryLog) CheckCopies(context.Context, cluster.CopyCheck) ([]cluster.Copy, error) {
	return nil, nil
}

func (*memoryLog) Refusals() <-chan struct{} { return nil }

func (*memoryLog) CountsLate() bool { return false }
