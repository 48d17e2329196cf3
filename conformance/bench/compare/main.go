// Command compare runs the benchmarks of the project and of other brokers. ci/bench
// builds them, and starts it in the root of the checkout.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Files, relative to the root of the checkout.
const (
	targetsFile  = "conformance/bench/targets.yaml"
	resultsFile  = "build/bench/results.json"
	chartFolder  = "conformance/bench"
	fullFile     = "broker/docs/performance.md"
	readmeFile   = "README.md"
	javaFolder   = "build/bench/java"          // missing if ci/bench found no JDK
	honkerFolder = "build/bench/python/honker" // missing if ci/bench could not build it
)

// separate are the groups with a table of their own, which --only and --write together replace.
var separate = []string{"java", "cluster", "file", "keys"}

type options struct {
	rounds int
	only   string
	write  bool
	smoke  bool
}

func main() {
	var o options
	flag.IntVar(&o.rounds, "rounds", 10, "how many rounds")
	flag.StringVar(&o.only, "only", "", "measure this group only")
	flag.BoolVar(&o.write, "write", false, "write the documents and charts, too")
	flag.BoolVar(&o.smoke, "smoke", false, "one tiny round")
	flag.Parse()
	if err := o.run(); err != nil {
		fmt.Fprintln(os.Stderr, "ci/bench:", err)
		os.Exit(1)
	}
}

func (o options) check() error {
	switch {
	case flag.NArg() > 0:
		return fmt.Errorf("takes no argument %q", flag.Arg(0))
	case o.rounds < 1:
		return fmt.Errorf("--rounds: %d is less than 1", o.rounds)
	case slices.Contains(separate, o.only) && !o.smoke: // its table says how many rounds it has
	case o.write && (o.only != "" || o.smoke || o.rounds < 10):
		return errors.New("--write: documents need all groups and at least 10 rounds")
	}
	return nil
}

func (o options) run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := o.check(); err != nil {
		return err
	}
	t, err := readTargets(targetsFile)
	if err == nil {
		t, err = t.only(o.only)
	}
	if err != nil {
		return err
	}
	if _, err := os.Stat(javaFolder); err != nil && (o.only == "" || o.only == "java") {
		if o.write || o.only == "java" {
			return errors.New("the benchmarks of Java need JDK 22 or later")
		}
		fmt.Fprintln(os.Stderr, "Java is left out, because it needs JDK 22 or later.")
		t.Groups = slices.DeleteFunc(t.Groups, func(g group) bool { return g.Name == "java" })
	}
	if _, err := os.Stat(honkerFolder); err != nil && (o.only == "" || o.only == "file") {
		const cause = "it needs Rust and Python 3.11 or later; build/logs has the error"
		if o.write {
			return errors.New("honker is missing: " + cause)
		}
		fmt.Fprintf(os.Stderr, "honker is left out, because %s.\n", cause)
		for i, g := range t.Groups {
			t.Groups[i].Rows = slices.DeleteFunc(g.Rows, func(r row) bool { return strings.Contains(string(r.Peer), "honker") })
		}
	}
	s := stage{seconds: 0.1}
	if o.smoke {
		s, o.rounds = stage{seconds: 0.001, cases: []string{"retry-*"}}, 1
	}
	if t.isOnce() {
		o.rounds = 1
	}
	r, err := measureAll(ctx, s, t, o.rounds, os.Stderr)
	if err != nil {
		return err
	}
	r.Date, r.Machine = time.Now().UTC().Format(time.DateOnly), thisMachine()
	return o.show(r)
}

// show prints the table, and writes the files that the options name.
func (o options) show(r results) error {
	data, err := json.MarshalIndent(r, "", "\t")
	if err != nil {
		return err
	}
	if err := os.WriteFile(resultsFile, data, 0o644); err != nil {
		return err
	}
	if err := r.writeCharts(filepath.Dir(resultsFile)); err != nil {
		return err
	}
	if o.write && o.only != "" {
		err = writeBetween(fullFile, marker(o.only), r.markdown())
	} else if o.write {
		err = r.writeDocuments()
	}
	return errors.Join(err, r.writeText(os.Stdout))
}

func (r results) writeCharts(folder string) error {
	ratios := os.WriteFile(filepath.Join(folder, "results.svg"), []byte(r.ratioChart()), 0o644)
	growth := os.WriteFile(filepath.Join(folder, "growth.svg"), []byte(r.growthChart()), 0o644)
	return errors.Join(ratios, growth)
}

// writeDocuments writes the charts, the README's table, and all tables of the page with the results.
func (r results) writeDocuments() error {
	err := errors.Join(r.writeCharts(chartFolder), writeBetween(readmeFile, marker(""), r.readme()))
	common := r
	common.Groups = nil
	for _, g := range r.Groups {
		if !slices.Contains(separate, g.Name) {
			common.Groups = append(common.Groups, g)
			continue
		}
		own := r
		own.Groups, own.Growth = []groupResult{g}, nil
		err = errors.Join(err, writeBetween(fullFile, marker(g.Name), own.markdown()))
	}
	return errors.Join(err, writeBetween(fullFile, marker(""), common.markdown()))
}
