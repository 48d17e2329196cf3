// Package lanes_test plants faults in the threads of a pub-sub broker, because the reference model has no threads. The
// brokers run in a bubble, so a case that waits in vain takes no time.
package lanes_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A fault says what a wrong broker does.
type fault string

const (
	handlersHoldTheLock  fault = "A handler runs under the lock of the broker."
	publishCallsHandlers fault = "publish waits for the handlers."
	drainWaits           fault = "drain waits for the handlers."
	nothingIsDelivered   fault = "The lanes deliver nothing."
	oneLane              fault = "All subscriptions share one thread."
	lanePerTopic         fault = "The subscriptions of a topic share one thread."
	sixteenLanes         fault = "Each subscription is bound to one of 16 threads."
	tasksWaitInThePool   fault = "Each drain adds a task to the pool, which waits there for the running call."
	retriesKeepTheThread fault = "A failing subscription keeps its thread of the pool."
	twoCallsAtATime      fault = "A drain calls a handler that is still running."
	offsetMovesFirst     fault = "The offset moves before the handler runs, and back after a failure."
	failureIsSkipped     fault = "A failed message is not offered again."
	exceptionEndsTheLane fault = "An exception ends the thread of its subscription."
	unsubscribeIsLate    fault = "A running turn goes on after unsubscribe."
	unsubscribeWaits     fault = "unsubscribe waits for the running call."
	publishRaces         fault = "Concurrent publishers get the same offset."
	createRaces          fault = "Two threads create the same topic."
	subscribeRaces       fault = "One of two concurrent subscriptions is lost."
	payloadsAreSwapped   fault = "publish takes its offset first, and appends its payload later."
	emptyPayloadIsLost   fault = "A lane takes an empty payload for no message."
	repeatsAreSkipped    fault = "A lane skips a payload that equals the previous one."
	lanesBeginAtZero     fault = "A new subscription gets the whole log."
	positionHasOnlyAName fault = "The last call of an ended subscription moves a new one with its name."
	retryIgnoresTheEnd   fault = "A failed message is offered again after unsubscribe."
	seekMovesAll         fault = "seek moves all subscriptions of the topic."
	seekIsUndone         fault = "The result of a running call undoes a seek."
)

// breaking maps a clause to the brokers that break it.
var breaking = map[string][]design{
	"PS-01": {{fault: publishCallsHandlers}},
	"PS-02": {{fault: lanesBeginAtZero}, {fault: positionHasOnlyAName}},
	"PS-04": {{fault: offsetMovesFirst}, {fault: seekMovesAll}},
	"PS-08": {{fault: unsubscribeIsLate}, {fault: retryIgnoresTheEnd}},
	"PS-09": {{fault: seekIsUndone}},
	"PS-10": {{fault: twoCallsAtATime}},
	"PS-21": {
		{fault: handlersHoldTheLock}, {fault: drainWaits}, {fault: nothingIsDelivered}, {fault: oneLane, pool: 1},
		{fault: lanePerTopic}, {fault: sixteenLanes}, {fault: tasksWaitInThePool, pool: 8},
		{fault: retriesKeepTheThread, pool: 4}, {fault: failureIsSkipped}, {fault: exceptionEndsTheLane},
		{fault: unsubscribeWaits}, {fault: publishRaces}, {fault: createRaces}, {fault: subscribeRaces},
		{fault: payloadsAreSwapped}, {fault: emptyPayloadIsLost}, {fault: repeatsAreSkipped},
	},
}

func TestRightBrokersPass(t *testing.T) {
	for _, d := range []design{{}, {pool: 2}, {publishWakes: true}, {pool: 2, publishWakes: true}} {
		for _, o := range run(t, d, "PS-21").Outcomes {
			assert.Equal(t, runner.Pass, o.Verdict, "%+v: %s: %s %+v", d, o.Case.ID, o.Detail, o.Divergence)
		}
	}
}

func TestTheCoreCatchesEachFault(t *testing.T) {
	for clause, designs := range breaking {
		for _, d := range designs {
			outcomes := run(t, d, clause).Outcomes
			i := slices.IndexFunc(outcomes, runner.Outcome.Red)
			if assert.NotEqual(t, -1, i, "No case of the core that names %s fails with this fault: %s", clause, d.fault) {
				t.Log(d.fault, outcomes[i].Case.ID, outcomes[i].Verdict, outcomes[i].Detail)
			}
		}
	}
}

// run runs the core's cases with threads that name the clause, up to the first failure.
func run(t *testing.T, d design, clause string) (report runner.Report) {
	t.Helper()
	selected, err := threadCases()
	require.NoError(t, err)
	selected, err = corpus.Select(selected, []string{clause})
	require.NoError(t, err)
	s := runner.Surface{
		Profiles: profile.Selection{profile.Core},
		Start:    func(context.Context) (runner.Adapter, error) { return inProcess{d}, nil },
	}
	synctest.Test(t, func(t *testing.T) {
		report = runner.Run(t.Context(), []runner.Surface{s}, selected, runner.Options{FirstFailure: true})[0]
	})
	return report
}

var threadCases = sync.OnceValues(func() ([]corpus.Case, error) {
	all, err := corpus.LoadSelected(cases.FS, []string{"PS-21"})
	for i := range all {
		all[i].Rounds = min(all[i].Rounds, 5) // in a bubble, a race happens in each round
	}
	return slices.DeleteFunc(all, func(c corpus.Case) bool {
		return c.Profile != profile.Core || !slices.Contains(c.Needs, surface.PubSubThreads)
	}), err
})
