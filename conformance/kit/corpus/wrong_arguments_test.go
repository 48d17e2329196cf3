package corpus_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const wrongArguments = `system: event
cases:
  - id: wrong-arguments
    spec: [EB-04]
    why: every operation once
    needs: [batch]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a]]], returns: [0]}
      - {call: [publish, t, 0, a], returns: -1}
`

func TestLoad_AddsCasesWithWrongArguments(t *testing.T) {
	cases, err := corpus.Load(files("a.yaml", wrongArguments))
	require.NoError(t, err)
	assert.Subset(t, idsOf(cases), []string{
		"wrong-new-capacity-per-partition-1001", "wrong-new-capacity-per-partition-wide-18446744073709551617",
		"wrong-create-topic", "wrong-create-topic-null", "wrong-create-topic-raw", "wrong-create-partition-count-wide",
		"wrong-create-partition-count", "wrong-create-partition-count-long", "wrong-publish-many-messages-long",
		"wrong-publish-many-messages", "wrong-publish-many-messages-raw", "wrong-publish-partition", "wrong-publish-payload-null",
	})
	cases, err = corpus.Select(cases, []string{"wrong-publish-payload-null"})
	require.NoError(t, err)
	assert.Equal(t, corpus.Case{
		ID: "wrong-publish-payload-null", System: "event", Spec: []string{"EB-20", "EB-21", "EB-04", "EB-05"}, Needs: []string{surface.NullStrings},
		Why: "a wrong payload of publish is refused and changes nothing",
		New: []any{int64(1)},
		Steps: []corpus.Step{
			{Call: corpus.Call{Op: "create", Args: []any{"t", int64(1)}}, Returns: true},
			{Call: corpus.Call{Op: "publish", Args: []any{"t", int64(0), nil}}, Raises: surface.InvalidArgument},
			{Call: corpus.Call{Op: "publish", Args: []any{"t", int64(0), "a"}}, Returns: int64(0)}, // there was no batch
		},
		File: "a.yaml", Line: 11, Copy: true,
	}, cases[0])
}

func TestLoad_NamesTheClauseOfTheWrongValueFirst(t *testing.T) {
	cases, err := corpus.Load(files("a.yaml", wrongArguments))
	require.NoError(t, err)
	for id, want := range map[string][]string{
		"wrong-create-topic":           {"EB-20", "EB-04", "EB-02"},
		"wrong-create-partition-count": {"EB-02", "EB-04"},
		"wrong-publish-topic":          {"EB-03", "EB-20", "EB-04", "EB-05"},
		"wrong-publish-topic-null":     {"EB-20", "EB-03", "EB-04", "EB-05"},
		"wrong-publish-payload":        {"EB-21", "EB-04", "EB-05"},
	} {
		selected, err := corpus.Select(cases, []string{id})
		require.NoError(t, err)
		assert.Equal(t, want, selected[0].Spec, id)
	}
}

func TestLoad_LeavesOutOnlyRepeats(t *testing.T) {
	const create = "{call: [create, t, 1], returns: true}"
	more := func(id, rest string) string {
		return "  - {id: " + id + "-wrong-arguments, spec: [EB-04], why: w, " + rest + "}\n"
	}
	cases, err := corpus.Load(files("a.yaml", wrongArguments+
		more("same", "new: [1], steps: ["+create+"]")+
		more("larger", "new: [2], steps: ["+create+"]")+
		more("longer", "new: [1], steps: ["+create+", {call: [join, t, g, m], returns: [0]}]")))
	require.NoError(t, err)
	all, err := corpus.Select(cases, []string{"*wrong-create-topic"})
	require.NoError(t, err)
	assert.Equal(t, []string{"wrong-create-topic", "larger-wrong-create-topic", "longer-wrong-create-topic"}, idsOf(all))
	byAlias, err := corpus.Select(cases, []string{"event/same-wrong-create-topic"})
	require.NoError(t, err)
	assert.Equal(t, all[:1], byAlias)
}

func TestLint_OperationWithoutWrongArguments(t *testing.T) {
	folder := files("CONTRACT.md", "EB-04 a\nEB-02 b\nEB-05 c\nEB-17 d\nEB-01 e\nEB-03 f\nEB-20 g\nEB-21 h\n", "a.yaml", wrongArguments)
	err := lint(folder, nil)
	require.NoError(t, err, "the corpus of a user may be older than an operation")
	err = lint(folder, files())
	assert.ErrorContains(t, err, "a.yaml:3: case wrong-arguments: add a step that calls ack with good arguments")
	assert.NotContains(t, err.Error(), "calls publish with")
}
