package cluster

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The constants decide what an entry does.
func TestReleasedLayout(t *testing.T) {
	codectest.Pin(t, "cluster", map[string]any{
		"batch": protocol.Batch{}, "answer": protocol.Answer{}, "hello": protocol.Hello{},
		"condition": protocol.Condition{}, "look": protocol.Query{}, "upload": protocol.UploadedBroker{},
		"result": remote.Result{}, "disk": remote.Disk{}, "ledger": state.Metadata{},
		"copies": protocol.CopyProgress{},

		"kinds": fmt.Sprint(protocol.OpenRequest, protocol.PartRequest, protocol.CallsRequest, protocol.CloseRequest,
			protocol.ResetRequest, protocol.WatchRequest),
		"kinds of level 4":      fmt.Sprint(protocol.QueryRequest, protocol.ImportRequest),
		"kinds of an upload":    fmt.Sprint(protocol.BlocksRequest, protocol.LastBlocksRequest, protocol.CommitRequest),
		"kinds of full servers": fmt.Sprint(protocol.CutPartRequest, protocol.CutCallsRequest),

		"maxStep": state.MaxStep, "leaseCheck": state.LeaseCheck, "retention": state.Retention,
		"longResults": state.LongResults, "maxPart": protocol.MaxPart,
		"refusedCall": fmt.Sprintf("%q", state.RefusedCall),
	})
}

// Today's replica gives the answers and writes the snapshots of the release that wrote the log,
// whether it starts from nothing or from any snapshot. Only the wording of errors may change.
func TestReleasedLog(t *testing.T) {
	if testing.Short() {
		t.Skip("replays thousands of entries from each snapshot")
	}
	for _, path := range codectest.Samples(t, sampleName) {
		steps := readSample[step](t, path)
		replayFromEverySnapshot(t, steps)
		if slices.ContainsFunc(steps, func(s step) bool { return s.Paged != 0 }) {
			for i, sum := range pagedSums(t, steps) {
				require.Equal(t, steps[i].Paged, sum, "%s: the checkpoint after entry %d", path, i+1)
			}
		}
	}
}

// Otherwise a change of an operation could go unnoticed, although it changes what a replica makes of a log.
func TestReleasedLog_HasEveryOperation(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	withoutEntry := []string{
		"delayed", "failures_after", "history", "inspect", "inspect_all", "is_paused", "peek", "pending", "plan_delete",
		"plan_seek", "find", "find_start", "queued", "holds_up", "suspects", "waiting_sends",
		"quarantine", "shed_history", "count_duplicates", // only a file makes these calls
	}
	for _, path := range codectest.Samples(t, sampleName) {
		var used []string
		for _, recorded := range readSample[step](t, path) {
			used = append(used, operationsOf(recorded.Entry)...)
		}
		for _, operation := range codectest.Operations(t, filepath.Join(filepath.Dir(path), "event-layout.txt")) {
			assert.True(t, slices.Contains(used, operation) || slices.Contains(withoutEntry, operation),
				"%s lacks %s", path, operation)
		}
	}
}

// operationsOf returns the operations of the calls in an entry. Each call begins with its operation.
func operationsOf(e Entry) (operations []string) {
	for _, r := range must(protocol.DecodeBatch(codec.Latest, e.Data)).Requests {
		var calls [][]byte
		if r.Kind != protocol.CallsRequest || levelOf(e).Decode(r.Data, &calls) != nil {
			continue
		}
		for _, call := range calls {
			length, width := binary.Varint(call)
			operations = append(operations, string(call[width:][:length]))
		}
	}
	return operations
}

func replayFromEverySnapshot(t *testing.T, steps []step) {
	wanted := make([]step, len(steps))
	for i, recorded := range steps {
		recorded.Paged = 0
		wanted[i] = withoutWording(t, recorded)
	}
	replay(t, state.New(), wanted)
	for i, s := range steps {
		if s.Snapshot != nil {
			replay(t, must(state.Read(codec.Latest, bytes.NewReader(s.Snapshot))), wanted[i+1:min(i+101, len(steps))])
		}
	}
}

// withoutWording returns the step without the texts of its errors. It fails unless the snapshot, read and written, has
// the same bytes.
func withoutWording(t *testing.T, recorded step) step {
	var answers []*protocol.Answer
	level := must(protocol.Decode(codec.Latest, recorded.Answers, &answers))
	recorded.Answers = answersWithoutWording(level, answers)
	if recorded.Snapshot != nil {
		stored, err := state.Read(codec.Latest, bytes.NewReader(recorded.Snapshot))
		require.NoError(t, err, "snapshot %d", recorded.Position)
		require.Equal(t, recorded.Snapshot, written(t, stored.Snapshot()),
			"snapshot %d, read and written", recorded.Position)
		recorded.Snapshot = stateWithoutWording(t, stored)
	}
	return recorded
}

func readSample[Step any](t *testing.T, path string) (steps []Step) {
	for lines := json.NewDecoder(must(gzip.NewReader(bytes.NewReader(must(os.ReadFile(path)))))); lines.More(); {
		var next Step
		require.NoError(t, lines.Decode(&next))
		steps = append(steps, next)
	}
	require.NotEmpty(t, steps)
	return steps
}

// replay takes steps from [withoutWording].
func replay(t *testing.T, s *state.State, steps []step) {
	for _, want := range steps {
		got := answersWithoutWording(levelOf(want.Entry), must(s.Apply(decoded(want.Entry))).Answers)
		require.Equal(t, want.Answers, got, "entry %d: %.200q", want.Position, want.Data)
		if want.Snapshot != nil {
			require.Equal(t, want.Snapshot, stateWithoutWording(t, s), "snapshot %d", want.Position)
		}
	}
}

func written(t *testing.T, s state.Snapshot) []byte {
	var data bytes.Buffer
	require.NoError(t, s.Write(&data))
	return data.Bytes()
}

func stateWithoutWording(t *testing.T, s *state.State) []byte {
	copied := s.Snapshot()
	for _, c := range copied.Meta.Sessions {
		c.Results = resultsWithoutWording(s.Level, c.Results)
	}
	return written(t, copied)
}

func answersWithoutWording(level codec.Level, answers []*protocol.Answer) []byte {
	for _, a := range answers {
		if a != nil {
			a.Data = resultsWithoutWording(level, a.Data)
			dropWording(a.Error)
		}
	}
	return protocol.Encode(level, answers)
}

// resultsWithoutWording returns the data unchanged if it is only a part of a list.
func resultsWithoutWording(level codec.Level, data []byte) []byte {
	var results []remote.Result
	if level.Decode(data, &results) != nil {
		return data
	}
	for _, r := range results {
		dropWording(r.Error)
	}
	return level.Append(nil, results)
}

func dropWording(e *remote.Error) {
	if e != nil {
		e.Text = ""
		if e.Argument != nil {
			e.Argument.Reason = ""
		}
	}
}

// connectAhead connects like a client of the next level.
func (w *world) connectAhead(o Options) (*event.Broker, error) {
	c, err := connect(w.t.Context(), &fakeTransport{world: w}, codec.Latest+1, "event", new(2), o)
	b, err := wrap(c, err, private.NewRemote)
	if err == nil {
		w.t.Cleanup(func() { _ = b.Close() })
	}
	return b, err
}

// upgrade replaces a replica by a replica of the next level.
func (w *world) upgrade(i int) {
	w.latest = codec.Latest + 1
	w.restart(i)
	w.latest = 0
	<-w.replicas[i].Load().Ready()
}

func TestLevels_ANewerClientIsRefusedBeforeTheLog(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		synctest.Wait()
		before := len(w.entries)
		began := time.Now()
		_, err := w.connectAhead(Options{})
		require.ErrorIs(t, err, ErrFormat)
		var unreachable *broker.UnreachableError
		require.ErrorAs(t, err, &unreachable)
		require.Equal(t, broker.OldReplica, unreachable.Cause)
		require.ErrorContains(t, err, "upgrade every eventbroker-replica")
		synctest.Wait()
		assert.Len(t, w.entries, before)
		assert.Zero(t, time.Since(began))
	})
}

func TestLevels_AnOlderReplicaStopsAtTheFirstNewerClient(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.upgrade(0)
		b, _ := w.connect(Options{})
		causeSnapshots(b)
		require.Positive(t, w.dropped)
		w.restart(1)
		<-w.replicas[1].Load().Ready()
		time.Sleep(10 * tickInterval) // for entries without requests
		synctest.Wait()
		old := w.replicas[1].Load()
		require.Equal(t, w.replicas[0].Load().Status(), old.Status())

		before := old.position()
		must(w.connectAhead(Options{}))
		require.ErrorIs(t, old.wait(), ErrFormat)
		require.ErrorContains(t, old.wait(), "upgrade eventbroker-replica")
		assert.Equal(t, before, old.position())
	})
}

func TestLevels_ASnapshotKeepsTheHighestLevel(t *testing.T) {
	s := state.New()
	for _, level := range []codec.Level{codec.Latest + 1, codec.First} {
		must(s.Apply(protocol.Entry{Data: protocol.Encode(level, protocol.Batch{})}))
		s = must(state.Read(codec.Latest+1, bytes.NewReader(written(t, s.Snapshot()))))
	}
	_, err := state.Read(codec.Latest, bytes.NewReader(written(t, s.Snapshot())))
	require.ErrorIs(t, err, ErrFormat)
}

// Otherwise busy clients of one level would starve the clients of another level.
func TestLevels_TheOldestRequestChoosesTheLevel(t *testing.T) {
	r := NewReplica(nil, ReplicaOptions{})
	r.latest = codec.OldestClient + 2
	for client, newer := range []codec.Level{1, 2, 0, 1, 0} {
		r.Handle(protocol.Encode(codec.OldestClient+newer, protocol.Request{Client: uint64(client)}), nil)
	}
	for _, want := range [][]protocol.Request{{{Client: 0}, {Client: 3}}, {{Client: 1}}, {{Client: 2}, {Client: 4}}} {
		data, _ := r.nextBatch(1)
		assert.Equal(t, want, must(protocol.DecodeBatch(r.latest, data)).Requests)
	}
}

// A refusal proves nothing once a client is connected, because two replicas may get one request.
func TestLevels_ARefusedRequestIsRepeated(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.upgrade(0)
		b := must(w.connectAhead(Options{Timeout: time.Second, Lease: time.Hour}))
		newer := w.replicas[0].Swap(w.replicas[1].Load())
		_, err := b.Create("t", 1)
		require.ErrorIs(t, err, broker.ErrUnknownOutcome)
		require.ErrorContains(t, err, "upgrade every eventbroker-replica")
		w.replicas[0].Store(newer)
		assert.Equal(t, []string{"t"}, must(b.Topics()))
	})
}

func TestLevels_ClientsOfTwoLevelsShareABroker(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.upgrade(0)
		w.upgrade(1)
		longTimeouts := Options{Timeout: time.Hour, Lease: time.Hour}
		var brokers []*event.Broker
		for range 3 {
			b, _ := w.connect(longTimeouts)
			brokers = append(brokers, b, must(w.connectAhead(longTimeouts)))
		}
		w.lossy.Store(true)
		var threads sync.WaitGroup
		for i, b := range brokers {
			threads.Go(func() {
				for k := range 40 {
					assert.True(t, must(b.Create(fmt.Sprint(i, "-", k), 1)))
				}
			})
		}
		threads.Wait()
		w.lossy.Store(false)
		assert.Len(t, must(brokers[0].Topics()), 1+len(brokers)*40)

		time.Sleep(time.Minute) // for all delayed messages
		w.upgrade(0)
		synctest.Wait()
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
		levels := map[uint64]codec.Level{} // by client
		for _, e := range w.entries {
			for _, r := range must(protocol.DecodeBatch(codec.Latest+1, e.Data)).Requests {
				if r.Kind == protocol.OpenRequest {
					levels[r.Client] = levelOf(e)
				}
				require.Equal(t, levels[r.Client], levelOf(e), "entry %d", e.Position)
			}
		}
		require.ErrorIs(t, w.start().wait(), ErrFormat, "an older replica reads no snapshot")
	})
}

func decoded(e Entry) protocol.Entry {
	b := must(protocol.DecodeBatch(codec.Latest, e.Data))
	return protocol.Entry{Position: e.Position, Time: e.Time, Data: e.Data, Batch: b}
}

func levelOf(e Entry) codec.Level { return (&protocol.Entry{Data: e.Data}).Level() }
