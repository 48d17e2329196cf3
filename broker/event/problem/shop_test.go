package problem_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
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

func (s shop) delay(payload string, delay time.Duration) {
	must(s.Send(s.t.Context(), "t", payload, event.SendOptions{Key: payload, Delay: delay - time.Millisecond}))
}

// problems returns each problem's kind, group and text.
func (s shop) problems() (lines []string) {
	for _, p := range must(s.Problems()) {
		lines = append(lines, fmt.Sprintf("%s %s: %s", p.Kind, p.Group, p.Text))
	}
	return lines
}

func inEachOrder(t *testing.T, test func(*testing.T, event.Order)) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		t.Run(string(order), func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(t, order) }) })
	}
}
