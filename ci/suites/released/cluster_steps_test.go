//go:build linux

package released_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// testUpgradeSteps follows "Upgrade a running cluster" in the changelog, from both setups in the manual of 0.6.0.
func testUpgradeSteps(t *testing.T, release string, old, today clusterPrograms) {
	t.Run(release+"/upgrade of one server", func(t *testing.T) {
		t.Parallel()
		o := natstest.Options{WithoutAccounts: true, Replace: []string{natsconfig.Sync, "# no sync"}}
		r := &clusterRig{t: t, servers: natstest.New(t, 1, o), snapshotBytes: "4096"}
		r.upgrade(old, today, func() {
			require.Equal(t, 3, r.exitCode(r.startReplica(today)))
			server := r.servers.Servers[0]
			r.stop(&server.Process)
			const move = `mkdir -p data/jetstream/brokers && mv 'data/jetstream/$G/streams' data/jetstream/brokers/`
			require.Contains(t, todaysTree(t).read(t, "CHANGELOG.md"), move)
			todaysTree(t).run(t, "sh", "-c", strings.ReplaceAll(move, "data/", server.Dir+"/"))
			require.NoError(t, server.Configure(natstest.Options{}))
			require.NoError(t, server.Start())
			r.awaitProgress()
		})
	})
	for name, syncs := range map[string]bool{"three servers": true, "three servers that do not sync": false} {
		t.Run(release+"/upgrade of "+name, func(t *testing.T) {
			t.Parallel()
			if !everyWay() {
				t.Skip("only with ci/released --all")
			}
			upgradeThreeServers(t, old, today, syncs)
		})
	}
}

func upgradeThreeServers(t *testing.T, old, today clusterPrograms, syncs bool) {
	changelog := todaysTree(t).read(t, "CHANGELOG.md")
	for _, line := range []string{natsconfig.Sync, natsconfig.Export, natsconfig.Import,
		`"` + natsconfig.SettingsSubject + `", "$JS.API.CONSUMER.CREATE.EBS_orders.*"`} {
		require.Contains(t, changelog, "| `"+line+"` |")
	}
	released := natstest.Options{Logins: "shop", Replace: []string{
		natsconfig.Export, "", natsconfig.Import, "",
		` "` + natsconfig.SettingsSubject + `",`, "", ` "$JS.API.CONSUMER.CREATE.EBS_shop.*",`, "",
	}}
	if !syncs {
		released.Replace = append(released.Replace, natsconfig.Sync, "")
	}
	r := &clusterRig{t: t, servers: natstest.New(t, 3, released), snapshotBytes: "4096"}
	r.replicaURL = natstest.As("replica", r.servers.URL())
	r.upgrade(old, today, func() {
		require.Equal(t, 3, r.exitCode(r.startReplica(today)))
		for _, server := range r.servers.Servers {
			require.NoError(t, server.Configure(natstest.Options{Logins: "shop"}))
			if syncs {
				require.NoError(t, server.Reconfigure())
			} else {
				r.stop(&server.Process)
				require.NoError(t, server.Start())
				require.NoError(t, r.servers.Ready())
			}
			r.awaitProgress()
		}
	})
	report, err := transfer.Check(t.Context(), natstest.As("client", r.servers.URL())+"/shop", transfer.Options{})
	require.NoError(t, err)
	require.Empty(t, report.Faults)
	require.Len(t, report.Copies, 3)
}
