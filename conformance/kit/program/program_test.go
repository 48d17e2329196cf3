package program

import (
	"os"
	"os/exec"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Every language can express every case, unless the case needs a feature that the
// language lacks.
func TestWrite_WholeCorpus(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("very slow: ci/prove 'Go: slow tests' runs it")
	}
	for _, c := range load(t) {
		for _, name := range Languages() {
			s, _ := surface.Find(name)
			text, err := Write(&c, name)
			if writable(&c, s) != nil {
				assert.Error(t, err, c.ID)
				continue
			}
			require.NoError(t, err, c.ID)
			assert.Contains(t, text, c.ID)
		}
	}
}

func TestWrite_Send(t *testing.T) {
	for _, name := range Languages() {
		text, err := Write(&hostile(t)[0], name)
		require.NoError(t, err, name)
		assert.Regexp(t, `(?i)send\(`, text, name)
	}
}

// The text of a case stays in its comment. TestPrograms also runs this case.
func TestWrite_TextStaysText(t *testing.T) {
	for _, name := range Languages() {
		text, err := Write(&hostile(t)[0], name)
		require.NoError(t, err, name)
		assert.Contains(t, text, `: decoding: a \u{feff}\u{202e} * / / * """ ?? /`+"\n", name)
		if name == "python" {
			const compile = "import os, sys; compile(os.fsencode(sys.argv[1]), 'p', 'exec')"
			assert.NoError(t, exec.Command(surface.Python, "-c", compile, text).Run())
		}
	}
}

// hostile returns a case whose texts have a meaning in some language.
func hostile(t *testing.T) []corpus.Case {
	list, err := corpus.Load(fstest.MapFS{"a.yaml": {Data: []byte(`{system: event, cases: [{id: hostile, spec: [EX-15], new: [2],
  why: "decoding: a \uFEFF\u202E */ /* \"\"\" ??/ \\ \\", steps: [
    {call: [create, t, 1], returns: true},
    {call: [send, t, {repeat: "\0", times: 65}, {time: 1, key: "*/\0", headers: [["\"", "??/"]]}], returns: {partition: 0, offset: 0}},
    {call: [join, t, g, m], returns: [0]},
    {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: {repeat: "\0", times: 65}}]}]}]}`)}})
	require.NoError(t, err)
	return list
}

func TestWrite_RefusesWhatNoProgramCanBe(t *testing.T) {
	_, err := Write(&corpus.Case{ID: "x", System: "event", Threads: [][]corpus.Call{{}}}, "go")
	assert.ErrorContains(t, err, "x is about threads that run at once")
	_, err = Write(&corpus.Case{ID: "x", System: "event", Needs: []string{surface.NullStrings}}, "go")
	assert.ErrorContains(t, err, "x needs null_strings, which go does not have")
	letters := []any{map[string]any{"attributes": map[string]any{"time": surface.Set()}}}
	steps := []corpus.Step{{Call: corpus.Call{Op: "dead_letters"}, Returns: letters}}
	_, err = Write(&corpus.Case{ID: "x", System: "event", Steps: steps}, "go")
	assert.ErrorContains(t, err, "x expects {set: true}")
	_, err = Write(&corpus.Case{ID: "x", System: "event"}, "cobol")
	assert.ErrorContains(t, err, `no language "cobol"`)
	_, err = Write(&corpus.Case{ID: "x", System: "event"}, "go-handles")
	assert.ErrorContains(t, err, `no language "go-handles"`, "a program makes its calls by names")
}

var loadOnce = sync.OnceValues(func() ([]corpus.Case, error) { return corpus.Load(cases.FS) })

func load(t *testing.T) []corpus.Case {
	list, err := loadOnce()
	require.NoError(t, err)
	return list
}
