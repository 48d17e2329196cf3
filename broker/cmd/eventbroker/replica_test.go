package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The page on operating a cluster starts the real program; see ci/suites/pages.
func TestReplica_HasItsOwnHelp(t *testing.T) {
	assert.Contains(t, ok(t, "--help"), "run a replica")
	help := ok(t, "help", "replica")
	assert.Contains(t, help, "eventbroker replica --name orders --create")
	assert.Contains(t, help, "--snapshot-bytes BYTES")
}
