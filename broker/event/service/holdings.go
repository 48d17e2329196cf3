package service

import (
	"cmp"
	"context"
	"slices"
)

// holdings has the records that the workers hold, and counts their calls. The state's lock guards it. Invariants:
//
//   - While a worker may still settle a record, the record is in held or in [limits.overdue], or the worker's call
//     counts in calls. A service leaves only when calls is 0, so the leave never overtakes a settlement.
//   - No new record enters held after the stop. So a stop waits only for the handlers that had begun.
type holdings struct {
	held  deliveries // at most one record or batch for each thread
	calls int        // calls that may still settle or take a record
	scans int        // counts the checks for revoked records

	unsynced []*unsyncedRecord // the oldest first

	forgetsLate bool // Options.ForgetLate
}

// deliveries is a list, because a search among a few workers is faster than a map. The records of a batch follow its
// head, and a search skips them.
type deliveries []*Delivery

func (list deliveries) indexOf(number int64) int {
	for i := 0; i < len(list); i += list[i].count() {
		if list[i].Delivery == number {
			return i
		}
	}
	return -1
}

// find returns the single record or the head with this number, or nil.
func (list deliveries) find(number int64) *Delivery {
	if i := list.indexOf(number); i >= 0 {
		return list[i]
	}
	return nil
}

// remove removes the single record or the batch with this number, and returns the same as find.
func (list *deliveries) remove(number int64) (d *Delivery) {
	if i := list.indexOf(number); i >= 0 {
		d = (*list)[i]
		*list = slices.Delete(*list, i, i+d.count())
	}
	return d
}

// heads returns the deliveries that stand for a handler.
func heads(list []*Delivery) []*Delivery {
	return slices.DeleteFunc(list, func(d *Delivery) bool { return !d.isHead() })
}

// beginCall keeps the service from leaving until [state.endCall].
func (h *holdings) beginCall() { h.calls++ }

func (h *holdings) add(d *Delivery) { h.held = append(h.held, d) }

// isBusy reports whether a stop must wait for a worker.
func (h *holdings) isBusy() bool {
	return slices.ContainsFunc(h.held, func(d *Delivery) bool { return !h.isForgotten(d) })
}

// isForgotten reports whether one stop has given up on the handler of the delivery, and the next must not wait for it.
func (h *holdings) isForgotten(d *Delivery) bool {
	return h.forgetsLate && d.head().handlerState == handlerLate
}

// isOver reports whether the handler of the delivery no longer counts as running.
func (h *holdings) isOver(d *Delivery) bool {
	return d.head().handlerState == handlerFailed || h.isForgotten(d)
}

// handling returns the deliveries whose handlers are running, sorted by partition.
func (h *holdings) handling() []*Delivery {
	handling := slices.DeleteFunc(slices.Clone(h.held), h.isOver)
	slices.SortFunc(handling, func(a, b *Delivery) int {
		return cmp.Or(cmp.Compare(a.Partition, b.Partition), cmp.Compare(a.Delivery, b.Delivery))
	})
	return handling
}

// beginScan returns the handlers to check for a revocation. It misses the records that workers have taken but do not
// hold yet, so [Service.hold] checks these if scans has risen.
func (h *holdings) beginScan() []*Delivery {
	h.scans++
	return slices.DeleteFunc(heads(slices.Clone(h.held)), h.isOver)
}

// endCall wakes a stop that waits for the call. The caller holds the lock.
func (st *state) endCall() {
	st.holdings.calls--
	if st.life.hasStopped() {
		st.update()
	}
}

// drop removes a record or batch from held, and cancels its handler. It returns the delivery, unless that is late or
// not held, and the state that its handler had. The caller holds the lock, and calls update later.
func (st *state) drop(number int64) (d *Delivery, was deliveryState) {
	if d = st.holdings.held.remove(number); d == nil {
		return nil, handlerEnded
	}
	was = d.handlerState
	d.handlerState.step(workerMovesOn)
	d.cancel(nil)
	st.finishFailure(d.failure)
	if was == handlerLate {
		return nil, was
	}
	return d, was
}

// markLate takes the lock, and gives up on the running handlers. It first waits for the calls in progress.
func (st *state) markLate() (result Stopped) {
	st.await(context.Background(), func() bool {
		if st.holdings.calls > 0 {
			return false
		}
		result.Late = st.holdings.handling()
		for _, d := range result.Late {
			d.head().handlerState.step(stopGivesUp)
			d.recordState.step(stopGivesUp)
		}
		result.GaveUp = len(result.Late) > 0 || st.callbacks.running != ""
		st.update()
		return true
	})
	return result
}
