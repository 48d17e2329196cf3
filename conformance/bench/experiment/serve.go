package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A side is a program in one language, with a thread that sends records of 100 bytes to workers.
//
// Its arguments are QUEUE WORKERS PLACE, where the place is the path of a file or the URL of a cluster. For each
// line STEP PAUSE DURATION of its input, it sleeps for the pause and sends STEP records, again and again until
// the duration is over. When the workers have caught up, it prints a line: the records sent and handled since its
// start, the allocations of Go or 0, and after a pause the delay of each record. Times are in nanoseconds.
//
// A QUEUE is one of:
//
//	memory, file, cluster   send and serve, with 6 partitions of 1,000 records
//	synced                  a file that waits for the disk; only in Go
//	HOME+keys, HOME+bykey   with 1,000 keys, for a group in order of partitions or of keys
//	HOME+many               with send_many, a step at a time; only in Go
//	HOME+ids                with a new id for each record; only in Go
//	HOME+retain             with a history of 4 MB, which is full after the warm-up; only in Go
//	HOME+async              with asend and aserve; only in Python
//	calls, handles          publish, poll and ack in memory, without workers
//	plain                   the queue of the standard library, for 6,000 records
//	another library         see side/newer.go, and side.py of the binding
type side struct {
	*child
	sent int
}

const (
	floodStep   = 100
	floodTime   = 400 * time.Millisecond
	trickleTime = 600 * time.Millisecond
	patience    = 2 * time.Minute // for an answer of a side; a lost record would otherwise hang the run
)

// ways has what each language knows behind the + of a queue.
var ways = map[string][]string{
	"go":     {"keys", "bykey", "many", "ids", "retain", "prefetch"},
	"cpp":    {"keys", "bykey"},
	"java":   {"keys", "bykey"},
	"python": {"keys", "bykey", "async"},
	"ctypes": {"keys", "bykey", "async"},
}

// sideCommand returns the command of a language. With earlier/ before it, the side uses the commit of --against.
func sideCommand(language string) ([]string, error) {
	tree, class := ".", "Newer"
	if name, found := strings.CutPrefix(language, "earlier/"); found {
		tree, class, language = "build/bench/earlier", "Side", name
	}
	env := []string{"env", "LD_LIBRARY_PATH=" + tree + "/build/lib", "EVENTBROKER_LIBRARY=" + tree + "/build/lib/libeventbroker.so.1",
		"PYTHONPATH=" + tree + "/bindings/python/src:build/bench/python"}
	switch language {
	case "go", "cpp":
		return append(env, tree+"/build/bench/side-"+language), nil
	case "python":
		return append(env, "EVENTBROKER_PURE=0", "python3", "bindings/python/bench/side.py"), nil
	case "ctypes":
		return append(env, "EVENTBROKER_PURE=1", "python3", "bindings/python/bench/side.py"), nil
	case "java": // the compiler's threads must stay, so that their CPU time can be left out
		return append(env, "java", "--enable-native-access=ALL-UNNAMED", "-XX:-UseDynamicNumberOfCompilerThreads",
			"--class-path", tree+"/build/bench/java", class), nil
	}
	return nil, fmt.Errorf("there is no language %q", language)
}

// serve measures a side. The figures are:
//
//	start, rest              the time until the first record is handled, and the resident MB then
//	cpu, time, allocations   for a record at full speed
//	peak                     the most resident MB until then
//	median, p99              the delay from send to the handler, with a pause of 1 ms before each record
//	slow-cpu, switches       the CPU time and the context switches for such a record
func serve(place, language, queue string, workers int) (_ figures, err error) {
	command, err := sideCommand(language)
	if err != nil {
		return nil, err
	}
	if _, way, found := strings.Cut(queue, "+"); found && !slices.Contains(ways[language], way) {
		return nil, fmt.Errorf("%s has no queue %q", language, queue)
	}
	if strings.HasPrefix(queue, "cluster") || strings.HasPrefix(queue, "jetstream") {
		c, err := startCluster(3, 1000)
		if err != nil {
			return nil, err
		}
		defer c.stop()
		place = c.URL()
	}
	began := time.Now()
	c, err := launch(append(command, queue, strconv.Itoa(workers), place))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	s := &side{child: c}
	if _, err := s.run(1, 0, 0); err != nil {
		return nil, err
	}
	f := figures{"start": float64(time.Since(began))}
	if f["rest"], err = peakMemory(c.cmd.Process.Pid); err != nil {
		return nil, err
	}
	if err := s.warmUp(); err != nil {
		return nil, err
	}
	return f, s.measure(f)
}

func (s *side) measure(f figures) error {
	r, err := s.run(floodStep, 0, floodTime)
	if err != nil {
		return err
	}
	f["cpu"], f["time"], f["allocations"] = r.cpu/r.records, r.time/r.records, r.allocations/r.records
	if f["peak"], err = peakMemory(s.cmd.Process.Pid); err != nil || !isWanted("median", "p99", "slow-cpu", "switches") {
		return err
	}
	if _, err = s.run(1, time.Millisecond, trickleTime/6); err != nil { // lets the collector finish
		return err
	}
	if r, err = s.run(1, time.Millisecond, trickleTime); err != nil {
		return err
	}
	if len(r.delays) != int(r.records) {
		return fmt.Errorf("%d delays for %v records", len(r.delays), r.records)
	}
	slices.Sort(r.delays)
	f["median"], f["p99"] = r.delays[len(r.delays)/2], r.delays[len(r.delays)*99/100]
	f["slow-cpu"], f["switches"] = r.cpu/r.records, r.switches/r.records
	return nil
}

// warmUp runs the side until Java's compiler has little left to do. Other languages run once.
func (s *side) warmUp() error {
	for range scaled(25) {
		if _, err := s.run(1, time.Microsecond, 10*time.Millisecond); err != nil {
			return err
		}
		r, err := s.run(floodStep, 0, 150*time.Millisecond)
		if err != nil || r.compiler < r.time/10 {
			return err
		}
	}
	return nil
}

// A stretch is what a side did for one line of its input.
type stretch struct {
	usage
	records, time, allocations float64
	delays                     []float64
}

func (s *side) run(step int, pause, duration time.Duration) (r stretch, err error) {
	watchdog := time.AfterFunc(patience, func() { _ = s.cmd.Process.Kill() })
	before, began := usageOf(s.cmd.Process.Pid), time.Now()
	if err := s.write(step, int64(pause), int64(scaled(duration))); err != nil {
		return r, err
	}
	line, err := s.out.ReadString('\n')
	r.time = float64(time.Since(began))
	if !watchdog.Stop() {
		return r, fmt.Errorf("the workers have not handled all records after %v", patience)
	}
	if err != nil {
		return r, fmt.Errorf("read from %s: %w", s.cmd, err)
	}
	after := usageOf(s.cmd.Process.Pid)
	r.usage = usage{after.cpu - before.cpu, after.compiler - before.compiler, after.switches - before.switches}
	return r, s.parse(line, &r)
}

// parse reads an answer, and fails unless the workers have handled as many records as were sent.
func (s *side) parse(line string, r *stretch) error {
	var numbers []float64
	for field := range strings.FieldsSeq(line) {
		n, err := strconv.ParseFloat(field, 64)
		if err != nil {
			return err
		}
		numbers = append(numbers, n)
	}
	if len(numbers) < 3 {
		return fmt.Errorf("the answer %q is too short", line)
	}
	sent, handled := int(numbers[0]), int(numbers[1])
	if handled != sent {
		return fmt.Errorf("%d records were sent, but %d handled", sent, handled)
	}
	r.records, r.allocations, r.delays = float64(sent-s.sent), numbers[2], numbers[3:]
	s.sent = sent
	return nil
}

// A usage has the CPU time and the context switches of a process. The threads of Java's compiler do not count.
type usage struct {
	cpu      float64
	compiler float64 // the time for which the compiler ran or waited for a core
	switches float64
}

func usageOf(pid int) usage {
	u := usage{cpu: float64(cpuTime(pid))}
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid))
	for _, thread := range threads {
		status, _ := os.ReadFile(thread + "/status") // empty if the thread has ended
		if strings.Contains(string(status), "CompilerThre") {
			var ran, waited float64
			times, _ := os.ReadFile(thread + "/schedstat")
			_, _ = fmt.Sscan(string(times), &ran, &waited)
			u.cpu, u.compiler = u.cpu-ran, u.compiler+ran+waited
			continue
		}
		for line := range strings.Lines(string(status)) {
			if _, count, found := strings.Cut(line, "voluntary_ctxt_switches:"); found { // also nonvoluntary
				n, _ := strconv.ParseFloat(strings.TrimSpace(count), 64)
				u.switches += n
			}
		}
	}
	return u
}
