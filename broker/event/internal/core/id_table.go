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

// An idShard is a list with a hash table of indexes, so a new id touches only one cache line that is not in use. Only
// a rebuild removes ids.
type idShard struct {
	ids []stored.ID // its capacity says when the next rebuild is due

	// A slot is 0, or has 1 plus an index of ids in the bits of mask, and a part of that id's hash in the other bits.
	// Collisions take the next empty slot.
	slots []uint32
	mask  uint32
}

// An idFilter reports whether a table must keep the id with this place.
type idFilter func(stored.IDPlace) bool

func keepAll(stored.IDPlace) bool { return true }

// slotSeed keeps senders from choosing ids that all get the same slot.
var slotSeed = rand.Uint64() | 1

func (t *idTable) shard(id stored.IDHash) *idShard { return &t[id.High>>(64-shardBits)] }

// find returns the id's element of the list, or else nil and the empty slot for it. The shard must have slots.
func (s *idShard) find(id stored.IDHash) (found *stored.ID, slot int) {
	first, _ := bits.Mul64(id.Low*slotSeed, uint64(len(s.slots)))
	for slot = int(first); s.slots[slot] != 0; {
		if value := s.slots[slot]; (value^uint32(id.High))&^s.mask == 0 && s.ids[value&s.mask-1].Hash == id {
			return &s.ids[value&s.mask-1], slot
		}
		if slot++; slot == len(s.slots) {
			slot = 0
		}
	}
	return nil, slot
}

func (t *idTable) get(id stored.IDHash) (stored.IDPlace, bool) {
	if s := t.shard(id); len(s.ids) > 0 {
		if found, _ := s.find(id); found != nil {
			return found.Place, true
		}
	}
	return stored.IDPlace{}, false
}

// put adds or replaces an id. It calls newFilter only if it must rebuild the shard.
func (t *idTable) put(id stored.ID, newFilter func() idFilter) {
	s := t.shard(id.Hash)
	if len(s.ids) == cap(s.ids) {
		s.rebuild(newFilter())
	}
	s.put(&id)
}

func (s *idShard) put(id *stored.ID) {
	found, slot := s.find(id.Hash)
	if found != nil {
		hides := found.Place.Hides
		*found = *id
		found.Place.Hides = found.Place.Hides || hides
		return
	}
	s.ids = append(s.ids, *id)
	s.slots[slot] = uint32(id.Hash.High)&^s.mask | uint32(len(s.ids))
}

// rebuild removes the ids for which keeps is false, and leaves room for as many new ids as it keeps.
func (s *idShard) rebuild(keeps idFilter) {
	const leastIDs = 12
	kept := slices.DeleteFunc(s.ids, func(id stored.ID) bool { return !keeps(id.Place) })
	size := max(2*len(kept), leastIDs)
	s.ids = make([]stored.ID, 0, size)
	s.slots = make([]uint32, size+size/3)
	s.mask = 1<<bits.Len(uint(size)) - 1
	for i := range kept {
		s.put(&kept[i])
	}
}

// sweep removes all ids for which keeps is false.
func (t *idTable) sweep(keeps idFilter) {
	for i := range t {
		if len(t[i].ids) > 0 {
			t[i].rebuild(keeps)
		}
	}
}

func (t *idTable) len() (n int) {
	for i := range t {
		n += len(t[i].ids)
	}
	return n
}

// sorted returns the ids for which keeps is true, sorted.
func (t *idTable) sorted(keeps idFilter) []stored.ID {
	all := slices.Grow([]stored.ID(nil), t.len())
	var kept []stored.ID
	for i := range t {
		kept = kept[:0]
		for _, id := range t[i].ids {
			if keeps(id.Place) {
				kept = append(kept, id)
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
