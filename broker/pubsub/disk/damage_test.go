package disk_test

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A sample is the content of a journal file, with its state after the last call
// and before it. The latter remains if the last write is incomplete.
type sample struct {
	content      []byte
	now, earlier []engine.KeptTopic
}

// newSample returns the file after a script with this number of calls.
func newSample(t testing.TB, seed uint64, calls int) sample {
	path := newPath(t)
	j := open(t, path, disk.Options{})
	s := newScript(seed)
	var v sample
	for s.calls < calls {
		v.earlier = must(s.memory.Load())
		require.NoError(t, s.step().make(j))
	}
	require.NoError(t, j.Close())
	v.content = must(os.ReadFile(path))
	v.now = must(s.memory.Load())
	return v
}

// checkDamaged opens a damaged copy of the file. Open must refuse the copy and
// leave it as it is, or the journal must have one of the two states and be
// usable.
func (v sample) checkDamaged(path string, damaged []byte) error {
	if err := os.WriteFile(path, damaged, 0o600); err != nil {
		return err
	}
	j, err := disk.Open(path, disk.Options{})
	if err != nil {
		return checkRefused(err, path, damaged)
	}
	kept, err := j.Load()
	if err != nil {
		return checkRefused(errors.Join(err, j.Close()), path, damaged)
	}
	if difference(v.now, kept) != "" && difference(v.earlier, kept) != "" {
		return errors.Join(errors.New("it has another state:\n"+difference(v.now, kept)), j.Close())
	}
	return errors.Join(j.CreateTopic("another", engine.TopicOptions{}), j.Close())
}

func checkRefused(err error, path string, damaged []byte) error {
	if !errors.Is(err, broker.ErrDamaged) {
		return err
	}
	if after, readErr := os.ReadFile(path); readErr != nil || !slices.Equal(damaged, after) {
		return errors.New("it was refused but changed")
	}
	return nil
}

// checkState opens the file, and fails if its state is none of these.
func checkState(path string, file []byte, states [][]engine.KeptTopic) error {
	if err := os.WriteFile(path, file, 0o600); err != nil {
		return err
	}
	j, err := disk.Open(path, disk.Options{})
	if err != nil {
		return err
	}
	kept, err := j.Load()
	same := func(state []engine.KeptTopic) bool { return reflect.DeepEqual(state, kept) }
	if err == nil && !slices.ContainsFunc(states, same) {
		err = errors.New("it has another state:\n" + difference(states[0], kept))
	}
	return errors.Join(err, j.Close())
}

// Damage may look like a loss of power, and then costs a call that had returned (PS-15).
func TestDamage_LastCallIsUndoneWithAWarning(t *testing.T) {
	var logged bytes.Buffer
	defer log.SetOutput(log.Writer())
	log.SetOutput(&logged)
	path := newPath(t)
	b := must(pubsub.New(pubsub.Options{Journal: open(t, path, disk.Options{})}))
	must(b.CreateTopic("orders"))
	must(b.Publish("orders", "the last message"))
	require.NoError(t, b.Close())
	whole := must(os.ReadFile(path))
	warningsOf := func(content []byte) string {
		logged.Reset()
		require.NoError(t, os.WriteFile(path, content, 0o600))
		j := open(t, path, disk.Options{})
		require.NoError(t, j.CreateTopic("another", engine.TopicOptions{}))
		require.NoError(t, j.Close())
		return logged.String()
	}

	damaged := bytes.ReplaceAll(whole, []byte("last message"), []byte("lost message"))
	require.Contains(t, warningsOf(damaged), "WARN the last call in the file is incomplete or damaged")
	require.Empty(t, warningsOf(must(os.ReadFile(path))), "after the next change")
	for _, root := range []int{32, 4096 + 32} { // a field of each meta page
		damaged := slices.Clone(whole)
		damaged[root] ^= 1
		require.Contains(t, warningsOf(damaged), "WARN a header of the file is damaged")
	}
}

// A truncated file is refused, or has lost only its last call (PS-15).
func TestDamage_CutOff(t *testing.T) {
	v := newSample(t, 1, 60)
	path := newPath(t)
	lengths := []int{1, 79, 80, 81}
	for page := 4096; page < len(v.content); page += 4096 {
		lengths = append(lengths, page-1, page, page+1)
	}
	for range rounds(t, 30) {
		lengths = append(lengths, 1+rand.IntN(len(v.content)-1))
	}
	for _, length := range lengths {
		require.NoError(t, v.checkDamaged(path, v.content[:length]), "the first %d bytes", length)
	}
}

// A file with a flipped bit is refused, or has lost only its last call (PS-15).
func TestDamage_BitFlips(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	path := newPath(t)
	flip := func(v sample, at int) {
		damaged := slices.Clone(v.content)
		bit := rng.IntN(8)
		damaged[at] ^= 1 << bit
		require.NoError(t, v.checkDamaged(path, damaged), "bit %d of byte %d of %d", bit, at, len(damaged))
	}
	for _, v := range []sample{newSample(t, 3, 100), newSample(t, 4, 1000)} {
		for range rounds(t, 60) {
			flip(v, rng.IntN(len(v.content)))
		}
	}
	small := newSample(t, 2, 12)
	for at := range small.content {
		if at%4096 < 48 { // the headers of the page and of its first records
			flip(small, at)
		}
	}
	for _, name := range regexp.MustCompile("format|topics|messages|cursors|letters").FindAllIndex(small.content, -1) {
		flip(small, name[1]-1) // the names of buckets have no checksum
	}
}

// The same for words and pages that are overwritten or copied.
func TestDamage_Overwritten(t *testing.T) {
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	path := newPath(t)
	v := newSample(t, 5, 300)
	pages := len(v.content) / 4096
	page := func(content []byte) []byte {
		at := 4096 * rng.IntN(pages)
		return content[at : at+4096]
	}
	for kind, damage := range map[string]func(content []byte){
		"a page of zeros":   func(c []byte) { clear(page(c)) },
		"a page of ones":    func(c []byte) { copy(page(c), slices.Repeat([]byte{0xFF}, 4096)) },
		"a page twice":      func(c []byte) { copy(page(c), page(v.content)) },
		"half a page twice": func(c []byte) { copy(page(c)[:2048], page(v.content)) },
		"a word": func(c []byte) {
			copy(page(c)[8*rng.IntN(8):][:8], fmt.Appendf(nil, "%08x", rng.Uint32()))
		},
		"a small number": func(c []byte) { page(c)[4*rng.IntN(20)] = byte(rng.IntN(pages)) },
	} {
		for range rounds(t, 20) {
			damaged := slices.Clone(v.content)
			damage(damaged)
			require.NoError(t, v.checkDamaged(path, damaged), kind)
		}
	}
}

// Without sync, a loss of power leaves some pages as they were before the last calls. Such a
// file is refused, or has a state that the broker had. If only one page of the last call is
// missing, only that call is undone (PS-15).
func TestDamage_OldPages(t *testing.T) {
	const most = 10 // calls of which pages may be missing
	path := newPath(t)
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	for range rounds(t, 4) {
		seed := rng.Uint64()
		original := newPath(t)
		j := open(t, original, disk.Options{})
		s := newScript(seed)
		files := [][]byte{must(os.ReadFile(original))}
		states := [][]engine.KeptTopic{nil}
		for s.calls < 60 {
			require.NoError(t, s.step().make(j))
			files = append(files, must(os.ReadFile(original)))
			states = append(states, must(s.memory.Load()))
			files = files[max(0, len(files)-most):]

			before := files[len(files)-2]
			now := files[len(files)-1]
			changed := slices.DeleteFunc(pagesOf(before), func(page int) bool {
				return slices.Equal(pageOf(before, page), pageOf(now, page))
			})
			missing := changed[rng.IntN(len(changed))]
			torn := slices.Clone(now)
			copy(pageOf(torn, missing), pageOf(before, missing))
			require.NoError(t, checkState(path, torn, states[len(states)-2:]), "seed %d, call %d, page %d", seed,
				s.calls, missing)

			recent := files[rng.IntN(len(files)):]
			for _, page := range pagesOf(now) {
				if older := recent[rng.IntN(len(recent))]; len(older) == len(now) {
					copy(pageOf(torn, page), pageOf(older, page))
				}
			}
			if err := checkState(path, torn, states); !errors.Is(err, broker.ErrDamaged) {
				require.NoError(t, err, "seed %d, call %d", seed, s.calls)
			}
		}
		require.NoError(t, j.Close())
	}
}

func pagesOf(file []byte) []int {
	pages := make([]int, len(file)/4096)
	for i := range pages {
		pages[i] = i
	}
	return pages
}

func pageOf(file []byte, page int) []byte { return file[4096*page:][:4096] }

// A file that claims to be huge is refused before it takes as much memory.
func TestDamage_Sparse(t *testing.T) {
	path := newPath(t)
	require.NoError(t, open(t, path, disk.Options{}).Close())
	allowHoles(t, path)
	require.NoError(t, os.Truncate(path, 1<<40))
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrDamaged)
}

// If another program damages the open file, calls fail instead of ending the process, and
// Close releases the lock.
func TestDamage_WhileOpen(t *testing.T) {
	for name, damage := range map[string]func(page []byte){
		"garbage":    func(page []byte) { copy(page, slices.Repeat([]byte{0xFF}, len(page))) },
		"wrong kind": func(page []byte) { page[8] = 0x10 }, // the flag of a list of free pages
	} {
		t.Run(name, func(t *testing.T) { damageWhileOpen(t, damage) })
	}
}

func damageWhileOpen(t *testing.T, damage func(page []byte)) {
	path := newPath(t)
	j := open(t, path, disk.Options{})
	s := newScript(7)
	for range 500 {
		require.NoError(t, s.step().make(j))
	}
	file := must(os.OpenFile(path, os.O_WRONLY, 0))
	pages := must(os.ReadFile(path))[8192:]
	for page := range slices.Chunk(pages, 4096) {
		damage(page)
	}
	must(file.WriteAt(pages, 8192))
	require.NoError(t, file.Close())
	err := j.CreateTopic("t", engine.TopicOptions{})
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.Equal(t, err, j.CreateTopic("t", engine.TopicOptions{}), "and all later calls")
	_, loadErr := j.Load()
	require.ErrorIs(t, loadErr, broker.ErrDamaged)
	require.Equal(t, err, j.Close())
	_, err = disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.NoError(t, os.WriteFile(path, nil, 0o600), "the file can be restored")
	require.NoError(t, open(t, path, disk.Options{}).Close())
}
