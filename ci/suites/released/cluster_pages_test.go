//go:build linux

package released_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

const (
	lastWithoutPages = "d0a6287"
	stockRecords     = 800 // of testdata/client
)

// The backlog of a release without pages moves into pages.
func TestCluster_Pages(t *testing.T) {
	t.Parallel()
	releases := releaseTrees(t)
	if !everyWay() {
		t.Skip("only with ci/released --all, because it compiles another release")
	}
	old := buildCluster(t, releases[slices.Index(releaseNames(t), lastWithoutPages)])
	today := buildCluster(t, todaysTree(t))
	r := newClusterRig(t)
	replica := r.replica(old)
	r.output(old, "fill")
	r.output(old, "stock")
	want := r.output(old, "dump")
	r.stop(replica)

	replica = r.replica(today)
	require.Equal(t, want, r.output(today, "dump"))
	r.await("the backlog in pages", func() bool { return r.stockInPages() == stockRecords })
	r.load(today, "a")
	r.awaitSnapshots()
	replica.Kill()
	r.replica(today)
	r.awaitProgress()
	require.Equal(t, want, r.output(today, "dump"))
	r.output(today, "drain")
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
		if subject[strings.LastIndex(subject, ".")+1] != 'p' {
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
