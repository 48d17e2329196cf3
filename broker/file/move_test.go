package file

import (
	"bytes"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The topic "stays" of a sparse file has this many records of this size, each in its own block.
const stayingRecords, stayingSize = 50, 2000

func staying(i int) string { return fmt.Sprintf("stays%*d", stayingSize-len("stays"), i) }

// A sparse is a file that is mostly free, and whose records are at its end.
type sparse struct {
	*testing.T
	path  string
	disk  *fakeDisk // of mover
	b     *event.Broker
	mover *client
}

func newSparse(t *testing.T) *sparse {
	s := &sparse{T: t, path: tempPath(t), disk: &fakeDisk{}}
	s.b, s.mover = connect(t, s.path, Options{MaxPayload: 20_000}, manual(s.disk))
	for _, topic := range []string{"goes", "stays", "new"} {
		must(s.b.Create(topic, 1))
	}
	for range 25 {
		must(s.b.Publish("goes", 0, fmt.Sprintf("%20000s", "")))
	}
	for i := range stayingRecords {
		must(s.b.Publish("stays", 0, staying(i)))
	}
	must(s.b.DeleteTopic("goes"))
	return s
}

func isCopy(op diskOp) bool {
	return len(op.data) > stayingSize && bytes.Contains(op.data, []byte("stays   "))
}

// beforeCopy calls do before the mover writes its copy with this number. The mover has mu then.
func (s *sparse) beforeCopy(number int, do func()) {
	s.disk.observe = func(op diskOp) {
		if isCopy(op) {
			if number--; number == 0 {
				do()
			}
		}
	}
}

// sendNew publishes records of which each causes a checkpoint, and frees what those retire.
func (s *sparse) sendNew(b *event.Broker, c *client, count int) {
	for range count {
		must(b.Publish("new", 0, fmt.Sprintf("%2000s", "new")))
		require.NoError(s, c.advanceHeader(c.lockedUntil(s.Context())))
	}
}

func (s *sparse) check(b *event.Broker, newRecords int) {
	s.Helper()
	records, err := b.Peek("stays", "", 0, 0, stayingRecords)
	require.NoError(s, err)
	require.Len(s, records, stayingRecords)
	for i, r := range records {
		require.Equal(s, staying(i), r.Payload)
	}
	require.Len(s, must(b.Peek("new", "", 0, 0, 100)), newRecords)
}

func (s *sparse) open() (*event.Broker, *client) {
	return connect(s, s.path, Options{Logger: slog.New(slog.DiscardHandler)}, manual(&fakeDisk{}))
}

func TestShrink_CopiesWithoutTheWriteLock(t *testing.T) {
	s := newSparse(t)
	before := sizeOf(s.path)
	var copied, copiedWithLock int
	checkpoints := map[int64]bool{}
	s.disk.observe = func(op diskOp) {
		ep, _ := s.mover.shared.position()
		checkpoints[ep.Start] = true
		if isCopy(op) {
			copied++
			if s.mover.shared.writer.Load() != 0 {
				copiedWithLock++
			}
		}
	}
	require.NoError(t, s.mover.shrink(t.Context(), 0))
	s.disk.observe = nil
	assert.Equal(t, stayingRecords, copied)
	assert.Zero(t, copiedWithLock)
	assert.LessOrEqual(t, len(checkpoints), 1+2)
	assert.Less(t, sizeOf(s.path), before/3)
	s.check(s.b, 0)
}

func TestShrink_OthersGoOnMeanwhile(t *testing.T) {
	s := newSparse(t)
	other, c := s.open()
	s.beforeCopy(10, func() {
		s.sendNew(other, c, 10)
		require.NoError(t, c.shrink(t.Context(), 0))
		require.NoError(t, other.Backup(s.path+".backup"))
	})
	before := sizeOf(s.path)
	require.NoError(t, s.mover.shrink(t.Context(), 0))
	assert.Less(t, sizeOf(s.path), before/2)
	later, _ := s.open() // has no block in its cache
	s.check(later, 10)
	s.check(openQuietly(t, restored(t, s.path+".backup")), 10)
}

func TestShrink_SkipsBlocksThatAreDroppedMeanwhile(t *testing.T) {
	s := newSparse(t)
	other, c := s.open()
	s.beforeCopy(10, func() {
		must(other.DeleteTopic("stays"))
		s.sendNew(other, c, 3)
		require.NoError(t, c.cutFreeEnd(t.Context()))
	})
	require.NoError(t, s.mover.shrink(t.Context(), 0))
	later, _ := s.open()
	assert.Equal(t, []string{"new"}, must(later.Topics()))
	assert.Len(t, must(later.Peek("new", "", 0, 0, 100)), 3)
}

// FI-02
func TestShrink_TheAllocationOfADeadProcessEnds(t *testing.T) {
	s := newSparse(t)
	other, c := s.open()
	require.NoError(t, s.mover.lockedUntil(t.Context())(s.mover.endJournal))
	require.NoError(t, s.mover.advanceHeader(s.mover.lockedUntil(t.Context())))
	blocks := must(s.mover.blocksToMove(0))
	require.NoError(t, s.mover.lockedUntil(t.Context())(func() error {
		require.NotEmpty(t, s.mover.allocateRoomFor(blocks))
		return nil
	}))
	before := sizeOf(s.path)
	require.NoError(t, c.shrink(t.Context(), 0))
	require.Equal(t, before, sizeOf(s.path), "the process may only be stopped")
	kill(s.b, s.mover)
	c.shared.reaped.Store(0)
	s.sendNew(other, c, 1) // ends the session, which removes its portable lock
	require.NoError(t, c.shrink(t.Context(), 0))
	assert.Less(t, sizeOf(s.path), before/3)
	s.check(other, 1)
}

// FI-06
func TestShrink_LeavesTheReserveToOthers(t *testing.T) {
	s := newSparse(t)
	require.NoError(t, s.mover.lockedUntil(t.Context())(s.mover.endJournal))
	require.NoError(t, s.mover.advanceHeader(s.mover.lockedUntil(t.Context())))
	tooMany := slices.Repeat(must(s.mover.blocksToMove(0)), 100)
	c := s.mover
	require.NoError(t, c.lockedUntil(t.Context())(func() error {
		assert.Greater(t, c.allocateRoomFor(tooMany).size(), int64(stayingRecords*stayingSize))
		assert.GreaterOrEqual(t, c.newSaver().free.largest(), c.local.need(&c.tuning, remote.Added).extent)
		return nil
	}))
}

// FI-03
func TestShrink_SurvivesALossOfPower(t *testing.T) {
	s := newSparse(t)
	require.NoError(t, s.mover.advanceHeader(s.mover.lockedUntil(t.Context())))
	h := history{ops: []diskOp{{"write", 0, must(os.ReadFile(s.path))}, {kind: "sync"}}}
	s.disk.observe = func(op diskOp) {
		op.data = slices.Clone(op.data)
		h.ops = append(h.ops, op)
	}
	require.NoError(t, s.mover.shrink(t.Context(), 0))
	kill(s.b, s.mover)
	firstCopy := slices.IndexFunc(h.ops[1:], isCopy) + 1
	require.Equal(t, "sync", h.ops[firstCopy+stayingRecords].kind, "a recovery does not check the copies")
	h.returned = make([]int, len(h.ops))
	random := rand.New(rand.NewPCG(uint64(seedAt(t, 0)), 0))
	for crash := 2; crash <= len(h.ops); crash++ {
		if crash < len(h.ops) && h.ops[crash].kind != "sync" { // directly before a sync, the most is uncertain
			continue
		}
		for range rounds() {
			content, _ := h.content(random, crash)
			require.NoError(t, os.WriteFile(s.path, content, 0o600))
			b, c := s.open()
			s.check(b, 0)
			kill(b, c)
		}
	}
}

func TestClose_MovesOnlyTheLastBlocks(t *testing.T) {
	s := newSparse(t)
	before := sizeOf(s.path)
	copied := 0
	s.disk.observe = func(op diskOp) {
		if isCopy(op) {
			copied += len(op.data)
		}
	}
	_ = s.mover.Close(t.Context())
	assert.InDelta(t, s.mover.tuning.lastMove, copied, 2*stayingSize)
	b, c := s.open()
	visit(t, c)
	assert.Less(t, sizeOf(s.path), before/3)
	s.check(b, 0)
}
