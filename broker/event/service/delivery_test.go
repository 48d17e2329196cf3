package service

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A record is settled once, and the first settlement counts.
func TestSettle_OnlyTheFirstCounts(t *testing.T) {
	withRig(t, Options{Workers: 3}, func(t *testing.T, r rig) {
		isKept := func(number int64) bool {
			is, _ := r.Settle(number, Keep, 0, "")
			return is
		}
		first := r.begin()
		assert.True(t, isKept(1))
		r.m.during("next", func() {
			_, result := r.settler.settle(t.Context(), first.records(), Settlement{Outcome: Fail})
			assert.Equal(t, settledBefore, result)
		})
		r.Next(1, 1, Forever, 0)

		r.begin()
		r.Settle(2, Release, 0, "")
		r.m.fails("keep", answer(late))
		assert.True(t, isKept(2), "not revoked, because it is settled")
		assert.True(t, r.TryAck(2))

		r.begin()
		assert.False(t, isKept(3))
		r.Next(3, 3, Forever, 0)
		assert.Equal(t, []string{"ack 1", "release 2"}, r.m.takeSettled())
	})
}

// SV-37.
func TestSettle_SaysWhatBecomesOfARetry(t *testing.T) {
	for name, test := range map[string]struct {
		outcome                Outcome
		answer                 error
		counts                 bool
		message, then, backoff string
	}{
		"fail":         {Fail, nil, true, "handler failed", "retry", "1s"},
		"retry":        {retry, nil, true, "handler failed", "retry", "1m0s"},
		"an outage":    {retry, errOutage, false, "handler failed", "unknown", ""},
		"a release":    {Release, nil, true, "", "", ""},
		"no more room": {Fail, answer(noRoom), true, deadLettersAreFull, "", ""},
	} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			r.begin()
			r.m.fails(string(test.outcome), test.answer)
			counts, entry := r.Settle(1, test.outcome, time.Minute, "why")
			entry = cmp.Or(entry, &notice.Entry{})
			assert.Equal(t, test.counts, counts, name)
			assert.Equal(t, test.message, entry.Message, name)
			assert.Equal(t, test.then, attribute(entry, "then"), name)
			assert.Equal(t, test.backoff, attribute(entry, "backoff"), name)
		})
	}
	withRig(t, Options{OnError: true}, func(t *testing.T, r rig) {
		r.begin()
		r.FailHandler(1, errFirst, "")
		_, entry := r.Settle(1, Fail, 0, "why")
		assert.Nil(t, entry, "on_error replaces the entry")
	})
}

// SV-37. The worker still holds the record, because the call may be refused.
func TestSettle_IsTooLateWhileTheAcknowledgementTravels(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		var entry *notice.Entry
		r.m.during("next", func() { _, entry = r.Settle(1, Fail, 0, "") })
		r.TryNext(1, 1, Forever)
		require.NotNil(t, entry)
		assert.Equal(t, "a record is settled too late", entry.Message)
		assert.Equal(t, []string{"ack 1"}, r.m.takeSettled())
	})
}

// SV-39.
func TestFinish_MarksAReleaseAsAReturn(t *testing.T) {
	withRig(t, Options{Prefetch: 1, NewDelivery: withHandler}, func(t *testing.T, r rig) {
		d := r.begin()
		r.m.fails("release", answer(deadLettered))
		assert.Equal(t, remote.ReasonReturn+remote.NoFreeReturn, attribute(r.Finish(1, Release, ""), "reason"))
		assert.True(t, isCanceled(d))
	})
}

// SV-37.
func TestLateSettlements_WarnOnceAndOnlyOfALostFailure(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		assert.Nil(t, r.Finish(9, Fail, ""), "only a batch is failed in this way")
		assert.Nil(t, r.LateSettlements().DescribeFailedBatch(9, ""))
		r.begin()
		assert.Nil(t, r.LateSettlements().Describe(1, Fail, ""), "its body had not ended")
		assert.Nil(t, r.LateSettlements().Describe(9, Keep, ""))

		r.m.add(2)
		r.NextBatch(2, 0, 1, 0, Forever, Forever)
		r.Finish(2, Ack, "")
		r.NextBatch(2, 0, 1, 0, Forever, Forever)
		assert.Nil(t, r.Finish(9, Release, ""))
		assert.Nil(t, r.LateSettlements().DescribeFailedBatch(2, ""), "the end of its loop")
		assert.NotNil(t, r.LateSettlements().DescribeFailedBatch(9, ""))

		r.Finish(1, Fail, "")
		assert.Equal(t, "t", attribute(r.Finish(9, Fail, ""), "topic"))
		assert.Nil(t, r.LateSettlements().Describe(9, Fail, ""))
	})
}
