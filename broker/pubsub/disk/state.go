package disk

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A state is the result of all changes in a log. It shares its payloads with the engine. A compaction writes this
// state, not the engine's, because it needs the state at one point of the log, and must not hold the topics' locks.
type state struct {
	topics  []*topicState    // by number
	numbers map[string]int64 // name => number
	size    int64            // the frames of a snapshot have at most this many bytes

	// isLent is true while a snapshot shares the lists of payloads and dead letters. Their items must not change then.
	isLent bool
}

type topicState struct {
	name     string
	retain   int
	earliest int64
	payloads []string
	cursors  map[engine.CursorID]*engine.KeptCursor
}

// end returns the offset of the topic's next message.
func (t *topicState) end() int64 { return t.earliest + int64(len(t.payloads)) }

// maxNumber limits offsets and the IDs of dead letters, so that there are always larger ones.
const maxNumber = 1 << 62

var errMisplaced = errors.New("it does not fit the changes before it")

func newState() *state { return &state{numbers: map[string]int64{}, size: jumpSize} }

// checkState fails if no broker can have these topics, so that a replay would refuse their snapshot.
func checkState(topics []engine.KeptTopic) error {
	s := newState()
	for c := range changesOf(topics) {
		if !s.allows(c) {
			return errors.New("the state of the topic " + topics[c.topic].Name + " is inconsistent")
		}
		s.apply(c)
	}
	return nil
}

// allows reports whether the change leads to a state that a broker can load.
func (s *state) allows(c *change) bool {
	if c.offset < 0 || c.offset > maxNumber {
		return false
	}
	if c.kind == topicFrame {
		_, exists := s.numbers[c.text]
		limits := broker.Limits{KafkaLimits: true}
		isNew := !exists && c.topic == int64(len(s.topics))
		return isNew && c.retain >= 0 && limits.CheckName("topic", c.text) == nil
	}
	if c.topic < 0 || c.topic >= int64(len(s.topics)) {
		return false
	}
	t := s.topics[c.topic]
	if c.kind == messageFrame {
		follows := c.offset == t.end() || (len(t.payloads) == 0 && c.offset > t.end())
		return follows && 0 <= c.removes && c.removes <= int64(len(t.payloads))
	}
	p := c.progress
	least := min(p.Next, int64(p.Attempts), p.Lost, p.Again, int64(p.Retries))
	hasWrongID := slices.ContainsFunc(c.add, func(l engine.DeadLetter) bool { return l.ID < 1 || l.ID > maxNumber })
	return least >= 0 && p.Next <= t.end() && p.Again <= maxNumber && !hasWrongID
}

// growth returns at least the bytes that a change adds to size. The state must allow the change.
func (s *state) growth(c *change) (bytes int64) {
	switch c.kind {
	case topicFrame:
		return topicOverhead + int64(len(c.text))
	case messageFrame:
		for _, payload := range s.topics[c.topic].payloads[:c.removes] {
			bytes -= messageOverhead + int64(len(payload))
		}
		return bytes + messageOverhead + int64(len(c.text))
	case forgetFrame:
		return 0
	}
	for _, l := range c.add {
		bytes += deadLetterSize(c.cursor, l)
	}
	cursor := s.topics[c.topic].cursors[c.cursor]
	if cursor == nil {
		return bytes + cursorOverhead + int64(len(c.cursor.Name))
	}
	if len(c.drop) > 0 { // the first one is enough, because the engine drops more only if it adds none
		if i, exists := findDeadLetter(cursor.Letters, c.drop[0]); exists {
			bytes -= deadLetterSize(c.cursor, cursor.Letters[i])
		}
	}
	return bytes
}

// apply applies a change that the state allows.
func (s *state) apply(c *change) {
	if c.kind == topicFrame {
		s.numbers[c.text] = c.topic
		s.topics = append(s.topics, &topicState{
			name: c.text, retain: c.retain, earliest: c.offset, cursors: map[engine.CursorID]*engine.KeptCursor{},
		})
		s.size += topicOverhead + int64(len(c.text))
		return
	}
	t := s.topics[c.topic]
	switch c.kind {
	case messageFrame:
		s.removeFirst(t, c.removes)
		t.payloads = append(t.payloads, c.text)
		t.earliest = c.offset + 1 - int64(len(t.payloads))
		s.size += messageOverhead + int64(len(c.text))
	case saveFrame:
		s.save(t, c)
	case forgetFrame:
		if cursor := t.cursors[c.cursor]; cursor != nil {
			for _, l := range cursor.Letters {
				s.size -= deadLetterSize(c.cursor, l)
			}
			s.size -= cursorOverhead + int64(len(c.cursor.Name))
			delete(t.cursors, c.cursor)
			s.release(t, cursor.Progress)
		}
	}
}

func (s *state) removeFirst(t *topicState, messages int64) {
	for _, payload := range t.payloads[:messages] {
		s.size -= messageOverhead + int64(len(payload))
	}
	t.payloads = dropFront(t.payloads, int(messages), s.isLent)
	t.earliest += messages
}

// release removes the messages that only a cursor with this earlier progress has kept. The engine says what to remove
// only with the next message, which may never come.
func (s *state) release(t *topicState, before engine.Progress) {
	first := t.end() - int64(t.retain)
	if t.retain == 0 || !before.Keeps || before.Next > t.earliest || first <= t.earliest {
		return
	}
	for _, cursor := range t.cursors {
		if cursor.Progress.Keeps {
			first = min(first, cursor.Progress.Next)
		}
		if first <= t.earliest {
			return
		}
	}
	s.removeFirst(t, first-t.earliest)
}

func (s *state) save(t *topicState, c *change) {
	cursor := t.cursors[c.cursor]
	if cursor == nil {
		cursor = &engine.KeptCursor{ID: c.cursor}
		t.cursors[c.cursor] = cursor
		s.size += cursorOverhead + int64(len(c.cursor.Name))
	}
	before := cursor.Progress
	cursor.Progress = c.progress
	if before != c.progress { // a snapshot repeats the progress, and may not have all cursors yet
		s.release(t, before)
	}
	// A snapshot may share the list, so a change anywhere but at its ends makes a new one.
	for _, l := range c.add {
		l = engine.DeadLetter{ID: l.ID, Offset: l.Offset, Payload: l.Payload, Attempts: l.Attempts, Error: l.Error}
		s.drop(cursor, l.ID)
		s.size += deadLetterSize(c.cursor, l)
		i, _ := findDeadLetter(cursor.Letters, l.ID)
		if i < len(cursor.Letters) {
			cursor.Letters = slices.Clip(cursor.Letters)
		}
		cursor.Letters = slices.Insert(cursor.Letters, i, l)
	}
	if len(c.drop) == 1 {
		s.drop(cursor, c.drop[0])
	} else if len(c.drop) > 1 {
		s.dropMany(cursor, c.drop)
	}
}

// dropMany removes the dead letters with one copy of the list.
func (s *state) dropMany(cursor *engine.KeptCursor, ids []int64) {
	ids = slices.Sorted(slices.Values(ids))
	var kept []engine.DeadLetter
	for _, l := range cursor.Letters {
		if _, isDropped := slices.BinarySearch(ids, l.ID); isDropped {
			s.size -= deadLetterSize(cursor.ID, l)
		} else {
			kept = append(kept, l)
		}
	}
	cursor.Letters = kept
}

// drop removes a dead letter if it exists.
func (s *state) drop(cursor *engine.KeptCursor, id int64) {
	i, exists := findDeadLetter(cursor.Letters, id)
	if !exists {
		return
	}
	s.size -= deadLetterSize(cursor.ID, cursor.Letters[i])
	if i == 0 {
		cursor.Letters = dropFront(cursor.Letters, 1, s.isLent)
	} else {
		cursor.Letters = slices.Concat(cursor.Letters[:i], cursor.Letters[i+1:])
	}
}

func findDeadLetter(list []engine.DeadLetter, id int64) (index int, exists bool) {
	return slices.BinarySearchFunc(list, id, func(l engine.DeadLetter, id int64) int { return cmp.Compare(l.ID, id) })
}

func deadLetterSize(cursor engine.CursorID, l engine.DeadLetter) int64 {
	return deadLetterOverhead + int64(len(cursor.Name)+len(l.Payload)+len(l.Error))
}

// dropFront removes the first n items, and releases their payloads unless a snapshot needs them.
func dropFront[T any](list []T, n int, isLent bool) []T {
	if n == len(list) {
		return nil
	}
	if !isLent {
		clear(list[:n])
	}
	return list[n:]
}

// snapshot returns the topics. It shares their lists, so its time does not depend on the number of messages.
func (s *state) snapshot() (topics []engine.KeptTopic) {
	for _, t := range s.topics {
		kept := engine.KeptTopic{
			Name: t.name, Options: engine.TopicOptions{Retain: t.retain}, Earliest: t.earliest, Payloads: t.payloads,
		}
		for _, id := range slices.SortedFunc(maps.Keys(t.cursors), compareCursors) {
			kept.Cursors = append(kept.Cursors, *t.cursors[id])
		}
		topics = append(topics, kept)
	}
	return topics
}

// compareCursors puts subscriptions before groups, and short names before long ones.
func compareCursors(a, b engine.CursorID) int {
	switch {
	case a.Group == b.Group:
		return cmp.Or(len(a.Name)-len(b.Name), strings.Compare(a.Name, b.Name))
	case b.Group:
		return -1
	}
	return 1
}
