package timeline

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A place identifies a track.
type place struct {
	topic  string
	reader string // a group, subscription or member; "" for the log of the topic
	part   int    // a partition, whole or deadLetters
	detail string // a key in the partition's window, its delayed records or its history; otherwise ""
}

const (
	whole       = -1
	deadLetters = math.MaxInt
)

func comparePlaces(a, b place) int {
	return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.reader, b.reader), cmp.Compare(a.part, b.part), cmp.Compare(a.detail, b.detail))
}

func (p place) String() string {
	name := cmp.Or(p.reader, "log") + when(p.topic != "", " · %s", p.topic)
	if p.part == deadLetters {
		return name + " dead"
	}
	return name + when(p.part != whole, "/%d", p.part) + when(p.detail != "", " %s", p.detail)
}

// event sets a track for each partition of each group, coloured by its owner.
func (r *recorder) event(m *model.Event) {
	offset := func(l model.EventLetter) string {
		return fmt.Sprint("#", l.Offset) + when(l.Partition > 0, " of /%d", l.Partition)
	}
	for name, topic := range m.Topics {
		for p, partition := range topic.Partitions {
			retained := int64(len(partition.Retained))
			isFull := retained == m.Capacity || (retained > 0 && m.IsFull())
			r.log(place{name, "", p, ""}, partition.Next-retained, partition.Next, isFull)
			if topic.Retention.IsOn() && len(partition.History) > 0 { // without limits, users see a backlog
				r.log(place{name, "", p, "history"}, partition.History[0].Offset, partition.Next-retained, false)
			}
			if len(partition.Delayed) > 0 {
				due := func(d model.EventDelayed) string { return fmt.Sprint(d.Due) }
				r.set(place{name, "", p, "delayed"}, Cell{Text: "due at " + list(partition.Delayed, due) + when(partition.Overdue, ", no room")})
			}
		}
		for group, g := range topic.Groups {
			if g.Paused {
				r.set(place{name, group, whole, ""}, Cell{Text: "paused"})
			}
			for p, c := range g.Cursors {
				if g.ByKey() {
					r.window(name, group, p, g.Windows[p], c.Committed)
					continue
				}
				text := position(c.Committed, c.Attempts)
				if c.InFlight == model.LetterInFlight {
					text = "▶ dead letter"
				} else if c.InFlight != model.NoDelivery {
					text = delivery(c.InFlight, c.Attempts+1)
				}
				text += when(c.Previous != "", " with %s", c.Previous)
				text = when(c.Owner != "", "%s: ", c.Owner) + text + when(c.BackoffEnd > 0 && c.InFlight == model.NoDelivery, ", rests until %d", c.BackoffEnd)
				r.set(place{name, group, p, ""}, Cell{c.Owner, text, c.InFlight != model.NoDelivery})
			}
			r.letters(name, group, list(g.DeadLetters, offset), list(g.Again, offset))
		}
	}
}

// window sets the track of a partition of a group ordered by key, and a track for each key in its window.
// A key is coloured by the member that has its record in flight.
func (r *recorder) window(topic, group string, p int, window model.EventWindow, next int64) {
	r.set(place{topic, group, p, ""}, Cell{Text: fmt.Sprint("reads #", next)})
	byKey := map[string][]model.EventEntry{}
	for _, entry := range window {
		key := "no key"
		if entry.Key != "" {
			key = "key " + Clip(wire.Format(entry.Key))
		}
		byKey[key] = append(byKey[key], entry)
	}
	for key, entries := range byKey {
		cell := Cell{Text: list(entries, entryText)}
		if i := slices.IndexFunc(entries, model.EventEntry.InFlight); i >= 0 {
			cell.Owner, cell.InFlight = entries[i].Holder, true
		}
		r.set(place{topic, group, p, key}, cell)
	}
}

func entryText(e model.EventEntry) string {
	text := fmt.Sprint("#", e.Offset) + when(e.Attempts > 0, " failed %d×", e.Attempts) + when(e.BackoffEnd > 0, " rests until %d", e.BackoffEnd)
	if e.InFlight() {
		text = e.Holder + ": " + delivery(e.Offset, e.Attempts+1)
	}
	return text + when(e.Again, " again")
}

// message sets a track for each group.
func (r *recorder) message(m *model.Message) {
	offset := func(l model.MessageDeadLetter) string { return fmt.Sprint("#", l.Offset) }
	for name, topic := range m.Topics {
		r.log(place{name, "", whole, ""}, 0, int64(len(topic.Log)), false)
		for group, g := range topic.Groups {
			text := position(g.Offset, g.Attempts)
			if g.InFlight {
				text = delivery(g.Offset, g.Attempts)
			}
			r.set(place{name, group, whole, ""}, Cell{group, text, g.InFlight})
			r.letters(name, group, list(g.DeadLetters, offset), "")
		}
	}
}

// pubsub sets a track for each subscription. Handlers run within a step, so a track shows
// the messages that its handler got since handled was counted.
func (r *recorder) pubsub(m *model.PubSub, handled map[place]int) {
	offset := func(l *model.PubSubLetter) string { return fmt.Sprint("#", l.Offset) }
	received := func(call any) string { return delivery(call.([]any)[0].(int64), call.([]any)[2].(int64)) }
	for _, topic := range m.Topics {
		r.log(place{topic.Name, "", whole, ""}, topic.FirstHeld(), topic.End(), false)
		cells := map[string]Cell{}    // by subscription
		failed := map[string]string{} // by subscription
		groups := map[*model.PubSubCursor]string{}
		for name, cursor := range topic.Groups {
			groups[cursor] = "group " + name + " "
		}
		for _, name := range topic.Disconnected {
			cells[name] = Cell{Text: "disconnected"}
		}
		for _, s := range topic.Subscriptions {
			c := s.Cursor
			cells[s.Name] = Cell{Owner: s.Name, Text: groups[c] + position(c.Next, c.Attempts) + when(c.Lost > 0, ", lost %d", c.Lost)}
			failed[s.Name] = when(c.Attempts > 0 && len(c.Members) == 1, ", failed")
			r.letters(topic.Name, s.Name, list(c.Parked, offset), list(c.Again, offset))
		}
		for name, calls := range topic.Calls {
			if calls = calls[handled[place{topic.Name, name, whole, ""}]:]; len(calls) > 0 {
				cells[name] = Cell{name, list(calls, received) + failed[name], true}
			}
		}
		for name, cell := range cells {
			r.set(place{topic.Name, name, whole, ""}, cell)
		}
	}
}

// countHandled returns how often the handler of each subscription has been called.
func countHandled(m model.System) map[place]int {
	counts := map[place]int{}
	if pubsub, is := m.(*model.PubSub); is {
		for _, topic := range pubsub.Topics {
			for name, calls := range topic.Calls {
				counts[place{topic.Name, name, whole, ""}] = len(calls)
			}
		}
	}
	return counts
}

// assignment sets a track for each topic of each member in the result of range_assign.
func (r *recorder) assignment(members map[string]any) {
	for id, value := range members {
		member, topics := wire.Format(id), value.(map[string]any)
		if len(topics) == 0 {
			r.set(place{"", member, whole, ""}, Cell{Text: "no partitions"})
		}
		for topic, partitions := range topics {
			r.set(place{wire.Format(topic), member, whole, ""}, Cell{Owner: member, Text: "partitions [" + list(partitions.([]any), wire.Format) + "]"})
		}
	}
}

// log sets the track of a log that retains the offsets from first to before next. The track
// begins with the first record.
func (r *recorder) log(track place, first, next int64, full bool) {
	switch {
	case first < next:
		r.set(track, Cell{Text: fmt.Sprint("holds #", first) + when(first < next-1, "–%d", next-1) + when(full, ", full")})
	case next > 0:
		r.set(track, Cell{Text: "empty"})
	}
}

// letters sets the track of dead letters, if there are any.
func (r *recorder) letters(topic, reader, dead, again string) {
	if text := when(dead != "", "; dead %s", dead) + when(again != "", "; again %s", again); text != "" {
		r.set(place{topic, reader, deadLetters, ""}, Cell{Text: strings.TrimPrefix(text, "; ")})
	}
}

func position(offset, failed int64) string {
	return fmt.Sprint("at #", offset) + when(failed > 0, ", failed %d×", failed)
}

func delivery(offset, attempt int64) string {
	return fmt.Sprint("▶#", offset) + when(attempt > 1, " attempt %d", attempt)
}

// list joins the items with commas, and leaves out the middle of a long list.
func list[T any](items []T, format func(T) string) string {
	if n := len(items); n > 4 {
		return list(items[:2], format) + " … " + format(items[n-1])
	}
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = format(item)
	}
	return strings.Join(texts, ", ")
}

// when returns the formatted text if the condition holds, and otherwise "".
func when(condition bool, format string, args ...any) string {
	if !condition {
		return ""
	}
	return fmt.Sprintf(format, args...)
}
