//go:build linux || darwin || windows

package crash

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// An accident happens to the worker that a record wakes.
type accident struct {
	kills bool // otherwise the worker is stopped
	after bool // the send, and so the wake-up
}

func (a accident) String() string {
	what := map[bool]string{true: "killed", false: "stopped"}
	when := map[bool]string{true: " after", false: " before"}
	return what[a.kills] + when[a.after]
}

var accidents = []accident{{}, {after: true}, {kills: true}, {kills: true, after: true}}

// An idleGroup has two workers that wait. The test sends them one record at a time, all with the same key.
type idleGroup struct {
	*rig
	worker   program
	b, probe *event.Broker
	sent     int
}

func TestWokenWorker_IsStoppedOrKilled(t *testing.T) {
	withAllLocks(t, func(t *testing.T) { testWokenWorker(t, golang, accidents) })
}

// Unlike a goroutine, a thread of C sleeps in the file's shared page itself. Python stands for all such languages.
func TestWokenWorker_AllLanguages(t *testing.T) {
	useKit(t)
	chosen := accidents
	if rounds(t) == 0 { // Python takes long to start
		chosen = slices.DeleteFunc(slices.Clone(accidents), func(a accident) bool { return a.kills && !a.after })
	}
	testWokenWorker(t, python, chosen)
}

// testWokenWorker logs how long the records have waited. It does not judge that, because the machine may be busy.
func testWokenWorker(t *testing.T, l language, accidents []accident) {
	for _, group := range []string{"by-partition", byKey} {
		t.Run(group, func(t *testing.T) {
			t.Parallel()
			g := &idleGroup{rig: newRig(t, t.TempDir(), 0, group), worker: program{language: l, role: group}}
			g.b = g.open(file.Options{})
			_, err := g.b.Create(side, 1)
			require.NoError(t, err)
			g.probe = g.openWithShortTimeout()
			longest := map[accident]time.Duration{}
			for _, a := range slices.Repeat(accidents, 1+2*rounds(t)) {
				g.await(func() error {
					waited, err := g.survive(a)
					if waited > longest[a] {
						longest[a] = waited.Round(time.Millisecond)
					}
					return err
				})
			}
			g.drain()
			fmt.Printf("%s: the longest waits of a record were %v\n", t.Name(), longest)
		})
	}
}

// survive sends a record, and waits until it is handled in spite of the accident. It returns an error if the accident
// has missed its moment. waited is 0 if the record may wait for the worker.
func (g *idleGroup) survive(a accident) (waited time.Duration, err error) {
	victim := g.findNextWorker()
	time.Sleep(rand.N(100 * time.Millisecond)) // the workers check the file at intervals
	switch {
	case a.after:
	case a.kills:
		g.kill(victim)
	default:
		g.stop(victim, false, g.probe)
	}
	began := time.Now()
	g.sendNext()
	switch {
	case !a.after:
	case a.kills:
		g.kill(victim)
	default:
		require.NoError(g.t, pause(victim.cmd.Process))
	}
	// A stopped worker keeps its partitions, its records and the lock (FI-04, FI-05).
	if !a.kills && g.worker.role != byKey {
		require.NoError(g.t, resume(victim.cmd.Process))
		require.Equal(g.t, victim.name, g.awaitHandler())
		return 0, nil
	}
	if !a.kills && (g.isLocked() || inFlight(g.b, byKey, victim.name) > 0) {
		require.NoError(g.t, resume(victim.cmd.Process))
		g.awaitHandler()
		return 0, errors.New("the worker was stopped with the lock or the record")
	}
	// Only the ledger is asked, because each call of the test would also look for dead processes.
	g.await(func() error { return expect(g.cursor().n == g.sent, "no worker takes the record") })
	waited = time.Since(began)
	handler := g.awaitHandler()
	if !a.kills {
		require.NoError(g.t, resume(victim.cmd.Process))
	}
	return waited, expect(handler != victim.name, "the worker was too fast")
}

// findNextWorker starts the missing workers, and returns the worker that the next record will wake. That is the owner
// of the partition. By key, the same worker is woken each time as long as it keeps up.
func (g *idleGroup) findNextWorker() *process {
	for len(g.running) < 2 {
		g.awaitRecords(g.start(g.worker), 0)
	}
	first, second := g.running[0].name, g.running[1].name
	g.awaitMembers(g.b, topic, g.worker.role, min(first, second), max(first, second))
	var last string
	g.await(func() error {
		before := last
		g.sendNext()
		last = g.awaitHandler()
		return expect(last == before, "the workers take turns")
	})
	return g.running[slices.Index([]string{first, second}, last)]
}

func (g *idleGroup) sendNext() {
	g.sent++
	require.NoError(g.t, g.send(g.b, "k", g.sent))
}

func (g *idleGroup) isLocked() bool {
	_, err := g.probe.Publish(side, 0, "probe")
	if err != nil {
		require.ErrorIs(g.t, err, broker.ErrTimedOut)
	}
	return err != nil
}

func (g *idleGroup) cursor() (c cursor) {
	g.ledger.locked(func() { c = g.ledger.cursors[stream{g.worker.role, "k"}] })
	return c
}

// awaitHandler waits until the last record is settled, and returns the name of the last worker that has taken it.
func (g *idleGroup) awaitHandler() string {
	g.await(func() error { return expect(g.lag(g.b, topic, g.worker.role) == 0, "the record is not settled") })
	g.flush()
	last := g.cursor()
	require.Equal(g.t, g.sent, last.n)
	return last.worker
}
