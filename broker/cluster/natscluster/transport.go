package natscluster

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
)

// A transport is a [cluster.Transport]. It sends all requests to one subject; the replicas decide
// which of them listens there.
type transport struct {
	dialer *dialer
	refuse func(error)

	dialing sync.Mutex // guards conn and closed
	conn    *nats.Conn // nil until dialing has succeeded
	closed  bool

	mu           sync.Mutex // guards failingSince
	failingSince time.Time  // zero after an answer
}

func (t *transport) Request(ctx context.Context, request []byte) ([]byte, error) {
	return await(ctx, func() ([]byte, error) {
		conn, err := t.connection(ctx)
		if err != nil {
			return nil, err
		}
		answer, err := conn.RequestWithContext(ctx, callSubject.of(t.dialer.name), request)
		if t.stuck(err) {
			switchServer(conn)
		}
		switch {
		case errors.Is(err, nats.ErrNoResponders):
			return nil, t.dialer.noReplica()
		case errors.Is(err, nats.ErrReconnectBufExceeded):
			return nil, t.dialer.noServer(nats.ErrDisconnected)
		case err != nil:
			return nil, err
		}
		return answer.Data, nil
	})
}

// connection dials if necessary. A connection reconnects by itself, except after an error from the
// server that nats.go does not know.
func (t *transport) connection(ctx context.Context) (_ *nats.Conn, err error) {
	t.dialing.Lock()
	defer t.dialing.Unlock()
	if t.closed || ctx.Err() != nil {
		return nil, t.dialer.noServer(nats.ErrConnectionClosed)
	}
	if t.conn == nil || t.conn.IsClosed() {
		if t.conn, err = t.dialer.dial(t.refuse); err != nil {
			t.refuse(err)
		}
	}
	return t.conn, err
}

// stuck notes the outcome of a request, and reports whether it is time to try another server.
func (t *transport) stuck(err error) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case errors.Is(err, context.Canceled):
	case err == nil, errors.Is(err, nats.ErrReconnectBufExceeded):
		t.failingSince = time.Time{}
	case t.failingSince.IsZero():
		t.failingSince = time.Now()
	case time.Since(t.failingSince) > switchTime:
		t.failingSince = time.Time{}
		return true
	}
	return false
}

// Close finishes in the background if the server is silent.
func (t *transport) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), retryPause)
	defer cancel()
	_, _ = await(ctx, func() ([]byte, error) {
		t.dialing.Lock()
		defer t.dialing.Unlock()
		t.closed = true
		t.conn.Close() // accepts nil
		return nil, nil
	})
}

// await returns when call returns or ctx ends. All methods of a connection block for seconds while
// it greets a silent server, even those that take a context.
func await(ctx context.Context, call func() ([]byte, error)) ([]byte, error) {
	var data []byte
	done := make(chan error, 1)
	go func() {
		var err error
		data, err = call()
		done <- err
	}()
	select {
	case err := <-done:
		return data, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
