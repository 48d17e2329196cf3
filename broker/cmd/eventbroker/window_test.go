package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// newOutage returns a fixture with two records in the window of the group billing.
func newOutage(t *testing.T) *fixture {
	f := newLimitedFixture(t, smallBroker, 1)
	_, err := f.CreateGroup("orders", "billing", event.ByKey)
	require.NoError(t, err)
	f.send("", "a book", "a pen")
	f.take("billing")
	f.take("billing")
	return f
}

// smallBroker is a max_bytes that one record can fill.
const smallBroker = 1000

// giveUpWindows fills a smallBroker for a moment, so that only windows have the records that all groups have read.
func (f *fixture) giveUpWindows() {
	_, err := f.Create("filler", 2)
	require.NoError(f.t, err)
	_, err = f.PublishMany("filler", []event.Message{{Payload: strings.Repeat("x", smallBroker)}, {Partition: 1}})
	require.NoError(f.t, err)
	_, err = f.DeleteTopic("filler")
	require.NoError(f.t, err)
}

// newWindowOnly is newOutage for two records that the topic has given up.
func newWindowOnly(t *testing.T) *fixture {
	f := newOutage(t)
	f.giveUpWindows()
	return f
}

func TestCreate_AddsAGroupThatGetsTheRecordsOfWindows(t *testing.T) {
	f := newOutage(t)
	assert.NotContains(t, run(t, "create", f.home, "orders", "shipping").err, "misses")
	assert.Equal(t, 2, f.group("shipping").Lag)
	assert.False(t, f.group("shipping").Replaying)
}

func TestSeek_ToTheOldestSkipsNoRecord(t *testing.T) {
	f := newWindowOnly(t)
	r := run(t, f.seekArgs("billing", "--to", "oldest", "--yes")...)
	assert.NotZero(t, r.code)
	assert.Contains(t, r.err, "nothing was changed, because this seek would lose offset 0")
	assert.Equal(t, 2, f.group("billing").Lag)
}

func TestCreate_WarnsOfMissedRecords(t *testing.T) {
	r := run(t, "create", newWindowOnly(t).home, "orders", "shipping")
	assert.Zero(t, r.code)
	assert.Contains(t, r.err, "group=shipping records=2 unsettled_in=billing")
}

func TestPeek_TellsOfRecordsInWindows(t *testing.T) {
	assert.Empty(t, run(t, "peek", newOutage(t).home, "orders").err, "the topic has all records")

	f := newWindowOnly(t)
	assert.Contains(t, run(t, "peek", f.home, "orders").err, "Not listed: records that only the window of billing has")
	assert.Empty(t, run(t, "peek", f.home, "orders", "billing").err)
}
