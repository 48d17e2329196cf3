package service

import (
	"hash/maphash"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// namingReturns is how often a record must be given back in one attempt until the log names it (SV-39).
	namingReturns = 10
	// delayedNameGap limits the names after a release with a delay, because an outage may affect every record.
	delayedNameGap = time.Minute
)

const keepsReturningHere = "the workers of this process have given it back ten times; it may stop other keys"

// Returns counts how often the services and loops of one broker have given a record back without an attempt. A program
// that starts its loop again after an error has a new service each time, so this object outlives the services. A file
// or a cluster has another count, for the workers of different connections (CL-18). A nil Returns counts nothing.
type Returns struct {
	due atomic.Int32 // the number of counts with isDue; while it is 0, taking a record needs no lock

	mu            sync.Mutex // guards everything below
	counts        map[attemptOf]returnCount
	nextDelayName time.Time
}

type attemptOf struct {
	topic, group       string
	partition, attempt int
	offset             int64
	attributes         uint64 // their hash, which has the time of the send, because a new topic repeats the offsets
}

var attributesSeed = maphash.MakeSeed()

func (r *Record) attemptIn(g *Group) attemptOf {
	return attemptOf{g.Topic, g.Name, r.Partition, r.Attempt, r.Offset, maphash.String(attributesSeed, r.Attributes)}
}

type returnCount struct {
	times          int
	delivery       int64 // the last that was counted, because several stops may give up on the same handler
	isDue, isNamed bool
}

// add counts a settlement if it is a release. Call it first, because the record may come again at once.
func (r *Returns) add(g *Group, d *Delivery, outcome Outcome, delay time.Duration) {
	if r == nil || outcome != Release || !d.isInFlight() {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.counts == nil || len(r.counts) == maxRemembered { // forgets the many records that have come back only once
		r.counts = map[attemptOf]returnCount{}
		r.due.Store(0)
	}
	key := d.attemptIn(g)
	c := r.counts[key]
	if c.delivery == d.Delivery || c.isDue || c.isNamed {
		return
	}
	isDue := c.times+1 >= namingReturns && (delay == 0 || !time.Now().Before(r.nextDelayName))
	r.counts[key] = returnCount{times: c.times + 1, delivery: d.Delivery, isDue: isDue}
	if isDue {
		r.due.Add(1)
	}
	if isDue && delay > 0 {
		r.nextDelayName = time.Now().Add(delayedNameGap)
	}
}

// takeDue reports whether the worker that has taken the record must name it.
func (r *Returns) takeDue(g *Group, record *Record) bool {
	if r == nil || r.due.Load() == 0 {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	key := record.attemptIn(g)
	if !r.counts[key].isDue {
		return false
	}
	r.counts[key] = returnCount{isNamed: true}
	r.due.Add(-1)
	return true
}
