package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A record keeps the time at which it was sent, so its age includes its delay. To tell how long it has waited for a
// group, each partition remembers when a few of its delayed records were due. No record has entered the partition
// before an arrival at or below its offset. So the wait that follows from the arrivals is never too short.

const (
	maxArrivals = 16   // of a partition
	arrivalGap  = 1000 // the least milliseconds between two arrivals
)

// trackArrival remembers when the next record of the partition was due. A full disk has no room for that.
func (t *topicState) trackArrival(partition int, due int64) {
	if !t.replicated.tracksArrivals() || t.diskFullUntil > t.replicated.time() {
		return
	}
	if t.arrivals == nil {
		t.arrivals = make([][]stored.Arrival, len(t.partitions))
	}
	list := t.arrivals[partition]
	if len(list) > 0 && due-list[len(list)-1].Due < arrivalGap {
		return
	}
	list = append(list, stored.Arrival{Offset: t.partitions[partition].end(), Due: due})
	list = slices.Delete(list, 0, max(stored.LastArrival(list, t.partitions[partition].firstNeeded()), 0))
	if len(list) > maxArrivals {
		i := leastUseful(list)
		list = slices.Delete(list, i, i+1)
	}
	t.arrivals[partition] = list
	if t.replicated.isFile() {
		t.replicated.Estimate.AddArrival(len(t.partitions))
	}
}

// firstNeeded returns an offset below which all groups have settled the partition's records.
func (p *partition) firstNeeded() int64 {
	first := p.earliest()
	for _, g := range p.topic.groupList {
		w := g.window(p.index)
		if w.redeliveries == 0 { // only saves time
			first = min(first, w.firstOffset())
			continue
		}
		for _, e := range w.entries {
			first = min(first, e.Offset)
		}
	}
	return first
}

// leastUseful returns the arrival whose loss lengthens a wait by the smallest factor. It is neither the first nor the
// last.
func leastUseful(list []stored.Arrival) int {
	age := func(i int) float64 { return float64(list[len(list)-1].Due - list[i].Due + arrivalGap) }
	least := 1
	for i := 2; i < len(list)-1; i++ {
		if age(i-1)/age(i+1) < age(least-1)/age(least+1) {
			least = i
		}
	}
	return least
}

// NotBefore returns a time before which the record at the offset has not waited in its partition, or 0.
func (v View) NotBefore(partition int, offset int64) int64 {
	return stored.NotBefore(v.topic.arrivals, partition, offset)
}

func cloneArrivals(arrivals [][]stored.Arrival) (copied [][]stored.Arrival) {
	for _, list := range arrivals {
		copied = append(copied, slices.Clone(list))
	}
	return copied
}
