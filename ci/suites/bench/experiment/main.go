// Command experiment runs one experiment, and prints its figures as JSON. Times are in nanoseconds. Command compare
// starts it in the root of the checkout. The arguments, after the flags, are one of:
//
//	serve LANGUAGE QUEUE WORKERS   send and serve, or another queue; see serve.go
//	fanout LANGUAGE QUEUE N M      CPU for a delivery of pub-sub to N subscribers, M messages at a time; see fanout.go
//	assign LIBRARY MEMBERS         CPU for a range assignment in Python; see assign.go
//	durable DISK QUEUE LOAD N      time for a record of N senders in Python that wait for the disk; see durable.go
//	entries WORKERS                the entries in the log of a cluster for a record; see entries.go
//	work FILE PROCESSES            time for publish, poll and ack
//	syncs FILE PROCESSES           syncs for these three calls
//	processes LANGUAGE QUEUE N     N senders and N workers, each a process; see crowd.go and processes.go
//	idle LANGUAGE QUEUE N          the CPU of N such workers without records, in percent
//	wake-ups LANGUAGE QUEUE N      the wake-ups of N such workers for a record
//	sync-rate LANGUAGE QUEUE N     the syncs of all these processes in a second
//	backlog RECORDS                memory and file size in MB, and the longest calls in ms
//	ids RECORDS                    what this many ids cost in a file; see ids.go
//	history RECORDS                what a history of this many records costs in a file; see history.go
//	search PARTITIONS RECORDS      CPU for a seek by time in such a history
//	trimmed RECORDS                the size of a file whose history is limited to this many records
//	replica SITE RECORDS           the cost of this many records of 1 kB in a cluster; see replica.go, also for the next
//	moved SITE RECORDS             memory and time of copy from a file, and of backup
//	lagging SITE RECORDS           the bytes that a replica fetches for 20 groups
//	slow HOME                      time and ideal for a record; see keys.go
//	failing N CAPACITY             time for a record if N of 1,000 records fail
//	hot HOME RECORDS               CPU for a record, and memory; see waiting.go
//	delayed HOME RECORDS           the same
//	failures HOME RECORDS          the memory of Python's failures for dead letters of 1 MB; see failures.go
//	beside HOME KIND N             CPU for a record beside N idle services, members or groups; see beside.go
//	groups HOME N                  CPU for a delivery if each record goes to N groups
//
// A HOME is memory or file, for slow also with python/ before it. A FILE is file or synced.
// The sync is off for a file as HOME or FILE, and from backlog to trimmed. With synced, every call waits for the disk.
// A SITE is cluster, or cluster+gogc for a replica with GOGC=25.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	scale  = flag.Float64("scale", 1, "multiplies the durations and the numbers of records")
	wanted = flag.String("figures", "", "the figures that are needed, with commas between them; by default all")
)

// isWanted reports whether the caller needs any of these figures.
func isWanted(names ...string) bool {
	return *wanted == "" || slices.ContainsFunc(strings.Split(*wanted, ","), func(name string) bool { return slices.Contains(names, name) })
}

// figures maps the name of a figure to its value.
type figures map[string]float64

func main() {
	flag.Parse()
	var err error
	if flag.Arg(0) == "child" {
		err = runChild(flag.Args()[1:])
	} else {
		err = run(flag.Args())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "experiment:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	folder, err := os.MkdirTemp("build/bench", "file-") // /tmp may be in memory, where a sync costs nothing
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	result, err := experiment(filepath.Join(folder, "queue.db"), args)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(result)
}

func experiment(path string, args []string) (figures, error) {
	if len(args) == 2 && args[0] == "slow" {
		return slow(path, args[1])
	}
	if len(args) > 1 {
		n, _ := strconv.Atoi(args[len(args)-1])
		switch {
		case n < 1:
		case len(args) == 4 && args[0] == "serve":
			return serve(path, args[1], args[2], n)
		case len(args) == 5 && args[0] == "fanout":
			return fanOut(args[1], args[2], args[3], n)
		case len(args) == 5 && args[0] == "durable":
			return durable(path, args[1], durableLoad{args[2], args[3], max(min(n, 2), scaled(n))})
		case len(args) == 3 && args[0] == "assign":
			return rangeAssign(args[1], args[2])
		case len(args) == 4 && crowdExperiments[args[0]] != nil:
			return crowdExperiments[args[0]](path, args[1], args[2], max(min(n, 2), scaled(n)))
		case len(args) == 2 && args[0] == "entries":
			return entries(n)
		case len(args) == 3 && args[0] == "work":
			return work(path, args[1], n)
		case len(args) == 3 && args[0] == "syncs":
			return syncs(path, args[1], n)
		case len(args) == 2 && args[0] == "backlog":
			return backlog(path, scaled(n))
		case len(args) == 2 && args[0] == "ids":
			return ids(path, scaled(n))
		case len(args) == 2 && args[0] == "history":
			return history(path, scaled(n))
		case len(args) == 3 && args[0] == "search":
			count, err := strconv.Atoi(args[1])
			if err != nil {
				return nil, err
			}
			return search(path, count, scaled(n))
		case len(args) == 2 && args[0] == "trimmed":
			return trimmed(path, scaled(n))
		case len(args) == 3 && siteExperiments[args[0]] != nil:
			return onSite(path, args[0], args[1], scaled(n))
		case len(args) == 3 && (args[0] == "hot" || args[0] == "delayed"):
			return waiting(path, args[1], args[0], scaled(n))
		case len(args) == 3 && args[0] == "failures":
			return listFailures(path, args[1], scaled(n))
		case len(args) == 4 && args[0] == "beside":
			return beside(path, args[1], args[2], scaled(n))
		case len(args) == 3 && args[0] == "groups":
			return amongGroups(path, args[1], scaled(n))
		case len(args) == 3 && args[0] == "failing":
			if perMille, err := strconv.Atoi(args[1]); err == nil {
				return failing(n, perMille)
			}
		}
	}
	return nil, fmt.Errorf("there is no experiment %q", args)
}

// runChild runs a process of an experiment. Its arguments are ROLE HOME PATH NUMBER, as for child.py.
func runChild(args []string) error {
	if len(args) != 4 {
		return fmt.Errorf("there is no child %q", args)
	}
	n, err := strconv.Atoi(args[3])
	if err != nil {
		return err
	}
	if args[0] == "work" {
		return repeatWork(args[1], args[2], n)
	}
	return useBacklog(args[0], args[2], n)
}

// scaled multiplies by the scale. The result is at least 1.
func scaled[T int | time.Duration](n T) T { return max(1, T(float64(n)**scale)) }
