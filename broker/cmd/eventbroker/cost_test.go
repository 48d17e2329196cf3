package main

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A meter is a connection to a broker in memory that counts the calls, and the bytes of their answers.
type meter struct {
	remote.Client // nil
	stateMachine  remote.Machine
	calls, bytes  int
}

func (m *meter) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result := m.stateMachine.Apply(1, time.Now(), codec.Latest, call)
	m.calls++
	m.bytes += len(result.Value)
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}

// cost returns the calls that work makes, and the bytes of their answers.
func (m *meter) cost(work func()) (calls, bytes int) {
	m.calls = 0
	m.bytes = 0
	work()
	return m.calls, m.bytes
}

// newMetered returns a fixture with the group billing. It has no home, so commands cannot open it.
func newMetered(t *testing.T) (*fixture, *meter) {
	stateMachine, err := private.NewMachine(100_000, event.Options{KafkaLimits: true})
	require.NoError(t, err)
	m := &meter{stateMachine: stateMachine}
	f := &fixture{
		Broker: private.NewRemote(m, broker.Limits{MaxPayload: broker.DefaultMaxPayload}),
		t:      t,
		then:   time.Now(),
	}
	_, err = f.Create("orders", 1)
	require.NoError(t, err)
	_, err = f.CreateGroup("orders", "billing")
	require.NoError(t, err)
	return f, m
}

func TestStatus_InspectsOnlyItsTopicAndOnlyOnce(t *testing.T) {
	f, m := newMetered(t)
	_, err := f.Create("other", 1)
	require.NoError(t, err)
	_, inspected := m.cost(func() { f.status() })
	calls, bytes := m.cost(func() {
		found, err := findTarget(f.Broker, home{}, []string{"orders"})
		require.NoError(t, err)
		o, err := found.overview()
		require.NoError(t, err)
		assert.Len(t, o.Topics, 1)
	})
	assert.Equal(t, []int{1, inspected}, []int{calls, bytes})
}

func TestChooseNumbers_ReadsFewDeadLetters(t *testing.T) {
	f, m := newMetered(t)
	f.deadLetters(slices.Repeat([]string{"declined", "timed out"}, 50)...)
	found, err := findTarget(f.Broker, home{}, []string{"orders", "billing"})
	require.NoError(t, err)
	_, err = f.Discard("orders", "billing", []int64{60})
	require.NoError(t, err)
	choose := func(reason string, args ...string) (calls, bytes int) {
		return m.cost(func() {
			numbers, err := found.chooseNumbers(t.Context(), args, reason, "")
			require.NoError(t, err)
			assert.Len(t, numbers, len(args))
		})
	}
	_, first := m.cost(func() { _, _ = f.FailuresAfter("orders", "billing", 0, 2) })
	calls, bytes := choose("", "50")
	assert.Equal(t, 1, calls)
	assert.Less(t, bytes, first, "it must read only this dead letter")

	var many []string
	for n := 50; n > 0; n-- {
		many = append(many, strconv.Itoa(n))
	}
	calls, _ = choose("", many...)
	assert.Equal(t, 1, calls, "neighbours must share a call")
	choose("timed", "100", "2", "4", "52")

	for _, wrong := range []string{"51", "60", "101", "0", "-1", "9223372036854775807"} {
		_, err := found.chooseNumbers(t.Context(), []string{"2", wrong, "62"}, "timed", "")
		assert.ErrorContains(t, err, "no dead letter with the number "+strconv.Quote(wrong))
	}
}

// countedBlocks has a block for each record, and counts the reads.
type countedBlocks struct {
	contents []string // by offset
	reads    int
}

func (c *countedBlocks) Get(b remote.Block) (string, error) {
	c.reads++
	return c.contents[b.Offset], nil
}

func (c *countedBlocks) Put(data []byte) (remote.Block, error) {
	c.contents = append(c.contents, string(data))
	return remote.Block{Offset: int64(len(c.contents) - 1), Size: int64(len(data))}, nil
}

func (*countedBlocks) Keep(b remote.Block) (remote.Block, error) { return b, nil }

func (*countedBlocks) Sizes() (complete, small int64) { return 1, 0 }

func (c *countedBlocks) checkpoint(t *testing.T, m *meter) {
	paged := m.stateMachine.(remote.Paged)
	require.NoError(t, paged.Resume(codec.Latest, c, paged.WriteBlocks(codec.Latest, c, c, remote.Rewrite{})))
}

func TestCommands_ReadOnlyTheRecordsThatTheyShow(t *testing.T) {
	const deadLetters, failing = 600, 300
	f, m := newMetered(t)
	f.then = time.Now()
	_, err := f.DeleteGroup("orders", "billing")
	require.NoError(t, err)
	_, err = f.CreateGroup("orders", "billing", event.ByKey)
	require.NoError(t, err)
	for i := range deadLetters + failing {
		f.sendJobs("job-" + strconv.Itoa(i))
	}
	blocks := &countedBlocks{}
	blocks.checkpoint(t, m)
	for range deadLetters {
		f.settle("billing", event.Reject, "declined")
	}
	for i := range failing {
		record := f.take("billing")
		settlement := record.Settle(event.Retry)
		settlement.Rest = time.Millisecond // is no problem, and never ends, because the deliveries have one time
		if i >= 200 {
			settlement.Rest = time.Hour
		}
		_, err := f.SettleWith("orders", "billing", "billing-1", settlement, "timeout", f.then)
		require.NoError(t, err)
	}
	blocks.checkpoint(t, m)
	found, err := findTarget(f.Broker, home{}, []string{"orders", "billing"})
	require.NoError(t, err)

	var out strings.Builder
	a := &app{out: &out, err: &out, yes: true}
	check := func(mostReads int, want string, command func() error) {
		t.Helper()
		out.Reset()
		blocks.reads = 0
		require.NoError(t, command())
		assert.Contains(t, out.String(), want)
		assert.LessOrEqual(t, blocks.reads, mostReads, want)
	}
	check(0, "To end the back-offs", func() error { return a.resume(found) })
	check(5, "job-604", func() error { return a.peekPending(found, &listing{app: a, limit: 5}) })
	check(32, "job-19", func() error {
		return a.listDeadLetters(t.Context(), found, &listing{app: a, limit: 20}, "", 0)
	})
	check(10, "job-800", func() error {
		problems, err := f.Problems()
		require.NotEmpty(t, problems)
		out.WriteString(problems[0].Record.Record.Payload)
		return err
	})
	check(32, "job-750", func() error { return a.reject(t.Context(), found, recordName{Offset: 750}) })
	check(32, "job-850", func() error { return a.reject(t.Context(), found, recordName{ID: "job-850"}) })
}
