package file

import (
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// syncModes has the options of the three kinds of connections.
var syncModes = map[string]Options{"no sync": {NoSync: true}, "sends": {}, "sync": {Sync: true}}

// A history has everything that a workload has given to the disk.
type history struct {
	ops      []diskOp
	returned []int // by op: the steps that had returned before it
	durable  []int // by op: the steps that had to survive by then, because of a sync option or Close
}

// record runs a workload on a connection for each mode. In between, it closes or kills all connections, so that open
// is part of the history, too.
func record(t *testing.T, w *workload, modes []string) (h history) {
	path := tempPath(t)
	disk := &fakeDisk{}
	returned := 0
	durable := 0
	disk.observe = func(op diskOp) {
		op.data = slices.Clone(op.data)
		h.ops = append(h.ops, op)
		h.returned = append(h.returned, returned)
		h.durable = append(h.durable, durable)
	}
	for range 4 {
		brokers := make([]*event.Broker, len(modes))
		clients := make([]*client, len(modes))
		for i, mode := range modes {
			o := syncModes[mode]
			o.Logger = slog.New(slog.DiscardHandler)
			brokers[i], clients[i] = connect(t, path, o, small(disk))
		}
		for range 50 {
			i := w.random.IntN(len(modes))
			require.NoError(t, w.step(brokers[i]))
			disk.locked(func() {
				returned++
				if w.isDurable(syncModes[modes[i]]) {
					durable = returned
				}
			})
		}
		if w.random.IntN(2) == 0 {
			for i, b := range brokers {
				kill(b, clients[i])
			}
			continue
		}
		for _, b := range brokers {
			require.NoError(t, b.Close())
		}
		durable = returned
	}
	disk.observe(diskOp{kind: "end"})
	return h
}

const sectorSize = 512

// content returns what the disk may have if the power fails before this op, and the last sync before that. Each sector,
// and the size, are as they were at some time since that sync. A header that is being written may be torn.
func (h *history) content(random *rand.Rand, crash int) (file []byte, synced int) {
	for synced = crash; synced > 0 && h.ops[synced-1].kind != "sync"; {
		synced--
	}
	mostly := synced + random.IntN(crash-synced+1) // otherwise the first frame would nearly always be missing
	instant := func() int {
		if random.IntN(4) > 0 {
			return mostly
		}
		return synced + random.IntN(crash-synced+1)
	}
	sizeAt := instant()
	sectorAt := map[int64]int{}
	size := int64(0)
	torn := int64(-1)
	for i, op := range h.ops[:crash] {
		end := op.offset + int64(len(op.data))
		file = append(file, make([]byte, max(end-int64(len(file)), 0))...)
		if op.kind == "truncate" && i < sizeAt {
			size = end
			clear(file[end:])
		} else if op.kind == "write" && i < sizeAt {
			size = max(size, end)
		}
		for at := op.offset; at < end; at = (at/sectorSize + 1) * sectorSize {
			if _, chosen := sectorAt[at/sectorSize]; !chosen {
				sectorAt[at/sectorSize] = instant()
			}
			if i < sectorAt[at/sectorSize] {
				copy(file[at:min(end, (at/sectorSize+1)*sectorSize)], op.data[at-op.offset:])
			}
		}
		if i >= synced && h.returned[i] > 0 && op.kind == "write" && op.offset < headerAreaSize {
			torn = op.offset
		}
	}
	if torn >= 0 && random.IntN(2) == 0 {
		file[torn+40]++
	}
	return file[:size], synced
}

// EVENTBROKER_ROUNDS=200 opens 20,000 files.
func TestLossOfPower(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	path := tempPath(t)
	mixes := [][]string{{"sync"}, {"no sync"}, {"sends"}, {"no sync", "sends", "sync"}}
	earlier := map[string]int{} // by mix: the files that lack a step that had returned
	for round := range rounds() {
		seed := seedAt(t, round)
		w := newWorkload(seed)
		modes := mixes[seed%len(mixes)]
		h := record(t, w, modes)
		for i := range 100 {
			crash := w.random.IntN(len(h.ops))
			if i < 4 { // while the file is created
				crash = w.random.IntN(20)
			}
			file, synced := h.content(w.random, crash)
			least := h.durable[crash]
			if synced > 0 {
				least = max(least, h.returned[synced-1])
			}
			require.NoError(t, os.WriteFile(path, file, 0o600))
			b, c := connect(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, small(&fakeDisk{}))
			c.mu.Lock()
			at, _ := c.shared.position()
			size := must(os.Stat(path)).Size()
			c.mu.Unlock()
			require.GreaterOrEqual(t, size, at.extent().end(), "otherwise growing would write over the journal")
			state, err := readAll(b)
			require.NoError(t, err, "seed %d", seed)
			require.Contains(t, w.states[least:min(h.returned[crash]+2, len(w.states))], state,
				"seed %d, connections %q", seed, modes)
			if !slices.Contains(w.states[h.returned[crash]:], state) {
				earlier[strings.Join(modes, ", ")]++
			}
			kill(b, c)
		}
	}
	t.Logf("%d files; by their connections, these had an earlier state: %v", 100*rounds(), earlier)
	require.NotEmpty(t, earlier, "the imitation has lost nothing")
}
