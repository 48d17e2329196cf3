package transfer

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// usedFile returns a file that is in use.
func usedFile(t *testing.T) Home {
	h, b := create(t, file.Options{Capacity: capacity})
	work(b, 1, 0)
	return h
}

// filesOf returns the content of the files in the folder of a home, but not of lock files.
func filesOf(h Home) map[string]string {
	files := map[string]string{}
	for _, path := range must(filepath.Glob(filepath.Join(filepath.Dir(h.Path), "*"))) {
		if !strings.Contains(path, "-lock") {
			files[filepath.Base(path)] = string(must(os.ReadFile(path)))
		}
	}
	return files
}

func copyError(t *testing.T, from, to Home) error {
	_, err := Copy(t.Context(), from, to, Changes{}, Options{Timeout: testTimeout})
	return err
}

// The source loses its members, too, so all calls after that must have the same results (MV-01).
func TestCopy_OfARandomStateBehavesLikeItsSource(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Setenv("EVENTBROKER_TEST_FILE", "small") // so that every kind of record is in blocks, and in memory
	for seed := firstSeed; seed < firstSeed+2+100*rounds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			source, b := create(t, file.Options{Capacity: capacity, MaxBytes: int64(seed % 2 * 12_000)})
			work(b, seed, 0)
			backup := newFile(t)
			limited := Changes{Capacity: new(10 * capacity)}
			require.Equal(t, 1, must(Backup(t.Context(), source, backup.Path, Options{})).Clients)
			flat := asArchive(t, source)
			leave(b)
			require.NoError(t, b.Close())
			wanted := nextPhase(t, source, seed)
			requireSame(t, wanted, nextPhase(t, copyTo(t, backup, newFile(t), Changes{}), seed), "the backup of a file")
			requireSame(t, wanted, nextPhase(t, copyTo(t, flat, newFile(t), Changes{}), seed), "an archive")

			// Only a new limit makes a file count its bytes anew, and only a full broker tells the count.
			limited.MaxBytes = new(must(Copy(t.Context(), flat, newFile(t), Changes{}, Options{})).Event.Bytes + 1)
			wanted = nextPhase(t, copyTo(t, flat, newFile(t), limited), seed)
			requireSame(t, wanted, nextPhase(t, copyTo(t, backup, newFile(t), limited), seed), "other settings")
		})
	}
}

// requireOneInstant takes backups while a sender fills two topics in turn and a worker empties the first. each is
// called between the two, and check gets each restored backup with the numbers of records in the topics.
func requireOneInstant(t *testing.T, source Home, each func(), check func(backup Home, first, second int64)) {
	b := open(t, source)
	must(b.Create("first", 1))
	must(b.Create("second", 1))
	must(b.JoinWith("first", "g", "m", event.Rules{}))
	payloadAt := func(offset int64) string { return fmt.Sprint(offset, strings.Repeat(".", 500)) }
	ctx, stop := context.WithCancel(t.Context())
	var load sync.WaitGroup
	var sent, allowed atomic.Int64
	defer load.Wait()
	defer stop()
	load.Go(func() {
		for ctx.Err() == nil {
			if sent.Load() >= allowed.Load() { // otherwise a slow backup would make the next one slower
				time.Sleep(time.Millisecond)
				continue
			}
			must(b.Publish("first", 0, payloadAt(sent.Load())))
			each()
			must(b.Publish("second", 0, payloadAt(sent.Load())))
			sent.Add(1)
		}
	})
	load.Go(func() {
		for worker := must(must(b.Topic("first")).Consumer("g", "m")); ctx.Err() == nil; {
			taken, _ := private.Next(ctx, worker, event.Taken{}, nil, 1, &private.NextOptions{Timeout: time.Second})
			for _, r := range taken.Records {
				must(b.SettleWith("first", "g", "m", r.Settle([]event.Outcome{event.Ack, event.Reject}[r.Offset%2]), "",
					time.Time{}))
			}
		}
	})
	advance := func() int64 {
		goal := sent.Load() + 5
		allowed.Store(goal + 500)
		assert.Eventually(t, func() bool { return sent.Load() >= goal }, testTimeout, time.Millisecond)
		return goal
	}
	backup := newFile(t)
	for range 3 + 10*rounds {
		before := advance()
		var step Step
		must(Backup(t.Context(), source, backup.Path, Options{Timeout: testTimeout, Progress: func(p Progress) {
			if p.Step != step { // so that the source changes during each step, however short
				step = p.Step
				advance()
			}
		}}))
		allowed.Store(0)
		restored := open(t, copyTo(t, backup, newFile(t), Changes{WithoutMessages: true}))
		first := must(restored.Inspect("first"))
		second := must(restored.Inspect("second"))
		g := first.Groups[0]
		require.GreaterOrEqual(t, second.Sent, before)
		require.Contains(t, []int64{0, 1}, first.Sent-second.Sent)
		settled := first.Sent - int64(g.Lag)
		require.Equal(t, []int64{(settled + 1) / 2, settled / 2, settled / 2},
			[]int64{g.Acknowledged, g.Failed, int64(g.DeadLetters)})
		require.Equal(t, []int{0, 0, 0}, []int{len(g.Members), g.InFlight, g.Retrying})
		for offset := int64(0); offset < second.Sent; offset += event.MaxPage {
			for i, r := range must(restored.Peek("second", "", 0, offset, event.MaxPage)) {
				require.Equal(t, payloadAt(offset+int64(i)), r.Payload)
			}
		}
		check(backup, first.Sent, second.Sent)
		require.NoError(t, restored.Close())
	}
}

func TestBackup_OfAFileUnderLoadHasOneInstant(t *testing.T) {
	source, _ := create(t, file.Options{})
	requireOneInstant(t, source, func() {}, func(Home, int64, int64) {})
}

// MV-03
func TestCopy_RefusesWhatTheTargetCannotHold(t *testing.T) {
	send := func(b *event.Broker, n int, payload string, o event.SendOptions) {
		for range n {
			must(b.Send(t.Context(), "t", payload, o))
		}
	}
	take := func(b *event.Broker, order event.Order, outcome event.Outcome) {
		must(b.JoinWith("t", "g", "m", event.Rules{Order: order}))
		send(b, 3, "x", event.SendOptions{})
		for range 3 {
			r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
			must(b.SettleWith("t", "g", "m", r.Settle(outcome), "", time.Time{}))
		}
	}
	two := Changes{Capacity: new(2)}
	for text, c := range map[string]struct {
		fill    func(*event.Broker)
		changes Changes
	}{
		`is 2, but partition 0 of topic "t" has 3 records`: {func(b *event.Broker) {
			send(b, 3, "x", event.SendOptions{})
		}, two},
		"3 delayed records": {func(b *event.Broker) {
			send(b, 3, "x", event.SendOptions{Delay: time.Hour})
		}, two},
		"3 dead letters of group g":          {func(b *event.Broker) { take(b, event.ByPartition, event.Reject) }, two},
		"3 records in the window of group g": {func(b *event.Broker) { take(b, event.ByKey, event.Keep) }, two},
		"max_payload is 9": {func(b *event.Broker) {
			send(b, 1, "xx", event.SendOptions{Key: "k"})
		}, Changes{MaxPayload: new(9)}},
		"not valid UTF-8": {func(b *event.Broker) {
			send(b, 1, "\xff", event.SendOptions{})
		}, Changes{Binary: new(false)}},
		`a record in the history of topic "t" does not fit`: {func(b *event.Broker) {
			must(b.Retain("t", event.Retention{MaxBytes: 1000}))
			send(b, 1, "\xff", event.SendOptions{})
			must(b.CreateGroup("t", "g", event.End))
		}, Changes{Binary: new(false)}},
		"wrong character": {func(b *event.Broker) { must(b.CreateGroup("t", "a.b")) },
			Changes{KafkaLimits: new(false)}},
		"is 56, but the source stores 57": {func(b *event.Broker) {
			send(b, 1, "x", event.SendOptions{})
		}, Changes{MaxBytes: new(int64(56))}},
		"max_payload: 0 is outside 1": {func(*event.Broker) {}, Changes{MaxPayload: new(0)}},
		"0 is outside 1":              {func(*event.Broker) {}, Changes{Capacity: new(0)}},
	} {
		source, b := create(t, file.Options{Capacity: 10, Binary: new(true)})
		must(b.Create("t", 1))
		c.fill(b)
		for _, from := range []Home{source, asArchive(t, source)} {
			to := newFile(t)
			_, err := Copy(t.Context(), from, to, c.changes, Options{Progress: func(p Progress) {
				assert.NotEqual(t, Writing, p.Step, text)
			}})
			require.ErrorIs(t, err, broker.ErrInvalidArgument, text)
			require.ErrorAs(t, err, new(*TargetError), text)
			require.ErrorContains(t, err, text)
			require.Empty(t, filesOf(to), text)
		}
	}
}

// MV-03
func TestCopy_CountsTheHistoryForNoLimit(t *testing.T) {
	source, b := withTopic(t, file.Options{}, 1, nil)
	must(b.Retain("t", event.Retention{Duration: time.Hour}))
	for range 3 {
		must(b.Publish("t", 0, "x"))
	}
	must(b.CreateGroup("t", "g", event.End))
	must(b.Pause("t", "g"))
	must(b.Publish("t", 0, "x"))
	const size = broker.RecordBytes + 1
	want := &Contents{Topics: 1, Groups: 1, Records: 1, Bytes: size, History: 3, HistoryBytes: 3 * size, Paused: 1}
	for _, from := range []Home{source, asArchive(t, source)} {
		changes := Changes{Capacity: new(1), MaxBytes: new(int64(size))}
		assert.Equal(t, want, must(Copy(t.Context(), from, newFile(t), changes, Options{})).Event)
	}
}

// MV-03. The sender connects before the copy, or only during it.
func TestCopy_RefusesASourceThatChangesMeanwhile(t *testing.T) {
	for _, isOpen := range []bool{false, true} {
		source, b := create(t, file.Options{})
		must(b.Create("t", 1))
		require.NoError(t, b.Close())
		open := sync.OnceValue(func() *event.Broker { return must(file.Open(source.Path, file.Options{})) })
		if isOpen {
			open()
		}
		send := sync.OnceFunc(func() { must(open().Send(t.Context(), "t", "late", event.SendOptions{})) })
		to := newFile(t)
		_, err := Copy(t.Context(), source, to, Changes{}, Options{MustBeUnused: true, Progress: func(p Progress) {
			if p.Step == Writing {
				send()
			}
		}})
		require.ErrorIs(t, err, broker.ErrInUse, isOpen)
		assert.Empty(t, filesOf(to))
		require.NoError(t, open().Close())
	}
}

// MV-03
func TestCopy_NeverOverwritesABroker(t *testing.T) {
	source := usedFile(t)
	occupy := func(o file.Options, topics ...string) func(string) {
		return func(path string) {
			b := must(file.Open(path, o))
			for _, topic := range topics {
				must(b.Create(topic, 1))
			}
			require.NoError(t, b.Close())
		}
	}
	for text, prepare := range map[string]func(path string){
		"already has topics": occupy(file.Options{Capacity: capacity}, "new"),
		"has an empty event broker with capacity_per_partition 7, but the copy has capacity_per_partition 24": occupy(
			file.Options{Capacity: 7}),
		"is not the file of an event broker": func(path string) {
			require.NoError(t, os.WriteFile(path, []byte("notes"), 0o600))
		},
		"is open, so a copy": func(path string) {
			b := must(file.Open(path, file.Options{Capacity: capacity}))
			t.Cleanup(func() { _ = b.Close() })
		},
	} {
		for _, isRace := range []bool{false, true} {
			to := newFile(t)
			before := ""
			appear := sync.OnceFunc(func() {
				prepare(to.Path)
				before = filesOf(to)["orders.db"]
			})
			if !isRace {
				appear()
			}
			_, err := Copy(t.Context(), source, to, Changes{}, Options{Progress: func(p Progress) {
				assert.True(t, isRace, "the work has begun")
				if p.Step == Writing {
					appear()
				}
			}})
			require.ErrorContains(t, err, text)
			require.Equal(t, map[string]string{"orders.db": before}, filesOf(to), text)
		}
	}
	to := newFile(t)
	occupy(file.Options{Capacity: capacity})(to.Path)
	copyTo(t, source, to, Changes{})
	_, err := Backup(t.Context(), source, to.Path, Options{})
	require.ErrorContains(t, err, "replaces only an earlier backup", "a copy is no backup")
	_, err = Backup(t.Context(), asArchive(t, source), to.Path, Options{})
	require.ErrorContains(t, err, "replaces only an earlier one")
	assert.Equal(t, []string{"t"}, must(open(t, to).Topics()))
}

func TestCopy_RefusesItsSourceAsTheTarget(t *testing.T) {
	source := usedFile(t)
	link := newFile(t)
	makeLink := os.Symlink
	if runtime.GOOS == "windows" { // where a symbolic link needs a privilege
		makeLink = os.Link
	}
	require.NoError(t, makeLink(source.Path, link.Path))
	for _, to := range []Home{source, link} {
		require.ErrorContains(t, copyError(t, source, to), "is the source")
		_, err := Backup(t.Context(), source, to.Path, Options{})
		require.ErrorContains(t, err, "is the source")
	}
}

func TestBackup_OfAClusterKeepsTheEarlierOneOnAFullDisk(t *testing.T) {
	to := asArchive(t, usedFile(t))
	before := filesOf(to)
	err := writeArchiveFile(to.Path, &archive.Archive{}, func(int64) error { return syscall.ENOSPC })
	require.ErrorIs(t, err, broker.ErrDiskFull)
	assert.Equal(t, before, filesOf(to))
}

// A file would not have such a dead letter by itself (MV-01).
func TestCopy_GivesADeadLetterOfTheFirstReleaseNoTime(t *testing.T) {
	source, b := create(t, file.Options{})
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "m", event.Rules{}))
	must(b.Publish("t", 0, "x"))
	r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
	must(b.SettleWith("t", "g", "m", r.Settle(event.Reject), "", time.Time{}))
	old := asArchive(t, source)
	a := must(archive.Read(bytes.NewReader(must(os.ReadFile(old.Path))), codec.Latest))
	snapshot := must(archive.NewMachine(archive.Event, a.Settings[archive.Event])).Snapshot()
	require.NoError(t, codec.First.Decode(codec.First.Append(nil, a.Snapshots[archive.Event]), snapshot))
	a.Snapshots[archive.Event] = snapshot
	require.NoError(t, writeArchiveFile(old.Path, a, func(int64) error { return nil }))

	failures := must(open(t, copyTo(t, old, newFile(t), Changes{})).Failures("t", "g"))
	require.Len(t, failures, 1)
	assert.True(t, failures[0].Time.IsZero(), failures[0].Time)
}

// The target has no name before the end, so a kill at the same points leaves none either (MV-02).
func TestCopy_LeavesNothingIfItIsInterrupted(t *testing.T) {
	source := usedFile(t)
	flat := asArchive(t, source)
	for _, run := range []func(ctx context.Context, to Home, o Options) (Summary, error){
		func(ctx context.Context, to Home, o Options) (Summary, error) {
			return Copy(ctx, source, to, Changes{}, o)
		},
		func(ctx context.Context, to Home, o Options) (Summary, error) {
			return Copy(ctx, flat, to, Changes{}, o)
		},
		func(ctx context.Context, to Home, o Options) (Summary, error) { return Backup(ctx, flat, to.Path, o) },
	} {
		for at := 1; ; at += 1 + at/4 {
			to := newFile(t)
			calls := 0
			ctx, interrupt := context.WithCancel(t.Context())
			_, err := run(ctx, to, Options{Progress: func(Progress) {
				assert.NoFileExists(t, to.Path)
				if calls+1 == at {
					interrupt()
				}
				calls++
			}})
			interrupt()
			if calls < at {
				require.NoError(t, err)
				require.Greater(t, at, 2)
				break
			}
			require.ErrorIs(t, err, context.Canceled)
			require.Empty(t, filesOf(to))
		}
	}
}

// MV-04
func TestCopy_RefusesADamagedBackup(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	source := usedFile(t)
	backup := newFile(t)
	must(Backup(t.Context(), source, backup.Path, Options{}))
	for _, from := range []Home{backup, asArchive(t, source)} {
		intact := must(os.ReadFile(from.Path))
		wanted := must(os.ReadFile(asArchive(t, copyTo(t, from, newFile(t), Changes{})).Path))
		used := len(strings.TrimRight(string(intact), "\x00"))
		stride := 1 + used/(30+500*rounds)
		for at := 1 + firstSeed%stride; at < used; at += stride {
			flipped := []byte(string(intact))
			flipped[at] ^= 1 << (at % 8)
			for i, data := range [][]byte{intact[:at], flipped} {
				require.NoError(t, os.WriteFile(from.Path, data, 0o600))
				to := newFile(t)
				if err := copyError(t, from, to); err != nil {
					require.ErrorIs(t, err, broker.ErrDamaged, at)
					require.Empty(t, filesOf(to))
					continue
				}
				require.Equal(t, []any{1, backup}, []any{i, from},
					"only the backup of a file has bytes that it does not need")
				require.Equal(t, wanted, must(os.ReadFile(asArchive(t, to).Path)), at)
			}
		}
	}
}

func TestCopy_OnlyReadsABackup(t *testing.T) {
	backup := newFile(t)
	must(Backup(t.Context(), usedFile(t), backup.Path, Options{}))
	require.NoError(t, os.Chmod(backup.Path, 0o440))
	before := filesOf(backup)
	restored := copyTo(t, backup, newFile(t), Changes{})
	assert.Equal(t, before, filesOf(backup))
	require.NoError(t, os.Chmod(backup.Path, 0o600)) // Windows keeps only a part of a mode
	assert.Equal(t, must(os.Stat(backup.Path)).Mode(), must(os.Stat(restored.Path)).Mode())
	assert.Len(t, must(os.ReadDir(filepath.Dir(backup.Path))), 1, "it has no lock file")
}
