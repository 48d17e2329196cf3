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

// A sender is the client's end of a session. One goroutine sends; any may call watch and silence.
type sender struct {
	transport Transport
	hello     hello
	number    uint64 // of the last request that was answered

	mu       sync.Mutex // guards the rest; the goroutine that sends may read client and session without it
	client   uint64
	session  remote.Session // 0 if none is open
	position uint64         // of the last answer
	trouble  error          // of the last attempt
}

// open opens a session.
func (s *sender) open(ctx context.Context) error {
	client := newID()
	a, err := s.repeat(ctx, request{Kind: openRequest, Client: client, Data: codec.Append(nil, s.hello)}, false)
	if err != nil && ctx.Err() != nil {
		return withCancel(ctx, s.silence())
	}
	s.setSession(client, a.Session)
	return err
}

// withCancel makes the error match [context.Canceled] if ctx was canceled.
func withCancel(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return fmt.Errorf("%w: %w", ctx.Err(), err)
	}
	return err
}

func (s *sender) setSession(client uint64, session remote.Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.client, s.session, s.number = client, session, 0
}

func (s *sender) next(k kind, data []byte) request {
	return request{Kind: k, Client: s.client, Session: s.session, Number: s.number + 1, Data: data}
}

// end sends a request that ends the session.
func (s *sender) end(ctx context.Context, k kind) error {
	if _, err := s.repeat(ctx, s.next(k, nil), false); !errors.Is(err, errForgotten) {
		return err
	}
	return nil
}

// send returns a result for each call. After errNotSent, it is as if send had not been called.
// After any other error, the session is over.
func (s *sender) send(ctx context.Context, calls [][]byte) (results []remote.Result, err error) {
	data, err := s.exchange(ctx, codec.Append(nil, calls))
	if err == nil && (codec.Decode(data, &results) != nil || len(results) != len(calls)) {
		err = fmt.Errorf("%w: the answer is malformed", broker.ErrUnknownOutcome)
	}
	if err != nil && !errors.Is(err, errNotSent) {
		s.setSession(0, 0)
	}
	return results, err
}

// exchange sends the data in parts, and fetches the results in parts.
func (s *sender) exchange(ctx context.Context, data []byte) (results []byte, err error) {
	first := true
	for ; len(data) > maxPart; data, first = data[maxPart:], false {
		if _, err := s.repeat(ctx, s.next(partRequest, data[:maxPart]), first); err != nil {
			return nil, err
		}
		s.number++
	}
	for r := s.next(callsRequest, data); ; r.Data, r.Skip, first = nil, len(results), false {
		a, err := s.repeat(ctx, r, first)
		if err != nil {
			return nil, err
		}
		if results = append(results, a.Data...); !a.More {
			s.number++
			return results, nil
		}
	}
}

// repeat sends the request until it is answered or ctx ends. With mayWithdraw, it returns
// errNotSent if the first attempt reaches no replica.
func (s *sender) repeat(ctx context.Context, r request, mayWithdraw bool) (answer, error) {
	for data := encode(r); ctx.Err() == nil; mayWithdraw = false {
		a, err := s.attempt(ctx, data, attemptTime)
		s.note(ctx, a, err)
		switch {
		case mayWithdraw && errors.Is(err, broker.ErrUnreachable):
			return a, errNotSent
		case err != nil:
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
func (s *sender) attempt(ctx context.Context, request []byte, limit time.Duration) (a answer, err error) {
	limited, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	data, err := s.transport.Request(limited, request)
	if err != nil {
		return a, err
	}
	if err = decode(data, &a); errors.Is(err, ErrFormat) { // then the replica could not read the request either
		err = fmt.Errorf("%w: the replica answers in the %w", broker.ErrUnreachable, err)
	}
	return a, err
}

// note keeps the outcome of an attempt.
func (s *sender) note(ctx context.Context, a answer, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.position = a.Position
	}
	if ctx.Err() == nil {
		s.trouble = err
	}
}

// silence returns the error of a call that could not be sent in time.
func (s *sender) silence() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if errors.Is(s.trouble, broker.ErrUnreachable) {
		return s.trouble
	}
	return fmt.Errorf("%w: the cluster does not answer", broker.ErrTimedOut)
}

// watch asks until the condition holds or ctx ends, and reports whether it holds.
func (s *sender) watch(ctx context.Context, data []byte) bool {
	for ctx.Err() == nil {
		wait := longestWatch
		if deadline, limited := ctx.Deadline(); limited {
			wait = min(wait, time.Until(deadline))
		}
		s.mu.Lock()
		r := request{Kind: watchRequest, Client: s.client, Session: s.session, Data: codec.Append(nil, condition{s.position, wait, data})}
		s.mu.Unlock()
		if a, err := s.attempt(ctx, encode(r), wait+attemptTime); err != nil {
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
