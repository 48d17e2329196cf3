package progress

import (
	"cmp"
	"slices"
	"time"
)

// A sequence names the records that a group handles one after the other.
type sequence struct {
	stage     stage
	partition int
	key       string // empty in order of partitions
}

// freeTimes returns from when on each task was due and its key was free. It leaves out the tasks whose key is not free
// yet, and the redeliveries, because the promise gives them no order. The caller holds the ledger's lock.
func freeTimes(l *ledger) map[*task]time.Duration {
	records := map[sequence][]*task{}
	redelivered := map[sequence][]span{}
	for _, k := range l.tasks {
		in := sequence{k.stage, k.position.Partition, k.key}
		if l.isByPartition(k.stage) {
			in.key = ""
		}
		if k.isRedelivery {
			redelivered[in] = append(redelivered[in], span{k.due, k.settled()})
		} else if k.due != never {
			records[in] = append(records[in], k)
		}
	}
	free := map[*task]time.Duration{}
	for in, tasks := range records {
		// Without a sign, the unknown offset of a delayed record comes last.
		slices.SortStableFunc(tasks, func(a, b *task) int {
			return cmp.Compare(uint64(a.position.Offset), uint64(b.position.Offset))
		})
		blocked := slices.Compact(redelivered[in])
		var earlier time.Duration // when the earlier records were all settled
		for _, k := range tasks {
			from := max(k.due, earlier)
			for _, b := range blocked {
				if b.from < k.settled() {
					from = max(from, b.to)
				}
			}
			if from != never {
				free[k] = from
			}
			earlier = max(earlier, k.settled())
		}
	}
	return free
}

type span struct{ from, to time.Duration }

// busySpans returns when the group had as many running handlers as there are workers for a record. The caller holds the
// ledger's lock.
func busySpans(l *ledger, stage stage) (spans []span) {
	var begins, ends []time.Duration
	for _, a := range l.attempts {
		if a.stage == stage && a.ended > a.began {
			begins = append(begins, a.began)
			ends = append(ends, a.began+l.attemptTime(min(a.ended, l.now())-a.began))
		}
	}
	slices.Sort(ends)
	// From the nth begin on, all workers are busy until the end that leaves fewer running handlers than workers.
	var last time.Duration
	workers := l.workersFor(stage)
	for n := workers; n <= len(begins); n++ {
		busy := span{max(begins[n-1], last), ends[n-workers]}
		if busy.from < busy.to {
			spans = append(spans, busy)
			last = busy.to
		}
	}
	return spans
}
