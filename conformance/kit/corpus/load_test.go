package corpus_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fileWith is a file of good cases with the given ids.
func fileWith(ids ...string) string {
	var b strings.Builder
	b.WriteString("system: event\ncases:\n")
	for _, id := range ids {
		b.WriteString("  - {id: " + id + ", spec: [EB-01], why: because, new: [0], new_raises: invalid_argument}\n")
	}
	return b.String()
}

func idsOf(cases []corpus.Case) []string {
	var ids []string
	for _, c := range cases {
		ids = append(ids, c.ID)
	}
	return ids
}

func TestLoad_ReadsATree(t *testing.T) {
	cases, err := corpus.Load(files(
		"event/b.yaml", fileWith("three", "two"),
		"event/a.yml", fileWith("one"),
		"event/deeper/C.YAML", fileWith("four"),
		"CONTRACT.md", "# The contract",
		"cases.go", "package cases",
		"case.schema.json", "{}",
		".gitignore", "/build/",
	))
	require.NoError(t, err)
	assert.Equal(t, []string{"one", "three", "two", "four"}, idsOf(cases))
	assert.Equal(t, "event/b.yaml", cases[2].File)
	assert.Equal(t, 4, cases[2].Line)
}

func TestLoad_PassesOverLeftovers(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{"a.yaml", ".a.yaml.swp", "._a.yaml", "a.yaml~", "#a.yaml#", "a.yaml.~1~", "a.yml.bak", "a.yaml.orig",
		"a.yaml.save.1", "a.yaml___jb_tmp___", "a.yaml:Zone.Identifier", ".history/a.yaml", "__MACOSX/._a.yaml"} {
		file := filepath.Join(folder, name)
		require.NoError(t, errors.Join(os.MkdirAll(filepath.Dir(file), 0o750), os.WriteFile(file, []byte(fileWith("one")), 0o600)))
	}
	cases, err := corpus.Load(os.DirFS(folder))
	require.NoError(t, err)
	assert.Equal(t, []string{"one"}, idsOf(cases))
}

func TestLoad_EncodingsAndLineEnds(t *testing.T) {
	content := strings.Replace(fileWith("one", "two"), "because", "é😀", 1)
	want, err := corpus.Load(files("a.yaml", content))
	require.NoError(t, err)
	for how, saved := range textfiletest.Copies(content) {
		cases, err := corpus.Load(files("a.yaml", saved))
		require.NoError(t, err, how)
		assert.Equal(t, want, cases, how)
	}
	for _, saved := range textfiletest.Copies("system: event\ncases: ! a\n") {
		refuses(t, saved, "2: tag !")
	}
}

func TestLoad_Refused(t *testing.T) {
	good := fileWith("one")
	for problem, fsys := range map[string]map[string]string{
		"the corpus has no cases":                                  {"CONTRACT.md": ""},
		"a.yaml.txt: not read as cases":                            {"a.yaml.txt": good, "b.yaml": good},
		`a\u{a}\u{1b}.yaml:1: the file is empty`:                   {"a\n\x1b.yaml": ""},
		"b.yaml:3: id one is used before, a.yaml:3":                {"a.yaml": good, "b.yaml": good},
		"a.yaml:4: id one is used before, a.yaml:3":                {"a.yaml": fileWith("one", "one")},
		"a.yaml:1: the file is empty\nb.yaml:1: the file is empty": {"a.yaml": "", "b.yaml": "# nothing\n", "c.yaml": good},
		"a.yaml:2: unknown key \"x\": there are system, cases; the kit ignores $schema, and keys that begin with x-\na.yaml:1: cases is missing": {"a.yaml": "system: event\nx: y"},
	} {
		var list []string
		for name, content := range fsys {
			list = append(list, name, content)
		}
		cases, err := corpus.Load(files(list...))
		assert.Nil(t, cases)
		require.Error(t, err, problem)
		assert.True(t, strings.HasPrefix(err.Error(), problem), "%s\ndoes not begin with\n%s", err, problem)
	}
}

func TestLoad_NameThatIsNotUTF8(t *testing.T) {
	_, err := corpus.Load(files("a.yaml", fileWith("one"), "caf\xe9.yaml", fileWith("two")))
	require.ErrorContains(t, err, ".yaml: the name is not UTF-8")
	_, err = corpus.Load(files("a.yaml", fileWith("one"), "caf\xe9.txt", ""))
	assert.NoError(t, err)
}

func TestLoad_FolderThatIsNotThere(t *testing.T) {
	_, err := corpus.Load(os.DirFS(filepath.Join(t.TempDir(), "missing")))
	assert.ErrorIs(t, err, os.ErrNotExist)
}

func TestLoad_SymbolicLinks(t *testing.T) {
	folder, elsewhere := t.TempDir(), t.TempDir()
	file := filepath.Join(elsewhere, "x.yaml")
	require.NoError(t, os.WriteFile(file, []byte(fileWith("one")), 0o644))
	textfiletest.Symlink(t, file, filepath.Join(folder, "linked.yaml"))
	textfiletest.Symlink(t, "user@host.1", filepath.Join(folder, ".#a.yaml")) // the lock of Emacs is passed over
	cases, err := corpus.Load(os.DirFS(folder))
	require.NoError(t, err)
	assert.Equal(t, []string{"one"}, idsOf(cases))

	textfiletest.Symlink(t, elsewhere, filepath.Join(folder, "more"))
	_, err = corpus.Load(os.DirFS(folder))
	assert.ErrorContains(t, err, "more: a symbolic link that leads to no file is not followed")
}

// Load refuses a sparse file of one terabyte because of its size, without reading it.
func TestLoad_FileWithoutMeasure(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "a.yaml")
	require.NoError(t, errors.Join(os.WriteFile(file, nil, 0o600), textfiletest.Extend(file, 1<<40)))
	_, err := corpus.Load(os.DirFS(folder))
	assert.ErrorContains(t, err, "a.yaml: the file is larger than")
}

// FuzzReadFile checks that ReadFile returns an error or valid cases for any content.
func FuzzReadFile(f *testing.F) {
	f.Add([]byte(fileWith("one")))
	f.Add([]byte("system: event\ncases:\n  - {id: a, spec: [EB-01], why: b, new: [1, {max_payload: 9}], steps: [{call: [publish, t, 0, {hex: ff}], returns: 0}]}\n"))
	f.Add([]byte("a: &a [*a, ! 1, !!binary x, {<<: *a}]\n---\n"))
	f.Add([]byte("? [a]\n: |\n  b\r\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		cases, err := corpus.ReadFile(files("x.yaml", string(data)), "x.yaml")
		if err != nil {
			assert.Empty(t, cases)
			return
		}
		for _, c := range cases {
			assert.NotEmpty(t, c.ID)
			assert.NotEmpty(t, c.Spec)
			assert.True(t, len(c.Steps) > 0 || len(c.Threads) > 1 || c.NewRaises != "")
		}
	})
}
