package progress

import (
	"cmp"
	"flag"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var (
	seedsFlag    = flag.String("seeds", "1-5", "a seed, or the first and the last seed")
	homesFlag    = flag.String("homes", "memory,file,cluster", "the homes, with commas")
	troublesFlag = flag.String("troubles", "", fmt.Sprint("the troubles of each seed, with commas: ", allKinds))
	eventsFlag   = flag.Bool("events", false, "print a trace of the troubles, attempts, crashes and dead letters")
)

func TestMain(m *testing.M) {
	slog.SetDefault(slog.New(slog.DiscardHandler))
	runtime.GOMAXPROCS(1) // the goroutines mostly take turns, so more threads would only wake each other
	debug.SetGCPercent(400)
	m.Run()
}

func TestScenarios(t *testing.T) {
	inEachHome(t, func(t *testing.T, kind homeKind) (sum waits) {
		for _, s := range scenarios {
			if p := s.plan.withDefaults(); !testing.Short() || p.length <= 15*time.Minute {
				sum.add(runPlan(t, s.name, kind, p))
			}
		}
		return sum
	})
}

func TestSeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("a short run has only the short scenarios")
	}
	from, to, _ := strings.Cut(*seedsFlag, "-")
	first, err := strconv.ParseUint(from, 10, 63)
	require.NoError(t, err)
	last, err := strconv.ParseUint(cmp.Or(to, from), 10, 63)
	require.NoError(t, err)
	require.LessOrEqual(t, first, last)
	var kinds []troubleKind
	for name := range strings.FieldsFuncSeq(*troublesFlag, func(r rune) bool { return r == ',' }) {
		require.Contains(t, allKinds, troubleKind(name))
		kinds = append(kinds, troubleKind(name))
	}
	inEachHome(t, func(t *testing.T, kind homeKind) (sum waits) {
		for seed := first; seed <= last; seed++ {
			sum.add(runPlan(t, fmt.Sprint(seed), kind, drawPlan(seed, kinds, kind.canCrash())))
		}
		return sum
	})
}

func inEachHome(t *testing.T, test func(*testing.T, homeKind) waits) {
	for name := range strings.SplitSeq(*homesFlag, ",") {
		i := slices.IndexFunc(homeKinds, func(k homeKind) bool { return k.name == name })
		require.NotEqual(t, -1, i, "there is no home %q", name)
		t.Run(name, func(t *testing.T) { fmt.Printf("%s in sum: %v\n", t.Name(), test(t, homeKinds[i])) })
	}
}

// runPlan runs a subtest, unless the plan needs crashes and the home has none.
func runPlan(t *testing.T, name string, kind homeKind, p plan) waits {
	if p.has(crashKinds...) && !kind.canCrash() {
		return waits{}
	}
	var v verdict
	t.Run(name, func(t *testing.T) {
		t.Log(p)
		v = simulate(t, kind, p)
		t.Logf("%d crashes, %v", v.crashes, v.waits)
		for f, example := range v.faults {
			t.Errorf("%s: %s", f, example)
		}
	})
	return v.waits
}
