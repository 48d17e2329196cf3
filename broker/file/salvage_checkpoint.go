package file

import (
	"bytes"
	"cmp"
	"errors"
	"hash/crc32"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

type foundCheckpoint struct {
	epoch epoch
	saved checkpoint
	level codec.Level
}

// copySaved returns a checkpoint that a local state may change.
func (c *foundCheckpoint) copySaved() checkpoint {
	saved := c.saved
	saved.Sessions = maps.Clone(saved.Sessions)
	return saved
}

// restoreCheckpoint is tryCheckpoint for a checkpoint that must be there, and so it records the faults.
func (s *salvage) restoreCheckpoint(ep epoch) (*foundCheckpoint, error) {
	found, remedy, err := s.tryCheckpoint(ep)
	if found == nil || remedy != "" {
		s.fault("the checkpoint at byte %d is damaged or missing%s", ep.Checkpoint.Offset, remedy)
	}
	return found, err
}

// tryCheckpoint reads a checkpoint or its second copy, or corrects a flipped bit in it. remedy ends a sentence that
// says which, and is empty for an intact checkpoint. The result is nil if the checkpoint is lost.
func (s *salvage) tryCheckpoint(ep epoch) (found *foundCheckpoint, remedy string, err error) {
	b := ep.Checkpoint
	data, err := s.readUpToEnd(b.Offset, b.Size)
	if err == nil && !isIntact(b, data) {
		var secondCopy []byte
		if secondCopy, err = s.readUpToEnd(secondCopyOf(ep).Offset, b.Size); isIntact(b, secondCopy) {
			data = secondCopy
			remedy = ", but its copy is intact"
		} else if correctBlock(b, data) {
			remedy = ", but only one bit has flipped"
		}
	}
	if err != nil || !isIntact(b, data) {
		return nil, "", err
	}
	saved, level, err := s.store.decodeCheckpoint(data, ep)
	if errors.Is(err, broker.ErrDamaged) {
		return nil, "", nil
	}
	return &foundCheckpoint{ep, saved, level}, remedy, err
}

// readUpToEnd allocates no more than the file has, because a search may find any size.
func (s *salvage) readUpToEnd(offset, size int64) ([]byte, error) {
	return s.store.read(make([]byte, max(min(size, s.size-offset), 0)), offset)
}

// correctBlock corrects one flipped bit, and reports whether the data then has the block's checksum.
func correctBlock(b remote.Block, data []byte) bool {
	return int64(len(data)) == b.Size && flipBack(data, uint32(sumOf(uint32(b.Sum>>32), data)^b.Sum))
}

// flipBack corrects one flipped bit of the data, and reports whether such a bit explains the difference between the
// right and the actual CRC. Other damage looks like one bit with the chance of 8 × len(data) / 2³².
func flipBack(data []byte, difference uint32) bool {
	effect := uint32(1)
	for bit := 8*len(data) - 1; bit >= 0; bit-- {
		effect = effect>>1 ^ effect&1*crc32.Castagnoli
		if effect == difference {
			data[bit/8] ^= 1 << (bit % 8)
			return true
		}
	}
	return false
}

// searchCheckpoint returns the last checkpoint that any link in the file names, and that can be read.
func (s *salvage) searchCheckpoint() (*foundCheckpoint, error) {
	epochs, err := s.searchLinks()
	if err != nil {
		return nil, err
	}
	slices.SortFunc(epochs, func(a, b epoch) int { return cmp.Compare(b.Start, a.Start) })
	for _, ep := range slices.Compact(epochs) {
		if found, _, err := s.tryCheckpoint(ep); found != nil || err != nil {
			return found, err
		}
	}
	if _, err := s.store.readHeaders(); errors.As(err, new(foreignError)) {
		return nil, err
	}
	return nil, hopelessError(s.store.path)
}

// searchLinks reads the whole file, and returns the epochs of everything that looks like a link.
func (s *salvage) searchLinks() (epochs []epoch, err error) {
	const step = 1 << 20
	length := le.AppendUint32(nil, linkSize-frameHead)
	buffer := make([]byte, step+linkSize-1)
	for offset := int64(0); offset < s.size; offset += step {
		data, err := s.store.read(buffer, offset)
		if err != nil {
			return nil, err
		}
		for at := bytes.Index(data, length); at >= 0 && at+linkSize <= len(data); at = bytes.Index(data, length) {
			body := data[at+frameHead : at+linkSize]
			if ep, err := readLink(body); err == nil && kind(body[0]) == linkFrame && ep.isPlausible() {
				epochs = append(epochs, ep)
			}
			data = data[at+1:]
		}
	}
	return epochs, nil
}

func (ep *epoch) isPlausible() bool {
	const most = 1 << 50
	isInRange := func(n int64) bool { return 0 < n && n < most }
	return isInRange(ep.Checkpoint.Offset) && isInRange(ep.Checkpoint.Size) && isInRange(ep.Room) && ep.Start > 0
}
