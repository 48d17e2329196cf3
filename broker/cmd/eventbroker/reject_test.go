package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// withShortHome makes the fixture's home a name that needs no quotes, so that paste can split commands at spaces.
func (f *fixture) withShortHome() *fixture {
	f.t.Chdir(filepath.Dir(f.home))
	f.home = filepath.Base(f.home)
	return f
}

// paste returns the arguments of the first command with this name that the text suggests.
func paste(t *testing.T, text, command string) []string {
	t.Helper()
	line := regexp.MustCompile(`eventbroker ` + command + ` .*`).FindString(text)
	require.NotEmpty(t, line, "no %s in:\n%s", command, text)
	return strings.Fields(line)[1:]
}

// sendJobs adds a record for each id to partition 0, with the id as its key and its payload.
func (f *fixture) sendJobs(ids ...string) {
	for _, id := range ids {
		_, err := f.Send(f.t.Context(), "orders", id, event.SendOptions{ID: id, Key: id, Partition: new(0)})
		require.NoError(f.t, err)
	}
}

// withKeyedBilling returns a fixture with a short home, and with the group billing, which is ordered by key.
func withKeyedBilling(t *testing.T, partitions int) *fixture {
	f := newFixture(t, partitions).withShortHome()
	_, err := f.CreateGroup("orders", "billing", event.ByKey)
	require.NoError(t, err)
	return f
}

func TestStatus_RejectsThePoisonRecordInTwoCommands(t *testing.T) {
	const orders, poison = 200, "order-42"
	f := withKeyedBilling(t, 2)
	var mutex sync.Mutex
	paid := map[string]int{}
	isPoisonKnown := make(chan struct{})
	markPoisonKnown := sync.OnceFunc(func() { close(isPoisonKnown) })
	pay := func(_ context.Context, order *event.HeldRecord) error {
		switch {
		case order.ID() == poison && order.Attempt >= 6:
			markPoisonKnown()
			fallthrough
		case order.ID() == poison:
			return errors.New("no such currency")
		case strings.HasSuffix(order.ID(), "7") && order.Attempt <= 2:
			return errors.New("bank: timeout")
		}
		mutex.Lock()
		defer mutex.Unlock()
		paid[order.ID()]++
		return nil
	}
	want := map[string]int{}
	sendOrders := func(first, end int) {
		var batch []event.ProducerRecord
		for i := first; i < end; i++ {
			batch = append(batch, event.ProducerRecord{ID: fmt.Sprint("order-", i), Key: fmt.Sprint("customer-", i%20)})
			want[fmt.Sprint("order-", i)] = 1
		}
		_, err := f.SendMany(t.Context(), "orders", batch, event.SendManyOptions{})
		require.NoError(t, err)
	}
	service, err := f.Serve("orders", "billing", pay, event.ServeOptions{
		Order: event.ByKey, Workers: 4, MaxAttempts: 1_000_000, Backoff: time.Millisecond,
		MaxBackoff: 10 * time.Millisecond, OnError: func(*event.HeldRecord, error) {},
	})
	require.NoError(t, err)
	sendOrders(0, orders/2)
	<-isPoisonKnown
	sendOrders(orders/2, orders) // so that payments fail while the operator works

	status := ok(t, "status", f.home)
	assert.Regexp(t, `reason: +no such currency\n +id: +order-42\n +key: +customer-2\n`, status)
	assert.NotContains(t, status, "seek")
	r := typed(t, "y\n", nil, paste(t, status, "reject")...)
	require.Zero(t, r.code, r.err)

	require.Eventually(t, func() bool { return f.group("billing").Lag == 0 }, time.Minute, time.Millisecond)
	require.Empty(t, service.Stop(t.Context()))
	delete(want, poison)
	assert.Equal(t, want, paid)
	letters := f.records("dead-letters", f.home, "orders", "billing")
	require.Len(t, letters, 1)
	assert.Equal(t, poison, letters[0].ID)
}

func TestStatus_InAnOutageSuggestsToRetryTheGroup(t *testing.T) {
	f := withKeyedBilling(t, 1)
	f.sendJobs("a", "b")
	f.startBackoff()
	assert.NotContains(t, ok(t, "status", f.home), "try all")
	f.startBackoff()
	status := ok(t, "status", f.home)
	assert.Contains(t, status, "This record may be healthy")
	_, all, _ := strings.Cut(status, "try all:")
	assert.Contains(t, ok(t, paste(t, all, "retry")...), "2 back-offs")
}

func TestPendingRecordsHaveTheirOwnReasons(t *testing.T) {
	f := withKeyedBilling(t, 1)
	f.sendJobs("poison", "healthy")
	for range 2 {
		f.settle("billing", event.Retry, "no such currency")
	}
	f.startBackoff()
	f.settle("billing", event.Retry, "bank: timeout")

	r := run(t, f.on("peek", "billing", "--pending")...)
	assert.Regexp(t, `(?s)no database\n +id: +poison\n +key: +poison\n.*bank: timeout\n +id: +healthy\n`, r.out)
	assert.NotContains(t, r.err, "timeout")
	status := ok(t, "status", f.home)
	assert.Regexp(t, `reason: +no database\n +id: +poison\n`, status)
	assert.NotContains(t, status, "timeout")
}

func TestReject(t *testing.T) {
	f := withKeyedBilling(t, 1)
	f.sendJobs("old", "a", "b", "c")
	f.settle("billing", event.Reject, "earlier")
	f.startBackoff()
	f.take("billing")
	reject := func(flags ...string) []string { return f.on("reject", append([]string{"billing"}, flags...)...) }

	for _, r := range []result{run(t, reject("--id", "a")...), typed(t, "n\n", nil, reject("--offset", "1")...)} {
		assert.Equal(t, exitFailed, r.code)
		assert.Regexp(t, `(?s)partition 0, offset 1.*reason: +no database\n +id: +a\n.*dead letter`, r.err)
	}
	assert.Equal(t, []string{"earlier"}, f.reasons())

	printed := ok(t, reject("--id", "a", "--yes")...)
	assert.Regexp(t, `(?s)reason: +no database\n.*may have done its work.*redeliver`, printed)
	var running rejectResult
	require.NoError(t, json.Unmarshal([]byte(ok(t, reject("--offset", "2", "--yes", "--json")...)), &running))
	require.NotNil(t, running.Record)
	assert.Equal(t, []any{1, "b"}, []any{running.Rejected, running.Record.ID})
	assert.Equal(t, []string{"earlier", "no database", "rejected by an operator"}, f.reasons())
	assert.Equal(t, []string{"c"}, f.payloads("billing"))

	ok(t, paste(t, printed, "redeliver")...)
	assert.Equal(t, []string{"earlier", "rejected by an operator"}, f.reasons(), "only that dead letter")
}

func TestReject_SaysWhyARecordIsNotPending(t *testing.T) {
	f := withKeyedBilling(t, 1)
	f.sendJobs("done", "dead", "waits")
	f.settle("billing", event.Ack, "")
	f.settle("billing", event.Reject, "declined")
	before := f.status()
	for flag, want := range map[string]string{
		"--id=done":   "billing: handled",
		"--id=dead":   "redeliver orders.db orders billing --number 2\n",
		"--id=waits":  "billing: waiting",
		"--id=typo":   `The id "typo" is unknown`,
		"--offset=0":  "has settled that record",
		"--offset=1":  "redeliver orders.db orders billing --number 2\n",
		"--offset=2":  "waits for its first attempt",
		"--offset=99": "does not exist",
	} {
		r := run(t, f.on("reject", "billing", flag, "--json")...)
		assert.Equal(t, exitFailed, r.code, flag)
		assert.JSONEq(t, `{"rejected": 0, "record": null}`, r.out)
		assert.Contains(t, r.err, want, flag)
	}
	assert.Equal(t, before, f.status())
}

func TestReject_TakesOnlyTheRecordThatItHasShown(t *testing.T) {
	f := withKeyedBilling(t, 1)
	f.sendJobs("a")
	f.settle("billing", event.Retry, "timeout")
	r := typed(t, "y\n", func() {
		f.settle("billing", event.Ack, "")
		ok(t, f.on("forget", "a", "--yes")...)
		f.sendJobs("a")
		f.take("billing")
	}, f.on("reject", "billing", "--id", "a")...)
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "has settled that record")
	assert.Empty(t, f.reasons())
}

func TestReject_ReachesARecordBeyondTheListOfPendingRecords(t *testing.T) {
	f := withKeyedBilling(t, 1)
	batch := make([]event.ProducerRecord, event.MaxPage+1)
	for i := range batch {
		batch[i] = event.ProducerRecord{ID: fmt.Sprint(i), Key: fmt.Sprint(i)}
	}
	_, err := f.SendMany(t.Context(), "orders", batch, event.SendManyOptions{})
	require.NoError(t, err)
	for range batch {
		f.take("billing")
	}

	r := typed(t, "y\n", nil, f.on("reject", "billing", "--id", fmt.Sprint(event.MaxPage))...)
	assert.Contains(t, r.err, "too many pending records")
	assert.Contains(t, r.out, "It is now a dead letter")
	assert.Equal(t, 1, f.group("billing").DeadLetters)
}

func TestReject_ExplainsAFailure(t *testing.T) {
	f, m := newMetered(t)
	f.sendJobs("a")
	f.take("billing")
	for cause, message := range map[error]string{
		broker.ErrUnknownOutcome: "Whether the record was rejected is unknown",
		broker.ErrFull:           "redeliver or discard dead letters",
	} {
		failing := failingTarget(m, 1, cause)
		failing.group = "billing"
		err := (&app{yes: true}).reject(t.Context(), failing, recordName{ID: "a"})
		assert.ErrorIs(t, err, cause)
		assert.ErrorContains(t, err, message)
	}
}
