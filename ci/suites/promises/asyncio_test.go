package promises

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A plan is an input of testdata/unawaited.py.
type plan struct {
	Home, Address, Topic string
	Sync                 any
	Capacity, Prefetch   int
	Order                event.Order
	Calls                []unawaitedCall
}

// An unawaitedCall sends one record or a batch. With an ID, it delays the record for a day, or cancels it.
type unawaitedCall struct {
	Payloads          []string
	Key, ID           string
	Cancels, Replaces bool
	UsesHandle        bool
	Yields            bool // the event loop runs once before the next call begins
}

// A report is an output of testdata/unawaited.py.
type report struct {
	Results []struct {
		event.Receipt
		IsCancelled bool
	}
	Delayed []string // after all calls
	Events  []struct{ Kind, Payload string }
}

func TestAsyncio(t *testing.T) {
	useKit(t)
	forSeeds(t, 1, func(t *testing.T, seed uint64) {
		plans := []plan{{Home: "memory"}}
		for _, sync := range []any{false, "sends", true} {
			plans = append(plans, plan{Home: "file", Address: filepath.Join(t.TempDir(), "broker"), Sync: sync})
		}
		playUnawaited(t, seed, plans...)
	})
}

func TestCluster_Asyncio(t *testing.T) {
	useKit(t)
	forSeeds(t, 1, func(t *testing.T, seed uint64) {
		playUnawaited(t, seed, plan{Home: "cluster", Address: startCluster(t) + "/" + clusterName, Sync: "sends"})
	})
}

// useKit lets Python find its package, and the library that ci/lib/kit.sh has built.
func useKit(t *testing.T) {
	build := os.Getenv("EVENTBROKER_BUILD")
	if build == "" {
		t.Skip("it needs the built kit: ci/test 'Go: tests'")
	}
	source, err := filepath.Abs("../../../bindings/python/src")
	require.NoError(t, err)
	library := filepath.Join(build, "lib", surface.LibraryFile)
	t.Setenv("PYTHONPATH", source)
	t.Setenv("EVENTBROKER_LIBRARY", library)
	// go test reuses a result unless a file has changed that this process has looked at.
	require.FileExists(t, library)
	require.NoError(t, filepath.Walk(source, func(_ string, info os.FileInfo, err error) error {
		if err == nil && info.Name() == "__pycache__" {
			return filepath.SkipDir
		}
		return nil // another job may replace a file meanwhile
	}))
}

// draw makes the senders wait for room in every other seed. A batch has one key, because EX-34 lets later calls
// overtake a batch for several partitions.
func (p *plan) draw(seed uint64) {
	random := rand.New(rand.NewPCG(seed, 1))
	p.Topic = "t"
	p.Order = pick(random, event.ByPartition, event.ByKey)
	p.Prefetch = pick(random, 0, 16)
	p.Capacity = event.MaxCapacity
	if seed%2 == 0 {
		p.Capacity = capacity
	}
	for i := range 150 {
		c := unawaitedCall{
			Payloads: []string{fmt.Sprint("r", i)}, Key: pick(random, "a", "b", "c", "d"),
			UsesHandle: random.IntN(3) == 0, Yields: random.IntN(4) == 0,
		}
		switch kind := random.IntN(10); {
		case kind < 2:
			c.ID = c.Key
			c.Cancels = random.IntN(3) == 0
			c.Replaces = random.IntN(2) == 0
		case kind == 2:
			c.Payloads = append(c.Payloads, fmt.Sprint("r", i, "b"))
		}
		p.Calls = append(p.Calls, c)
	}
}

func playUnawaited(t *testing.T, seed uint64, plans ...plan) {
	for i := range plans {
		plans[i].draw(seed + uint64(i))
	}
	for i, got := range runPython(t, plans) {
		checkReport(t, plans[i], got)
	}
}

// checkReport tells the ledger of the calls in the order in which they began, as if each had been awaited.
func checkReport(t *testing.T, p plan, got report) {
	g := &group{name: "g", order: event.ByKey} // in any group, such sends have an order only within their key
	l := newLedger(t, p.Capacity, map[*promise]int{})
	l.groups = []*group{g}
	l.setting = fmt.Sprintf("%s, sync %v, capacity %d, prefetch %d", p.Home, p.Sync, p.Capacity, p.Prefetch)
	for i, c := range p.Calls {
		l.log("%+v: %+v", c, got.Results[i])
		if c.Cancels {
			l.cancelled(c.ID, got.Results[i].IsCancelled)
			continue
		}
		for _, payload := range c.Payloads {
			r := &record{name: payload, key: c.Key, id: c.ID, available: span{never, never}} // none becomes due
			l.sent(r, c.Replaces, got.Results[i].Receipt)
		}
	}
	var delayed []*record
	for _, payload := range got.Delayed {
		delayed = append(delayed, l.find(payload))
	}
	l.sawDelayed(delayed, now())
	for _, e := range got.Events {
		l.log("%s %s", e.Kind, e.Payload)
		switch e.Kind {
		case "begin":
			l.delivered(g, l.find(e.Payload))
		case "end":
			l.settled(g, l.find(e.Payload), 1, event.Ack, event.Settled)
		case "quiet": // the group is paused, and has no record in flight
			g.isPaused = true
		case "resume":
			g.isPaused = false
		}
	}
	l.drained(now())
}

func runPython(t *testing.T, plans []plan) (reports []report) {
	input, err := json.Marshal(plans)
	require.NoError(t, err)
	var problems bytes.Buffer
	python := exec.CommandContext(t.Context(), surface.Python, "testdata/unawaited.py")
	python.Stdin = bytes.NewReader(input)
	python.Stderr = &problems
	output, err := python.Output()
	require.NoError(t, err, "%s", &problems)
	require.NoError(t, json.Unmarshal(output, &reports))
	require.Len(t, reports, len(plans))
	return reports
}
