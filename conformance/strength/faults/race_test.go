package faults_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A race performs one operation in two parts, between which other threads make calls.
type race struct {
	op    string
	begin func(b *racingBroker, call corpus.Call) (finish func() adapter.Result)
}

// races has the race that each concurrent case of the event broker's core must detect.
var races = map[string]race{
	"concurrent-create-is-true-once":                      {"create", decideEarly},
	"concurrent-offsets-are-distinct-and-consecutive":     {"publish", decideEarly},
	"concurrent-publish-keeps-to-the-capacity":            {"publish", decideEarly},
	"concurrent-polls-reserve-a-record-once":              {"poll", decideEarly},
	"concurrent-poll-reads-all-partitions-at-one-instant": {"poll", pollTwice},
	"concurrent-ack-and-retry-are-never-both-true":        {"retry", decideEarly},
	"concurrent-rebalance-and-poll":                       {"poll", decideEarly},
	"concurrent-rebalance-and-ack":                        {"ack", decideEarly},
	"concurrent-rebalance-and-retry":                      {"retry", retryLate},
	"concurrent-first-joins-make-one-group":               {"join", decideEarly},
	"concurrent-ack-frees-the-place-in-the-same-instant":  {"publish", decideEarly},
	"concurrent-acks-of-all-groups-free-the-place-once":   {"publish", decideEarly},
	"concurrent-poll-of-the-next-record-finds-room":       {"ack", removeLate},
	"concurrent-last-place-of-many-partitions":            {"publish", decideEarly},
	"concurrent-ack-and-retry-of-many-deliveries":         {"ack", removeLate},
	"concurrent-many-rebalances":                          {"join", decideEarly},
}

func TestConcurrentCasesOfTheCoreShowRaces(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	loaded, err := loadCorpus()
	require.NoError(t, err)
	for _, c := range loaded {
		if len(c.Threads) == 0 || c.System != "event" || c.Profile != profile.Core {
			continue
		}
		require.Contains(t, races, c.ID, "Add the race that the case detects.")
		assert.True(t, showsRace(t, &c, races[c.ID]), "%s does not detect its race", c.ID)
		assert.False(t, showsRace(t, &c, race{}), "%s fails with a correct broker", c.ID)
	}
}

// decideEarly computes the result first and changes the state later, like a broker that checks before it locks.
func decideEarly(b *racingBroker, call corpus.Call) func() adapter.Result {
	other := newRacingBroker(b.t, b.c)
	for _, earlier := range b.calls {
		other.do(earlier)
	}
	early := other.do(call)
	return func() adapter.Result {
		b.do(call)
		return early
	}
}

// pollTwice reads the lower four partitions first and the others later, like a broker with a lock for each partition.
func pollTwice(b *racingBroker, call corpus.Call) func() adapter.Result {
	poll := func(upper bool) []any {
		reserve := b.Rules.Reserve
		defer func() { b.Rules.Reserve = reserve }()
		b.Rules.Reserve = func(t *model.EventTopic, g *model.EventGroup, member string, limit int64) []int {
			return slices.DeleteFunc(reserve(t, g, member, limit), func(p int) bool { return (p >= 4) != upper })
		}
		return b.do(call).Value.([]any)
	}
	lower := poll(false)
	return func() adapter.Result { return adapter.Result{Value: append(lower, poll(true)...)} }
}

// removeLate commits first and removes the record later.
func removeLate(b *racingBroker, call corpus.Call) func() adapter.Result {
	removable := b.Rules.Removable
	b.Rules.Removable = func(*model.EventTopic, int, int64) bool { return false }
	acked := b.do(call)
	b.Rules.Removable = removable
	return func() adapter.Result {
		b.RemoveAcknowledged(b.Topics[call.Args[0].(string)])
		return acked
	}
}

// retryLate checks the delivery first, and later ends the delivery that the partition has then.
func retryLate(b *racingBroker, call corpus.Call) func() adapter.Result {
	cursor := &b.Topics[call.Args[0].(string)].Groups[call.Args[1].(string)].Cursors[call.Args[3].(int64)]
	matches := b.Rules.MayRetry(*cursor, call.Args[2].(string), call.Args[4].(int64))
	return func() adapter.Result {
		if matches {
			*cursor = b.Rules.Retried(*cursor)
		}
		return adapter.Result{Value: matches}
	}
}

// A racingBroker is the model of a case, with the calls that it has performed.
type racingBroker struct {
	*model.Event
	t     *testing.T
	c     *corpus.Case
	calls []corpus.Call
}

func newRacingBroker(t *testing.T, c *corpus.Case) *racingBroker {
	e, err := model.NewEvent(c.New, c.Options)
	require.NoError(t, err)
	return &racingBroker{Event: e, t: t, c: c}
}

func (b *racingBroker) do(call corpus.Call) adapter.Result {
	b.calls = append(b.calls, call)
	return runner.ResultOf(b.Call(call.Op, call.Args))
}

// showsRace makes up to 200 histories, and reports whether any is illegal.
func showsRace(t *testing.T, c *corpus.Case, r race) bool {
	for seed := range uint64(200) {
		j, err := history.Judge(r.run(newRacingBroker(t, c), rand.New(rand.NewPCG(seed, 0))), searchLimit)
		require.NoError(t, err)
		if j.Verdict == history.Illegal {
			return true
		}
	}
	return false
}

// run makes the calls of the threads in a random order.
func (r race) run(b *racingBroker, random *rand.Rand) history.History {
	s := runner.ScriptOf(b.c)
	h := history.History{System: b.c.System, New: b.c.New, Options: b.c.Options}
	now := int64(0)
	record := func(thread int, call corpus.Call, from int64, got adapter.Result) {
		h.Ops = append(h.Ops, history.Op{Thread: thread, Call: call, From: from, To: now + 1, Value: got.Value, Error: got.Error})
	}
	for _, call := range s.Before {
		now += 2
		record(0, call, now, b.do(call))
	}
	threads := slices.Clone(s.Threads)
	began := make([]int64, len(threads))
	finish := make([]func() adapter.Result, len(threads)) // nil unless the thread is between the parts of a call
	for {
		open := slices.DeleteFunc(random.Perm(len(threads)), func(i int) bool { return len(threads[i]) == 0 })
		if len(open) == 0 {
			return h
		}
		now += 2
		i := open[0]
		switch call := threads[i][0]; {
		case finish[i] != nil:
			record(i+1, call, began[i], finish[i]())
			finish[i] = nil
		case call.Op == r.op:
			began[i], finish[i] = now, r.begin(b, call)
			continue
		default:
			record(i+1, call, now, b.do(call))
		}
		threads[i] = threads[i][1:]
	}
}
