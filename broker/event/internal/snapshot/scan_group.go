package snapshot

import (
	"cmp"
	"hash/maphash"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// scanGroup returns a group, and its dead letters and redeliveries, or nil if it has none.
func (s *scanner) scanGroup() (stored.Group, *stored.DeadLetterBlocks) {
	var g stored.Group
	var dead []scannedLetter
	letters := &stored.DeadLetterBlocks{Offered: map[int]*block.Queue{}}
	s.read(&g, codec.Fields{
		&g.Places: func() {
			g.Places = decodeList(s.decoder, func(i int) stored.Progress { return s.scanProgress(i, letters) })
		},
		&g.Dead:    func() { dead = decodeList(s.decoder, func(int) scannedLetter { return s.scanLetter(letters) }) },
		&g.Causes:  func() { s.scanCauses(dead) },
		&g.Windows: func() { g.Windows = decodeList(s.decoder, s.scanWindow) },
	})
	for len(dead) > 0 {
		b := s.firstBlockOf(dead)
		letters.Dead = append(letters.Dead, b)
		dead = dead[b.Count:]
	}
	if letters.Bytes == 0 {
		return g, nil
	}
	return g, letters
}

// scanProgress adds the redeliveries to letters.
func (s *scanner) scanProgress(partition int, letters *stored.DeadLetterBlocks) (p stored.Progress) {
	q := extentQueue{scanner: s, convert: func(from *decoder, dst []byte) []byte {
		return (&stored.DeadLetter{Record: decode[base.ConsumerRecord](from)}).AppendItem(dst, codec.Latest)
	}}
	s.read(&p, codec.Fields{&p.Offered: func() {
		for i := range decode[int](s.decoder) {
			item := stored.DeadLetter{Record: s.readLetter(letters)}
			if i == 0 {
				p.Offered = []base.ConsumerRecord{{Attempt: item.Record.Attempt}} // the placeholder
			}
			s.item = item.AppendItem(s.item[:0], codec.Latest)
			q.add(s.item)
		}
	}})
	if len(p.Offered) > 0 {
		letters.Offered[partition] = new(q.flush())
	}
	return p
}

// readLetter begins an extent, reads a dead letter or a redelivery, and counts its bytes.
func (s *scanner) readLetter(letters *stored.DeadLetterBlocks) base.ConsumerRecord {
	s.in.begin()
	record := decode[base.ConsumerRecord](s.decoder)
	demand(base.ValidAttributes(record.Attributes), "dead letter")
	letters.Bytes += base.BudgetSize(&record)
	return record
}

// A scannedLetter says where the two parts of a dead letter are. The causes follow all records, in another order.
type scannedLetter struct {
	delivery      int64
	record, cause extent // cause may be empty
}

func (l *scannedLetter) read(from *extentReader) (d stored.DeadLetter) {
	from.load(l.record).read(&d.Record, nil)
	if l.cause.size > 0 {
		from.load(l.cause).read(&d.Cause, nil)
	}
	return d
}

func (s *scanner) scanLetter(letters *stored.DeadLetterBlocks) scannedLetter {
	return scannedLetter{delivery: s.readLetter(letters).Delivery, record: s.in.extent()}
}

// scanCauses gives the dead letters their causes.
func (s *scanner) scanCauses(dead []scannedLetter) {
	byDelivery := func(a, b scannedLetter) int { return cmp.Compare(a.delivery, b.delivery) }
	slices.SortFunc(dead, byDelivery)
	for range decode[int](s.decoder) {
		i, found := slices.BinarySearchFunc(dead, scannedLetter{delivery: decode[int64](s.decoder)}, byDelivery)
		s.in.begin()
		decode[stored.Cause](s.decoder)
		if found {
			dead[i].cause = s.in.extent()
		}
	}
	slices.SortFunc(dead, func(a, b scannedLetter) int { return cmp.Compare(a.record.offset, b.record.offset) })
}

// firstBlockOf returns a block with the first of these dead letters.
func (s *scanner) firstBlockOf(dead []scannedLetter) stored.DeadLetterBlock {
	blocks := s.blocks
	b := stored.DeadLetterBlock{Low: math.MaxInt64, Filter: &remote.Block{}}
	var ids []stored.ID
	size := 0
	for ; b.Count < len(dead) && size < scannedBlockBytes; b.Count++ {
		d := dead[b.Count].read(blocks)
		demand(validCause(d.Cause), "dead letter")
		s.item = d.AppendItem(s.item[:0], codec.Latest)
		size += len(s.item) + block.ItemOverhead
		b.Low = min(b.Low, d.Record.Delivery)
		b.High = max(b.High, d.Record.Delivery)
		if id := d.Record.ID(); id != "" {
			ids = append(ids, stored.ID{Hash: stored.HashID(id)})
		}
	}
	b.Left = b.Count
	b.Block = blocks.add(size, func() string {
		return blocks.join(b.Count, func(dst []byte, i int) []byte {
			return new(dead[i].read(blocks)).AppendItem(dst, codec.Latest)
		})
	})
	if len(ids) > 0 {
		b.Filter = new(blocks.hold(stored.NewFilter(ids)))
	}
	return b
}

// An entryRecord identifies the record of an entry, so that the groups which have that record share it.
type entryRecord struct {
	partition int
	offset    int64
	hash      uint64 // of the content, which may differ in a malformed state
}

var recordSeed = maphash.MakeSeed()

func (s *scanner) scanWindow(partition int) (w stored.Window) {
	records := extentQueue{scanner: s, convert: convertRecord}
	var locations []*stored.Location // of these records; they get their blocks at the end
	scanRecord := func(offset int64) *stored.Location {
		s.in.begin()
		s.item = convertRecord(s.decoder, s.item[:0])
		key := entryRecord{partition, offset, maphash.Bytes(recordSeed, s.item)}
		if s.entryRecords[key] == nil {
			s.entryRecords[key] = &stored.Location{ID: stored.RecordIn(s.item).IDHint()}
			locations = append(locations, s.entryRecords[key])
			records.add(s.item)
		}
		return s.entryRecords[key]
	}
	s.read(&w, codec.Fields{&w.Slots: func() {
		w.Slots = decodeList(s.decoder, func(int) stored.Entry { return s.scanEntry(scanRecord) })
	}})
	queue := records.flush()
	for i, location := range locations {
		hint := location.ID
		*location = *stored.Locate(&queue, int64(i), stored.RecordItem)
		location.ID = hint
	}
	return w
}

func (s *scanner) scanEntry(scanRecord func(offset int64) *stored.Location) (e stored.Entry) {
	var location *stored.Location
	var backlog block.Queue
	s.read(&e, codec.Fields{
		&e.Record:  func() { location = scanRecord(e.State.Offset) },
		&e.Backlog: func() { backlog = s.scanQueue(0, convertItem[stored.Numbered], nil) },
	})
	demand(!hasBlocks(&e), "record in its window")
	e.State.Stored = location
	if backlog.Len() > 0 {
		e.Shelved = &backlog
		if e.State.Letter {
			e.State.HeldFrom = stored.ReadNumbered(s.blocks, &backlog, 0).Number
		}
	}
	return e
}
