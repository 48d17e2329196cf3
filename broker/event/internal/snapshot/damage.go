package snapshot

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// DropDamaged reads every block, removes from the state what the damaged blocks have, and adds that to the report. The
// state must have no deliveries in flight. Afterwards, only [Fit] knows its bytes. DropDamaged changes file, but not
// the queues and lists of blocks that file shares with a running broker.
func DropDamaged(file *stored.File, from remote.BlockReader, report *remote.Damage) {
	isIntact := map[remote.Block]bool{}
	for _, name := range slices.Sorted(maps.Keys(file.Image.Topics)) {
		reader := topicReader{name, file.Image.Topics[name], file.Shelved[name], from}
		s := salvager{topicReader: reader, isIntact: isIntact, faults: map[string]bool{}, report: report}
		s.lostHeldBack = lostHeldBack{}
		s.blocks.Records = slices.Clone(s.blocks.Records)
		s.blocks.Letters = maps.Clone(s.blocks.Letters)
		groups := slices.Sorted(maps.Keys(s.topic.Groups))
		losses := len(report.Losses)
		firstKept := s.firstKept()
		for _, group := range groups { // before the logs, because they may get new offsets
			s.salvageGroup(group)
		}
		moves := make([]offsetMove, len(s.topic.Partitions))
		for i := range s.blocks.Records {
			moves[i] = s.salvageLog(i, groups)
		}
		s.salvageDelays()
		s.salvageIDs(report.Losses[losses:], firstKept, moves)
		file.Image.Topics[name] = s.topic
		file.Shelved[name] = s.blocks
	}
}

// A salvager removes the damaged blocks of one topic.
type salvager struct {
	topicReader
	isIntact map[remote.Block]bool // the blocks that were read
	faults   map[string]bool       // that are in the report
	report   *remote.Damage

	lostLetters  lostLetters
	lostHeldBack lostHeldBack
}

// isDamaged reads the block once.
func (s *salvager) isDamaged(b remote.Block) bool {
	if _, isKnown := s.isIntact[b]; !isKnown {
		_, err := s.from.Get(b)
		s.isIntact[b] = err == nil
		if errors.Is(err, broker.ErrDamaged) {
			s.addFault(b, err)
		} else {
			block.Must(b, err)
		}
	}
	return !s.isIntact[b]
}

// addFault reports a damaged block. It names a page only once for a topic, although blocks may share it.
func (s *salvager) addFault(b remote.Block, err error) {
	const format = "the %d bytes from byte %d on, a block of topic %q, are damaged or missing"
	fault := fmt.Sprintf(format, b.Size, b.Offset, s.name)
	if e, ok := errors.AsType[*remote.DamageError](err); ok && e.InCluster {
		fault = fmt.Sprintf("%s, with data of topic %q", e.Cause, s.name)
	}
	if !s.faults[fault] {
		s.faults[fault] = true
		s.report.Faults = append(s.report.Faults, fault)
	}
}

// lose reports a loss, unless its count is 0.
func (s *salvager) lose(loss remote.Loss) {
	if loss.Count > 0 {
		loss.Topic = s.name
		s.report.Losses = append(s.report.Losses, loss)
	}
}

// loseRecords reports the loss with these offsets, which are sorted.
func (s *salvager) loseRecords(loss remote.Loss, offsets []remote.Range) {
	for _, r := range offsets {
		loss.Offsets = appendRange(loss.Offsets, r)
		loss.Count += size(r)
	}
	s.lose(loss)
}

func size(r remote.Range) int64 { return r.Last - r.First + 1 }

// splitRanges returns the numbers of sorted ranges that are below the limit, and the rest.
func splitRanges(ranges []remote.Range, limit int64) (below, rest []remote.Range) {
	for _, r := range ranges {
		if r.First < limit {
			below = append(below, remote.Range{First: r.First, Last: min(r.Last, limit-1)})
		}
		if r.Last >= limit {
			rest = append(rest, remote.Range{First: max(r.First, limit), Last: r.Last})
		}
	}
	return below, rest
}

// appendRange joins the range to the last one if they touch.
func appendRange(ranges []remote.Range, r remote.Range) []remote.Range {
	if last := len(ranges) - 1; last >= 0 && ranges[last].Last+1 == r.First {
		ranges[last].Last = r.Last
		return ranges
	}
	return append(ranges, r)
}

// salvageQueue returns the queue without its damaged blocks, and the numbers of the items that these had. The items
// that are left end at the same number as before.
func (s *salvager) salvageQueue(q *block.Queue) (left block.Queue, lost []remote.Range) {
	left = block.Queue{First: q.First, End: q.End}
	for _, span := range q.Blocks {
		if !s.isDamaged(span.Block) {
			left.Blocks = append(left.Blocks, span)
			continue
		}
		r := remote.Range{First: max(span.First, q.First), Last: span.End() - 1}
		lost = appendRange(lost, r)
		left.First += size(r)
	}
	if len(lost) == 0 {
		return *q, nil
	}
	endAt(&left, q.End)
	return left, lost
}

// endAt numbers the items of a queue without holes, so that they end at this number.
func endAt(q *block.Queue, end int64) {
	q.First += end - q.End
	q.End = end
	for i := range slices.Backward(q.Blocks) {
		end -= int64(q.Blocks[i].Count)
		q.Blocks[i].First = end
	}
}

// salvageLog keeps the offsets of the partition if it loses only its first records. That also holds for the history:
// to close a hole, its older records would need offsets that windows, dead letters and users know for other records.
func (s *salvager) salvageLog(partition int, groups []string) offsetMove {
	old := s.blocks.Records[partition]
	log, lost := s.salvageQueue(&old)
	if len(lost) == 0 {
		return offsetMove{}
	}
	sent := remote.Period{
		From:  s.timeAt(partition, lost[0].First-1),
		Until: s.timeAt(partition, lost[len(lost)-1].Last+1),
	}
	ofHistory, retained := splitRanges(lost, s.earliest(partition))
	s.loseRecords(remote.Loss{Kind: remote.LostHistory, Partition: partition, Sent: sent}, ofHistory)
	loss := remote.Loss{Kind: remote.LostRecords, Partition: partition, Sent: sent}
	if len(groups) == 0 {
		s.loseRecords(loss, retained)
	}
	p := &s.topic.Partitions[partition]
	move := offsetMove{lost: lost}
	if lost[len(lost)-1].First != old.First {
		end := s.end(partition)
		from := old.First
		if lost[0].First == from {
			from = lost[0].Last + 1
		}
		s.report.Renumbered = append(s.report.Renumbered,
			remote.Renumbering{Topic: s.name, Partition: partition, From: from, To: end})
		move.shift = end - log.First
		endAt(&log, log.End+move.shift)
		p.Base += move.shift
	}
	s.blocks.Records[partition] = log
	s.moveSegments(partition, old.First, move)
	for _, name := range groups {
		loss.Group = name
		s.loseRecords(loss, s.moveGroup(name, partition, move))
		s.doubtEndings(name, partition)
		if dropped := s.topic.Groups[name].Dropped; len(dropped) > 0 && dropped[partition].Start > old.First {
			dropped[partition].Start = move.newOffset(dropped[partition].Start)
		}
	}
	return move
}

// An offsetMove says how the offsets of a partition change.
type offsetMove struct {
	lost  []remote.Range // sorted
	shift int64          // of the partition's end
}

// newOffset returns the new offset of the first record that is left from an old offset on.
func (m offsetMove) newOffset(old int64) int64 {
	offset := old + m.shift
	for _, r := range m.lost {
		offset += max(r.Last+1-max(r.First, old), 0)
	}
	return offset
}

// moveSegments fits the history to the partition's new log. first is the offset at which the old log began.
func (s *salvager) moveSegments(partition int, first int64, move offsetMove) {
	if s.topic.History == nil {
		return
	}
	if unsettled := s.unsettled(partition); unsettled > 0 {
		end := s.earliest(partition)
		s.topic.History.Open[partition] = move.newOffset(end) - move.newOffset(end-unsettled)
	}
	var left []stored.Segment
	for _, p := range s.segments(partition) {
		oldCount := p.End - first
		begin := move.newOffset(first)
		first = p.End
		if p.End = move.newOffset(p.End); p.End == begin {
			continue
		}
		if p.End-begin < oldCount {
			p.Bytes = 0
			for record := range s.records(partition, begin, p.End) {
				p.Bytes += int64(record.Size())
			}
		}
		left = append(left, p)
	}
	s.topic.History.Partitions[partition] = left
	s.topic.History = unlessUnused(s.topic.History)
}

// timeAt returns the time of an intact record of the partition's blocks, or zero if they have no such offset.
func (s *salvager) timeAt(partition int, offset int64) time.Time {
	log := s.blocks.Log(partition)
	if offset < log.First || offset >= log.End {
		return time.Time{}
	}
	return stored.ReadRecord(s.from, log, s.name, partition, offset).Frame().Time()
}

// moveGroup gives the group the new offset of its next record, and returns the lost records that it has not passed.
func (s *salvager) moveGroup(name string, partition int, move offsetMove) (ahead []remote.Range) {
	g := s.topic.Groups[name]
	p := &g.Places[partition]
	_, ahead = splitRanges(move.lost, p.Committed)
	if len(ahead) > 0 && ahead[0].First == p.Committed {
		p.Failures = 0
		p.Retries = stored.Retries{}
		g.Suspects &^= base.Bit(partition)
		g.Resting &^= base.Bit(partition)
	}
	if len(g.Windows) > 0 && g.Windows[partition].Replays > p.Committed {
		g.Windows[partition].Replays = move.newOffset(g.Windows[partition].Replays)
	}
	p.Committed = move.newOffset(p.Committed)
	s.topic.Groups[name] = g
	return ahead
}

func (s *salvager) salvageDelays() {
	d := s.topic.Delays
	if d == nil {
		return
	}
	d.Quarantined = 0
	left := 0
	for i := range d.Partitions {
		q := &d.Partitions[i]
		var runs []stored.Run
		for _, run := range q.Runs {
			if run = s.salvageRun(run, i); run.Len() > 0 {
				runs = append(runs, run)
			}
		}
		q.Runs = runs
		left += s.delayedCount(i)
	}
	if left == 0 {
		s.topic.Delays = nil
	}
}

func (s *salvager) salvageRun(old stored.Run, partition int) stored.Run {
	records, lost := s.salvageQueue(&old.Records)
	for _, r := range lost {
		loss := remote.Loss{Kind: remote.LostDelayed, Partition: partition}
		for number := old.SkipCancelled(r.First); number <= r.Last; number = old.SkipCancelled(number + 1) {
			loss.Count++
		}
		loss.Due.From = time.UnixMilli(old.Next.Due)
		if r.First > old.Records.First {
			loss.Due.From = time.UnixMilli(old.Read(s.from, r.First-1).Time.Due)
		}
		if r.Last+1 < old.Records.End {
			loss.Due.Until = time.UnixMilli(old.Read(s.from, r.Last+1).Time.Due)
		}
		s.lose(loss)
	}
	if len(lost) == 0 {
		return old
	}
	s.topic.Delays.Blocked &^= base.Bit(partition) // its first record may not be due any more
	run := old
	run.Records = records
	run.Firsts = nil
	run.Cancelled = nil
	run.Gaps = 0
	run.Freed = nil // the blocks have new numbers
	if run.Len() > 0 {
		run.Next = run.Read(s.from, records.First).Time
	}
	number := records.First
	for before := old.Records.First; old.Gaps > 0 && before < old.Records.End; before++ {
		if s.isDamaged(old.Records.SpanOf(before).Block) {
			continue
		}
		if old.IsCancelled(before) {
			run.Remove(s.from, number)
		}
		number++
	}
	return run
}
