package core

import (
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A timing says whether and how a record is delayed, and whether it replaces another.
type timing struct {
	due        int64 // 0 if the record is not delayed
	isRelative bool  // it has the option Delay
	replaces   bool  // it has the option Replace or Latest
	isLatest   bool  // it has the option Latest
}

// option returns the name of the option with which the record replaces another.
func (when timing) option() string {
	if when.isLatest {
		return "latest"
	}
	return "replace"
}

// timingOf validates the options that delay a record. now returns the time of the call.
func timingOf(o *base.SendOptions, now func() int64) (timing, error) {
	when := timing{isRelative: o.Delay != 0, replaces: o.Replace || o.Latest, isLatest: o.Latest}
	if err := base.CheckDelay("delay", o.Delay); err != nil {
		return when, err
	}
	// The time 0 stands for no not_before in the C interface, and must mean the same in Go.
	switch hasPoint := !o.NotBefore.IsZero() && !o.NotBefore.Equal(time.UnixMilli(0)); {
	case hasPoint && when.isRelative:
		return when, base.Invalid("delay", "cannot be combined with not_before")
	case hasPoint:
		if err := base.CheckTime("not_before", o.NotBefore); err != nil {
			return when, err
		}
		when.due = o.NotBefore.UnixMilli()
		if o.NotBefore.After(time.UnixMilli(when.due)) { // rounds up, because a record must never come early
			when.due++
		}
	case when.isRelative:
		when.due = now() + 1 + base.Milliseconds(o.Delay) // the time is rounded down
	}
	switch {
	case when.replaces && o.ID == "":
		return when, base.Invalid(when.option(), "needs an id")
	case when.replaces && !when.isLatest && when.due == 0:
		return when, base.Invalid("replace", "needs a delay or a not_before above 0; the current time means at once")
	}
	return when, nil
}

// sendDelayed delays the sender's record (EX-27), in place of the old one.
func (s *Sender) sendDelayed(when timing, old *replacement) (base.Receipt, error) {
	t := s.state
	var r room
	err := t.account.asIfCancelled(old.delayed, func() error {
		r = t.delayRoom(old.delayed)
		if r.fitsOne(s.partition) {
			return nil
		}
		return t.delaysFullError(s.partition)
	})
	if err != nil {
		return base.Receipt{}, err
	}
	t.replace(old)
	return t.delay(t.takeTurn(s.partition, &r), s.record, s.id, when), nil
}

// sendTimed sends a batch that has delayed records or the option Latest, in place of the old records. It never waits
// (EX-40).
func (s *Sender) sendTimed(old *replacement) error {
	t := s.state
	b := s.batch
	delayed := b.needOf(true)
	freed, cause := old.delayed, "delayed records"
	if slices.ContainsFunc(b.timings, func(when timing) bool { return when.isLatest && when.due == 0 }) {
		freed, cause = t.freedForLatest(old), "latest"
	}
	var inLog, inDelays room
	err := t.account.asIfCancelled(freed, func() error {
		inLog = t.roomFor(nil)
		inDelays = t.delayRoom(old.delayed)
		switch {
		case !inDelays.holds(&delayed):
			return t.delayedBatchError(&inDelays, &delayed)
		case !inLog.fits(s):
			return fmt.Errorf("%w; a batch with %s does not wait for room", s.fullError(), cause)
		}
		return nil
	})
	if err == nil {
		t.replace(old)
		inDelays.setAside(&delayed)
		t.publishBatch(b, &inLog, &inDelays)
	}
	return err
}

// delayRoom returns the room for delayed records, including the room of the replaced ones.
func (t *topicState) delayRoom(replaced []*delayedRecord) (r room) {
	if t.account.budget.isFull() {
		return r
	}
	for _, d := range replaced {
		r.free[d.partition]++
	}
	for i := range t.partitions {
		free := r.free[i] + t.capacity
		if t.delays != nil {
			free -= t.delays.partitions[i].count
		}
		r.free[i] = max(free, 0) // a salvage may exceed the capacity
		r.all += int64(r.free[i])
	}
	return r
}

func (t *topicState) delaysFullError(partition int) error {
	if t.account.budget.isFull() {
		return t.budgetError()
	}
	return fmt.Errorf("%w: %s of topic %q has %d delayed records, as many as capacity_per_partition allows; %s",
		broker.ErrFull, partitionName(partition), t.name, t.capacity, t.adviseOnDelays())
}

func (t *topicState) adviseOnDelays() string {
	return "let a worker take those that are due, cancel some, or " + base.HowToRaise("capacity", t.replicated.home())
}

func (t *topicState) delayedBatchError(r *room, d *need) error {
	if t.account.budget.isFull() {
		return t.budgetError()
	}
	free, wanted, where := r.all, d.records, "the partitions"
	if lacks := r.lacking(d); lacks != nil {
		free, wanted, where = int64(r.free[lacks.partition]), lacks.records, partitionName(lacks.partition)
	}
	return fmt.Errorf("%w: room for %d of %d delayed records in %s of topic %q, because capacity_per_partition "+
		"is %d; %s", broker.ErrFull, free, wanted, where, t.name, t.capacity, t.adviseOnDelays())
}
