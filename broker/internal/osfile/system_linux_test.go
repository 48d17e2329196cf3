package osfile

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

func TestSyncFolder(t *testing.T) {
	assert.NoError(t, SyncFolder("/proc/version"), "this file system answers the sync of a folder with EINVAL")
	err := SyncFolder(filepath.Join(t.TempDir(), "missing", "orders.db"))
	assert.ErrorIs(t, err, broker.ErrStorage)
	assert.ErrorContains(t, err, "is complete")
}
