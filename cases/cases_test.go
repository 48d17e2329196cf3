package cases_test

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCorpusIsSoundAndCoversTheContract(t *testing.T) {
	all, err := corpus.Load(cases.FS)
	require.NoError(t, err)
	clauses, err := corpus.ReadContract(cases.FS)
	require.NoError(t, err)
	require.NoError(t, corpus.Lint(all, clauses, nil, os.DirFS("..")))
	core, err := fs.ReadFile(cases.FS, corpus.ContractFile)
	require.NoError(t, err)
	for _, clause := range clauses {
		id := clause.ID
		proofs := slices.DeleteFunc(slices.Clone(all), func(c corpus.Case) bool { return !slices.Contains(c.Spec, id) })
		owner, _ := profile.Find(strings.TrimSuffix(clause.Page, ".md")) // the core's page has another name
		assert.Equal(t, owner == profile.Core, strings.Contains(string(core), id), "the core must not name %s", id)
		if owner == profile.Core {
			assert.True(t, slices.ContainsFunc(proofs, func(c corpus.Case) bool { return c.Profile == profile.Core }), "%s has no case in the core", id)
		}
		for _, c := range proofs {
			// Otherwise a report would show the clause as passed for a broker without its extension.
			assert.LessOrEqual(t, owner, c.Profile, "%s belongs to the profile %s, so it must not name %s", c.ID, c.Profile, id)
			if c.System == "event" && c.File != "event/wrong-arguments.yaml" {
				assert.Equal(t, "event/"+c.Profile.String(), path.Dir(c.File), "move %s to the folder of its profile", c.ID)
			}
		}
	}
}

// Who adds a folder easily forgets to add it to the go:embed line of cases.go.
func TestEveryFileIsEmbedded(t *testing.T) {
	for _, system := range surface.Systems {
		require.NoError(t, fs.WalkDir(os.DirFS("."), system.Name, func(name string, _ fs.DirEntry, err error) error {
			require.NoError(t, err)
			_, err = fs.Stat(cases.FS, name)
			assert.NoError(t, err)
			return nil
		}))
	}
}
