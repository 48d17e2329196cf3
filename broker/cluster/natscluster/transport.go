package natscluster

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A transport is a [cluster.Transport]. It sends all requests to one subject; the replicas decide
// which of them listens there.
type transport struct {
	dialer *dialer
	refuse func(error)

	dialing sync.Mutex            // guards closed, and changes of conn
	conn    atomic.Pointer[inbox] // nil until dialing has succeeded
	closed  bool
	denied  atomic.Bool // the server may have dropped a subscription, which only a new connection restores

	mu           sync.Mutex // guards failingSince
	failingSince time.Time  // zero after an answer
}

var _ remote.Addresser = (*transport)(nil)

func (t *transport) Request(ctx context.Context, request []byte) ([]byte, error) {
	return await(ctx, func() ([]byte, error) {
		conn, err := t.connection(ctx)
		if err != nil {
			return nil, err
		}
		answer, err := conn.request(ctx, callSubject.of(t.dialer.name), request)
		if t.stuck(err) {
			switchServer(conn.Conn)
		}
		switch {
		case errors.Is(err, nats.ErrNoResponders):
			return nil, cmp.Or(conn.refusal.get(), t.dialer.noReplica())
		case errors.Is(err, nats.ErrReconnectBufExceeded):
			return nil, t.dialer.disconnected()
		case errors.Is(err, nats.ErrMaxPayload):
			return nil, invalid("payload", "the call needs a message of %d bytes, "+
				"but the server's max_payload for this user is %d; raise it to %d",
				len(request), conn.MaxPayload(), cluster.MaxMessage)
		}
		return answer, err
	})
}

// Trouble returns a likely reason why requests get no answer, or nil.
func (t *transport) Trouble() error {
	conn := t.conn.Load()
	if conn == nil {
		return nil
	}
	return cmp.Or(t.dialer.denied.get(), conn.refusal.get(), conn.foreignReply.get())
}

// connection dials if necessary. A connection reconnects by itself, except after an error from the
// server that nats.go does not know.
func (t *transport) connection(ctx context.Context) (*inbox, error) {
	t.dialing.Lock()
	defer t.dialing.Unlock()
	if t.closed || ctx.Err() != nil {
		return nil, t.dialer.noServer(nats.ErrConnectionClosed)
	}
	if in := t.conn.Load(); in != nil {
		if !t.denied.Swap(false) && !in.IsClosed() {
			return in, nil
		}
		in.Close()
	}
	conn, err := t.dialer.dial(func(err error) {
		t.denied.Store(true)
		t.refuse(err)
	})
	if err != nil {
		t.refuse(err)
		return nil, err
	}
	in, err := newInbox(conn, t.dialer.name)
	if err != nil {
		conn.Close()
		return nil, t.dialer.noServer(err)
	}
	t.conn.Store(in)
	return in, nil
}

// stuck records the outcome of a request, and reports whether it is time to try another server.
func (t *transport) stuck(err error) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case errors.Is(err, context.Canceled), errors.Is(err, nats.ErrMaxPayload):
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
		if in := t.conn.Load(); in != nil {
			in.Close()
		}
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

// Address returns the URL of the cluster without logins.
func (t *transport) Address() string { return t.dialer.shown }
