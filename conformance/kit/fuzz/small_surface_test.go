package fuzz_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/fuzz"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// small returns a surface like the adapter of ADAPTERS.md: only the event broker, with seven operations.
func small(m maker) runner.Surface {
	s := inProcess("small", m, surface.LongIntegers)
	start := s.Start
	s.Start = func(ctx context.Context) (runner.Adapter, error) {
		a, err := start(ctx)
		a.(*inner).hello.Systems = []string{"event"}
		return a, err
	}
	return s
}

// A small surface gets all the steps that were asked for, also beside a surface that has everything.
func TestRun_ASmallSurfaceGetsEveryStep(t *testing.T) {
	var got recorder
	surfaces := []runner.Surface{small(got.broker), inProcess("whole", model.New, surface.Features...)}
	r := fuzz.Run(t.Context(), surfaces, fuzz.Options{Seed: 1, Systems: everySystem, Steps: 2000})
	calls := slices.DeleteFunc(got.lines, func(line string) bool { return strings.HasPrefix(line, "event[") })
	assert.Equal(t, runner.ExitOK, r.Exit())
	assert.GreaterOrEqual(t, len(calls), 2000)
	assert.EqualValues(t, len(calls), r.Surfaces[0].Steps)
}

// rebalancingFaults change what a join or a leave does to the cursor of a partition.
var rebalancingFaults = map[string]func(before model.EventCursor, after *model.EventCursor){
	"the new owner inherits the delivery": func(before model.EventCursor, after *model.EventCursor) {
		if after.Owner != "" {
			after.InFlight = before.InFlight
		}
	},
	"a partition that stays loses its delivery": func(_ model.EventCursor, after *model.EventCursor) {
		after.InFlight = model.NoDelivery
	},
}

func TestRun_FindsFaultsOfRebalancingOnASmallSurface(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for name, fault := range rebalancingFaults {
		rules := model.CorrectEventRules()
		handOver := rules.HandOver
		rules.HandOver = func(before model.EventCursor, owner string, log *model.EventPartition) model.EventCursor {
			after := handOver(before, owner, log)
			fault(before, &after)
			return after
		}
		s := small(func(_ string, args []any, options map[string]any) (model.System, error) {
			return model.NewEventWith(rules, args, options)
		})
		found := 0
		for seed := range uint64(20) {
			r := fuzz.Run(t.Context(), []runner.Surface{s}, fuzz.Options{Seed: seed, Systems: []string{"event"}, Steps: 2000})
			if r.Exit() == runner.ExitFailed {
				found++
			}
		}
		assert.GreaterOrEqual(t, found, 19, name)
	}
}
