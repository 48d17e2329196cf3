package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
)

var errDisk = errors.New("the disk failed")

// A memoryJournal is a journal in memory that can fail on demand.
type memoryJournal struct {
	mu     sync.Mutex
	topics []*KeptTopic
	closed int

	failIn int           // number of the next call that fails, from 1; 0 for none
	calls  []journalCall // since failOn
}

// A journalCall is a call of Save or Forget.
type journalCall struct {
	topic  string
	cursor CursorID
	forget bool
	kept   bool // whether it succeeded
}

func byID(a, b KeptCursor) int {
	return cmp.Or(cmp.Compare(a.ID.Name, b.ID.Name), cmp.Compare(fmt.Sprint(a.ID.Group), fmt.Sprint(b.ID.Group)))
}

func (r *memoryJournal) Load() ([]KeptTopic, error) {
	err := r.begin()
	defer r.mu.Unlock()
	if err != nil {
		return nil, err
	}
	return r.state(), nil
}

func (r *memoryJournal) state() []KeptTopic {
	var topics []KeptTopic
	for _, t := range r.topics {
		k := *t
		k.Payloads = slices.Clone(t.Payloads)
		k.Cursors = slices.Clone(t.Cursors)
		for i := range k.Cursors {
			k.Cursors[i].Letters = slices.Clone(k.Cursors[i].Letters)
		}
		slices.SortFunc(k.Cursors, byID)
		topics = append(topics, k)
	}
	return topics
}

// withoutReleased removes the messages that are neither among the last ones nor held. A journal removes them only with
// the next message.
func withoutReleased(topics []KeptTopic) []KeptTopic {
	for i := range topics {
		t := &topics[i]
		if t.Options.Retain == 0 {
			continue
		}
		first := t.Earliest + int64(len(t.Payloads)-t.Options.Retain)
		for _, c := range t.Cursors {
			if c.Progress.Keeps {
				first = min(first, c.Progress.Next)
			}
		}
		if first > t.Earliest {
			t.Payloads, t.Earliest = t.Payloads[first-t.Earliest:], first
		}
	}
	return topics
}

// begin locks the journal and returns the error of the call.
func (r *memoryJournal) begin() error {
	r.mu.Lock()
	if r.closed > 0 {
		panic("the journal is called after it was closed")
	}
	if r.failIn == 0 {
		return nil
	}
	r.failIn--
	if r.failIn > 0 {
		return nil
	}
	return errDisk
}

// failOn makes one of the following calls fail: the next call if call is 1, the one
// after it if call is 2, and none if it is 0.
func (r *memoryJournal) failOn(call int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failIn = call
	r.calls = nil
}

func (r *memoryJournal) CreateTopic(topic string, options TopicOptions) error {
	err := r.begin()
	defer r.mu.Unlock()
	if err != nil {
		return err
	}
	r.topics = append(r.topics, &KeptTopic{Name: topic, Options: options})
	return nil
}

func (r *memoryJournal) Append(topic string, offset int64, payload string, earliest int64) error {
	err := r.begin()
	defer r.mu.Unlock()
	if err != nil {
		return err
	}
	t := r.find(topic)
	if offset != t.Earliest+int64(len(t.Payloads)) || earliest < t.Earliest {
		panic(fmt.Sprintf("offset %d, earliest %d, after %d messages from %d", offset, earliest, len(t.Payloads),
			t.Earliest))
	}
	t.Payloads = slices.Clone(append(t.Payloads, payload)[earliest-t.Earliest:])
	t.Earliest = earliest
	return nil
}

func (r *memoryJournal) Save(topic string, id CursorID, progress Progress, add []DeadLetter, drop []int64) error {
	err := r.begin()
	defer r.mu.Unlock()
	r.calls = append(r.calls, journalCall{topic, id, false, err == nil})
	if err != nil {
		return err
	}
	c := r.find(topic).find(id)
	c.Progress = progress
	for _, gone := range drop {
		i := c.deadLetterIndex(gone)
		c.Letters = slices.Delete(c.Letters, i, i+1)
	}
	c.Letters = append(c.Letters, add...)
	return nil
}

func (r *memoryJournal) Forget(topic string, id CursorID) error {
	err := r.begin()
	defer r.mu.Unlock()
	r.calls = append(r.calls, journalCall{topic, id, true, err == nil})
	if err != nil {
		return err
	}
	t := r.find(topic)
	t.Cursors = slices.DeleteFunc(t.Cursors, func(c KeptCursor) bool { return c.ID == id })
	return nil
}

func (r *memoryJournal) Close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed++
	return nil
}

func (r *memoryJournal) find(topic string) *KeptTopic {
	return r.topics[slices.IndexFunc(r.topics, func(t *KeptTopic) bool { return t.Name == topic })]
}

// find returns the cursor, which it adds if necessary.
func (t *KeptTopic) find(id CursorID) *KeptCursor {
	i := slices.IndexFunc(t.Cursors, func(c KeptCursor) bool { return c.ID == id })
	if i < 0 {
		i = len(t.Cursors)
		t.Cursors = append(t.Cursors, KeptCursor{ID: id})
	}
	return &t.Cursors[i]
}

func (c *KeptCursor) deadLetterIndex(id int64) int {
	return slices.IndexFunc(c.Letters, func(l DeadLetter) bool { return l.ID == id })
}
