// Command compare measures the tables of targets.yaml. ci/bench builds the programs that
// it needs, and starts it in the root of the checkout.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"
)

// Files, relative to the root of the checkout.
const (
	targetsFile = "ci/suites/bench/targets.yaml"
	resultsFile = "build/bench/results.json"
	figuresFile = "broker/docs/performance.md" // it has the line about the run
)

// allPages is the value of --only that chooses the tables that have a page.
const allPages = "pages"

// sizeGroup has the tables that a whole run leaves out, because they need much disk.
const sizeGroup = "size"

// diskGroup has the tables of the pages whose sends wait for the disk.
const diskGroup = "disk"

// serversGroup has the tables of the pages that compare a cluster with JetStream.
const serversGroup = "servers"

// specifiedGroup has the tables of the specified calls, range assignment and pub-sub.
const specifiedGroup = "specified"

// separateGroups can be written alone, so each names its own run.
var separateGroups = []string{diskGroup, serversGroup, specifiedGroup, sizeGroup}

// againstTable compares this checkout with the commit of --against, and runs only with that flag.
const againstTable = "against"

// options has the flags, which ci/bench --help explains.
type options struct {
	rounds                    int
	only, match, against      string
	write, smoke, saved, list bool
	noJava                    bool
}

func main() {
	var o options
	flag.IntVar(&o.rounds, "rounds", 5, "how many rounds")
	flag.StringVar(&o.only, "only", "", "measure only this group or table, or the pages")
	flag.StringVar(&o.match, "match", "", "measure only the rows whose first cell contains this text")
	flag.StringVar(&o.against, "against", "", "compare the CPU time with this commit")
	flag.BoolVar(&o.write, "write", false, "also write the tables to the pages")
	flag.BoolVar(&o.smoke, "smoke", false, "one tiny round")
	flag.BoolVar(&o.saved, "saved", false, "measure nothing, and use the figures of the last run")
	flag.BoolVar(&o.list, "list", false, "only print the commit of --against and the experiments")
	flag.BoolVar(&o.noJava, "no-java", false, "leave out the rows of Java")
	flag.Parse()
	if err := o.run(); err != nil {
		fmt.Fprintln(os.Stderr, "ci/bench:", err)
		os.Exit(1)
	}
}

func (o options) check() error {
	hasWholePages := o.only == "" || o.only == allPages || slices.Contains(separateGroups, o.only)
	switch {
	case flag.NArg() > 0:
		return fmt.Errorf("takes no argument %q", flag.Arg(0))
	case o.rounds < 1:
		return fmt.Errorf("--rounds: %d is less than 1", o.rounds)
	case o.only == againstTable && o.against == "":
		return errors.New("--only against: needs --against COMMIT")
	case o.write && (!hasWholePages || o.match != "" || o.against != "" || o.smoke):
		return errors.New("--write: needs a whole run, or --only with pages, disk, servers, specified or size, without --match, --against and --smoke")
	case o.write && o.noJava && o.only != sizeGroup:
		return errors.New("--write: the rows of Java need JDK 25 or later")
	}
	return nil
}

func (o options) run() error {
	if err := o.check(); err != nil {
		return err
	}
	t, err := readTargets(targetsFile)
	if err == nil {
		t, err = t.selected(o)
	}
	if err != nil {
		return err
	}
	if o.list {
		if !o.saved {
			fmt.Println(o.against)
			for _, e := range plan(t.Tables, o.rounds) {
				fmt.Println(e.name)
			}
		}
		return nil
	}
	var r results
	if o.saved {
		r, err = o.load(t)
	} else {
		r, err = o.measure(t)
	}
	if err != nil {
		return err
	}
	if o.write {
		err = r.writePages(t.Tables)
	}
	return errors.Join(err, r.writeText(os.Stdout, t.Tables))
}

// measure runs the rounds that the options ask for.
func (o options) measure(t targets) (results, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	r := results{Date: time.Now().UTC().Format(time.DateOnly), Against: o.against, Scale: 1, Rounds: o.rounds}
	if o.smoke {
		r.Scale, r.Rounds = 0.01, 1
	}
	r.Command = strings.Join(append([]string{"ci/bench"}, os.Args[1:]...), " ")
	r.Commit = thisCommit()
	experiments := plan(t.Tables, r.Rounds)
	r.Rounds = 0 // the pages name the rounds, and slow tables have fewer than the flag asks for
	for _, e := range experiments {
		r.Rounds = max(r.Rounds, e.rounds)
	}
	r.Machine = thisMachine(slices.ContainsFunc(experiments, func(e experiment) bool { return needsJava(e.name) }))
	err := r.measure(ctx, experiments, os.Stderr)
	return r, err
}

// save keeps the figures of the finished rounds for --saved.
func (r results) save(rounds int) error {
	r.Rounds = rounds
	data, err := json.MarshalIndent(r, "", "\t")
	if err != nil {
		return err
	}
	return os.WriteFile(resultsFile, data, 0o644)
}

// load returns the figures of the last run, if it has measured all rows.
func (o options) load(t targets) (r results, _ error) {
	data, err := os.ReadFile(resultsFile)
	if err == nil {
		err = json.Unmarshal(data, &r)
	}
	if err != nil {
		return r, fmt.Errorf("--saved: %w", err)
	}
	if (o.against != "" && o.against != r.Against) || (o.write && r.Scale != 1) {
		return r, fmt.Errorf("--saved: the last run does not fit: %s", r.Command)
	}
	for _, table := range t.Tables {
		for _, s := range table.sides() {
			if r.Figures[s] == nil {
				return r, fmt.Errorf("--saved: the last run has not measured %s", s)
			}
		}
	}
	return r, nil
}
