package runner

import (
	"context"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// comparedEntries returns the entries that a step with this expected result judges.
func comparedEntries(system string, entries []any, want any) []any {
	wanted, _ := want.([]any)
	unjudged := slices.Clone(surface.UnjudgedEntries)
	for _, optional := range surface.OptionalEntries(system) {
		if !slices.ContainsFunc(wanted, func(entry any) bool { return surface.IsEntryOf(optional, entry) }) {
			unjudged = append(unjudged, optional...)
		}
	}
	return slices.DeleteFunc(slices.Clone(entries), func(entry any) bool { return surface.IsEntryOf(unjudged, entry) })
}

// maxLogRepeats ends the repetitions for a broker that logs without end.
const maxLogRepeats = 10

// askSteps sends a sequential case. An adapter counts all entries for the step log, so entries that the step does not
// judge can end its wait too early. The case then runs again, and that step also waits for these entries.
func (s *Session) askSteps(ctx context.Context, c *corpus.Case) (adapter.Response, map[int][]Handled, error) {
	request := Request(0, c)
	for repeats := 0; ; repeats++ {
		s.asked++
		request.ID = s.asked
		response, handled, err := s.doAndWatch(ctx, c, request)
		if err != nil || repeats == maxLogRepeats || !slices.ContainsFunc(c.Steps, readsLog) {
			return response, handled, err
		}
		wrong := JudgeIn(s.surface.Profiles, c, response, s.Report.Hello.Errors)
		if wrong == nil || wrong.Step == Constructor {
			return response, handled, nil
		}
		if !extendWait(c.System, &request.Threads[0][wrong.Step], c.Steps[wrong.Step], response.Results[0][wrong.Step].Value) {
			return response, handled, nil
		}
	}
}

func readsLog(step corpus.Step) bool { return step.Call.Op == "log" }

// extendWait raises the count of a call of log that has returned too early, and reports whether it has.
func extendWait(system string, sent *corpus.Call, step corpus.Step, got any) bool {
	if !readsLog(step) {
		return false
	}
	entries, _ := got.([]any)
	wanted, _ := step.Call.Args[0].(int64)
	awaited, _ := sent.Args[0].(int64)
	missing := wanted - int64(len(comparedEntries(system, entries, step.Returns)))
	if missing <= 0 || int64(len(entries)) < awaited {
		return false
	}
	sent.Args = []any{int64(len(entries)) + missing}
	return true
}
