package service

import (
	"context"
	"slices"
	"time"
)

// A batch has one record of each key or partition. So the backlog of one key never fills a batch, and if each batch
// waited, the backlog would move by one record for each wait. Therefore a batch waits only if no record is held back in
// its partitions (SV-20).
//
// The question costs as much as a batch, so its answer serves the whole backlog: a record at offset 10 with 99 records
// behind it means that no batch waits with an offset below 110. If other members take those records, the answer
// expires by itself.

// A partialBatch is a batch that may get more records. They are in flight, but no worker holds them yet.
type partialBatch struct {
	records []Record
	scans   int // of the holdings, before the call that took the first record
	until   time.Time
	isEnded bool        // no record can join it, for example because its own has failed before (SV-21)
	waited  bool        // it has waited for more records, so the earlier ones may be revoked
	starved bool        // the last wait has brought no record, so the group may be paused
	timer   *time.Timer // fires at until, while no call has the batch
}

func (p *partialBatch) hasRoom(size int) bool { return len(p.records) < size && !p.isEnded }

// fill adds the records that are available at once.
func (p *partialBatch) fill(ctx context.Context, member Member, size int) {
	for p.hasRoom(size) {
		if asked := min(size-len(p.records), maxTaken); p.take(ctx, member, asked, 0) < asked {
			return
		}
	}
}

// take makes one call, and returns the number of records that it has added.
func (p *partialBatch) take(ctx context.Context, member Member, maxRecords int, timeout time.Duration) int {
	_, records, err := member.NextBatch(ctx, nil, maxRecords, true, timeout)
	p.records = append(p.records, records...)
	p.isEnded = err != nil // the next batch's first call reports a real error
	return len(records)
}

// gather waits for more records. It returns false if the slice ends before the batch is complete.
func (p *partialBatch) gather(ctx context.Context, member Member, size int, slice time.Duration, began time.Time) bool {
	for p.hasRoom(size) && ctx.Err() == nil {
		wait := time.Until(p.until)
		if wait <= 0 {
			break
		}
		sliced := false
		if slice != Forever {
			wait, sliced = shorter(wait, max(slice-time.Since(began), 0))
		}
		p.waited = true
		p.starved = p.take(ctx, member, min(size-len(p.records), maxTaken), wait) == 0
		if p.starved {
			return p.isEnded || !sliced
		}
	}
	return true
}

// isInBacklog reports whether the batch must not wait, because records are held back behind it. It may add records.
func (s *Service) isInBacklog(p *partialBatch, size int) bool {
	if s.batches.isKnownBacklog(p.records) {
		return true
	}
	backlog, err := s.member.Backlog(s.state.taking)
	if err != nil {
		return true // so that the next call reports it soon
	}
	waiting := map[int]int{} // partition => its records that are not in flight
	for _, r := range p.records {
		if r.Partition < len(backlog.Partitions) && backlog.Partitions[r.Partition].waiting() > 0 {
			waiting[r.Partition] = backlog.Partitions[r.Partition].waiting()
		}
	}
	if len(waiting) == 0 {
		return false
	}
	// A record that has only just arrived is not held back, and must not end the wait.
	asked := len(p.records)
	p.fill(s.state.taking, s.member, size)
	for _, r := range p.records[asked:] {
		waiting[r.Partition]--
	}
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	if s.batches.backlogEnds == nil {
		s.batches.backlogEnds = map[int]int64{}
	}
	isHeldBack := false
	for _, r := range p.records[:asked] {
		if waiting[r.Partition] > 0 {
			isHeldBack = true
			s.batches.backlogEnds[r.Partition] = r.Offset + int64(backlog.Partitions[r.Partition].Lag)
			delete(waiting, r.Partition) // the first record has the lowest offset
		}
	}
	return isHeldBack
}

// isKnownBacklog reports whether one of the records belongs to a backlog that an earlier batch has found.
func (b *batches) isKnownBacklog(records []Record) bool {
	b.state.mu.Lock()
	defer b.state.mu.Unlock()
	return slices.ContainsFunc(records, func(r Record) bool { return r.Offset < b.backlogEnds[r.Partition] })
}

// keepPartial leaves the batch to the next call. The caller holds the lock.
func (b *batches) keepPartial(p *partialBatch) {
	b.partial = append(b.partial, p)
	slices.SortFunc(b.partial, func(x, y *partialBatch) int { return x.until.Compare(y.until) })
	p.timer = time.AfterFunc(b.timeLeft(p), b.announceComplete)
}

func (b *batches) timeLeft(p *partialBatch) time.Duration {
	if b.gathering.Err() != nil {
		return 0
	}
	return time.Until(p.until)
}

// announceComplete takes the lock, and ends the context of whenComplete.
func (b *batches) announceComplete() {
	b.state.mu.Lock()
	defer b.state.mu.Unlock()
	if b.complete != nil {
		b.signalComplete()
		b.complete = nil
	}
}

// hurry makes all batches go to their handlers without waiting for more records.
func (b *batches) hurry() {
	b.stopGathering()
	b.announceComplete()
}

// takePartial returns the incomplete batch with the earliest deadline, or nil. The caller holds the lock.
func (b *batches) takePartial() (p *partialBatch) {
	if len(b.partial) > 0 {
		p = b.partial[0]
		b.partial = b.partial[1:]
		p.timer.Stop()
	}
	return p
}

// whenComplete returns a context that ends at the deadline of an incomplete batch that no call has.
func (b *batches) whenComplete() context.Context {
	b.state.mu.Lock()
	defer b.state.mu.Unlock()
	if len(b.partial) > 0 && b.timeLeft(b.partial[0]) <= 0 {
		return expired()
	}
	if b.complete == nil {
		b.complete, b.signalComplete = context.WithCancel(context.Background())
	}
	return b.complete
}
