package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestDelete_CountsDelayedRecords(t *testing.T) {
	f := newFixture(t, 1, "billing", "mail", "report")
	f.sendDue(0, time.Hour)
	f.sendDue(0, -time.Hour)
	r := typed(t, "y\n", func() { f.publishDue("mail") }, "delete", f.home, "orders", "--group", "billing")
	assert.Contains(t, r.err,
		"with 0 unsettled records, 0 dead letters and 0 members.\nThe group also misses 2 delayed")
	assert.Contains(t, r.out, "with 1 unsettled record, 0 dead letters and 0 members.\nThe group also misses 1 delayed")

	f.sendDue(0, -time.Hour)
	r = typed(t, "y\n", func() { f.publishDue("mail") }, "delete", f.home, "orders", "--whole-topic", "--json")
	assert.JSONEq(t, `{"topic": "orders", "records": 2, "delayed": 1, "groups": 2, "lag": 4, "dead_letters": 0,
		"members": 1, "history": 0}`, r.out, r.err)
}

func TestDelete_DestroysNoMoreThanWasAgreed(t *testing.T) {
	for name, arrive := range map[string]func(f *fixture){
		"a delayed record": func(f *fixture) { f.sendDue(0, time.Hour) },
		"a record in place of another": func(f *fixture) {
			f.settle("billing", event.Ack, "")
			f.send("", "new")
		},
		"a dead letter": func(f *fixture) { f.settle("billing", event.Reject, "") },
		"a repetition":  func(f *fixture) { f.moveGroup("billing", 0, 0) },
		"a member": func(f *fixture) {
			_, err := f.Join("orders", "billing", "new")
			require.NoError(t, err)
		},
	} {
		for _, names := range [][]string{{"orders", "--whole-topic"}, {"orders", "--group", "billing"}} {
			f := newFixture(t, 1, "billing", "keeper")
			f.send("", "a", "b")
			f.settle("billing", event.Ack, "")
			r := typed(t, "y\n", func() { arrive(f) }, append([]string{"delete", f.home}, names...)...)
			assert.Contains(t, r.err, "nothing was deleted", name)
			assert.Len(t, f.status().Groups, 2, name)
		}
	}
	f := newFixture(t, 1)
	r := typed(t, "y\n", func() { ok(t, f.on("create", "new")...) }, f.on("delete", "--whole-topic")...)
	assert.Contains(t, r.err, "nothing was deleted")
}
