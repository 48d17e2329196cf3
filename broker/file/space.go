package file

import (
	"cmp"
	"slices"
	"sort"
)

// An extent is a range of bytes of the file.
type extent struct{ Offset, Size int64 }

func (e extent) end() int64 { return e.Offset + e.Size }

// A space is a set of bytes of the file: extents in ascending order that do not touch each other.
type space []extent

// newSpace returns the union of the extents. It reuses their memory.
func newSpace(extents []extent) space {
	slices.SortFunc(extents, func(a, b extent) int { return cmp.Compare(a.Offset, b.Offset) })
	s := extents[:0]
	for _, e := range extents {
		if last := len(s) - 1; last >= 0 && e.Offset <= s[last].end() {
			s[last].Size = max(s[last].end(), e.end()) - s[last].Offset
		} else if e.Size > 0 {
			s = append(s, e)
		}
	}
	return s
}

// without returns the bytes of s that are not in other.
func (s space) without(other space) (rest space) {
	for _, e := range s {
		for ; len(other) > 0 && other[0].Offset < e.end(); other = other[1:] {
			cut := other[0]
			if cut.Offset > e.Offset {
				rest = append(rest, extent{e.Offset, cut.Offset - e.Offset})
			}
			from := max(cut.end(), e.Offset)
			e = extent{from, e.end() - from}
			if e.Size < 0 { // cut may reach into the next extent, too
				break
			}
		}
		if e.Size > 0 {
			rest = append(rest, e)
		}
	}
	return rest
}

func (s space) has(offset int64) bool {
	i := sort.Search(len(s), func(i int) bool { return s[i].end() > offset })
	return i < len(s) && s[i].Offset <= offset
}

func (s space) size() (bytes int64) {
	for _, e := range s {
		bytes += e.Size
	}
	return bytes
}

// end returns the offset after the last byte, or 0.
func (s space) end() int64 {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].end()
}

// largest returns the size of the largest extent.
func (s space) largest() (size int64) {
	for _, e := range s {
		size = max(size, e.Size)
	}
	return size
}

// take removes the first range of this size that begins before the limit, and returns its offset.
func (s *space) take(size, limit int64) (offset int64, found bool) {
	for i, e := range *s {
		if e.Offset >= limit {
			break
		}
		if e.Size == size {
			*s = slices.Delete(*s, i, i+1)
			return e.Offset, true
		} else if e.Size > size {
			(*s)[i] = extent{e.Offset + size, e.Size - size}
			return e.Offset, true
		}
	}
	return 0, false
}

// tail returns the size of the extent that ends at this offset, or 0.
func (s space) tail(end int64) int64 {
	if s.end() != end {
		return 0
	}
	return s[len(s)-1].Size
}
