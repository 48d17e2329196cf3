// Command growth times each call in a small state and in a state ten times as large. It prints the time for each item
// that the call touches, with the worst ratio first. A ratio near 10 means that the call reads the whole state.
//
// It uses only public calls, so a copy of this folder also measures an earlier commit.
package main

import (
	"cmp"
	"flag"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"regexp"
	"runtime"
	"runtime/pprof"
	"slices"
	"text/tabwriter"
	"time"
)

var (
	states  = flag.String("states", "", "measure only the states that match this `regexp`, such as file/groups")
	calls   = flag.String("calls", "", "print only the calls that match this `regexp`")
	top     = flag.Int("top", 40, "print only the worst `n` rows; 0 prints all")
	scale   = flag.Int("scale", 1, "multiply the sizes, except the number of partitions, by `n`")
	profile = flag.String("cpuprofile", "", "write a CPU profile to this `file`")
)

const (
	rounds    = 5   // a row has the quickest round, because other load only adds time
	maxRepeat = 100 // of a cycle in a round
	roundTime = 2 * time.Millisecond
)

// A state is a broker with many things of one kind.
type state struct {
	name  string
	small int                            // the number of these things in the small state
	build func(w *stopwatch, n int) plan // its timed calls become rows, too
}

// A plan has the calls on a state that was built.
type plan struct {
	cycles []func() // each leaves the state about as large as it was
	finish func()   // the calls that use up the state; they are timed only once, so their rows are noisy
}

// A stopwatch times the calls on one state.
type stopwatch struct {
	suffix  string // of the names of calls
	elapsed map[string]time.Duration
	items   map[string]int
	best    map[string]float64 // by call: the nanoseconds for each item in the quickest round
}

func newStopwatch() *stopwatch {
	return &stopwatch{elapsed: map[string]time.Duration{}, items: map[string]int{}, best: map[string]float64{}}
}

// time times a call that touches one item.
func (w *stopwatch) time(call string, do func()) { w.timeItems(call, func() int { do(); return 1 }) }

// timeItems times a call that returns the number of items that it has touched.
func (w *stopwatch) timeItems(call string, do func() int) {
	call += w.suffix
	start := time.Now()
	items := do()
	w.elapsed[call] += time.Since(start)
	w.items[call] += max(items, 1)
}

func (w *stopwatch) endRound() {
	for call, elapsed := range w.elapsed {
		each := float64(elapsed) / float64(w.items[call])
		w.best[call] = min(each, cmp.Or(w.best[call], each))
	}
	clear(w.elapsed)
	clear(w.items)
}

type row struct {
	call, state  string
	size         int
	small, large float64
}

func (r row) ratio() float64 { return r.large / r.small }

// measure alternates between the two sizes, so that both meet the same load.
func measure(s state) (rows []row) {
	watches := [2]*stopwatch{newStopwatch(), newStopwatch()}
	var plans [2]plan
	for i, n := range []int{s.small, 10 * s.small} {
		watches[i].suffix = " (building)"
		plans[i] = s.build(watches[i], n)
		watches[i].suffix = ""
	}
	runtime.GC()
	for c := range plans[0].cycles {
		for round := range 2 * rounds {
			repeat(plans[round%2].cycles[c])
			watches[round%2].endRound()
		}
	}
	for i, p := range plans {
		p.finish()
		watches[i].endRound()
	}
	for _, call := range slices.Sorted(maps.Keys(watches[0].best)) {
		if large, ok := watches[1].best[call]; ok {
			rows = append(rows, row{call, s.name, s.small, watches[0].best[call], large})
		}
	}
	return rows
}

func repeat(cycle func()) {
	start := time.Now()
	for i := 0; i < maxRepeat && time.Since(start) < roundTime; i++ {
		cycle()
	}
}

func main() {
	flag.Parse()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	wantsState, wantsCall := regexp.MustCompile(*states), regexp.MustCompile(*calls)
	if *profile != "" {
		check(pprof.StartCPUProfile(must(os.Create(*profile))))
		defer pprof.StopCPUProfile()
	}
	var rows []row
	for _, s := range slices.Concat(eventStates("memory"), eventStates("file"), specifiedStates()) {
		if wantsState.MatchString(s.name) {
			rows = append(rows, measure(s)...)
		}
	}
	rows = slices.DeleteFunc(rows, func(r row) bool { return !wantsCall.MatchString(r.call) })
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(b.ratio(), a.ratio()) })
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	must(fmt.Fprintln(table, "call\tstate\tsize\tns an item\tat 10 times the size\tratio"))
	for _, r := range rows[:min(len(rows), cmp.Or(*top, len(rows)))] {
		must(fmt.Fprintf(table, "%s\t%s\t%d\t%.0f\t%.0f\t%.1f\n", r.call, r.state, r.size, r.small, r.large, r.ratio()))
	}
	check(table.Flush())
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// want panics if a call has not done its work, because its time would then mean nothing.
func want(done bool) {
	if !done {
		panic("a call had no effect")
	}
}
