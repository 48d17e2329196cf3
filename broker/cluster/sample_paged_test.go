package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// pagedScenes has the scenes that need pages, by the name of their sample.
var pagedScenes = map[string]func(*testing.T, *quota){
	"full-servers":    fullServers,
	"held-moves":      heldMoves,
	"upload":          uploads,
	"lost-page":       lostPage,
	"salvage":         lostPageAfterAnswers,
	"salvaged-upload": lostPageBeforeAnUpload,
	"rewrite":         rewrittenLists,
	"rewrite-of-lost": lostSparsePage,
	"rules":           newRules,
	"rise":            risingLevel,
}

// With -record, this test writes the samples of a release.
func TestReleasedPagedLogs_OfThisVersion(t *testing.T) {
	if testing.Short() {
		t.Skip("runs and replays several clusters")
	}
	for name, scene := range pagedScenes {
		t.Run(name, func(t *testing.T) {
			steps := recordPaged(t, scene).steps(t)
			replayPaged(t, steps)
			writeSample(t, "paged-"+name+".json.gz", steps)
		})
	}
}

// A pagedRun is what the replicas of a scene have left.
type pagedRun struct {
	entries   []Entry
	snapshots map[uint64][]byte // by position: each stored snapshot, and the last state
	logged    string
	blockSize int64 // of all recoveries
}

func recordPaged(t *testing.T, scene func(*testing.T, *quota)) *pagedRun {
	run := &pagedRun{snapshots: map[uint64][]byte{}}
	inQuota(t, 1<<30, func(t *testing.T, q *quota) {
		collect := func(*quotaLog) {
			q.mu.Lock()
			defer q.mu.Unlock()
			maps.Copy(run.snapshots, q.snapshots)
			run.entries = q.entries
		}
		q.onStep(collect)
		scene(t, q)
		synctest.Wait()
		q.onStep(nil)
		collect(nil)
		r := q.replicas[0].Load()
		r.mu.Lock()
		defer r.mu.Unlock()
		run.snapshots[r.state.Position] = written(t, r.state.Snapshot())
		run.blockSize = r.pager.blockSize()
		run.logged = q.logged.String()
	})
	return run
}

// steps replays the log for its results. It fails unless that gives every snapshot of the run.
func (run *pagedRun) steps(t *testing.T) (steps []pagedStep) {
	p := newPagedReplay(t)
	compared := 0
	for s := p.state; s.Position < uint64(len(run.entries)); {
		next := run.nextStep(s)
		answers, added := p.apply(next)
		s = p.state
		next.Answers = protocol.Encode(levelOf(next.Entries[len(next.Entries)-1]), answers)
		next.Pages = added
		stored := run.snapshots[s.Position]
		b := batchesOf(next.Entries)[0]
		changesSpace := b.BlockSize != 0 || b.Space != nil || b.HoldsMoves
		if stored != nil || changesSpace {
			next.Snapshot = written(t, s.Snapshot())
		}
		if stored != nil {
			require.Equal(t, stored, next.Snapshot, "snapshot %d", s.Position)
			compared++
		}
		steps = append(steps, next)
	}
	require.Len(t, run.snapshots, compared)
	return steps
}

// nextStep returns the step that follows the state, without its results.
func (run *pagedRun) nextStep(s *state.State) pagedStep {
	entries := run.entries[s.Position:]
	inputs := &sampleRecovery{BlockSize: run.blockSize}
	for _, found := range loggedLoss.FindAllStringSubmatch(run.logged, -1) {
		if found[2] == strconv.FormatUint(s.Position+1, 10) {
			inputs.Needed = found[1]
		}
	}
	if inputs.Needed == "" && !s.IsReport(batchesOf(entries[:1])[0]) {
		return pagedStep{Entries: entries[:1]}
	}
	entries = entries[:slices.IndexFunc(batchesOf(entries), s.IsReport)+1]
	offered := run.snapshots[entries[len(entries)-1].Position]
	after := must(state.Read(codec.Latest, bytes.NewReader(offered)))
	inputs.Missing = after.Pages.Lost
	if id, ok := pages.ParseName(inputs.Needed); ok && !slices.Contains(inputs.Missing, id.Number) {
		inputs.Missing = append(inputs.Missing, id.Number) // the entries have deleted its records
	}
	inputs.Salvages = after.Forgotten > s.Forgotten
	return pagedStep{Entries: entries, Recovery: inputs}
}

var loggedLoss = regexp.MustCompile(`have lost a page" page=(\S+) position=(\d+)`)

// requireEntry returns the first entry whose batch matches.
func (w *world) requireEntry(matches func(protocol.Batch) bool) Entry {
	w.mu.Lock()
	defer w.mu.Unlock()
	i := slices.IndexFunc(batchesOf(w.entries), matches)
	require.GreaterOrEqual(w.t, i, 0, "the scene lacks an entry")
	return w.entries[i]
}

func hasRequest(k protocol.Kind) func(protocol.Batch) bool {
	return func(b protocol.Batch) bool {
		return slices.ContainsFunc(b.Requests, func(r protocol.Request) bool { return r.Kind == k })
	}
}

// fullServers refuses sends until a history has given way. Then a late copy of that entry arrives.
func fullServers(_ *testing.T, q *quota) {
	q.limit.Store(400_000)
	b := q.newWorkload()
	must(b.Retain("t", event.Retention{MaxBytes: 1 << 30}))
	b.cycle()
	b.drain()
	q.requireEntry(hasRequest(protocol.CutCallsRequest))
	q.store(q.requireEntry(func(b protocol.Batch) bool { return b.Space != nil && b.Space.Shed > 0 }))
	b.awaitSpace()
}

// heldMoves fills the servers with delayed records, which then move into their partition and into a window.
func heldMoves(t *testing.T, q *quota) {
	q.limit.Store(400_000) // more records would give runs out of their heap's order; see rulesBlockSize
	b := q.newWorkload()
	must(b.DeleteGroup("t", "g"))
	must(b.JoinWith("t", "g", "m", byKey))
	due := time.Now().Add(time.Minute)
	for ; ; b.sent++ {
		o := event.SendOptions{Key: fmt.Sprint(b.sent % 3), Delay: time.Minute}
		if _, err := b.Send(t.Context(), "t", b.payload(b.sent), o); err != nil {
			require.ErrorIs(t, err, broker.ErrDiskFull)
			break
		}
		synctest.Wait()
	}
	time.Sleep(time.Until(due) - 100*time.Millisecond)
	// A replica does this only for faster workers.
	q.store(Entry{Data: protocol.Encode(codec.OldestClient, protocol.Batch{HoldsMoves: true})})
	time.Sleep(200 * time.Millisecond)
	first := must(nextOf(b.Broker, 3))
	require.Len(t, first, 1, "only an empty partition takes a due record")
	must(nextOf(b.Broker, 0, first[0].Settle(event.Ack)))
	b.acked++
	for began := time.Now(); b.acked < b.sent; time.Sleep(300 * time.Millisecond) {
		require.Less(t, time.Since(began), time.Hour)
		for _, r := range must(nextOf(b.Broker, 3)) {
			must(nextOf(b.Broker, 0, r.Settle(event.Ack)))
			b.acked++
		}
	}
}

// uploads has an upload that is given up, and then an upload of both brokers, whose lists are used afterwards.
func uploads(t *testing.T, q *quota) {
	b := q.newWorkload()
	must(b.DeleteTopic("t"))
	sent := fillEveryList(t, b.Broker)
	must(b.SetIDWindow("t", time.Hour))
	must(b.Create("long", 1))
	b.size = uploadBatch / 2
	for offset := range int64(3) {
		must(b.Publish("long", 0, b.payload(offset)))
	}
	messages := must(ConnectMessage(t.Context(), &fakeTransport{world: q.world}, 3, Options{}))
	must(messages.CreateTopic("m"))
	must(messages.Publish("m", "message"))
	require.NoError(t, errors.Join(b.Close(), messages.Close()))
	exported := uploadOf(q.export())
	require.NoError(t, Reset(t.Context(), &fakeTransport{world: q.world}))

	require.NoError(t, q.move(&fakeTransport{world: q.world}, func(m *Move) error {
		to := &partSender{Move: m, ctx: t.Context()}
		err := to.send(protocol.LastBlocksRequest, codec.Latest.Append(nil, [][]byte{[]byte("given up")}))
		q.checkpoint(64) // it must keep the session's page
		return err
	}))
	require.NoError(t, q.importArchive(exported, unmetered))
	q.requireEntry(hasRequest(protocol.BlocksRequest))
	q.requireEntry(hasRequest(protocol.CommitRequest))
	copied := must(ConnectExisting(t.Context(), &fakeTransport{world: q.world}, Options{}))
	require.ElementsMatch(t, sent, useEveryList(t, copied, func(err error) { require.NoError(t, err) }))
	require.NoError(t, copied.Close())
}

// pagedTopic returns a broker with five records, each in a page that the replicas have in their caches. The size of
// blocks stays the same from now on.
func (q *quota) pagedTopic() *event.Broker {
	q.snapshotBytes = 1 << 20
	q.restartAll()
	b := q.connectRoomy()
	publishNumbered(b, 5)
	q.checkpoint(64)
	time.Sleep(time.Second)
	return b
}

// lostPage loses a page before a call needs it. A late copy of the report arrives, and then the page comes back.
func lostPage(t *testing.T, q *quota) {
	b := q.pagedTopic()
	q.restartAll()
	restore := q.losePageWith(numbered(2))
	drainNumbered(t, b, 0, 2)
	require.ErrorIs(t, errorOf(b.Poll("t", "g", "m", 1)), broker.ErrDamaged)
	q.requireEntry(func(b protocol.Batch) bool { return len(b.Unanswered) > 0 })
	q.store(q.requireEntry(func(b protocol.Batch) bool { return b.Report != nil }))
	must(b.Publish("t", 0, numbered(5)))
	q.checkpoint(64)
	restore()
	drainNumbered(t, b, 2, 6)
	require.NotContains(t, q.logged.String(), salvaged)
}

// lostPageAfterAnswers loses a page that answered calls have read, so their settlements are undone.
func lostPageAfterAnswers(t *testing.T, q *quota) {
	b := q.pagedTopic()
	drainNumbered(t, b, 0, 2)
	must(b.Publish("t", 0, numbered(5)))
	must(nextOf(b, 1))
	q.losePageWith(numbered(0))
	q.restartAll()
	time.Sleep(2 * salvageDelay)
	require.Contains(t, q.logged.String(), salvaged)
	must(b.Join("t", "g", "m"))
	must(b.Seek("t", "g", 0, 1))
	drainNumbered(t, b, 1, 6)
}

// lostPageBeforeAnUpload makes a salvage repeat an upload, because none of its checkpoints could be stored.
func lostPageBeforeAnUpload(t *testing.T, q *quota) {
	b := q.pagedTopic()
	exported := uploadOf(q.export())
	exported.Size = int64(q.snapshotBytes) // a small broker would go as an archive
	q.losePageWith(numbered(0))
	q.pages.before.Store(new(func(request string) error {
		if request == "get" {
			return nil
		}
		return errors.New("no answer")
	}))
	drainNumbered(t, b, 0, 1)
	must(b.DeleteTopic("t"))
	require.NoError(t, q.importArchive(exported, unmetered))
	q.requireEntry(hasRequest(protocol.CommitRequest))
	must(b.Publish("t", 0, numbered(5)))
	q.restartAll()
	q.pages.before.Store(nil)
	time.Sleep(3 * salvageDelay)
	require.Contains(t, q.logged.String(), salvaged)
	must(b.Join("t", "g", "m"))
	drainNumbered(t, b, 0, 6)
}
