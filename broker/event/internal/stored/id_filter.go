package stored

// The filter of an [IDRun] is a Bloom filter that is split into cache lines. An id sets one bit in each word of one
// line. With 20 bits for each id, about one search in 4,000 reads a block of the run in vain.
const (
	lineBytes  = 64
	lineWords  = lineBytes / numberBytes
	idsPerLine = 25
)

// NewFilter returns the filter of these ids.
func NewFilter(ids []ID) []byte {
	filter := make([]byte, (len(ids)/idsPerLine+1)*lineBytes)
	for i := range ids {
		hash := ids[i].Hash
		line := filter[hash.line(len(filter)):][:lineBytes]
		for word := range lineWords {
			n := hash.bit(word)
			line[word*numberBytes+n/8] |= 1 << (n % 8)
		}
	}
	return filter
}

// FilterMayHave reports false only if the filter lacks the id. It has no branch that depends on the filter, so the
// processor can load the next filter meanwhile.
func FilterMayHave(filter string, hash IDHash) bool {
	line := filter[hash.line(len(filter)):][:lineBytes]
	all := int64(1)
	for word := range lineWords {
		all &= decodeNumber(line[word*numberBytes:]) >> hash.bit(word)
	}
	return all != 0
}

// line returns where the hash's line begins. It avoids the highest bits, because the ids of a node share them.
func (h IDHash) line(filterBytes int) int {
	return int(uint64(uint32(h.High))*uint64(filterBytes/lineBytes)>>32) * lineBytes
}

// bit returns which bit of this word of its line the hash sets.
func (h IDHash) bit(word int) int { return int(h.Low>>(6*word)) & 63 }
