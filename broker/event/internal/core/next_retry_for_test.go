package core

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

func payloadsOf(records []base.ConsumerRecord) (all string) {
	for i := range records {
		all += records[i].Payload
	}
	return all
}

// fail lets an attempt of 10 seconds fail, and waits 5 seconds.
func (r *replica) fail(m base.Member) (record base.ConsumerRecord, isDeadLetter bool) {
	record = r.next(m, 1, base.NextOptions{}, base.Batch{}).Records[0]
	r.now += 10_000
	isDeadLetter = r.settle(m, record, base.Fail) == base.DeadLettered
	r.restart()
	r.now += 5000
	return record, isDeadLetter
}

// SV-25. The retry time is 15 seconds when the second attempt fails, and 30 seconds when the third does.
func TestRetryFor_EachRecordHasItsOwnTime(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 9, 1)
		m := r.join(1, "g", "m", base.Rules{
			Order: order, RetryFor: 25 * time.Second, Backoff: 5 * time.Second, MaxBackoff: 5 * time.Second,
		})
		r.send(0, "a", "a")
		for range 2 { // the records, and then their redeliveries
			var letters []int64
			for range 2 {
				for attempt := 1; attempt <= 3; attempt++ {
					record, isDeadLetter := r.fail(m)
					require.Equal(t, attempt == 3, isDeadLetter, "%s: %+v", order, record)
					if isDeadLetter {
						letters = append(letters, record.Delivery)
					}
				}
			}
			r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", letters)) })
		}
	}
}

// CL-05
func TestRetryFor_TheThirdLossMakesADeadLetter(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 9, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order, RetryFor: time.Hour, HandOver: time.Minute})
		r.send(0, "killer", "killer")
		r.take(m, 1)
		r.lose()
		r.rewind(1) // forgets that loss; by key, the records stay in the window

		for range 2 { // the records, and then their redeliveries
			for range 2 * maxLosses {
				r.fail(m)
				r.take(m, 1)
				r.lose()
			}
			failures := block.Must(r.Broker.Failures("t", "g"))
			require.Len(t, failures, 2)
			for _, f := range failures {
				assert.Equal(t, 6, f.Record.Attempt, order)
				r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{f.Record.Delivery})) })
			}
		}
	}
}

// EX-23
func TestWindow_CountsBackoffsOnlyUntilAMemberOfTheirLevelJoins(t *testing.T) {
	for _, level := range []codec.Level{codec.Retries, codec.Latest} {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) { testWindowWidens(t, level) })
	}
}

func testWindowWidens(t *testing.T, level codec.Level) {
	r := newEmptyReplica(t, 9999, broker.Options{KafkaLimits: true})
	r.level = codec.LogRules - 1
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	rules := base.Rules{Order: base.ByKey, Backoff: time.Hour}
	var m base.Member
	r.atLevel(codec.Retries-1, func() { m = r.join(1, "g", "m", rules) })
	// In one call, because the invariants of a large window are slow.
	takeAll := func(outcome base.Outcome) (count int) {
		r.call(1, func() {
			var settlements []base.Settlement
			for {
				result := block.Must(r.Next(base.Taken{}, m, settlements, 1, base.NextOptions{}, base.Batch{}))
				if len(result.Records) == 0 {
					return
				}
				settlements = []base.Settlement{result.Records[0].Settle(outcome)}
				count++
			}
		})
		return count
	}
	isFull := func() bool { return r.topic.groups["g"].keys.hasFullWindow(0) }
	r.call(1, func() {
		for range 3 * base.MaxEntries {
			block.Must(r.Send("t", "", base.SendOptions{}, false))
		}
	})
	assert.Equal(t, base.MaxEntries, takeAll(base.Fail))
	assert.True(t, isFull())

	r.atLevel(level, func() { r.join(1, "g", "n", rules) })
	r.restart()
	assert.Zero(t, r.RecordDue(m))
	assert.Equal(t, base.MaxEntries, takeAll(base.Keep))
	assert.True(t, isFull())
}

// EX-45
func TestRetain_OnlyByTimeNeedsItsLevel(t *testing.T) {
	for level, isValid := range map[codec.Level]bool{codec.Retries - 1: false, codec.Retries: true} {
		r := newEmptyReplica(t, 9, broker.Options{MaxBytes: 1 << 20})
		r.level = level
		r.call(1, func() {
			block.Must(r.Broker.Create("t", 1))
			_, err := r.Broker.Retain("t", base.Retention{Duration: time.Hour})
			assert.Equal(t, isValid, err == nil, "level %d: %v", level, err)
		})
	}
}

// EX-23. Otherwise one worker would repeat the first record for an hour.
func TestRetryFor_ARetryWithoutABackoffTakesTurns(t *testing.T) {
	r := newReplica(t, 9, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, RetryFor: time.Hour})
	r.send(0, "x", "a", "b")
	var taken string
	for range 7 {
		record := r.next(m, 1, base.NextOptions{}, base.Batch{}).Records[0]
		taken += record.Payload
		r.restart()
		if record.Payload == "x" {
			r.settle(m, record, base.Fail)
			r.now++
		}
	}
	assert.Equal(t, "xxaxbxx", taken)
}

// SV-21. Otherwise each batch would have one record for as long as a retry is due.
func TestRetryFor_ABatchGoesOnBehindDueRetries(t *testing.T) {
	r := newReplica(t, 9, 2)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, RetryFor: time.Hour, Backoff: time.Second})
	r.send(1, "x", "y")
	for _, record := range r.take(m, 2) {
		r.settle(m, record, base.Fail)
	}
	r.now += 1000
	r.send(0, "a", "b", "c", "d")
	r.send(1, "A", "B", "C", "D")
	for _, want := range []string{"aAbB", "x", "cCdD", "y"} {
		assert.Equal(t, want, payloadsOf(r.next(m, 4, base.NextOptions{}, base.Batch{State: base.EmptyBatch}).Records))
	}
}
