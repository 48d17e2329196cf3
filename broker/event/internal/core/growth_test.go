package core

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// hide replaces the items by nil while the calls run, so that a call panics if it reads them.
func hide[T any](t *testing.T, items []*T, calls func()) {
	t.Helper()
	defer copy(items, slices.Clone(items))
	clear(items)
	require.NotPanics(t, calls)
}

func TestCalls_ReadNoIdleGroup(t *testing.T) {
	for _, retention := range []base.Retention{{}, {MaxBytes: 100, Duration: time.Hour}} {
		r := newReplica(t, 99, 1)
		b := &r.Broker
		m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
		r.send(0, "a", "b", "c", "d", "e")
		r.call(1, func() {
			block.Must(b.Retain("t", retention))
			for i := range 9 { // with 10 groups, one more fits into the floors and the list
				block.Must(b.CreateGroupAt("t", fmt.Sprint("idle", i), base.End, base.ByKey))
			}
		})
		r.ackAll(m, r.next(m, 1, base.NextOptions{}, base.Batch{}).Records)
		next := func(settlements ...base.Settlement) []base.ConsumerRecord {
			return block.Must(r.Next(base.Taken{}, m, settlements, 1, base.NextOptions{}, base.Batch{})).Records
		}
		r.call(1, func() {
			hide(t, b.topics.lookUp("t").groupList[1:], func() {
				record := next()[0]
				next(record.Settle(base.Ack))
				block.Must(r.Send("t", "", base.SendOptions{ID: "new"}, false))
				block.Must(b.CreateGroup("t", "new", base.ByPartition))
				block.Must(b.Seek("t", "new", 0, 4))
				block.Must(b.DeleteGroup("t", "new"))
			})
		})
	}
}

func TestSends_WakeAndMarkNoGroupWithoutMembers(t *testing.T) {
	r := newReplica(t, 99, 1)
	b := &r.Broker
	r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.call(1, func() {
		for i := range 9 {
			block.Must(b.CreateGroup("t", fmt.Sprint("idle", i), base.ByKey))
		}
	})
	r.send(0, "a")
	backlog := r.BacklogStatus(base.Member{Topic: "t", Group: "idle0"}, base.Blockers{})
	require.EqualValues(t, base.Never, backlog.Due)
	r.TakeChanges()
	hide(t, b.topics.lookUp("t").groupList[1:], func() {
		r.Begin(Call{Session: 1, Time: time.UnixMilli(1), Level: codec.Latest, Topic: "t"})
		r.Confine(ReachesTopic, "t", "", "")
		block.Must(r.Send("t", "", base.SendOptions{}, false))
		block.Must(r.Send("t", "", base.SendOptions{Delay: time.Hour}, false))
		assert.Len(t, r.AppendWakeUpTimes(nil), 1)
		r.End()
	})
	changes := r.TakeChanges()
	require.False(t, changes.All)
	isMarked := func(s remote.Subject) bool { return slices.Contains(changes.Subjects, s) }
	assert.True(t, slices.ContainsFunc(backlog.Subjects[:], isMarked), "a wait for an idle group learns of the delay")
}

func TestSummaries_ReadOnlyTheFirstFailingRecord(t *testing.T) {
	r := newReplica(t, 99, 1)
	b := &r.Broker
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, Backoff: time.Hour})
	r.send(0, "a", "b", "c", "", "", "a")
	for _, record := range r.take(m, 5) {
		r.settle(m, record, base.Fail)
	}
	topic, g := b.topics.findGroup("t", "g")
	hide(t, g.window(0).entries[1:], func() {
		assert.Equal(t, base.GroupPartition{Lag: 6, Attempts: 1}, View{topic}.Describe().Groups[0].Partitions[0])
		_, retrying, heldBack := GroupView{topic, g}.Work()
		assert.Equal(t, []int{5, 1}, []int{retrying, heldBack})
		assert.Zero(t, block.Must(b.Progress("t", "g")).Refused)
		assert.Zero(t, topic.partitions[0].firstNeeded())
		for record := range (GroupView{topic, g}).Unsettled(0, 0) {
			assert.Equal(t, "a", record.Payload)
			break
		}
		assert.Zero(t, block.Must(b.CreateGroup("t", "new", base.ByPartition)).Missed)
	})
	hide(t, g.window(0).backingOff, func() { assert.False(t, g.hasFailedReturn()) })
}

func TestResumeAndRetryNow_LeaveTheWatchOfDeliveriesAlone(t *testing.T) {
	r := newReplica(t, 99, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, Backoff: time.Hour})
	r.send(0, "a")
	r.settle(m, r.take(m, 1)[0], base.Fail)
	_, g := r.Broker.topics.findGroup("t", "g")
	changes := g.byName["m"].ensureChanges()
	changes.watch()
	r.call(1, func() {
		block.Must(r.Broker.SetPaused("t", "g", true))
		block.Must(r.Broker.SetPaused("t", "g", false))
		require.Equal(t, 1, block.Must(r.Broker.RetryNow("t", "g", nil)))
	})
	assert.NotNil(t, changes.changed)
}

func TestRecordsFrom_MergesALargeWindowFromEachOffset(t *testing.T) {
	r := newReplica(t, 99, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, Backoff: time.Hour})
	for i := range 90 {
		r.send(0, fmt.Sprint(i*i%37))
	}
	var unsettled []int64
	for i := range int64(90) {
		unsettled = append(unsettled, i)
	}
	for range 3 { // the acks mix the heap
		for _, record := range r.next(m, base.MaxRecords, base.NextOptions{}, base.Batch{}).Records {
			if record.Offset%4 == 3 {
				r.settle(m, record, base.Fail)
				continue
			}
			r.settle(m, record, base.Ack)
			unsettled = slices.DeleteFunc(unsettled, func(offset int64) bool { return offset == record.Offset })
		}
	}
	topic, g := r.Broker.topics.findGroup("t", "g")
	for i, from := range unsettled {
		var got []int64
		for record := range (GroupView{topic, g}).Unsettled(0, from) {
			got = append(got, record.Offset)
		}
		require.Equal(t, unsettled[i:], got)
	}
}
