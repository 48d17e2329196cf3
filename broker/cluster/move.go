package cluster

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	// copyLease is how long the replicas keep the parts of an import whose client is silent.
	copyLease = time.Minute
	// importRate is the bytes per second at which even a slow replica applies an import.
	importRate = 4 << 20
)

// A Move is for package transfer. It is a session that copies brokers into or out of a cluster. It has no broker of
// its own, and so creates none. It is not safe for concurrent use.
type Move struct {
	sender  *requestSender
	timeout time.Duration // the limit of each request
}

// WithMove is for package transfer. It calls use with a new session, and then closes the transport.
func WithMove(ctx context.Context, t Transport, timeout time.Duration, use func(*Move) error) error {
	defer t.Close()
	if timeout == 0 {
		timeout = defaultTimeout
	}
	if err := remote.CheckTimeout(timeout); err != nil {
		return err
	}
	sender := &requestSender{transport: t, level: codec.Latest, hello: protocol.Hello{Lease: copyLease}}
	opening, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := sender.open(opening); err != nil {
		return ctxerr.Add(ctx, err)
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), remote.Grace)
		defer cancel()
		_ = sender.end(ctx, protocol.CloseRequest) // if it fails, the end of the lease does the same
	}()
	return use(&Move{sender, timeout})
}

// Occupants returns the brokers that the cluster has already, by name.
func (m *Move) Occupants(ctx context.Context) (found map[string]*remote.ExistingBroker, err error) {
	var data bytes.Buffer
	if err := m.sender.query(ctx, protocol.Query{Occupants: true}, m.timeout, &data); err != nil {
		return nil, ctxerr.Add(ctx, err)
	}
	return found, m.sender.level.Decode(data.Bytes(), &found)
}

// A spaceChecker is a [Transport] that can ask whether the log has space for an import.
type spaceChecker interface {
	// CheckSpace takes the bytes of the import, and the most that it may take together with the log and the snapshots.
	CheckSpace(ctx context.Context, size, peak int64) error
}

// Import sends an archive through the log. The cluster gets all its brokers with the last part, or none if
// [remote.ExistingBroker.CheckReplace] refuses one. Only after [broker.ErrUnknownOutcome] may a failed import have
// happened.
func (m *Move) Import(ctx context.Context, a *archive.Archive, written remote.Meter) error {
	to := &partSender{Move: m, ctx: ctx}
	last, err := to.sendImport(a, written)
	if err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	// The end of ctx would only hide the outcome now.
	limit := m.timeout + time.Duration(to.sent/importRate)*time.Second
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	answered, err := m.sender.repeat(ctx, m.sender.next(last, nil), false)
	var result remote.Result
	if err == nil {
		m.sender.countAnswer()
		err = m.sender.level.Decode(answered.Data, &result)
	}
	switch {
	case err != nil:
		return fmt.Errorf("%w: the cluster has not confirmed the last part, "+
			"so it has either everything or nothing (%s)", broker.ErrUnknownOutcome, err.Error())
	case result.Error != nil:
		return result.Error
	}
	return nil
}

// A partSender sends what it gets as parts.
type partSender struct {
	*Move
	ctx  context.Context
	sent int64
}

// sendImport sends all but the last request, and returns the kind of that request.
func (p *partSender) sendImport(a *archive.Archive, written remote.Meter) (last protocol.Kind, err error) {
	u, err := newUploadSender(p, a)
	if err != nil {
		return 0, err
	}
	if t, ok := p.sender.transport.(spaceChecker); ok {
		if err := t.CheckSpace(p.ctx, a.Size, peakOf(a, u != nil)); err != nil {
			return 0, err
		}
	}
	if u != nil {
		return protocol.CommitRequest, u.sendAll(a, written)
	}
	return protocol.ImportRequest, p.sendArchive(a, written)
}

// peakOf estimates the most bytes that an import takes on a server, if the replicas have the default options.
func peakOf(a *archive.Archive, isUpload bool) int64 {
	const copies = 3 // data outside pages is in the log, and in the snapshots that are saved meanwhile
	if !isUpload {
		return copies * a.Size
	}
	paged := a.Size - a.MessageSize
	log := min(3*paged, 4*defaultSnapshotBytes) // with the reserve
	return paged + paged/8 + log + copies*a.MessageSize
}

func (p *partSender) sendArchive(a *archive.Archive, written remote.Meter) error {
	parts := bufio.NewWriterSize(written.Writer(p), protocol.MaxPart)
	if err := a.Write(parts, p.sender.level); err != nil {
		return err
	}
	return parts.Flush()
}

func (p *partSender) Write(data []byte) (n int, err error) {
	for n < len(data) {
		part := data[n:min(n+protocol.MaxPart, len(data))]
		if err := p.send(protocol.PartRequest, part); err != nil {
			return n, err
		}
		n += len(part)
		p.sent += int64(len(part))
	}
	return n, nil
}

func (p *partSender) send(k protocol.Kind, part []byte) error {
	ctx, cancel := context.WithTimeout(p.ctx, p.timeout)
	defer cancel()
	sender := p.sender
	switch a, err := sender.repeat(ctx, sender.next(k, part), false); {
	case err == nil:
		sender.countAnswer()
		var result remote.Result
		if sender.level.Decode(a.Data, &result) == nil && result.Error != nil { // a plain part has no result
			return result.Error
		}
		return nil
	case errors.Is(err, broker.ErrDiskFull):
		return err
	case ctx.Err() != nil:
		return ctxerr.Add(p.ctx, withCancel(ctx, sender.timeoutError()))
	default: // only the text, because without the last part the outcome is known
		return fmt.Errorf("the cluster has dropped the copy (%s)", err.Error())
	}
}
