package disk_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// memory is a journal in maps, the model of the journal on disk.
type memory struct {
	names  []string // of topics, in the order of creation
	topics map[string]*memoryTopic
}

type memoryTopic struct {
	options  engine.TopicOptions
	end      int64
	payloads map[int64]string // offset => payload
	cursors  map[engine.CursorID]*memoryCursor
}

type memoryCursor struct {
	progress    engine.Progress
	deadLetters map[int64]engine.DeadLetter // ID => dead letter
}

var _ engine.Journal = (*memory)(nil)

func newMemory() *memory { return &memory{topics: map[string]*memoryTopic{}} }

func (m *memory) CreateTopic(topic string, options engine.TopicOptions) error {
	m.names = append(m.names, topic)
	m.topics[topic] = &memoryTopic{
		options: options, payloads: map[int64]string{}, cursors: map[engine.CursorID]*memoryCursor{},
	}
	return nil
}

func (m *memory) Append(topic string, offset int64, payload string, earliest int64) error {
	t := m.topics[topic]
	t.payloads[offset] = payload
	t.end = offset + 1
	maps.DeleteFunc(t.payloads, func(offset int64, _ string) bool { return offset < earliest })
	return nil
}

func (m *memory) Save(topic string, cursor engine.CursorID, progress engine.Progress, add []engine.DeadLetter,
	drop []int64) error {
	c := m.topics[topic].cursors[cursor]
	if c == nil {
		c = &memoryCursor{deadLetters: map[int64]engine.DeadLetter{}}
		m.topics[topic].cursors[cursor] = c
	}
	c.progress = progress
	for _, deadLetter := range add {
		c.deadLetters[deadLetter.ID] = deadLetter
	}
	for _, id := range drop {
		delete(c.deadLetters, id)
	}
	return nil
}

func (m *memory) Forget(topic string, cursor engine.CursorID) error {
	delete(m.topics[topic].cursors, cursor)
	return nil
}

func (m *memory) Close() error { return nil }

func (m *memory) Load() ([]engine.KeptTopic, error) {
	var kept []engine.KeptTopic
	for _, name := range m.names {
		t := m.topics[name]
		topic := engine.KeptTopic{Name: name, Options: t.options, Earliest: t.end - int64(len(t.payloads))}
		for _, offset := range slices.Sorted(maps.Keys(t.payloads)) {
			topic.Payloads = append(topic.Payloads, t.payloads[offset])
		}
		for _, id := range slices.SortedFunc(maps.Keys(t.cursors), byKey) {
			cursor := engine.KeptCursor{ID: id, Progress: t.cursors[id].progress}
			for _, deadLetter := range slices.Sorted(maps.Keys(t.cursors[id].deadLetters)) {
				cursor.Letters = append(cursor.Letters, t.cursors[id].deadLetters[deadLetter])
			}
			topic.Cursors = append(topic.Cursors, cursor)
		}
		kept = append(kept, topic)
	}
	return kept, nil
}

// byKey compares cursors in the order of Load.
func byKey(a, b engine.CursorID) int {
	return cmp.Or(cmp.Compare(fmt.Sprint(a.Group), fmt.Sprint(b.Group)), len(a.Name)-len(b.Name),
		strings.Compare(a.Name, b.Name))
}

// A call calls one method of a journal.
type call struct {
	name string
	make func(engine.Journal) error
}

// next returns a random call that an engine could make after the previous calls.
func (m *memory) next(draw func(below int) int) call {
	topic := fmt.Sprint("topic-", draw(3))
	t := m.topics[topic]
	if t == nil {
		options := engine.TopicOptions{Retain: []int{0, 4, 8}[draw(3)]}
		if topic != "topic-0" { // so that there is garbage
			options.Retain = max(options.Retain, 2)
		}
		return call{"create " + topic, func(j engine.Journal) error { return j.CreateTopic(topic, options) }}
	}
	cursor := engine.CursorID{Name: strings.Repeat("c", 1+draw(3)), Group: draw(2) == 1}
	switch draw(8) {
	case 0:
		return call{"forget", func(j engine.Journal) error { return j.Forget(topic, cursor) }}
	case 1, 2, 3:
		add := m.deadLetters(draw)
		drop := []int64{int64(draw(9))}
		if len(add) == 0 { // as in a discard
			drop = append(drop, 19-drop[0], 9)
		}
		progress := engine.Progress{
			Next:     int64(draw(int(t.end) + 1)),
			Attempts: draw(3),
			Lost:     int64(draw(3)),
			Again:    int64(draw(3)),
			Keeps:    len(add) == 1,
		}
		return call{"save", func(j engine.Journal) error { return j.Save(topic, cursor, progress, add, drop) }}
	default:
		offset := t.end
		earliest := int64(0)
		if t.options.Retain > 0 {
			earliest = max(0, offset+1-int64(t.options.Retain))
		}
		payload := fmt.Sprint(offset) + strings.Repeat("-", draw(20)*draw(20)*draw(20))
		return call{"append to " + topic, func(j engine.Journal) error {
			return j.Append(topic, offset, payload, earliest)
		}}
	}
}

func (m *memory) deadLetters(draw func(below int) int) []engine.DeadLetter {
	deadLetters := make([]engine.DeadLetter, draw(3))
	for i := range deadLetters {
		id := int64(1 + 10*i + draw(9))
		deadLetters[i] = engine.DeadLetter{
			ID: id, Offset: id, Attempts: 1 + draw(3),
			Payload: strings.Repeat("ü", draw(30)), Error: strings.Repeat("no ", draw(3)),
		}
	}
	return deadLetters
}
