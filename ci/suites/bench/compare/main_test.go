package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const readmeFile = "README.md"

// pages has every file that --write changes.
var pages = []string{readmeFile, figuresFile, "ci/suites/bench/README.md"}

// copyPages moves the test into a folder with copies of the pages and the targets, and with a saved run in which
// every figure is 1,234.
func copyPages(t *testing.T, scale float64) targets {
	folder := t.TempDir()
	for _, path := range append([]string{targetsFile}, pages...) {
		data, err := os.ReadFile(filepath.Join("../../../..", path))
		require.NoError(t, err)
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(folder, path)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(folder, path), data, 0o600))
	}
	t.Chdir(folder)
	all, err := readTargets(targetsFile)
	require.NoError(t, err)
	r := results{Command: "ci/bench --made-up", Scale: scale, Figures: map[side][]float64{}}
	r.Commit = "0123abcd"
	for _, table := range all.Tables {
		for _, s := range table.sides() {
			r.Figures[s] = []float64{1234}
		}
	}
	data, err := json.Marshal(r)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(filepath.Dir(resultsFile), 0o700))
	require.NoError(t, os.WriteFile(resultsFile, data, 0o600))
	return all
}

// A run takes many minutes, and must not fail at its end.
func TestPagesHaveAPlaceForTheirTables(t *testing.T) {
	copyPages(t, 1)
	require.NoError(t, options{rounds: 1, saved: true, write: true, only: allPages}.run())
	readme, err := os.ReadFile(readmeFile)
	require.NoError(t, err)
	assert.Contains(t, string(readme), "| Go | 810,000/s |")
	page, err := os.ReadFile(figuresFile)
	require.NoError(t, err)
	assert.Contains(t, string(page), marker("run")+"Measured with `ci/bench --made-up` at commit 0123abcd,")
	assert.Contains(t, string(page), "| Go: JetStream | 810,000/s | 810,000/s | 810,000/s |\n")
	assert.Contains(t, string(page), "| 1.2 µs | pyee | 1.2 µs | 1.00 |\n")
}

func TestSeparateGroupsAreWrittenAlone(t *testing.T) {
	for _, only := range []string{"", allPages, diskGroup, serversGroup, specifiedGroup, sizeGroup} {
		t.Run(only, func(t *testing.T) {
			copyPages(t, 1)
			require.NoError(t, options{rounds: 1, saved: true, write: true, only: only}.run())
			page, err := os.ReadFile(figuresFile)
			require.NoError(t, err)
			const run = "Measured with `ci/bench --made-up`"
			isWhole := only == "" || only == allPages
			assert.Equal(t, isWhole, strings.Contains(string(page), marker("run")+run))
			for _, group := range []string{diskGroup, serversGroup, specifiedGroup} {
				assert.Equal(t, isWhole || only == group, strings.Contains(string(page), marker("run of "+group)+run), group)
			}
			assert.Equal(t, only == sizeGroup, strings.Contains(string(page), marker("run of size")+run))
			assert.Equal(t, only == sizeGroup, strings.Contains(string(page), "| sending 5 GB | 810,000/s |"))
		})
	}
}

// Otherwise a run without --against would need the files of another commit.
func TestOnlyOneTableUsesAnotherCommit(t *testing.T) {
	for _, table := range copyPages(t, 1).Tables {
		assert.Equal(t, table.Name == againstTable, strings.Contains(fmt.Sprint(table.sides()), "earlier/"), table.Name)
	}
}

// Otherwise a table would keep its old figures below the date of a new run.
func TestEveryMarkerHasATable(t *testing.T) {
	written := map[string][]string{figuresFile: {marker("run"), marker("run of disk"), marker("run of servers"), marker("run of specified"), marker("run of size")}} // page => markers
	for _, table := range copyPages(t, 1).Tables {
		written[table.Page] = append(written[table.Page], marker(table.Name))
	}
	markers := regexp.MustCompile(marker(".*"))
	for _, path := range pages {
		page, err := os.ReadFile(path)
		require.NoError(t, err)
		assert.ElementsMatch(t, written[path], markers.FindAllString(string(page), -1), path)
	}
}

func TestReadmeRepeatsOnlyFiguresOfThePage(t *testing.T) {
	sides := map[string][]side{} // page => sides
	for _, table := range copyPages(t, 1).Tables {
		sides[table.Page] = append(sides[table.Page], table.sides()...)
	}
	assert.Subset(t, sides[figuresFile], sides[readmeFile])
}

// Otherwise --only disk would leave another figure of the same experiment on a page.
func TestOnlyTheGroupDiskShowsItsExperiments(t *testing.T) {
	isOfDisk := map[string]bool{} // by experiment
	for _, shown := range copyPages(t, 1).Tables {
		if shown.Page == "" {
			continue
		}
		for _, e := range plan([]table{shown}, 1) {
			if earlier, found := isOfDisk[e.name]; found {
				assert.Equal(t, earlier, shown.Group == diskGroup, e.name)
			}
			isOfDisk[e.name] = shown.Group == diskGroup
		}
	}
}

func TestTargetsArePrinted(t *testing.T) {
	all, err := copyPages(t, 1).selected(options{})
	require.NoError(t, err)
	r, err := options{}.load(all)
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, r.writeText(&text, all.Tables))
	assert.Regexp(t, `\nGo, CPU beside watermill +1.23 µs +watermill +1.23 µs +1.00 +≤ 0.13, MISSED\n`, text.String())
	assert.Contains(t, text.String(), "\n- Go, CPU beside watermill: ")
}

func TestSavedRunMustFit(t *testing.T) {
	all := copyPages(t, 0.01)
	_, err := options{write: true}.load(all)
	require.EqualError(t, err, "--saved: the last run does not fit: ci/bench --made-up")
	_, err = options{against: "HEAD"}.load(all)
	require.EqualError(t, err, "--saved: the last run does not fit: ci/bench --made-up")
	all.Tables = []table{{Rows: []row{{Ours: "new -> cpu"}}}}
	_, err = options{}.load(all)
	require.EqualError(t, err, "--saved: the last run has not measured new -> cpu")
}

func TestOptionsAreRefused(t *testing.T) {
	require.EqualError(t, options{}.check(), "--rounds: 0 is less than 1")
	require.EqualError(t, options{rounds: 1, only: againstTable}.check(), "--only against: needs --against COMMIT")
	for _, o := range []options{{only: "serve"}, {match: "Go"}, {against: "HEAD"}, {smoke: true}, {noJava: true}} {
		o.rounds = 1
		require.NoError(t, o.check())
		o.write = true
		require.ErrorContains(t, o.check(), "--write: ")
	}
}

func TestBetween(t *testing.T) {
	first := marker("run")
	changed, err := between("a\n"+first+"old\n"+lastMarker+"b\n", first, "new\n")
	require.NoError(t, err)
	assert.Equal(t, "a\n"+first+"new\n"+lastMarker+"b\n", changed)
	_, err = between("a\n"+lastMarker+first, first, "new\n")
	require.ErrorContains(t, err, "missing behind")
	_, err = between("a\n", first, "new\n")
	assert.ErrorContains(t, err, "is missing")
}
