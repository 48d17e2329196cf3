//go:build linux

package released_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// CL-04. Clients of both versions share a group, with keys, ids, delays and retries. Each record is handled once.
func TestCluster_HandsOverUnderLoad(t *testing.T) {
	t.Parallel()
	last, today := lastRelease(t), todaysTree(t)
	if !everyWay() {
		t.Skip("only with ci/released --all; TestCluster has the short form")
	}
	source := today.path("ci/suites/released/testdata/relay/main.go")
	oldRelay, newRelay := last.buildAlone(t, source), today.buildAlone(t, source)
	old := clusterPrograms{replica: last.build(t, replicaFolder)}
	next := clusterPrograms{replica: today.build(t, replicaFolder)}

	r := newClusterRig(t)
	var relays []*natstest.Process
	addRelay := func(program, name string) {
		relays = append(relays, r.start(program, r.servers.URL(), name))
		r.clients = append(r.clients, relays[len(relays)-1])
		r.awaitRecords(relays[len(relays)-1])
		r.awaitSnapshots()
	}
	stopOldestRelay := func() {
		r.stop(r.clients[0])
		r.clients = r.clients[1:]
	}
	replicas := []*natstest.Process{r.replica(old), r.replica(old)}
	addRelay(oldRelay, "a")
	addRelay(oldRelay, "b")
	for i, replaced := range replicas {
		replicas[i] = r.replica(next)
		r.awaitSnapshots()
		r.stop(replaced)
	}
	addRelay(newRelay, "c")
	replicas[0].Kill() // so that a replica starts from a snapshot with the sessions of both versions
	r.replica(next)
	r.stop(replicas[1])
	r.awaitRecords(r.clients...)
	stopOldestRelay()
	addRelay(newRelay, "d")
	stopOldestRelay()
	r.awaitRecords(r.clients...)

	worker := r.start(newRelay, r.servers.URL())
	relays = append(relays, worker)
	stopOldestRelay()
	stopOldestRelay()
	sent := printedBy("sent", relays...)
	r.await("the last records", func() bool { return len(printedBy("handled", relays...)) >= len(sent) })
	r.stop(worker)
	require.Equal(t, sent, printedBy("handled", relays...))
}

// awaitRecords waits until each relay has sent and handled many more records.
func (r *clusterRig) awaitRecords(relays ...*natstest.Process) {
	const many = 50
	for _, p := range relays {
		for _, verb := range []string{"sent", "handled"} {
			enough := len(printedBy(verb, p)) + many
			r.await("records that are "+verb, func() bool {
				require.True(r.t, p.Running())
				return len(printedBy(verb, p)) >= enough
			})
		}
	}
}

// printedBy returns the payloads that the relays have printed with this verb, sorted.
func printedBy(verb string, relays ...*natstest.Process) (payloads []string) {
	line := regexp.MustCompile(`(?m)^` + verb + ` (\S+)\n`)
	for _, p := range relays {
		for _, match := range line.FindAllStringSubmatch(p.WholeOutput(), -1) {
			payloads = append(payloads, match[1])
		}
	}
	slices.Sort(payloads)
	return payloads
}
