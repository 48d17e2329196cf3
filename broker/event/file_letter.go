package event

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"iter"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// shelvedLetters are the dead letters of a group that are in the blocks of a file. All methods but
// firstOffered and after accept nil.
type shelvedLetters struct {
	lettersImage
	shelf remote.BlockReader
}

type lettersImage struct {
	Dead    []letterBlock       // older than the letters in work.dead
	Offered map[int]*blockQueue // by partition; place.offered then begins with an empty letter, which has the Attempt of the first
	Bytes   int                 // that all of them count for the budget
}

type letterBlock struct {
	remote.Block
	Count     int
	Low, High int64  // the range of its delivery numbers
	Left      int    // number of letters that are not removed
	Removed   []byte // a bit for each letter; empty if none is removed
}

// In a block, a dead letter is the 64-bit number of its delivery, one byte for its level, and a letterItem.
type letterItem struct {
	Record ConsumerRecord
	Cause  causeImage
}

const (
	deliveryBytes   = 8
	letterItemBytes = 128 // that a letter takes at most beside its texts
)

func (l *letterItem) appendItem(dst []byte, level codec.Level) []byte {
	return level.Append(append(binary.LittleEndian.AppendUint64(dst, uint64(l.Record.Delivery)), byte(level)), l)
}

func readLetter(item string) Failure {
	var l letterItem
	err := codec.Level(item[deliveryBytes]).Decode([]byte(item[deliveryBytes+1:]), &l)
	return must(l.Cause.failure(l.Record), err)
}

func letterError(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w; that part has dead letters", err)
}

// each calls do with the letters that are not removed.
func (b *letterBlock) each(from remote.BlockReader, do func(i int, item string)) {
	data, err := from.Get(b.Block)
	content := items{must(data, letterError(err)), b.Count}
	for i := range b.Count {
		if len(b.Removed) == 0 || b.Removed[i/8]&(1<<(i%8)) == 0 {
			do(i, content.at(i))
		}
	}
}

// bytes returns what the letters count beside the empty ones in place.offered.
func (s *shelvedLetters) bytes() int {
	if s == nil {
		return 0
	}
	bytes := s.Bytes
	for partition := range s.Offered {
		bytes -= min(s.offeredCount(partition), 1) * letterSize(&ConsumerRecord{})
	}
	return bytes
}

// all is [letterList.all]. The numbers of the letters are below those of a letterList.
func (s *shelvedLetters) all() (letters []*listedLetter) {
	if s == nil {
		return nil
	}
	for i := range s.Dead {
		s.Dead[i].each(s.shelf, func(_ int, item string) {
			letters = append(letters, &listedLetter{readLetter(item), math.MinInt64 + int64(len(letters))})
		})
	}
	return letters
}

// A letterInBlock is a [letterItem] that is not decoded yet.
type letterInBlock string

func (l letterInBlock) Before(other letterInBlock) bool {
	return readInt64(string(l)) < readInt64(string(other))
}

// after is [letterList.after]. It reads a block only when no letter of an earlier one comes first.
func (s *shelvedLetters) after(delivery int64) iter.Seq[Failure] {
	return func(yield func(Failure) bool) {
		blocks := slices.DeleteFunc(slices.Clone(s.Dead), func(b letterBlock) bool { return b.High <= delivery })
		slices.SortFunc(blocks, func(a, b letterBlock) int { return cmp.Compare(a.Low, b.Low) })
		var read queue[letterInBlock]
		for len(blocks)+len(read) > 0 {
			if len(blocks) == 0 || len(read) > 0 && readInt64(string(read[0])) < blocks[0].Low {
				if !yield(readLetter(string(read.removeFirst()))) {
					return
				}
				continue
			}
			blocks[0].each(s.shelf, func(_ int, item string) {
				if readInt64(item) > delivery {
					read.add(letterInBlock(item))
				}
			})
			blocks = blocks[1:]
		}
	}
}

// remove is [letterList.remove]. It writes nothing, so it also works on a full disk.
func (s *shelvedLetters) remove(deliveries []int64) (removed []*listedLetter) {
	if s == nil {
		return nil
	}
	deliveries = slices.Sorted(slices.Values(deliveries))
	for k := range s.Dead {
		b := &s.Dead[k]
		if first, _ := slices.BinarySearch(deliveries, b.Low); first == len(deliveries) || deliveries[first] > b.High {
			continue
		}
		b.each(s.shelf, func(i int, item string) {
			if _, found := slices.BinarySearch(deliveries, readInt64(item)); found {
				letter := &listedLetter{Failure: readLetter(item)}
				removed, s.Bytes = append(removed, letter), s.Bytes-letterSize(&letter.Record)
				b.remove(i)
			}
		})
	}
	s.Dead = slices.DeleteFunc(s.Dead, func(b letterBlock) bool { return b.Left == 0 })
	return removed
}

func (b *letterBlock) remove(i int) {
	if len(b.Removed) == 0 {
		b.Removed = make([]byte, (b.Count+7)/8)
	}
	b.Removed[i/8] |= 1 << (i % 8)
	b.Left--
}

func (s *shelvedLetters) offeredCount(partition int) int {
	if s == nil || s.Offered[partition] == nil {
		return 0
	}
	return s.Offered[partition].len()
}

func (s *shelvedLetters) firstOffered(partition, attempt int) ConsumerRecord {
	p := s.Offered[partition]
	item, err := p.at(s.shelf, p.First)
	letter := readLetter(must(item, letterError(err))).Record
	letter.Attempt = attempt
	return letter
}

// dropOffered removes the partition's first letter, which has this size, and reports whether more are left.
func (s *shelvedLetters) dropOffered(partition, size int) bool {
	if s.offeredCount(partition) == 0 {
		return false
	}
	p := s.Offered[partition]
	p.dropBefore(p.First + 1)
	s.Bytes -= size
	return p.len() > 0
}

func (s *shelvedLetters) stored() (bytes int64) {
	if s == nil {
		return 0
	}
	for i := range s.Dead {
		bytes += s.Dead[i].Size
	}
	for _, p := range s.Offered {
		bytes += p.stored()
	}
	return bytes
}

// extend moves the letters of the group's image into blocks. It returns these letters together with the
// letters of s, or nil if the group has no letters. It does not change s.
func (s *shelvedLetters) extend(g *groupImage, to *packer, level codec.Level) *lettersImage {
	if s == nil {
		s = &shelvedLetters{}
	}
	made := &lettersImage{s.extendDead(g, to, level), map[int]*blockQueue{}, s.Bytes}
	for i := range g.Dead {
		made.Bytes += letterSize(&g.Dead[i])
	}
	g.Dead, g.Causes = nil, nil
	for i := range g.Places {
		old, offered := s.Offered[i], g.Places[i].Offered
		if len(offered) == 0 {
			continue
		}
		g.Places[i].Offered = []ConsumerRecord{{Attempt: offered[0].Attempt}}
		if s.offeredCount(i) > 0 {
			offered = offered[1:]
		} else {
			old = &blockQueue{}
		}
		made.Offered[i] = new(old.extend(s.shelf, to, len(offered), func(dst []byte, k int) []byte {
			made.Bytes += letterSize(&offered[k])
			return (&letterItem{Record: offered[k]}).appendItem(dst, level)
		}))
	}
	if made.Bytes == 0 {
		return nil
	}
	return made
}

func (s *shelvedLetters) extendDead(g *groupImage, to *packer, level codec.Level) (blocks []letterBlock) {
	kept, continued := s.Dead, []string(nil)
	if last := len(kept) - 1; len(g.Dead) > 0 && last >= 0 && to.continues(s.shelf, kept[last].Block) {
		kept[last].each(s.shelf, func(_ int, item string) { continued = append(continued, item) })
		kept = kept[:last]
	}
	for _, b := range kept {
		b.Block = to.keep(b.Block)
		blocks = append(blocks, b)
	}
	low, high, count := int64(math.MaxInt64), int64(0), len(continued)+len(g.Dead)
	for i := range count {
		var delivery int64
		if i < len(continued) {
			delivery, to.data = readInt64(continued[i]), append(to.data, continued[i]...)
		} else {
			letter := g.Dead[i-len(continued)]
			delivery, to.data = letter.Delivery, (&letterItem{letter, g.Causes[letter.Delivery]}).appendItem(to.data, level)
		}
		if low, high = min(low, delivery), max(high, delivery); to.add() || i == count-1 {
			b, n := to.put()
			blocks, low, high = append(blocks, letterBlock{b, n, low, high, n, nil}), math.MaxInt64, 0
		}
	}
	return blocks
}
