package engine

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// A letterJournal stores only the fields that cb97c13 has, and replaces dead letters as that
// release asks.
type letterJournal struct{ *memoryJournal }

func (j letterJournal) Save(topic string, id CursorID, progress Progress, put []Letter, drop []int64) error {
	var add []Letter
	replacements := map[int64]Letter{}
	for _, l := range put {
		deadLetters := j.find(topic).find(id).Letters
		if slices.ContainsFunc(deadLetters, func(stored Letter) bool { return stored.ID == l.ID }) {
			replacements[l.ID] = l
		} else {
			add = append(add, l)
		}
	}
	err := j.memoryJournal.Save(topic, id,
		Progress{Next: progress.Next, Attempts: progress.Attempts, Lost: progress.Lost}, add, drop)
	if err != nil {
		return err
	}
	c := j.find(topic).find(id)
	for id, l := range replacements {
		c.Letters[c.deadLetterIndex(id)] = l
	}
	return nil
}

// A progressJournal stores only the fields that 377815b has, and never replaces a dead letter.
type progressJournal struct{ *memoryJournal }

func (j progressJournal) Save(topic string, id CursorID, progress Progress, add []DeadLetter, drop []int64) error {
	if slices.ContainsFunc(add, func(l DeadLetter) bool { return l.Again }) {
		panic("the journal cannot store a marked dead letter")
	}
	return j.memoryJournal.Save(topic, id, progress, add, drop)
}

// A session is an engine with the subscription "s" of the topic "t", and a log of what it did.
type session struct {
	*Engine
	t       *testing.T
	journal func() Journal
	log     []string
}

func newSession(t *testing.T, journal func() Journal) *session {
	s := &session{t: t, journal: journal}
	s.restart()
	return s
}

// restart starts another engine on the journal, as after a crash.
func (s *session) restart() {
	var err error
	s.Engine, err = New(Options{Journal: s.journal()})
	require.NoError(s.t, err)
	_, err = s.CreateTopic("t", TopicOptions{})
	require.NoError(s.t, err)
	s.subscribe()
}

func (s *session) subscribe() {
	_, err := s.Subscribe("t", "s", nil, SubscribeOptions{})
	require.NoError(s.t, err)
}

func (s *session) record(values ...any) { s.log = append(s.log, fmt.Sprint(values...)) }

// deliver settles the next delivery, if a message waits.
func (s *session) deliver(outcome Outcome) {
	walk, err := s.Drain()
	require.NoError(s.t, err)
	defer walk.End()
	d, err := walk.Next(math.MaxInt)
	require.NoError(s.t, err)
	if d != nil {
		_, err = d.Settle(outcome, "no")
		s.record(d.Payload, " attempt ", d.Attempt, " ", err)
	}
}

// play makes random calls, some of which the store refuses, and returns the log.
func (s *session) play(seed uint64, store *memoryJournal, restarts bool) []string {
	rng := rand.New(rand.NewPCG(seed, 0))
	for i := range 400 {
		n := rng.IntN(100)
		if n < 85 && rng.IntN(10) == 0 {
			store.failOn(1)
		}
		switch {
		case n < 15:
			s.record(s.TryPublish("t", fmt.Sprint(i)))
		case n < 70:
			s.deliver(Failed)
		case n < 77:
			s.deliver(Confirmed)
		case n < 85:
			s.record(s.Redeliver("t", "s"))
		case n < 86:
			s.record(s.Unsubscribe("t", "s"))
			s.subscribe()
		case restarts:
			s.restart()
		}
		store.failOn(0)
		deadLetters, err := s.DeadLetters("t", "s")
		require.NoError(s.t, err)
		for _, l := range deadLetters {
			s.record("dead ", l.Payload, " ", l.Attempts, l.Error, l.Again)
		}
	}
	return s.log
}

// With a journal of either release, an engine that restarts does what one does that keeps running.
func TestJournalsOfReleases(t *testing.T) {
	for name, adapt := range map[string]func(*memoryJournal) Journal{
		"cb97c13": func(m *memoryJournal) Journal { return MarkLetters(letterJournal{m}) },
		"377815b": func(m *memoryJournal) Journal { return progressJournal{m} },
	} {
		for seed := range uint64(10) {
			plain := &memoryJournal{}
			store := &memoryJournal{}
			want := newSession(t, func() Journal { return plain }).play(seed, plain, false)
			got := newSession(t, func() Journal { return adapt(store) }).play(seed, store, true)
			require.Equal(t, want, got, "%s, seed %d", name, seed)
		}
	}
}

// storedDeadLetters returns a journal with the dead letters "a" and "b", of which the first may be marked.
func storedDeadLetters(marked bool) letterJournal {
	deadLetters := []Letter{{ID: 1, Payload: "a", Attempts: 1, Again: marked}, {ID: 2, Payload: "b", Attempts: 3}}
	return letterJournal{&memoryJournal{topics: []*KeptTopic{{
		Name:    "t",
		Cursors: []KeptCursor{{ID: CursorID{Name: "s"}, Letters: deadLetters}},
	}}}}
}

// The redeliveries that a journal of cb97c13 has stored continue without MarkLetters.
func TestMarkedLettersAreNoticed(t *testing.T) {
	journal := storedDeadLetters(true)
	s := newSession(t, func() Journal { return journal })
	s.deliver(Failed)
	s.record(s.Redeliver("t", "s"))
	s.restart()
	s.deliver(Confirmed)
	s.deliver(Confirmed)
	require.Equal(t, []string{"a attempt 2 <nil>", "1 <nil>", "a attempt 3 <nil>", "b attempt 1 <nil>"}, s.log)
}

// Without MarkLetters, such a journal forgets a new redelivery, but loses no dead letter.
func TestUnmarkedLettersAreDeadAgain(t *testing.T) {
	journal := storedDeadLetters(false)
	s := newSession(t, func() Journal { return journal })
	s.record(s.Redeliver("t", "s"))
	s.deliver(Confirmed)
	s.restart()
	s.deliver(Confirmed)
	require.Equal(t, []string{"2 <nil>", "a attempt 1 <nil>"}, s.log)
	deadLetters, err := s.DeadLetters("t", "s")
	require.NoError(t, err)
	require.Equal(t, []Letter{{ID: 2, Payload: "b", Attempts: 3}}, deadLetters)
}
