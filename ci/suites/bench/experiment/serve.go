package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// A side is a program in one language, with a thread that sends records of 100 bytes to workers.
//
// Its arguments are QUEUE WORKERS PLACE, where the place is the address of a broker, or another library's path or URL.
// For each line STEP PAUSE DURATION of its input, it sleeps for the pause and sends STEP records, again and again
// until the duration is over. When the workers have caught up, it prints a line: the records sent and handled since its
// start, the allocations of Go or 0, and after a pause the delay of each record. Times are in nanoseconds.
//
// The broker of a service comes from at. A QUEUE is one of:
//
//	memory, file, cluster   send and serve without keys, in order of partitions, with 6 partitions of 1,000 records
//	HOME+keys, HOME+bykey   with 1,000 keys, for a group in order of partitions or of keys
//	QUEUE+many              with send_many, a step at a time; only in Go
//	QUEUE+batches           the same with a prefetch of 1,000; also in Python, after +bykey
//	QUEUE+ids               with a new id for each record; only in Go
//	QUEUE+retain            with a history of 4 MB, which is full after the warm-up; only in Go
//	QUEUE+pinned            as the last word, for cluster or jetstream in Go: see pinned.go
//	QUEUE+distant           the same with a delay on every link
//	redis+batches           Redis Streams; the sender keeps at most 6,000 records unhandled, and the workers hold 1,000
//	jetstream+batches       the same with a stream of JetStream that has three copies
//	QUEUE+async             with asyncio, for example asend and aserve; only in Python, after +bykey
//	QUEUE+nosync            a file whose sync is off, or Redis with appendfsync everysec instead of always
//	QUEUE+dramatiq          an actor of dramatiq on a file or on Redis; only in Python
//	calls, handles          publish, poll and ack in memory; for calls, WORKERS threads share each step and the topic,
//	                        each with its own member and partition; at most 9, and in Java only 1
//	plain-calls             the same as calls with a plain broker that has one lock; not in Java
//	plain                   the queue of the standard library, for 6,000 records
//	another library         see side/queues.go, and side.py of the binding
//
// A cluster without keys exists only in Go, and a file without keys only in Go and Python.
type side struct {
	*child
	schedule
	sent int
}

// A schedule says how a side sends.
type schedule struct {
	step      int           // at full speed
	flood     time.Duration // the time at full speed
	lonePause time.Duration // after it, all calls for the record before have ended
	loneTime  time.Duration
}

func scheduleOf(ways ...string) schedule {
	s := schedule{step: floodStep, flood: floodTime, lonePause: 20 * time.Millisecond, loneTime: time.Second}
	for _, way := range ways {
		switch way {
		case "batches", "many", "dramatiq":
			s.flood = batchesTime
		case "pinned":
			s.flood = max(s.flood, time.Second)
		case "distant":
			s = schedule{step: 1, flood: 2 * time.Second, lonePause: 40 * linkDelay, loneTime: 2 * time.Second}
		}
	}
	return s
}

const (
	floodStep   = 100
	sharedStep  = 80_000 // for threads that share a step: each runs for several of Python's switch intervals
	floodTime   = 400 * time.Millisecond
	batchesTime = 1500 * time.Millisecond // so that the last 6,000 records count little
	trickleTime = 600 * time.Millisecond
	timeout     = 2 * time.Minute // for an answer of a side; a lost record would otherwise hang the run
)

// ways has what each language knows behind a + of a queue.
var ways = map[string][]string{
	"go":     {"keys", "bykey", "many", "ids", "retain", "batches", "nosync", "pinned", "distant"},
	"cpp":    {"keys", "bykey"},
	"java":   {"keys", "bykey"},
	"python": {"keys", "bykey", "async", "batches", "nosync", "dramatiq"},
	"ctypes": {"keys", "bykey", "async"},
}

// treeOf returns the folder of this checkout. With earlier/ before the language, it returns the commit of --against.
func treeOf(language string) string {
	if strings.HasPrefix(language, "earlier/") {
		return "build/bench/earlier"
	}
	return "."
}

// programCommand returns the command of a program, such as side, in a language.
func programCommand(program, language string) ([]string, error) {
	tree := treeOf(language)
	// The earlier tree may have another major version, so the library is named by its link.
	env := []string{"env", "LD_LIBRARY_PATH=" + tree + "/build/lib", "EVENTBROKER_LIBRARY=" + tree + "/build/lib/libeventbroker.so",
		"PYTHONPATH=" + tree + "/bindings/python/src:build/bench/python"}
	switch language = filepath.Base(language); language {
	case "go", "cpp":
		return append(env, tree+"/build/bench/"+program+"-"+language), nil
	case "python":
		return append(env, "EVENTBROKER_PURE=0", "python3", "bindings/python/bench/"+program+".py"), nil
	case "ctypes":
		return append(env, "EVENTBROKER_PURE=1", "python3", "bindings/python/bench/"+program+".py"), nil
	case "java": // the compiler's threads must stay, so that their CPU time can be left out
		return append(env, "java", "--enable-native-access=ALL-UNNAMED", "-XX:-UseDynamicNumberOfCompilerThreads",
			"--class-path", tree+"/build/bench/java", "Side"), nil
	}
	return nil, fmt.Errorf("there is no language %q", language)
}

// serve measures a side. The figures are:
//
//	start                    the time until the first record is handled
//	cpu, time, allocations   for a record at full speed
//	total-cpu                CPU time for a record, including the servers and the replica
//	entries                  the entries of the log for a record, on a pinned cluster
//	peak                     the most resident MB until then
//	median, p99              the delay from send to the handler, with a pause of 1 ms before each record
//	switches                 the context switches for such a record
//	lone                     the median delay of a record that finds the queue at rest
func serve(path, language, queue string, workers int) (_ figures, err error) {
	command, err := programCommand("side", language)
	if err != nil {
		return nil, err
	}
	words := strings.Split(queue, "+")
	for _, way := range words[1:] {
		if !slices.Contains(ways[filepath.Base(language)], way) {
			return nil, fmt.Errorf("%s has no queue %q", language, queue)
		}
	}
	var p place
	if last := words[len(words)-1]; last == "pinned" || last == "distant" {
		queue = strings.TrimSuffix(queue, "+"+last)
		p, err = startPinned(treeOf(language), words[0], last == "distant")
	} else {
		p.address, p.stop, err = startPlace(path, words)
	}
	if err != nil {
		return nil, err
	}
	defer p.stop()
	began := time.Now()
	c, err := launch(append(command, queue, strconv.Itoa(workers), p.address))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	s := &side{child: c, schedule: scheduleOf(words[1:]...)}
	if strings.HasSuffix(queue, "calls") && workers > 1 {
		s.step = scaled(sharedStep)
	}
	if _, err := s.run(1, 0, 0); err != nil {
		return nil, err
	}
	f := figures{"start": float64(time.Since(began))}
	if err := s.warmUp(); err != nil {
		return nil, err
	}
	if err := s.measureFlood(f, p); err != nil {
		return nil, err
	}
	return f, s.measureDelays(f)
}

// A place is where a queue keeps its records.
type place struct {
	address string
	stop    func()
	js      jetstream.JetStream // only for a pinned cluster, whose entries are counted
}

// startPlace starts the servers of a queue, if it has any, and returns the address of its place. The words are the home
// and the ways of the queue.
func startPlace(path string, words []string) (address string, stop func(), _ error) {
	switch words[0] {
	case "memory":
		return "memory:", func() {}, nil
	case "redis":
		server, err := startRedis(path, !slices.Contains(words, "nosync"))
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

func (s *side) measureFlood(f figures, p place) error {
	var logged float64
	if p.js != nil {
		logged = countLogged(p.js)
	}
	totalCPU := cpuMeter(childProcesses())
	r, err := s.run(s.step, 0, s.flood)
	if err != nil {
		return err
	}
	f["total-cpu"] = totalCPU() / r.records
	f["cpu"], f["time"], f["allocations"] = r.cpu/r.records, r.time/r.records, r.allocations/r.records
	if p.js != nil {
		f["entries"] = (countLogged(p.js) - logged) / r.records
	}
	f["peak"], err = peakMemory(s.cmd.Process.Pid)
	return err
}

func (s *side) measureDelays(f figures) error {
	if isWanted("median", "p99", "switches") {
		r, err := s.trickle(time.Millisecond, trickleTime)
		if err != nil {
			return err
		}
		f["median"], f["p99"] = r.delays[len(r.delays)/2], r.delays[len(r.delays)*99/100]
		f["switches"] = r.switches / r.records
	}
	if isWanted("lone") {
		r, err := s.trickle(s.lonePause, s.loneTime)
		if err != nil {
			return err
		}
		f["lone"] = r.delays[len(r.delays)/2]
	}
	return nil
}

// trickle sends with a pause before each record, and sorts the delays.
func (s *side) trickle(pause, duration time.Duration) (r stretch, err error) {
	if _, err = s.run(1, pause, duration/6); err != nil { // lets the collector finish
		return r, err
	}
	if r, err = s.run(1, pause, duration); err != nil {
		return r, err
	}
	if len(r.delays) != int(r.records) {
		return r, fmt.Errorf("%d delays for %v records", len(r.delays), r.records)
	}
	slices.Sort(r.delays)
	return r, nil
}

// warmUp runs the side until Java's compiler has little left to do. Other languages run once.
func (s *side) warmUp() error {
	for range scaled(25) {
		if _, err := s.run(1, time.Microsecond, 10*time.Millisecond); err != nil {
			return err
		}
		r, err := s.run(s.step, 0, 150*time.Millisecond)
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
