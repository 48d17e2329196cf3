//go:build linux

package released_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const (
	lastWithoutPages = "d0a6287"
	stockRecords     = 800 // of testdata/client
)

func TestCluster_Pages(t *testing.T) {
	t.Parallel()
	releases := releaseTrees(t)
	if !everyWay() {
		t.Skip("only with ci/released --all, because it compiles another release")
	}
	old := buildCluster(t, releases[slices.Index(releaseNames(t), lastWithoutPages)])
	today := buildCluster(t, todaysTree(t))
	t.Run("conversion", func(t *testing.T) { newClusterRig(t).convert(old, today) })
	t.Run("deleted snapshots", func(t *testing.T) { newClusterRig(t).replaceSnapshots(old, today) })
}

// replaceSnapshots requires that a running replica has all records as long as only old clients have connected.
func (r *clusterRig) replaceSnapshots(old, today clusterPrograms) {
	first := r.replica(today)
	r.output(old, "fill")
	want := r.output(old, "dump")
	r.load(old, "a")
	r.awaitSnapshots()
	js, disconnect := r.operator()
	defer disconnect()
	require.NoError(r.t, js.DeleteStream("EBS_shop"))
	require.Zero(r.t, r.exitCode(r.start(today.replica, "--server", r.servers.URL(), "--name", "shop", "--create")))
	r.awaitSnapshots()
	first.Kill()
	r.replica(today)
	require.Equal(r.t, want, r.output(old, "dump"))
	r.stop(r.clients[0])
}

// convert upgrades the replicas of a backlog, which then moves into pages while an old client goes on.
func (r *clusterRig) convert(old, today clusterPrograms) {
	replicas := []*natstest.Process{r.replica(old), r.replica(old)}
	r.output(old, "fill")
	r.output(old, "stock")
	want := r.output(old, "dump")
	r.load(old, "a")
	for i, replaced := range replicas {
		replicas[i] = r.replica(today)
		r.stop(replaced)
		r.awaitProgress()
	}
	require.Zero(r.t, r.stockInPages(), "the way back must stay open until a new client connects")

	require.Equal(r.t, want, r.output(today, "dump"))
	r.await("the backlog in pages", func() bool { return r.stockInPages() == stockRecords })
	r.awaitSnapshots()
	for _, replica := range replicas {
		require.True(r.t, replica.Running())
		replica.Kill()
	}
	r.replica(today)
	r.awaitProgress()
	require.Equal(r.t, want, r.output(old, "dump"))
	r.output(old, "drain")
	r.stop(r.clients[0])
}

// stockInPages returns how many records of the client's command stock are in pages.
func (r *clusterRig) stockInPages() int { return r.countInPages(`stock\d-\d\d`) }

// countInPages returns how many different texts in the pages match the pattern.
func (r *clusterRig) countInPages(pattern string) int {
	js, disconnect := r.operator()
	defer disconnect()
	info, err := js.StreamInfo("EBS_shop", &nats.StreamInfoRequest{SubjectsFilter: ">"})
	require.NoError(r.t, err)
	record := regexp.MustCompile(pattern)
	found := map[string]bool{}
	for subject := range info.State.Subjects {
		if !strings.Contains(subject, ".snapshot.p") {
			continue
		}
		page, err := js.GetLastMsg("EBS_shop", subject)
		if err != nil {
			require.ErrorIs(r.t, err, nats.ErrMsgNotFound) // deleted meanwhile
			continue
		}
		for _, name := range record.FindAll(page.Data, -1) {
			found[string(name)] = true
		}
	}
	return len(found)
}
