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
	proofs, err := corpus.Lint(cases.FS, nil, os.DirFS(".."))
	require.NoError(t, err)
	core, err := fs.ReadFile(cases.FS, corpus.ContractFile)
	require.NoError(t, err)
	inCore := map[string]bool{} // by clause; the core's clauses come first
	for _, proof := range proofs {
		id := proof.Clause.ID
		inCore[id] = proof.Clause.Page == corpus.ContractFile
		assert.Equal(t, inCore[id], strings.Contains(string(core), id), "the core must not name %s", id)
		if inCore[id] {
			assert.True(t, slices.ContainsFunc(proof.Cases, func(c corpus.Case) bool { return c.Profile == profile.Core }), "%s has no case in the core", id)
		}
		for _, c := range proof.Cases {
			if c.Profile == profile.Core {
				assert.True(t, slices.ContainsFunc(c.Spec, func(id string) bool { return inCore[id] }), "%s must name a clause of the core", c.ID)
			}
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
