package natscluster

// A client may not ask JetStream anything, so a replica does these parts of a check. It reads only from the leaders of
// the streams, so a check covers one copy.

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	// pageServerQuestion has no valid level, so it differs from every request.
	pageServerQuestion = "\x00page server"
	// pageServerAnswer precedes the name. It begins with a level, as isAnswer demands.
	pageServerAnswer = "\x01page server "
)

// PageServer returns the name of the server that leads the stream of snapshots. It returns "" if no replica tells the
// name, or if the stream has only one copy.
func (t *transport) PageServer(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, storeTime)
	defer cancel()
	answer, _ := t.Request(ctx, []byte(pageServerQuestion)) // the check itself reports an outage
	if name, found := bytes.CutPrefix(answer, []byte(pageServerAnswer)); found {
		return string(name)
	}
	return ""
}

func (r *Replica) tellPageServer(question *nats.Msg) {
	answer := pageServerAnswer
	info, err := r.log.info(context.Background(), "EBS_", "")
	if err == nil && info.Cluster != nil && len(info.Cluster.Replicas) > 0 {
		answer += info.Cluster.Leader
	}
	r.reply(question, []byte(answer))
}

// CheckStart counts a fault only if it comes twice, because a saver may drop the snapshot and the entries meanwhile,
// and a server that stops hides messages.
func (l *streamLog) CheckStart(ctx context.Context, end uint64) (err error) {
	const attempts = 200 // enough for an election, and for consumers that NATS places elsewhere
	// Tail keeps state in its log, so the check needs a log of its own.
	own := &streamLog{conn: l.conn, js: l.js, dialer: l.dialer, entries: l.entries, snapshots: l.snapshots}
	for attempt, fault := 1, ""; ; attempt++ {
		switch err = own.readStart(ctx, end); {
		case err == nil || ctx.Err() != nil || attempt == attempts:
			return err
		case !errors.Is(err, broker.ErrDamaged) && !errors.Is(err, errUnreadable):
			time.Sleep(retryPause)
		case err.Error() == fault: // it names the snapshot or the entry
			return &remote.Error{Text: strings.Replace(fault, broker.ErrDamaged.Error()+": ", "", 1), Damaged: true}
		default:
			fault = err.Error()
			time.Sleep(answerTime / 2)
		}
	}
}

func (l *streamLog) readStart(ctx context.Context, end uint64) error {
	index, sequence, err := l.readIndex(ctx)
	last := describeIndex(index).Newest.Through
	if err = l.checkDeleted(l.snapshots, err); err != nil || last >= end { // that snapshot is newer than the check
		return err
	}
	info, err := l.info(ctx, "EB_", "")
	if err != nil {
		return err
	}
	l.onlyLeaderOf = info.Cluster
	l.appended.Store(true) // so that Tail fails if no entry comes
	err = l.Tail(ctx, last+1, func(e cluster.Entry) error {
		l.appended.Store(true)
		if e.Position > last+1 {
			return fmt.Errorf("%w: stream EB_%s lacks entry %d", broker.ErrDamaged, l.name, last+1)
		}
		if last = max(last, e.Position); last == end {
			return errors.New("enough")
		}
		return nil
	})
	if last < end {
		return err
	}
	if len(index) == 0 {
		return nil
	}
	sum := crc32.NewIEEE()
	_, err = io.Copy(sum, &chunkReader{ctx: ctx, log: l, index: sequence, rest: index[0]})
	if err == nil && sum.Sum32() != state.CRCResidue {
		err = fmt.Errorf("%w: chunks are missing or altered", broker.ErrDamaged)
	}
	if err != nil {
		return fmt.Errorf("snapshot through entry %d in stream EBS_%s: %w", index[0].Through, l.name, err)
	}
	return nil
}
