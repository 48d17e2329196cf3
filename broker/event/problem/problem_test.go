package problem_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

type (
	topic = event.TopicStatus
	group = event.GroupStatus
)

var now = time.Unix(1_000_000, 0)

// A stub is a broker with fixed answers, for states that are hard to reach.
type stub struct {
	remote.Internals // nil

	pending []event.PendingRecord
	readErr error
	disk    remote.Disk
	diskErr error

	suspects    []remote.Suspects
	suspectsErr error
}

func (stub) Home() string { return "file" }

func (stub) Options() broker.Options { return broker.Options{MaxBytes: 1024} }

func (s stub) Pending(string, string, int) ([]event.PendingRecord, error) {
	return s.pending, s.readErr
}

func (s stub) FailuresAfter(string, string, int64, int) ([]event.Failure, error) {
	return nil, s.readErr
}

func (s stub) OutlinePending(string, string, remote.RecordName) (any, error) {
	return s.pending, s.readErr
}

func (s stub) Suspects() ([]remote.Suspects, error) { return s.suspects, s.suspectsErr }

func (s stub) Disk() (remote.Disk, error) { return s.disk, s.diskErr }

// find returns the problems of a topic with the capacity 10.
func (s stub) find(t topic, groups ...group) ([]problem.Found, error) {
	before := remote.InternalsOf
	defer func() { remote.InternalsOf = before }()
	remote.InternalsOf = func(any) remote.Internals { return s }
	t.Capacity = 10
	t.Groups = groups
	topics := map[string]topic{"t": t}
	return problem.Find(s, topics, topics, now)
}

// kinds returns each problem's kind and number of records.
func (s stub) kinds(t topic, groups ...group) string {
	var kinds []string
	for _, p := range must(s.find(t, groups...)) {
		kinds = append(kinds, fmt.Sprintf("%s %d", p.Kind, p.Records))
	}
	return strings.Join(kinds, ", ")
}

// words returns the text and the advice of the worst problem.
func (s stub) words(t topic, groups ...group) string {
	p := must(s.find(t, groups...))[0]
	return p.Text + " " + p.Advice
}

// EX-56
func TestFind_KindsAtTheirLimits(t *testing.T) {
	m := []string{"m"}
	hung, old := now.Add(-stuckAfter), now.Add(-behindAfter)
	for i, c := range []struct {
		topic topic
		group group
		want  string
	}{
		{topic{}, group{Members: m, Lag: 3, WaitingSince: old, Damaged: 1}, "damaged 3"},
		{topic{}, group{Since: hung}, "stuck 1"},
		{topic{}, group{Since: hung, FullWindows: 1}, "stuck 1, window_full 0"},
		{topic{}, group{Retrying: 1, FullWindows: 1}, "window_full 1"},
		{topic{}, group{FullWindows: 1}, ""},
		{topic{}, group{Lag: 1}, "no_members 1"},
		{topic{}, group{Members: m, Lag: 1, InFlight: 1, WaitingSince: old}, ""},
		{topic{NextDue: old}, group{Members: m}, "behind 0"},
		{topic{NextDue: old}, group{Members: m, Lag: 1, WaitingSince: now}, "behind 1"},
		{topic{NextDue: now}, group{Members: m, Lag: 1, WaitingSince: old}, "behind 1"},
		{topic{NextDue: old, Full: 1}, group{Members: m, Lag: 1, InFlight: 1, WaitingSince: old}, "full 0"},
	} {
		assert.Equal(t, c.want, stub{}.kinds(c.topic, c.group), "row %d", i)
	}
}

func TestFind_ReadsThePendingRecord(t *testing.T) {
	r := event.PendingRecord{Reason: "busy", RestsUntil: now.Add(5 * time.Second)}
	r.Record.Attempt = 2
	s := stub{pending: []event.PendingRecord{r}}
	assert.Equal(t, "failing 1", s.kinds(topic{}, group{Retrying: 1}))
	assert.Contains(t, s.words(topic{}, group{Retrying: 2}), "2 records in all")
	assert.Contains(t, s.words(topic{}, group{Retrying: 1, DeadLetters: 10}), "may be full")

	s.pending[0].Since = now.Add(-stuckAfter)
	assert.Equal(t, "busy", must(s.find(topic{}, group{Since: s.pending[0].Since}))[0].Reason)

	r.Record.Attempt++
	s.pending = append(s.pending, r)
	assert.Equal(t, &r, must(s.find(topic{}, group{Retrying: 2}))[0].Record, "it has failed most often")
}

func TestFind_SuspectsOnlyTheRetriesThatItCannotRead(t *testing.T) {
	groups := make([]group, maxReads+3) // the first and the last are idle
	for i := 1; i <= maxReads+1; i++ {
		groups[i].Retrying = i
	}
	assert.Equal(t, fmt.Sprint("failing ", maxReads+1), stub{}.kinds(topic{}, groups...))
}

func TestFind_SurvivesOnlyDamageAndADeletedTopic(t *testing.T) {
	g := group{DeadLetters: 1}
	assert.Regexp(t, "damaged part of the file.*salvage", stub{readErr: broker.ErrDamaged}.words(topic{}, g))
	assert.Equal(t, "dead_letters 1", stub{readErr: broker.ErrInvalidArgument}.kinds(topic{}, g))
	closed := broker.ErrClosed
	for _, s := range []stub{{readErr: closed}, {diskErr: closed}, {suspectsErr: closed}} {
		_, err := s.find(topic{}, g, group{Lag: 1})
		require.ErrorIs(t, err, broker.ErrClosed)
	}
}

func TestFind_ChecksTheDisk(t *testing.T) {
	s := stub{disk: remote.Disk{Size: 500, Used: 300, Room: 100}}
	assert.Empty(t, s.kinds(topic{}))
	s.disk.Room--
	assert.Equal(t, "disk_nearly_full 0", s.kinds(topic{}))
	assert.Regexp(t, "only 99.*take 300.*500", s.words(topic{}))
	s.disk.IsFull = true
	assert.Equal(t, "disk_full 0", s.kinds(topic{}))
	assert.Contains(t, s.words(topic{}), "full, so senders fail")
	assert.Regexp(t, "histories drop.*retain", s.words(topic{History: event.History{Records: 1}}))
	s.disk.IsCluster = true
	assert.Equal(t, "disk_full 0", s.kinds(topic{}))
	assert.Regexp(t, "servers of the cluster.*max_file_store", s.words(topic{}))
}

func TestFind_NamesWhatKeepsTheMostRecords(t *testing.T) {
	s := stub{disk: remote.Disk{IsFull: true}}
	assert.Contains(t, s.words(topic{Retained: 1, Delayed: 1}), "t has no group, and the most records: 1.")
	assert.Contains(t, s.words(topic{Retained: 1, Delayed: 2}), "t has the most delayed records: 2.")
	g := group{Name: "g", Lag: 3, DeadLetters: 2}
	assert.Contains(t, s.words(topic{Retained: 1}, g), "g of t has the highest lag: 3.")
	g.Replaying = true
	assert.Contains(t, s.words(topic{Retained: 1}, g), "g of t has the most dead letters: 2.")
}

func TestFind_ReportsSuspectsAndThoseWhoWaitForThem(t *testing.T) {
	s := stub{suspects: []remote.Suspects{
		{Topic: "t", Group: "crashes", Records: 1},
		{Topic: "t", Group: "waits", Member: "m", PrimeTopic: "u", PrimeGroup: "other"},
		{Topic: "u", Group: "other", Records: 1},
	}}
	busy := func(name string, lag int) group {
		return group{Name: name, Members: []string{"m"}, Lag: lag, WaitingSince: now}
	}
	assert.Equal(t, "suspects 1, suspects 3", s.kinds(topic{}, busy("crashes", 3), busy("waits", 3), busy("other", 3)))
	assert.Empty(t, s.kinds(topic{}, busy("waits", 0)))
	assert.Regexp(t, "^1 record may have ended a process", s.words(topic{}, busy("crashes", 1)))
	assert.Regexp(t, "^m takes no other records.*group other of u", s.words(topic{}, busy("waits", 1)))

	hung := group{Name: "crashes", Lag: 1, Since: now.Add(-stuckAfter)}
	assert.Regexp(t, "(?i)restart", stub{}.words(topic{}, hung))
	assert.NotRegexp(t, "(?i)restart", must(s.find(topic{}, hung))[1].Advice, "it would count as a crash")
}

func TestFind_NamesTheGroupsThatHaveWorkers(t *testing.T) {
	waiting := group{Name: "billing", Lag: 1}
	misspelled := group{Name: "biling", Members: []string{"m"}}
	assert.NotContains(t, stub{}.words(topic{}, waiting), "Workers run only")
	assert.Contains(t, stub{}.words(topic{}, waiting, misspelled), "Workers run only: biling.")
}

// CL-13
func TestFind_TakesAChangedLimitFromTheStatus(t *testing.T) {
	assert.Equal(t, "nearly_full 0", stub{}.kinds(topic{UsedBytes: 1000}))
	assert.Empty(t, stub{}.kinds(topic{UsedBytes: 1000, BrokerMaxBytes: 2000}))
}

func TestFind_AdvisesOnlyOnWhatFillsTheTopic(t *testing.T) {
	const (
		slow   = "g has the highest lag."
		resume = "Resume g"
		replay = "replay of g"
		others = "of all topics"
		ids    = "--id-window"
		delays = "when it is due"
	)
	batch, bytes := event.Blocked{ByBatch: 1}, event.Blocked{ByBytes: 1}
	bySize, byAge := event.History{MaxBytes: 1}, event.History{Duration: time.Hour}
	pausedReplay := group{Lag: 10, Replaying: true, PausedSince: now}
	for i, c := range []struct {
		topic topic
		group group
		want  string
	}{
		{topic{Full: 1, Blocked: batch, History: bySize}, group{Lag: 10}, slow},
		{topic{Full: 1}, group{Lag: 9, PausedSince: now}, ""},
		{topic{Full: 1}, pausedReplay, resume},
		{topic{Full: 1, History: byAge}, pausedReplay, ""},
		{topic{Full: 1, History: bySize}, pausedReplay, resume + replay},
		{topic{Blocked: batch, History: bySize}, pausedReplay, resume},
		{topic{Blocked: batch}, group{Lag: 1, PausedSince: now}, resume},
		{topic{Blocked: batch}, group{PausedSince: now}, ""},
		{topic{Blocked: bytes, IDs: 7}, group{Lag: 1, PausedSince: now}, resume + others},
		{topic{Blocked: bytes, IDs: 8}, group{PausedSince: now}, others + ids},
		{topic{Blocked: event.Blocked{ForDelays: 1}}, group{}, delays},
	} {
		c.group.Name = "g"
		c.group.Members = []string{"m"}
		words := stub{}.words(c.topic, c.group)
		for _, part := range []string{slow, resume, replay, others, ids, delays} {
			assert.Equal(t, strings.Contains(c.want, part), strings.Contains(words, part), "row %d: %s", i, part)
		}
	}
	assert.Contains(t, stub{}.words(topic{Full: 1}), "No group reads")
	assert.Contains(t, stub{}.words(topic{Retained: 1}), "Start a worker")
}
