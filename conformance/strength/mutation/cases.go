package mutation

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// caseStages returns the stages that run cases on the build in dir. Go detects nearly all
// mutants. Handles remember members, and C uses buffers with fixed sizes.
func (j *Judge) caseStages(dir string) []*stage {
	inGo := "'" + filepath.Join(dir, adapterFile) + "'"
	inC := "'" + filepath.Join(j.Root, "build", "bin", "adapter-c") + "'"
	isService := func(c *corpus.Case) bool { return slices.Contains(c.Needs, surface.Services) }
	isPlain := func(c *corpus.Case) bool { return !isService(c) }

	var stages []*stage
	add := func(s *stage, surfaceName, command string, runs func(*corpus.Case) bool) {
		own, _ := surface.Find(surfaceName)
		for i := range j.Cases {
			if c := &j.Cases[i]; slices.Contains(own.Systems, c.System) && runs(c) {
				s.checks = append(s.checks, &check{name: c.ID, index: i})
			}
		}
		s.timeout = j.Timeout
		s.start = func(ctx context.Context, env []string) session {
			line := adapter.Command{Line: limits + "exec " + command, Env: append(env, "LD_LIBRARY_PATH="+dir)}
			process := runner.Process(own.Name, line, j.Timeout)
			process.Own = &own
			return caseSession{runner.Open(ctx, process), j.Cases}
		}
		if len(s.checks) > 0 {
			stages = append(stages, s)
		}
	}
	add(&stage{name: "go", isControlled: true}, "go", inGo, isPlain)
	add(&stage{name: "go-handles", isControlled: true}, "go-handles", inGo+" --handles", isPlain)
	add(&stage{name: "c", isControlled: true}, "c", inC, isPlain)
	add(&stage{name: "services", hasThreads: true}, "go", inGo, isService)
	add(&stage{name: "file"}, "file", inGo+" --file", isPlain)
	add(&stage{name: "services on a file", hasThreads: true, isSlow: true}, "file", inGo+" --file", isService)
	return stages
}

// A caseSession runs cases on one adapter.
type caseSession struct {
	session *runner.Session
	cases   []corpus.Case
}

func (s caseSession) run(ctx context.Context, index int) (Fate, error) {
	if s.session.Over() {
		return "", s.session.Report.Broken
	}
	verdict := s.session.Judge(ctx, &s.cases[index]).Verdict
	isLate := errors.Is(ctx.Err(), context.DeadlineExceeded)
	switch {
	case verdict == runner.Timeout || (verdict == runner.Incomplete && isLate):
		return TimedOut, nil
	case verdict.Failed():
		return Killed, nil
	}
	return Survived, s.session.Report.Broken
}

func (s caseSession) close(ctx context.Context) error {
	s.session.Close(ctx)
	return s.session.Report.Broken
}
