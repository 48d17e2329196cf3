package disk_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A sample is the content of a closed file, with the states that a damaged copy may have.
type sample struct {
	content      []byte
	now, earlier []engine.KeptTopic
}

// newSample returns the file after a script with this number of calls. A damaged copy must not lose any of them.
func newSample(t testing.TB, seed uint64, calls int) sample {
	path := newPath(t)
	j := must(new(fakeDisk).openSmall(path, disk.Options{}))
	s := newScript(seed)
	for s.calls < calls {
		require.NoError(t, s.step().make(j))
	}
	require.NoError(t, j.Close())
	return sample{must(os.ReadFile(path)), must(s.memory.Load()), must(s.memory.Load())}
}

// checkDamaged opens a damaged copy of the file. Open must refuse the copy and
// leave it as it is, or the journal must have one of the two states and be
// usable.
func (v sample) checkDamaged(path string, damaged []byte) error {
	if err := os.WriteFile(path, damaged, 0o600); err != nil {
		return err
	}
	j, err := new(fakeDisk).openQuiet(path, disk.Options{})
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
	kept, err := loadFile(path, file)
	same := func(state []engine.KeptTopic) bool { return reflect.DeepEqual(state, kept) }
	if err == nil && !slices.ContainsFunc(states, same) {
		err = errors.New("it has another state:\n" + difference(states[0], kept))
	}
	return err
}

// The same wrong byte is a torn end before the header names its change, and damage afterwards (PS-15).
func TestDamage_OrTornEnd(t *testing.T) {
	logged := quiet(t)
	path := newPath(t)
	j := must(new(fakeDisk).openQuiet(path, disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	require.NoError(t, j.Append("t", 0, "the first message", 0))
	last := j.End()
	require.NoError(t, j.Append("t", 1, "the last message", 0))
	killed := must(os.ReadFile(path))
	require.NoError(t, j.Close())
	closed := must(os.ReadFile(path))
	damage := func(file []byte) []byte {
		return bytes.ReplaceAll(file, []byte("last message"), []byte("lost message"))
	}

	require.Len(t, must(loadFile(path, killed))[0].Payloads, 2)
	require.Empty(t, logged.String())
	reopened := must(os.ReadFile(path))
	require.Equal(t, []string{"the first message"}, must(loadFile(path, damage(killed)))[0].Payloads)
	require.Len(t, must(loadFile(path, must(os.ReadFile(path))))[0].Payloads, 1)
	require.Equal(t, 1, strings.Count(logged.String(), "WARN the last changes in the file are incomplete"))

	for _, file := range [][]byte{closed, reopened} {
		_, err := loadFile(path, damage(file))
		require.EqualError(t, err, fmt.Sprintf("damaged: %s: wrong checksum of the change at byte %d", path, last))
		require.NoError(t, checkRefused(err, path, damage(file)))
	}
	_, err := loadFile(path, closed[:last+10])
	require.ErrorContains(t, err, "it was cut off")
}

// Each copy of the header is enough, and Open repairs the other.
func TestDamage_Header(t *testing.T) {
	quiet(t)
	path := newPath(t)
	v := newSample(t, 6, 200)
	for _, at := range []int{0, 20, 4096, 4096 + 20} {
		damaged := slices.Clone(v.content)
		damaged[at] ^= 1
		same(t, v.now, must(loadFile(path, damaged)))
		require.Equal(t, v.content, must(os.ReadFile(path)))
	}
	v.content[20] ^= 1
	v.content[4096+20] ^= 1
	_, err := loadFile(path, v.content)
	require.ErrorContains(t, err, "both copies of its header")
}

// Frames with right checksums that no broker can have written are damage, too.
func TestDamage_WrongFrames(t *testing.T) {
	const seed = 7
	topic := []byte{1, 0, 0, 0, 1, 't'}
	jumpTo := func(offset int64) []byte {
		return binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint64([]byte{5}, uint64(offset)), seed)
	}
	fileOf := func(bodies ...[]byte) []byte {
		h := struct {
			Offset int64
			Seed   uint32
			Length int64
		}{wal.HeaderAreaSize, seed, 0}
		file := resize(wal.EncodeHeader("eventbroker subs", 3, &h), wal.HeaderAreaSize)
		sum := h.Seed
		for _, body := range bodies {
			frame := append(make([]byte, wal.FrameHead), body...)
			sum = wal.Seal(frame, sum)
			file = append(file, frame...)
		}
		return wal.AppendEndMarker(file, sum)
	}
	path := newPath(t)
	same(t, []engine.KeptTopic{{Name: "t", Payloads: []string{"a"}}},
		must(loadFile(path, fileOf(topic, []byte{2, 0, 0, 0, 1, 'a'}))))
	for why, bodies := range map[string][][]byte{
		"an unknown kind":        {topic, {9, 0}},
		"a short body":           {topic[:5]},
		"a long body":            {append(topic, 0)},
		"a topic twice":          {topic, {1, 1, 0, 0, 1, 't'}},
		"a wrong name":           {{1, 0, 0, 0, 1, '/'}},
		"an unknown topic":       {topic, {2, 1, 0, 0, 0}},
		"a gap between messages": {topic, {2, 0, 0, 0, 0}, {2, 0, 2, 0, 0}},
		"too many are removed":   {topic, {2, 0, 0, 1, 0}},
		"a cursor after the end": {topic, {3, 0, 0, 1, 's', 1, 0, 0, 0, 0, 0, 0}},
		"a dead letter 0":        {topic, {3, 0, 0, 1, 's', 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0}},
		"a jump into the header": {jumpTo(100)},
		"a circle":               {jumpTo(wal.HeaderAreaSize)},
	} {
		require.NoError(t, os.WriteFile(path, fileOf(bodies...), 0o600))
		requireRefused(t, path, why)
	}
}

// A truncated file is refused, or has lost nothing (PS-15).
func TestDamage_CutOff(t *testing.T) {
	quiet(t)
	v := newSample(t, 1, 60)
	path := newPath(t)
	lengths := []int{1, 511, 512, 513}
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

// A file with a flipped bit is refused, or has lost nothing (PS-15).
func TestDamage_BitFlips(t *testing.T) {
	quiet(t)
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
		if at%4096 < 48 || (at >= 8192 && at < 8192+200) { // the headers, and the first frames
			flip(small, at)
		}
	}
}

// The same for words and pages that are overwritten or copied.
func TestDamage_Overwritten(t *testing.T) {
	quiet(t)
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

func pagesOf(file []byte) []int {
	pages := make([]int, len(file)/4096)
	for i := range pages {
		pages[i] = i
	}
	return pages
}

func pageOf(file []byte, page int) []byte { return file[4096*page:][:4096] }

// If another program damages the end of the open file, calls fail, and Close releases the lock.
func TestDamage_WhileOpen(t *testing.T) {
	quiet(t)
	path := newPath(t)
	j := must(new(fakeDisk).openQuiet(path, disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	overwrite(t, path, []byte("garbage"), j.End())
	err := j.Append("t", 0, "a", 0)
	require.ErrorIs(t, err, broker.ErrStorage)
	require.Equal(t, err, j.CreateTopic("u", engine.TopicOptions{}), "and all later calls")
	_, loadErr := j.Load()
	require.Equal(t, err, loadErr)
	require.Equal(t, err, j.Close())
	require.NoError(t, open(t, path, disk.Options{}).Close())
}

// If another program damages the header of the open file, the next flush or Close finds it.
func TestDamage_HeaderWhileOpen(t *testing.T) {
	quiet(t)
	for _, needsFlush := range []bool{false, true} {
		path := newPath(t)
		j := must(new(fakeDisk).openQuiet(path, disk.Options{}))
		overwrite(t, path, []byte("garbage"), 0)
		if needsFlush {
			require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
		}
		require.ErrorIs(t, j.Close(), broker.ErrStorage)
		require.NoError(t, open(t, path, disk.Options{}).Close())
	}
}
