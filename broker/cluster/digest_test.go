package cluster

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// cut kills the replicas, keeps only the first entries, and starts new replicas.
func (w *world) cut(entries int) {
	for i := range w.replicas {
		w.replicas[i].Load().kill()
	}
	w.mu.Lock()
	w.entries = slices.Clone(w.entries[:entries])
	w.dropped = 0
	clear(w.snapshots)
	w.mu.Unlock()
	for i := range w.replicas {
		w.restart(i)
	}
}

// fork returns another world, with a copy of the first entries and one replica.
func (w *world) fork(entries int) (*world, *process) {
	other := newWorld(w.t, w.dice)
	other.entries = slices.Clone(w.entries[:entries])
	p := other.start()
	other.replicas[0].Store(p)
	other.replicas[1].Store(p)
	w.t.Cleanup(p.kill)
	<-p.Ready()
	return other, p
}

// announce lets two replicas compare their logs, as a driver does. The first leads.
func announce(first, second *process) {
	first.Compare(Peer{Name: "second", Digest: second.LogDigest()})
	second.Compare(Peer{Name: "first", Digest: first.LogDigest(), Leads: true})
	time.Sleep(retryPause)
}

func TestIdentity_AClientRefusesAnotherLog(t *testing.T) {
	for kept, reason := range map[string]string{
		"nothing":         "another log",
		"other clients":   "lost its end",
		"the first calls": "lost its end",
	} {
		inYoungWorld(t, func(t *testing.T, w *world) {
			length := func() int {
				synctest.Wait()
				return len(w.entries)
			}
			entries := map[string]int{}
			earlier, _ := w.connect(Options{})
			require.NoError(t, earlier.Close())
			entries["other clients"] = length()
			b, c := w.connect(Options{})
			entries["the first calls"] = length()
			must(b.Publish("t", 0, "answered"))
			for range 100 { // so that a wait needs a position that the next log does not reach
				must(b.Topics())
			}
			service := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil },
				event.ServeOptions{}))
			must(b.Create("idle", 1))
			idle := must(must(b.Topic("idle")).Join("g", "m"))
			waited := later(func() error { return idle.Wait(t.Context()) })
			c.cut.Store(true)
			w.cut(entries[kept])
			brief, _ := w.connect(Options{}) // takes the number of the lost session
			require.NoError(t, brief.Close())
			c.cut.Store(false)

			require.ErrorContains(t, errorOf(b.Publish("t", 0, "first")), reason, kept)
			require.ErrorIs(t, service.Wait(t.Context()), broker.ErrDamaged, kept)
			assert.Contains(t, w.logged.String(), reason, kept)

			time.Sleep(2 * state.Retention)
			assert.Len(t, waited, 1, kept)
			err := errorOf(b.Publish("t", 0, "later"))
			require.ErrorIs(t, err, broker.ErrDamaged, kept)
			require.ErrorContains(t, err, reason, kept)
			fresh, _ := w.connect(Options{})
			assert.Zero(t, must(fresh.Publish("t", 0, "")), kept)
		})
	}
}

func TestIdentity_ResultsAreLostWhileTheyAreFetched(t *testing.T) {
	s := state.New()
	s.Log = 1
	s.Sessions[1] = &state.Session{ID: 1, Number: 4}
	assert.Empty(t, s.Mismatch(&protocol.Request{Log: 1, Client: 1, Session: 1, Number: 4, Skip: protocol.SmallPart}))
	later := &protocol.Request{Log: 1, Client: 1, Session: 1, Number: 5, Skip: protocol.SmallPart}
	assert.Contains(t, s.Mismatch(later), "lost its end")
}

func TestIdentity_AClientOutlastsAStrayReplica(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		_, stray := w.fork(0)
		right := w.replicas[0].Swap(stray)
		time.AfterFunc(mismatchTime/2, func() { w.replicas[0].Store(right) })
		assert.Zero(t, must(b.Publish("t", 0, "")))

		w.replicas[0].Store(stray)
		defer w.replicas[0].Store(right)
		err := errorOf(b.Publish("t", 0, ""))
		require.ErrorIs(t, err, broker.ErrUnknownOutcome, "the right replica may have got the request, too")
		require.NotErrorIs(t, err, broker.ErrDamaged)
	})
}

func TestIdentity_AReplicaRefusesTheSnapshotOfAnotherLog(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		require.NoError(t, b.Close())
		other, _ := w.fork(0)
		b, _ = other.connect(Options{})
		causeSnapshots(b)
		r := NewReplica(other.pages, w.replicas[0].Load().options)
		r.state = w.replicas[0].Load().state
		require.ErrorContains(t, r.Run(t.Context()), "damaged: the snapshot belongs to another log")
	})
}

func TestCompare_FindsAnEarlierEntryThatDiffers(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, "a pen"))
		require.NoError(t, b.Close())
		synctest.Wait()
		published := &w.entries[len(w.entries)-2]
		published.Data = bytes.Replace(published.Data, []byte("a pen"), []byte("a pin"), 1)
		w.restart(1)
		first := w.replicas[0].Load()
		second := w.replicas[1].Load()
		<-second.Ready()
		synctest.Wait()

		announce(first, second)
		require.ErrorIs(t, second.wait(), broker.ErrDamaged)
		require.ErrorContains(t, second.wait(), `another replica, "first", has other entries`)
		assert.True(t, first.Healthy())
		assert.Contains(t, w.logged.String(), "another replica has other entries")
	})
}

func TestCompare_APeerThatIsFarBehindIsNoDifference(t *testing.T) {
	r := NewReplica(nil, ReplicaOptions{})
	old := LogDigest{Position: 1, Sum: 1}
	r.keepDigest(old)
	r.keepDigest(LogDigest{Position: 1 + keptDigests, Sum: 2})
	r.Compare(Peer{Digest: old, Leads: true})
	assert.NoError(t, r.stopped.Err())
}

func TestCompare_OfTwoLogsOneGoesOn(t *testing.T) {
	for _, used := range []bool{true, false} {
		inYoungWorld(t, func(t *testing.T, w *world) {
			other, short := w.fork(0)
			if used {
				other.connect(Options{})
			}
			b, _ := w.connect(Options{})
			for range 100 {
				must(b.Topics())
			}
			long := w.replicas[0].Load()
			for range 2 * attemptTime / retryPause {
				announce(short, long)
			}
			assert.Equal(t, used, short.Healthy())
			assert.Equal(t, !used, long.Healthy())
		})
	}
}

// The replica with the shorter log stops, even if it leads and no client has a level with a digest.
func TestCompare_FindsALostEnd(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		for range 10 {
			require.NoError(t, w.Append(protocol.Encode(codec.First, protocol.Batch{})))
		}
		synctest.Wait()
		_, short := w.fork(2)
		long := w.replicas[0].Load()
		for range 2 * attemptTime / retryPause {
			short.Compare(Peer{Name: "long", Digest: long.LogDigest()})
			time.Sleep(retryPause)
		}
		short.kill()
		require.ErrorIs(t, short.wait(), broker.ErrDamaged)
		require.ErrorContains(t, short.wait(), "has lost its end")
	})
}

// The entry that shows the loss has a request of a client.
func TestCompare_ALogThatHasLostItsEndGivesNoAnswer(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		r := w.replicas[0].Load()
		synctest.Wait()
		r.Compare(Peer{Name: "long", Digest: LogDigest{Position: r.position() + 1}})
		hello := codec.Latest.Append(nil, protocol.Hello{Lease: defaultLease})
		opening := protocol.Request{Kind: protocol.OpenRequest, Client: 7, Data: hello}
		r.Handle(protocol.Encode(codec.Latest, opening), func([]byte) { t.Error("the replica has answered") })
		require.ErrorContains(t, r.wait(), "has lost its end")
		assert.Equal(t, 1, r.Status().Clients, "it has applied the request")
	})
}

func TestForeignEntries(t *testing.T) {
	inYoungWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		opening := func(level codec.Level) []byte {
			hello := level.Append(nil, protocol.Hello{Lease: time.Hour})
			r := protocol.Request{Kind: protocol.OpenRequest, Client: uint64(level), Data: hello}
			return protocol.Encode(level, protocol.Batch{Requests: []protocol.Request{r}})
		}
		for _, data := range []string{"hello", "", "\x00\x00", "\x01", string(opening(codec.Latest))} {
			w.store(Entry{Data: []byte(data), Unmarked: true})
		}
		assert.Zero(t, must(b.Publish("t", 0, "")))
		assert.Contains(t, w.logged.String(), "skipped a message of another program")

		w.store(Entry{Data: opening(codec.First), Unmarked: true})
		w.restart(1)
		synctest.Wait()
		assert.Equal(t, 2, w.replicas[0].Load().Status().Clients, "the entries of 0.1.0 have no mark")
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
	})
}
