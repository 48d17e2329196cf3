package main

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// newFailingOrder returns a broker in which Bob's yacht has failed seven times, and his pen waits behind it.
func newFailingOrder(t *testing.T) *fixture {
	f := newFixture(t, 1)
	ok(t, "create", f.home, "orders", "billing", "--order", "key")
	ok(t, "send", f.home, "orders", "yacht", "--key", "bob", "--id", "order-4")
	f.send("bob", "pen")
	for range 6 {
		f.settle("billing", event.Retry, "no price")
	}
	taken, err := f.NextAt("orders", "billing", "billing-1", nil, 2, f.then) // reads the pen, too
	require.NoError(t, err)
	_, err = f.SettleWith("orders", "billing", "billing-1", taken.Records[0].Settle(event.Retry), "no price", f.then)
	require.NoError(t, err)
	return f
}

func TestStatus_CountsUnsettledRecords(t *testing.T) {
	f := newFailingOrder(t)
	assert.Regexp(t, `(?s)later records of its key wait.*QUEUED.*\norders +1 +2 `, ok(t, "status", f.home))
	assert.Regexp(t, `"retained":0,.*"queued":2`, ok(t, "status", f.home, "--json"))
}

func TestCommands_AgreeOnTheAttempts(t *testing.T) {
	f := newFailingOrder(t)
	assert.Regexp(t, `(?s)had 7 failed attempts.*attempts: +7 failed`, ok(t, "status", f.home))
	assert.Contains(t, ok(t, "find", f.home, "orders", "order-4"), "retrying, 7 failed attempts")
	r := typed(t, "y\n", nil, "reject", f.home, "orders", "billing", "--id", "order-4")
	assert.Regexp(t, `(?s)attempts: +7 failed.*may run on`, r.err)
	assert.Contains(t, ok(t, "find", f.home, "orders", "order-4"), "dead_letter, 7 failed attempts")
	assert.Regexp(t, `^dead letter \(select it with --number 8\).*\n +attempts: +7 failed`,
		ok(t, "dead-letters", f.home, "orders", "billing"))
}

func TestStatus_NamesTheAbsolutePath(t *testing.T) {
	path, err := filepath.EvalSymlinks(newFixture(t, 1).home)
	require.NoError(t, err)
	t.Chdir(filepath.Dir(path))
	assert.Contains(t, ok(t, "status", "orders.db"), "\nBroker: "+path+"\n")
}

func TestStatus_NamesAMisspelledGroup(t *testing.T) {
	f := newFixture(t, 1, "billing", "biling")
	f.send("ann", "book")
	f.settle("biling", event.Ack, "")
	assert.Regexp(t, `(?s)run only:\s+biling\. If such a name should be billing, correct`, ok(t, "status", f.home))
}

func TestLibraryWarnings_LookLikeTheOthers(t *testing.T) {
	r := run(t, "create", newWindowOnly(t).home, "orders", "mail", "--order", "key")
	assert.Regexp(t, `^eventbroker: warning: a new group misses records: topic=orders .*\n +advice: +peek`, r.err)
}
