package replica

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// CL-13
func TestMaxBytes_ChangesARunningCluster(t *testing.T) {
	url := natstest.New(t, 1, natstest.Options{}).URL()
	natstest.Create(t, url, "orders")
	replica, err := natscluster.StartReplica(t.Context(), url, "orders", natscluster.ReplicaOptions{})
	require.NoError(t, err)
	defer func() { assert.NoError(t, replica.Close()) }()
	var out strings.Builder
	set := func(size string) error {
		return Run(t.Context(), program, []string{"--server", url, "--name=orders", "--max-bytes", size}, &out)
	}
	at := func(address string) *event.Broker {
		b, err := eventbroker.At(t.Context(), address, eventbroker.Options{})
		require.NoError(t, err)
		return b
	}
	require.ErrorContains(t, set("20GB"), "no event broker yet")

	b := at(url + "/orders")
	defer b.Close() //nolint:errcheck // always nil
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "a")
	require.NoError(t, err)
	_, err = eventbroker.At(t.Context(), url+"/orders", eventbroker.Options{MaxBytes: 20e9})
	require.ErrorContains(t, err, "change the limit with `eventbroker replica --max-bytes`")

	err = set("20")
	require.ErrorContains(t, err, "max_bytes is unchanged: 20 would make the broker full")
	assert.Equal(t, 1, exitStatus(err))
	require.NoError(t, set("20GB"))
	assert.Equal(t, "max_bytes is now 20 GB; it was 268 MB. The broker stores 33 bytes.\n"+
		"Each partition still holds at most 1,000,000 records, its capacity.\n", out.String())

	backup := filepath.Join(t.TempDir(), "backup.db")
	require.NoError(t, b.Backup(backup))
	for _, address := range []string{url + "/orders", backup} {
		opened := at(address)
		assert.Equal(t, int64(20e9), opened.Options().MaxBytes, address)
		require.NoError(t, opened.Close())
	}
}
