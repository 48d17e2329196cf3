package file

import (
	"errors"
	"math"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// Only a checkpoint says which blocks are in use, so a salvage cannot do without one. The file therefore has a second
// copy of the checkpoint that the header names, after a label. It follows the header directly, so it survives if the
// file's end is cut off. Only a salvage needs it. Its space counts as free: new blocks merely avoid it, and a full disk
// may overwrite it.

// secondCopyEnd returns where the space for the second copy of a checkpoint with this size ends. That space leaves room
// to grow, and has whole pages.
func secondCopyEnd(checkpointSize int64) int64 {
	return headerAreaSize + max(int64(1)<<bits.Len64(uint64(2*checkpointSize)), pageSize)
}

// labelOf returns a link to the epoch that follows no frame. With it, a search finds the checkpoint.
func labelOf(ep epoch) []byte {
	frame := appendLink(make([]byte, frameHead), ep, codec.Files)
	wal.Seal(frame, 0)
	return frame
}

// hasSecondCopy reports whether the file has the label of a second copy, and so belongs to an event broker.
func (s *store) hasSecondCopy() bool {
	label, _ := s.read(make([]byte, linkSize), headerAreaSize)
	return len(label) == linkSize && le.Uint32(label[4:]) == wal.FrameSum(0, label)
}

// secondCopyOf returns where the second copy of the epoch's checkpoint would be. The checksum shows whether it is
// there.
func secondCopyOf(ep epoch) remote.Block {
	b := ep.Checkpoint
	b.Offset = headerAreaSize + linkSize
	return b
}

func secondCopyFits(ep epoch, free space) bool {
	return len(space{{headerAreaSize, linkSize + ep.Checkpoint.Size}}.without(free)) == 0
}

// writeSecondCopy does nothing unless the second copy fits into the free space, and the checkpoint is intact.
func (s *store) writeSecondCopy(ep epoch, free space) error {
	if !secondCopyFits(ep, free) {
		return nil
	}
	data, err := s.readBlock(ep.Checkpoint)
	if errors.Is(err, broker.ErrDamaged) {
		return nil
	} else if err != nil {
		return err
	}
	return s.write(append(labelOf(ep), data...), headerAreaSize)
}

// updateSecondCopy copies the checkpoint of the epoch that the header has reached. It needs mu and the write lock.
func (c *client) updateSecondCopy(ep epoch) error {
	if _, err := c.store.readBlock(secondCopyOf(ep)); err == nil {
		return nil
	}
	if err := c.catchUpLocked(); err != nil {
		return err
	}
	if err := c.store.writeSecondCopy(ep, c.newMinimalSaver().free); !errors.Is(err, broker.ErrDiskFull) {
		return err
	}
	return nil
}

// makeRoomForSecondCopy writes another checkpoint if the last one has outgrown the space of the second copy. locked
// runs a step with mu and the write lock.
func (c *client) makeRoomForSecondCopy(locked func(step func() error) error) error {
	lacksRoom := false
	err := locked(func() error {
		lacksRoom = !secondCopyFits(c.local.epoch, c.newMinimalSaver().free) && !c.isPinned()
		if !lacksRoom {
			return nil
		}
		return c.checkpoint(c.newSaver(), false)
	})
	switch {
	case errors.Is(err, broker.ErrDiskFull): // the file must still shrink
		return nil
	case err != nil || !lacksRoom:
		return err
	}
	return c.advanceHeader(locked)
}

// evict moves a block out of the space of the second copy, even if the block is damaged. The file grows for it, so that
// the reserve stays whole. On a full disk, the block stays where it is.
func (s *saver) evict(b remote.Block) (remote.Block, error) {
	if s.grown.Size < b.Size {
		from := max(s.size, s.secondCopyEnd)
		if err := s.grow(s.free.tail(s.size) + b.Size); errors.Is(err, broker.ErrDiskFull) {
			return b, nil
		} else if err != nil {
			return b, err
		}
		s.grown = extent{from, s.size - from}
		s.free = s.free.without(space{s.grown})
	}
	data, err := s.store.read(make([]byte, b.Size), b.Offset)
	if err != nil {
		return b, err
	}
	b.Offset = s.grown.Offset
	s.grown = extent{b.Offset + b.Size, s.grown.Size - b.Size}
	if isIntact(b, data) { // otherwise a recovery would take the checkpoint for incomplete
		s.added = append(s.added, b)
	}
	return b, s.store.write(data, b.Offset)
}

// A dryRun is a [remote.BlockWriter] that writes nothing, and returns blocks with long numbers. It tells how large a
// checkpoint becomes.
type dryRun struct{ *saver }

func (dryRun) Put(data []byte) (remote.Block, error) {
	return remote.Block{Offset: math.MaxInt64, Size: int64(len(data)), Sum: math.MaxInt64}, nil
}

func (dryRun) Keep(b remote.Block) (remote.Block, error) { return b, nil }
