package core

import (
	"encoding/binary"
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

// StartSend publishes or delays a record, and returns its position. If the record has no room, StartSend instead
// returns a sender that waits in the queue. It allocates no sender otherwise.
func (t *Topic) StartSend(payload string, o *base.SendOptions) (base.Position, *Sender, error) {
	if _, err := t.current(); err != nil {
		return base.Position{}, nil, err
	}
	record, err := t.broker.newRecord(payload, o)
	if err != nil {
		return base.Position{}, nil, err
	}
	due, err := t.broker.dueAt(o)
	if err != nil {
		return base.Position{}, nil, err
	}
	s := Sender{topic: *t, record: record}
	err = s.lock(func(state *topicState) (err error) {
		s.partition, err = state.choosePartition(o.Partition, o.Key)
		return err
	})
	if err != nil {
		return base.Position{}, nil, err
	}
	s.state.mu.DeferWake()
	defer s.state.mu.UnlockAndWake()
	if due != 0 {
		position, err := s.state.delay(s.partition, record, due, o.Delay != 0)
		return position, nil, err
	}
	if s.state.send(&s) {
		return s.position[0], nil, nil
	}
	queued := new(s)
	s.state.enqueue(queued)
	return base.Position{}, queued, nil
}

// newRecord validates everything except the partition, which depends on the topic.
func (b *Broker) newRecord(payload string, o *base.SendOptions) (stored.Record, error) {
	if err := base.CheckTexts(&b.limits, payload, o.Key, o.Headers); err != nil {
		return stored.Record{}, err
	}
	at := o.Time
	if at.IsZero() {
		at = time.Now()
	}
	if err := base.CheckTime("time", at); err != nil {
		return stored.Record{}, err
	}
	if err := base.CheckTimeout(o.Timeout); err != nil {
		return stored.Record{}, err
	}
	size := base.AttributesSize(o.Key, o.Headers)
	text := append(make([]byte, 0, len(payload)+size), payload...)
	text = base.AppendAttributes(text, o.Key, o.Headers, at)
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
func (t *topicState) send(s *Sender) bool {
	partition, found := t.findRoom(s.partition)
	if !found {
		return false
	}
	if s.partition == anyPartition {
		t.turn = partition + 1
	}
	s.position[0] = base.Position{Partition: partition, Offset: t.append(partition, s.record)}
	return true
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
