package disk_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A simulatedDisk has everything that was flushed. After a loss of power, it may
// have any of the sectors written since then.
type simulatedDisk struct {
	flushed        []byte
	since          []event
	renamed, named bool // whether the file was renamed, and whether that was flushed
	said           int  // number of say events
}

func (d *simulatedDisk) take(e event) {
	switch e.kind {
	case say:
		d.said++
	case rename:
		d.renamed = true
	case publish:
		d.named = d.renamed
	case flush:
		d.flushed = d.after(func() bool { return true }, func() bool { return true })
		d.since = nil
	default:
		d.since = append(d.since, e)
	}
}

const sector = 512

// after returns the file with the events and sectors for which the functions
// return true.
func (d *simulatedDisk) after(wantEvent, wantSector func() bool) []byte {
	file := slices.Clone(d.flushed)
	for _, e := range d.since {
		switch {
		case !wantEvent():
		case e.kind == truncate:
			file = resize(file, int(e.offset))
		default:
			for i, chunk := range slices.Collect(slices.Chunk(e.data, sector)) {
				at := int(e.offset) + i*sector
				if wantSector() {
					file = resize(file, max(len(file), at+len(chunk)))
					copy(file[at:], chunk)
				}
			}
		}
	}
	return file
}

func resize(file []byte, size int) []byte {
	return append(file[:min(len(file), size)], make([]byte, max(0, size-len(file)))...)
}

// crashes returns possible files after a loss of power at this moment: with
// none, all or some of the writes that were not flushed.
func (d *simulatedDisk) crashes(rng *rand.Rand, many int) [][]byte {
	if len(d.since) == 0 {
		return [][]byte{d.flushed}
	}
	always := func() bool { return true }
	never := func() bool { return false }
	coin := func() bool { return rng.IntN(2) == 0 }
	files := [][]byte{d.after(never, never), d.after(always, always)}
	for range many {
		most := func() bool { return rng.IntN(len(d.since)) > 0 }
		files = append(files, d.after(coin, always), d.after(always, coin), d.after(most, always), d.after(coin, coin))
	}
	for _, file := range files { // the new size may also be missing
		files = append(files, file[:min(len(file), len(d.flushed))])
	}
	return files
}

// checkLossOfPower simulates a loss of power after each event. It fails if a
// change of a call that had returned is missing.
func checkLossOfPower(t *testing.T, events []event, seed uint64, many int) error {
	var memories [][]engine.KeptTopic
	for s := newScript(seed); len(memories) < len(events); s.step() {
		memories = append(memories, must(s.memory.Load()))
	}
	path := newPath(t)
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	var d simulatedDisk
	for i, e := range events {
		d.take(e)
		returned := max(0, d.said-2) // number of calls that returned; the first two bytes come before them
		if d.said >= 2 && !d.named {
			return errors.New("the file is open, but its name was not flushed")
		}
		for _, file := range d.crashes(rng, many) {
			if !d.renamed {
				break
			}
			if err := checkState(path, file, memories[returned:returned+2]); err != nil {
				return fmt.Errorf("event %d of %d, when %d calls had returned: %w", i, len(events), returned, err)
			}
		}
	}
	return nil
}

// traceCaller traces a process that makes the calls of a script.
func traceCaller(t *testing.T, seed uint64, calls int, sync bool) []event {
	folder := t.TempDir()
	cmd := roleCommand(t, "caller", filepath.Join(folder, "journal"), fmt.Sprint(seed), "0", fmt.Sprint(calls),
		fmt.Sprint(sync))
	events := trace(t, cmd, folder, nil)
	said := 0
	for _, e := range events {
		if e.kind == say {
			said++
		}
	}
	require.Equal(t, calls+2, said)
	return events
}

// traceRestart traces a process that is killed before the flush of its call number killed,
// and a second process that opens the file and makes the remaining calls.
func traceRestart(t *testing.T, seed uint64, killed, calls int) []event {
	first := traceCaller(t, seed, killed, true)
	first = first[:slices.IndexFunc(first, nth(say, killed+2))-1]
	var d simulatedDisk
	for _, e := range first {
		d.take(e)
	}
	require.NotEmpty(t, d.since, "the last call is only in the cache")
	d.take(event{kind: flush})
	folder := t.TempDir()
	path := filepath.Join(folder, "journal")
	require.NoError(t, os.WriteFile(path, d.flushed, 0o600))
	second := trace(t, roleCommand(t, "caller", path, fmt.Sprint(seed), fmt.Sprint(killed), fmt.Sprint(calls), "true"),
		folder, nil)
	// Of the two bytes around Open, the second remains. It stands for the return of the killed
	// call, because Load has shown its change.
	return append(first, second[1:]...)
}

// With sync, changes survive a loss of power at any moment, also after a restart (PS-15).
func TestLossOfPower(t *testing.T) {
	for range rounds(t, 1) {
		seed := rand.Uint64()
		events := traceRestart(t, seed, 10, 15)
		require.NoError(t, checkLossOfPower(t, events, seed, 1), "seed %d", seed)
	}
}

// Shows that the test above can fail: changes are lost without sync, and with a disk
// that ignores every third flush.
func TestLossOfPower_FindsLoss(t *testing.T) {
	err := checkLossOfPower(t, traceCaller(t, 1, 40, false), 1, 1)
	require.Error(t, err)
	t.Log("without sync:", err)

	flushes := 0
	events := slices.DeleteFunc(traceCaller(t, 1, 40, true), func(e event) bool {
		if e.kind == flush {
			flushes++
		}
		return e.kind == flush && flushes%3 == 0
	})
	require.Greater(t, flushes, 40, "one for each call")
	err = checkLossOfPower(t, events, 1, 1)
	require.Error(t, err)
	t.Log("a disk that ignores flushes:", err)
}

func init() {
	roles["creator"] = func(args []string) {
		_, err := disk.Open(args[0], disk.Options{})
		fmt.Print(err)
	}
	roles["appender"] = func(args []string) {
		j := must(disk.Open(args[0], disk.Options{Sync: true}))
		offset := int64(0)
		check(j.CreateTopic("t", engine.TopicOptions{}))
		for range 20 {
			err := j.Append("t", offset, fmt.Sprint(offset), 0)
			fmt.Println(err)
			if err == nil {
				offset++
			}
		}
		_ = j.Close() // fails again if a flush has failed
	}
}

// traceAppender traces a process that appends 20 messages, and makes the system
// calls fail for which refuse returns true. It returns the error of each append
// and the stored messages.
func traceAppender(t *testing.T, refuse func(event) bool) (told []string, kept []string) {
	folder := t.TempDir()
	path := filepath.Join(folder, "journal")
	told = strings.Split(strings.TrimSpace(traceOutput(t, roleCommand(t, "appender", path), folder, refuse)), "\n")
	require.Len(t, told, 20)
	j := open(t, path, disk.Options{})
	topics, err := j.Load()
	require.NoError(t, err)
	require.NoError(t, j.Close())
	return told, topics[0].Payloads
}

// traceOutput is trace, but returns the standard output of the process.
func traceOutput(t *testing.T, cmd *exec.Cmd, folder string, refuse func(event) bool) string {
	output := must(os.Create(newPath(t)))
	cmd.Stdout = output
	trace(t, cmd, folder, refuse)
	require.NoError(t, output.Close())
	return string(must(os.ReadFile(output.Name())))
}

// nth returns a function that returns true for the nth event of the kind.
func nth(k kind, n int) func(event) bool {
	return func(e event) bool {
		if e.kind == k {
			n--
		}
		return e.kind == k && n == 0
	}
}

// If a write fails, the call changes nothing, and the next call succeeds.
func TestFailedWrite(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for n := 40; n < 46; n++ { // each write of a call
		told, kept := traceAppender(t, nth(write, n))
		failed := slices.DeleteFunc(slices.Clone(told), func(line string) bool { return line == "<nil>" })
		require.Len(t, failed, 1)
		require.Regexp(t, "^"+broker.ErrStorage.Error()+": .*input/output error", failed[0])
		require.Len(t, kept, 19)
	}
}

// If a file cannot be written while it is made, that is not the fault of the path.
func TestFailedWrite_NewFile(t *testing.T) {
	folder := t.TempDir()
	output := traceOutput(t, roleCommand(t, "creator", filepath.Join(folder, "journal")), folder, nth(write, 1))
	require.Regexp(t, "^"+broker.ErrStorage.Error()+": .*journal: input/output error$", output)
	require.Empty(t, must(os.ReadDir(folder)), "nothing is left")
}

// If a flush fails, all later calls fail, because it is unknown what the disk
// has.
func TestFailedFlush(t *testing.T) {
	told, kept := traceAppender(t, nth(flush, 15))
	made := slices.IndexFunc(told, func(line string) bool { return line != "<nil>" })
	for _, line := range told[made:] {
		require.Regexp(t, "^"+broker.ErrStorage.Error()+": .* cannot be used any more: input/output error", line)
	}
	require.GreaterOrEqual(t, len(kept), made)
	require.LessOrEqual(t, len(kept), made+1)
}
