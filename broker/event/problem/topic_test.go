package problem_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
)

func TestProblems_FindsAnOverdueRecord(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		s.delay("a", time.Hour)
		s.delay("b", 2*time.Hour)
		time.Sleep(time.Hour - time.Second)
		assert.Empty(t, s.problems(), "nothing is due")
		time.Sleep(12 * time.Second)
		assert.Equal(t, []string{
			"no_groups : The topic has 2 records, but no group. A delayed record has been due for 11 s.",
		}, s.problems())
		must(s.CreateGroup("t", "g", order))
		assert.Equal(t, []string{"no_members g: Nobody runs this group. A delayed record has been due for 11 s."},
			s.problems())
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		assert.Empty(t, s.problems(), "the member may be about to ask")
		time.Sleep(behindAfter)
		assert.Equal(t, []string{"behind g: The members take no records. A delayed record has been due for 5 min."},
			s.problems())
	})
}

func TestProblems_BlamesNoFastGroupForAnOverdueRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, 2)
		must(s.JoinWith("t", "fast", "m", event.Rules{}))
		must(s.CreateGroup("t", "slow"))
		s.send("a", "b")
		s.settle("fast", event.Ack, "")
		s.settle("fast", event.Ack, "")
		s.delay("c", time.Minute)
		time.Sleep(time.Hour)
		const late = " A delayed record has been due for 59 min."
		assert.Equal(t, []string{
			"no_members slow: Nobody runs this group, and its lag is 2 records." + late,
			"full : 1 partition of 1 reached the capacity of 2 records, so senders wait or fail." + late,
		}, s.problems())
		status := must(s.Inspect("t"))
		assert.Zero(t, problem.WaitingSince(&status, &status.Groups[0], time.Now()))
	})
}

func TestProblems_FindsATopicThatMaxBytesBlocks(t *testing.T) {
	s := shop{must(event.New(10, event.Options{MaxBytes: 1024})), t}
	must(s.Create("t", 2))
	must(s.JoinWith("t", "g", "m", event.Rules{}))
	must(s.Publish("t", 0, strings.Repeat("x", 900)))
	assert.Equal(t, []string{
		"nearly_full : The broker stores 932 bytes, and its max_bytes is 1.0 kB. At that limit, senders wait or fail.",
	}, s.problems())
	must(s.Publish("t", 0, strings.Repeat("x", 900)))
	assert.Equal(t, []string{
		"full : The broker has reached max_bytes, so senders to 1 partition of 2 wait or fail.",
	}, s.problems(), "an empty partition still has room")
	assert.Contains(t, must(s.Problems())[0].Advice, "The group g of t has the highest lag")
}

func TestProblems_FindsIDsThatKeepTheBrokerFull(t *testing.T) {
	s := shop{must(event.New(10, event.Options{MaxBytes: 1024})), t}
	for _, topic := range []string{"t", "other", "without"} {
		must(s.Create(topic, 1))
		must(s.JoinWith(topic, "g", "m", event.Rules{}))
	}
	send := func(topic string, id int) error {
		at, err := s.Send(t.Context(), topic, "", event.SendOptions{ID: fmt.Sprint(id)})
		if err == nil {
			must(s.Seek(topic, "g", 0, at.Offset+1))
		}
		return err
	}
	for id := range 15 {
		require.NoError(t, send("other", id))
	}
	require.Len(t, s.problems(), 1)
	assert.Regexp(t, "^nearly_full .* Remembered ids take 960 bytes", s.problems()[0])
	assert.Contains(t, must(s.Problems())[0].Advice, "set_id_window")
	must(s.Publish("t", 0, strings.Repeat("x", 100)))
	assert.Equal(t, []string{"full : The broker has reached max_bytes, so senders to 1 partition of 1 wait or fail. " +
		"The broker remembers 15 ids, 0 of them for this topic, in 960 bytes. That is at least half of max_bytes.",
	}, s.problems())
	must(s.Seek("t", "g", 0, 1))

	require.NoError(t, send("t", 0))
	require.ErrorIs(t, send("t", 1), broker.ErrFull)
	all := must(s.InspectAll())
	alone := must(problem.Find(s.Broker, map[string]event.TopicStatus{"t": all["t"]}, all, time.Now()))
	require.Len(t, alone, 1)
	assert.Contains(t, alone[0].Text, "The broker remembers 16 ids, 1 of them for this topic, in 1,024 bytes.")
	assert.Contains(t, alone[0].Advice, "set_id_window")

	must(s.SetIDWindow("other", 0))
	assert.Empty(t, s.problems())
}

func TestProblems_FindsATopicThatABatchBlocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, 3)
		must(s.JoinWith("t", "g", "m", event.Rules{}))
		s.send("a")
		batch := make([]event.ProducerRecord, 3)
		go func() { _, _ = s.SendMany(t.Context(), "t", batch, event.SendManyOptions{Timeout: time.Minute}) }()
		synctest.Wait()
		assert.Equal(t, []string{"full : A batch waits for more room, and has reserved what is free in " +
			"1 partition of 1, so senders wait or fail."}, s.problems())
		time.Sleep(2 * time.Minute)
		assert.Empty(t, s.problems())
	})
}

func TestProblems_FindsTooManyDelayedRecords(t *testing.T) {
	s := newShop(t, 2)
	s.delay("a", time.Hour)
	assert.Empty(t, s.problems())
	s.delay("b", time.Hour)
	assert.Equal(t, []string{
		"full : 1 partition of 1 reached the capacity of 2 delayed records, so a send with a delay fails.",
	}, s.problems())
}

// EX-50
func TestProblems_BlamesAReplayOnlyIfItHasUsedUpTheHistory(t *testing.T) {
	s := newShop(t, 10)
	check := func(full, liveLag int, history event.History, pausedSince time.Time) []problem.Found {
		return must(problem.Find(s.Broker, map[string]event.TopicStatus{"t": {
			Partitions: 1, Capacity: 10, Full: full, Retained: 500, History: history,
			Groups: []event.GroupStatus{
				{Name: "live", Members: []string{"m"}, Lag: liveLag},
				{Name: "report", Members: []string{"m"}, Lag: 900, Replaying: true, PausedSince: pausedSince},
			},
		}}, nil, time.Now()))
	}
	bySize := event.History{MaxBytes: 1000}
	for _, paused := range []time.Time{{}, time.Now()} {
		assert.Empty(t, check(0, 1, bySize, paused), "more records than the capacity are no problem")
		assert.Contains(t, check(1, 1, bySize, paused)[0].Advice, "the replay of report have used up the max_bytes")
		for _, history := range []event.History{bySize, {Duration: time.Hour}} {
			p := check(1, 10, history, paused)[0]
			assert.Contains(t, p.Advice, "live has the highest lag of the groups that do not replay.")
			assert.NotContains(t, p.Text+p.Advice, "report")
		}
	}
}
