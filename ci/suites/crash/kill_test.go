//go:build linux || darwin || windows

package crash

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/file"
)

func TestKills_AllLanguages(t *testing.T) {
	if languages := allLanguages(t); !t.Failed() {
		testKills(t, languages)
	}
}

// A mix has the values of sync from which the processes of a round draw, and the percentage that uses the switch
// "small".
type mix struct {
	syncs []string
	small int
}

var mixes = []mix{
	{[]string{""}, 100},
	{[]string{syncAll, syncSends}, 100},
	{[]string{"", "", syncAll, syncSends}, 50},
	{[]string{""}, 0},
}

// prefetches has the values of prefetch from which workers draw.
var prefetches = []int{0, 0, 2, 64}

// testKills kills publishers and the workers of three groups at random moments. Some publishers delay their records. All
// rounds use the same file, and each ends with a drain.
func testKills(t *testing.T, languages []language) {
	r := newRig(t, t.TempDir(), 1000, "a", "b", byKey)
	var drawn []language
	for _, l := range languages {
		drawn = append(drawn, slices.Repeat([]language{l}, l.share)...)
		// A service takes records ahead only if its calls are slow compared with its handlers.
		prefetching := r.start(program{language: l, role: "b", prefetch: 64, sync: syncAll, small: true})
		// Random kills could end all processes of a slow language before their first record.
		r.awaitRecords(r.start(program{language: l, role: publisher, sync: syncSends}), 10)
		r.awaitRecords(r.start(program{language: l, role: "a"}), 10)
		r.start(program{role: byKey})
		b := r.open(file.Options{})
		r.awaitAhead(b, prefetching)
		r.kill(r.running...)
		require.NoError(t, b.Close())
		require.Positive(t, r.drain(), "dead letters")
	}

	kills, perRound := map[string]int{}, 100
	if rounds(t) == 0 {
		perRound = 15
	}
	for round := range cmp.Or(rounds(t), len(mixes)) {
		m := mixes[(firstSeed+round)%len(mixes)]
		draw := func(publishers int) program {
			p := program{language: pick(drawn), role: pick(r.groups), sync: pick(m.syncs), small: chance(m.small)}
			p.prefetch = pick(prefetches)
			if chance(publishers) {
				p.role = pick([]string{publisher, publisher, delayer})
			}
			if p.role == delayer || p.role == byKey {
				p.language = golang
			}
			return p
		}
		for done := 0; done < perRound; {
			for len(r.running) < min(5, perRound-done) {
				r.start(draw([]int{60, 30, 10}[done/7%3])) // the backlog grows and shrinks
			}
			victims := r.chooseVictims()
			for _, p := range victims {
				kills[p.language.name]++
			}
			done += len(victims)
			r.kill(victims...)
		}
		r.drain()
	}

	total, records := 0, 0
	for _, n := range kills {
		total += n
	}
	for _, n := range r.ledger.sent {
		records += n
	}
	fmt.Printf("%s: %d kills %v; of %d records none was lost or reordered, and %d in flight came again\n",
		t.Name(), total, kills, records, r.ledger.repeated)
}

// Three workers stay busy. Again and again a new one starts, and then the oldest is terminated or killed.
func TestReplacements_ByKey(t *testing.T) {
	r := newRig(t, t.TempDir(), 200, byKey)
	b := r.open(file.Options{})
	publishers := []*process{r.start(program{role: publisher, small: true}), r.start(program{role: delayer, small: true})}
	for _, p := range publishers {
		r.awaitRecords(p, 10)
	}
	var workers []*process
	settled := func() (records int) {
		for _, p := range workers {
			records += r.account(p).records
		}
		return records
	}
	for i := range 3 + cmp.Or(20*rounds(t), 8) {
		// Workers with and without prefetch are both terminated and killed.
		workers = append(workers, r.start(program{role: byKey, small: chance(50), prefetch: []int{64, 0}[i/2%2]}))
		r.awaitRecords(workers[i], 0)
		if i >= 3 && workers[i-3].prefetch > 0 {
			r.awaitAhead(b, workers[i-3])
		}
		if i >= 3 && i%2 == 0 {
			r.kill(workers[i-3])
		} else if i >= 3 {
			r.terminate(workers[i-3])
		}
		before := settled()
		r.await(func() error { return expect(settled() >= before+100, "the workers stand still") })
	}
	r.kill(r.running...)
	r.drain()
}

// The worker is idle when the records are sent, so it would notice an early one. Then all processes are killed.
func TestDelayed_SurviveKills(t *testing.T) {
	r := newRig(t, t.TempDir(), 50, "a", byKey)
	for i := range 4 + 4*rounds(t) {
		r.awaitRecords(r.start(program{role: r.groups[i%2], prefetch: pick(prefetches)}), 0)
		r.awaitRecords(r.start(program{role: delayer, small: i%4 < 2}), 20)
		r.kill(r.running...)
		r.drain()
	}
}

// chooseVictims waits for a random moment. Mostly it returns one process that is ready. Sometimes it returns a
// process that may still be opening the file, or all processes.
func (r *rig) chooseVictims() []*process {
	time.Sleep(rand.N(60 * time.Millisecond))
	if chance(10) {
		return []*process{pick(r.running)}
	}
	var ready []*process
	r.await(func() error {
		ready = slices.DeleteFunc(slices.Clone(r.running), func(p *process) bool { return !r.account(p).ready })
		return expect(len(ready) > 0, "no process has opened the file")
	})
	if chance(5) {
		return r.running
	}
	return []*process{pick(ready)}
}

func pick[T any](list []T) T { return list[rand.N(len(list))] }

func chance(percent int) bool { return rand.N(100) < percent }
