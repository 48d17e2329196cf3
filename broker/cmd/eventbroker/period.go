package main

import (
	"iter"
	"time"

	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A period has the flags --since and --until of peek. A time that is not given is zero.
type period struct {
	since, until time.Time
	partitions   []event.PartitionDescription // at the start of the command; nil without until
	untimed      int                          // the records that filter has left out because they have no time
}

func (a *app) readPeriod(flags *pflag.FlagSet) (*period, error) {
	read := func(name string) (t time.Time, err error) {
		if flags.Changed(name) {
			if t, err = a.readInstant("--"+name, flags.Lookup(name).Value.String()); err != nil {
				return t, usagef("--%s: %w", name, err)
			}
		}
		return t, nil
	}
	since, err := read("since")
	if err != nil {
		return nil, err
	}
	until, err := read("until")
	if err == nil && flags.Changed("until") && !until.After(since) {
		err = usagef("--until must be later than --since")
	}
	return &period{since: since, until: until}, err
}

func (p *period) hasEnd() bool { return !p.until.IsZero() }

// readEndOffsets stores where the partitions end now, if the period has an end.
func (p *period) readEndOffsets(t *target) error {
	if !p.hasEnd() {
		return nil
	}
	topic, err := t.Describe(t.topic)
	p.partitions = topic.Partitions
	return err
}

// filter returns the records of a partition that were sent in the period. It cannot stop at the first later record,
// because senders choose the times, and their clocks differ. So it stops at the offset from readEndOffsets.
func (p *period) filter(records iter.Seq2[event.ConsumerRecord, error]) iter.Seq2[event.ConsumerRecord, error] {
	return func(yield func(event.ConsumerRecord, error) bool) {
		for r, err := range records {
			switch sent := r.Time(); {
			case err != nil:
				yield(r, err)
				return
			case r.Offset >= p.partitions[r.Partition].Next:
				return
			case sent.IsZero():
				p.untimed++
			case !sent.Before(p.since) && sent.Before(p.until):
				if !yield(r, nil) {
					return
				}
			}
		}
	}
}

// flags returns the flags for the same period, which must have an end.
func (p *period) flags() []string {
	flags := []string{"--until", p.until.UTC().Format(time.RFC3339Nano)}
	if p.since.IsZero() {
		return flags
	}
	return append([]string{"--since", p.since.UTC().Format(time.RFC3339Nano)}, flags...)
}

// warnOfLostPast warns if the topic no longer keeps the start of the period. Call it after the records are read,
// because the history may drop records while a long report runs.
func (a *app) warnOfLostPast(t *target, p *period) (err error) {
	if t.group != "" || (p.since.IsZero() && !p.hasEnd()) {
		return nil
	}
	if t.status, err = t.Inspect(t.topic); err != nil {
		return err
	}
	if gap := t.describeGap(max(event.StartAt(p.since), event.Oldest+1)); gap != "" { // Oldest asks for what is kept
		a.warn("%s", gap)
	}
	return nil
}
