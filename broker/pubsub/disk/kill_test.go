package disk_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A script is a sequence of random calls that depends only on its seed.
type script struct {
	memory *memory // state after the calls so far
	rng    *rand.Rand
	calls  int
}

func newScript(seed uint64) *script {
	return &script{memory: newMemory(), rng: rand.New(rand.NewPCG(seed, seed))}
}

// step makes the next call on the model and returns it.
func (s *script) step() call {
	c := s.memory.next(s.rng.IntN)
	check(c.make(s.memory))
	s.calls++
	return c
}

// compare continues the script up to the state of the journal, which must have
// all calls that returned, and perhaps the next one. It returns the difference,
// or "".
func (s *script) compare(returned int, kept []engine.KeptTopic) string {
	for s.calls < returned {
		s.step()
	}
	diff := s.diff(kept)
	if diff == "" {
		return ""
	}
	s.step()
	if s.diff(kept) == "" {
		return ""
	}
	return diff
}

func (s *script) diff(kept []engine.KeptTopic) string {
	return difference(must(s.memory.Load()), kept)
}

func init() {
	roles["caller"] = func(args []string) {
		seed := must(strconv.ParseUint(args[1], 10, 64))
		done := must(strconv.Atoi(args[2]))
		last := must(strconv.Atoi(args[3]))
		say := func() { must(os.Stdout.Write([]byte{'.'})) }
		s := newScript(seed)
		for s.calls < done {
			s.step()
		}
		say()
		j := must(disk.OpenSmall(args[0], disk.Options{NoSync: args[4] != "true"}, nil))
		must(j.Load())
		say()
		for s.calls < last {
			check(s.step().make(j))
			say()
		}
		check(j.Close())
	}
}

// startCaller starts a process that continues a script of which done calls were made
// before, until last calls are made. It writes a byte before and after it opens the
// journal, and after each call.
func startCaller(t testing.TB, path string, seed uint64, done, last int, sync bool) *process {
	p := start(t,
		roleCommand(t, "caller", path, fmt.Sprint(seed), fmt.Sprint(done), fmt.Sprint(last), fmt.Sprint(sync)))
	return &p
}

// rounds returns how often a random test runs: the value of EVENTBROKER_ROUNDS, or
// the argument few if the variable is not set.
func rounds(t testing.TB, few int) int {
	if many, set := os.LookupEnv("EVENTBROKER_ROUNDS"); set {
		n, err := strconv.Atoi(many)
		require.NoError(t, err)
		return n
	}
	return few
}

// killAfter kills the process after it has written this number of bytes, and
// returns how many bytes it has written in all.
func killAfter(t testing.TB, p *process, bytes int) int {
	read, err := io.CopyN(io.Discard, p.output, int64(bytes))
	require.NoError(t, err)
	require.NoError(t, p.Process.Kill())
	rest, err := io.Copy(io.Discard, p.output)
	require.NoError(t, err)
	_ = p.Wait()
	return int(read + rest)
}

// If a process is killed at any moment, also in a compaction, the file can be opened and has all calls
// that returned, and no incomplete one (PS-15).
func TestKill(t *testing.T) {
	quiet(t)
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	var path string
	var seed uint64
	var s *script
	for round := range rounds(t, 12) {
		if round%6 == 0 { // a new file, so that some processes die while they create it
			path = newPath(t)
			seed = rng.Uint64()
			s = newScript(seed)
		}
		before := s.calls
		p := startCaller(t, path, seed, s.calls, 1_000_000, round%4 == 3)
		written := killAfter(t, p, 1+rng.IntN(2)*rng.IntN(400))
		j := open(t, path, disk.Options{})
		kept, err := j.Load()
		require.NoError(t, err)
		require.NoError(t, j.Close())
		require.Empty(t, s.compare(before+max(0, written-2), kept), "seed %d, %d calls before, %d bytes written", seed,
			before, written)
	}
}
