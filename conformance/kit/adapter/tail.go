package adapter

import (
	"bytes"
	"io"
	"sync"
)

// tailSize limits how much of standard error is kept.
const tailSize = 8 << 10

// A tail keeps the end of a stream. So an adapter can write any amount to standard
// error without blocking or filling the memory.
type tail struct {
	mu   sync.Mutex // guards kept
	kept []byte
	done chan struct{} // closed at the end of the stream
}

// drain reads r to its end in the background.
func drain(r io.Reader) *tail {
	t := &tail{done: make(chan struct{})}
	go func() {
		defer close(t.done)
		_, _ = io.Copy(t, r) // it ends with the process, or at the deadline of the reader
	}()
	return t
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kept = append(t.kept, p...)
	if over := len(t.kept) - tailSize; over > 0 {
		t.kept = append(t.kept[:0], t.kept[over:]...)
	}
	return len(p), nil
}

// clear forgets the text.
func (t *tail) clear() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kept = t.kept[:0]
}

// text returns the kept text, beginning with a whole line unless the last line is too long.
func (t *tail) text() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	kept := t.kept
	if len(kept) == tailSize {
		if i := bytes.IndexByte(bytes.TrimRight(kept, "\r\n"), '\n'); i >= 0 {
			kept = kept[i+1:]
		}
	}
	return string(bytes.ToValidUTF8(kept, []byte("�")))
}
