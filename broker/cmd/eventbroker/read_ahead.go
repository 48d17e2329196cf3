package main

import (
	"bytes"
	"context"
	"io"
)

const (
	chunkBytes  = 64 << 10
	chunksAhead = 16
)

// A readAhead reads its source in the background, from the first Read until ctx ends. So it knows when its caller would
// wait for input, and Ctrl-C can end that wait.
type readAhead struct {
	ctx        context.Context
	source     io.Reader
	beforeWait func() error // its error ends the input

	chunks  chan chunk // nil until the first Read
	current chunk
}

// A chunk is the result of one Read of the source.
type chunk struct {
	data []byte
	err  error // follows the data
}

func (r *readAhead) Read(p []byte) (int, error) {
	if r.chunks == nil {
		r.chunks = make(chan chunk, chunksAhead)
		go r.fill()
	}
	for len(r.current.data) == 0 {
		if r.current.err != nil {
			return 0, r.current.err
		}
		r.current = r.next()
	}
	n := copy(p, r.current.data)
	r.current.data = r.current.data[n:]
	return n, nil
}

func (r *readAhead) next() (c chunk) {
	if len(r.chunks) == 0 {
		if err := r.beforeWait(); err != nil {
			return chunk{err: err}
		}
	}
	select {
	case c = <-r.chunks:
	case <-r.ctx.Done():
	}
	if err := r.ctx.Err(); err != nil { // also at the end, because Ctrl-C may have ended the writer within a line
		return chunk{err: err}
	}
	return c
}

func (r *readAhead) fill() {
	buffer := make([]byte, chunkBytes)
	for {
		n, err := r.source.Read(buffer)
		select {
		case r.chunks <- chunk{bytes.Clone(buffer[:n]), err}:
		case <-r.ctx.Done():
			return
		}
		if err != nil {
			return
		}
	}
}
