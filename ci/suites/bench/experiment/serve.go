package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A side is a program in one language, with a thread that sends records of 100 bytes to workers.
//
// Its arguments are QUEUE WORKERS PLACE, where the place is the address of a broker, or another library's path or URL.
// For each line STEP PAUSE DURATION of its input, it sleeps for the pause and sends STEP records, again and again
// until the duration is over. When the workers have caught up, it prints a line: the records sent and handled since its
// start, the allocations of Go or 0, and after a pause the delay of each record. Times are in nanoseconds.
//
// The pages show only queues with +bykey, whose broker comes from at. The queues memory, file, file+async, calls and
// handles use the other constructors, because targets compare them with releases that lack at. A QUEUE is one of:
//
//	memory, file, cluster   send and serve without keys, in order of partitions, with 6 partitions of 1,000 records
//	synced                  a file that waits for the disk; only in Go
//	HOME+keys, HOME+bykey   with 1,000 keys, for a group in order of partitions or of keys
//	QUEUE+many              with send_many, a step at a time; only in Go
//	QUEUE+batches           the same with a prefetch of 1,000; also in Python, after +bykey
//	QUEUE+ids               with a new id for each record; only in Go
//	QUEUE+retain            with a history of 4 MB, which is full after the warm-up; only in Go
//	redis+batches           Redis Streams; the sender keeps at most 6,000 records unhandled, and the workers hold 1,000
//	jetstream+batches       the same with a stream of JetStream that has three copies
//	QUEUE+async             with asyncio, for example asend and aserve; only in Python
//	QUEUE+durable           a file with sync for sends, or Redis with appendfsync always
//	QUEUE+dramatiq          an actor of dramatiq on a file or on Redis; only in Python
//	calls, handles          publish, poll and ack in memory, without workers
//	plain                   the queue of the standard library, for 6,000 records
//	another library         see side/newer.go, and side.py of the binding
//
// A cluster without keys exists only in Go, and a file without keys only in Go and Python.
type side struct {
	*child
	sent int
}

const (
	floodStep   = 100
	floodTime   = 400 * time.Millisecond
	batchesTime = 1500 * time.Millisecond // so that the last 6,000 records count little, and Redis syncs meanwhile
	trickleTime = 600 * time.Millisecond
	timeout     = 2 * time.Minute // for an answer of a side; a lost record would otherwise hang the run
)

// ways has what each language knows behind a + of a queue.
var ways = map[string][]string{
	"go":     {"keys", "bykey", "many", "ids", "retain", "batches", "durable"},
	"cpp":    {"keys", "bykey"},
	"java":   {"keys", "bykey"},
	"python": {"keys", "bykey", "async", "batches", "durable", "dramatiq"},
	"ctypes": {"keys", "bykey", "async"},
}

// sideCommand returns the command of a language. With COMMIT/ before it, the side uses that commit,
// and with earlier/ the commit of --against.
func sideCommand(language string) ([]string, error) {
	tree, class := ".", "Newer"
	if commit, name, found := strings.Cut(language, "/"); found {
		tree, class, language = "build/bench/"+commit, "Side", name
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
//	start, size              the time until the first record is handled, and the resident MB then
//	cpu, time, allocations   for a record at full speed
//	total-cpu                CPU time for a record, including the servers and the replica
//	peak                     the most resident MB until then
//	median, p99              the delay from send to the handler, with a pause of 1 ms before each record
//	slow-cpu, switches       the CPU time and the context switches for such a record
func serve(path, language, queue string, workers int) (_ figures, err error) {
	command, err := sideCommand(language)
	if err != nil {
		return nil, err
	}
	words := strings.Split(queue, "+")
	for _, way := range words[1:] {
		if !slices.Contains(ways[filepath.Base(language)], way) {
			return nil, fmt.Errorf("%s has no queue %q", language, queue)
		}
	}
	place, stop, err := startPlace(path, words[0], slices.Contains(words, "durable"))
	if err != nil {
		return nil, err
	}
	defer stop()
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
	if f["size"], err = peakMemory(c.cmd.Process.Pid); err != nil {
		return nil, err
	}
	if err := s.warmUp(); err != nil {
		return nil, err
	}
	if slices.Contains(words, "batches") || slices.Contains(words, "many") || slices.Contains(words[1:], "dramatiq") {
		return f, s.measure(f, batchesTime)
	}
	return f, s.measure(f, floodTime)
}

// startPlace starts the servers of a queue, if it has any, and returns its place.
func startPlace(path, home string, durable bool) (place string, stop func(), _ error) {
	switch home {
	case "memory":
		return "memory:", func() {}, nil
	case "redis":
		server, err := startRedis(path, durable)
		if err != nil {
			return "", nil, err
		}
		return path, server.Kill, nil
	case "jetstream":
		c, err := startServers(3)
		if err != nil {
			return "", nil, err
		}
		return c.URL(), c.stop, nil
	case "cluster":
		c, err := startCluster(3)
		if err != nil {
			return "", nil, err
		}
		return c.URL() + "/" + topic, c.stop, nil
	}
	return path, func() {}, nil
}

func (s *side) measure(f figures, flood time.Duration) error {
	totalCPU := cpuMeter(childProcesses())
	r, err := s.run(floodStep, 0, flood)
	if err != nil {
		return err
	}
	f["total-cpu"] = totalCPU() / r.records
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
	watchdog := time.AfterFunc(timeout, func() { _ = s.cmd.Process.Kill() })
	before, began := usageOf(s.cmd.Process.Pid), time.Now()
	if err := s.write(step, int64(pause), int64(scaled(duration))); err != nil {
		return r, err
	}
	line, err := s.out.ReadString('\n')
	r.time = float64(time.Since(began))
	if !watchdog.Stop() {
		return r, fmt.Errorf("the workers have not handled all records after %v", timeout)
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
	numbers, err := parseNumbers(line)
	if err != nil {
		return err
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
