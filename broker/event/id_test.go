package event

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func (l line) sendID(id string) Receipt {
	return must(l.Send(l.t.Context(), "", SendOptions{ID: id, Partition: new(0)}))
}

func (l line) startIDs(ids ...string) *Sender {
	records := make([]ProducerRecord, len(ids))
	for i, id := range ids {
		records[i] = ProducerRecord{ID: id, Partition: new(0)}
	}
	return must(l.b.StartSendMany(l.Name(), records, Forever))
}

// EX-37. The ids come at all phases of a period, and there are enough of them for rebuilds of the table.
func TestID_IsRememberedForItsWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const step, steps = time.Second, 3600
		l := newLine(t, newBroker(t, 10), "t", 1)
		for i := range 3 * steps {
			require.False(t, l.sendID(strconv.Itoa(i)).Duplicate)
			l.ack(0)
			if first := i - steps; first >= 0 {
				require.True(t, l.sendID(strconv.Itoa(first)).Duplicate, "at the end of its window")
			}
			if old := i - steps - steps/16 - 1; old >= 0 && old%2 == 0 {
				require.False(t, l.sendID(strconv.Itoa(old)).Duplicate, "a sixteenth later")
				l.ack(0)
			}
			time.Sleep(step)
		}
		time.Sleep(DefaultIDWindow)
		synctest.Wait()
		assert.Zero(t, must(l.b.Inspect("t")).IDs, "without a call")
	})
}

// EX-36
func TestID_OutlastsItsWindowWhileItsRecordIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLine(t, newBroker(t, 10), "t", 1)
		must(l.Send(t.Context(), "", SendOptions{ID: "delayed", Delay: 3 * DefaultIDWindow}))
		l.sendID("retained")
		time.Sleep(2 * DefaultIDWindow)
		assert.True(t, l.sendID("retained").Duplicate)
		l.ack(0)
		assert.False(t, l.sendID("retained").Duplicate)
		l.ack(0)

		time.Sleep(2 * DefaultIDWindow)
		l.ack(0)
		time.Sleep(DefaultIDWindow)
		assert.Equal(t, Receipt{Offset: Delayed, Duplicate: true}, l.sendID("delayed"), "its window began in the log")
	})
}

// EX-38
func TestID_TheEndOfItsWindowMakesRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := must(New(10, Options{MaxBytes: 128}))
		defer b.Close() //nolint:errcheck // always nil
		l := newLine(t, b, "t", 1)
		other := newLine(t, b, "other", 1)
		for _, id := range []string{"a", "b"} {
			l.sendID(id)
			l.ack(0)
		}
		_, err := l.Send(t.Context(), "", SendOptions{ID: "c"})
		require.ErrorIs(t, err, broker.ErrFull)
		assert.ErrorContains(t, err, "128 in remembered ids")
		withID := must(l.b.StartSend(l.Name(), "", SendOptions{ID: "c"}, Forever))
		began := time.Now()
		must(other.Send(t.Context(), "", SendOptions{Timeout: Forever}))
		assert.Equal(t, DefaultIDWindow+time.Millisecond, time.Since(began))
		requirePublished(t, withID, Receipt{Offset: 2})
	})
}

// EX-38
func TestSetIDWindow_MakesRoomEarlier(t *testing.T) {
	for window, wait := range map[time.Duration]time.Duration{0: 0, time.Second: time.Second + time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			b := must(New(10, Options{MaxBytes: 100}))
			defer b.Close() //nolint:errcheck // always nil
			l := newLine(t, b, "t", 1)
			other := newLine(t, b, "other", 1, 0)
			assert.Zero(t, must(b.Inspect("t")).IDs)
			for _, id := range []string{"a", "b"} {
				l.sendID(id)
				l.ack(0)
			}
			sender := other.startOne(0)
			require.True(t, waits(sender))
			began := time.Now()
			must(b.SetIDWindow("t", window))
			require.NoError(t, sender.Wait(t.Context()))
			assert.Equal(t, wait, time.Since(began))
		})
	}
}

// EX-52
func TestID_ErrorsNameTheWayOut(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 1)
	latest := ProducerRecord{ID: "a", Delay: time.Hour, Latest: true}
	must(l.SendMany(t.Context(), []ProducerRecord{latest}, SendManyOptions{}))
	_, err := l.b.Forget("t", "a")
	assert.ErrorContains(t, err, "cancel")
	_, err = l.SendMany(t.Context(), []ProducerRecord{latest, latest}, SendManyOptions{})
	assert.ErrorContains(t, err, "latest of record 1")
	_, err = l.Send(t.Context(), "", SendOptions{Latest: true})
	assert.ErrorContains(t, err, "latest: needs an id")

	must(l.SendMany(t.Context(), make([]ProducerRecord, 2), SendManyOptions{}))
	_, err = l.Send(t.Context(), "", SendOptions{ID: "a", Latest: true, Timeout: Forever})
	assert.ErrorContains(t, err, "a send with latest does not wait for room")
	_, err = l.SendMany(t.Context(), []ProducerRecord{{ID: "a", Latest: true}}, SendManyOptions{Timeout: Forever})
	assert.ErrorContains(t, err, "a batch with latest does not wait for room")
}

// EX-52. The removal of the delayed record would make room for both.
func TestLatest_OvertakesNoSenderThatWaitsForBytes(t *testing.T) {
	l := newLine(t, must(New(10, Options{MaxBytes: 300})), "t", 1)
	must(l.Send(t.Context(), "", SendOptions{})) // an empty partition would always have room
	must(l.Send(t.Context(), string(make([]byte, 300)), SendOptions{ID: "a", Delay: time.Hour}))
	waiting := must(l.b.StartSend(l.Name(), "", SendOptions{Key: "k"}, Forever))
	_, err := l.Send(t.Context(), "", SendOptions{Key: "k", ID: "a", Latest: true})
	assert.ErrorContains(t, err, "max_bytes")
	_, err = l.SendMany(t.Context(), []ProducerRecord{{Key: "k", ID: "a", Latest: true}}, SendManyOptions{})
	assert.ErrorContains(t, err, "max_bytes")
	assert.True(t, must(l.b.Cancel("t", "a")))
	assert.Equal(t, []Receipt{{Offset: 1}}, must(waiting.Stop()))
}

// EX-53. The records need several steps.
func TestEndDelays_ReachesALongDelayWithoutSleeping(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const count, days = 2100, 24 * time.Hour
		b := must(New(count, Options{KafkaLimits: true}))
		defer b.Close() //nolint:errcheck // always nil
		must(b.Create("t", 1))
		var want, handled []string
		service := must(b.Serve("t", "g", func(_ context.Context, r *HeldRecord) error {
			handled = append(handled, r.Payload)
			return nil
		}, ServeOptions{}))
		defer service.Close() //nolint:errcheck // WaitIdle has the result
		for i := range count {
			want = append(want, strconv.Itoa(count-1-i))
			must(b.Send(t.Context(), "t", strconv.Itoa(i), SendOptions{Delay: 3*days - time.Duration(i)*time.Second}))
		}
		synctest.Wait()
		began := time.Now()
		assert.Equal(t, count, must(b.EndDelays("t")))
		require.NoError(t, service.WaitIdle(t.Context()))
		assert.Zero(t, time.Since(began))
		assert.Equal(t, want, handled)
	})
}

// EX-40
func TestSendMany_NamesThePartitionWithoutRoomForDelayedRecords(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 2)
	record := ProducerRecord{Partition: new(1), Delay: time.Hour}
	must(l.SendMany(t.Context(), []ProducerRecord{record}, SendManyOptions{}))
	_, err := l.SendMany(t.Context(), []ProducerRecord{record, record}, SendManyOptions{})
	assert.ErrorContains(t, err, "room for 1 of 2 delayed records in partition 1")
}

// EX-35, EX-40
func TestID_EndsTheWaitOfItsDuplicates(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 2, 0, 0)
	first := must(l.b.StartSend(l.Name(), "", SendOptions{ID: "a", Partition: new(0)}, Forever))
	second := must(l.b.StartSend(l.Name(), "", SendOptions{ID: "a", Partition: new(0)}, Forever))
	whole := l.startIDs("a", "a")
	part := l.startIDs("a", "b")
	last := must(l.b.StartSend(l.Name(), "", SendOptions{ID: "a", Partition: new(0)}, Forever))
	stopped := l.startIDs("b")
	_, err := stopped.Stop()
	require.ErrorIs(t, err, broker.ErrFull)

	l.ack(0)
	assert.False(t, waits(second) || waits(whole) || waits(last))
	duplicate := Receipt{Offset: 2, Duplicate: true}
	assert.Equal(t, []Receipt{{Offset: 2}}, must(first.Stop()))
	assert.Equal(t, []Receipt{duplicate}, must(second.Stop()))
	assert.Equal(t, []Receipt{duplicate, duplicate}, must(whole.Stop()))
	require.True(t, waits(part))

	must(l.Send(t.Context(), "", SendOptions{ID: "b", Partition: new(1), Delay: time.Hour}))
	delayed := Receipt{Partition: 1, Offset: Delayed, Duplicate: true}
	assert.Equal(t, []Receipt{duplicate, delayed}, must(part.Stop()))
	_, err = stopped.Stop()
	assert.ErrorIs(t, err, broker.ErrFull, "its result does not change")
}

// EX-40
func TestID_ABatchOfDuplicatesNeedsNoRoom(t *testing.T) {
	l := newLine(t, newBroker(t, 1), "t", 1, 0)
	batch := l.startIDs("a")
	must(l.Send(t.Context(), "", SendOptions{ID: "a", Delay: time.Hour}))
	requirePublished(t, batch, Receipt{Offset: Delayed, Duplicate: true})
}

// EX-40
func TestID_ADuplicateFreesTheRoomThatItHasReserved(t *testing.T) {
	for name, use := range map[string]func(line){
		"send": func(l line) { must(l.Send(t.Context(), "", SendOptions{ID: "a", Partition: new(1)})) },
		"send_many": func(l line) {
			must(l.b.StartSendMany(l.Name(), []ProducerRecord{{ID: "a", Partition: new(1)}}, Forever))
		},
	} {
		l := newLine(t, newBroker(t, 2), "t", 2, 0)
		batch := l.startIDs("a", "b")
		require.True(t, waits(batch), name)
		use(l)
		requirePublished(t, batch, Receipt{Partition: 1, Duplicate: true}, Receipt{Offset: 1})
	}
}

// EX-39
func TestCancel_WakesTheCallsThatWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := must(New(10, Options{MaxBytes: 100}))
		defer b.Close() //nolint:errcheck // always nil
		l := newLine(t, b, "t", 1)
		other := newLine(t, b, "other", 1, 0)
		must(l.Send(t.Context(), "", SendOptions{ID: "a", Delay: time.Hour}))
		sender := other.startOne(0)
		require.True(t, waits(sender))
		idle := make(chan error, 1)
		go func() { idle <- b.WaitIdle(t.Context(), "t", "g") }()
		synctest.Wait()
		require.True(t, must(b.Cancel("t", "a")))
		assert.False(t, waits(sender))
		synctest.Wait()
		require.Len(t, idle, 1)
		assert.NoError(t, <-idle)
	})
}

// EX-36. The other ids cause rebuilds of the table, which must keep the ids of a window.
func TestID_OfARecordInAWindowOutlastsManyOthers(t *testing.T) {
	b := newBroker(t, 10)
	must(b.Create("t", 1))
	must(b.SetIDWindow("t", 0))
	must(b.JoinWith("t", "g", "m", Rules{Order: ByKey}))
	isDuplicate := func(id, key string) bool {
		return must(b.Send(t.Context(), "t", "", SendOptions{ID: id, Key: key})).Duplicate
	}
	now := time.Now()
	settleNext := func(outcome Outcome) {
		r := must(b.NextAt("t", "g", "m", nil, 1, now)).Records[0]
		must(b.SettleWith("t", "g", "m", r.Settle(outcome), "", now))
	}
	sendOthers := func() {
		for i := range 3000 {
			require.False(t, isDuplicate(strconv.Itoa(i), ""))
			settleNext(Ack)
		}
	}
	isDuplicate("dead letter", "a")
	settleNext(Reject)
	isDuplicate("in flight", "a")
	inFlight := must(b.NextAt("t", "g", "m", nil, 1, now)).Records[0]
	isDuplicate("held back", "a")
	must(b.Redeliver("t", "g", Deliveries(must(b.Failures("t", "g")))))
	sendOthers()
	assert.True(t, isDuplicate("in flight", "a"))

	must(b.SettleWith("t", "g", "m", inFlight.Settle(Ack), "", now))
	require.Equal(t, "dead letter", must(b.NextAt("t", "g", "m", nil, 1, now)).Records[0].ID())
	sendOthers()
	assert.True(t, isDuplicate("held back", "a"), "behind the dead letter")
	assert.False(t, isDuplicate("in flight", "a"))
	assert.True(t, isDuplicate("dead letter", "a"), "it is redelivered")
}

// EX-39. The call has slept without a timer, because the first record waited for room.
func TestCancel_OfARecordThatWaitsForRoomWakesTheCallsForTheNextOne(t *testing.T) {
	replacement := SendOptions{ID: "a", Delay: time.Hour, Latest: true}
	for name, remove := range map[string]func(line){
		"cancel": func(l line) { must(l.b.Cancel("t", "a")) },
		"latest": func(l line) { must(l.Send(l.t.Context(), "", replacement)) },
	} {
		synctest.Test(t, func(t *testing.T) {
			l := newLine(t, newBroker(t, 2), "t", 1, 0, 0)
			must(l.Send(t.Context(), "", SendOptions{ID: "a", Delay: time.Second}))
			must(l.Send(t.Context(), "second", SendOptions{Delay: time.Second}))
			must(l.b.JoinWith("t", "fast", "m", Rules{}))
			must(l.b.Seek("t", "fast", 0, 2))
			consumer := must(l.Consumer("fast", "m"))
			taken := make(chan Taken, 1)
			go func() {
				records, _ := consumer.Next(t.Context(), nil, 1)
				taken <- records
			}()
			time.Sleep(2 * time.Second)
			remove(l)
			must(l.b.Seek("t", "g", 0, 2))
			synctest.Wait()
			require.Len(t, taken, 1, name)
			assert.Equal(t, "second", (<-taken).Records[0].Payload, name)
		})
	}
}
