package machine_test

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// One replica rewrites every sparse block, and the other none. No call and no backup may show the difference.
func TestRewrite_ChangesNoResult(t *testing.T) {
	seeds := uint64(3)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 2))
		now := time.UnixMilli(1e12)
		complete := oneOf[int64](r, 200, 500, 1000)
		var replicas [2]remote.Paged
		var blocks [2]*mapBlocks
		for i := range replicas {
			replicas[i] = block.Must(machine.New(400, broker.Options{MaxPayload: 200})).(remote.Paged)
			blocks[i] = &mapBlocks{complete: complete, small: 1}
		}
		whole := block.Must(machine.New(400, broker.Options{MaxPayload: 200})) // only for drawCall
		state := stateOf(whole)
		var saved int
		for step := range 2000 {
			now = now.Add(time.Duration(r.IntN(100)) * time.Millisecond)
			c := drawCall(r, state, 1, step)
			if step%100 == 1 {
				c = protocol.Call{Op: "set_id_window", Topic: "t", Window: time.Second}
			}
			varyIDCall(r, &c)
			at := fmt.Sprintf("seed %d, step %d: %s", seed, step, c.Op)
			call := codec.Latest.Append(nil, &c)
			whole.Apply(1, now, codec.Latest, call)
			state = machine.CoreOf(whole).Snapshot()
			want := replicas[0].Apply(1, now, codec.Latest, call)
			require.Equal(t, want, replicas[1].Apply(1, now, codec.Latest, call), at)
			if r.IntN(30) > 0 {
				continue
			}
			all := remote.Rewrite{Pages: slices.Collect(maps.Keys(blocks[1].blocks))}
			all.MaxBytes = oneOf[int64](r, 300, 1e6)
			var backups [2]bytes.Buffer
			for i, rewrite := range []remote.Rewrite{{}, all} {
				m, b := replicas[i], blocks[i]
				b.next = map[int64]string{}
				rest := m.WriteBlocks(codec.Latest, b, b, rewrite)
				b.blocks = b.next
				require.NoError(t, m.Resume(codec.Latest, b, rest))
				requireExactCounts(t, m, b, at)
				require.NoError(t, m.Stream(codec.Latest, b, m.State(codec.Latest), &backups[i]))
			}
			require.Equal(t, backups[0].Bytes(), backups[1].Bytes(), at)
			saved += blocks[0].size() - blocks[1].size()
		}
		assert.Positive(t, saved, "seed %d", seed)
	}
}

func (s *mapBlocks) size() (bytes int) {
	for _, data := range s.blocks {
		bytes += len(data)
	}
	return bytes
}

// A sparseFile makes calls for the member m of the group g of the topic t.
type sparseFile struct {
	*mapBlocks
	t       *testing.T
	level   codec.Level
	machine remote.FileMachine
	now     time.Time
	state   int            // the size of the last checkpoint's state
	damaged map[int64]bool // by offset
}

const sparseBlock = 4 << 10

var sparseOptions = broker.Options{KafkaLimits: true, MaxPayload: 1 << 20}

func newSparseFile(t *testing.T) *sparseFile {
	f := &sparseFile{t: t, level: codec.Rewrites - 1, now: time.UnixMilli(1e12)}
	f.mapBlocks = &mapBlocks{complete: sparseBlock, small: 128}
	f.load(nil)
	f.call(protocol.Call{Op: "create", Count: 1}, nil)
	f.call(protocol.Call{Op: "set_id_window", Window: time.Minute}, nil)
	rules := &base.Rules{Order: base.ByKey, MaxAttempts: 9, Backoff: time.Hour, MaxBackoff: time.Hour}
	f.call(protocol.Call{Op: "join_with", Rules: rules}, nil)
	return f
}

func (f *sparseFile) Get(b remote.Block) (string, error) {
	if f.damaged[b.Offset] {
		return "", &remote.DamageError{Cause: "the test"}
	}
	return f.mapBlocks.Get(b)
}

func (f *sparseFile) load(state []byte) {
	f.state = len(state)
	f.machine = block.Must(machine.NewFile(1e6, sparseOptions, f, f.level, state))
}

func (f *sparseFile) call(c protocol.Call, value any) {
	c.Topic = "t"
	if slices.Contains([]string{"join_with", "next", "discard", "redeliver", "pause"}, c.Op) {
		c.Group = cmp.Or(c.Group, "g")
		c.Member = "m"
	}
	got := f.machine.Try(remote.Entry{Session: 1, Time: f.now, Level: f.level, Call: f.level.Append(nil, &c)}).Result
	require.Nil(f.t, got.Error, c.Op)
	if value != nil {
		require.NoError(f.t, f.level.Decode(got.Value, value))
	}
}

func (f *sparseFile) save() []byte {
	if f.level == codec.Latest {
		return block.Must(f.machine.Save(f))
	}
	return f.level.Append(nil, blocksAt(f.machine, f.level, f, f))
}

func (f *sparseFile) checkpoint() {
	f.next = map[int64]string{}
	state := f.save()
	f.blocks = f.next
	f.load(state)
}

func (f *sparseFile) send(count, size int, o func(i int) base.SendOptions) {
	for i := range count {
		f.call(protocol.Call{Op: "send", Payload: fmt.Sprintf("%-*d", size, i), Send: new(o(i))}, nil)
	}
	f.checkpoint()
}

// work settles all records that the member can take, and returns them.
func (f *sparseFile) work(outcome func(offset int64) base.Outcome) (taken []base.ConsumerRecord) {
	for c := (protocol.Call{Op: "next", Count: base.MaxRecords}); ; {
		var result base.NextResult
		f.call(c, &result)
		if len(result.Records)+len(c.Settlements) == 0 {
			return taken
		}
		c.Settlements = nil
		for _, r := range result.Records {
			c.Settlements = append(c.Settlements, r.Settle(outcome(r.Offset)))
		}
		taken = append(taken, result.Records...)
	}
}

// shed drops the records that the topic keeps for a new group, because their blocks are not sparse.
func (f *sparseFile) shed() {
	for hasDropped := true; hasDropped; {
		f.call(protocol.Call{Op: "shed_history"}, &hasDropped)
	}
}

func failEvery(n int64) func(int64) base.Outcome {
	return func(offset int64) base.Outcome {
		if offset%n == 0 {
			return base.Fail
		}
		return base.Ack
	}
}

// backup returns the state without the forgotten ids, of which a backup has some.
func (f *sparseFile) backup() []byte {
	var data bytes.Buffer
	require.NoError(f.t, f.machine.Export().(remote.Streamed).Encode(codec.Latest, &data))
	restored := block.Must(machine.New(1e6, sparseOptions))
	require.NoError(f.t, restored.Import(decodeState(data.Bytes())))
	return codec.Latest.Append(nil, restored.Snapshot())
}

// settle writes checkpoints as long as the machine asks for them, and checks the work of each. It returns the bytes of
// all their blocks and states.
func (f *sparseFile) settle() (total int) {
	for round := 0; f.machine.SparsePages(f.level, sparseBlock) != nil; round++ {
		require.Less(f.t, round, 200, "the rewrites do not end")
		f.reads = 0
		before := f.count
		copied := max(4*sparseBlock, f.state)
		f.checkpoint()
		require.LessOrEqual(f.t, f.reads, 16*100, "reads")
		written := 0
		for offset := before + 1; offset <= f.count; offset++ {
			written += len(f.blocks[offset])
		}
		require.LessOrEqual(f.t, written, copied*5/4+2*sparseBlock, "written bytes")
		total += written + f.state
	}
	return total
}

func withID(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(i)} }

func plain(int) base.SendOptions { return base.SendOptions{} }

// sparseScenes leave few items in each block.
var sparseScenes = map[string]func(*sparseFile){
	"failing records": func(f *sparseFile) {
		f.send(2000, 400, plain)
		f.work(failEvery(25))
	},
	"failing records with ids": func(f *sparseFile) {
		f.send(10_000, 10, withID)
		f.work(failEvery(2500))
		f.now = f.now.Add(2 * time.Minute)
		f.call(protocol.Call{Op: "expire_sends"}, nil)
	},
	"ids that outlive their window in a backlog": func(f *sparseFile) {
		f.send(10_000, 10, withID)
		f.now = f.now.Add(2 * time.Minute)
		f.call(protocol.Call{Op: "expire_sends"}, nil)
		for range 5 {
			f.checkpoint()
		}
		f.work(failEvery(2500))
	},
	"held-back records": func(f *sparseFile) {
		f.send(1000, 400, withKeys(100))
		f.holdBackAndFailFrom(800)
	},
	"dead letters": func(f *sparseFile) {
		f.send(1200, 400, withID)
		discard := protocol.Call{Op: "discard"}
		for i, r := range f.work(func(int64) base.Outcome { return base.Reject }) {
			if i%6 != 0 {
				discard.Deliveries = append(discard.Deliveries, r.Delivery)
			}
		}
		f.checkpoint()
		f.call(discard, nil)
	},
	"delayed records":        func(f *sparseFile) { f.cancelMost(2000, 400, 6) },
	"ids of delayed records": func(f *sparseFile) { f.cancelMost(10_000, 10, 250) },

	"long dead letters are discarded":         func(f *sparseFile) { f.removeLongLetters("discard", sparseBlock) },
	"very long dead letters are discarded":    func(f *sparseFile) { f.removeLongLetters("discard", 5*sparseBlock) },
	"dead letters of 1 kB are discarded":      func(f *sparseFile) { f.removeLongLetters("discard", 1000) },
	"long dead letters are redelivered":       func(f *sparseFile) { f.removeLongLetters("redeliver", sparseBlock) },
	"long delayed records are cancelled":      func(f *sparseFile) { f.cancelLong(sparseBlock) },
	"very long delayed records are cancelled": func(f *sparseFile) { f.cancelLong(5 * sparseBlock) },
	"long held-back records are acknowledged": func(f *sparseFile) {
		const keys = 100
		for i := range 10 * keys { // the second record of each key is long, and begins the block of its backlog
			payload := "short"
			if i/keys == 1 {
				payload = strings.Repeat("x", sparseBlock*3/4)
			}
			f.call(protocol.Call{Op: "send", Payload: payload, Send: new(withKeys(keys)(i))}, nil)
		}
		f.holdBackAndFailFrom(2 * keys)
	},
}

// holdBackAndFailFrom puts the backlog of each key into blocks, and acknowledges the records before the offset.
func (f *sparseFile) holdBackAndFailFrom(first int64) {
	for range 9 { // they enter the window behind the first record of each key, which stays in flight
		f.call(protocol.Call{Op: "next", Count: base.MaxRecords}, nil)
	}
	f.checkpoint()
	f.machine.End(remote.Entry{Session: 1, Time: f.now, Level: f.level}, false)
	rules := &base.Rules{Order: base.ByKey, MaxAttempts: 9, Backoff: time.Hour, MaxBackoff: time.Hour}
	f.call(protocol.Call{Op: "join_with", Rules: rules}, nil)
	f.work(func(offset int64) base.Outcome {
		if offset >= first {
			return base.Fail
		}
		return base.Ack
	})
}

const mixedRecords = 1200

// sendMixed sends three short records and a long one, again and again.
func (f *sparseFile) sendMixed(long int, o func(i int) base.SendOptions) {
	for i := range mixedRecords {
		f.call(protocol.Call{Op: "send", Payload: strings.Repeat("x", 1+i%4/3*long), Send: new(o(i))}, nil)
	}
	f.checkpoint()
}

func (f *sparseFile) removeLongLetters(op string, long int) {
	f.sendMixed(long, plain)
	remove := protocol.Call{Op: op}
	for _, r := range f.work(func(int64) base.Outcome { return base.Reject }) {
		if len(r.Payload) > 1 {
			remove.Deliveries = append(remove.Deliveries, r.Delivery)
		}
	}
	f.checkpoint()
	f.call(remove, nil)
	f.work(func(int64) base.Outcome { return base.Ack })
}

func (f *sparseFile) cancelLong(long int) {
	f.sendMixed(long, func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour} })
	for i := 3; i < mixedRecords; i += 4 {
		f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(i)}, nil)
	}
}

func (f *sparseFile) cancelMost(count, size, every int) {
	f.send(count, size, func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(i), Delay: time.Hour} })
	for i := range count {
		if i%every != 0 {
			f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(i)}, nil)
		}
	}
}

func TestRewrite_ShrinksTheBlocksOfAnEarlierLevel(t *testing.T) {
	for name, scene := range sparseScenes {
		t.Run(name, func(t *testing.T) {
			f := newSparseFile(t)
			scene(f)
			f.checkpoint()
			want := f.backup()
			limit := 3*len(want)/2 + 20*sparseBlock
			require.Greater(t, f.size(), limit)
			require.Nil(t, f.machine.SparsePages(f.level, sparseBlock))

			f.level = codec.Latest
			f.settle()
			assert.Less(t, f.size(), limit)
			assert.True(t, bytes.Equal(want, f.backup()))
		})
	}
}

func TestRewrite_FindsLongRemovedItemsBesideABacklog(t *testing.T) {
	f := newSparseFile(t)
	f.removeLongLetters("discard", sparseBlock)
	f.send(1000, sparseBlock, plain)
	before := f.size()
	f.level = codec.Latest
	f.settle()
	assert.Less(t, f.size(), before-150*sparseBlock)
}

func TestRewrite_WorkGrowsLinearlyWithTheFailingRecords(t *testing.T) {
	written := func(failing int) int {
		f := newSparseFile(t)
		f.send(4*failing, 200, plain)
		f.work(failEvery(4))
		f.checkpoint()
		f.level = codec.Latest
		return f.settle()
	}
	assert.Less(t, written(10_000), 15*written(1000))
}

// Replicas of 0.6.0 apply the same log, and must rewrite the same pages.
func TestRewrite_ALogOfLevel8JudgesByTheNumberOfItems(t *testing.T) {
	for _, long := range []int{sparseBlock, 5 * sparseBlock} {
		f := newSparseFile(t)
		f.removeLongLetters("discard", long)
		f.next = map[int64]string{}
		replica := block.Must(machine.New(1e6, sparseOptions)).(remote.Paged)
		require.NoError(t, replica.Resume(f.level, f, f.save()))
		f.blocks = f.next
		assert.Nil(t, replica.SparsePages(codec.Rewrites, sparseBlock))
		before := f.count
		all := remote.Rewrite{Pages: slices.Collect(maps.Keys(f.blocks)), MaxBytes: 1e6}
		f.next = map[int64]string{}
		replica.WriteBlocks(codec.Rewrites, f, f, all)
		assert.Equal(t, before, f.count)
	}
}

func TestRewrite_KeepsTheIDsOfKeptRecords(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	const count = 10_000
	f.send(count, 10, func(i int) base.SendOptions {
		return base.SendOptions{ID: fmt.Sprint(i), Key: fmt.Sprint(i % 2000)}
	})
	f.work(failEvery(count)) // the key 0 has a failing record, and four behind it
	f.shed()
	f.now = f.now.Add(2 * time.Minute)
	f.call(protocol.Call{Op: "expire_sends"}, nil)
	for range 5 {
		f.checkpoint()
	}
	require.Less(t, f.size(), 20*sparseBlock)
	for i := 0; i < count; i += 500 {
		var sent base.Sent
		f.call(protocol.Call{Op: "send", Send: new(withID(i))}, &sent)
		assert.Equal(t, i%2000 == 0, sent.Duplicates() == 1, i)
	}
}

func TestRewrite_KeepsTheIDsOfRunsThatAreTooLongToRead(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	f.cancelMost(6000, 100, 6)
	f.settle() // it must end, although the ids of the cancelled records stay
	for i := 0; i < 6000; i += 60 {
		var isCancelled bool
		f.call(protocol.Call{Op: "cancel", ID: fmt.Sprint(i)}, &isCancelled)
		require.True(t, isCancelled, i)
	}
}

func TestRewrite_KeepsAForgottenIDHidden(t *testing.T) {
	f := newSparseFile(t)
	sparseScenes["ids that outlive their window in a backlog"](f)
	f.call(protocol.Call{Op: "forget", ID: "2500"}, nil)
	f.checkpoint()
	f.level = codec.Latest
	f.settle()
	var sent base.Sent
	f.call(protocol.Call{Op: "send", Send: new(withID(2500))}, &sent)
	assert.Zero(t, sent.Duplicates())
}

// The survey of uncounted blocks expects too few bytes if the long dead letters are left.
func TestRewrite_LimitsTheBytesThatItReallyCopies(t *testing.T) {
	f := newSparseFile(t)
	for i := range 1000 {
		payload := strings.Repeat("x", 1+i%10/9*sparseBlock)
		f.call(protocol.Call{Op: "send", Payload: payload, Send: &base.SendOptions{}}, nil)
	}
	discard := protocol.Call{Op: "discard"}
	for _, r := range f.work(func(int64) base.Outcome { return base.Reject }) {
		if len(r.Payload) == 1 {
			discard.Deliveries = append(discard.Deliveries, r.Delivery)
		}
	}
	f.checkpoint()
	f.call(discard, nil)
	f.level = codec.Latest
	require.NotNil(t, f.machine.SparsePages(f.level, sparseBlock))
	f.settle()
}

func TestRewrite_PassesDamagedBlocks(t *testing.T) {
	for name, scene := range sparseScenes {
		t.Run(name, func(t *testing.T) {
			f := newSparseFile(t)
			scene(f)
			f.checkpoint()
			want := f.backup()
			before := f.size()
			f.level = codec.Latest
			f.damaged = map[int64]bool{}
			for offset := range f.blocks {
				f.damaged[offset] = offset%3 == 0
			}
			for range 10 {
				f.checkpoint()
			}
			assert.Less(t, f.size(), before)
			f.damaged = nil
			assert.True(t, bytes.Equal(want, f.backup()))
		})
	}
}

func TestRewrite_LeavesAFullDiskAlone(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	sparseScenes["failing records"](f)
	f.shed()
	f.small = 0
	before := f.count
	f.checkpoint()
	assert.Equal(t, before, f.count)
	assert.NotNil(t, f.machine.SparsePages(f.level, sparseBlock))
}

func TestRewrite_WaitsForHealthyRecordsUnlessTheGroupStops(t *testing.T) {
	f := newSparseFile(t)
	f.level = codec.Latest
	f.send(1000, 400, plain)
	var held base.NextResult
	for range 40 { // the first record of each call stays in flight
		f.call(protocol.Call{Op: "next", Count: 25}, &held)
		c := protocol.Call{Op: "next"}
		for _, r := range held.Records[1:] {
			c.Settlements = append(c.Settlements, r.Settle(base.Ack))
		}
		f.call(c, nil)
	}
	f.shed()
	assert.Nil(t, f.machine.SparsePages(f.level, sparseBlock))
	f.call(protocol.Call{Op: "pause"}, nil)
	assert.NotNil(t, f.machine.SparsePages(f.level, sparseBlock))
}
