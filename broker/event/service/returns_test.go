package service

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

// giveBack releases a new delivery of the record at this offset, and reports whether the next worker names the record.
func giveBack(r *Returns, offset, delivery int64, delay time.Duration) bool {
	d := &Delivery{Record: Record{Offset: offset, Attempt: 1, Delivery: delivery}}
	r.add(&Group{}, d, Release, delay)
	return r.takeDue(&Group{}, &d.Record)
}

// SV-39.
func TestReturns_NameOneDelayedRecordInAMinute(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var r Returns
		var named [][2]int64
		for round := range int64(20) {
			for offset := range int64(3) {
				if giveBack(&r, offset, 1+round, 30*time.Second) {
					named = append(named, [2]int64{1 + round, offset})
				}
			}
			time.Sleep(30 * time.Second)
		}
		assert.Equal(t, [][2]int64{{10, 0}, {12, 1}, {14, 2}}, named)
		assert.Zero(t, r.due.Load())
	})
}

func TestReturns_CountADeliveryOnceAndOnlyInFlight(t *testing.T) {
	var r Returns
	for i := range int64(2 * namingReturns) {
		assert.False(t, giveBack(&r, 0, 1, 0))
		r.add(&Group{}, &Delivery{Record: Record{Delivery: 1 + i}, settled: true}, Release, 0)
	}
	assert.Zero(t, r.due.Load())
}

func TestReturns_TellTheRecordsOfANewTopicFromTheOld(t *testing.T) {
	var r Returns
	for i := range int64(namingReturns) {
		r.add(&Group{}, &Delivery{Record: Record{Delivery: 1 + i, Attributes: strconv.FormatInt(i, 10)}}, Release, 0)
	}
	assert.Zero(t, r.due.Load())
}

func TestReturns_ForgetWhenTheyAreFull(t *testing.T) {
	var r Returns
	for i := range int64(3 * maxRemembered) {
		giveBack(&r, i, 1+i, 0)
	}
	assert.LessOrEqual(t, len(r.counts), maxRemembered)
}

// SV-39. The cases cover the releases of a loop and of a handler.
func TestReturns_CountTheHandlersThatAStopGivesUpOn(t *testing.T) {
	for name, giveUp := range map[string]func(rig){
		"stop":  func(r rig) { r.StopAndWait(expired(), true, Caller{}) },
		"close": func(r rig) { r.Close() },
	} {
		withRig(t, Options{Returns: new(Returns)}, func(t *testing.T, r rig) {
			r.begin()
			giveUp(r)
			assert.Len(t, r.options.Returns.counts, 1, name)
		})
	}
}
