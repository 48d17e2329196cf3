package file

import (
	"bytes"
	"log/slog"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var quietly = Options{NoCreate: true, Logger: slog.New(slog.DiscardHandler)}

// An oldFile is a copy of a sample whose level is below the latest.
type oldFile struct {
	t      *testing.T
	path   string
	sample []byte
}

// eachOldFile runs the test for the matching samples, at the time at which [answersOf] reads them.
func eachOldFile(t *testing.T, pattern string, test func(*testing.T, *oldFile)) {
	found := 0
	for _, sample := range codectest.FileSamples(t, "*.db.gz") {
		name := filepath.Base(filepath.Dir(sample)) + "/" + strings.TrimSuffix(filepath.Base(sample), ".db.gz")
		if levelOfSample(sample) == codec.Latest || !must(path.Match(pattern, name)) {
			continue
		}
		found++
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				time.Sleep(time.Minute)
				f := &oldFile{t, tempPath(t), unpack(sample)}
				f.write(f.sample)
				test(t, f)
			})
		})
	}
	require.NotZero(t, found)
}

// killedSamples returns the pattern of a small sample, and in a long run also that of the last release.
func killedSamples() string {
	if os.Getenv("EVENTBROKER_ROUNDS") != "" {
		return "file-[48]/killed"
	}
	return "file-4/killed"
}

// write replaces the file, and removes its lock file as a restart of the machine may.
func (f *oldFile) write(content []byte) {
	require.NoError(f.t, os.WriteFile(f.path, content, 0o600))
	require.NoError(f.t, os.RemoveAll(f.path+"-lock"))
}

func (f *oldFile) requireUnchanged() {
	f.t.Helper()
	require.True(f.t, bytes.Equal(f.sample, must(os.ReadFile(f.path))), "the file has changed")
}

func (f *oldFile) isDamaged() bool { return strings.Contains(f.t.Name(), "damaged") }

// describe returns the records, dead letters, delays and counts of ids.
func (f *oldFile) describe(b *event.Broker) string {
	r := sampleReader{Broker: b, level: codec.IDs}
	if f.isDamaged() {
		r.level = codec.Counters // without the delayed records, whose block is damaged
	}
	r.describe("content")
	return r.answers.String()
}

// opened returns the content after Open, and leaves the file as a kill would.
func (f *oldFile) opened(disk *fakeDisk) (string, error) {
	tuned := newTuning()
	tuned.wrap = small(disk).wrap
	c, err := open(f.path, quietly, tuned)
	if err != nil {
		return "", err
	}
	b := c.broker()
	defer kill(b, c)
	requireLatest(f.t, f.path)
	return f.describe(b), nil
}

// requireLatest fails unless the header's checkpoint and the rules of its state have the latest level.
func requireLatest(t *testing.T, path string) {
	t.Helper()
	s, _ := storeWith(t, must(os.ReadFile(path)))
	local := must(loadLocalState(&cache{store: s}, must(s.readHeaders())[0].Epoch))
	require.Equal(t, codec.Latest, local.level)
	state := reflect.ValueOf(local.machine.Export()) // its type is internal to package event
	for _, field := range []string{"File", "Image", "Level"} {
		state = state.Elem().FieldByName(field)
	}
	require.EqualValues(t, codec.Latest, state.Int(), "the rules")
}

func TestUpgrade_ANewFileBeginsRaised(t *testing.T) {
	path := tempPath(t)
	openTuned(t, path, Options{}, small(&fakeDisk{}))
	requireLatest(t, path)
}

// FI-08. [TestFileFormat_Samples] compares the content after Open with the answers of the old version.
func TestUpgrade_OnlyOpenChangesTheFile(t *testing.T) {
	pattern := "*/*"
	if testing.Short() {
		pattern = "file-4/*"
	}
	eachOldFile(t, pattern, func(t *testing.T, f *oldFile) {
		view := must(View(f.path, quietly))
		want := f.describe(view)
		require.NoError(t, view.Close())
		must(Check(f.path, quietly, noMeter, func(*Instant) error { return nil }))
		must(salvageTo(f.path, f.path+".salvaged"))
		requireLatest(t, f.path+".salvaged")
		err := ReadInstant(f.path, quietly, noMeter, func(i *Instant) error {
			return i.Write(f.path+".backup", i.Settings, true, noMeter)
		})
		if f.isDamaged() {
			require.ErrorIs(t, err, broker.ErrDamaged)
		} else {
			require.NoError(t, err)
			requireLatest(t, f.path+".backup")
		}
		f.requireUnchanged()
		require.NoFileExists(t, f.path+"-lock")

		restored(t, f.path)
		assert.Equal(t, want, must(f.opened(&fakeDisk{})))
	})
}

// FI-08. A reader connects if it has found the file in use, but the older process may end at that moment.
func TestUpgrade_NeedsAWriterWithTheRightOptions(t *testing.T) {
	eachOldFile(t, "file-8/closed", func(t *testing.T, f *oldFile) {
		_, err := openForBackup(f.path, quietly)
		require.ErrorIs(t, err, broker.ErrInUse)
		_, err = Open(f.path, Options{Capacity: 1})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		f.requireUnchanged()
	})
}

// FI-17
func TestUpgrade_LeavesABackupAsItIs(t *testing.T) {
	eachOldFile(t, "file-[38]/backup", func(t *testing.T, f *oldFile) {
		b := must(Open(f.path, quietly))
		time.Sleep(time.Minute) // for the maintenance
		require.NoError(t, b.Close())
		f.requireUnchanged()
		require.NoError(t, CheckTarget(f.path, remote.Settings{}, true))
	})
}

// FI-08
func TestUpgrade_SurvivesAKillAndALossOfPowerAtEachWrite(t *testing.T) {
	eachOldFile(t, killedSamples(), func(t *testing.T, f *oldFile) {
		h := history{ops: []diskOp{{"write", 0, f.sample}, {kind: "sync"}}}
		want := must(f.opened(&fakeDisk{observe: func(op diskOp) {
			h.ops = append(h.ops, diskOp{op.kind, op.offset, slices.Clone(op.data)})
		}}))
		h.returned = slices.Repeat([]int{1}, len(h.ops)) // so that a header may be torn
		random := rand.New(rand.NewPCG(uint64(seedAt(t, 0)), 0))
		for crash := 2; crash <= len(h.ops); crash++ {
			killed := history{ops: append(slices.Clone(h.ops[:crash]), diskOp{kind: "sync"})}
			afterKill, _ := killed.content(random, crash+1)
			afterLoss, _ := h.content(random, crash)
			for _, content := range [][]byte{afterKill, afterLoss} {
				f.write(content)
				require.Equal(t, want, must(f.opened(&fakeDisk{})), "after %d of %d writes", crash, len(h.ops))
			}
		}
	})
}

// FI-06. The pattern matches closed and killed.
func TestUpgrade_FitsIntoTheReserve(t *testing.T) {
	eachOldFile(t, "file-[38]/[ck]*d", func(t *testing.T, f *oldFile) {
		want := must(f.opened(&fakeDisk{}))
		f.write(f.sample)
		assert.Equal(t, want, must(f.opened(&fakeDisk{limit: int64(len(f.sample))})))
	})
}

// FI-06. The loss of the sample's process makes a dead letter, unless the reserve has no room for it.
func TestUpgrade_KeepsARecordWithoutRoomForItsDeadLetter(t *testing.T) {
	eachOldFile(t, "file-4/killed", func(t *testing.T, f *oldFile) {
		count := func(limit int64) (lag, deadLetters int) {
			f.write(f.sample)
			tuned := newTuning()
			tuned.wrap = small(&fakeDisk{limit: limit}).wrap
			tuned.block = int64(len(f.sample)) // the reserve for dead letters includes a block
			b, c := connect(t, f.path, quietly, tuned)
			defer kill(b, c)
			for _, topic := range must(b.InspectAll()) {
				for _, g := range topic.Groups {
					lag += g.Lag
					deadLetters += g.DeadLetters
				}
			}
			return lag, deadLetters
		}
		lag, deadLetters := count(0)
		fullLag, fullDeadLetters := count(int64(len(f.sample)))
		assert.Less(t, fullDeadLetters, deadLetters)
		assert.Equal(t, lag+deadLetters, fullLag+fullDeadLetters)
	})
}

// FI-08. A copy-on-write file system keeps no reserve, so any write may fail.
func TestUpgrade_FailsCleanlyOnAFullDisk(t *testing.T) {
	eachOldFile(t, killedSamples(), func(t *testing.T, f *oldFile) {
		want := must(f.opened(&fakeDisk{}))
		hasAdvised := false
		for good, isDone := 0, false; !isDone; good++ {
			f.write(f.sample)
			left := good
			_, err := f.opened(&fakeDisk{refuse: func(op diskOp) error {
				if left--; left < 0 && op.kind == "write" {
					return errNoSpace
				}
				return nil
			}})
			if isDone = left >= 0; err != nil {
				require.ErrorIs(t, err, broker.ErrDiskFull)
				hasAdvised = hasAdvised || strings.Contains(err.Error(), "must upgrade the file, so free some space")
			}
			require.Equal(t, want, must(f.opened(&fakeDisk{})), "after %d writes", good)
		}
		assert.True(t, hasAdvised)
	})
}

// FI-08
func TestUpgrade_ManyConnectionsOpenAtOnce(t *testing.T) {
	const connections = 8
	for _, sample := range codectest.FileSamples(t, "killed.db.gz")[:2] {
		f := &oldFile{t, tempPath(t), unpack(sample)}
		f.write(f.sample)
		view := must(View(f.path, quietly))
		want := must(view.Topics())
		require.NoError(t, view.Close())
		var opens sync.WaitGroup
		for i := range connections {
			want = append(want, strconv.Itoa(i))
			opens.Go(func() {
				b, err := Open(f.path, quietly)
				if assert.NoError(t, err) {
					t.Cleanup(func() { _ = b.Close() })
					_, err = b.Create(strconv.Itoa(i), 1)
					assert.NoError(t, err)
				}
			})
		}
		opens.Wait()
		assert.ElementsMatch(t, want, must(openQuietly(t, f.path).Topics()))
		requireLatest(t, f.path)
	}
}
