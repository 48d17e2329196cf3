//go:build linux

package outage

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	backlogPartitions = 4
	backlogKeys       = 4 * backlogPartitions // also the records of a call
	leastBacklog      = 250 * backlogKeys     // 4 MB, many times the replicas' cache
)

// backlogGroups maps the name of each group to its order.
var backlogGroups = map[string]event.Order{"partition": event.ByPartition, "key": event.ByKey}

// A backlog has a sender of numbered records with ids, and groups that stay at least leastBacklog behind it. So every
// delivery comes from a page. All connections last through all faults.
type backlog struct {
	site
	sent, listed    atomic.Int64             // listed is the value of sent at the last snapshot
	taken           map[string]*atomic.Int64 // by group; all but the records of the last call are acknowledged
	sender, workers sync.WaitGroup
	stopping, ended atomic.Bool // the sender is told to stop; it has stopped
}

func numbered(n int64) event.ProducerRecord {
	return event.ProducerRecord{
		Payload:   strings.Repeat(fmt.Sprintf("%010d", n), 100),
		Key:       fmt.Sprint(n % backlogKeys),
		ID:        fmt.Sprint(n),
		Partition: new(int(n % backlogPartitions)),
	}
}

// numberOf fails unless the record is intact and at its position.
func numberOf(r event.ConsumerRecord) (int64, error) {
	n := r.Offset*backlogPartitions + int64(r.Partition)
	return n, expect(r.Payload == numbered(n).Payload, fmt.Sprintf("record %d has the payload %.30q", n, r.Payload))
}

func startBacklog(s site) *backlog {
	l := &backlog{site: s, taken: map[string]*atomic.Int64{}}
	s.t.Cleanup(l.sender.Wait) // after the brokers are closed
	s.t.Cleanup(l.workers.Wait)
	b := l.open(s.as("client") + "/orders")
	_, err := b.Create("t", backlogPartitions)
	require.NoError(s.t, err)
	for group, order := range backlogGroups {
		_, err := b.CreateGroup("t", group, order)
		require.NoError(s.t, err)
		taken := new(atomic.Int64)
		l.taken[group] = taken
		c := l.join(l.open(s.as("client")+"/orders"), group)
		l.workers.Go(func() { assert.NoError(s.t, l.work(c, taken), "group %s", group) })
	}
	conn, err := nats.Connect(s.URL(), nats.Timeout(longTimeout), nats.MaxReconnects(-1))
	require.NoError(s.t, err)
	s.t.Cleanup(conn.Close)
	_, err = conn.Subscribe("eventbroker.orders.snapshot.*.index", func(*nats.Msg) { l.listed.Store(l.sent.Load()) })
	require.NoError(s.t, err)
	l.sender.Go(func() { assert.NoError(s.t, l.send(b)) })
	l.awaitProgress()
	return l
}

func (l *backlog) open(address string) *event.Broker {
	b, err := eventbroker.At(l.t.Context(), address, eventbroker.Options{Timeout: longTimeout, Lease: time.Hour})
	require.NoError(l.t, err)
	l.t.Cleanup(func() { _ = b.Close() })
	return b
}

func (l *backlog) join(b *event.Broker, group string) *event.Consumer {
	topic, err := b.Topic("t")
	require.NoError(l.t, err)
	_, err = b.JoinWith("t", group, "m", event.Rules{Order: backlogGroups[group]})
	require.NoError(l.t, err)
	c, err := topic.Consumer(group, "m")
	require.NoError(l.t, err)
	return c
}

// A reading has the records that were sent, and that each group has taken.
type reading struct {
	sent, slowest int64
	taken         map[string]int64
}

func (l *backlog) reading() reading {
	t := reading{sent: l.sent.Load(), taken: map[string]int64{}}
	t.slowest = t.sent
	for group, taken := range l.taken {
		t.taken[group] = taken.Load()
		t.slowest = min(t.slowest, t.taken[group])
	}
	return t
}

// send adds an earlier record to each batch, whose id must make it a duplicate.
func (l *backlog) send(b *event.Broker) error {
	for !l.stopping.Load() && !l.t.Failed() {
		now := l.reading()
		if now.sent-now.slowest > leastBacklog+8*backlogKeys {
			time.Sleep(time.Millisecond)
			continue
		}
		if now.sent-l.listed.Load() > 16*backlogKeys {
			time.Sleep(200 * time.Millisecond) // otherwise tiny pages pile up in the replicas, and are never fetched
		}
		var records []event.ProducerRecord
		for n := range int64(backlogKeys) {
			records = append(records, numbered(now.sent+n))
		}
		if now.sent >= leastBacklog {
			records = append(records, numbered(now.sent-leastBacklog/2))
		}
		receipts, err := b.SendMany(l.t.Context(), "t", records, event.SendManyOptions{Timeout: longTimeout})
		if err != nil {
			return err
		}
		for i, r := range receipts {
			n := r.Offset*backlogPartitions + int64(r.Partition)
			if strconv.FormatInt(n, 10) != records[i].ID || r.Duplicate != (i == backlogKeys) {
				return fmt.Errorf("a send was lost or repeated: record %s has the receipt %+v", records[i].ID, r)
			}
		}
		l.sent.Add(backlogKeys)
	}
	return nil
}

func (l *backlog) work(c *event.Consumer, count *atomic.Int64) error {
	var acks []event.Settlement
	var ofKey [backlogKeys]int64
	for !l.t.Failed() {
		ended := l.ended.Load()
		lag := l.sent.Load() - count.Load()
		if lag <= leastBacklog && !ended {
			time.Sleep(time.Millisecond)
			continue
		}
		taken, err := private.Next(l.t.Context(), c, event.Taken{}, acks, backlogKeys, &private.NextOptions{})
		if err != nil {
			return err
		}
		for _, result := range taken.Settled {
			assert.Equal(l.t, event.Settled, result, "an acknowledgement was repeated")
		}
		if len(taken.Records) == 0 {
			return expect(lag == 0, fmt.Sprint(lag, " records are missing"))
		}
		acks = acks[:0]
		for _, r := range taken.Records {
			n, err := numberOf(r)
			if err != nil {
				return err
			}
			key := n % backlogKeys
			if due := ofKey[key]*backlogKeys + key; n != due {
				return fmt.Errorf("record %d came instead of record %d", n, due)
			}
			ofKey[key]++
			acks = append(acks, r.Settle(event.Ack))
		}
		count.Add(int64(len(acks)))
	}
	return nil
}

// awaitProgress waits until the sender and each group have finished a call that they began after now.
func (l *backlog) awaitProgress() {
	l.t.Helper()
	before := l.reading()
	l.await(func() error {
		now := l.reading()
		least := now.sent - before.sent
		for group := range backlogGroups {
			least = min(least, now.taken[group]-before.taken[group])
		}
		return expect(least > backlogKeys, fmt.Sprintf("the backlog stands still: %+v", now))
	})
}

// finish stops the sender, and lets the groups drain all records.
func (l *backlog) finish() {
	l.stopping.Store(true)
	l.sender.Wait()
	l.ended.Store(true)
	l.workers.Wait()
}

// killDuringBackup holds a backup after its first bytes until the victims are dead. It must succeed nevertheless.
func (l *backlog) killDuringBackup(k kill) {
	path := filepath.Join(l.t.TempDir(), "backup")
	begun, begin := context.WithCancel(l.t.Context())
	resumed, resume := context.WithCancel(l.t.Context())
	o := transfer.Options{Timeout: longTimeout, Progress: func(p transfer.Progress) {
		if p.Done > 0 {
			begin()
			<-resumed.Done()
		}
	}}
	before := l.reading()
	result := make(chan error, 1)
	go func() {
		defer begin()
		_, err := transfer.Backup(l.t.Context(), transfer.Home{URL: l.as("client"), Name: "orders"}, path, o)
		result <- err
	}()
	<-begun.Done()
	l.kill(k.victims...)
	resume()
	l.revive(k)
	require.NoError(l.t, <-result)
	l.verifyBackup(path, before, l.reading())
	require.NoError(l.t, os.RemoveAll(filepath.Dir(path)))
}

// verifyBackup restores a backup to a file, and requires the state of an instant between the two readings.
func (l *backlog) verifyBackup(path string, before, after reading) {
	restored := transfer.Home{Path: path + ".db"}
	_, err := transfer.Copy(l.t.Context(), transfer.Home{Path: path}, restored, transfer.Changes{}, transfer.Options{})
	require.NoError(l.t, err)
	b := l.open(restored.Path)
	topic, err := b.Describe("t")
	require.NoError(l.t, err)
	sent := topic.Partitions[0].Next * backlogPartitions
	require.GreaterOrEqual(l.t, sent, before.sent, "the backup lacks sends")
	require.LessOrEqual(l.t, sent, after.sent+backlogKeys)
	for group := range backlogGroups {
		settled := sent - l.drainBackup(l.join(b, group), sent)
		require.GreaterOrEqual(l.t, settled, before.taken[group]-backlogKeys, "the backup repeats records")
		require.LessOrEqual(l.t, settled, after.taken[group], "the backup lacks records")
	}
	require.NoError(l.t, b.Close())
}

// drainBackup requires that the records of each key follow each other up to the last batch, and returns their number.
func (l *backlog) drainBackup(c *event.Consumer, sent int64) (count int64) {
	var acks []event.Settlement
	due := map[int64]int64{} // key => number
	for more := true; more; more = len(acks) > 0 {
		taken, err := private.Next(l.t.Context(), c, event.Taken{}, acks, backlogKeys, &private.NextOptions{})
		require.NoError(l.t, err)
		acks = acks[:0]
		for _, r := range taken.Records {
			n, err := numberOf(r)
			require.NoError(l.t, err)
			if want, found := due[n%backlogKeys]; found {
				require.Equal(l.t, want, n, "the backup has lost or repeated a record")
			}
			due[n%backlogKeys] = n + backlogKeys
			acks = append(acks, r.Settle(event.Ack))
			count++
		}
	}
	for key, n := range due {
		require.Equal(l.t, sent+key, n, "the backup has a part of a batch")
	}
	return count
}
