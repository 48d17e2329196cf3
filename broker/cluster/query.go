package cluster

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Callers find these by type assertions, so a changed signature would otherwise switch a feature off.
var (
	_ remote.Addresser      = (*client)(nil)
	_ remote.DeadlineClient = (*client)(nil)
	_ remote.DiskUser       = (*client)(nil)
	_ remote.Downloader     = (*client)(nil)
	_ remote.Identifier     = (*client)(nil)
	_ remote.LoggingClient  = (*client)(nil)
	_ remote.Monitor        = (*client)(nil)
	_ remote.Querier        = (*client)(nil)
)

// longestAttempt is the time in which the slowest link carries a request and an answer of MaxPart bytes.
const longestAttempt = attemptTime + attemptTime*protocol.MaxPart/protocol.SmallPart

var (
	errAnswerLost = fmt.Errorf("%w: the replica that was answering has stopped, "+
		"or has dropped the rest of its answer", broker.ErrTimedOut)
	errBusy = fmt.Errorf("%w: the replica is sending too many long answers", broker.ErrTimedOut)
)

// Query implements [remote.Querier]. It starts again if the replica is lost between two parts of its answer.
func (c *client) Query(ctx context.Context, call []byte) ([]byte, error) {
	limited, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	defer context.AfterFunc(c.open, cancel)()
	for c.open.Err() == nil {
		var value bytes.Buffer
		err := c.sender.query(limited, protocol.Query{System: c.system, Call: call}, c.timeout, &value)
		if err == nil {
			return value.Bytes(), nil
		}
		if !errors.Is(err, errAnswerLost) && c.open.Err() == nil {
			return nil, err
		}
	}
	return nil, broker.ErrClosed
}

// query writes the answer, which may have any length. The timeout applies to each part. After
// errAnswerLost, the caller may discard what was written and call query again.
func (s *requestSender) query(ctx context.Context, q protocol.Query, timeout time.Duration, to io.Writer) error {
	for q.ID = cmp.Or(q.ID, random.System.Uint64()); ; {
		a, err := s.fetch(ctx, q, timeout)
		if err == nil {
			_, err = to.Write(a.Data)
		}
		if err != nil || !a.More {
			return err
		}
		q.Call = nil
		q.Source = a.Source
		q.Skip += int64(len(a.Data))
	}
}

// fetch asks for one part until it comes. Replicas with another log are silent; the renewal of
// the lease finds them, and ends the connection.
func (s *requestSender) fetch(ctx context.Context, q protocol.Query, timeout time.Duration) (protocol.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	limit := attemptTime
	if q.Skip > 0 || q.Page != "" {
		limit = longestAttempt
	}
	var lastError error
	for busy := false; ; limit = min(2*limit, longestAttempt) {
		r, broken := s.encodeQuery(q)
		switch {
		case broken != nil:
			return protocol.Answer{}, broken
		case ctx.Err() != nil && busy:
			return protocol.Answer{}, withCancel(ctx, errBusy)
		case ctx.Err() != nil:
			return protocol.Answer{}, withCancel(ctx, s.explainTimeout(lastError))
		}
		a, err := s.attempt(ctx, r, limit)
		switch {
		case errors.Is(err, broker.ErrInvalidArgument):
			return a, err
		case err != nil || a.Busy:
			if ctx.Err() == nil {
				lastError = err
				busy = a.Busy
			}
			sleep(ctx, retryPause)
		case a.Forgotten:
			return a, errAnswerLost
		case a.Error != nil:
			return a, a.Error
		default:
			return a, nil
		}
	}
}

// encodeQuery returns the request, or the reason why the connection has ended.
func (s *requestSender) encodeQuery(q protocol.Query) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	q.Position = s.position
	return protocol.Encode(s.level, s.next(protocol.QueryRequest, s.level.Append(nil, q))), s.broken
}
