package event

import (
	"context"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// MaxReason is the number of bytes that a dead letter keeps of its reason.
const MaxReason = 512

// A Failure is a dead letter with its cause.
type Failure struct {
	Record ConsumerRecord // as it was last delivered
	Reason string         // for example the error of the handler; empty if none was given
	Member string         // that had the record
	Time   time.Time      // when it became a dead letter; zero if a client of version 0.1.0 has rejected it
}

// Failures is [Broker.DeadLetters] with the cause of each dead letter.
func (b *Broker) Failures(topic, group string) ([]Failure, error) {
	if b.remote != nil {
		return ask[[]Failure](b.remote, call{Op: "failures", Topic: topic, Group: group})
	}
	letters, err := b.letters(topic, group)
	failures := slices.Grow([]Failure(nil), len(letters))
	for _, letter := range letters {
		failures = append(failures, letter.Failure)
	}
	return failures, err
}

// Deliveries returns the delivery numbers of dead letters, for [Broker.Redeliver] and [Broker.Discard].
func Deliveries[Letter ConsumerRecord | Failure](letters []Letter) []int64 {
	numbers := make([]int64, len(letters))
	for i := range letters {
		switch letter := any(&letters[i]).(type) {
		case *ConsumerRecord:
			numbers[i] = letter.Delivery
		case *Failure:
			numbers[i] = letter.Record.Delivery
		}
	}
	return numbers
}

// SettleWith carries out one settlement of the member, and returns its result. If the record becomes a
// dead letter, it keeps the reason; see NextOptions.Reason. If now is the zero time, the call reads the
// clock. It fails like [Consumer.Next].
func (b *Broker) SettleWith(topic, group, member string, s Settlement, reason string, now time.Time) (int, error) {
	c, err := b.consumer(topic, group, member)
	if err != nil {
		return 0, err
	}
	taken, err := c.AppendNext(context.Background(), Taken{}, []Settlement{s}, 0, &NextOptions{Now: now, Reason: reason})
	if err != nil {
		return 0, err
	}
	return taken.Settled[0], nil
}

// bury adds a dead letter.
func (t *topicState) bury(m *member, letter ConsumerRecord, reason string, now int64) {
	f := Failure{Record: letter}
	if t.machine.has(handOverLevel) {
		f.Reason, f.Member, f.Time = cutReason(reason), m.name, time.UnixMilli(now)
	}
	w := m.group.work
	w.dead.add(f)
	t.machine.countLetter(&letter, len(f.Reason)+len(f.Member))
	t.countLetters(letterSize(&letter))
	w.places[letter.Partition].letters++
}

// cutReason returns a copy of the reason that is valid UTF-8, of at most MaxReason bytes (EX-21).
func cutReason(reason string) string {
	var cut strings.Builder
	for reason != "" {
		r, size := utf8.DecodeRuneInString(reason)
		if cut.Len()+size > MaxReason {
			break
		}
		if r == utf8.RuneError && size == 1 {
			r = '?'
		}
		cut.WriteRune(r)
		reason = reason[size:]
	}
	return cut.String()
}
