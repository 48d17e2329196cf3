package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

func payloadsOf(records []base.ConsumerRecord) (all string) {
	for i := range records {
		all += records[i].Payload
	}
	return all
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
