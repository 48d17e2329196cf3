package core

import (
	"encoding/binary"
	"fmt"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Values of Sender.partition. Files and clusters store them.
const (
	anyPartition   = -1 // the record has no key
	manyPartitions = -2 // the sender has a batch
)

// StartSend publishes or delays a record, and returns its receipt. If the record has no room, StartSend instead
// returns a sender that waits in the queue. It allocates no sender otherwise.
func (t *Topic) StartSend(payload string, o *base.SendOptions) (base.Receipt, *Sender, error) {
	if _, err := t.current(); err != nil {
		return base.Receipt{}, nil, err
	}
	record, err := t.broker.newRecord(payload, o)
	if err != nil {
		return base.Receipt{}, nil, err
	}
	s := Sender{topic: *t, record: record}
	var when timing
	isPlain := isPlain(o)
	if !isPlain {
		if when, err = timingOf(o, t.broker.callTime); err != nil {
			return base.Receipt{}, nil, err
		}
		s.id = stored.HashID(o.ID)
	}
	err = s.lock(func(state *topicState) (err error) {
		s.partition, err = state.choosePartition(o.Partition, o.Key)
		return err
	})
	if err != nil {
		return base.Receipt{}, nil, err
	}
	s.state.mu.DeferWake()
	defer s.state.mu.UnlockAndWake()
	if !isPlain {
		return s.sendSpecial(when)
	}
	receipt, queued := s.sendOrEnqueue()
	return receipt, queued, nil
}

// isPlain reports whether the options have neither an id nor a delay.
func isPlain(o *base.SendOptions) bool {
	return o.ID == "" && o.Delay == 0 && o.NotBefore.IsZero() && !o.Replace && !o.Latest
}

// sendSpecial is sendOrEnqueue for a record that may have an id or a delay.
func (s *Sender) sendSpecial(when timing) (receipt base.Receipt, queued *Sender, err error) {
	t := s.state
	var old replacement
	if !s.id.IsZero() {
		if receipt = t.ids.findDuplicate(s.id, t.delays, when, &old); receipt.Duplicate {
			t.ids.countDuplicates(1)
			return receipt, nil, nil
		}
	}
	if when.isLatest {
		old.latest = []stored.Record{s.record}
	}
	switch {
	case when.due != 0:
		receipt, err = s.sendDelayed(when, &old)
	case when.isLatest:
		receipt, err = s.sendLatest(&old)
	default:
		receipt, queued = s.sendOrEnqueue()
	}
	if !s.id.IsZero() && (t.senders.hasBatches() || when.replaces) { // it may have freed room
		t.sendWaiting()
	}
	return receipt, queued, err
}

// sendLatest publishes the sender's record in place of the old one (EX-52). It never waits, because the call that makes
// room would then have to search for the id, which may be on a disk.
func (s *Sender) sendLatest(old *replacement) (base.Receipt, error) {
	t := s.state
	var r room
	err := t.account.asIfCancelled(t.freedForLatest(old), func() error {
		r = t.roomFor(nil)
		if r.fits(s) {
			return nil
		}
		return fmt.Errorf("%w; a send with latest does not wait for room", s.fullError())
	})
	if err != nil {
		return base.Receipt{}, err
	}
	t.replace(old)
	return t.publishAt(t.takeTurn(s.partition, &r), s.record, s.id, 1), nil
}

// freedForLatest returns the replaced records whose bytes a record with Latest and without a delay may use. It returns
// none while senders wait, because the record would overtake them, and they may have its key.
func (t *topicState) freedForLatest(old *replacement) []*delayedRecord {
	if !t.senders.isEmpty() {
		return nil
	}
	return old.delayed
}

// sendOrEnqueue publishes the sender's record, or else returns a copy of the sender that waits.
func (s *Sender) sendOrEnqueue() (base.Receipt, *Sender) {
	if s.send() {
		return s.receipt[0], nil
	}
	queued := new(*s)
	queued.enqueue()
	return base.Receipt{}, queued
}

// newRecord validates the texts, the time and the timeout.
func (b *Broker) newRecord(payload string, o *base.SendOptions) (stored.Record, error) {
	if err := base.CheckTexts(&b.limits, payload, o.Key, o.Headers, o.ID); err != nil {
		return stored.Record{}, err
	}
	at := o.Time
	if at.IsZero() {
		at = time.Now()
	} else if err := base.CheckTime("time", at); err != nil {
		return stored.Record{}, err
	}
	if err := base.CheckTimeout(o.Timeout); err != nil {
		return stored.Record{}, err
	}
	size := base.AttributesSize(o.Key, o.Headers) + base.IDSize(o.ID)
	text := append(make([]byte, 0, len(payload)+size), payload...)
	text = base.AppendID(base.AppendAttributes(text, o.Key, o.Headers, at), o.ID)
	// A conversion to a string would copy the text again.
	return stored.Record{Text: unsafe.String(&text[0], len(text)), Attributes: int32(size)}, nil
}

// choosePartition returns the partition in which a record must be, or anyPartition. It needs no lock.
func (t *topicState) choosePartition(given *int, key string) (int, error) {
	switch {
	case given != nil:
		return *given, t.checkPartition(*given)
	case key != "":
		return PartitionOf(key, len(t.partitions)), nil
	}
	return anyPartition, nil
}

// send publishes the sender's record if there is room, and reports whether it has.
func (s *Sender) send() bool {
	t := s.state
	partition, found := t.findRoom(s.partition)
	if !found {
		return false
	}
	if s.partition == anyPartition {
		t.turn = partition + 1
	}
	s.receipt[0] = t.publishAt(partition, s.record, s.id, 1)
	return true
}

// publishAt publishes a sender's record in a partition that has room. The id may be zero. records is the number of
// the sender's records, or 0 if the sender has a record in this partition already.
func (t *topicState) publishAt(partition int, record stored.Record, id stored.IDHash, records int) base.Receipt {
	if t.delays != nil {
		if receipt, isQueued := t.queueBehindDue(partition, record, id, records); isQueued {
			return receipt
		}
	}
	t.account.budget.evictHistory()
	receipt := base.Receipt{Partition: partition, Offset: t.partitions[partition].append(record)}
	if !id.IsZero() {
		t.ensureIDs()
		place := stored.IDPlace{Partition: int32(partition), Offset: receipt.Offset, Key: t.ids.keyHint(record)}
		t.ids.remember(id, place)
		t.ids.outdateDeadLetters(record, searchRecent)
		t.endWaitsFor(id, receipt)
	}
	return receipt
}

// findRoom returns the wanted partition and whether it has room. For anyPartition it returns the
// first partition with room, beginning at t.turn.
func (t *topicState) findRoom(wanted int) (partition int, found bool) {
	if wanted != anyPartition {
		return wanted, t.hasRoom(wanted)
	}
	for i := range t.partitions {
		partition = (t.turn + i) % len(t.partitions)
		if t.hasRoom(partition) {
			return partition, true
		}
	}
	return 0, false
}

// PartitionOf returns the partition of the key. Kafka's Java producer chooses the same one by
// default.
func PartitionOf(key string, partitions int) int {
	return int(murmur2([]byte(key))&0x7fffffff) % partitions
}

// murmur2 is the hash function MurmurHash2 by Austin Appleby, with the seed that Kafka uses.
func murmur2(data []byte) uint32 {
	const m = 0x5bd1e995
	h := 0x9747b28c ^ uint32(len(data))
	for ; len(data) >= 4; data = data[4:] {
		k := binary.LittleEndian.Uint32(data) * m
		h = h*m ^ (k^k>>24)*m
	}
	if len(data) > 0 {
		var rest [4]byte
		copy(rest[:], data)
		h = (h ^ binary.LittleEndian.Uint32(rest[:])) * m
	}
	h = (h ^ h>>13) * m
	return h ^ h>>15
}
