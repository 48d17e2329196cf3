package transfer

import (
	"fmt"
	"log/slog"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// usedCluster returns a cluster with a random state, and its address. Its client stays connected.
func usedCluster(t *testing.T, c *natstest.Cluster, seed, snapshotBytes int) (Home, string) {
	h := Home{URL: c.URL(), Name: fmt.Sprint("used", seed, "-", snapshotBytes)}
	natstest.Create(t, h.URL, h.Name)
	r := must(natscluster.StartReplica(t.Context(), h.URL, h.Name,
		natscluster.ReplicaOptions{SnapshotBytes: snapshotBytes, Logger: slog.New(slog.DiscardHandler)}))
	t.Cleanup(func() { _ = r.Close() })
	b := must(natscluster.Connect(t.Context(), h.URL, h.Name, capacity, longTimeouts))
	t.Cleanup(func() { _ = b.Close() })
	work(b, seed, 0)
	require.NoError(t, r.Close())
	addReplica(t, c, h.Name) // with a cache, so that a lost page undoes no call
	return h, h.URL + "/" + h.Name
}

func TestCluster_ASoundSalvageIsACopy(t *testing.T) {
	c := servers(t, 1)
	o := Options{Timeout: testTimeout}
	for seed := firstSeed; seed < firstSeed+1+rounds; seed++ {
		for _, snapshotBytes := range []int{1, 0} { // with and without pages
			source, address := usedCluster(t, c, seed, snapshotBytes)
			copied := newFile(t)
			wanted := must(Copy(t.Context(), source, copied, Changes{}, o)).Event
			require.Equal(t, Report{Event: wanted}, must(Check(t.Context(), address, o)))
			saved := newFile(t)
			report := must(Salvage(t.Context(), address, saved, Changes{}, o))
			require.Equal(t, Report{Event: wanted, Clients: 1}, report)
			requireSame(t, nextPhase(t, copied, seed), nextPhase(t, saved, seed), "the salvage")
		}
	}
}

func TestCluster_SalvageWithLostPages(t *testing.T) {
	c := servers(t, 1)
	o := Options{Timeout: testTimeout}
	conn := must(nats.Connect(c.URL()))
	defer conn.Close()
	for seed := firstSeed; seed < firstSeed+1+rounds; seed++ {
		source, address := usedCluster(t, c, seed, 1)
		stream := must(must(jetstream.New(conn)).Stream(t.Context(), "EBS_"+source.Name))
		all := must(stream.Info(t.Context(), jetstream.WithSubjectFilter(">"))).State.Subjects
		for i, subject := range slices.Sorted(maps.Keys(all)) {
			if isPage := subject[strings.LastIndex(subject, ".")+1] == 'p'; isPage && i%2 == 0 {
				require.NoError(t, stream.Purge(t.Context(), jetstream.WithPurgeSubject(subject)))
			}
		}
		require.ErrorIs(t, copyError(t, source, newFile(t)), broker.ErrDamaged)
		saved := newFile(t)
		report := must(Salvage(t.Context(), address, saved, Changes{}, o))
		require.NotEmpty(t, report.Losses)
		require.Equal(t, Report{Event: report.Event}, must(Check(t.Context(), saved.Path, o)))

		fillMessages(t, connectMessages(t, source))
		_, err := Salvage(t.Context(), address, newFile(t), Changes{}, o)
		require.ErrorContains(t, err, "salvage to a cluster")
		target, _ := startReplica(t, c, fmt.Sprint("new", seed))
		second := must(Salvage(t.Context(), address, target, Changes{}, o))
		requireMessages(t, connectMessages(t, target))
		back := copyTo(t, target, newFile(t), Changes{WithoutMessages: true})
		if !reflect.DeepEqual(report.Losses, second.Losses) { // a checkpoint has dropped a lost record's copy in memory
			saved = newFile(t)
			report = must(Salvage(t.Context(), address, saved, Changes{WithoutMessages: true}, o))
		}
		require.Equal(t, report.Event, second.Event)
		requireSame(t, nextPhase(t, saved, seed), nextPhase(t, back, seed), "the new cluster")
	}
}
