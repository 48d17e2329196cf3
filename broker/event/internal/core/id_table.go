package core

import (
	"math/bits"
	"math/rand/v2"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// An idTable has ids in memory. It is split into shards, so that a rebuild holds the topic's lock only briefly.
//
// Unlike Go's map, it does not hash the hash again, and its rebuilds also drop the forgotten ids.
type idTable [1 << shardBits]idShard

// shardBits is the number of the highest bits of a hash that choose its shard.
const shardBits = 6

// An idShard is a hash table with linear probing. Only a rebuild removes ids.
type idShard struct {
	tags  []byte // by slot: 0 if it is empty, or else some bits of its hash, so that a search rarely reads a slot
	slots []stored.ID
	used  int
}

// An idFilter reports whether a table must keep the id with this place.
type idFilter func(stored.IDPlace) bool

func keepAll(stored.IDPlace) bool { return true }

// slotSeed keeps senders from choosing ids that all get the same slot.
var slotSeed = rand.Uint64() | 1

func (t *idTable) shard(id stored.IDHash) *idShard { return &t[id.High>>(64-shardBits)] }

func tagOf(id stored.IDHash) byte { return max(byte(id.High), 1) }

// find returns the slot of the id, or else the empty slot for it. The shard must have slots.
func (s *idShard) find(id stored.IDHash) (slot int, found bool) {
	first, _ := bits.Mul64(id.Low*slotSeed, uint64(len(s.tags)))
	tag := tagOf(id)
	for slot = int(first); s.tags[slot] != 0; {
		if s.tags[slot] == tag && s.slots[slot].Hash == id {
			return slot, true
		}
		if slot++; slot == len(s.tags) {
			slot = 0
		}
	}
	return slot, false
}

func (t *idTable) get(id stored.IDHash) (stored.IDPlace, bool) {
	if s := t.shard(id); s.used > 0 {
		if slot, found := s.find(id); found {
			return s.slots[slot].Place, true
		}
	}
	return stored.IDPlace{}, false
}

// put adds or replaces an id. It calls newFilter only if it must rebuild the shard.
func (t *idTable) put(id stored.ID, newFilter func() idFilter) {
	s := t.shard(id.Hash)
	if 5*s.used >= 4*len(s.tags) {
		s.rebuild(newFilter())
	}
	s.put(&id)
}

func (s *idShard) put(id *stored.ID) {
	slot, found := s.find(id.Hash)
	if !found {
		s.tags[slot] = tagOf(id.Hash)
		s.used++
	}
	s.slots[slot] = *id
}

// rebuild removes the ids for which keeps is false, and leaves room for as many new ids as it keeps.
func (s *idShard) rebuild(keeps idFilter) {
	const leastSlots = 16
	old := *s
	for i, tag := range old.tags {
		if tag != 0 && !keeps(old.slots[i].Place) {
			old.tags[i] = 0
			old.used--
		}
	}
	size := max(old.used*5/2, leastSlots)
	*s = idShard{tags: make([]byte, size), slots: make([]stored.ID, size)}
	for i, tag := range old.tags {
		if tag != 0 {
			s.put(&old.slots[i])
		}
	}
}

// sweep removes all ids for which keeps is false.
func (t *idTable) sweep(keeps idFilter) {
	for i := range t {
		if t[i].used > 0 {
			t[i].rebuild(keeps)
		}
	}
}

func (t *idTable) len() (n int) {
	for i := range t {
		n += t[i].used
	}
	return n
}

// sorted returns the ids for which keeps is true, sorted.
func (t *idTable) sorted(keeps idFilter) []stored.ID {
	all := slices.Grow([]stored.ID(nil), t.len())
	var kept []stored.ID
	for i := range t {
		kept = kept[:0]
		for slot, tag := range t[i].tags {
			if id := &t[i].slots[slot]; tag != 0 && keeps(id.Place) {
				kept = append(kept, *id)
			}
		}
		all = appendSorted(all, kept)
	}
	return all
}

// appendSorted appends the ids of one shard in their order. It is a bucket sort, because hashes are spread evenly, and
// a replica answers no call meanwhile.
func appendSorted(dst, ids []stored.ID) []stored.ID {
	next := make([]int, len(ids)+1) // by bucket: where its next id goes
	bucketOf := func(id stored.IDHash) uint64 {
		bucket, _ := bits.Mul64(id.High<<shardBits, uint64(len(ids)))
		return bucket
	}
	for i := range ids {
		next[bucketOf(ids[i].Hash)+1]++
	}
	start := len(dst)
	next[0] = start
	for i := range ids {
		next[i+1] += next[i]
	}
	dst = append(dst, ids...)
	for i := range ids {
		bucket := bucketOf(ids[i].Hash)
		dst[next[bucket]] = ids[i]
		next[bucket]++
	}
	for _, end := range next {
		if end-start > 1 {
			slices.SortFunc(dst[start:end], stored.CompareIDs)
		}
		start = end
	}
	return dst
}
