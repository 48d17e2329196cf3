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
			at, mask := hash.bit(word)
			line[at] |= mask
		}
	}
	return filter
}

func filterMayHave(filter string, hash IDHash) bool {
	line := filter[hash.line(len(filter)):][:lineBytes]
	for word := range lineWords {
		if at, mask := hash.bit(word); line[at]&mask == 0 {
			return false
		}
	}
	return true
}

// line returns where the hash's line begins. It avoids the highest bits, because the ids of a node share them.
func (h IDHash) line(filterBytes int) int {
	return int(uint64(uint32(h.High))*uint64(filterBytes/lineBytes)>>32) * lineBytes
}

// bit returns the byte of the line and the bit in it that the hash has in this word.
func (h IDHash) bit(word int) (at int, mask byte) {
	n := int(h.Low>>(6*word)) & 63
	return word*numberBytes + n/8, 1 << (n % 8)
}
