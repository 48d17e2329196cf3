package natscluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
)

// ErrExists means that [Create] has found both streams.
var ErrExists = errors.New("the cluster exists already")

// Create creates the streams of a new cluster. It waits and fails like [StartReplica].
//
// It fails with [ErrExists] if both streams exist. So it cannot be a part of each start, where it would one day replace
// lost data by an empty broker. If only the stream of snapshots is missing, it creates that stream.
func Create(ctx context.Context, url, name string, o ReplicaOptions) error {
	opener, err := newOpener(url, name, o)
	if err != nil {
		return err
	}
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	c := &creation{opener: opener, origin: newOrigin()}
	l, err := opener.wait(ctx, refuse, c.attempt)
	switch cause := context.Cause(ctx); {
	case err == nil:
	case errors.Is(cause, ErrUnsuitable), errors.Is(cause, broker.ErrUnreachable): // a refusal
		return cause
	case cause != nil:
		return ctxerr.Add(ctx, fmt.Errorf("%w: the streams are not ready: %w; "+
			"start all servers, and check that their routes connect", broker.ErrTimedOut, cmp.Or(c.last, err)))
	default:
		return err
	}
	defer l.conn.Close()
	switch {
	case l.origin == c.origin:
	case !c.hasAskedForSnapshots:
		return ErrExists
	case l.origin.position(l.entries.CachedInfo().State.FirstSeq) > 1:
		opener.logger.Warn("the snapshots are missing, and the log lacks its beginning; "+
			"keep the running replicas alive, and see with `eventbroker check` what they have saved",
			"stream", "EBS_"+name)
	}
	return nil
}

// A creation has what the attempts of [Create] share. A request may have worked although its answer has not come.
type creation struct {
	*opener
	origin               origin // of the log, if this creation makes it
	hasAskedForSnapshots bool
	last                 error // of the last attempt that was not cut short
}

func (c *creation) attempt(ctx context.Context, l *streamLog) (err error) {
	defer func() {
		if ctx.Err() == nil {
			c.last = err
		}
	}()
	silent, err := c.checkAddresses(l.conn)
	if err != nil {
		return err
	}
	if len(silent) > 0 { // the streams would have one copy, and NATS would delete them when the server joins the others
		return unsuitable("server: %s runs alone, and %s did not answer; "+
			"give the servers a cluster block with routes, or give only one address",
			l.conn.ConnectedAddr(), strings.Join(silent, " and "))
	}
	copies := c.copies(l.conn)
	for {
		switch err = l.findStreams(ctx, copies); {
		case !errors.Is(err, jetstream.ErrStreamNotFound):
			return err
		case l.entries == nil:
			err = c.createLog(ctx, l.js, copies)
		default:
			c.hasAskedForSnapshots = true
			err = createStream(ctx, l.js, "EBS_"+c.name, l.subject(snapshotSubject)+".*", copies, 0)
		}
		if err != nil {
			return err
		}
	}
}

func (c *creation) createLog(ctx context.Context, js jetstream.JetStream, copies int) error {
	_, err := findStream(ctx, js, "EBS_"+c.name)
	if err == nil {
		if _, err = findStream(ctx, js, "EB_"+c.name); !errors.Is(err, jetstream.ErrStreamNotFound) {
			return err // another creation was faster
		}
		return unsuitable("stream EB_%s: it is lost, because EBS_%[1]s exists; check the servers' folders. "+
			"To restore a backup or start from nothing, first delete EBS_%[1]s", c.name)
	}
	if !errors.Is(err, jetstream.ErrStreamNotFound) {
		return err
	}
	return createStream(ctx, js, "EB_"+c.name, c.origin.subject(logSubject, c.name), copies, c.origin.sequence(1))
}

func createStream(ctx context.Context, js jetstream.JetStream, name, subject string, copies int, first uint64) error {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	_, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: name, Subjects: []string{subject}, Replicas: copies,
		FirstSeq: first, Storage: jetstream.FileStorage, Discard: jetstream.DiscardNew, DenyDelete: true})
	if err != nil {
		return streamError(fmt.Sprintf("%s (servers needed to create it: %d)", name, copies), err)
	}
	return nil
}
