package cluster

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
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
		"both are damaged":                {func(_ *world, older, newest []byte) { older[1] ^= 2; newest[1] ^= 2 }, broker.ErrDamaged},
		"no snapshot covers a gap":        {func(w *world, _, _ []byte) { clear(w.snapshots) }, broker.ErrDamaged},
		"newer snapshots":                 {func(_ *world, older, newest []byte) { older[0]++; newest[0]++ }, ErrFormat},
		"newer entry":                     {func(w *world, _, _ []byte) { _ = w.Append([]byte{format + 1}) }, ErrFormat},
		"damaged entry":                   {func(w *world, _, _ []byte) { _ = w.Append([]byte{format}) }, broker.ErrDamaged},
		"another log": {func(w *world, _, _ []byte) {
			w.entries[slices.Max(slices.Collect(maps.Keys(w.snapshots)))-1].Time = time.Time{}
		}, broker.ErrDamaged},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			for i := range 200 {
				must(b.Create(fmt.Sprint(i), 1))
				synctest.Wait() // for a snapshot
			}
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
	s := newState()
	s.Sessions[1] = &session{Lease: 2 * time.Second}
	for i := range int64(4) {
		s.apply(Entry{Time: time.Unix(2*i, 0), Data: []byte{format}}, nil)
	}
	assert.Zero(t, s.clients())
}

// record returns a log in which every field of the format occurs.
func record(t *testing.T) (entries []Entry) {
	defer func(random func() uint64) { newID = random }(newID)
	last := uint64(0)
	newID = func() uint64 { last++; return last }
	inWorld(t, func(t *testing.T, w *world) {
		m := must(ConnectMessage(t.Context(), &cable{world: w}, 1, Options{}))
		must(m.CreateTopic("t"))
		must(m.Publish("t", "a"))
		_, _, _ = m.Poll("t", "g")
		must(m.Nack("t", "g", 0, 1))
		must(m.DeadLetters("t", "g"))
		require.NoError(t, m.Close())

		b, _ := w.connect(Options{})
		c, options := join(b, "m"), event.SendOptions{Key: "k", Headers: []event.Header{{Name: "n", Value: "v"}}, Partition: new(int)}
		must(b.Send(t.Context(), "t", "a", options))
		must(b.PublishMany("t", []event.Message{{Payload: "b"}, {Partition: 1, Payload: "c"}}))
		sender := must(must(b.Topic("t")).StartSend("d", options))
		r := must(c.Next(t.Context(), nil, 1)).Records[0]
		must(c.Next(t.Context(), []event.Settlement{r.Settle(event.Reject)}, 0))
		must(sender.Stop())
		must(c.Poll(2))
		must(b.AckMany("t", "g", "m", []event.Position{{Partition: 1}}))
		must(b.Redeliver("t", "g", []int64{r.Delivery}))
		must(b.Seek("t", "g", 0, 2))
		must(c.NextRebalance(t.Context()))
		group(b)
		synctest.Wait()
		entries = w.entries
	})
	return entries
}

// If this test fails, replicas of the last release would misread what this version writes. Raise
// the constant format, and keep reading the old one.
func TestFormat(t *testing.T) {
	sum, s := sha256.New(), newState()
	sum.Write(encode(condition{1, 2, []byte{3}}))
	for _, e := range record(t) {
		sum.Write(e.Data)
		sum.Write(encode(s.apply(e, must(decodeBatch(e.Data)).Requests)))
		require.NoError(t, s.snapshot().write(sum))
	}
	assert.Equal(t, "1 b5a6ad0df4e6afbf", fmt.Sprintf("%d %.8x", format, sum.Sum(nil)))
}

// A request that made a replica panic would do so again after every restart. The fuzzer replaces
// bytes of one entry of a valid log.
func FuzzEntry(f *testing.F) {
	var entries []Entry
	for i := range uint8(26) {
		f.Add(i, 12+i, []byte{1})
	}
	f.Fuzz(func(t *testing.T, which, at uint8, patch []byte) {
		if entries == nil {
			entries = record(t)
		}
		s := newState()
		for i, e := range entries {
			if i == int(which)%len(entries) {
				e.Data = bytes.Clone(e.Data)
				copy(e.Data[int(at)%len(e.Data):], patch)
			}
			if b, err := decodeBatch(e.Data); err == nil {
				s.apply(e, b.Requests)
			}
		}
		for _, m := range s.machines {
			m.Watch(patch)()
		}
		var first, second bytes.Buffer
		require.NoError(t, s.snapshot().write(&first))
		require.NoError(t, must(readState(bytes.NewReader(first.Bytes()))).snapshot().write(&second))
		assert.Equal(t, first, second)
		_ = codec.Decode(patch, new(ledger))
	})
}
