package driver_test

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// These tests are not in package eventbroker, because its tests import the driver.

func TestAt_NamesTheMissingImport(t *testing.T) {
	_, err := eventbroker.At(t.Context(), "nats://127.0.0.1:1/shop", eventbroker.Options{})
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	assert.ErrorContains(t, err, `import _ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"`)
}

// A program has the names of its functions, also without symbols for a debugger.
func TestAt_LinksNoNATS(t *testing.T) {
	path, err := os.Executable()
	require.NoError(t, err)
	program, err := os.ReadFile(path)
	require.NoError(t, err)
	links := func(owner string) bool { return bytes.Contains(program, []byte("github.com/"+owner+"/")) }
	for owner, isLinked := range map[string]bool{"stretchr": true, "nats-io": false} {
		assert.Equal(t, isLinked, links(owner), owner)
	}
}
