package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// A yieldScene has a member with retry_for. The record "a" of partition 0 has failed once, and is due again.
type yieldScene struct {
	*replica
	m base.Member
}

func inYieldScenes(t *testing.T, test func(*testing.T, yieldScene)) {
	for _, order := range bothOrders {
		t.Run(string(order), func(t *testing.T) {
			s := yieldScene{replica: newReplica(t, 1000, 2)}
			s.now = time.Hour.Milliseconds()
			s.m = s.join(1, "g", "m", base.Rules{
				Order: order, RetryFor: time.Hour, Backoff: time.Second, MaxBackoff: time.Second, HandOver: time.Minute,
			})
			s.send(0, "a")
			s.fail(s.m)
			test(t, s)
		})
	}
}

// offered returns the payloads of the records that the member gets, and releases the record "b".
func (s yieldScene) offered() (payloads []string) {
	for _, record := range s.next(s.m, 9, base.NextOptions{}, base.Batch{}).Records {
		payloads = append(payloads, record.Payload)
		if record.Payload == "b" {
			s.settle(s.m, record, base.Release)
		}
	}
	return payloads
}

// SV-27, FI-11
func TestYield_LastsAsLongAsTheFailedRetry(t *testing.T) {
	inYieldScenes(t, func(t *testing.T, s yieldScene) {
		s.fail(s.m)
		s.send(1, "b")
		s.setClockBack()
		s.now += 4999
		assert.Equal(t, []string{"b"}, s.offered())
		s.now++
		assert.ElementsMatch(t, []string{"a", "b"}, s.offered())
	})
}

// SV-27
func TestYield_FollowsARejectedRetryButNoSuccess(t *testing.T) {
	for outcome, want := range map[base.Outcome][]string{base.Reject: {"b"}, base.Ack: {"b", "c"}} {
		inYieldScenes(t, func(t *testing.T, s yieldScene) {
			retry := s.take(s.m, 1)[0]
			s.send(1, "c")
			s.fail(s.m)
			s.settle(s.m, retry, outcome)
			s.send(0, "b")
			assert.ElementsMatch(t, want, s.offered())
		})
	}
}

// SV-27
func TestYield_AFailedBatchDoesNotQueueBehindDueRetries(t *testing.T) {
	for waited, want := range map[int64]int{999: 0, 1000: 2} {
		inYieldScenes(t, func(_ *testing.T, s yieldScene) {
			s.settle(s.m, s.take(s.m, 1)[0], base.Fail)
			s.send(1, "b")
			failed := []base.Settlement{s.take(s.m, 1)[0].Settle(base.Fail)}
			s.now += waited
			s.call(1, func() {
				block.Must(s.Next(base.Taken{}, s.m, failed, 0, base.NextOptions{}, base.Batch{Failed: true}))
			})
			s.take(s.m, want)
		})
	}
}
