package natscluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
)

const (
	heartbeat    = 500 * time.Millisecond
	maxIdleBeats = 4        // between an append and the next entry
	maxMissing   = 30       // answers in a row before a stream counts as deleted; a starting server may err
	tailBuffer   = 64 << 10 // entries; the server's flow control limits their bytes
)

var (
	errLostOnTheWay = errors.New("an entry was lost between the server and the replica")
	errStalled      = errors.New("new entries do not arrive; the servers may lack a majority or disk space")
	errMisplaced    = errors.New("JetStream places no consumer on that server")
)

// entryHeader marks the entries that replicas append. Replicas of 0.1.0 neither set nor read it.
var entryHeader = nats.Header{entryHeaderKey: {"1"}}

const entryHeaderKey = "EB"

// A streamLog is a [cluster.Log] on two streams. One goroutine calls Tail and Load.
type streamLog struct {
	conn *nats.Conn
	js   jetstream.JetStream
	*dialer
	origin             origin
	entries, snapshots jetstream.Stream
	missing            int // answers in a row that a stream does not exist
	read               sharedBookmark
	settings           *settingsCheck // nil if the operator trusts the servers
	onlyServer         string         // if set, consumers read only that server's copy

	full       chan struct{}                      // see Refusals
	receipts   atomic.Value                       // subject for the receipts of appends
	refusal    atomic.Pointer[jetstream.APIError] // why an append was refused, until the next append returns it
	appended   atomic.Bool                        // an append has happened since the last entry came
	progressed atomic.Bool                        // an entry or a chunk came since the replica last checked
}

// subject returns the subject of the entries, or the prefix of the subjects in the stream of snapshots.
func (l *streamLog) subject(s subject) string { return l.origin.subject(s, l.name) }

func (l *streamLog) Append(data []byte) error {
	l.appended.Store(true)
	receipts, _ := l.receipts.Load().(string)
	refusal := l.refusal.Swap(nil)
	err := l.conn.PublishMsg(&nats.Msg{
		Subject: l.subject(logSubject),
		Reply:   receipts,
		Header:  entryHeader,
		Data:    data,
	})
	switch {
	case refusal != nil:
		return errors.New(describe(refusal))
	case errors.Is(err, nats.ErrMaxPayload):
		err = checkPayload(l.conn.MaxPayload())
		publishRefusal(l.conn, l.name, broker.NoStorage, fmt.Sprint(err))
		return err
	}
	return nil // Tail reports an outage
}

func (l *streamLog) Refusals() <-chan struct{} { return l.full }

func (l *streamLog) Tail(ctx context.Context, from uint64, each func(cluster.Entry) error) error {
	t := &tail{log: l, from: l.origin.sequence(from)}
	t.each = func(m *nats.Msg, meta *nats.MsgMetadata) error { return l.handleEntry(m, meta, each) }
	return l.consume(ctx, l.entries, t)
}

func (l *streamLog) handleEntry(m *nats.Msg, meta *nats.MsgMetadata, each func(cluster.Entry) error) error {
	e := cluster.Entry{
		Position: l.origin.position(meta.Sequence.Stream),
		Time:     meta.Timestamp,
		Data:     m.Data,
		Unmarked: m.Header.Get(entryHeaderKey) == "",
	}
	switch {
	case m.Subject != l.subject(logSubject):
		return fmt.Errorf("%w: stream EB_%s was deleted and created again; if you have done that, "+
			"start this replica again", broker.ErrDamaged, l.name)
	case l.read.get().isLater(e.Position, e.Time): // a replica that has dropped its state would not notice
		return fmt.Errorf("%w: stream EB_%s was replaced or has lost its end: it has another entry %d",
			broker.ErrDamaged, l.name, e.Position)
	}
	err := each(e)
	if err == nil {
		l.read.advance(e)
	}
	return err
}

// consume creates a consumer for each call, which the server deletes when its subscription has ended.
// It avoids the ordered consumer of nats.go, which can stall for minutes after a server is killed.
func (l *streamLog) consume(ctx context.Context, s jetstream.Stream, t *tail) error {
	messages := make(chan *nats.Msg, tailBuffer)
	inbox := l.conn.NewInbox()
	receipts := l.conn.NewInbox()
	for _, subject := range []string{inbox, receipts} {
		subscription, err := l.conn.ChanSubscribe(subject, messages)
		if err != nil {
			return err
		}
		defer func() { _ = subscription.Unsubscribe() }() // fails only after Close
	}
	l.receipts.Store(receipts)
	err := l.createConsumer(ctx, s, inbox, t.from)
	if err == nil && l.settings != nil {
		// A restart of a server ends its consumers. So after a restart of a single server, or of all, no call is
		// answered before they have been asked.
		err = l.settings.run(ctx, quietTime)
	}
	silence := time.NewTimer(3 * heartbeat)
	for err == nil {
		select {
		case m := <-messages:
			switch m.Subject { // an entry keeps the subject of the log, and may have any header
			case receipts:
				t.handleReceipt(m)
				continue
			case inbox:
				err = t.control(m)
			default:
				err = t.deliver(m)
			}
			silence.Reset(3 * heartbeat)
		case <-silence.C:
			err = errors.New("the server sends no heartbeat")
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	return err
}

func (l *streamLog) createConsumer(ctx context.Context, s jetstream.Stream, inbox string, from uint64) error {
	if !l.conn.IsConnected() {
		return l.disconnected()
	}
	ctx, cancel := context.WithTimeout(ctx, 2*heartbeat) // short, because a dead server may have been chosen
	defer cancel()
	c, err := s.CreatePushConsumer(ctx, jetstream.ConsumerConfig{
		DeliverSubject: inbox, DeliverPolicy: jetstream.DeliverByStartSequencePolicy, OptStartSeq: from,
		AckPolicy: jetstream.AckNonePolicy, FlowControl: true, IdleHeartbeat: heartbeat,
		Replicas: 1, MemoryStorage: true, InactiveThreshold: answerTime,
	})
	if errors.Is(err, context.DeadlineExceeded) {
		err = errors.New("JetStream does not answer")
	}
	if err == nil && l.onlyServer != "" {
		if place := c.CachedInfo().Cluster; place == nil || place.Leader != l.onlyServer {
			return errMisplaced
		}
	}
	return l.checkDeleted(s, err)
}

// checkDeleted returns the error of a request, or [broker.ErrDamaged] if the stream stays missing.
func (l *streamLog) checkDeleted(s jetstream.Stream, err error) error {
	tellClients(l.conn, l.name, err)
	if !errors.Is(err, jetstream.ErrStreamNotFound) {
		l.missing = 0
		return err
	}
	l.missing++
	if l.missing >= maxMissing {
		return fmt.Errorf("%w: stream %s was deleted, or the servers have lost their data; %s",
			broker.ErrDamaged, s.CachedInfo().Config.Name, lossAdvice)
	}
	return err
}

// A tail handles the messages of one consumer.
type tail struct {
	log       *streamLog
	from      uint64 // a sequence number
	each      func(*nats.Msg, *nats.MsgMetadata) error
	delivered uint64
	idleBeats int
	end       uint64 // the highest sequence number in a receipt, or 0
}

// handleReceipt passes on a refusal. Other streams may send receipts, too: in another JetStream domain
// even with the same name.
func (t *tail) handleReceipt(m *nats.Msg) {
	var receipt struct {
		jetstream.PubAck
		Error *jetstream.APIError `json:"error"`
	}
	_ = json.Unmarshal(m.Data, &receipt) // empty if the stream has no leader
	if receipt.Stream != "" && receipt.Stream != "EB_"+t.log.name {
		return
	}
	t.end = max(t.end, receipt.Sequence)
	if receipt.Error != nil {
		t.log.refusal.Store(receipt.Error)
		tellClients(t.log.conn, t.log.name, receipt.Error)
	}
	if receipt.Error != nil && isFull(receipt.Error) {
		select {
		case t.log.full <- struct{}{}:
		default:
		}
	}
}

// stalled returns the error of a tail that gets no entries. The log is damaged if all new entries got
// positions that the replica has passed. Asking for the stream's last position would prove nothing,
// because a server that is behind may answer.
func (t *tail) stalled() error {
	if t.delivered > 0 || t.end == 0 || t.end >= t.from {
		return errStalled
	}
	return fmt.Errorf("%w: stream EB_%s was replaced or has lost its end: it ends at entry %d, but had reached %d; "+
		"bring back the right servers, or restore a backup",
		broker.ErrDamaged, t.log.name, t.log.origin.position(t.end), t.log.origin.position(t.from))
}

func (t *tail) deliver(m *nats.Msg) error {
	meta, err := m.Metadata()
	if err != nil {
		return err
	}
	t.delivered++
	if meta.Sequence.Consumer != t.delivered {
		return errLostOnTheWay
	}
	t.idleBeats = 0
	t.log.appended.Store(false)
	if t.delivered > 1 { // the replica reads the first entry for the second time
		t.log.progressed.Store(true)
	}
	return t.each(m, meta)
}

// control handles flow control, heartbeats and the end of the consumer.
func (t *tail) control(m *nats.Msg) error {
	if m.Header.Get("Status") != "100" {
		return fmt.Errorf("the server has ended the consumer: %s", m.Header.Get("Description"))
	}
	if resume := cmp.Or(m.Reply, m.Header.Get("Nats-Consumer-Stalled")); resume != "" {
		return t.log.conn.Publish(resume, nil)
	}
	if m.Header.Get("Nats-Last-Consumer") != strconv.FormatUint(t.delivered, 10) {
		return errLostOnTheWay
	}
	if t.log.appended.Load() {
		t.idleBeats++
	}
	if t.idleBeats > maxIdleBeats { // the consumer may be on a server that is behind
		return t.stalled()
	}
	return nil
}
