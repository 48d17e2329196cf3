package main

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// A fixture is a broker with the topic orders, which the test uses as the senders and workers would.
type fixture struct {
	*event.Broker
	t    *testing.T
	home string    // the argument BROKER
	then time.Time // of all records and deliveries
}

func newFixture(t *testing.T, partitions int, groups ...string) *fixture {
	return newLimitedFixture(t, 0, partitions, groups...)
}

func newLimitedFixture(t *testing.T, maxBytes int64, partitions int, groups ...string) *fixture {
	path := filepath.Join(t.TempDir(), "orders.db")
	b, err := file.Open(path, file.Options{Binary: new(true), NoSync: true, MaxBytes: maxBytes})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, b.Close()) })
	_, err = b.Create("orders", partitions)
	require.NoError(t, err)
	for _, group := range groups {
		_, err = b.CreateGroup("orders", group)
		require.NoError(t, err)
	}
	return &fixture{b, t, path, time.Now().Add(-3 * time.Hour)}
}

// send adds records to partition 0.
func (f *fixture) send(key string, payloads ...string) {
	for _, payload := range payloads {
		_, err := f.Send(f.t.Context(), "orders", payload, event.SendOptions{Key: key, Partition: new(0), Time: f.then})
		require.NoError(f.t, err)
	}
}

// take puts the group's next record in flight.
func (f *fixture) take(group string) event.ConsumerRecord {
	if g := f.group(group); len(g.Members) == 0 {
		_, err := f.JoinWith("orders", group, group+"-1", event.Rules{Order: g.Order})
		require.NoError(f.t, err)
	}
	taken, err := f.NextAt("orders", group, group+"-1", nil, 1, f.then)
	require.NoError(f.t, err)
	require.Len(f.t, taken.Records, 1)
	return taken.Records[0]
}

// settle takes the group's next record, and settles it.
func (f *fixture) settle(group string, outcome event.Outcome, reason string) {
	record := f.take(group)
	_, err := f.SettleWith("orders", group, group+"-1", record.Settle(outcome), reason, f.then)
	require.NoError(f.t, err)
}

// deadLetters makes a dead letter of the group billing for each reason.
func (f *fixture) deadLetters(reasons ...string) {
	for _, reason := range reasons {
		f.send("", "a book")
		f.settle("billing", event.Reject, reason)
	}
}

func (f *fixture) status() event.TopicStatus {
	status, err := f.Inspect("orders")
	require.NoError(f.t, err)
	return status
}

func (f *fixture) group(name string) event.GroupStatus {
	t, err := findTarget(f.Broker, home{}, []string{"orders", name})
	require.NoError(f.t, err)
	return t.groupStatus
}

// records runs a command with --json, and returns the records that it prints.
func (f *fixture) records(args ...string) (records []admin.Record) {
	for line := range strings.Lines(ok(f.t, append([]string{"--json"}, args...)...)) {
		var r admin.Record
		require.NoError(f.t, json.Unmarshal([]byte(line), &r))
		records = append(records, r)
	}
	return records
}

// payloads returns what peek shows with these further arguments.
func (f *fixture) payloads(args ...string) (payloads []string) {
	for _, r := range f.records(append([]string{"peek", f.home, "orders"}, args...)...) {
		payloads = append(payloads, r.Payload)
	}
	return payloads
}

// reasons returns the reasons of billing's dead letters.
func (f *fixture) reasons(flags ...string) (reasons []string) {
	for _, r := range f.records(append([]string{"dead-letters", f.home, "orders", "billing"}, flags...)...) {
		reasons = append(reasons, r.Reason)
	}
	return reasons
}
