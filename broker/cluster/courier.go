package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	attemptTime = time.Second            // after which a request or an entry counts as lost
	retryPause  = 100 * time.Millisecond // after a failed attempt
)

var (
	errNotSent   = errors.New("no replica got the request")
	errForgotten = fmt.Errorf("%w: the cluster has forgotten this connection, because it was reset or did not hear from it for an hour", broker.ErrUnknownOutcome)
)

// clientLevel is the level of new connections. Tests replace it.
var clientLevel = codec.Latest

// A courier carries the requests of a client. One goroutine sends; any may call watch and timeoutError.
type courier struct {
	transport Transport
	level     codec.Level
	hello     hello
	number    uint64 // of the last request that was answered

	mu       sync.Mutex // guards the rest; the goroutine that sends may read client and session without it
	client   uint64
	session  remote.Session // 0 if none is open
	position uint64         // of the last answer
	trouble  error          // of the last attempt
}

// open opens a session.
func (c *courier) open(ctx context.Context) error {
	client := newID()
	a, err := c.repeat(ctx, request{Kind: openRequest, Client: client, Data: c.level.Append(nil, c.hello)}, false)
	if err != nil && ctx.Err() != nil {
		return withCancel(ctx, c.timeoutError())
	}
	c.setSession(client, a.Session)
	return err
}

// withCancel makes the error match [context.Canceled] if ctx was canceled.
func withCancel(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return fmt.Errorf("%w: %w", ctx.Err(), err)
	}
	return err
}

func (c *courier) setSession(client uint64, session remote.Session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.client, c.session, c.number = client, session, 0
}

func (c *courier) next(k kind, data []byte) request {
	return request{Kind: k, Client: c.client, Session: c.session, Number: c.number + 1, Data: data}
}

// end sends a request that ends the session.
func (c *courier) end(ctx context.Context, k kind) error {
	if _, err := c.repeat(ctx, c.next(k, nil), false); !errors.Is(err, errForgotten) {
		return err
	}
	return nil
}

// send returns the results of the first calls; the other calls were not made. After errNotSent, it
// is as if send had not been called. After any other error, the session is over.
func (c *courier) send(ctx context.Context, calls [][]byte) (results []remote.Result, err error) {
	data, err := c.exchange(ctx, c.level.Append(nil, calls))
	if err == nil && (c.level.Decode(data, &results) != nil || len(results) > len(calls)) {
		err = fmt.Errorf("%w: the answer is malformed", broker.ErrUnknownOutcome)
	}
	if err != nil && !errors.Is(err, errNotSent) {
		c.setSession(0, 0)
	}
	return results, err
}

// exchange sends the data in parts, and fetches the results in parts.
func (c *courier) exchange(ctx context.Context, data []byte) (results []byte, err error) {
	first := true
	for ; len(data) > maxPart; data, first = data[maxPart:], false {
		if _, err := c.repeat(ctx, c.next(partRequest, data[:maxPart]), first); err != nil {
			return nil, err
		}
		c.number++
	}
	for r := c.next(callsRequest, data); ; r.Data, r.Skip, first = nil, len(results), false {
		a, err := c.repeat(ctx, r, first)
		if err != nil {
			return nil, err
		}
		if results = append(results, a.Data...); !a.More {
			c.number++
			return results, nil
		}
	}
}

// repeat sends the request until it is answered or ctx ends. With mayWithdraw, it returns
// errNotSent if the first attempt reaches no replica.
func (c *courier) repeat(ctx context.Context, r request, mayWithdraw bool) (answer, error) {
	size := len(r.Data)
	if r.Skip > 0 {
		size = maxPart
	}
	enough := attemptTime + attemptTime*time.Duration(size)/smallPart
	limit := min(enough, c.hello.Lease/2) // so that the lease outlasts one lost attempt
	for data := encode(c.level, r); ctx.Err() == nil; mayWithdraw, limit = false, enough {
		a, err := c.attempt(ctx, data, limit)
		c.note(ctx, a, err)
		switch {
		case mayWithdraw && errors.Is(err, broker.ErrUnreachable):
			return a, errNotSent
		case errors.Is(err, ErrFormat) && r.Kind == openRequest:
			return a, fmt.Errorf("%w: %w", broker.ErrUnreachable, err)
		case err != nil: // also ErrFormat, because a newer replica may have got the same request
			sleep(ctx, retryPause)
		case a.Forgotten:
			return a, errForgotten
		case a.Error != nil:
			return a, a.Error
		default:
			return a, nil
		}
	}
	return answer{}, fmt.Errorf("%w: the connection ended before the cluster answered", broker.ErrUnknownOutcome)
}

// attempt passes on the end of ctx as a cancellation, because for the transport a deadline
// means that the replica is silent.
func (c *courier) attempt(ctx context.Context, request []byte, limit time.Duration) (a answer, err error) {
	limited, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	data, err := c.transport.Request(limited, request)
	if err != nil {
		return a, err
	}
	level, err := decode(c.level, data, &a)
	if err == nil && level < c.level {
		err = fmt.Errorf("%w: this client needs level %d, but the replica knows only up to level %d; upgrade every eventbroker-replica before the clients", ErrFormat, c.level, level)
	}
	return a, err
}

// note keeps the outcome of an attempt.
func (c *courier) note(ctx context.Context, a answer, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil {
		c.position = a.Position
	}
	if ctx.Err() == nil {
		c.trouble = err
	}
}

// timeoutError returns the error of a call that could not be sent in time.
func (c *courier) timeoutError() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if errors.Is(c.trouble, broker.ErrUnreachable) {
		return c.trouble
	}
	if errors.Is(c.trouble, ErrFormat) {
		return fmt.Errorf("%w: %w", broker.ErrUnreachable, c.trouble)
	}
	return fmt.Errorf("%w: the cluster does not answer", broker.ErrTimedOut)
}

// watch asks until the condition holds or ctx ends, and reports whether it holds.
func (c *courier) watch(ctx context.Context, data []byte) bool {
	for ctx.Err() == nil {
		wait := longestWatch
		if deadline, limited := ctx.Deadline(); limited {
			wait = min(wait, time.Until(deadline))
		}
		c.mu.Lock()
		until := condition{Position: c.position, Wait: wait, Data: data}
		r := request{Kind: watchRequest, Client: c.client, Session: c.session, Data: c.level.Append(nil, until)}
		c.mu.Unlock()
		if a, err := c.attempt(ctx, encode(c.level, r), wait+attemptTime); err != nil {
			sleep(ctx, retryPause)
		} else if !a.More {
			return true
		}
	}
	return false
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
