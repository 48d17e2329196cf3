package problem_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
)

func TestProblems_FindsAHungHandler(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		s.send("yacht", "book")
		s.take("g")
		time.Sleep(stuckAfter - time.Millisecond)
		assert.Empty(t, s.problems())
		time.Sleep(time.Hour)
		assert.Equal(t, []string{"stuck g: m has had a record for 60 min, and has not settled it."}, s.problems())
		assert.Equal(t, "yacht", must(s.Problems())[0].Record.Record.Payload)
	})
}

func TestProblems_NamesTheProcessOfAHungHandler(t *testing.T) {
	s := newShop(t, 10)
	member := "web-2-4711-vvuqw6ascwty"
	must(s.JoinWith("t", "g", member, event.Rules{}))
	s.send("yacht")
	must(s.NextAt("t", "g", member, nil, 1, time.Now().Add(-time.Hour)))
	assert.Contains(t, s.problems()[0], "it is process 4711 on the host web-2.")
}

func TestProblems_FindsARecordThatKeepsFailing(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		s.send("yacht")
		s.settle("g", event.Fail, "busy")
		assert.Empty(t, s.problems(), "one failure is normal")
		s.settle("g", event.Fail, "no credit")
		assert.Equal(t, []string{"failing g: A record has had 2 failed attempts."}, s.problems())
		p := must(s.Problems())[0]
		assert.Equal(t, []string{"no credit", "yacht"}, []string{p.Reason, p.Record.Record.Payload})

		s.settle("g", event.Reject, "give up")
		assert.Equal(t, []string{"dead_letters g: The group has 1 dead letter."}, s.problems())
		dead := must(problem.Find(s.Broker, must(s.InspectAll()), nil, time.Now()))[0]
		assert.Equal(t, []string{"give up", "yacht"}, []string{dead.Reason, dead.DeadLetter.Record.Payload})
	})
}

func TestProblems_TellsAnOutageFromAPoisonRecord(t *testing.T) {
	for failures, isOutage := range map[int]bool{2: true, 3: true, 4: false} {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour}))
		s.send("yacht")
		for i := range failures {
			must(s.RetryNow("t", "g"))
			s.settle("g", event.Fail, "no credit")
			if i == failures-2 {
				s.send("book")
			}
			if i >= failures-2 { // so the book fails twice
				s.settle("g", event.Fail, "no credit")
			}
		}
		p := must(s.Problems())[0]
		assert.Equal(t, "yacht", p.Record.Record.Payload)
		assert.Equal(t, isOutage, strings.Contains(p.Advice, "may be healthy"), failures)
	}
}

func TestProblems_FindsALongBackoff(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order, Backoff: time.Minute}))
		s.send("yacht")
		s.settle("g", event.Fail, "busy")
		s.send("book")
		assert.Equal(t, order == event.ByPartition, strings.Contains(s.problems()[0], "later records"))
		s.send("yacht")
		must(s.NextAt("t", "g", "m", nil, 2, time.Now()))
		assert.Equal(t, []string{"failing g: A record has had 1 failed attempt, and later records of its " +
			string(order) + " wait for it."}, s.problems())
	})
}

func TestProblems_FindsAFullWindow(t *testing.T) {
	s := newShop(t, 2)
	must(s.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour}))
	s.send("yacht", "castle")
	s.settle("g", event.Fail, "busy")
	s.settle("g", event.Fail, "busy")
	assert.Len(t, s.problems(), 1, "no other record waits")
	s.send("book")
	assert.Equal(t, "window_full g: Records of all keys wait in 1 partition, because too many earlier records are "+
		"not settled. The group is retrying 2 records.", s.problems()[0])
	must(s.RetryNow("t", "g"))
	s.settle("g", event.Ack, "")
	assert.Empty(t, s.problems())
}

func TestProblems_FindsRecordsWithoutAReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, 2)
		assert.Empty(t, s.problems())
		s.send("a")
		assert.Equal(t, []string{"no_groups : The topic has 1 record, but no group."}, s.problems())
		must(s.Join("t", "idle", "m"))
		assert.Empty(t, s.problems())
		must(s.CreateGroup("t", "unrun"))
		s.send("b")
		time.Sleep(behindAfter)
		assert.Equal(t, []string{
			"no_members unrun: Nobody runs this group, and its lag is 2 records.",
			"full : 1 partition of 1 reached the capacity of 2 records, so senders wait or fail.",
			"behind idle: The lag is 2 records, and the longest wait is 5 min.",
		}, s.problems())
	})
}

func TestProblems_ReadsFewRecordsButHidesNoProblem(t *testing.T) {
	s := newShop(t, 10)
	for i := range maxReads + 5 {
		must(s.JoinWith("t", fmt.Sprint(i), "m", event.Rules{}))
	}
	s.send("yacht")
	for i := range 2 * (maxReads + 5) {
		s.settle(fmt.Sprint(i/2), event.Fail, "")
	}
	problems := must(s.Problems())
	records := 0
	for _, p := range problems {
		assert.Equal(t, event.ProblemFailing, p.Kind)
		if p.Record != nil {
			records++
		}
	}
	assert.Equal(t, []int{maxReads + 5, maxReads}, []int{len(problems), records})
}

func TestProblems_GivesTheReasonOfTheFirstDeadLetter(t *testing.T) {
	s := newShop(t, 10)
	must(s.JoinWith("t", "g", "m", event.Rules{}))
	s.send("yacht", "castle")
	s.settle("g", event.Reject, "first")
	s.settle("g", event.Reject, "second")
	assert.Equal(t, "first", must(s.Problems())[0].Reason)
}

func TestProblems_ARecordWithoutAKeyHoldsUpNoOther(t *testing.T) {
	s := newShop(t, 10)
	must(s.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour}))
	s.send("")
	s.settle("g", event.Fail, "busy")
	assert.Equal(t, []string{"failing g: A record has had 1 failed attempt."}, s.problems())
}

func TestProblems_FindsALongBackoffBehindShortOnes(t *testing.T) {
	for _, short := range []int{4, 999, 1000} {
		synctest.Test(t, func(t *testing.T) {
			s := newShop(t, 2000)
			must(s.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Second}))
			for range short {
				s.send("")
				s.settle("g", event.Fail, "busy")
			}
			assert.Empty(t, s.problems())
			s.send("yacht")
			yacht := s.take("g")
			retry := yacht.Settle(event.Retry)
			retry.Rest = time.Hour
			must(s.SettleWith("t", "g", "m", retry, "", time.Now()))
			if found := must(s.Problems()); assert.Len(t, found, 1, short) && short < 1000 {
				assert.Equal(t, "yacht", found[0].Record.Record.Payload)
			}
		})
	}
}

func TestProblems_NamesTheLimitOfAFullWindow(t *testing.T) {
	for capacity, limit := range map[int]string{2: "2 records", 1_000_000: "1,024 records"} {
		s := newShop(t, capacity)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour}))
		s.send("yacht")
		s.settle("g", event.Fail, "busy")
		for range min(capacity-1, 1024) {
			s.send("")
			s.take("g")
		}
		s.send("book")
		advice := must(s.Problems())[0].Advice
		assert.Contains(t, advice, "at most "+limit)
		assert.NotContains(t, advice, "command", "memory has none")
	}
}

func TestProblems_AdvisesNoRestartInMemory(t *testing.T) {
	s := newShop(t, 10)
	must(s.JoinWith("t", "g", "m", event.Rules{}))
	s.send("yacht")
	must(s.NextAt("t", "g", "m", nil, 1, time.Now().Add(-time.Hour)))
	assert.NotContains(t, must(s.Problems())[0].Advice, "Restart", "that would lose all records")
}

func TestProblems_ExplainsALateRetry(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order, Backoff: time.Second}))
		s.send("yacht")
		for range 2 {
			s.settle("g", event.Fail, "busy")
			time.Sleep(32 * time.Second)
		}
		assert.Contains(t, s.problems()[0], "Its retry has waited 30 s for a worker.")
	})
}

func TestProblems_AdvisesOnARecordWhoseHandlersAllHang(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, 10)
		s.send("yacht")
		service := must(s.Serve("t", "g", func(context.Context, *event.HeldRecord) error {
			<-t.Context().Done()
			return nil
		}, event.ServeOptions{HandlerTimeout: time.Second, RetryFor: time.Hour}))
		defer service.Stop(t.Context())
		time.Sleep(time.Minute)
		assert.Contains(t, must(s.Problems())[0].Advice, "reject and redeliver")
	})
}
