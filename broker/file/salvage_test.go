package file

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const ledgerBlock = 2048

func ledgerTuning() tuning {
	t := small(&fakeDisk{})
	t.block = ledgerBlock
	t.room = 3 * pageSize
	t.maxRoom = t.room
	t.delay = time.Hour
	t.retired = 1 << 30
	return t
}

func noMeter(int64) error { return nil }

func check(path string) (remote.Damage, error) {
	return Check(path, Options{}, noMeter, func(*Instant) error { return nil })
}

func salvageTo(path, to string) (remote.Damage, error) {
	return Salvage(path, noMeter, func(i *Instant) error {
		must(i.Machine.Fit(i.Settings))
		return i.Write(to, i.Settings, false, noMeter)
	})
}

// writeLedgerFile returns a closed file, a killed file or a backup, depending on the seed.
func writeLedgerFile(t *testing.T, seed int) (l *ledger, content []byte) {
	path := tempPath(t)
	b, c := connect(t, path, Options{MaxBytes: int64(seed%2) << 30}, ledgerTuning())
	l = newLedger(seed, b)
	hasHistory := seed%3 != 1
	if hasHistory {
		must(b.Retain("t", event.Retention{Duration: time.Hour}))
	}
	for i := range 1000 {
		l.step(b)
		time.Sleep(time.Millisecond)
		switch {
		case !hasHistory:
		case i == 940:
			l.lateSince = time.Now()
			l.addGroup(b, "late", []event.Order{event.ByKey, event.ByPartition}[seed/2%2])
		case i > 940 && i%5 == 0:
			l.take(b, "late")
		}
		if i%100 == 50 {
			require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
		}
	}
	must(b.Pause("t", "slow"))
	switch seed % 4 {
	case 0:
		require.NoError(t, b.Close())
	case 1:
		path += ".backup"
		require.NoError(t, b.Backup(path))
	default:
		kill(b, c)
	}
	return l, must(os.ReadFile(path))
}

// spoil returns a damaged copy, and says how it is damaged. It often hits the small parts that all records need.
func (l *ledger) spoil(t *testing.T, whole []byte) (damaged []byte, how string, at int) {
	_, found := storeWith(t, whole)
	part := extent{0, int64(len(whole))}
	switch first := found.header.Epoch; l.random.IntN(10) {
	case 0:
		part = extent{int64(l.random.IntN(2)) * pageSize, 80}
	case 1:
		part = extent{first.Checkpoint.Offset, first.Checkpoint.Size}
	case 2:
		part = extent{first.offset(first.Start), found.header.End - first.Start + frameHead}
	case 3:
		part = extent{found.epoch.Checkpoint.Offset, found.epoch.offset(found.at) - found.epoch.Checkpoint.Offset}
	case 4, 5, 6, 7:
		used := must(found.store.checkpointAt(found.epoch)).Used
		part = used[l.random.IntN(len(used))]
	}
	at = int(part.Offset + l.random.Int64N(part.Size))
	damaged = slices.Clone(whole)
	switch n := l.random.IntN(20); {
	case n < 8:
		damaged[at] ^= 1 << l.random.IntN(8)
		return damaged, "bit", at
	case n < 15:
		at -= at % pageSize
		clear(damaged[at:min(at+pageSize, len(damaged))])
		return damaged, "page", at
	case n < 16:
		clear(damaged[:secondCopyEnd(found.epoch.Checkpoint.Size)])
		return damaged, "beginning", 0
	}
	return damaged[:at+1], "end", at
}

func (s *store) checkpointAt(ep epoch) (checkpoint, error) {
	saved, _, err := s.readCheckpoint(ep)
	return saved, err
}

// drainCopy opens a file with this content, and takes all that it has.
func (l *ledger) drainCopy(t *testing.T, content []byte) map[string]handout {
	path := tempPath(t)
	require.NoError(t, os.WriteFile(path, content, 0o600))
	b, c := connect(t, restored(t, path), Options{}, ledgerTuning())
	defer os.RemoveAll(filepath.Dir(path)) //nolint:errcheck // the test removes the rest
	defer kill(b, c)
	return l.drainAll(b)
}

// MV-06. Each round damages a file in 25 ways.
func TestSalvage_AfterRandomDamage(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	outcomes := map[string]int{}
	for round := range rounds() {
		seed := seedAt(t, round)
		synctest.Test(t, func(t *testing.T) {
			l, whole := writeLedgerFile(t, seed)
			want := l.drainCopy(t, whole)
			for range 25 {
				damaged, how, at := l.spoil(t, whole)
				name := fmt.Sprintf("seed %d, %s at %d", seed, how, at)
				outcomes[how+": "+l.salvage(t, name, damaged, how == "bit", want)]++
			}
		})
	}
	t.Log(outcomes)
	expected := []string{"bit: nothing lost", "bit: records lost", "page: records lost", "end: calls lost"}
	for _, outcome := range expected {
		assert.Positive(t, outcomes[outcome], outcome)
	}
}

// salvage compares the results of a check and a salvage with the ledger, and returns the outcome.
func (l *ledger) salvage(t *testing.T, name string, damaged []byte, isOneBit bool, want map[string]handout) string {
	path := tempPath(t)
	defer os.RemoveAll(filepath.Dir(path)) //nolint:errcheck // the test removes the rest
	require.NoError(t, os.WriteFile(path, damaged, 0o600))
	checked, checkErr := check(path)
	d, err := salvageTo(path, path+".new")
	require.Equal(t, checkErr, err, name)
	require.True(t, bytes.Equal(damaged, must(os.ReadFile(path))), name)
	if errors.Is(err, broker.ErrDamaged) {
		require.NotContains(t, string(damaged), "xxxxx", "%s: nothing is salvaged of a file that has records", name)
		return "no record is left"
	}
	require.NoError(t, err, name)
	require.Equal(t, checked, d, name)
	require.Empty(t, must(check(path+".new")), name)

	missing := map[int]bool{}
	for group, got := range l.drainCopy(t, must(os.ReadFile(path+".new"))) {
		if group == "late" && isInGap(&d, l.lateSince) { // the report cannot know the group
			continue
		}
		numbers, err := l.compare(group, got, &d)
		require.NoError(t, err, "%s, group %s: %+v", name, group, d)
		if len(d.Gaps) == 0 {
			require.Equal(t, want[group].wasPaused, got.wasPaused, name)
		}
		if len(d.Gaps) == 0 && d.Undone == nil {
			require.NoError(t, compareHistory(want[group].history, got.history, &d), "%s: %+v", name, d)
		}
		for _, n := range numbers {
			missing[n] = true
		}
	}
	const shortestItem = 40
	switch {
	case len(d.Faults) == 0:
		require.Empty(t, d, name)
		require.Empty(t, cmp.Diff(want, l.drainCopy(t, damaged), cmp.AllowUnexported(handout{})), name)
		return "sound"
	case isOneBit && len(missing) > ledgerBlock/shortestItem+1:
		require.FailNow(t, "one bit has cost more than a block", "%s: %d records", name, len(missing))
	case len(d.Gaps) > 0:
		return "calls lost"
	case len(missing) > 0:
		return "records lost"
	case len(d.Losses) > 0:
		return "only history lost"
	}
	return "nothing lost"
}

// The files below level 5 have no second copy of the checkpoint, and no labels.
func TestSalvage_CorrectsABitInTheCheckpointOfARelease(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, sample := range codectest.FileSamples(t, "closed.db.gz") {
		content := unpack(sample)
		_, found := storeWith(t, content)
		b := found.epoch.Checkpoint
		content[b.Offset+b.Size/3] ^= 0x10
		path := tempPath(t)
		require.NoError(t, os.WriteFile(path, content, 0o600))
		synctest.Test(t, func(t *testing.T) { // at the time of the sample, because a salvage drops what has expired
			time.Sleep(time.Minute)
			d := must(salvageTo(path, path+".new"))
			assert.Equal(t, remote.Damage{Faults: d.Faults}, d)
			assert.Len(t, d.Faults, 1)
			require.NoError(t, os.WriteFile(path, unpack(sample), 0o600))
			must(salvageTo(path, path+".whole"))
		})
		level := levelOfSample(sample)
		assert.Equal(t, answersOf(t, level, must(os.ReadFile(path+".whole"))),
			answersOf(t, level, must(os.ReadFile(path+".new"))))
	}
}

// An unreadableDevice fails the reads that include a byte of one page, after some good reads.
type unreadableDevice struct {
	device
	at        int64
	goodReads int
}

func (d *unreadableDevice) ReadAt(data []byte, offset int64) (int, error) {
	if offset < d.at+pageSize && d.at < offset+int64(len(data)) {
		if d.goodReads--; d.goodReads < 0 {
			return 0, errUnreadable
		}
	}
	return d.device.ReadAt(data, offset)
}

func TestSalvage_TakesAnUnreadablePageForDamage(t *testing.T) {
	path := damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		must(b.Publish("t", 0, strings.Repeat("x", 5*pageSize)))
		must(b.Publish("t", 0, "intact"))
	})
	content := must(os.ReadFile(path))
	page := int64(bytes.Index(content, []byte("xxxxx"))/pageSize+1) * pageSize
	for goodReads := range 2 { // the second read is that for the new file
		s, _ := storeWith(t, content)
		f := closedFile{store: &store{&unreadableDevice{s.device, page, goodReads}, path}, info: must(os.Stat(path))}
		write := func(i *Instant) error { return i.Write(tempPath(t), i.Settings, false, noMeter) }
		d := must(f.salvage(noMeter, write))
		require.Len(t, d.Losses, 1)
		assert.Equal(t, []remote.Range{{}}, d.Losses[0].Offsets)
		_, err := f.store.read(make([]byte, 1), page)
		assert.ErrorContains(t, err, remote.DamageAdvice(false))
	}
}

// killedFile returns a file whose journal has the calls, and in which damaged replaces "needle".
func killedFile(t *testing.T, o Options, calls func(*event.Broker, *client), damaged string) string {
	path := tempPath(t)
	b, c := connect(t, path, o, ledgerTuning())
	must(b.Create("t", 1))
	must(b.Join("t", "g", "m"))
	calls(b, c)
	kill(b, c)
	content := bytes.ReplaceAll(must(os.ReadFile(path)), []byte("needle"), []byte(damaged))
	require.NoError(t, os.WriteFile(path, content, 0))
	return path
}

func payloadsOf(t *testing.T, path string) (payloads []string) {
	for _, r := range must(openQuietly(t, path).Peek("t", "g", 0, 0, 1000)) {
		payloads = append(payloads, strings.TrimSpace(r.Payload))
	}
	return payloads
}

// MV-06
func TestSalvage_AfterAGapKeepsOnlyWhatWasAccepted(t *testing.T) {
	path := killedFile(t, Options{Capacity: 2}, func(b *event.Broker, c *client) {
		must(b.PublishMany("t", []event.Message{{Payload: "first"}}))
		must(b.Publish("t", 0, "needle"))
		_, err := b.Send(t.Context(), "t", "timed out", event.SendOptions{Timeout: time.Millisecond})
		require.ErrorIs(t, err, broker.ErrFull)
		must(b.Seek("t", "g", 0, 1))
		must(b.PublishMany("t", []event.Message{{Payload: "accepted"}, {Payload: "refused"}}))
		must(b.Seek("t", "g", 0, 3))
		must(b.PublishMany("t", []event.Message{{Payload: "second"}, {Payload: "third"}}))
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	}, "noodle")
	d := must(salvageTo(path, path+".new"))
	assert.Len(t, d.Gaps, 1)
	assert.EqualValues(t, 3, d.Dropped)
	assert.Equal(t, []string{"first", "second", "third"}, payloadsOf(t, path+".new"))
}

// withoutReadCache writes frames as level 5 does.
type withoutReadCache struct{ remote.FileMachine }

func (m withoutReadCache) Try(e remote.Entry) remote.Outcome {
	out := m.FileMachine.Try(e)
	out.ReadCache = nil
	return out
}

// MV-06. The search for the start needs the damaged block, so the salvage cannot repeat it without a read cache.
func TestSalvage_KeepsAGroupWhoseStartIsDamaged(t *testing.T) {
	start := time.UnixMilli(1e9)
	path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
		must(b.Retain("t", event.Retention{MaxBytes: 1 << 20}))
		for _, payload := range []string{"needle", "second", "third"} {
			must(b.Send(t.Context(), "t", fmt.Sprintf("%20000s", payload), event.SendOptions{Time: start}))
			must(b.SeekTo("t", "g", event.End))
		}
		must(b.Publish("t", 0, fmt.Sprintf("%20000s", "retained")))
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
		c.local.machine = withoutReadCache{c.local.machine}
		must(b.CreateGroup("t", "report", event.StartAt(start)))
		must(b.CreateGroup("t", "new", event.End))
		must(b.Pause("t", "report"))
		must(b.Retain("t", event.Retention{Duration: time.Hour}))
	}, "noodle")
	d := must(salvageTo(path, path+".new"))
	require.NotNil(t, d.Undone)
	assert.Empty(t, d.Renumbered)
	b := openQuietly(t, path+".new")
	status := must(b.Inspect("t"))
	assert.Equal(t, []int{1, 1, 3}, []int{status.Groups[0].Lag, status.Groups[1].Lag, status.Groups[2].Lag})
	assert.True(t, must(b.IsPaused("t", "report")))
	assert.Equal(t, time.Hour, status.History.Duration)
}

// The history is so long that its segments have several records, and begin in the middle of blocks.
func TestSalvage_OfAHoleInTheHistory(t *testing.T) {
	const records = 600
	send := func(b *event.Broker, n int) event.Receipt {
		payload := fmt.Sprintf("%100s", map[int]string{400: "needle"}[n])
		return must(b.Send(t.Context(), "t", payload, event.SendOptions{ID: fmt.Sprint(n)}))
	}
	path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
		must(b.Retain("t", event.Retention{MaxBytes: 1 << 20}))
		must(b.SetIDWindow("t", 0))
		for n := range records {
			must(b.SeekTo("t", "g", event.End))
			send(b, n)
		}
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	}, "noodle")
	d := must(salvageTo(path, path+".new"))
	require.Len(t, d.Losses, 1)
	assert.Equal(t, remote.LostHistory, d.Losses[0].Kind)
	b := openQuietly(t, path+".new")
	left := records - 1 - d.Losses[0].Count
	assert.Equal(t, left, must(b.History("t")).Records)
	assert.Equal(t, event.Receipt{Offset: records + left, Duplicate: true}, send(b, records-1))
	assert.False(t, send(b, records-2).Duplicate)

	must(openQuietly(t, path).Retain("t", event.Retention{MaxBytes: 10_000})) // instead of a salvage
	assert.Empty(t, must(check(path)))
}

// MV-06. Each record is in a checkpoint of its own, and the header names none of these.
func TestSalvage_OneBitInANewBlockCostsOnlyThatBlock(t *testing.T) {
	path := killedFile(t, Options{}, func(b *event.Broker, _ *client) {
		for _, payload := range []string{"needle", "second", "third"} {
			must(b.Publish("t", 0, fmt.Sprintf("%20000s", payload)))
		}
	}, "needld")
	assert.Empty(t, must(salvageTo(path, path+".new")).Gaps)
	assert.Equal(t, []string{"second", "third"}, payloadsOf(t, path+".new"))
}

func TestCheck_SaysThatOpenRepairsOneCopyOfTheHeader(t *testing.T) {
	path := tempPath(t)
	require.NoError(t, must(Open(path, Options{})).Close())
	damaged := must(os.ReadFile(path))
	damaged[pageSize+headerSize-1] ^= 1
	require.NoError(t, os.WriteFile(path, damaged, 0))
	assert.Contains(t, fmt.Sprint(must(check(path))), "the next program that opens the file repairs it")

	require.NoError(t, must(Open(path, Options{})).Close())
	assert.Empty(t, must(check(path)))
}

// MV-06. The workload keeps writing checkpoints and reusing space.
func TestCheck_OfAFileInUse(t *testing.T) {
	path := tempPath(t)
	b := openTuned(t, path, Options{}, small(&fakeDisk{}))
	must(b.Create("quiet", 1))
	must(b.Publish("quiet", 0, strings.Repeat("needle", 200)))
	w := newWorkload(1)
	done := make(chan error, 1)
	go func() {
		var err error
		for i := 0; i < 300 && err == nil; i++ {
			err = w.step(b)
		}
		done <- err
	}()
	for checks := 0; checks < 3 || len(done) == 0; checks++ {
		require.Empty(t, must(check(path)))
	}
	require.NoError(t, <-done)

	_, err := salvageTo(path, path+".new")
	require.ErrorIs(t, err, broker.ErrInUse)
	require.NoError(t, b.Close())
	damaged := bytes.ReplaceAll(must(os.ReadFile(path)), []byte("needle"), []byte("noodle"))
	require.NoError(t, os.WriteFile(path, damaged, 0))
	openTuned(t, path, Options{}, small(&fakeDisk{}))
	want := remote.Loss{Kind: remote.LostRecords, Topic: "quiet", Count: 1, Offsets: []remote.Range{{}}}
	assert.Equal(t, []remote.Loss{want}, must(check(path)).Losses)
}

func TestSalvage_FailsIfAProcessOpensTheFileMeanwhile(t *testing.T) {
	path := tempPath(t)
	require.NoError(t, openTuned(t, path, Options{}, newTuning()).Close())
	_, err := Salvage(path, noMeter, func(i *Instant) error {
		openTuned(t, path, Options{}, newTuning())
		return i.Write(path+".new", i.Settings, false, noMeter)
	})
	require.ErrorIs(t, err, broker.ErrInUse)
	assert.NoFileExists(t, path+".new")
}

// The last calls make the checkpoint outgrow the space of its second copy, in which many short blocks lie.
func TestSecondCopy_IsThereAfterClose(t *testing.T) {
	path := tempPath(t)
	var size int64
	tuned := newTuning()
	tuned.wrap = small(&fakeDisk{observe: func(op diskOp) { size = max(size, op.offset) }}).wrap
	for _, groups := range []int{0, 0, 0, 100} {
		b := openTuned(t, path, Options{}, tuned)
		must(b.Create("t", event.MaxPartitions))
		for i := range event.MaxPartitions {
			must(b.Publish("t", i, "x"))
		}
		for i := range groups {
			must(b.CreateGroup("t", fmt.Sprint(i)))
		}
		require.NoError(t, b.Close())
		s, found := storeWith(t, must(os.ReadFile(path)))
		_, err := s.readBlock(secondCopyOf(found.epoch))
		require.NoError(t, err)
	}
	assert.Less(t, size, event.MaxPartitions*tuned.step/2, "the file does not grow by a step for each block")
	assert.Empty(t, must(check(path)))
}

// MV-06. The block of the first three reminders is damaged, and so is a call before the calls that need that block.
func TestSalvage_AfterAGapGoesOnIfACallNeedsADamagedBlock(t *testing.T) {
	path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
		remind := func(id, payload string, hours time.Duration) {
			o := event.SendOptions{ID: id, Latest: true, Delay: hours * time.Hour}
			must(b.Send(t.Context(), "t", fmt.Sprintf("%-900s", payload), o))
		}
		for i, payload := range []string{"first", "needle", "lost", "cancelled", "old", "stays"} {
			remind(fmt.Sprint(i), payload, time.Duration(1+i))
		}
		checkpointNow(t, c)
		must(b.Publish("t", 0, "needle"))
		must(b.Publish("t", 0, "after the gap"))
		require.True(t, must(b.Cancel("t", "1")))
		require.True(t, must(b.Cancel("t", "3")))
		remind("0", "new first", 1)
		remind("4", "new", 5)
		must(b.Publish("t", 0, "last"))
		require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	}, "noodle")
	d, err := salvageTo(path, path+".new")
	require.NoError(t, err)
	assert.Equal(t, d, must(check(path)))
	assert.Len(t, d.Gaps, 1)
	assert.Zero(t, d.Dropped)
	require.Len(t, d.Losses, 1)
	assert.Equal(t, remote.LostDelayed, d.Losses[0].Kind)
	assert.EqualValues(t, 3, d.Losses[0].Count)
	assert.Empty(t, must(check(path+".new")))
	assert.Equal(t, []string{"after the gap", "last"}, payloadsOf(t, path+".new"))
	var reminders []string
	for _, r := range must(openQuietly(t, path+".new").Delayed("t", time.Time{}, 0, 10)) {
		reminders = append(reminders, strings.TrimSpace(r.Record.Payload))
	}
	assert.Equal(t, []string{"new first", "new", "stays"}, reminders)
}
