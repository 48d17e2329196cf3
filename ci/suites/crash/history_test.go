//go:build linux || darwin || windows

package crash

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/require"
)

// The live groups get every record once, and are paused. The others replay the history again and again.
var (
	liveGroups   = []string{"a", byKey}
	replayGroups = []string{"replay", "replay-" + byKey}
)

func TestHistory_InAFile(t *testing.T) { newTaskRig(t).testHistory(func() {}) }

func TestHistory_InAFileWithCheckpoints(t *testing.T) {
	t.Setenv(switches, "small")
	newTaskRig(t).testHistory(func() {})
}

func TestHistory_OnACluster(t *testing.T) {
	r, restartReplica := newClusterRig(t)
	r.testHistory(restartReplica)
}

// The tests with kills rarely reach this state.
func TestHistory_AboveItsSizeWithAPartlySettledSegment(t *testing.T) {
	r := newTaskRig(t)
	b, l := r.connect(), newHistoryLedger(r.ledger, true)
	must(b.Create(topic, partitions))
	must(b.Retain(topic, event.Retention{MaxBytes: 4 << 10}))
	l.limits[0].MaxBytes = 4 << 10
	c := task{Key: byKey}.join(b)
	// The first records are so large that the others enter in long segments.
	numbers := slices.Concat(slices.Repeat([]int{64}, 4), slices.Repeat([]int{19}, 40))
	for i, n := range numbers {
		key := fmt.Sprint("key-", i)
		at := must(b.Send(t.Context(), topic, payload(key, n), event.SendOptions{Key: key, Partition: new(1)}))
		l.saw(entry{Position: event.Position{Partition: at.Partition, Offset: at.Offset}, Key: key, N: n})
	}
	wasAbove := false
	for _, record := range must(c.NextAt(nil, len(numbers), time.Now())).Records {
		must(c.NextAt([]event.Settlement{record.Settle(event.Ack)}, 0, time.Now()))
		l.samples(nil)
		l.found(takeSample(b))
		wasAbove = wasAbove || l.lastSample.Bytes > l.lastSample.MaxBytes
	}
	require.True(t, wasAbove)
}

// The ledger expects that a replay begins in the log, but a seek to a time may keep a window (EX-47).
func TestHistory_AReplayerGivesUpItsWindowOnlyRecords(t *testing.T) {
	b := newTaskRig(t).connect()
	must(b.Create(topic, partitions))
	c, when := task{Key: byKey}.join(b), time.Now()
	must(b.Send(t.Context(), topic, "x", event.SendOptions{Key: "key", Time: when}))
	require.Len(t, must(c.NextAt(nil, 1, when)).Records, 1)
	seekTo(b, byKey, event.StartAt(when.Add(-time.Second)))
	require.Equal(t, must(b.History(topic)).Oldest, describeOffsets(b, byKey).committed)
}

// testHistory kills two senders, an operator, and the reader of each group. From time to time it kills them all, and
// calls restartHome. Before that, it waits until the ledger has seen each situation that it checks.
func (r *rig) testHistory(restartHome func()) {
	began, kills := time.Now(), 0
	l := newHistoryLedger(r.ledger, !isCluster(r.path))
	r.createLiveGroups()
	newJob := func(role, group string) *job { return &job{task: task{Role: role, Key: group}, lines: 150} }
	readers := []*job{newJob("reader", liveGroups[0]), newJob("reader", liveGroups[1])}
	jobs := []*job{
		readers[0], readers[1], newJob("replayer", replayGroups[0]), newJob("replayer", replayGroups[1]),
		newJob("recorder", ""), newJob("recorder", ""), newJob("operator", ""),
	}
	for kills == 0 || kills < 100*rounds(r.t) {
		kills += r.killJobs(jobs, min(100*rounds(r.t), 50))
		r.await(l.missing)
		r.kill(r.running...)
		restartHome()
	}
	l.balance(r.drainLiveGroups(l, readers))
	r.check()
	fmt.Printf("%s: %d kills in %v; none of %d records was lost or reordered; %v\n",
		r.t.Name(), kills, time.Since(began).Round(time.Second), len(l.log), l.seen)
}

func (r *rig) createLiveGroups() {
	b := r.connect()
	_, err := b.Create(topic, partitions)
	require.NoError(r.t, err)
	for _, group := range liveGroups {
		_, err = b.CreateGroup(topic, group, orderOf(group))
		require.NoError(r.t, err)
	}
	require.NoError(r.t, b.Close())
}

// drainLiveGroups lets the readers settle all records, and returns the offset of each partition's next record.
func (r *rig) drainLiveGroups(l *historyLedger, readers []*job) (ends []int64) {
	b := r.connect()
	for _, j := range readers {
		l.locked(func() { l.pauses(pauseCall{Group: j.Key}) })
		_, err := b.Resume(topic, j.Key)
		require.NoError(r.t, err)
		r.startJob(j)
	}
	// All groups must be at the same ends, because the last group may make room for the waiting send of a killed process.
	r.await(func() error {
		ends = describeOffsets(b, "").next
		for _, group := range liveGroups {
			_, err := b.RetryNow(topic, group)
			require.NoError(r.t, err)
			if o := describeOffsets(b, group); o.lag > 0 || !slices.Equal(o.next, ends) {
				return fmt.Errorf("group %s has the lag %d and the ends %v, not %v", group, o.lag, o.next, ends)
			}
		}
		return nil
	})
	r.kill(r.running...)
	return ends
}

// offsets has an offset for each partition in each list.
type offsets struct {
	earliest, next []int64
	committed      []int64 // of a group; nil if it does not exist
	lag            int     // of the group, in all partitions
}

func describeOffsets(b *event.Broker, group string) (o offsets) {
	d := must(b.Describe(topic))
	for _, p := range d.Partitions {
		o.earliest, o.next = append(o.earliest, p.Earliest), append(o.next, p.Next)
	}
	for _, g := range d.Groups {
		for _, p := range g.Partitions {
			if g.Name == group {
				o.committed, o.lag = append(o.committed, p.Committed), o.lag+p.Lag
			}
		}
	}
	return o
}
