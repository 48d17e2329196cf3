package mutation

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var errBroken = errors.New("no hello within 10s")

// A script is a session that returns these fates, one for each run. "" stands for a broken adapter.
type script []Fate

func (s *script) run(ctx context.Context, _ int) (Fate, error) {
	fate := (*s)[0]
	*s = (*s)[1:]
	switch fate {
	case "":
		return "", errBroken
	case TimedOut:
		<-ctx.Done()
	}
	return fate, nil
}

func (*script) close(context.Context) error { return nil }

// stageOf returns a stage with the checks a and b, which reach the site 0.
func stageOf(fates *script) *stage {
	return &stage{
		name:    "go",
		timeout: time.Millisecond,
		start:   func(context.Context, []string) session { return fates },
		checks:  []*check{{name: "a", reached: []byte{1}}, {name: "b", reached: []byte{1}}},
	}
}

func TestStage_Detect(t *testing.T) {
	for name, c := range map[string]struct {
		hasThreads bool
		fates      script
		want       Fate
		by         string
		err        error
	}{
		"stops at the first failure":     {false, script{Killed}, Killed, "a", nil},
		"ends a check that hangs":        {true, script{Survived, TimedOut}, TimedOut, "b", nil},
		"repeats a failure with threads": {true, script{Killed, Survived, Killed, Killed}, Killed, "b", nil},
		"ignores a failure by chance":    {true, script{Survived, Killed, Survived}, Survived, "", nil},
		"ignores one slow start":         {false, script{"", Survived, Survived, Survived}, Survived, "", nil},
		"only the mutant breaks":         {false, script{"", Survived, ""}, Killed, "the adapter broke", nil},
		"the unchanged adapter breaks":   {false, script{"", ""}, "", "", errBroken},
	} {
		s := stageOf(&c.fates)
		s.hasThreads = c.hasThreads
		fate, by, err := s.detect(t.Context(), 0, s.reaching(0))
		assert.ErrorIs(t, err, c.err, name)
		assert.Equal(t, c.want, fate, name)
		assert.Equal(t, c.by, by, name)
		assert.Empty(t, c.fates, name)
	}
}

func TestStage_ACheckPassesAtTheEndOfItsBudget(t *testing.T) {
	s := stageOf(&script{TimedOut, Killed})
	s.timeout = time.Hour
	s.budget = time.Millisecond
	fate, by, err := s.detect(t.Context(), 0, s.reaching(0))
	require.NoError(t, err)
	assert.Equal(t, Killed, fate)
	assert.Equal(t, "b", by)
}

func TestStage_SurveyNeedsCasesThatPass(t *testing.T) {
	assert.EqualError(t, stageOf(&script{Survived, Killed}).survey(t.Context(), 1, io.Discard), "killed, by go: b")
}

func TestJudge_ExemptCodeGetsTheCasesAndTheTestsOfItsExemption(t *testing.T) {
	exempt := Mutant{File: "top/internal/a/x.go", exemption: &exemption{Tests: []string{"elsewhere"}}}
	j := Judge{Root: t.TempDir(), Folder: "top", Tests: []string{"user"}}
	writeFiles(t, j.Root, map[string]string{"top/a_test.go": "", "top/internal/a/a_test.go": "", "top/b/a_test.go": ""})
	folders, err := j.testedPackages([]Mutant{exempt, exempt})
	require.NoError(t, err)
	assert.Equal(t, []string{"elsewhere"}, folders)
	folders, err = j.testedPackages([]Mutant{{File: "top/x.go"}})
	require.NoError(t, err)
	assert.Equal(t, []string{"top", "top/internal/a", "user"}, folders)

	for folder, want := range map[string]Fate{"": Killed, "elsewhere": Killed, "top": Survived} {
		s := stageOf(&script{Killed})
		s.checks = []*check{{folder: folder, reached: []byte{1}}}
		r, err := judge(t.Context(), newProgram("", []Mutant{exempt}), 0, []*stage{s})
		require.NoError(t, err)
		assert.Equal(t, want, r.Fate, folder)
	}
}

func TestJudge_SlowStagesGetOnlyWhatMemoryDoesNotReach(t *testing.T) {
	p := newProgram("", make([]Mutant, 1))
	memory, slow := stageOf(&script{Survived, Survived}), stageOf(&script{Killed})
	slow.isSlow = true
	r, err := judge(t.Context(), p, 0, []*stage{memory, slow})
	require.NoError(t, err)
	assert.Equal(t, Survived, r.Fate)

	memory.checks = nil
	r, err = judge(t.Context(), p, 0, []*stage{memory, slow})
	require.NoError(t, err)
	assert.Equal(t, Killed, r.Fate)
}
