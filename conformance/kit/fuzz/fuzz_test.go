package fuzz_test

import (
	"context"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/fuzz"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

var everySystem = []string{"event", "message", "pubsub", "assign"}

// A run with the model as its own surface finds no failure, and reaches every kind of result.
func TestRun_ReachesEverything(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	said := int64(0)
	r := fuzz.Run(t.Context(), []runner.Surface{inProcess("model", model.New, surface.Features...)}, fuzz.Options{
		Seed: 1, Systems: everySystem, Steps: 160_000, Progress: func(steps int64) { said = steps },
	})
	assert.Nil(t, r.Surfaces[0].Failure)
	assert.Equal(t, runner.ExitOK, r.Exit())
	assert.Contains(t, r.Reached.Text(everySystem), "never appeared: 0\n")
	assert.NotContains(t, r.Reached.Text(everySystem), "without calls")
	assert.Empty(t, r.Reached.Unlisted(), "which nobody would see")
	assert.GreaterOrEqual(t, r.Steps, int64(160_000))
	assert.Equal(t, r.Steps, said)
}

func TestReached_WhatIsNotReachedIsSeen(t *testing.T) {
	r := fuzz.Run(t.Context(), []runner.Surface{inProcess("model", model.New, surface.Features...)},
		fuzz.Options{Seed: 1, Systems: []string{"event"}, Steps: 1})
	assert.Contains(t, r.Text([]string{"event"}), "\n  event new: invalid capacity_per_partition\n")
}

// The table has only calls that a surface got.
func TestReached_CountsNoCallThatWasLeftOut(t *testing.T) {
	var got recorder
	r := fuzz.Run(t.Context(), []runner.Surface{inProcess("plain", got.broker), inProcess("alike", model.New)},
		fuzz.Options{Seed: 1, Systems: []string{"event"}, Steps: 2000})
	text := r.Text([]string{"event"})
	assert.Regexp(t, `\n  without calls: send, .*discard`, text)
	assert.Equal(t, 1, strings.Count(text, "discard"), text)

	counted := 0
	for _, number := range regexp.MustCompile(`\d+`).FindAllString(regexp.MustCompile(`\n  retry .*`).FindString(text), -1) {
		n, _ := strconv.Atoi(number)
		counted += n
	}
	assert.Positive(t, counted)
	assert.Equal(t, strings.Count(strings.Join(got.lines, "\n"), "\nretry["), counted)
}

// A recorder records the calls that a surface gets.
type recorder struct {
	mu    sync.Mutex
	lines []string
}

func (r *recorder) broker(system string, args []any, options map[string]any) (model.System, error) {
	r.add(system + wire.Format(args) + wire.Format(options))
	m, err := model.New(system, args, options)
	return recorded{m, r}, err
}

func (r *recorder) add(line string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lines = append(r.lines, line)
}

type recorded struct {
	model.System
	to *recorder
}

func (r recorded) Call(op string, args []any) (any, error) {
	r.to.add(op + wire.Format(args))
	return r.System.Call(op, args)
}

// The same seed gives the same traces, whatever the other surfaces are.
func TestRun_TracesFollowFromTheSeed(t *testing.T) {
	var alone, beside, other recorder
	o := fuzz.Options{Seed: 7, Systems: []string{"message"}, Steps: 2000}
	fuzz.Run(t.Context(), []runner.Surface{inProcess("a", alone.broker, surface.Features...)}, o)
	fuzz.Run(t.Context(), []runner.Surface{
		inProcess("b", beside.broker, surface.Features...), inProcess("c", other.broker),
	}, o)
	assert.Equal(t, alone.lines, beside.lines)
	assert.NotEmpty(t, other.lines)
	for _, line := range other.lines {
		require.NotContains(t, line, "null,")
	}
}

// A surface stops at its failure, and the others continue. Surfaces with the same fault
// are listed together.
func TestRun_EachSurfaceStopsAtItsFailure(t *testing.T) {
	broken := losing("ack", errors.New("of another kind"))
	r := fuzz.Run(t.Context(), []runner.Surface{
		inProcess("good", model.New, surface.Features...), inProcess("bad", broken, surface.Features...), inProcess("alike", broken),
	}, fuzz.Options{Seed: 1, Systems: []string{"message", "event"}, Steps: 5000, Shrink: time.Minute})
	assert.Equal(t, r.Steps, r.Surfaces[0].Steps)
	assert.Less(t, r.Surfaces[1].Steps, r.Steps)
	found := r.Found()
	require.Len(t, found, 1)
	assert.Equal(t, []string{"bad", "alike"}, found[0].Surfaces)
	assert.Len(t, found[0].Smallest.Case.Steps, 2, "create, ack")
	assert.Equal(t, runner.ExitFailed, r.Exit())
	assert.Contains(t, r.Text([]string{"message", "event"}), "FAILED: ")
}

func TestRun_ExitCodes(t *testing.T) {
	o := fuzz.Options{Seed: 1, Systems: []string{"assign"}, Steps: 200}
	none := inProcess("none", model.New)
	none.Start = func(context.Context) (runner.Adapter, error) { return nil, &adapter.Break{Reason: "no such program"} }
	r := fuzz.Run(t.Context(), []runner.Surface{inProcess("good", model.New, surface.Features...), none}, o)
	assert.Equal(t, runner.ExitBroken, r.Exit())
	assert.Contains(t, r.Text(o.Systems), "BROKEN adapter of none: no such program")

	r = fuzz.Run(t.Context(), []runner.Surface{small(model.New)}, o)
	assert.Equal(t, runner.ExitIncomplete, r.Exit(), "nothing could be judged")
}

// A run may have a time limit. The test uses a fake clock.
func TestRun_ForATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := func(system string, args []any, options map[string]any) (model.System, error) {
			time.Sleep(time.Second)
			return model.New(system, args, options)
		}
		r := fuzz.Run(t.Context(), []runner.Surface{inProcess("model", slow, surface.Features...)},
			fuzz.Options{Seed: 1, Systems: everySystem, Steps: 1 << 60, For: time.Minute})
		assert.Equal(t, runner.ExitOK, r.Exit())
		assert.Positive(t, r.Traces)
	})
}
