package stored

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Cause says why a record has become a dead letter. It is empty if a client of version 0.1.0 has rejected the record.
type Cause struct {
	Reason, Member string
	Time           int64 // in milliseconds since 1970
}

// Failure returns the dead letter with this cause.
func (c Cause) Failure(record base.ConsumerRecord) base.Failure {
	if c.Member == "" && c.Reason == "" { // an operator's dead letter has no member, but always a reason
		return base.Failure{Record: record}
	}
	return base.Failure{Record: record, Reason: c.Reason, Member: c.Member, Time: time.UnixMilli(c.Time)}
}

// AddDeadLetter appends a dead letter to Dead, and its cause to Causes.
func (g *Group) AddDeadLetter(f base.Failure) {
	g.Dead = append(g.Dead, f.Record)
	if f.Member != "" || f.Reason != "" {
		g.Causes[f.Record.Delivery] = Cause{Reason: f.Reason, Member: f.Member, Time: f.Time.UnixMilli()}
	}
}

// A DeadLetter is a dead letter in a block. There, it is the 64-bit number of its delivery, one byte for a
// level, and this struct at that level.
type DeadLetter struct {
	Record base.ConsumerRecord
	Cause  Cause
}

// AppendItem appends the dead letter as an item of a block.
func (d *DeadLetter) AppendItem(dst []byte, level codec.Level) []byte {
	dst = appendNumber(dst, d.Record.Delivery)
	dst = append(dst, byte(level))
	return level.Append(dst, d)
}

func decodeDeadLetter(item string) base.Failure {
	var d DeadLetter
	err := codec.Level(item[numberBytes]).Decode([]byte(item[numberBytes+1:]), &d)
	return block.Must(d.Cause.Failure(d.Record), err)
}

// An EncodedDeadLetter is the item of a [DeadLetter].
type EncodedDeadLetter string

// Delivery returns the number of the dead letter's delivery.
func (e EncodedDeadLetter) Delivery() int64 { return decodeNumber(string(e)) }

// ID returns the id of the dead letter, or "".
func (e EncodedDeadLetter) ID() string { return decodeDeadLetter(string(e)).Record.ID() }

// hasID first searches the bytes, because that is much faster than decoding them.
func (e EncodedDeadLetter) hasID(id string) bool {
	return strings.Contains(string(e), id) && e.ID() == id
}

// Before implements [pqueue.Element].
func (e EncodedDeadLetter) Before(other EncodedDeadLetter) bool {
	return e.Delivery() < other.Delivery()
}

// DeadLetterBlocks are the dead letters of a group that are in blocks. All methods accept nil, except
// Redelivery and FreeRedelivery. Those that read a block fail like [block.Must].
type DeadLetterBlocks struct {
	// Dead has the dead letters that are older than those in memory.
	Dead []DeadLetterBlock
	// Offered has the older redeliveries, by partition. If a queue is not empty, the partition's redeliveries in
	// memory begin with a placeholder: an empty record that has the Attempt of the first item.
	Offered map[int]*block.Queue
	// Bytes is what Dead and Offered count for the budget.
	Bytes int
}

// A DeadLetterBlock is a block of dead letters.
type DeadLetterBlock struct {
	remote.Block
	Count     int    // number of items
	Low, High int64  // the range of their delivery numbers
	Left      int    // number of items that are not removed
	Removed   []byte // a bit for each item; empty if no item is removed

	// Filter is the block with the result of [NewFilter] for the ids of the items. It is empty if no item has an id,
	// and nil if that is unknown.
	Filter *remote.Block `level:"6"`

	Freed int `level:"9"` // the bytes of the removed items; see [block.AddFreed]
}

// Items yields the dead letters that are not removed, with their indexes in the block.
func (b *DeadLetterBlock) Items(from remote.BlockReader) iter.Seq2[int, EncodedDeadLetter] {
	return func(yield func(int, EncodedDeadLetter) bool) {
		content := mustReadDeadLetters(from.Get(b.Block))
		for i := range b.Count {
			if b.isLeft(i) && !yield(i, EncodedDeadLetter(block.Item(content, b.Count, i))) {
				return
			}
		}
	}
}

func (b *DeadLetterBlock) isLeft(i int) bool {
	return len(b.Removed) == 0 || b.Removed[i/8]&(1<<(i%8)) == 0
}

// find returns the indexes of the dead letters with these sorted delivery numbers, with 64 bits each.
func (b *DeadLetterBlock) find(from remote.BlockReader, deliveries []int64) string {
	return recall(from, readKey{kind: deadLetterRead, a: uint64(b.Offset)}, func(blocks remote.BlockReader) string {
		var indexes []byte
		for i, item := range b.Items(blocks) {
			if _, found := slices.BinarySearch(deliveries, item.Delivery()); found {
				indexes = appendNumber(indexes, int64(i))
			}
		}
		return string(indexes)
	})
}

// mayHave reports whether an item may have the id. A damaged filter only costs the time to read the items.
func (b *DeadLetterBlock) mayHave(from remote.BlockReader, id IDHash) bool {
	if b.Filter == nil || b.Filter.Size == 0 {
		return b.Filter == nil
	}
	filter, err := remote.Hold(from, *b.Filter)
	return err != nil || FilterMayHave(filter, id)
}

// deliveriesWithID returns numbers with 64 bits each, or none if the block is damaged.
func (b *DeadLetterBlock) deliveriesWithID(from remote.BlockReader, id string) (numbers []byte) {
	defer remote.CatchBlockError(new(error))
	for _, item := range b.Items(from) {
		if item.hasID(id) {
			numbers = appendNumber(numbers, item.Delivery())
		}
	}
	return numbers
}

func mustReadDeadLetters(content string, err error) string {
	return block.Must(content, remote.WithContent(err, "dead letters"))
}

func (b *DeadLetterBlock) remove(i int) {
	if len(b.Removed) == 0 {
		b.Removed = make([]byte, (b.Count+7)/8)
	}
	b.Removed[i/8] |= 1 << (i % 8)
	b.Left--
}

// Clone returns a copy that later calls do not change.
func (d *DeadLetterBlocks) Clone() *DeadLetterBlocks {
	if d == nil {
		return nil
	}
	copied := &DeadLetterBlocks{slices.Clone(d.Dead), map[int]*block.Queue{}, d.Bytes}
	for i := range d.Dead {
		copied.Dead[i].Removed = slices.Clone(d.Dead[i].Removed)
	}
	for partition, q := range d.Offered {
		copied.Offered[partition] = new(*q)
	}
	return copied
}

// Len returns the number of dead letters, without the redeliveries.
func (d *DeadLetterBlocks) Len() (count int) {
	if d == nil {
		return 0
	}
	for i := range d.Dead {
		count += d.Dead[i].Left
	}
	return count
}

// All yields the dead letters in the order in which they were added.
func (d *DeadLetterBlocks) All(from remote.BlockReader) iter.Seq[base.Failure] {
	return func(yield func(base.Failure) bool) {
		if d == nil {
			return
		}
		for i := range d.Dead {
			for _, item := range d.Dead[i].Items(from) {
				if !yield(decodeDeadLetter(string(item))) {
					return
				}
			}
		}
	}
}

// Borrowed is All for a long list. It neither copies the texts nor fills the cache, so the texts of a dead letter are
// valid only until it yields the next.
func (d *DeadLetterBlocks) Borrowed(from remote.BlockReader) iter.Seq[base.Failure] {
	return func(yield func(base.Failure) bool) {
		if d == nil {
			return
		}
		var letter DeadLetter
		borrower := codec.NewBorrower(&letter)
		for i := range d.Dead {
			for _, item := range d.Dead[i].Items(onceReader{from}) {
				data := unsafe.Slice(unsafe.StringData(string(item)), len(item)) // the borrower only reads it
				err := borrower.Decode(codec.Level(data[numberBytes]), data[numberBytes+1:])
				if !yield(block.Must(letter.Cause.Failure(letter.Record), err)) {
					return
				}
			}
		}
	}
}

// A onceReader reads each block with [remote.ReadOnce].
type onceReader struct{ remote.BlockReader }

func (r onceReader) Get(b remote.Block) (string, error) { return remote.ReadOnce(r.BlockReader, b) }

// After yields the dead letters whose delivery numbers are above this number, in the order of these numbers. It
// reads a block only when the next dead letter may be in it.
func (d *DeadLetterBlocks) After(from remote.BlockReader, delivery int64) iter.Seq[base.Failure] {
	return func(yield func(base.Failure) bool) {
		if d == nil {
			return
		}
		unread := slices.DeleteFunc(slices.Clone(d.Dead), func(b DeadLetterBlock) bool { return b.High <= delivery })
		slices.SortFunc(unread, func(a, b DeadLetterBlock) int { return cmp.Compare(a.Low, b.Low) })
		var read pqueue.Queue[EncodedDeadLetter]
		for len(unread)+len(read) > 0 {
			if len(unread) == 0 || (len(read) > 0 && read[0].Delivery() < unread[0].Low) {
				if !yield(decodeDeadLetter(string(read.RemoveFirst()))) {
					return
				}
				continue
			}
			for _, item := range unread[0].Items(from) {
				if item.Delivery() > delivery {
					read.Add(item)
				}
			}
			unread = unread[1:]
		}
	}
}

// WithID yields the dead letters that have this id. It reads only the blocks that may have one.
func (d *DeadLetterBlocks) WithID(from remote.BlockReader, id string) iter.Seq[base.Failure] {
	return func(yield func(base.Failure) bool) {
		if d == nil {
			return
		}
		hash := HashID(id)
		for i := range d.Dead {
			if !d.Dead[i].mayHave(from, hash) {
				continue
			}
			for _, item := range d.Dead[i].Items(from) {
				if item.hasID(id) && !yield(decodeDeadLetter(string(item))) {
					return
				}
			}
		}
	}
}

// HasReason reports whether a dead letter has this reason. It begins with the newest block.
func (d *DeadLetterBlocks) HasReason(from remote.BlockReader, reason string) bool {
	if d == nil {
		return false
	}
	for _, b := range slices.Backward(d.Dead) {
		for _, item := range b.Items(from) {
			if strings.Contains(string(item), reason) && decodeDeadLetter(string(item)).Reason == reason {
				return true
			}
		}
	}
	return false
}

// DeliveriesWithID returns the numbers of the dead letters that have this id, in the last blocks that together have at
// least depth dead letters. It skips damaged blocks. Most ids are new, so only a search that finds some is cached.
func (d *DeadLetterBlocks) DeliveriesWithID(from remote.BlockReader, id string, depth int) (deliveries []int64) {
	if d == nil || len(d.Dead) == 0 {
		return nil
	}
	first := len(d.Dead)
	for first > 0 && depth > 0 {
		first--
		depth -= d.Dead[first].Left
	}
	hash := HashID(id)
	key := readKey{outdatedRead, uint64(d.Dead[first].Offset), hash.High, hash.Low}
	cache, blocks := readCacheOf(from)
	numbers, _ := cache.find(key)
	if cache == nil || cache.mode != cacheRecalling {
		for i := first; i < len(d.Dead); i++ {
			if d.Dead[i].mayHave(blocks, hash) {
				numbers += string(d.Dead[i].deliveriesWithID(blocks, id))
			}
		}
	}
	if numbers != "" {
		cache.add(cachedRead{readKey: key, text: numbers})
	}
	for ; numbers != ""; numbers = numbers[numberBytes:] {
		deliveries = append(deliveries, decodeNumber(numbers))
	}
	return deliveries
}

// Remove removes the dead letters with these delivery numbers, and returns them in the order in which they were
// added. It writes nothing, so it also works on a full disk. counts says whether it sets [DeadLetterBlock.Freed].
func (d *DeadLetterBlocks) Remove(from remote.BlockReader, deliveries []int64, counts bool) []base.ConsumerRecord {
	if d == nil {
		return nil
	}
	var removed []base.ConsumerRecord
	deliveries = slices.Sorted(slices.Values(deliveries))
	for k := range d.Dead {
		b := &d.Dead[k]
		if first, _ := slices.BinarySearch(deliveries, b.Low); first == len(deliveries) || deliveries[first] > b.High {
			continue
		}
		for indexes := b.find(from, deliveries); indexes != ""; indexes = indexes[numberBytes:] {
			i := int(decodeNumber(indexes))
			item := mustReadDeadLetters(readItem(from, b.Block, b.Count, i, 0))
			record := decodeDeadLetter(item).Record
			removed = append(removed, record)
			d.Bytes -= base.BudgetSize(&record)
			if counts {
				b.Freed = block.AddFreed(b.Freed, b.Left == b.Count, len(item))
			}
			b.remove(i)
		}
	}
	d.Dead = slices.DeleteFunc(d.Dead, func(b DeadLetterBlock) bool { return b.Left == 0 })
	return removed
}

// Redeliveries returns the number of the partition's redeliveries.
func (d *DeadLetterBlocks) Redeliveries(partition int) int {
	if d == nil || d.Offered[partition] == nil {
		return 0
	}
	return d.Offered[partition].Len()
}

// Redelivery returns the partition's redelivery at this index. The placeholder has the Attempt for index 0.
func (d *DeadLetterBlocks) Redelivery(from remote.BlockReader, partition, index int) base.ConsumerRecord {
	q := d.Offered[partition]
	return decodeDeadLetter(mustReadDeadLetters(readQueued(from, q, q.First+int64(index), 0))).Record
}

// LocateRedelivery returns the location of the partition's first redelivery, or nil if the blocks have none.
func (d *DeadLetterBlocks) LocateRedelivery(partition int) *Location {
	if d.Redeliveries(partition) == 0 {
		return nil
	}
	q := d.Offered[partition]
	return Locate(q, q.First, DeadLetterItem)
}

// FreeRedelivery precedes DropRedelivery, and counts the bytes of the first redelivery as freed.
func (d *DeadLetterBlocks) FreeRedelivery(from remote.BlockReader, partition int) {
	q := d.Offered[partition]
	q.FreeFirst(len(mustReadDeadLetters(readQueued(from, q, q.First, 0))))
}

// DropRedelivery removes the partition's first redelivery, which has this size, if the blocks have it. It reports
// whether the blocks have more redeliveries of the partition.
func (d *DeadLetterBlocks) DropRedelivery(partition, size int) bool {
	if d.Redeliveries(partition) == 0 {
		return false
	}
	q := d.Offered[partition]
	q.DropBefore(q.First + 1)
	d.Bytes -= size
	return q.Len() > 0
}

// BudgetSize returns the bytes that the budget counts for the dead letters, minus the size of the placeholders.
func (d *DeadLetterBlocks) BudgetSize() int {
	if d == nil {
		return 0
	}
	size := d.Bytes
	for _, q := range d.Offered {
		if q.Len() > 0 {
			size -= base.BudgetSize(&base.ConsumerRecord{})
		}
	}
	return size
}

// Size returns the number of bytes of the blocks.
func (d *DeadLetterBlocks) Size() int64 {
	if d == nil {
		return 0
	}
	var size int64
	for i := range d.Dead {
		size += d.Dead[i].Size
		if filter := d.Dead[i].Filter; filter != nil {
			size += filter.Size
		}
	}
	for _, q := range d.Offered {
		size += q.Size()
	}
	return size
}
