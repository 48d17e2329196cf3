package file

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Blocks move towards the beginning of the file in three steps, of which only the first and the last take the write
// lock: allocate free space, copy the blocks into it, and write a checkpoint that names the copies. Until that
// checkpoint nothing refers to the copies, so a kill or a loss of power leaves only free space behind.

// An allocation is a range of the file, in whose free space only one connection may write. It is in the shared page.
// Only the holder of the write lock makes an allocation. It lasts while its connection lives, because a stopped process
// may continue its write at any time.
type allocation struct {
	offset, size atomic.Int64
	session      atomic.Uint32 // 0 if there is no allocation
}

// release ends the allocation if the session has it, and reports whether it did.
func (a *allocation) release(session uint32) bool { return a.session.CompareAndSwap(session, 0) }

// allocated returns the range of the allocation, or nil. It ends the allocation of a dead process. It needs no lock,
// but the result is certain only with the write lock.
func (c *client) allocated() space {
	allocation := &c.shared.allocation
	session := allocation.session.Load()
	if session == 0 || (c.isDead(remote.Session(session)) && allocation.release(session)) {
		return nil
	}
	return space{{allocation.offset.Load(), allocation.size.Load()}}
}

// moveBlocks moves the blocks from this offset on, and the checkpoint, into earlier free space. If ctx ends, it moves
// only the blocks that it has already copied. It takes its locks itself.
func (c *client) moveBlocks(ctx context.Context, from int64) error {
	step := c.lockedUntil(ctx)
	blocks, err := c.blocksToMove(from)
	if err != nil || ctx.Err() != nil {
		return err
	}
	defer c.shared.allocation.release(c.session)
	var room space
	err = step(func() error {
		room = c.allocateRoomFor(blocks)
		return nil
	})
	if err != nil {
		return err
	}
	copies, err := c.copyBlocks(ctx, blocks, room)
	if err != nil {
		return err
	}
	written := make([]extent, 0, len(copies))
	for b, offset := range copies {
		written = append(written, extent{offset, b.Size})
	}
	taken := newSpace(written)
	return step(func() error {
		if !c.shared.allocation.release(c.session) {
			copies = nil
		}
		if len(copies) == 0 && c.local.epoch.Checkpoint.Offset < from {
			return nil
		}
		to := c.newSaver()
		to.free = to.free.without(taken)
		to.copies = copies
		return c.checkpoint(to, false)
	})
}

// blocksToMove returns the blocks of the last checkpoint from this offset on, in ascending order. It needs no lock,
// because it loads its own state.
func (c *client) blocksToMove(from int64) ([]remote.Block, error) {
	list := &blockList{dryRun: dryRun{&saver{tuning: &c.tuning, minimal: true}}, from: from}
	err := catching(c.path, func() error {
		ep, _ := c.shared.position()
		local, err := localStateAt(c.store, ep, ep.Start)
		if err == nil {
			_, err = local.machine.Save(list)
		}
		return err
	})
	slices.SortFunc(list.blocks, func(a, b remote.Block) int { return cmp.Compare(a.Offset, b.Offset) })
	blocks := slices.Compact(list.blocks)
	if c.closing.Err() == nil {
		return blocks, err
	}
	// Close moves only the last blocks. The next connection that stays open moves the rest.
	first := len(blocks)
	for left := c.tuning.lastMove; first > 0 && left > 0; first-- {
		left -= blocks[first-1].Size
	}
	return blocks[first:], err
}

// A blockList is a [dryRun] that collects the old blocks from an offset on.
type blockList struct {
	dryRun
	from   int64
	blocks []remote.Block
}

func (l *blockList) Keep(b remote.Block) (remote.Block, error) {
	if b.Offset >= l.from {
		l.blocks = append(l.blocks, b)
	}
	return b, nil
}

// allocateRoomFor allocates free space for the blocks, and returns it. It returns nil if another connection has an
// allocation. It needs the write lock.
func (c *client) allocateRoomFor(blocks []remote.Block) space {
	if len(blocks) == 0 || c.allocated() != nil {
		return nil
	}
	free := c.newSaver().free
	room := spaceFor(blocks, free)
	// On a full disk, the workers depend on the reserve, so it must lie outside the allocation.
	reserve := min(c.local.need(&c.tuning, remote.Added).extent, free.largest())
	if free.without(room).largest() < reserve {
		offset, _ := free.take(reserve, math.MaxInt64)
		room = spaceFor(blocks, free.without(space{{0, offset}}))
	}
	if len(room) > 0 {
		allocation := &c.shared.allocation
		allocation.offset.Store(room[0].Offset)
		allocation.size.Store(room.end() - room[0].Offset)
		allocation.session.Store(c.session) // last, because the process may die
	}
	return room
}

// spaceFor returns as much of the beginning of the free space as the blocks may need.
func spaceFor(blocks []remote.Block, free space) (room space) {
	var wanted, longest int64
	for _, b := range blocks {
		wanted += b.Size
		longest = max(longest, b.Size)
	}
	for _, e := range free {
		if e.Size >= wanted {
			return append(room, extent{e.Offset, wanted})
		}
		room = append(room, e)
		wanted -= max(e.Size-longest, 0) // the end of an extent may be too short for the next block
	}
	return room
}

// copyBlocks copies the blocks into the allocated room, and returns the offsets of the copies, which are on the disk.
// It skips a block if that is damaged, or if there is no room before it. It takes its locks itself.
func (c *client) copyBlocks(ctx context.Context, blocks []remote.Block, room space) (map[remote.Block]int64, error) {
	copies := map[remote.Block]int64{}
	var data []byte
	unsynced := int64(0)
	advance := c.headerAdvancer(ctx)
	for _, b := range blocks {
		if ctx.Err() != nil {
			break
		}
		offset, found := room.take(b.Size, b.Offset)
		if !found {
			continue
		}
		data = slices.Grow(data[:0], int(b.Size))[:b.Size]
		_, err := c.store.readBlockInto(data, b)
		if errors.Is(err, broker.ErrDamaged) { // or it was dropped meanwhile, and its space is used again
			continue
		}
		if err == nil { // with mu, because a connection that ends loses its allocation
			err = c.attempt(func() error { return c.store.write(data, offset) })
		}
		copies[b] = offset
		unsynced += b.Size
		if err == nil && unsynced > c.tuning.retired { // in parts, because the syncs of the senders wait for the copies
			unsynced = 0
			err = c.sync()
		}
		if err == nil {
			err = advance()
		}
		if err != nil {
			return nil, err
		}
	}
	if unsynced == 0 {
		return copies, nil
	}
	return copies, c.sync() // so a recovery need not check the copies
}
