package admin

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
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
func (s shop) settle(outcome event.Outcome, reason string) {
	r := s.take("g")
	must(s.SettleWith("t", "g", "m", r.Settle(outcome), reason, time.Now()))
}

func TestLook_ShowsTheRecordOfAProblem(t *testing.T) {
	s := newShop(t, 10)
	must(s.JoinWith("t", "g", "m", event.Rules{}))
	s.send("castle", "yacht")
	s.settle(event.Reject, "give up")
	s.settle(event.Fail, "busy")
	s.settle(event.Fail, "no credit")
	got := must(Look(s.Broker)).Problems
	require.Len(t, got, 2)
	assert.Equal(t, []string{"yacht", "castle"}, []string{got[0].Record.Payload, got[1].Record.Payload})
	for i, p := range must(s.Problems()) {
		want := Problem{Kind(p.Kind), p.Topic, p.Group, p.Text, p.Advice, p.Records, p.Reason, got[i].Record}
		assert.Equal(t, want, got[i], "a health check sees what the command sees")
	}
}

func TestLookAt_CountsTheIDsOfOtherTopics(t *testing.T) {
	s := newShop(t, 10)
	must(s.Send(t.Context(), "t", "", event.SendOptions{ID: "a"}))
	o := must(LookAt(s.Broker, map[string]event.TopicStatus{"blocked": {Blocked: event.Blocked{ByBytes: 1}}}))
	require.Len(t, o.Problems, 1)
	assert.Contains(t, o.Problems[0].Text, "The broker remembers 1 id, 0 of them for this topic")
}

func TestNewTopic_ShowsAPauseAndTheWaitOfADueRecord(t *testing.T) {
	paused, due := time.Unix(1, 0).UTC(), time.Unix(2, 0).UTC()
	g := NewTopic("t", event.TopicStatus{NextDue: due, Groups: []event.GroupStatus{{PausedSince: paused}}}).Groups[0]
	assert.Equal(t, []*time.Time{&paused, &due}, []*time.Time{g.PausedSince, g.WaitingSince})
}

func TestNewTopic_ShowsHeldBackRecords(t *testing.T) {
	g := NewTopic("t", event.TopicStatus{Groups: []event.GroupStatus{{HeldBack: 3}}}).Groups[0]
	assert.Contains(t, string(must(json.Marshal(g))), `"held_back":3`)
}

func TestLook_AsJSON(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, 10)
		must(s.Create("other", 1))
		must(s.Join("t", "g", "m"))
		must(s.Publish("t", 0, "without a time"))
		o := must(LookAt(s.Broker, map[string]event.TopicStatus{"t": must(s.Inspect("t"))}))
		assert.JSONEq(t,
			`{"time": "2000-01-01T00:00:00Z", "problems": [], "topics": [{"name": "t", "partitions": 1, "capacity": 10,
			"full": 0, "retained": 1, "queued": 1, "sent": 1, "delayed": 0, "next_due": null,
			"blocked": {"by_bytes": 0, "by_batch": 0, "for_delays": 0},
			"groups": [{"name": "g", "order": "partition",
			"members": ["m"], "lag": 1, "in_flight": 0, "retrying": 0, "dead_letters": 0, "oldest": null, "since": null,
			"acknowledged": 0, "failed": 0, "reason": "", "failed_at": null, "damaged": 0,
			"redeliveries": 0, "waiting_since": null}]}]}`,
			string(must(json.Marshal(o))))
	})
}
