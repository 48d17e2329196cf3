package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// newOutage returns a fixture with two records that are only in the window of the group billing.
func newOutage(t *testing.T) *fixture {
	f := newFixture(t, 1)
	_, err := f.CreateGroup("orders", "billing", event.ByKey)
	require.NoError(t, err)
	f.send("", "a book", "a pen")
	f.take("billing")
	f.take("billing")
	return f
}

func TestSeek_ToTheOldestSkipsNoRecord(t *testing.T) {
	f := newOutage(t)
	r := run(t, f.seekArgs("billing", "--to", "oldest", "--yes")...)
	assert.NotZero(t, r.code)
	assert.Contains(t, r.err, "nothing was changed, because this seek would lose offset 0")
	assert.Equal(t, 2, f.group("billing").Lag)
}

func TestCreate_WarnsOfMissedRecords(t *testing.T) {
	r := run(t, "create", newOutage(t).home, "orders", "shipping")
	assert.Zero(t, r.code)
	assert.Contains(t, r.err, "group=shipping records=2 unsettled_in=billing")
}

func TestPeek_TellsOfRecordsInWindows(t *testing.T) {
	f := newOutage(t)
	assert.Contains(t, run(t, "peek", f.home, "orders").err, "Not listed: at least 2 records in the window of billing")
	assert.Empty(t, run(t, "peek", f.home, "orders", "billing").err)
}
