package machine_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// compareCounts calls check for each block that can lose items, with its stored count and the bytes of its lost items.
func compareCounts(file *stored.File, from remote.BlockReader, check func(list string, counted, lost int)) {
	compare := func(list string, b remote.Block, count, freed int, isLost func(i int) bool) {
		lost := 0
		for i := range count {
			if isLost(i) {
				lost += len(block.Item(block.Must(from.Get(b)), count, i)) + block.ItemOverhead
			}
		}
		check(list, freed, lost)
	}
	compareQueue := func(list string, q *block.Queue) {
		if q != nil && q.Len() > 0 {
			s := q.Blocks[0]
			compare(list, s.Block, s.Count, q.Freed, func(i int) bool { return s.First+int64(i) < q.First })
		}
	}
	for name, topic := range file.Image.Topics {
		for _, letters := range file.Shelved[name].Letters {
			for _, b := range letters.Dead {
				isLost := func(i int) bool { return len(b.Removed) > 0 && b.Removed[i/8]>>(i%8)&1 != 0 }
				compare("dead letters", b.Block, b.Count, b.Freed, isLost)
			}
			for _, q := range letters.Offered {
				compareQueue("redeliveries", q)
			}
		}
		for _, g := range topic.Groups {
			for _, w := range g.Windows {
				for _, e := range w.Slots {
					compareQueue("held-back records", e.Shelved)
				}
			}
		}
		for i := 0; topic.Delays != nil && i < len(topic.Partitions); i++ {
			for _, r := range topic.Delays.Partitions[i].Runs {
				stale := maps.Clone(r.Freed)
				for _, s := range r.Records.Blocks {
					delete(stale, s.First)
					compare("delayed records", s.Block, s.Count, r.Freed[s.First], func(i int) bool {
						return s.First+int64(i) < r.Records.First || r.IsCancelled(s.First+int64(i))
					})
				}
				for _, freed := range stale {
					check("delayed records in blocks that are gone", freed, 0)
				}
			}
		}
	}
}

// requireExactCounts returns the lists that have lost items.
func requireExactCounts(t *testing.T, m any, from remote.BlockReader, at string) map[string]bool {
	return requireExactFile(t, machine.CoreOf(m).SnapshotFile(), from, at)
}

func requireExactFile(t *testing.T, file *stored.File, from remote.BlockReader, at string) map[string]bool {
	lists := map[string]bool{}
	compareCounts(file, from, func(list string, counted, lost int) {
		require.Equal(t, lost, counted, "%s, %s", at, list)
		if lost > 0 {
			lists[list] = true
		}
	})
	return lists
}

// asReplica returns a replica with the state and the blocks of the file, and rewrites nothing.
func (f *sparseFile) asReplica() remote.Paged {
	replica := block.Must(machine.New(1e6, sparseOptions)).(remote.Paged)
	state := f.level.Append(nil, machine.CoreOf(f.machine).SnapshotFile())
	require.NoError(f.t, replica.Resume(f.level, f, state))
	return replica
}

// settleReplica lets the replica rewrite the pages that it asks for.
func (f *sparseFile) settleReplica(replica remote.Paged) {
	for round := 0; round == 0 || replica.SparsePages(codec.Latest, sparseBlock) != nil; round++ {
		require.Less(f.t, round, 200, "the rewrites do not end")
		order := remote.Rewrite{MaxBytes: 16 * sparseBlock}
		for _, p := range replica.SparsePages(codec.Latest, sparseBlock) {
			order.Pages = append(order.Pages, p.Number)
		}
		f.next = map[int64]string{}
		state := replica.WriteBlocks(codec.Latest, f, f, order)
		f.blocks = f.next
		require.NoError(f.t, replica.Resume(codec.Latest, f, state))
	}
}

// CL-19
func TestFreed_AReplicaShrinksEachList(t *testing.T) {
	for name, scene := range sparseScenes {
		t.Run(name, func(t *testing.T) {
			f := newSparseFile(t)
			f.level = codec.Latest
			f.small = 0 // so the file itself rewrites nothing
			scene(f)
			f.small = 128
			requireExactCounts(t, f.machine, f, "before the rewrites")
			want := f.backup()
			replica := f.asReplica()
			f.settleReplica(replica)
			assert.Less(t, f.size(), 3*len(want)/2+20*sparseBlock)
			f.load(replica.State(codec.Latest))
			assert.True(t, bytes.Equal(want, f.backup()))
		})
	}
}

// settleNext settles the next record of the group, and returns its delivery.
func (f *sparseFile) settleNext(group string, outcome base.Outcome) int64 {
	var next base.NextResult
	f.call(protocol.Call{Op: "next", Group: group, Count: 2}, &next) // more than one, so that keys get backlogs
	r := next.Records[0]
	f.call(protocol.Call{Op: "next", Group: group, Settlements: []base.Settlement{r.Settle(outcome)}}, nil)
	return r.Delivery
}

// fillEachList puts held-back records of g, dead letters and redeliveries of h, and delayed records into blocks.
func (f *sparseFile) fillEachList() {
	f.call(protocol.Call{Op: "join_with", Group: "h", Rules: &base.Rules{Order: base.ByPartition}}, nil)
	f.send(100, 100, withKeys(1))
	var dead []int64
	for range 100 {
		dead = append(dead, f.settleNext("h", base.Reject))
	}
	f.call(protocol.Call{Op: "redeliver", Group: "h", Deliveries: dead[50:]}, nil)
	f.settleNext("g", base.Release)
	f.send(100, 100, func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour} })
}

// loseSomeOfEachList removes the first item of each list, and a delayed record from the middle of its run.
func (f *sparseFile) loseSomeOfEachList(round int) {
	f.settleNext("g", base.Ack)
	f.settleNext("h", base.Ack)
	f.call(protocol.Call{Op: "discard", Group: "h", Deliveries: []int64{int64(1 + round)}}, nil)
	f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(round)}, nil)
	f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(70 + round)}, nil)
}

var allLists = []string{"dead letters", "delayed records", "held-back records", "redeliveries"}

func TestFreed_AnExportKeepsTheCountsOfItsInstant(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	f.fillEachList()
	f.loseSomeOfEachList(0)
	exported := f.machine.Export().(*snapshot.Streamed)
	f.loseSomeOfEachList(1)
	assert.ElementsMatch(t, allLists, slices.Collect(maps.Keys(requireExactFile(t, exported.File, f, "export"))))
	assert.Len(t, requireExactCounts(t, f.machine, f, "file"), len(allLists))
}

// A part of the sum would make a sparse block look dense.
func TestFreed_ABlockOfLevel8StaysUncounted(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Rewrites
	f.fillEachList()
	f.loseSomeOfEachList(0)
	f.level = codec.Latest
	f.loseSomeOfEachList(1)
	lists := map[string]bool{}
	compareCounts(machine.CoreOf(f.machine).SnapshotFile(), f, func(list string, counted, lost int) {
		assert.Zero(t, counted, list)
		lists[list] = lists[list] || lost > 0
	})
	for _, list := range allLists {
		assert.True(t, lists[list], list)
	}
}

// A salvage numbers the blocks of a run anew, and moves a held-back record into an entry whose record is lost.
func TestFreed_ASalvageLeavesNoWrongCount(t *testing.T) {
	for _, hasLostItems := range []bool{false, true} {
		newFile := func() *sparseFile {
			f := newSparseFile(t)
			f.level = codec.Latest
			f.fillEachList()
			if hasLostItems {
				f.loseSomeOfEachList(0)
			}
			return f
		}
		for offset := range newFile().blocks {
			f := newFile()
			f.damaged = map[int64]bool{offset: true}
			f.machine.DropDamaged(&remote.Damage{})
			compareCounts(machine.CoreOf(f.machine).SnapshotFile(), f, func(list string, counted, lost int) {
				if isUncounted := hasLostItems && counted == 0; !isUncounted {
					assert.Equal(t, lost, counted, "%s, after damage to block %d", list, offset)
				}
			})
		}
	}
}

func TestFreed_ADenseBlockIsNotCopied(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	f.sendMixed(sparseBlock, func(i int) base.SendOptions {
		return base.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour}
	})
	for i := range mixedRecords {
		if i%4 != 3 { // three of four records go, but they are short
			f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(i)}, nil)
		}
	}
	f.reads = 0
	assert.Nil(t, f.machine.SparsePages(f.level, sparseBlock))
	assert.Zero(t, f.reads)
}

// FI-06. A removal needs no disk, so the reserve must have room for the counts and the bits of all blocks.
func TestFreed_TheEstimateCoversTheCounts(t *testing.T) {
	const count = 6000
	for name, remove := range map[string]func(*sparseFile){
		"dead letters": func(f *sparseFile) {
			f.send(count, 100, plain)
			discard := protocol.Call{Op: "discard"}
			for i, r := range f.work(func(int64) base.Outcome { return base.Reject }) {
				if i%3 == 0 {
					discard.Deliveries = append(discard.Deliveries, r.Delivery)
				}
			}
			f.checkpoint()
			f.call(discard, nil)
		},
		"delayed records": func(f *sparseFile) { f.cancelEvery(10, count) },
	} {
		f := newSparseFile(t)
		f.level = codec.Latest
		f.complete = 500 // many blocks, so that the other parts of the estimate cannot cover them
		f.small = 0      // the disk is full
		remove(f)
		before, growth := f.state, f.machine.Growth()
		f.checkpoint()
		assert.LessOrEqual(t, int64(f.state-before), growth, name)
	}
}

func (f *sparseFile) cancelEvery(n, count int) {
	f.send(count, 200, func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour} })
	for i := 1; i < count; i += n {
		f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(i)}, nil)
	}
}

// Many dense blocks of level 8 must not hold up the rewrite of the blocks that are known to be sparse.
func TestFreed_UncountedBlocksComeLast(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Rewrites
	f.cancelEvery(10, 1000)
	old := f.count
	f.level = codec.Latest
	f.small = 0 // so the file rewrites nothing
	sparseScenes["dead letters"](f)
	pages := f.machine.SparsePages(f.level, sparseBlock)
	assert.Greater(t, pages[0].Number, old)
	assert.LessOrEqual(t, pages[len(pages)-1].Number, old)
}
