// Package offsetlog has a log that grows at its end and is trimmed at its front.
// Trimming does not change the offsets of the other entries.
package offsetlog

// A Log holds the entries from offset Base up to, but not including, Next. The
// zero Log is empty and begins at offset 0. It is not safe for concurrent use.
type Log[T any] struct {
	// The entry at offset o is ring[o & (len(ring)-1)]. The length is 0 or a
	// power of two.
	ring []T
	base int64
	next int64
}

// firstSize is the initial length of the ring. 8 entries fill whole cache lines if
// the size of an entry is a multiple of 8 bytes.
const firstSize = 8

// keptSize is the length below which the ring does not shrink.
const keptSize = 1024

// Base returns the offset of the earliest entry, or Next if the log is empty.
func (l *Log[T]) Base() int64 { return l.base }

// Next returns the offset of the next entry.
func (l *Log[T]) Next() int64 { return l.next }

// Len returns the number of entries.
func (l *Log[T]) Len() int { return int(l.next - l.base) }

// Has reports whether the log has an entry at offset.
func (l *Log[T]) Has(offset int64) bool { return l.base <= offset && offset < l.next }

// StartAt sets the offset at which an empty log begins.
func (l *Log[T]) StartAt(offset int64) {
	l.base = offset
	l.next = offset
}

// Append adds an entry at the end and returns its offset. It takes amortized
// constant time.
func (l *Log[T]) Append(entry T) int64 {
	if l.Len() == len(l.ring) {
		l.resize(max(firstSize, 2*len(l.ring)))
	}
	offset := l.next
	*l.slot(offset) = entry
	l.next++
	return offset
}

// Prepend adds an entry before the earliest one, which undoes a TrimFront.
func (l *Log[T]) Prepend(entry T) {
	if l.Len() == len(l.ring) {
		l.resize(max(firstSize, 2*len(l.ring)))
	}
	l.base--
	*l.slot(l.base) = entry
}

// At returns the entry at offset. The pointer is valid until the next Append,
// TrimFront or Shrink. At panics if the log has no such entry.
func (l *Log[T]) At(offset int64) *T {
	if !l.Has(offset) {
		panic("offsetlog: offset is not kept")
	}
	return l.slot(offset)
}

// TrimFront removes the earliest entry. It panics if the log is empty.
func (l *Log[T]) TrimFront() {
	var zero T
	*l.At(l.base) = zero // releases what the entry points to
	l.base++
}

// Shrink frees half of a large ring if most of it is unused. Call it after each TrimFront; it then takes
// amortized constant time. It is a method of its own, so that both are inlined.
func (l *Log[T]) Shrink() {
	if len(l.ring) > keptSize {
		l.shrink()
	}
}

//go:noinline
func (l *Log[T]) shrink() {
	if l.Len() <= len(l.ring)/8 {
		l.resize(len(l.ring) / 2)
	}
}

func (l *Log[T]) slot(offset int64) *T { return &l.ring[offset&int64(len(l.ring)-1)] }

func (l *Log[T]) resize(size int) {
	ring := make([]T, size)
	for o := l.base; o < l.next; o++ {
		ring[o&int64(size-1)] = *l.slot(o)
	}
	l.ring = ring
}
