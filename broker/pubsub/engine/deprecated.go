package engine

import (
	"slices"
	"sync"
)

// A Letter is a [DeadLetter].
//
// Deprecated: Use [DeadLetter].
type Letter = DeadLetter

// WithLetters returns the progress with the redeliveries that the dead letters mark with their
// field Again. The dead letters are in ascending order of ID, and the marked ones come first.
//
// Deprecated: Store Again and Retries of [Progress] instead of marking dead letters.
func (p Progress) WithLetters(letters []Letter) Progress {
	for i, l := range letters {
		if l.ID <= p.Again { // the progress already has this redelivery
			continue
		}
		if !l.Again {
			break
		}
		if i == 0 {
			p.Retries = l.Attempts
		}
		p.Again = l.ID
	}
	return p
}

// MarkLetters adapts a journal that stores the field Again of each dead letter, but not Again
// and Retries of [Progress]. When a redelivery begins or fails, Save of that journal gets
// the dead letters once more, with Again set and with the failed attempts of the redelivery, and
// must replace them. Without MarkLetters, such a journal forgets that [Engine.Redeliver] was
// called: after a restart, the dead letters that still waited are not redelivered.
//
// Deprecated: Store all fields of [Progress] instead.
func MarkLetters(journal Journal) Journal { return &markingJournal{Journal: journal} }

// adaptIfMarked returns the journal and the state that it has loaded. It adapts both if a
// letter is marked, because only a journal that needs [MarkLetters] returns such a dead letter.
func adaptIfMarked(journal Journal, kept []KeptTopic) (Journal, []KeptTopic) {
	for _, t := range kept {
		for _, c := range t.Cursors {
			if slices.ContainsFunc(c.Letters, func(l Letter) bool { return l.Again }) {
				adapted := &markingJournal{Journal: journal}
				return adapted, adapted.unmark(kept)
			}
		}
	}
	return journal, kept
}

// A markingJournal translates between the progress of a cursor and the marks of its dead letters.
type markingJournal struct {
	Journal
	cursors sync.Map // topicCursor => *KeptCursor, as last saved; calls for one topic never overlap
}

type topicCursor struct {
	topic  string
	cursor CursorID
}

func (j *markingJournal) Load() ([]KeptTopic, error) {
	kept, err := j.Journal.Load()
	return j.unmark(kept), err
}

// unmark returns a copy of the state in which the progress has the redeliveries, and
// remembers its cursors.
func (j *markingJournal) unmark(kept []KeptTopic) []KeptTopic {
	kept = slices.Clone(kept)
	for i, t := range kept {
		kept[i].Cursors = nil
		for _, c := range t.Cursors {
			c.Progress = c.Progress.WithLetters(c.Letters)
			c.Letters = slices.Clone(c.Letters)
			for k := range c.Letters {
				c.Letters[k].Again = false
			}
			kept[i].Cursors = append(kept[i].Cursors, c)
			j.cursors.Store(topicCursor{t.Name, c.ID},
				&KeptCursor{Progress: c.Progress, Letters: slices.Clone(c.Letters)})
		}
	}
	return kept
}

func (j *markingJournal) Save(topic string, cursor CursorID, progress Progress, add []DeadLetter, drop []int64) error {
	found, _ := j.cursors.LoadOrStore(topicCursor{topic, cursor}, &KeptCursor{})
	c := found.(*KeptCursor)
	if err := j.Journal.Save(topic, cursor, progress, append(marks(c, progress), add...), drop); err != nil {
		return err
	}
	for len(c.Letters) > 0 && slices.Contains(drop, c.Letters[0].ID) { // the engine drops only the first dead letter
		c.Letters[0] = Letter{} // releases the payload
		c.Letters = c.Letters[1:]
	}
	c.Progress = progress
	c.Letters = append(c.Letters, add...)
	return nil
}

// marks returns the dead letters that change if the cursor gets this progress.
func marks(c *KeptCursor, progress Progress) (changed []Letter) {
	mark := func(l Letter, attempts int) {
		l.Again = true
		l.Attempts = attempts
		changed = append(changed, l)
	}
	if progress.Retries > c.Progress.Retries && len(c.Letters) > 0 {
		mark(c.Letters[0], progress.Retries)
	}
	if progress.Again > c.Progress.Again {
		for _, l := range c.Letters {
			if l.ID > c.Progress.Again {
				mark(l, 0)
			}
		}
	}
	return changed
}

func (j *markingJournal) Forget(topic string, cursor CursorID) error {
	err := j.Journal.Forget(topic, cursor)
	if err == nil {
		j.cursors.Delete(topicCursor{topic, cursor})
	}
	return err
}
