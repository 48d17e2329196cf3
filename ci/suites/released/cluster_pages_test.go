//go:build linux

package released_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const (
	lastWithoutPages = "d0a6287"
	stockRecords     = 800 // of testdata/client
)

func TestCluster_BacklogMovesIntoPages(t *testing.T) {
	t.Parallel()
	releases := releaseTrees(t)
	old := buildCluster(t, releases[slices.Index(releaseNames(t), lastWithoutPages)])
	today := buildCluster(t, todaysTree(t))
	r := newClusterRig(t)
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
	require.Zero(t, r.stockInPages(), "the way back must stay open until a new client connects")

	require.Equal(t, want, r.output(today, "dump"))
	r.await("the backlog in pages", func() bool { return r.stockInPages() == stockRecords })
	r.awaitSnapshots()
	for _, replica := range replicas {
		require.True(t, replica.Running())
		replica.Kill()
	}
	r.replica(today)
	r.awaitProgress()
	require.Equal(t, want, r.output(old, "dump"))
	r.output(old, "drain")
	r.stop(r.clients[0])
}

// stockInPages returns how many records of the client's command stock are in pages.
func (r *clusterRig) stockInPages() int {
	conn, err := nats.Connect(r.servers.URL(), nats.Timeout(time.Minute))
	require.NoError(r.t, err)
	defer conn.Close()
	js, err := conn.JetStream(nats.MaxWait(time.Minute))
	require.NoError(r.t, err)
	info, err := js.StreamInfo("EBS_shop", &nats.StreamInfoRequest{SubjectsFilter: ">"})
	require.NoError(r.t, err)
	record := regexp.MustCompile(`stock\d-\d\d`)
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
