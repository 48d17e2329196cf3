package engine

import (
	"fmt"
	"log/slog"
	"slices"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// load restores the state from the journal (PS-15). The cursors have no members
// yet.
func (e *Engine) load() error {
	kept, err := e.journal.Load()
	if err != nil {
		return err
	}
	for _, k := range kept {
		if err := e.checkLimits(&k); err != nil {
			return err
		}
		t := newTopic(e, k.Name, k.Options)
		t.log.StartAt(k.Earliest)
		for _, payload := range k.Payloads {
			t.log.Append(payload)
		}
		for _, c := range k.Cursors {
			t.restore(c)
		}
		t.trim() // a journal may remove released messages only with the next message
		e.add(t)
	}
	if deferrer, ok := e.journal.(SyncDeferrer); ok {
		e.position, e.commit = deferrer.DeferSyncs()
	}
	return nil
}

// checkLimits returns an error if a broker with other options has stored what this one cannot
// return. Longer payloads are no problem.
func (e *Engine) checkLimits(k *KeptTopic) error {
	payloads := slices.Clone(k.Payloads)
	for _, c := range k.Cursors {
		for _, deadLetter := range c.Letters {
			payloads = append(payloads, deadLetter.Payload)
		}
	}
	for _, payload := range payloads {
		if e.limits.CheckText("payload", payload) != nil {
			return &broker.ArgumentError{
				Argument: "binary",
				Reason:   fmt.Sprintf("must be set, because the topic %q has payloads that are not UTF-8", k.Name),
			}
		}
	}
	return nil
}

// A conflict is a topic that has other options than a call of CreateTopic has asked for.
type conflict struct {
	topic  string
	wanted TopicOptions
}

// compare returns a warning if the journal has the topic with other options, but only once for the same options.
func (e *Engine) compare(t *topic, wanted TopicOptions) *notice.Entry {
	if e.options.Journal == nil || wanted.Retain == t.retain {
		return nil
	}
	if _, isKnown := e.conflicts.LoadOrStore(conflict{t.name, wanted}, nil); isKnown {
		return nil
	}
	warning := &notice.Entry{Level: slog.LevelWarn, Message: "the topic exists with another retain"}
	warning.Attributes = []slog.Attr{
		slog.String("topic", t.name),
		slog.String("retain", describeRetain(t.retain)),
		slog.String("wanted", describeRetain(wanted.Retain)),
		slog.String("advice", "a topic keeps its retain, so use a new topic to change it"),
	}
	return warning
}

func describeRetain(retain int) string {
	if retain == 0 {
		return "all"
	}
	return strconv.Itoa(retain)
}

func (t *topic) restore(k KeptCursor) {
	c := &cursor{id: k.ID, topic: t, progress: k.Progress, deadLetters: k.Letters, lastID: k.Progress.Again}
	if last := len(k.Letters) - 1; last >= 0 {
		c.lastID = max(c.lastID, k.Letters[last].ID)
	}
	t.cursors[k.ID] = c
	if t.retain > 0 {
		t.keepers.update(c, Progress{}, c.progress)
	}
}

// State returns what a [Journal] stores: the topics in the order of their creation, with
// their cursors in any order. It is the state at one instant, even if other goroutines use
// the engine. They wait while State copies the lists of messages; it does not copy payloads.
func (e *Engine) State() (kept []KeptTopic, err error) {
	err = e.atOneInstant(func() {
		for _, t := range e.order {
			kept = append(kept, t.state())
		}
	})
	return kept, err
}

func (t *topic) state() KeptTopic {
	k := KeptTopic{Name: t.name, Options: TopicOptions{Retain: t.retain}, Earliest: t.log.Base()}
	k.Payloads = slices.Grow(k.Payloads, t.log.Len())
	for o := t.log.Base(); o < t.log.Next(); o++ {
		k.Payloads = append(k.Payloads, *t.log.At(o))
	}
	for id, c := range t.cursors {
		progress := c.progress
		progress.Next = min(progress.Next, t.log.Next()) // it may be past pending messages
		k.Cursors = append(k.Cursors, KeptCursor{ID: id, Progress: progress, Letters: slices.Clone(c.deadLetters)})
	}
	return k
}

// noJournal stores nothing. It is used if Options.Journal is nil.
type noJournal struct{}

func (noJournal) Load() ([]KeptTopic, error)                                   { return nil, nil }
func (noJournal) CreateTopic(string, TopicOptions) error                       { return nil }
func (noJournal) Append(string, int64, string, int64) error                    { return nil }
func (noJournal) Save(string, CursorID, Progress, []DeadLetter, []int64) error { return nil }
func (noJournal) Forget(string, CursorID) error                                { return nil }
func (noJournal) Close() error                                                 { return nil }
