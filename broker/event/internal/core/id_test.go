package core

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

func (r *replica) sendWith(o base.SendOptions) (sent base.Sent) {
	r.call(1, func() { sent = block.Must(r.Send("t", "", o, true)) })
	return sent
}

func (r *replica) cancel(id string) (cancelled bool) {
	r.call(1, func() { cancelled = block.Must(r.Broker.Cancel("t", id)) })
	return cancelled
}

func (r *replica) setIDWindow(window time.Duration) {
	r.call(1, func() { block.Must(r.Broker.SetIDWindow("t", window)) })
}

// EX-38. The sender begins to wait before the broker has any id.
func TestIDs_ASenderLearnsWhenTheirRoomIsFree(t *testing.T) {
	r := newEmptyReplica(t, 9, broker.Options{MaxBytes: 128})
	r.call(1, func() {
		block.Must(r.Broker.Create("t", 1))
		block.Must(r.Broker.CreateGroup("t", "g", base.ByPartition))
	})
	r.send(0, strings.Repeat("x", 64))
	r.sendWith(base.SendOptions{ID: "a"})
	second := r.sendWith(base.SendOptions{})
	r.seekTo(0, 1)
	require.Equal(t, never, r.SenderDue(second.Waiting))
	assert.True(t, second.NeedsExpiry)
	require.Less(t, r.ExpiryDue(), never)
	r.expireAt(r.ExpiryDue())
	assert.Zero(t, r.SenderDue(second.Waiting))
	assert.Equal(t, never, r.ExpiryDue())
}

// A salvage may leave several delayed records with one id. A replica that has restored a snapshot must find the same
// one as the others.
func TestIDs_OfSeveralDelayedRecords(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		r := newReplica(t, 9, 1)
		m := r.join(1, "g", "m", base.Rules{})
		for _, due := range []int64{5000, 2000, 4000, 3000} {
			r.call(1, func() {
				r.Replicated.call.HasNoDuplicates = true
				block.Must(r.Send("t", "", base.SendOptions{ID: "a", NotBefore: time.UnixMilli(due)}, false))
			})
		}
		r.now = 2000
		r.take(m, 1)
		for _, firstDue := range []int64{3000, 4000, 5000} {
			assert.Equal(t, firstDue, r.topic.delays.first)
			if restarts {
				r.restart()
			}
			require.True(t, r.cancel("a"))
		}
		assert.False(t, r.cancel("a"))
	}
}

// Otherwise a topic with a long backlog and a short window would copy all its ids after each pause of its senders.
func TestIDs_AreSweptOnlyIfManyWindowsHaveEnded(t *testing.T) {
	r := newReplica(t, 1000, 1)
	r.call(1, func() { block.Must(r.Broker.CreateGroup("t", "g", base.ByPartition)) })
	r.setIDWindow(time.Second)
	sent := 0
	sendAndPause := func(count int) {
		for range count {
			r.sendWith(base.SendOptions{ID: strconv.Itoa(sent)})
			sent++
		}
		r.expireAt(r.now + 2000)
	}
	table := &block.Must(r.Broker.topics.find("t")).ids.recent
	sendAndPause(300)
	first := stored.HashID("0")
	slots := table.shard(first).slots
	sendAndPause(1)
	assert.Same(t, &slots[0], &table.shard(first).slots[0])

	r.seekTo(0, 301)
	sendAndPause(120)
	_, found := table.get(first)
	assert.False(t, found)
}

// Only a call that may change something ends a window.
func TestIDs_AreNotCountedAfterTheirWindow(t *testing.T) {
	r := newReplica(t, 9, 1)
	count := func() (n int64) {
		r.call(1, func() {
			v := block.Must(r.Broker.View("t"))
			defer v.Close()
			n, _ = v.IDs()
		})
		return n
	}
	r.sendWith(base.SendOptions{ID: "a"})
	r.now += time.Hour.Milliseconds()
	r.sendWith(base.SendOptions{ID: "b"})
	assert.EqualValues(t, 2, count())
	r.now++
	assert.EqualValues(t, 1, count())
}

// The state of a file has the periods, and the file reserves room for only a few.
func TestIDs_SharePeriods(t *testing.T) {
	r := newReplica(t, 100, 1)
	r.setIDWindow(16 * time.Second)
	for i := range 6 {
		r.sendWith(base.SendOptions{ID: strconv.Itoa(i)})
		r.now += 500
	}
	want := []stored.IDPeriod{{First: 1000, Last: 2000, Count: 3}, {First: 2500, Last: 3500, Count: 3}}
	assert.Equal(t, want, r.Snapshot().Topics["t"].IDs.Periods)

	r.setIDWindow(time.Hour)
	assert.False(t, r.expireAt(100_000), "a file would write the call")
}

// A replica may still have a forgotten id in its table, but all must have the same snapshot.
func TestIDs_ASnapshotHasOnlyThoseThatAreRemembered(t *testing.T) {
	r := newReplica(t, 9, 1)
	r.setIDWindow(0)
	m := r.join(1, "by-key", "m", base.Rules{Order: base.ByKey})
	for _, id := range []string{"in flight", "settled"} {
		r.sendWith(base.SendOptions{ID: id})
	}
	settlements := []base.Settlement{r.take(m, 2)[1].Settle(base.Ack)}
	r.call(1, func() {
		block.Must(r.Next(base.Taken{}, m, settlements, 0, base.NextOptions{}, base.Batch{}))
		for i := range 30 { // the groups have no order
			block.Must(r.Broker.CreateGroup("t", strconv.Itoa(i), base.ByPartition))
		}
	})
	r.topic.ids.remember(stored.HashID("gone"), stored.IDPlace{Offset: 5, Gone: true})
	want := []stored.ID{{Hash: stored.HashID("in flight"), Place: stored.IDPlace{Key: stored.HintOf(0)}}}
	for range 5 {
		assert.Equal(t, want, r.Snapshot().Topics["t"].IDs.Recent)
	}
}

// A replica that kept other ids than isRemembered would find other duplicates after its next snapshot.
func TestIDs_TheFilterAgreesWithTheSearch(t *testing.T) {
	r := newReplica(t, 999, 1)
	r.setIDWindow(0)
	r.retainBytes(1 << 20)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	random := rand.New(rand.NewPCG(1, 0))
	var inFlight []base.ConsumerRecord
	for step := range 240 {
		if step%40 < 25 {
			r.send(0, strconv.Itoa(random.IntN(5)))
		}
		if step%80 == 79 {
			r.rewind(0)
		}
		inFlight = append(inFlight, r.next(m, 9, base.NextOptions{}, base.Batch{}).Records...)
		if len(inFlight) > 0 && step%4 != 0 {
			i := random.IntN(len(inFlight))
			r.settle(m, inFlight[i], []base.Outcome{base.Ack, base.Reject}[step%2])
			r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{inFlight[i].Delivery})) })
			inFlight = slices.Delete(inFlight, i, i+1)
		}
		keeps := r.topic.ids.newFilter()
		for offset := range r.topic.partitions[0].end() {
			place := stored.IDPlace{Offset: offset}
			require.Equal(t, r.topic.ids.isRemembered(place), keeps(place), "step %d, offset %d", step, offset)
		}
	}
}

func TestIDTable_Sorted(t *testing.T) {
	var table idTable
	var want []stored.ID
	isEven := func(p stored.IDPlace) bool { return p.Offset%2 == 0 }
	for i := range int64(2000) {
		id := stored.ID{Hash: stored.HashID(strconv.FormatInt(i, 10)), Place: stored.IDPlace{Offset: i}}
		table.put(id, func() idFilter { return keepAll })
		if isEven(id.Place) {
			want = append(want, id)
		}
	}
	slices.SortFunc(want, stored.CompareIDs)
	assert.Equal(t, want, table.sorted(isEven))
}

// EX-41
func TestDelayed_PagesHaveEachRecordOnce(t *testing.T) {
	r := newReplica(t, 100, 3)
	random := rand.New(rand.NewPCG(1, 1))
	var want, got []stored.DueTime
	for i := range int64(200) {
		due := 1 + random.Int64N(50)
		r.sendWith(base.SendOptions{NotBefore: time.UnixMilli(due)})
		want = append(want, stored.DueTime{Due: due, Number: i + 1})
	}
	slices.SortFunc(want, stored.DueTime.Compare)
	var last stored.DueTime
	for range 67 {
		for d := range (View{topic: r.topic}).Delayed(last.Due, last.Number, 3) {
			last = stored.DueTime{Due: d.Due.UnixMilli(), Number: d.Sequence}
			got = append(got, last)
		}
	}
	assert.Equal(t, want, got)
}

func BenchmarkSnapshotIDs(b *testing.B) {
	r := block.Must(NewReplicated(1, broker.Options{}, nil))
	block.Must(r.Broker.Create("t", 1))
	t := block.Must(r.Broker.topics.find("t"))
	t.ensureIDs()
	for i := range 2_000_000 {
		t.ids.remember(stored.HashID(strconv.Itoa(i)), stored.IDPlace{})
	}
	for b.Loop() {
		t.ids.snapshot()
	}
}

// A page in the middle of a million records.
func BenchmarkDelayed(b *testing.B) {
	r := block.Must(NewReplicated(1, broker.Options{}, nil))
	block.Must(r.Broker.Create("t", 1))
	t := block.Must(r.Broker.topics.find("t"))
	for range 1_000_000 {
		t.delay(0, stored.Record{}, stored.IDHash{}, timing{due: 1 + rand.Int64N(1e9)})
	}
	for b.Loop() {
		for range (View{topic: t}).Delayed(5e8, 0, base.MaxPage) {
			break
		}
	}
}

// A slot has only some bits of the hash.
func TestIDTable_ComparesTheWholeHash(t *testing.T) {
	var table idTable
	for low := range uint64(200) {
		id := stored.ID{Hash: stored.IDHash{Low: low * low * low}}
		_, found := table.get(id.Hash)
		require.False(t, found)
		table.put(id, func() idFilter { return keepAll })
	}
}

// A cluster writes a snapshot while it applies the next calls.
func TestIDs_ASnapshotKeepsItsPeriods(t *testing.T) {
	r := newReplica(t, 9, 1)
	r.sendWith(base.SendOptions{ID: "a"})
	periods := r.Snapshot().Topics["t"].IDs.Periods
	r.sendWith(base.SendOptions{ID: "b"})
	assert.EqualValues(t, 1, periods[0].Count)
}

func TestIDs_ABatchThatHasWaitedIsNoDuplicateOfItself(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.join(1, "g", "m", base.Rules{})
	r.send(0, "first", "second")
	r.call(1, func() {
		sent := block.Must(r.SendMany("t", []base.ProducerRecord{{ID: "a"}, {ID: "a"}}, true))
		block.Must(r.Broker.SeekTo("t", "g", base.End))
		receipts, _, err := r.StopSend(sent.Waiting)
		require.NoError(t, err)
		assert.Equal(t, []base.Receipt{{Offset: 2}, {Offset: 2, Duplicate: true}}, receipts)
	})
}

// EX-52. Otherwise the forgotten place in a run of a file would come back when the new place expires.
func TestIDTable_ANewPlaceStillHidesOlderPlaces(t *testing.T) {
	var table idTable
	for _, place := range []stored.IDPlace{{Gone: true, Hides: true}, {Offset: 1}} {
		table.put(stored.ID{Place: place}, func() idFilter { return keepAll })
	}
	assert.Equal(t, []stored.ID{{Place: stored.IDPlace{Offset: 1, Hides: true}}}, table.sorted(keepAll))
}

// EX-36
func TestIDs_AreKeptByTheWindowOfAnyGroup(t *testing.T) {
	r := newReplica(t, 9, 1)
	r.setIDWindow(0)
	r.sendWith(base.SendOptions{ID: "a"})
	r.take(r.join(1, "by-key", "m", base.Rules{Order: base.ByKey}), 1)
	for i := range 30 { // the groups have no order
		r.join(1, strconv.Itoa(i), "m", base.Rules{})
		r.sendWith(base.SendOptions{ID: "a"})
	}
	assert.EqualValues(t, 1, r.topic.partitions[0].end())
}

// Otherwise the replicas of an earlier release would have another state.
func TestIDs_OfAnOldClientHaveNoHintOfTheKey(t *testing.T) {
	r := newMixedReplica(t, 9, 1)
	r.atLevel(codec.Find-1, func() { r.sendWith(base.SendOptions{ID: "a", Key: "k"}) })
	assert.Zero(t, r.Snapshot().Topics["t"].IDs.Recent[0].Place.Key)
}
