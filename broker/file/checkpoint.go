package file

import (
	"bytes"
	"errors"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A checkpoint is the whole state at one position. It is stored as one byte for its level, and its fields.
type checkpoint struct {
	Start    int64 // equals the Start of its epoch
	Settings settings
	Sessions map[remote.Session]bool // the sessions that have made a change, and have not ended
	Used     space                   // the space that the blocks of the state occupy
	Retired  []retired
	Added    []remote.Block // the blocks that were written with this checkpoint
	State    []byte         // the saved state machine

	Time        int64 `level:"5"` // of the last call, in milliseconds since 1970; 0 if that is unknown
	HighestTime int64 `level:"5"` // of any call; it is above Time after the clock was set back
}

// A retired space belongs to earlier checkpoints. It is free when the header has reached the position Since;
// until then, a loss of power may lead back to them.
type retired struct {
	Since int64
	Space space
}

func (s *store) readCheckpoint(ep epoch) (saved checkpoint, level codec.Level, err error) {
	data, err := s.readBlock(ep.Checkpoint)
	if err != nil {
		return saved, 0, remote.WithContent(err, "the checkpoint")
	}
	return s.decodeCheckpoint(data, ep)
}

func (s *store) decodeCheckpoint(data []byte, ep epoch) (saved checkpoint, level codec.Level, err error) {
	if len(data) > 0 {
		level = codec.Level(data[0])
	}
	if level > codec.Latest {
		return saved, 0, newerError(s.path, "level", int(level), int(codec.Latest))
	}
	if level < codec.Files || level.Decode(data[1:], &saved) != nil || saved.Start != ep.Start {
		return saved, 0, damagedError(s.path, "the checkpoint at byte %d is malformed", ep.Checkpoint.Offset)
	}
	return saved, level, nil
}

// A saver writes a checkpoint and its blocks into free space. It is a [remote.BlockWriter].
type saver struct {
	store  *store
	tuning *tuning
	free   space
	kept   []retired        // the retired spaces of the old checkpoint that are not free
	size   int64            // the size of the file
	onGrow func(size int64) // gets each new size of the file; may be nil

	copyFrom      *store // has the old blocks if the saver writes a new file, otherwise nil
	minimal       bool   // write nothing that can wait, because the disk is full
	keepFree      int64  // bytes that must stay free for the next checkpoint
	leastRoom     int64  // for the journal; a full disk may give it less
	secondCopyEnd int64  // blocks before this offset should make room for the second copy
	grown         extent // unused space that evict has added to the file

	copies map[remote.Block]int64 // an old block => the offset of its copy, which is on the disk and is not in free

	used  []extent
	added []remote.Block
}

// grow makes the free extent at the end of the file this large.
func (s *saver) grow(size int64) error {
	wanted := max(s.size, s.secondCopyEnd) + size - s.free.tail(s.size)
	end, err := s.store.fill(s.size, (wanted+s.tuning.step-1)/s.tuning.step*s.tuning.step)
	s.free = newSpace(append(s.free, extent{s.size, end - s.size})).without(space{{0, s.secondCopyEnd}})
	s.size = end
	if s.onGrow != nil {
		s.onGrow(end)
	}
	if end >= wanted && errors.Is(err, broker.ErrDiskFull) {
		return nil
	}
	return err
}

func (s *saver) allocate(size int64) (int64, error) {
	offset, found := s.free.take(size, math.MaxInt64)
	if found {
		return offset, nil
	}
	if err := s.grow(size); err != nil {
		return 0, err
	}
	offset, _ = s.free.take(size, math.MaxInt64)
	return offset, nil
}

func (s *saver) Put(data []byte) (remote.Block, error) {
	offset, err := s.allocate(int64(len(data)))
	if err != nil {
		return remote.Block{}, err
	}
	b, err := s.store.writeBlock(data, offset)
	s.used = append(s.used, extent{b.Offset, b.Size})
	s.added = append(s.added, b)
	return b, err
}

func (s *saver) Keep(b remote.Block) (remote.Block, error) {
	if s.copyFrom != nil {
		data, err := s.copyFrom.readBlock(b)
		if err != nil {
			return b, err
		}
		return s.Put(data)
	}
	var err error
	if b.Offset < s.secondCopyEnd {
		b, err = s.evict(b)
	} else if offset, isCopied := s.copies[b]; isCopied {
		b.Offset = offset
	}
	s.used = append(s.used, extent{b.Offset, b.Size})
	return b, err
}

func (s *saver) Sizes() (complete, small int64) {
	if s.minimal {
		return s.tuning.block, 0
	}
	return s.tuning.block, max(s.tuning.block/16, 128)
}

// save writes the local state, and returns the new epoch. No link or header names it yet.
func (s *saver) save(local *localState) (next epoch, err error) {
	saved := checkpoint{
		Start:       local.epoch.Start + local.epoch.Room,
		Settings:    local.saved.Settings,
		Sessions:    local.saved.Sessions,
		Time:        local.saved.Time,
		HighestTime: local.saved.HighestTime,
	}
	save := local.machine.Save
	if s.copyFrom != nil {
		save = local.machine.SaveCopy
	}
	if saved.State, err = save(s); err != nil {
		return next, err
	}
	saved.Used = newSpace(s.used)
	if s.copyFrom == nil {
		if s.leastRoom, err = s.affordableRoom(local); err != nil {
			return next, err
		}
		dropped := newSpace(append(local.saved.Used.without(saved.Used), local.epoch.extent()))
		saved.Added = s.added
		saved.Retired = append(slices.Clip(s.kept), retired{saved.Start, dropped})
	}
	data := bytes.NewBuffer([]byte{byte(codec.Latest)})
	data.Grow(len(saved.State) + len(saved.State)/8)
	if err := codec.Latest.Write(data, &saved); err != nil {
		return next, err
	}
	return s.writeCheckpoint(data.Bytes(), saved.Start)
}

// affordableRoom returns [tuning.roomForNames], or the present room if the disk lacks the space for that. The reserve
// counts only on the present room. A larger one needs space three times: for itself, and twice in the reserve.
func (s *saver) affordableRoom(local *localState) (int64, error) {
	wanted := s.tuning.roomForNames(local.machine.CountNames())
	present := local.reservedRoom(s.tuning)
	if wanted <= present || s.minimal {
		return min(wanted, present), nil
	}
	size := local.need(s.tuning, remote.Added).usable + 3*wanted - 2*present
	if s.free.largest() >= size {
		return wanted, nil
	}
	err := s.grow(size)
	if errors.Is(err, broker.ErrDiskFull) {
		return present, nil
	}
	return wanted, err
}

// writeCheckpoint writes a checkpoint with an empty journal. On a full disk, the journal gets less room.
func (s *saver) writeCheckpoint(data []byte, start int64) (next epoch, err error) {
	size := int64(len(data))
	next = epoch{Start: start, Room: max(s.tuning.roomFor(size), s.leastRoom)}
	offset, err := s.allocate(size + next.Room + s.keepFree)
	if left := s.free.largest() - size; errors.Is(err, broker.ErrDiskFull) && s.minimal && left >= linkSize+frameHead {
		next.Room = min(max(left-s.keepFree, linkSize+frameHead), next.Room)
		offset, err = s.allocate(size + next.Room)
	}
	if err != nil {
		return next, err
	}
	if next.Checkpoint, err = s.store.writeBlock(data, offset); err != nil {
		return next, err
	}
	// The label comes first, because in a very short journal the end marker overlaps it.
	if err := s.store.write(labelOf(next), next.extent().end()-linkSize); err != nil {
		return next, err
	}
	j := newJournal(s.store, next)
	return next, j.writeEndMarker()
}
