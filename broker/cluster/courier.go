package cluster

import (
	"cmp"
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
	// mismatchTime is how long a client asks again if the log is not the one that it knows, because a
	// replica with a wrong log may answer until it hears of the others.
	mismatchTime = 3 * time.Second
)

var (
	errNotSent   = errors.New("no replica got the request")
	errForgotten = fmt.Errorf("%w: the cluster has forgotten this connection, "+
		"because it was reset or did not hear from it for an hour", broker.ErrUnknownOutcome)
)

// A tooLongError is the error of a transport that cannot carry a request.
type tooLongError struct{ error }

func (e tooLongError) Unwrap() error { return e.error }

// clientLevel is the level of new connections. Tests replace it.
var clientLevel = codec.Latest

// A courier numbers the requests of a client, and repeats each until it is answered. One goroutine sends; any
// goroutine may call watch, query and timeoutError.
type courier struct {
	transport Transport
	level     codec.Level
	hello     hello

	mu       sync.Mutex // guards the rest; the goroutine that sends may read them without it
	client   uint64
	session  remote.Session // 0 if none is open
	number   uint64         // the number of the last request that was answered
	log      uint64         // ID of the log, from the first answer
	position uint64         // the position in the last answer
	trouble  error          // the error of the last attempt, or nil
	broken   error          // why the connection has ended permanently, or nil
}

// open opens a session.
func (c *courier) open(ctx context.Context) error {
	client := newID()
	a, err := c.repeat(ctx, request{Kind: openRequest, Client: client, Data: c.level.Append(nil, c.hello), Log: c.log}, false)
	if err != nil && ctx.Err() != nil {
		return withCancel(ctx, c.timeoutError())
	}
	c.setSession(client, a.Session)
	if a.Welcome != nil {
		c.mu.Lock()
		c.log = a.Welcome.Log
		c.hello.Settings = a.Welcome.Settings
		c.hello.Existing = false
		c.mu.Unlock()
	}
	return cmp.Or(c.broken, err)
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
	c.client = client
	c.session = session
	c.number = 0
}

func (c *courier) countAnswer() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.number++
}

func (c *courier) next(k kind, data []byte) request {
	return request{Kind: k, Client: c.client, Session: c.session, Number: c.number + 1, Data: data, Log: c.log}
}

// end sends a request that ends the session.
func (c *courier) end(ctx context.Context, k kind) error {
	if _, err := c.repeat(ctx, c.next(k, nil), false); !errors.Is(err, errForgotten) {
		return err
	}
	return nil
}

// send returns the results of the first calls; the other calls were not made. After errNotSent or
// a tooLongError, it is as if send had not been called. After any other error, the session is over.
func (c *courier) send(ctx context.Context, calls [][]byte) (results []remote.Result, err error) {
	data, err := c.exchange(ctx, c.level.Append(nil, calls))
	if err == nil && (c.level.Decode(data, &results) != nil || len(results) > len(calls)) {
		err = fmt.Errorf("%w: the answer is malformed", broker.ErrUnknownOutcome)
	}
	if err != nil && !errors.Is(err, errNotSent) && !errors.As(err, new(tooLongError)) {
		c.setSession(0, 0)
	}
	return results, err
}

// exchange sends the data in parts, and fetches the results in parts.
func (c *courier) exchange(ctx context.Context, data []byte) (results []byte, err error) {
	first := true
	for len(data) > maxPart {
		if _, err := c.repeat(ctx, c.next(partRequest, data[:maxPart]), first); err != nil {
			return nil, err
		}
		c.countAnswer()
		data = data[maxPart:]
		first = false
	}
	r := c.next(callsRequest, data)
	for {
		a, err := c.repeat(ctx, r, first)
		if err != nil {
			return nil, err
		}
		results = append(results, a.Data...)
		if !a.More {
			c.countAnswer()
			return results, nil
		}
		r.Data = nil
		r.Skip = len(results)
		first = false
	}
}

// repeat sends the request until it is answered or ctx ends. With mayWithdraw, it returns
// errNotSent or a tooLongError if the first attempt reaches no replica.
func (c *courier) repeat(ctx context.Context, r request, mayWithdraw bool) (answer, error) {
	if c.broken != nil {
		return answer{}, c.broken
	}
	var mismatch error // the first mismatch, or nil
	var giveUp time.Time
	size := len(r.Data)
	if r.Skip > 0 {
		size = maxPart
	}
	enough := attemptTime + attemptTime*time.Duration(size)/smallPart
	limit := min(enough, c.hello.Lease/2) // so that the lease outlasts one lost attempt
	data := encode(c.level, r)
	for ctx.Err() == nil {
		a, err := c.attempt(ctx, data, limit)
		c.note(ctx, a, err)
		switch {
		case mayWithdraw && errors.Is(err, broker.ErrUnreachable):
			return a, errNotSent
		case mayWithdraw && errors.Is(err, broker.ErrInvalidArgument):
			return a, tooLongError{err}
		case errors.Is(err, broker.ErrInvalidArgument):
			return a, fmt.Errorf("%w: the call cannot be repeated (%s)", broker.ErrUnknownOutcome, err.Error())
		case errors.Is(err, ErrFormat) && r.Kind == openRequest:
			return a, &broker.UnreachableError{Cause: broker.OldReplica, Err: err}
		case a.Mismatch != "" && mismatch == nil:
			mismatch = err
			giveUp = time.Now().Add(mismatchTime)
		case a.Mismatch != "" && time.Now().After(giveUp), a.Forgotten && mismatch != nil:
			return a, c.breakOff(mismatch)
		case err != nil: // also ErrFormat, because a newer replica may have got the same request
			sleep(ctx, retryPause)
		case a.Forgotten:
			return a, errForgotten
		case a.Error != nil:
			return a, a.Error
		default:
			return a, nil
		}
		mayWithdraw = false
		limit = enough
	}
	return answer{}, fmt.Errorf("%w: the connection ended before the cluster answered", broker.ErrUnknownOutcome)
}

// breakOff ends the connection for good, and returns the error of the request under way.
func (c *courier) breakOff(mismatch error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.broken = fmt.Errorf("%w: %w; a new connection would accept the log as it is now", broker.ErrDamaged, mismatch)
	return fmt.Errorf("%w: the connection has ended, because %w", broker.ErrUnknownOutcome, mismatch)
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
		err = fmt.Errorf("%w: this client needs level %d, but the replica knows only up to level %d; "+
			"upgrade every eventbroker-replica before the clients", ErrFormat, c.level, level)
	} else if err == nil && a.Mismatch != "" {
		err = errors.New(a.Mismatch)
	}
	return a, err
}

// note records the position and the error of an attempt.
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
	return c.explainTimeout(c.trouble)
}

// explainTimeout returns the error for a request whose last attempt failed for this reason, which may be nil.
func (c *courier) explainTimeout(reason error) error {
	switch {
	case errors.Is(reason, broker.ErrUnreachable):
		return reason
	case errors.Is(reason, ErrFormat):
		return &broker.UnreachableError{Cause: broker.OldReplica, Err: reason}
	case errors.Is(reason, context.DeadlineExceeded):
		reason = nil
	}
	if t, ok := c.transport.(interface{ Trouble() error }); ok {
		reason = cmp.Or(reason, t.Trouble())
	}
	if reason == nil {
		return fmt.Errorf("%w: the cluster does not answer", broker.ErrTimedOut)
	}
	return fmt.Errorf("%w: the cluster does not answer: %s", broker.ErrTimedOut, reason.Error())
}

// watch asks until the condition holds or ctx ends, and reports whether it holds. It also returns true
// if the connection is broken, so that the caller gets the error from its next call.
func (c *courier) watch(ctx context.Context, data []byte) bool {
	for ctx.Err() == nil {
		wait := longestWatch
		if deadline, limited := ctx.Deadline(); limited {
			wait = min(wait, time.Until(deadline))
		}
		c.mu.Lock()
		until := condition{Position: c.position, Wait: wait, Data: data}
		r := request{Kind: watchRequest, Client: c.client, Session: c.session, Data: c.level.Append(nil, until)}
		broken := c.broken != nil
		c.mu.Unlock()
		if broken {
			return true
		}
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
