package core

import (
	"maps"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// An idTable has ids in memory. It is split into shards, so that a sweep holds the topic's lock only briefly. Its maps
// have no pointers, so the garbage collector skips them.
type idTable [64]idShard

// An idShard has the ids whose hashes begin with the same bits.
type idShard struct {
	places map[stored.IDHash]stored.IDPlace
	swept  int // the number of ids after the last sweep
}

// leastSweep is the number of new ids that a shard gets at least between two sweeps.
const leastSweep = 32

func (t *idTable) shard(id stored.IDHash) *idShard { return &t[id.High>>58] }

func (t *idTable) get(id stored.IDHash) (stored.IDPlace, bool) {
	place, found := t.shard(id).places[id]
	return place, found
}

// put returns the shard of the id.
func (t *idTable) put(id stored.IDHash, place stored.IDPlace) *idShard {
	s := t.shard(id)
	if s.places == nil {
		s.places = map[stored.IDHash]stored.IDPlace{}
	}
	s.places[id] = place
	return s
}

// all yields the ids in no order.
func (t *idTable) all(yield func(stored.IDHash, stored.IDPlace) bool) {
	for i := range t {
		for id, place := range t[i].places {
			if !yield(id, place) {
				return
			}
		}
	}
}

// needsSweep reports whether the shard has grown by half, so that sweeps take constant time for each id.
func (s *idShard) needsSweep() bool { return len(s.places) >= s.swept+s.swept/2+leastSweep }

// sweep removes the ids that are forgotten.
func (s *idShard) sweep(isRemembered func(stored.IDPlace) bool) {
	before := len(s.places)
	maps.DeleteFunc(s.places, func(_ stored.IDHash, place stored.IDPlace) bool { return !isRemembered(place) })
	s.swept = len(s.places)
	if before > 2*leastSweep && s.swept < before/4 { // a map never shrinks
		s.places = maps.Collect(maps.All(s.places))
	}
}
