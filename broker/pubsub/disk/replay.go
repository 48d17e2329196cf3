package disk

import (
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// replay reads the log of a file, and returns it with its state. isTorn reports whether it ends without an end marker.
// It does not change the file.
func replay(device wal.Device, size int64, h header) (l *log, s *state, isTorn bool, err error) {
	if h.First.Offset > size && h.Length > 0 {
		return nil, nil, false, fmt.Errorf("it was cut off: it has %d bytes, and its log begins later", size)
	}
	l = &log{device: device, size: size, first: h.First, needsSeed: true}
	l.enter(h.First.Offset, h.First)
	s = newState()
	r := frameReader{file: device, size: size}
	var before uint32 // the checksum before the last frame
	for {
		at := l.run().end
		frame, err := r.read(at)
		if err != nil {
			return nil, nil, false, err
		}
		body, isIntact := wal.ReadFrame(frame, l.sum)
		if len(body) == 0 {
			l.dropLastJump(h, before)
			return l, s, !isIntact, l.checkEnd(h, frame)
		}
		var next jump
		if kind(body[0]) != jumpFrame {
			err = s.replay(body)
		} else if next, err = decodeJump(body); err == nil && next.Offset > size {
			return l, s, true, l.checkEnd(h, nil) // the disk has the jump, but not the growth before it
		}
		if err == nil && l.length > size { // jumps lead in a circle
			err = errMisplaced
		}
		if err != nil {
			return nil, nil, false, fmt.Errorf("the change at byte %d: %w", at, err)
		}
		before = l.sum
		l.skip(frame)
		if kind(body[0]) == jumpFrame {
			l.enter(next.Offset, next)
		}
	}
}

// dropLastJump makes the log end before a jump that no frame follows, unless the header names it. An interrupted
// compaction leaves such a jump, and on a full disk the next one needs the space that it skips.
func (l *log) dropLastJump(h header, before uint32) {
	if len(l.runs) == 1 || l.run().start != l.run().end || l.length-jumpSize < h.Length {
		return
	}
	l.runs = l.runs[:len(l.runs)-1]
	l.run().end -= jumpSize
	l.length -= jumpSize
	l.sum = before
	l.measure()
}

func (s *state) replay(body []byte) error {
	c, err := decodeChange(body)
	if err != nil {
		return err
	}
	if !s.allows(&c) {
		return errMisplaced
	}
	s.apply(&c)
	return nil
}

// checkEnd fails if the log ends before the point up to which the disk had it. frame is what is there instead.
func (l *log) checkEnd(h header, frame []byte) error {
	switch {
	case l.length >= h.Length:
		return nil
	case frame == nil:
		return fmt.Errorf("it was cut off, or the length of the change at byte %d is wrong", l.run().end)
	}
	return fmt.Errorf("wrong checksum of the change at byte %d", l.run().end)
}

// A frameReader reads ahead, because most frames follow each other.
type frameReader struct {
	file   io.ReaderAt
	size   int64
	start  int64 // offset of window
	window []byte
}

// read returns the frame at the offset without checking it, or nil if the file ends before the frame does. The result
// is valid until the next call.
func (r *frameReader) read(offset int64) ([]byte, error) {
	head, err := r.bytes(offset, wal.FrameHead)
	if head == nil {
		return nil, err
	}
	size, _ := wal.ReadHead(head)
	return r.bytes(offset, size)
}

func (r *frameReader) bytes(offset, count int64) (_ []byte, err error) {
	if count > r.size-offset {
		return nil, nil
	}
	if offset < r.start || offset+count > r.start+int64(len(r.window)) {
		if int64(cap(r.window)) < count {
			r.window = make([]byte, max(count, chunkSize))
		}
		r.start = offset
		if r.window, err = readAt(r.file, r.window[:max(count, chunkSize)], offset); int64(len(r.window)) < count {
			return nil, err
		}
	}
	return r.window[offset-r.start:][:count], nil
}
