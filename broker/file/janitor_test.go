package file

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const historySize = 400_000

// manual returns a small tuning without any maintenance in the background.
func manual(disk *fakeDisk) tuning {
	tuned := small(disk)
	tuned.delay = time.Hour
	tuned.retired = 1 << 30
	return tuned
}

// leaveHistory makes a file whose last change has put records into a history, and whose only process has died. It
// returns when they have expired, unless the duration is long.
func leaveHistory(t *testing.T, duration time.Duration) (path string) {
	path = tempPath(t)
	b, c := connect(t, path, Options{MaxPayload: 4000}, manual(&fakeDisk{}))
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	must(b.Retain("t", event.Retention{Duration: duration}))
	for range historySize / 4000 {
		must(b.Publish("t", 0, strings.Repeat("x", 4000)))
	}
	must(b.SeekTo("t", "g", event.End))
	require.NoError(t, c.lockedUntil(t.Context())(func() error {
		clear(c.local.saved.Sessions) // otherwise the end of the session would be the next change
		return c.checkpoint(c.newSaver(), false)
	}))
	kill(b, c)
	if duration < time.Second {
		time.Sleep(duration + 2*time.Millisecond)
	}
	return path
}

func sizeOf(path string) int64 { return must(os.Stat(path)).Size() }

// visit lets a new janitor poll until it has seen the file unchanged.
func visit(t *testing.T, c *client) *janitor {
	l := &janitor{}
	require.NoError(t, l.poll(c))
	require.NoError(t, l.poll(c))
	return l
}

// shortly is a time after which data expires. Only a change drops that data, so a slow test finds it, too.
const shortly = 20 * time.Millisecond

// EX-46
func TestJanitor_AnOpenFileDropsItsExpiredHistory(t *testing.T) {
	t.Setenv("EVENTBROKER_TEST_FILE", "small")
	path := leaveHistory(t, shortly)
	b := must(Open(path, Options{}))
	defer b.Close() //nolint:errcheck // always nil
	eventually(t, "the file shrinks", func() bool { return sizeOf(path) < historySize/10 })
}

// Close ends only a session that has made a change before, so a later change would leave the session in the file.
func TestJanitor_WritesNothingOnceCloseHasBegun(t *testing.T) {
	_, c := connect(t, leaveHistory(t, shortly), Options{}, manual(&fakeDisk{}))
	end := c.shared.end.Load()
	c.beginClose()
	visit(t, c)
	assert.Equal(t, end, c.shared.end.Load())
}

func TestJanitor_OnlyOneConnectionWrites(t *testing.T) {
	path := leaveHistory(t, shortly)
	tuned := manual(&fakeDisk{})
	tuned.slack = 1 << 30
	_, first := connect(t, path, Options{}, tuned)
	_, second := connect(t, path, Options{}, tuned)
	visit(t, first)
	assert.Less(t, first.local.machine.Stored(), int64(historySize/10))
	assert.EqualValues(t, remote.Never, visit(t, second).due)
	assert.NotZero(t, first.lastChange.Load())
	assert.Zero(t, second.lastChange.Load())
}

func TestJanitor_AnotherConnectionTakesOverIfItIsSilent(t *testing.T) {
	path := tempPath(t)
	tuned := manual(&fakeDisk{})
	tuned.janitorInterval = time.Hour
	_, first := connect(t, path, Options{}, tuned)
	_, second := connect(t, path, Options{}, tuned)
	polls := func(c *client) bool {
		var l janitor
		require.NoError(t, l.pollWithLease(c, time.NewTimer(time.Hour)))
		return l.end != 0
	}
	require.True(t, polls(first))
	require.False(t, polls(second))
	first.shared.janitor.last.Add(-int64(3 * tuned.janitorInterval))
	assert.True(t, polls(second))
}

func TestJanitor_CostsNothingUntilSomethingIsDue(t *testing.T) {
	path := leaveHistory(t, time.Hour)
	_, c := connect(t, path, Options{}, manual(&fakeDisk{}))
	l := visit(t, c)
	assert.Zero(t, c.lastChange.Load())
	assert.InDelta(t, time.Now().Add(time.Hour).UnixMilli(), l.due, 600_000)
	c.local = nil
	require.NoError(t, l.poll(c))
	busy := openTuned(t, path, Options{}, manual(&fakeDisk{}))
	for range 3 {
		must(busy.Publish("t", 0, "x"))
		require.NoError(t, l.poll(c))
	}
	assert.Nil(t, c.local, "it has read the file")
}

func TestJanitor_DropsIDs(t *testing.T) {
	b, c := connect(t, tempPath(t), Options{}, manual(&fakeDisk{}))
	must(b.Create("t", 1))
	must(b.SetIDWindow("t", time.Millisecond))
	must(b.Send(t.Context(), "t", "x", event.SendOptions{ID: "a"}))
	sent := c.shared.end.Load()
	l := &janitor{}
	eventually(t, "the window ends", func() bool { return l.poll(c) == nil && l.due == remote.Never })
	assert.Greater(t, c.shared.end.Load(), sent)
}

func TestJanitor_ShrinksWhatADeadProcessHasLeft(t *testing.T) {
	path := leaveHistory(t, time.Hour)
	_, idle := connect(t, path, Options{}, manual(&fakeDisk{}))
	b, c := connect(t, path, Options{}, manual(&fakeDisk{}))
	must(b.DeleteTopic("t"))
	kill(b, c)
	idle.pinned.Store(true)
	l := visit(t, idle)
	require.Greater(t, sizeOf(path), int64(historySize), "a backup reads it")
	idle.pinned.Store(false)
	require.NoError(t, l.poll(idle))
	assert.Less(t, sizeOf(path), int64(historySize/10))
}

func TestView_HasNoJanitor(t *testing.T) {
	path := leaveHistory(t, time.Hour)
	v := &viewer{path: path, options: (&Options{}).withDefaults()}
	defer func() { assert.NoError(t, v.Close(t.Context())) }()
	assert.Zero(t, must(v.connect()).tuning.janitorInterval)
}

// FI-09
func TestBackup_LeavesOutExpiredHistory(t *testing.T) {
	path := leaveHistory(t, shortly)
	require.NoError(t, ReadInstant(path, Options{}, func(int64) error { return nil }, func(i *Instant) error {
		assert.Less(t, i.Size, int64(historySize/10), "of a closed file")
		return nil
	}))
	require.NoError(t, openTuned(t, path, Options{}, manual(&fakeDisk{})).Backup(path+".backup"))
	assert.Less(t, sizeOf(path+".backup"), int64(historySize/10))
}
