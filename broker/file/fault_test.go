package file

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// stop makes the connection hold the write lock, as if its process were stopped. It returns how to continue.
func stop(c *client) (resume func()) {
	c.mu.Lock()
	for {
		if _, err := c.lockWriter(); err == nil {
			break
		}
	}
	return func() {
		c.unlockWriter(c.shared.end.Load())
		c.mu.Unlock()
	}
}

func TestStoppedHolder_ErrorsMatchTheirContext(t *testing.T) {
	path := tempPath(t)
	_, holder := connect(t, path, Options{}, small(&fakeDisk{}))
	slow := small(&fakeDisk{})
	slow.delay = time.Hour
	b, c := connect(t, path, Options{}, slow)
	must(b.Create("t", 1))
	defer stop(holder)()
	c.options.Timeout = time.Millisecond
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	handler := func(context.Context, *event.HeldRecord) error { return nil }
	last := b.Consume(ended, "t", "g", handler, event.ConsumeOptions{})
	assert.ErrorIs(t, last, broker.ErrTimedOut)
	assert.ErrorIs(t, last, context.Canceled)
}

func TestStoppedHolder(t *testing.T) {
	path := tempPath(t)
	other, holder := connect(t, path, Options{}, small(&fakeDisk{}))
	slow := small(&fakeDisk{})
	slow.delay = time.Hour
	b, c := connect(t, path, Options{}, slow)
	must(b.Create("t", 1))
	must(b.PublishMany("t", []event.Message{{Payload: "first"}, {Payload: "second"}}))
	must(b.Join("t", "g", "m"))
	first := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]

	third, closing := connect(t, path, Options{}, slow)
	must(third.Create("other", 1))

	resume := stop(holder)
	c.options.Timeout = time.Millisecond
	_, err := b.Publish("t", 0, "refused")
	require.ErrorIs(t, err, broker.ErrTimedOut)
	assert.ErrorContains(t, err, fmt.Sprintf("process %d holds the lock", os.Getpid()))
	require.NoError(t, openTuned(t, path, Options{}, small(&fakeDisk{})).Backup(path+".backup"),
		"open and backup need no lock")
	_, err = b.NextAt("t", "g", "m", []event.Settlement{first.Settle(event.Ack)}, 1, time.Now())
	require.ErrorIs(t, err, broker.ErrUnknownOutcome)
	assert.NotErrorIs(t, err, broker.ErrTimedOut)
	assert.Equal(t, 2, must(b.Describe("t")).Partitions[0].Retained, "a query needs no lock")
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_ = closing.Close(ended)
	assert.Equal(t, c.shared.end.Load(), c.shared.synced.Load(), "Close syncs without the lock")

	resume()
	eventually(t, "the settlement is carried out, and what the call has taken is given back", func() bool {
		p := must(other.Describe("t")).Groups[0].Partitions[0]
		return p.Committed == 1 && !p.InFlight && p.Attempts == 0
	})

	c.options.Timeout = time.Minute
	must(other.Join("t", "g", "dies"))
	stop(holder)
	_ = holder.end(errors.New("killed with the lock"))
	holder.mu.Unlock()
	assert.EqualValues(t, 2, must(b.Publish("t", 0, "third")))
	eventually(t, "its member leaves", func() bool { return len(must(b.Describe("t")).Groups[0].Members) == 1 })
}

// A kill can end a write between two pages. That call has not returned, so nothing is lost.
func TestKillDuringAWrite(t *testing.T) {
	for _, hasSurvivor := range []bool{false, true} {
		path := tempPath(t)
		tuned := small(&fakeDisk{})
		tuned.delay = time.Hour
		b, c := connect(t, path, Options{}, tuned)
		survivor, s := connect(t, path, Options{}, tuned)
		must(survivor.Create("t", 1))
		must(b.Topics())
		stop(c)
		require.NoError(t, c.store.write([]byte("half a frame"), c.local.epoch.offset(c.local.at)))
		c.lastChange.Store(1) // otherwise Close removes the portable lock file, which a kill leaves
		c.mu.Unlock()
		kill(b, c)
		if hasSurvivor {
			assert.False(t, must(survivor.Create("t", 1)))
		}
		kill(survivor, s)
		var warnings bytes.Buffer
		assert.Equal(t, []string{"t"}, must(openTuned(t, path, Options{Logger: logTo(&warnings)}, tuned).Topics()))
		assert.Empty(t, warnings.String())
	}
}

// A frame and its end marker are one write, which a kill can end at any byte. That call has not returned, so it may
// count or not. But two calls after the shared page's end mean that the page is old, as after a loss of power.
func TestKillDuringAWrite_AtEachByte(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	tuned.delay = time.Hour
	// reopen creates the topics without a commit, and spoils the last bytes of the last write. It then opens the file,
	// and returns its topics and the warnings.
	reopen := func(lacking int64, topics ...string) ([]string, string) {
		path += "x"
		b, c := connect(t, path, Options{}, tuned)
		must(b.Create("a", 1))
		end := c.shared.end.Load()
		for _, topic := range topics {
			must(b.Create(topic, 1))
		}
		stop(c)
		cut := c.local.epoch.offset(c.local.at) + frameHead - lacking
		unwritten := must(c.store.read(make([]byte, lacking), cut))
		for i := range unwritten {
			unwritten[i] ^= 0xff
		}
		require.NoError(t, c.store.write(unwritten, cut))
		c.shared.end.Store(end)
		c.mu.Unlock()
		kill(b, c)
		var warnings bytes.Buffer
		return must(openTuned(t, path, Options{Logger: logTo(&warnings)}, tuned).Topics()), warnings.String()
	}
	for lacking := range int64(frameHead + entryHead) {
		want := []string{"a", "b"}
		if lacking > frameHead {
			want = want[:1]
		}
		topics, warnings := reopen(lacking, "b")
		assert.Equal(t, want, topics, "without %d bytes", lacking)
		assert.Empty(t, warnings, "without %d bytes", lacking)
	}
	_, warnings := reopen(1, "b", "c")
	assert.Contains(t, warnings, "the last calls before a crash are incomplete")
}

// Another program takes every byte that the file gives back, so the file must manage with its own space.
func TestFullDisk(t *testing.T) {
	const size = 400 << 10
	path := tempPath(t)
	disk := &fakeDisk{limit: size}
	disk.observe = func(op diskOp) {
		if op.kind == "truncate" {
			disk.limit = op.offset
		}
	}
	o := Options{MaxPayload: 1000}
	tuned := small(disk)
	tuned.room = 4096
	tuned.maxRoom = 4096
	tuned.block = 4096
	tuned.deadLetters = 4096
	b, c := connect(t, path, o, tuned)
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "fails"))
	must(b.CreateGroup("t", "works"))
	count := int64(0)
	stored := 0
	for ; ; count++ {
		if _, err := b.Publish("t", 0, payloadAt(0, count)); err != nil {
			require.ErrorIs(t, err, broker.ErrDiskFull)
			break
		}
		stored += len(payloadAt(0, count))
	}
	assert.Equal(t, count, must(b.Describe("t")).Partitions[0].Next)
	assert.Greater(t, stored, size/4, "the reserve is only a part of the disk")
	kill(b, c)

	b = openTuned(t, path, o, tuned)
	settle := func(group string, outcome event.Outcome) int {
		later := time.Now().Add(time.Duration(count) * time.Minute) // later than each back-off
		count++
		r := must(b.NextAt("t", group, "m", nil, 1, later)).Records[0]
		require.Equal(t, payloadAt(0, r.Offset), r.Payload)
		return must(b.NextAt("t", group, "m", []event.Settlement{r.Settle(outcome)}, 0, later)).Settled[0]
	}
	lag := func(group int) int { return must(b.Describe("t")).Groups[group].Partitions[0].Lag }
	must(b.Join("t", "fails", "m"))
	require.Equal(t, event.Settled, settle("fails", event.Reject))
	must(b.Redeliver("t", "fails", event.Deliveries(must(b.Failures("t", "fails")))))
	rejected := 0
	for settle("fails", event.Reject) != event.NoRoom {
		rejected++
	}
	deadLetters := must(b.Failures("t", "fails"))
	assert.Positive(t, rejected)
	assert.Len(t, deadLetters, rejected)
	must(b.Join("t", "works", "m"))
	groups := 0
	var err error
	for ; err == nil; groups++ { // they must not use up what the workers need
		_, err = b.CreateGroup("t", fmt.Sprint("x", groups))
	}
	require.ErrorIs(t, err, broker.ErrDiskFull)
	for lag(1) > 0 {
		require.Equal(t, event.Settled, settle("works", event.Ack))
	}
	for i := range groups {
		must(b.DeleteGroup("t", fmt.Sprint("x", i)))
	}
	assert.Equal(t, len(deadLetters), must(b.Discard("t", "fails", event.Deliveries(deadLetters))))
	for lag(0) > 0 {
		require.Equal(t, event.Settled, settle("fails", event.Ack))
	}
	must(b.Publish("t", 0, "there is room again"))
}

func TestFullDisk_RefusesNoSendThatFitsAtTheNextTry(t *testing.T) {
	payload := strings.Repeat("x", 1000)
	for size := int64(60 << 10); size < 80<<10; size += 5 << 10 {
		tuned := small(&fakeDisk{limit: size})
		tuned.room = 4096
		tuned.maxRoom = 4096
		tuned.block = 4096
		tuned.deadLetters = 4096
		tuned.delay = time.Hour // no maintenance, so that only the calls free space
		tuned.retired = size
		b := openTuned(t, tempPath(t), Options{MaxPayload: 1000, NoSync: true}, tuned)
		must(b.Create("t", 1))
		must(b.Join("t", "g", "m"))
		for round := range 5 {
			sent := -1
			for err := error(nil); err == nil; sent++ {
				_, err = b.Publish("t", 0, payload)
			}
			_, err := b.Publish("t", 0, payload)
			require.ErrorIs(t, err, broker.ErrDiskFull, "%d bytes, round %d", size, round)
			require.Positive(t, sent)
			for range sent {
				r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
				must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Ack)}, 0, time.Now()))
			}
		}
	}
}

// Many names give the journal more room, but not at the expense of the reserve.
func TestFullDisk_WithManyGroups(t *testing.T) {
	for _, left := range []int64{0, 1 << 20} {
		t.Run(fmt.Sprint(left, " bytes left"), func(t *testing.T) {
			disk := &fakeDisk{}
			b, c := connect(t, tempPath(t), Options{MaxPayload: 1000}, quiet(disk))
			must(b.Create("t", 1))
			must(b.Create("idle", 1))
			must(b.Join("t", "g", "m"))
			for i := range 500 {
				must(b.CreateGroup("idle", fmt.Sprint("g", i)))
			}
			payload := strings.Repeat("x", 1000)
			must(b.Publish("t", 0, payload))
			disk.locked(func() { disk.limit = c.shared.size.Load() + left })
			var err error
			for err == nil {
				_, err = b.Publish("t", 0, payload)
			}
			require.ErrorIs(t, err, broker.ErrDiskFull)
			r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
			taken := must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Reject)}, 0, time.Now()))
			assert.Equal(t, []int{event.Settled}, taken.Settled)
		})
	}
}

// Records need new room when they enter a window or are due. The workers take all that they can get before they settle.
func TestFullDisk_WithRecordsThatMove(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for name, test := range map[string]struct {
		order   event.Order
		keys    int64
		delayed bool
	}{
		"a hot key":       {event.ByKey, 1, false},
		"some keys":       {event.ByKey, 40, false},
		"all keys differ": {event.ByKey, 1000, false},
		"delayed":         {event.ByPartition, 1, true},
		"delayed by key":  {event.ByKey, 40, true},
	} {
		t.Run(name, func(t *testing.T) {
			const count = 300
			path := tempPath(t)
			disk := &fakeDisk{}
			o := Options{MaxPayload: 1000}
			tuned := small(disk)
			tuned.room = 4096
			tuned.maxRoom = 4096
			tuned.block = 4096
			tuned.deadLetters = 4096
			b, c := connect(t, path, o, tuned)
			must(b.Create("t", 1))
			for _, group := range groups {
				must(b.CreateGroup("t", group, test.order))
			}
			due := time.Now().Add(time.Hour)
			for offset := range int64(count) {
				options := event.SendOptions{Key: fmt.Sprint(offset % test.keys)}
				if test.delayed {
					options.NotBefore = due
				}
				must(b.Send(t.Context(), "t", payloadAt(0, offset), options))
			}
			// Another topic fills the disk, so the records of t try to move at first.
			must(b.Create("filler", 1))
			disk.locked(func() {
				disk.limit = c.shared.size.Load()
				disk.observe = func(op diskOp) {
					if op.kind == "truncate" {
						disk.limit = op.offset
					}
				}
			})
			var err error
			for err == nil {
				_, err = b.Publish("filler", 0, strings.Repeat("x", 1000))
			}
			require.ErrorIs(t, err, broker.ErrDiskFull)
			kill(b, c)

			b = openTuned(t, path, o, tuned)
			got := map[string]int64{}  // group => records
			last := map[string]int64{} // group and key => the last offset + 1
			for _, group := range groups {
				must(b.JoinWith("t", group, "m", event.Rules{Order: test.order}))
			}
			for got[groups[0]] < count || got[groups[1]] < count {
				var settled int
				for _, group := range groups {
					var held []event.ConsumerRecord
					for range 4 {
						held = append(held, must(b.NextAt("t", group, "m", nil, 64, due.Add(time.Second))).Records...)
					}
					require.LessOrEqual(t, int64(len(held)), test.keys)
					for _, r := range held {
						require.Equal(t, payloadAt(0, r.Offset), r.Payload)
						require.GreaterOrEqual(t, r.Offset, last[group+r.Key()])
						require.Equal(t, []int{event.Settled},
							must(b.NextAt("t", group, "m", []event.Settlement{r.Settle(event.Ack)}, 0, due)).Settled)
						got[group]++
						last[group+r.Key()] = r.Offset + 1
						settled++
					}
				}
				require.Positive(t, settled, "the groups stand still after %v of %d records", got, count)
			}
			must(b.Publish("t", 0, "there is room again"))
		})
	}
}

// The record of a sender that waits is in every checkpoint, and moves into a block when a worker makes room.
func TestFullDisk_WithWaitingSenders(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	disk := &fakeDisk{}
	tuned := small(disk)
	tuned.delay = time.Hour
	b, c := connect(t, tempPath(t), Options{Capacity: 300, MaxPayload: 20_000}, tuned)
	must(b.Create("t", 1))
	must(b.Join("t", "fast", "m"))
	must(b.Join("t", "slow", "m"))
	must(b.PublishMany("t", make([]event.Message, 300)))
	must(b.StartSend("t", strings.Repeat("x", 20_000), event.SendOptions{}, event.Forever))
	disk.locked(func() { disk.limit = c.shared.size.Load() })
	for _, group := range groups {
		for offset := range int64(300) {
			must(b.Poll("t", group, "m", 1))
			require.True(t, must(b.Ack("t", group, "m", 0, offset)))
		}
	}
	assert.Len(t, must(b.Poll("t", "slow", "m", 1))[0].Payload, 20_000)
}

// After a failed write the call has changed nothing, and after a failed sync its outcome is unknown.
func TestFailingDisk(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for round := range 15 * rounds() {
		seed := seedAt(t, round)
		path := tempPath(t)
		w := newWorkload(seed)
		disk := &fakeDisk{}
		quiet := slog.New(slog.DiscardHandler)
		b := openTuned(t, path, syncModes[[]string{"sync", "sends"}[seed/2%2]], small(disk))
		idle := openTuned(t, path, Options{}, small(&fakeDisk{}))
		kind := []string{"write", "sync"}[seed%2]
		left := w.random.IntN(60)
		disk.locked(func() {
			disk.refuse = func(op diskOp) error {
				if op.kind == kind {
					left--
					if left == -1 {
						return syscall.EIO
					}
				}
				return nil
			}
		})
		var err error
		for steps := 0; err == nil; steps++ {
			require.Less(t, steps, 2000, "the failure has not ended the connection")
			err = w.step(b)
		}
		allowed := w.states[len(w.states)-2:]
		if !errors.Is(err, broker.ErrUnknownOutcome) {
			require.ErrorIs(t, err, broker.ErrStorage)
			allowed = allowed[:1]
		}
		_, err = b.Topics()
		require.ErrorIs(t, err, broker.ErrStorage, "permanently")
		_, err = idle.Topics()
		assert.Equal(t, kind == "sync", errors.Is(err, broker.ErrStorage),
			"only a failed sync ends the other connections")
		require.NoError(t, idle.Close())
		require.Contains(t, allowed, must(readAll(openTuned(t, path, Options{Logger: quiet}, small(&fakeDisk{})))))
	}
}

func TestFileIsTakenAway(t *testing.T) {
	refusedByWindows := []string{"deleted", "renamed", "replaced", "lock truncated"}
	for name, test := range map[string]struct {
		do   func(path string) error
		says string
	}{
		"deleted": {os.Remove, "deleted or renamed"},
		"renamed": {func(path string) error { return os.Rename(path, path+".old") },
			"deleted or renamed"},
		"replaced": {func(path string) error { return os.Rename(path+".backup", path) },
			"replaced"},
		"truncated": {func(path string) error { return os.Truncate(path, 0) }, "truncated"},
		"overwritten": {func(path string) error {
			return os.WriteFile(path,
				must(os.ReadFile(path+".backup")), 0)
		}, "overwritten"},
		"overwritten with its own copy": {func(path string) error {
			return os.WriteFile(path,
				must(os.ReadFile(path+".copy")), 0)
		}, "overwritten"},
		"overwritten with a longer copy": {func(path string) error {
			return os.WriteFile(path, append(must(os.ReadFile(path+".copy")), make([]byte, 1<<20)...), 0)
		}, "overwritten"},
		"lock truncated": {func(path string) error { return os.Truncate(path+"-lock", 0) },
			"changed its lock file"},
		"lock overwritten": {func(path string) error {
			lock := must(os.OpenFile(path+"-lock", os.O_WRONLY, 0))
			_, err := lock.Write(make([]byte, pageSize))
			return errors.Join(err, lock.Close())
		}, "changed its lock file"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			path := tempPath(t)
			tuned := small(&fakeDisk{})
			tuned.delay = time.Hour
			tuned.room = 4096
			tuned.maxRoom = 4096
			b := openTuned(t, path, Options{}, tuned)
			must(b.Create("t", 1))
			require.NoError(t, b.Backup(path+".backup"))
			restored(t, path+".backup")
			require.NoError(t, b.Close())
			require.NoError(t, os.WriteFile(path+".copy", must(os.ReadFile(path)), 0o600))
			b = openTuned(t, path, Options{}, tuned)
			closed := openTuned(t, path, Options{}, tuned)
			must(closed.Publish("t", 0, "x"))
			c := must(must(b.Topic("t")).Join("g", "m"))
			must(c.Poll(1))
			if !osfile.RenamesOpenFiles && slices.Contains(refusedByWindows, name) {
				require.Error(t, test.do(path))
				assert.EqualValues(t, 1, must(b.Publish("t", 0, "x")))
				return
			}
			waited := make(chan error)
			go func() {
				_, _ = c.Next(context.Background(), nil, 1)
				_, err := c.Next(context.Background(), nil, 1)
				waited <- err
			}()
			var senders []*event.Broker
			for _, o := range syncModes {
				sender, client := connect(t, path, o, tuned)
				client.checked = time.Now().Add(time.Hour) // as if it had verified the file just before its send
				senders = append(senders, sender)
			}
			require.NoError(t, test.do(path))
			for _, sender := range senders {
				_, err := sender.Send(t.Context(), "t", "lost", event.SendOptions{})
				require.ErrorIs(t, err, broker.ErrStorage)
				require.ErrorContains(t, err, test.says)
				require.NoError(t, sender.Close(), "it has changed nothing")
			}
			require.ErrorIs(t, <-waited, broker.ErrStorage)
			_, err := b.Publish("t", 0, "x")
			require.ErrorContains(t, err, test.says)
			lost := closed.Close()
			require.ErrorIs(t, lost, broker.ErrStorage)
			assert.Regexp(t, test.says+".* while it was open; the file may lack the last calls$", lost.Error())
			require.NoError(t, closed.Close())
			if strings.Contains(err.Error(), "backup can save it") {
				require.NoError(t, b.Backup(path+".saved"))
				saved := openTuned(t, restored(t, path+".saved"), Options{}, tuned)
				assert.EqualValues(t, 1, must(saved.Publish("t", 0, "x")))
			}

			again := openTuned(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, tuned) // while b is still open
			assert.Equal(t, name == "deleted" || name == "renamed" || name == "truncated", must(again.Create("t", 1)))
			if strings.HasPrefix(name, "lock") {
				assert.EqualValues(t, 1, must(again.Publish("t", 0, "x")))
			}
			assert.ErrorIs(t, b.Close(), broker.ErrStorage, "also after the connection has ended")
		})
	}
}
