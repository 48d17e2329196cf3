package natscluster

// A client may not ask JetStream anything, so a replica does these parts of a check.

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var (
	errEnough    = errors.New("enough")
	errBadChunks = fmt.Errorf("%w: chunks are missing or altered", broker.ErrDamaged)
)

// CheckStart reads from the leaders of the streams.
func (l *streamLog) CheckStart(ctx context.Context, end uint64) error {
	// Tail keeps state in its log, so the check needs a log of its own.
	own := &streamLog{
		conn: l.conn, js: l.js, dialer: l.dialer, origin: l.origin, entries: l.entries, snapshots: l.snapshots,
	}
	return confirm(ctx, func() error { return own.readStart(ctx, end) })
}

// confirm repeats a read until it succeeds. It counts a fault only if it comes twice, because a saver may drop the
// snapshot and the entries meanwhile, and a server that stops hides messages.
func confirm(ctx context.Context, read func() error) error {
	const attempts = 200 // enough for an election, and for consumers that NATS places elsewhere
	for attempt, fault := 1, ""; ; attempt++ {
		switch err := read(); {
		case err == nil || ctx.Err() != nil || errors.Is(err, errOffline):
			return err
		case attempt == attempts:
			return errors.New(err.Error()) // an unconfirmed fault is no damage
		case !errors.Is(err, broker.ErrDamaged) && !errors.Is(err, errUnreadable):
			time.Sleep(retryPause)
		case err.Error() == fault: // it names the snapshot, the page or the entry
			return &remote.Error{Text: strings.Replace(fault, broker.ErrDamaged.Error()+": ", "", 1), Damaged: true}
		default:
			fault = err.Error()
			time.Sleep(answerTime / 2)
		}
	}
}

func (l *streamLog) readStart(ctx context.Context, end uint64) error {
	index, sequence, err := l.readIndex(ctx)
	if err = l.checkDeleted(l.snapshots, err); err != nil {
		return err
	}
	info, err := l.info(ctx, "EB_", "")
	if err != nil {
		return err
	}
	if l.onlyServer = ""; info.Cluster != nil && len(info.Cluster.Replicas) > 0 {
		l.onlyServer = info.Cluster.Leader
	}
	if err := l.readEntries(ctx, describeIndex(index).Newest.Through, end); err != nil || len(index) == 0 {
		return err
	}
	sum := crc32.NewIEEE()
	_, err = io.Copy(sum, &chunkReader{ctx: ctx, log: l, index: sequence, rest: index[0]})
	if err == nil && sum.Sum32() != state.CRCResidue {
		err = errBadChunks
	}
	return l.snapshotError(index[0], err)
}

// readEntries reads the entries after the position last, through end.
func (l *streamLog) readEntries(ctx context.Context, last, end uint64) error {
	if last >= end {
		return nil
	}
	l.appended.Store(true) // so that Tail fails if no entry comes
	err := l.Tail(ctx, last+1, func(e cluster.Entry) error {
		l.appended.Store(true)
		if e.Position > last+1 {
			return fmt.Errorf("%w: stream EB_%s lacks entry %d", broker.ErrDamaged, l.name, last+1)
		}
		if last = max(last, e.Position); last == end {
			return errEnough
		}
		return nil
	})
	if last < end {
		return err
	}
	return nil
}

// snapshotError names the snapshot in an error, and returns nil for nil.
func (l *streamLog) snapshotError(s snapshot, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("snapshot through entry %d in stream EBS_%s: %w", s.Through, l.name, err)
}
