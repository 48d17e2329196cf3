package service

import (
	"strings"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// SV-32.
func TestThrottle_LimitsEachKindOfEntryAndSumsUpTheRest(t *testing.T) {
	d := &Delivery{Record: Record{LastLoss: "lost"}}
	for name, test := range map[string]struct {
		limit    int
		describe func(*reporter) *notice.Entry
		error    string
	}{
		"timeout": {101, func(r *reporter) *notice.Entry { return r.describeTimeout(d, settled, nil, "a", 0) }, "a"},
		"no room": {101, func(r *reporter) *notice.Entry { return r.describeSettlement(d, Fail, "b", noRoom) }, "b"},
		"loss":    {1000, func(r *reporter) *notice.Entry { return r.describeLoss(&d.Record) }, ""},
	} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			for range test.limit {
				require.NotNil(t, test.describe(r.reporter), name)
			}
			assert.Nil(t, test.describe(r.reporter), name)
			pass(summaryDelay)
			assert.Equal(t, test.error, attribute(r.notices()[0].Entry, "last_error"), name)
		})
	}
}

// SV-32.
func TestThrottle_BeginsAnewAfterASummaryAndAPeriod(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		throttle := &r.reporter.throttle
		for i := range maxLines[deadLetterLine] + 1 {
			throttle.admitFailure(&Record{Offset: int64(i)}, strings.Repeat("x", 1000), deadLettered)
		}
		pass(summaryDelay)
		first := r.notices()[0].Entry
		assert.Equal(t, "1", attribute(first, "dead_letters"))
		assert.Len(t, attribute(first, "last_error"), loggedReasonBytes)

		for range maxLines[lossLine] + 1 {
			throttle.admit(lossLine)
		}
		pass(summaryDelay)
		assert.Equal(t, r.group.describeLeftOut(1, 0), r.notices()[0].Entry)

		pass(throttlePeriod)
		_, hasStack := throttle.admitFailure(&Record{}, "new", deadLettered)
		assert.True(t, hasStack)
	})
}

func TestThrottle_RemembersABoundedNumberOfErrorsWithoutTheirDigits(t *testing.T) {
	assert.Equal(t, errorClass("record 10 failed"), errorClass("record 9 failed"))
	assert.NotEqual(t, errorClass("a."), errorClass("b."))
	assert.NotEqual(t, errorClass("a."), errorClass("a,"))
	var set recent[int]
	for i := range maxRemembered + 1 {
		set.add(i)
	}
	assert.Len(t, set, 1)
}

// The C interface reuses the memory of a reason.
func TestThrottle_KeepsACopyOfEachText(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		buffer := []byte("first")
		r.reporter.throttle.admitFailure(&Record{}, unsafe.String(&buffer[0], len(buffer)), settled)
		copy(buffer, "other")
		_, hasStack := r.reporter.throttle.admitFailure(&Record{}, "first", settled)
		assert.False(t, hasStack)
	})
}
