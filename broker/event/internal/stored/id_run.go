package stored

import (
	"encoding/binary"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A file has its ids in sorted runs, and these in a tree. New ids get into the root. A node that has too many hands
// them down to its children, by the next bits of their hashes. So a checkpoint rewrites few ids, and a search needs
// only the runs on one path, of which the deeper ones are older.
const (
	RootNode     = 1 // the children of node n have the numbers from n << nodeBits on
	MaxNodeDepth = 20
	nodeBits     = 3
)

// Node returns the node of the hash at this depth.
func (h IDHash) Node(depth int) int64 {
	return int64(RootNode<<(nodeBits*depth) | h.High>>(64-nodeBits*depth))
}

// NodeDepth returns the depth of a node; the root has depth 0.
func NodeDepth(node int64) (depth int) {
	for ; node > RootNode; node >>= nodeBits {
		depth++
	}
	return depth
}

// DepthFor returns the first depth whose nodes would have at most perNode of these ids on average.
func DepthFor(ids, perNode int) (depth int) {
	for ; ids > perNode; ids >>= nodeBits {
		depth++
	}
	return depth
}

// An IDRun has ids in blocks, sorted.
type IDRun struct {
	Len    int          // number of ids
	Blocks []byte       // its [IDBlock] values as five numbers of 64 bits each; a list would make opening a file slow
	Filter remote.Block // tells of almost every other id that the run lacks it
	Newest int64        // the last period of the ids that it has or hides; 0 if all their windows were over

	// ThinnedAt is 0 unless a rewrite has removed the forgotten ids. It is then 1 plus the number of records that the
	// topic kept. Another rewrite waits until that number has fallen, because some forgotten ids must stay.
	ThinnedAt int64 `level:"8"`
}

// An IDBlock is a block of an [IDRun]. It has only items of [IDItemBytes]: the two halves of the hash, the offset and
// the number with 64 bits each, a byte for the partition, and a byte with the flags. See also hintShift.
type IDBlock struct {
	remote.Block
	First IDHash // of its first item
}

const (
	// IDItemBytes is the size of an [ID] in a block.
	IDItemBytes  = 4*numberBytes + 2
	idBlockBytes = 5 * numberBytes
	hashBytes    = 2 * numberBytes
)

// Len returns the number of the block's ids.
func (b IDBlock) Len() int { return int(b.Size / IDItemBytes) }

// AddBlock appends a block to the run.
func (r *IDRun) AddBlock(b IDBlock) {
	r.Len += b.Len()
	for _, n := range [...]uint64{uint64(b.Offset), uint64(b.Size), b.Sum, b.First.High, b.First.Low} {
		r.Blocks = binary.LittleEndian.AppendUint64(r.Blocks, n)
	}
}

func (r *IDRun) block(i int) IDBlock {
	number := func(k int) uint64 { return binary.LittleEndian.Uint64(r.Blocks[i*idBlockBytes+k*numberBytes:]) }
	b := remote.Block{Offset: int64(number(0)), Size: int64(number(1)), Sum: number(2)}
	return IDBlock{b, IDHash{number(3), number(4)}}
}

// AllBlocks yields the blocks of the ids in their order.
func (r *IDRun) AllBlocks(yield func(IDBlock) bool) {
	for i := range len(r.Blocks) / idBlockBytes {
		if !yield(r.block(i)) {
			return
		}
	}
}

// BlockBytes returns the size of the blocks of all runs.
func (ids *IDs) BlockBytes() (size int64) {
	for _, runs := range ids.Runs {
		for i := range runs {
			size += runs[i].Filter.Size + int64(runs[i].Len*IDItemBytes)
		}
	}
	return size
}

// FindInRuns returns the newest place of the id in the runs. It fails like [block.Must].
func (ids *IDs) FindInRuns(from remote.BlockReader, hash IDHash) (IDPlace, bool) {
	cache, blocks := readCacheOf(from)
	key := readKey{kind: idRead, a: hash.High, b: hash.Low}
	place, found := cache.find(key)
	if !found && !cache.hasSearched() {
		place, found = ids.find(blocks, hash)
		cache.addSearch(cachedRead{readKey: key, text: place}, found)
	}
	if !found {
		return IDPlace{}, false
	}
	return decodePlace(place), true
}

// find returns the place as in an item.
func (ids *IDs) find(from remote.BlockReader, hash IDHash) (place string, found bool) {
	for depth := range ids.Depth + 1 {
		runs := ids.Runs[hash.Node(depth)]
		for i := len(runs) - 1; i >= 0; i-- {
			if !FilterMayHave(mustHaveIDs(remote.Hold(from, runs[i].Filter)), hash) {
				continue
			}
			if place, found := runs[i].find(from, hash); found {
				return place, true
			}
		}
	}
	return "", false
}

// MayHave reports false only if the run lacks the id. It reads only the filter, and does not fail.
func (r *IDRun) MayHave(from remote.BlockReader, hash IDHash) bool {
	filter, err := remote.Hold(from, r.Filter)
	return err != nil || FilterMayHave(filter, hash)
}

func (r *IDRun) find(from remote.BlockReader, hash IDHash) (place string, found bool) {
	after := sort.Search(len(r.Blocks)/idBlockBytes, func(i int) bool { return r.block(i).First.Compare(hash) > 0 })
	if after == 0 {
		return "", false
	}
	b := r.block(after - 1)
	content := mustHaveIDs(from.Get(b.Block))
	i, found := sort.Find(b.Len(), func(i int) int { return hash.Compare(decodeHash(content[i*IDItemBytes:])) })
	if !found {
		return "", false
	}
	return content[i*IDItemBytes:][hashBytes:IDItemBytes], true
}

func mustHaveIDs(content string, err error) string {
	if err != nil {
		err = remote.WithContent(err, "the ids of records")
	}
	return block.Must(content, err)
}

// AppendIDs appends the ids of the block. It fails like [block.Must].
func (b IDBlock) AppendIDs(dst []ID, from remote.BlockReader) []ID {
	for content := mustHaveIDs(from.Get(b.Block)); content != ""; content = content[IDItemBytes:] {
		dst = append(dst, decodeID(content))
	}
	return dst
}

// hintShift puts [IDPlace.Key] into the highest bits of the number, because items have one size at all levels.
const hintShift = 48

// AppendItem appends the id as an item of an [IDBlock].
func (id *ID) AppendItem(dst []byte) []byte {
	p := &id.Place
	dst = binary.LittleEndian.AppendUint64(dst, id.Hash.High)
	dst = binary.LittleEndian.AppendUint64(dst, id.Hash.Low)
	dst = appendNumber(dst, p.Offset)
	number := p.Number
	hasHint := p.Key != 0 && number>>hintShift == 0 && p.Key>>16 == 0
	if hasHint {
		number |= int64(p.Key) << hintShift
	}
	dst = appendNumber(dst, number)
	flags := bit(p.Delayed) | bit(p.Relative)<<1 | bit(p.WasDelayed)<<2 | bit(p.Gone)<<3
	flags |= bit(p.Cancelled)<<4 | bit(p.Hides)<<5 | bit(hasHint)<<6
	return append(dst, byte(p.Partition), flags)
}

func bit(isSet bool) byte {
	if isSet {
		return 1
	}
	return 0
}

func decodeID(item string) ID { return ID{decodeHash(item), decodePlace(item[hashBytes:])} }

func decodeHash(item string) IDHash {
	return IDHash{uint64(decodeNumber(item)), uint64(decodeNumber(item[numberBytes:]))}
}

// decodePlace takes an item without its hash.
func decodePlace(rest string) IDPlace {
	flags := rest[2*numberBytes+1]
	p := IDPlace{
		Offset:     decodeNumber(rest),
		Number:     decodeNumber(rest[numberBytes:]),
		Partition:  int32(rest[2*numberBytes]),
		Delayed:    flags&1 != 0,
		Relative:   flags&2 != 0,
		WasDelayed: flags&4 != 0,
		Gone:       flags&8 != 0,
		Cancelled:  flags&16 != 0,
		Hides:      flags&32 != 0,
	}
	if flags&64 != 0 {
		p.Key = KeyHint(uint64(p.Number) >> hintShift)
		p.Number &= 1<<hintShift - 1
	}
	return p
}
