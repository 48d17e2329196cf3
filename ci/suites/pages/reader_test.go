package pages_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The kit can load the cases that the pages show.
func TestReaders_Cases(t *testing.T) {
	t.Parallel()
	for _, p := range programs(t, "yaml") {
		_, err := corpus.ReadFile(fstest.MapFS{"page.yaml": {Data: []byte(p.text)}}, "page.yaml")
		assert.NoError(t, err, p.where)
	}
}

// The case of the README passes as shown, and the example of each extension passes in its profile.
func TestReaders_ExamplesPass(t *testing.T) {
	t.Parallel()
	if builtKit == "" {
		t.Skip("needs all adapters: ci/test builds them, and sets EVENTBROKER_BUILD")
	}
	run := func(page string, flags ...string) string {
		all := blocks(t, page)
		example := all[slices.IndexFunc(all, func(b block) bool { return b.language == "yaml" })]
		file := filepath.Join(t.TempDir(), "case.yaml")
		require.NoError(t, os.WriteFile(file, []byte(example.text), 0o600))
		return command(t, kitFolder(t)+"conform", append([]string{"run", "--cases", file}, flags...)...).prints(t)
	}
	lines := strings.Split(strings.TrimSpace(run("README.md", "--surface", "go,c,python,cpp")), "\n")
	assert.Contains(t, read(t, "README.md"), "--surface go,c,python,cpp\n…\n"+lines[len(lines)-1]+"\n")
	for _, p := range profile.All()[1:] {
		surface := "go"
		if p == profile.Storage {
			surface = "file"
		}
		assert.Contains(t, run("cases/"+p.String()+".md", "--surface", surface, "--profile", p.String()), "ok: 1 of 1")
	}
}

// readBy returns the texts of the blocks that the reader is for.
func readBy(t *testing.T, reader string) (texts []string) {
	for _, b := range allBlocks(t) {
		if b.entry.Reads == reader {
			texts = append(texts, b.text)
		}
	}
	require.NotEmpty(t, texts)
	return texts
}

func TestReaders_KnownFailures(t *testing.T) {
	if testing.Short() {
		t.Skip("loads all cases")
	}
	all, err := corpus.Load(cases.FS)
	require.NoError(t, err)
	for _, text := range readBy(t, "known") {
		known, err := runner.ParseKnown(text)
		assert.NoError(t, err)
		require.NotEmpty(t, known)
		assert.Empty(t, runner.Compare(known, nil, all, []string{"mine"}))
	}
}

// Sends the requests that a page shows to the Go adapter, and compares the answers.
// The hello, the names of native errors and the times differ.
func TestReaders_Protocol(t *testing.T) {
	t.Parallel()
	adapter := kitFolder(t) + "adapter-go"
	for _, text := range readBy(t, "protocol") {
		requests, shown := conversation(t, text)
		c := command(t, adapter)
		c.Stdin = strings.NewReader(strings.Join(requests, "\n") + "\n")
		answers := strings.Split(strings.TrimSpace(c.prints(t)), "\n")
		require.Len(t, answers, len(shown))
		for i := range answers {
			assert.Equal(t, normalize(t, shown[i]), normalize(t, answers[i]), requests[i])
		}
	}
}

// conversation returns the lines after → and after ←. An indented line continues the
// one before it.
func conversation(t *testing.T, text string) (requests, answers []string) {
	text = strings.ReplaceAll(text, "\n  ", " ")
	for _, line := range strings.Split(strings.TrimSpace(text), "\n") {
		if line, ok := strings.CutPrefix(line, "→ "); ok {
			requests = append(requests, line)
			continue
		}
		line, ok := strings.CutPrefix(line, "← ")
		require.True(t, ok, line)
		answers = append(answers, line)
	}
	require.Len(t, answers, len(requests))
	return requests, answers
}

// normalize parses an answer and replaces the parts that may differ.
func normalize(t *testing.T, line string) any {
	var value map[string]any
	require.NoError(t, json.Unmarshal([]byte(line), &value), line)
	if _, ok := value["hello"]; ok {
		return "hello"
	}
	delete(value, "overlap")
	return replaceVarying(value)
}

func replaceVarying(value any) any {
	switch value := value.(type) {
	case map[string]any:
		if _, ok := value["error"]; ok {
			return "error"
		}
		if _, ok := value["at"]; ok {
			return "ok, at"
		}
		for k, v := range value {
			value[k] = replaceVarying(v)
		}
	case []any:
		for i, v := range value {
			value[i] = replaceVarying(v)
		}
	}
	return value
}
