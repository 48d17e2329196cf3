package engine

import "math/bits"

// An indexSet is an ordered set of small numbers that are not negative. The zero value is empty. Each method takes one
// step for each factor of 64 in the largest number, so finding a member costs nothing for those that are absent.
type indexSet struct {
	words []uint64
	used  *indexSet // has n if words[n+1] is not 0; nil if no such word was ever used
}

func (s *indexSet) add(i int) {
	word := i / 64
	if missing := word + 1 - len(s.words); missing > 0 {
		s.words = append(s.words, make([]uint64, missing)...)
	}
	if word > 0 && s.words[word] == 0 {
		if s.used == nil {
			s.used = &indexSet{}
		}
		s.used.add(word - 1)
	}
	s.words[word] |= 1 << (i % 64)
}

func (s *indexSet) remove(i int) {
	word := i / 64
	if word >= len(s.words) || s.words[word] == 0 {
		return
	}
	s.words[word] &^= 1 << (i % 64)
	if word > 0 && s.words[word] == 0 {
		s.used.remove(word - 1)
	}
}

// next returns the smallest member that is at least from.
func (s *indexSet) next(from int) (member int, found bool) {
	word := from / 64
	if word >= len(s.words) {
		return 0, false
	}
	if rest := s.words[word] >> (from % 64); rest != 0 {
		return from + bits.TrailingZeros64(rest), true
	}
	if s.used == nil {
		return 0, false
	}
	if word, found = s.used.next(word); !found {
		return 0, false
	}
	return (word+1)*64 + bits.TrailingZeros64(s.words[word+1]), true
}
