package cluster

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
)

// seed comes from EVENTBROKER_SEED, or by chance.
var seed = rand.Uint64N(1e9)

// TestMain prints the seed first, because a panic or a hang would skip a later line. go test shows it if a test fails.
func TestMain(m *testing.M) {
	if given := os.Getenv("EVENTBROKER_SEED"); given != "" {
		seed = must(strconv.ParseUint(given, 10, 64))
	}
	fmt.Printf("the simulated faults come from EVENTBROKER_SEED=%d\n", seed)
	m.Run()
}

// A dice draws the faults of a world. The same seed gives the same numbers, but goroutines may draw them in another
// order, so repeat a failed test with -count.
type dice struct {
	mu     sync.Mutex
	random *rand.Rand
}

// worlds counts the worlds of each test, so that each gets other faults, whichever other tests run.
var worlds sync.Map // the name of a test => *atomic.Uint64

func newDice(t *testing.T) *dice {
	count, _ := worlds.LoadOrStore(t.Name(), new(atomic.Uint64))
	return &dice{random: rand.New(rand.NewPCG(seed, count.(*atomic.Uint64).Add(1)))}
}

// roll returns a number from 0 up to, but not including, n.
func roll[N ~int | ~int64](d *dice, n N) N {
	d.mu.Lock()
	defer d.mu.Unlock()
	return N(d.random.Int64N(int64(n)))
}
