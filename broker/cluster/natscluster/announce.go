package natscluster

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

const (
	announceInterval = 100 * time.Millisecond
	takeOverAfter    = 6 // intervals in which no older replica has announced itself
	// longPause is the time without an announcement after which a replica doubts that the streams are still its own.
	longPause = time.Second

	digestKey    = "Digest"
	originKey    = "Origin" // absent up to version 0.6.0
	digestFormat = "%x %d %x"
	youngest     = "~" // an ID that makes no replica stand by
)

// announce starts or stops taking calls, and tells the other replicas if this one is healthy. It
// ignores errors, because it soon runs again.
func (r *Replica) announce(ctx context.Context) {
	healthy := r.core.Healthy() && r.renewTrust(ctx)
	serve := r.standBy.Add(-1) < 0 && healthy
	if calls := r.calls.Load(); serve && calls == nil {
		// Without a queue group, because a paused replica would keep its share of the calls.
		calls, _ = r.log.conn.Subscribe(callSubject.of(r.log.name), r.handleCall)
		r.calls.Store(calls)
		r.logger.Info("answering clients", "id", r.id)
	} else if !serve && calls != nil {
		_ = calls.Drain()
		r.calls.Store(nil)
		r.logger.Info("standing by", "id", r.id)
	}
	if healthy {
		_ = r.log.conn.PublishMsg(r.announcement())
	}
}

// A trust says when a replica was last sure of its log.
type trust struct {
	at         time.Time
	reconnects uint64 // they reveal the pause of a virtual machine whose clocks have stood still
}

func (t *trust) isRecent() bool { return t != nil && since(t.at) < longPause }

// renewTrust reports whether the replica is sure of its log, and asks the servers after a pause. The health of a
// replica that wakes up is stale. If it announced a deleted log, its older ID would stop the replicas of the new log.
func (r *Replica) renewTrust(ctx context.Context) bool {
	now := &trust{time.Now(), r.log.conn.Stats().Reconnects}
	if last := r.trust.Load(); !last.isRecent() || last.reconnects != now.reconnects {
		err := r.log.checkLog(ctx)
		isOtherLog := errors.Is(err, errNotOwnLog)
		if isOtherLog && !r.hasWarned {
			r.logger.Warn("answering no clients; the streams were replaced, or a clock went back", "error", err)
		}
		r.hasWarned = isOtherLog
		if err != nil {
			return false
		}
		now.at = time.Now()
	}
	r.trust.Store(now)
	return true
}

// announcement has the replica's ID as its data. The digest is a header, which replicas of 0.1.0 ignore.
func (r *Replica) announcement() *nats.Msg {
	d := r.core.LogDigest()
	return &nats.Msg{Subject: healthySubject.of(r.log.name), Data: []byte(r.id), Header: nats.Header{
		digestKey: {fmt.Sprintf(digestFormat, d.Log, d.Position, d.Sum)},
		originKey: {strconv.FormatUint(uint64(r.log.origin), 10)},
	}}
}

// listen subscribes to the announcements, and waits for the first if another replica runs. Otherwise a
// new replica with another log could answer clients before it hears of the others.
func (r *Replica) listen(ctx context.Context) error {
	conn := r.log.conn
	subject := healthySubject.of(r.log.name)
	ctx, heard := context.WithTimeout(ctx, answerTime) // unhealthy replicas are silent
	defer heard()
	replies, err := conn.Subscribe(conn.NewInbox(), func(m *nats.Msg) {
		if hasNoResponders(m) {
			heard()
		}
	})
	if err != nil {
		return err
	}
	defer func() { _ = replies.Unsubscribe() }()                        // fails only after Close
	_ = conn.PublishRequest(subject, replies.Subject, []byte(youngest)) // an error only makes the wait longer
	_, err = conn.Subscribe(subject, func(m *nats.Msg) {
		if r.handleAnnouncement(m) {
			heard()
		}
	})
	if err == nil {
		<-ctx.Done()
	}
	return err
}

// handleAnnouncement reports whether the message comes from a running replica.
func (r *Replica) handleAnnouncement(m *nats.Msg) bool {
	peer := cluster.Peer{Name: string(m.Data), Leads: len(m.Data) > 0 && string(m.Data) < r.id}
	if peer.Name == youngest {
		return false
	}
	if peer.Leads {
		r.standBy.Store(takeOverAfter)
	}
	// The announcements for a deleted log may come late, and must not stop the replicas of the new log. But they then
	// come at once, while a running replica goes on announcing itself.
	from, _ := strconv.ParseUint(m.Header.Get(originKey), 10, 64)
	if origin(from) < r.log.origin && r.earlierLog.extend() < longPause {
		return false
	}
	digest := &peer.Digest
	_, err := fmt.Sscanf(m.Header.Get(digestKey), digestFormat, &digest.Log, &digest.Position, &digest.Sum)
	if err == nil && peer.Name != r.id {
		r.core.Compare(peer)
	}
	return true
}

// A streak is a series of events without a longPause.
type streak struct{ first, last time.Time }

// extend adds an event, and returns how long the streak has lasted.
func (s *streak) extend() time.Duration {
	now := time.Now()
	if now.Sub(s.last) >= longPause {
		s.first = now
	}
	s.last = now
	return now.Sub(s.first)
}
