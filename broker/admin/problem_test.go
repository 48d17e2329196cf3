package admin

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

// The limits of package problem.
const (
	stuckAfter  = 10 * time.Second
	behindAfter = 5 * time.Minute
	maxReads    = 100
)

func must[Value any](value Value, err error) Value {
	if err != nil {
		panic(err)
	}
	return value
}

// A shop is a broker whose topic t has one partition.
type shop struct {
	*event.Broker
	t *testing.T
}

func newShop(t *testing.T, capacity int) shop {
	b := must(event.New(capacity, event.Options{KafkaLimits: true}))
	must(b.Create("t", 1))
	return shop{b, t}
}

func (s shop) send(payloads ...string) {
	for _, payload := range payloads {
		must(s.Send(s.t.Context(), "t", payload, event.SendOptions{Key: payload}))
	}
}

// take lets the member m take a record.
func (s shop) take(group string) event.ConsumerRecord {
	return must(s.NextAt("t", group, "m", nil, 1, time.Now())).Records[0]
}

// settle lets the member m take a record, and end the delivery.
func (s shop) settle(group string, outcome event.Outcome, reason string) {
	r := s.take(group)
	must(s.SettleWith("t", group, "m", r.Settle(outcome), reason, time.Now()))
}

// problems returns each problem's kind, group and text.
func (s shop) problems() (lines []string) {
	var kinds, ofBroker []string
	for _, p := range must(Look(s.Broker)).Problems {
		lines = append(lines, fmt.Sprintf("%s %s: %s", p.Kind, p.Group, p.Text))
		kinds = append(kinds, string(p.Kind))
	}
	for _, p := range must(s.Problems()) {
		ofBroker = append(ofBroker, string(p.Kind))
	}
	assert.Equal(s.t, kinds, ofBroker, "a health check sees what the command sees")
	return lines
}

func inEachOrder(t *testing.T, test func(*testing.T, event.Order)) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		t.Run(string(order), func(t *testing.T) { bubble.Test(t, func(t *testing.T) { test(t, order) }) })
	}
}

func TestLook_FindsAHungHandler(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		s.send("yacht", "book")
		s.take("g")
		time.Sleep(stuckAfter - time.Millisecond)
		assert.Empty(t, s.problems())
		time.Sleep(time.Hour)
		assert.Equal(t, []string{"stuck g: m has had a record for 60 min, and has not settled it."}, s.problems())
		assert.Equal(t, "yacht", must(Look(s.Broker)).Problems[0].Record.Payload)
	})
}

func TestLook_NamesTheProcessOfAHungHandler(t *testing.T) {
	s := newShop(t, 10)
	member := "web-2-4711-vvuqw6ascwty"
	must(s.JoinWith("t", "g", member, event.Rules{}))
	s.send("yacht")
	must(s.NextAt("t", "g", member, nil, 1, time.Now().Add(-time.Hour)))
	assert.Contains(t, s.problems()[0], "it is process 4711 on the host web-2.")
}

func TestLook_FindsARecordThatKeepsFailing(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order}))
		s.send("yacht")
		s.settle("g", event.Fail, "busy")
		assert.Empty(t, s.problems(), "one failure is normal")
		s.settle("g", event.Fail, "no credit")
		assert.Equal(t, []string{"failing g: A record has had 2 failed attempts, and later records of its " +
			string(order) + " wait for it."}, s.problems())
		p := must(Look(s.Broker)).Problems[0]
		assert.Equal(t, []string{"no credit", "yacht"}, []string{p.Reason, p.Record.Payload})

		s.settle("g", event.Reject, "give up")
		assert.Equal(t, []string{"dead_letters g: The group has 1 dead letter."}, s.problems())
		p = must(Look(s.Broker)).Problems[0]
		assert.Equal(t, []string{"give up", "yacht"}, []string{p.Reason, p.Record.Payload})
	})
}

func TestLook_TellsAnOutageFromAPoisonRecord(t *testing.T) {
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
		p := must(Look(s.Broker)).Problems[0]
		assert.Equal(t, "yacht", p.Record.Payload)
		assert.Equal(t, isOutage, strings.Contains(p.Advice, "may be healthy"), failures)
	}
}

func TestLook_FindsALongBackoff(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order event.Order) {
		s := newShop(t, 10)
		must(s.JoinWith("t", "g", "m", event.Rules{Order: order, Backoff: time.Minute}))
		s.send("yacht")
		s.settle("g", event.Fail, "busy")
		assert.Equal(t, []string{"failing g: A record has had 1 failed attempt, and later records of its " +
			string(order) + " wait for it."}, s.problems())
	})
}

func TestLook_FindsAFullWindow(t *testing.T) {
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

func TestLook_FindsRecordsWithoutAReader(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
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

func TestLook_ReadsFewRecordsButHidesNoProblem(t *testing.T) {
	s := newShop(t, 10)
	for i := range maxReads + 5 {
		must(s.JoinWith("t", fmt.Sprint(i), "m", event.Rules{}))
	}
	s.send("yacht")
	for i := range 2 * (maxReads + 5) {
		s.settle(fmt.Sprint(i/2), event.Fail, "")
	}
	problems := must(Look(s.Broker)).Problems
	records := 0
	for _, p := range problems {
		assert.Equal(t, Failing, p.Kind)
		if p.Record != nil {
			records++
		}
	}
	assert.Equal(t, []int{maxReads + 5, maxReads}, []int{len(problems), records})
}

func TestLook_AsJSON(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := newShop(t, 10)
		must(s.Create("other", 1))
		must(s.Join("t", "g", "m"))
		must(s.Publish("t", 0, "without a time"))
		o := must(LookAt(s.Broker, map[string]event.TopicStatus{"t": must(s.Inspect("t"))}))
		assert.JSONEq(t,
			`{"time": "2000-01-01T00:00:00Z", "problems": [], "topics": [{"name": "t", "partitions": 1, "capacity": 10,
			"full": 0, "retained": 1, "sent": 1, "delayed": 0, "next_due": null,
			"blocked": {"by_bytes": 0, "by_batch": 0, "for_delays": 0},
			"groups": [{"name": "g", "order": "partition",
			"members": ["m"], "lag": 1, "in_flight": 0, "retrying": 0, "dead_letters": 0, "oldest": null, "since": null,
			"acknowledged": 0, "failed": 0, "reason": "", "failed_at": null, "damaged": 0,
			"redeliveries": 0, "waiting_since": null}]}]}`,
			string(must(json.Marshal(o))))
	})
}
