package cluster

import (
	"bytes"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLateReplica(t *testing.T) {
	for name, test := range map[string]struct {
		spoil func(w *world, older, newest []byte)
		want  error
	}{
		"starts from the newest snapshot": {func(_ *world, older, _ []byte) { clear(older) }, nil},
		"falls back to the older one":     {func(_ *world, _, newest []byte) { newest[1]++ }, nil},
		"both are damaged": {func(_ *world, older, newest []byte) {
			older[1] ^= 2
			newest[1] ^= 2
		}, broker.ErrDamaged},
		"no snapshot covers a gap": {func(w *world, _, _ []byte) { clear(w.snapshots) }, broker.ErrDamaged},
		"newer snapshots": {func(_ *world, older, newest []byte) {
			older[0]++
			newest[0]++
		}, ErrFormat},
		"newer entry":   {func(w *world, _, _ []byte) { _ = w.Append([]byte{byte(codec.Latest + 1)}) }, ErrFormat},
		"damaged entry": {func(w *world, _, _ []byte) { _ = w.Append([]byte{byte(codec.First)}) }, broker.ErrDamaged},
		"another log": {func(w *world, _, _ []byte) {
			w.entries[slices.Max(slices.Collect(maps.Keys(w.snapshots)))-1].Time = time.Time{}
		}, broker.ErrDamaged},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			causeSnapshots(b)
			require.NoError(t, b.Close())
			synctest.Wait()
			positions := slices.Sorted(maps.Keys(w.snapshots))
			test.spoil(w, w.snapshots[positions[0]], w.snapshots[positions[1]])

			late := w.start()
			time.Sleep(time.Minute)
			late.kill()
			require.ErrorIs(t, late.wait(), test.want, name)
			if test.want == nil {
				assert.Equal(t, w.replicas[0].Load().Status(), late.Status(), name)
			}
		})
	}
}

func TestOldEntriesDoNotReviveASession(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		require.NoError(t, b.Close())
		synctest.Wait()
		for _, e := range w.entries {
			require.NoError(t, w.Append(e.Data))
		}
		b, _ = w.connect(Options{})
		assert.EqualValues(t, 1, must(b.Publish("t", 0, "")))
	})
}

func TestASlowLogStillEndsLeases(t *testing.T) {
	s := state.New()
	s.Sessions[1] = &state.Session{Lease: 2 * time.Second}
	for i := range int64(4) {
		must(s.Apply(protocol.Entry{Time: time.Unix(2*i, 0), Data: []byte{byte(codec.First)}}))
	}
	assert.Zero(t, s.Clients())
}

// A request that made a replica panic would do so again after every restart. The fuzzer replaces
// bytes of one entry of a valid log.
func FuzzEntry(f *testing.F) {
	var entries []Entry
	for i := range uint8(100) {
		f.Add(i, 12+i, []byte{1})
	}
	f.Fuzz(func(t *testing.T, which, at uint8, patch []byte) {
		if entries == nil {
			entries = record(t, everyOperation)
		}
		s := state.New()
		for i, e := range entries {
			if i == int(which)%len(entries) {
				e.Data = bytes.Clone(e.Data)
				copy(e.Data[int(at)%len(e.Data):], patch)
			}
			if b, err := protocol.DecodeBatch(codec.Latest, e.Data); err == nil {
				must(s.Apply(protocol.Entry{Position: e.Position, Time: e.Time, Data: e.Data, Batch: b}))
			}
		}
		for _, m := range s.Machines {
			m.Watch(codec.Latest, patch)()
		}
		first := written(t, s.Snapshot())
		assert.Equal(t, first, written(t, must(state.Read(codec.Latest, bytes.NewReader(first))).Snapshot()))
		_ = codec.Latest.Decode(patch, new(state.Metadata))
	})
}
