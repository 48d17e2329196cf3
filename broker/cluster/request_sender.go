package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

const (
	attemptTime = time.Second            // after which a request or an entry counts as lost
	retryPause  = 100 * time.Millisecond // after a failed attempt
	// mismatchTime is how long a client asks again if the log is not the one that it knows, because a
	// replica with a wrong log may answer until it hears of the others.
	mismatchTime = 3 * time.Second
)

var (
	errNotSent     = errors.New("no replica got the request")
	errStoreBehind = errors.New("the replica cannot store its pages in time; its log may say why")
	errEnded       = fmt.Errorf("%w: the connection ended before the cluster answered", broker.ErrUnknownOutcome)
	errForgotten   = fmt.Errorf("%w: the cluster has forgotten this connection, "+
		"because it was reset, has lost a page, or did not hear from it for an hour", broker.ErrUnknownOutcome)
)

// A tooLongError is the error of a transport that cannot carry a request.
type tooLongError struct{ error }

func (e tooLongError) Unwrap() error { return e.error }

// A requestSender numbers the requests of a client, and repeats each until it is answered. One goroutine sends; any
// goroutine may call watch, query and timeoutError.
type requestSender struct {
	transport Transport
	level     codec.Level // the latest, but a replica's own calls have the level of the log
	hello     protocol.Hello

	mu        sync.Mutex // guards the rest; the goroutine that sends may read them without it
	client    uint64
	session   remote.Session // 0 if none is open
	number    uint64         // the number of the last request that was answered
	log       uint64         // ID of the log, from the first answer
	position  uint64         // the position in the last answer
	answered  time.Time      // when the last answer came
	lastError error          // the error of the last attempt, or nil
	broken    error          // why the connection has ended permanently, or nil
}

// open opens a session.
func (s *requestSender) open(ctx context.Context) error {
	client := newID()
	r := protocol.Request{Kind: protocol.OpenRequest, Client: client, Data: s.level.Append(nil, s.hello), Log: s.log}
	a, err := s.repeat(ctx, r, false)
	if err != nil && ctx.Err() != nil {
		return withCancel(ctx, s.timeoutError())
	}
	s.setSession(client, a.Session)
	if a.Welcome != nil {
		s.mu.Lock()
		s.log = a.Welcome.Log
		s.hello.Settings = a.Welcome.Settings
		s.hello.Existing = false
		s.mu.Unlock()
	}
	return cmp.Or(s.broken, err)
}

// withCancel makes the error match [context.Canceled] if ctx was canceled.
func withCancel(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return fmt.Errorf("%w: %w", ctx.Err(), err)
	}
	return err
}

func (s *requestSender) setSession(client uint64, session remote.Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.client = client
	s.session = session
	s.number = 0
}

func (s *requestSender) countAnswer() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.number++
}

func (s *requestSender) next(k protocol.Kind, data []byte) protocol.Request {
	return protocol.Request{Kind: k, Client: s.client, Session: s.session, Number: s.number + 1, Data: data, Log: s.log}
}

// end sends a request that ends the session.
func (s *requestSender) end(ctx context.Context, k protocol.Kind) error {
	if _, err := s.repeat(ctx, s.next(k, nil), false); !errors.Is(err, errForgotten) {
		return err
	}
	return nil
}

// send returns the results of the first calls; the other calls were not made. After errNotSent or
// a tooLongError, it is as if send had not been called. After any other error, the session is over.
func (s *requestSender) send(ctx context.Context, calls [][]byte) (results []remote.Result, err error) {
	data, err := s.exchange(ctx, s.level.Append(nil, calls))
	if err == nil && (s.level.DecodeShared(data, &results) != nil || len(results) > len(calls)) {
		err = fmt.Errorf("%w: the answer is malformed", broker.ErrUnknownOutcome)
	}
	if err != nil && !errors.Is(err, errNotSent) && !errors.As(err, new(tooLongError)) {
		s.setSession(0, 0)
	}
	return results, err
}

// exchange sends the data in parts, and fetches the results in parts.
func (s *requestSender) exchange(ctx context.Context, data []byte) (results []byte, err error) {
	first := true
	for len(data) > protocol.MaxPart {
		if _, err := s.repeat(ctx, s.next(protocol.PartRequest, data[:protocol.MaxPart]), first); err != nil {
			return nil, err
		}
		s.countAnswer()
		data = data[protocol.MaxPart:]
		first = false
	}
	r := s.next(protocol.CallsRequest, data)
	for {
		a, err := s.repeat(ctx, r, first)
		if err != nil {
			return nil, err
		}
		results = append(results, a.Data...)
		if !a.More {
			s.countAnswer()
			return results, nil
		}
		r.Data = nil
		r.Skip = len(results)
		first = false
	}
}

// repeat sends the request until it is answered or ctx ends. With mayWithdraw, it returns
// errNotSent or a tooLongError if the first attempt reaches no replica.
func (s *requestSender) repeat(ctx context.Context, r protocol.Request, mayWithdraw bool) (protocol.Answer, error) {
	if s.broken != nil {
		return protocol.Answer{}, s.broken
	}
	var mismatch error // the first mismatch, or nil
	var giveUp time.Time
	size := len(r.Data)
	if r.Skip > 0 {
		size = protocol.MaxPart
	}
	enough := attemptTime + attemptTime*time.Duration(size)/protocol.SmallPart
	limit := min(enough, s.hello.Lease/2) // so that the lease outlasts one lost attempt
	data := protocol.Encode(s.level, r)
	for ctx.Err() == nil {
		a, err := s.attempt(ctx, data, limit)
		if a.Busy {
			err = errStoreBehind
		}
		s.recordAttempt(ctx, a, err)
		switch {
		case mayWithdraw && errors.Is(err, broker.ErrUnreachable):
			return a, errNotSent
		case mayWithdraw && errors.Is(err, broker.ErrInvalidArgument):
			return a, tooLongError{err}
		case errors.Is(err, broker.ErrInvalidArgument):
			return a, fmt.Errorf("%w: the call cannot be repeated (%s)", broker.ErrUnknownOutcome, err.Error())
		case errors.Is(err, ErrFormat) && r.Kind == protocol.OpenRequest:
			return a, &broker.UnreachableError{Cause: broker.OldReplica, Err: err}
		case a.Mismatch != "" && mismatch == nil:
			mismatch = err
			giveUp = time.Now().Add(mismatchTime)
		case a.Mismatch != "" && time.Now().After(giveUp), a.Forgotten && mismatch != nil:
			return a, s.endPermanently(mismatch)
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
	return protocol.Answer{}, errEnded
}

// endPermanently ends the connection permanently, and returns the error of the request under way.
func (s *requestSender) endPermanently(mismatch error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = fmt.Errorf("%w: %w; a new connection would accept the log as it is now", broker.ErrDamaged, mismatch)
	return fmt.Errorf("%w: the connection has ended, because %w", broker.ErrUnknownOutcome, mismatch)
}

// attempt passes on the end of ctx as a cancellation, because for the transport a deadline
// means that the replica is silent.
func (s *requestSender) attempt(
	ctx context.Context, request []byte, limit time.Duration,
) (a protocol.Answer, err error) {
	limited, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	data, err := s.transport.Request(limited, request)
	if err != nil {
		return a, err
	}
	level, err := protocol.Decode(s.level, data, &a)
	if err == nil && level < s.level {
		err = fmt.Errorf("%w: this client needs level %d, but the replica knows only up to level %d; "+
			"upgrade every eventbroker-replica before the clients", ErrFormat, s.level, level)
	} else if err == nil && a.Mismatch != "" {
		err = errors.New(a.Mismatch)
	}
	return a, err
}

// recordAttempt records the position and the error of an attempt.
func (s *requestSender) recordAttempt(ctx context.Context, a protocol.Answer, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.position = a.Position
		s.answered = time.Now()
	}
	if ctx.Err() == nil {
		s.lastError = err
	}
}

// timeoutError returns the error of a call that could not be sent in time.
func (s *requestSender) timeoutError() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.explainTimeout(s.lastError)
}

// explainTimeout returns the error for a request whose last attempt failed for this reason, which may be nil.
func (s *requestSender) explainTimeout(reason error) error {
	switch {
	case errors.Is(reason, broker.ErrUnreachable):
		return reason
	case errors.Is(reason, ErrFormat):
		return &broker.UnreachableError{Cause: broker.OldReplica, Err: reason}
	case errors.Is(reason, context.DeadlineExceeded):
		reason = nil
	}
	if t, ok := s.transport.(interface{ Trouble() error }); ok {
		reason = cmp.Or(reason, t.Trouble())
	}
	if reason == nil {
		return fmt.Errorf("%w: the cluster does not answer", broker.ErrTimedOut)
	}
	return fmt.Errorf("%w: the cluster does not answer: %s", broker.ErrTimedOut, reason.Error())
}

// watch asks until the condition holds or ctx ends, and reports whether it holds. It also returns true
// if the connection is broken, so that the caller gets the error from its next call.
func (s *requestSender) watch(ctx context.Context, data []byte) bool {
	for ctx.Err() == nil {
		wait := cmp.Or(simulated.WatchInterval, longestWatch)
		if deadline, limited := ctx.Deadline(); limited {
			wait = min(wait, time.Until(deadline))
		}
		s.mu.Lock()
		until := protocol.Condition{Position: s.position, Wait: wait, Data: data}
		r := protocol.Request{Kind: protocol.WatchRequest, Client: s.client, Session: s.session}
		r.Data = s.level.Append(nil, until)
		broken := s.broken != nil
		s.mu.Unlock()
		if broken {
			return true
		}
		if a, err := s.attempt(ctx, protocol.Encode(s.level, r), wait+attemptTime); err != nil {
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

// newID returns the ID of a client or a replica. Tests replace it.
var newID = random.System.Uint64
