package released_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The adapters for dramatiq and Watermill exist since d0a6287.
const (
	dramatiqFile    = "bindings/python/src/eventbroker/dramatiq.py"
	watermillFolder = "bindings/watermill"
)

// pythonWithDramatiq returns the path of an interpreter that ci/released has installed.
func pythonWithDramatiq(t *testing.T) string { return todaysTree(t).path("build/venv/bin/python") }

func TestInterface_Dramatiq(t *testing.T) {
	t.Parallel()
	compareAPIs(t, dramatiqFile, func(t *testing.T, tr tree) api {
		return listPython(t, tr, pythonWithDramatiq(t), "eventbroker.dramatiq")
	})
}

// watermillModule returns today's module of the adapter.
func watermillModule(t *testing.T) tree { return tree{"today", todaysTree(t).path(watermillFolder)} }

// withWatermillOf returns the flag that puts the adapter of a tree into [watermillModule]. The broker stays today's,
// as in a program that has upgraded only that module.
func withWatermillOf(t *testing.T, tr tree) string {
	today := todaysTree(t)
	sources := func(tr tree) []string {
		names, err := fs.Glob(os.DirFS(tr.root), watermillFolder+"/*.go")
		require.NoError(t, err)
		return names
	}
	replace := map[string]string{} // path that the compiler sees => file, or "" for none
	for _, name := range sources(today) {
		replace[today.path(name)] = ""
	}
	for _, name := range sources(tr) {
		replace[today.path(name)] = tr.path(name)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	return "-overlay=" + temporaryFile(t, "overlay.json", string(overlay))
}

func TestInterface_Watermill(t *testing.T) {
	t.Parallel()
	compareAPIs(t, watermillFolder, func(t *testing.T, tr tree) api {
		packages := loadGo(t, watermillModule(t), withWatermillOf(t, tr), ".")
		require.Contains(t, packages, watermillFolder)
		return listGo(packages, packages.typeNames())
	})
}

// A frameworkProgram sends messages to a file, or works on them. It returns its output.
type frameworkProgram func(path, verb string) string

// exchangeMessages lets today's adapter work on the messages of each compared release that has the source, and the
// other way round. wantOld is the output of the adapter of d0a6287, and want the output of all later adapters.
func exchangeMessages(t *testing.T, source, want, wantOld string, build func(tree) frameworkProgram) {
	releases := comparedReleasesWith(t, source)
	today := build(todaysTree(t))
	exchange := func(sender, worker frameworkProgram) string {
		path := filepath.Join(t.TempDir(), "orders.db")
		sender(path, "send")
		return worker(path, "work")
	}
	for _, release := range releases {
		old := build(release)
		assert.Equal(t, want, exchange(old, today), "%s sends", release.name)
		wantOfRelease := want
		if release.name == "d0a6287" {
			wantOfRelease = wantOld
		}
		assert.Equal(t, wantOfRelease, exchange(today, old), "%s works", release.name)
	}
}

func TestMessages_Dramatiq(t *testing.T) {
	t.Parallel()
	const wantOld = `default ['dramatiq'] [b'ann', b'7', b'shop']
other ['dramatiq'] [b'00000000-0000-0000-0000-000000000001']
['book', 'lamp', 'pen'] ['ValueError: no credit']
capacity 100
`
	want := strings.Replace(wantOld, "no credit", "no credit; at tasks.py:20 in bill", 1)
	program := todaysTree(t).path("ci/suites/released/testdata/dramatiq/tasks.py")
	exchangeMessages(t, dramatiqFile, want, wantOld, func(tr tree) frameworkProgram {
		return func(path, verb string) string { return tr.run(t, pythonWithDramatiq(t), program, path, verb) }
	})
}

func TestMessages_Watermill(t *testing.T) {
	t.Parallel()
	const want = `order-1 "a book\xff" map[customer:ann]
[billing] key ann history 1h0m0s
`
	source := todaysTree(t).path("ci/suites/released/testdata/watermill/main.go")
	exchangeMessages(t, watermillFolder, want, want, func(tr tree) frameworkProgram {
		program := watermillModule(t).buildAlone(t, source, withWatermillOf(t, tr))
		return func(path, verb string) string { return tr.run(t, program, path, verb) }
	})
}

// The suite pages skips these programs, because they need their frameworks.
func TestPrograms_Frameworks(t *testing.T) {
	t.Parallel()
	if !everyWay() {
		t.Skip("only with ci/released --all, because TestMessages makes the same calls")
	}
	for _, release := range comparedReleasesWith(t, watermillFolder) {
		first := func(page, language string) pageProgram {
			blocks := pageBlocks(t, release, page, nil)
			return blocks[slices.IndexFunc(blocks, func(p pageProgram) bool { return p.language == language })]
		}
		p := first("broker/docs/dramatiq.md", "python")
		p.check(t, todaysTree(t).command(t, pythonWithDramatiq(t), temporaryFile(t, "tasks.py", p.text)))

		p = first(watermillFolder+"/README.md", "go")
		p.Stop, p.Prints = "billed a book", "billed a book"
		p.check(t, todaysTree(t).command(t, watermillModule(t).buildAlone(t, temporaryFile(t, "main.go", p.text))))
	}
}
