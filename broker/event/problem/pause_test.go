package problem_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestProblems_APausedGroupIsNotStuck(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		groups := []string{"hung", "failing", "idle", "unrun"}
		for _, group := range groups[:3] {
			must(s.JoinWith("t", group, "m", event.Rules{Order: order}))
		}
		must(s.CreateGroup("t", "unrun", order))
		s.send("yacht")
		s.take("hung")
		s.settle("failing", event.Fail, "")
		s.settle("failing", event.Fail, "")
		for _, group := range groups {
			must(s.Pause("t", group))
		}
		time.Sleep(time.Hour)
		assert.Empty(t, s.problems())
		for _, group := range groups {
			must(s.Resume("t", group))
		}
		assert.Len(t, s.problems(), len(groups))
	})
}

func TestProblems_NamesThePauseThatFillsAPartition(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 2)
		must(s.CreateGroup("t", "billing", order))
		s.send("a", "b")
		must(s.CreateGroup("t", "innocent", event.End, order))
		must(s.Pause("t", "billing"))
		must(s.Pause("t", "innocent"))
		time.Sleep(time.Hour)
		assert.Equal(t, []string{"full : 1 partition of 1 reached the capacity of 2 records, so senders wait or " +
			"fail. The group billing has been paused for 60 min, and its lag is 2 records."}, s.problems())
		assert.Equal(t, "Resume billing to make room.", must(s.Problems())[0].Advice)
	})
}

func TestProblems_AReplayIsNotBehind(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.Retain("t", event.Retention{MaxBytes: 10_000}))
		must(s.CreateGroup("t", "g", order))
		s.send("a", "b")
		must(s.SeekTo("t", "g", event.End))
		s.send("c")
		time.Sleep(time.Hour)
		must(s.SeekTo("t", "g", event.Oldest))
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		for range 2 {
			assert.Empty(t, s.problems())
			s.settle("g", event.Ack, "")
		}
		assert.Equal(t, []string{"behind g: The lag is 1 record, and the longest wait is 60 min."}, s.problems())
	})
}
