package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
)

// A side names a figure of an experiment, for example "serve go memory 3 -> cpu". An experiment is one of:
//
//	event NAME, message NAME, pubsub NAME   a Go benchmark of that package, whose figures are its units
//	peers NAME                              the same for the package above this command
//	anything else                           the arguments of ../experiment
type side string

const arrow = " -> "

func (s side) split() (experiment, figure string) {
	experiment, figure, _ = strings.Cut(string(s), arrow)
	return experiment, figure
}

// run returns the figures of the experiment.
func (e experiment) run(ctx context.Context, scale float64) (figures map[string]float64, _ error) {
	words := strings.Fields(e.name)
	switch words[0] {
	case "event", "message", "pubsub", "peers":
		args := []string{"-test.run", "^$", "-test.bench", exactly(words[1]), "-test.benchtime", fmt.Sprintf("%gs", 0.2*scale)}
		if words[1] == "Cluster" { // it repeats its work itself
			args = append(args, "-test.benchtime", "1x", "-cluster.time", fmt.Sprintf("%gs", scale))
		}
		out, err := output(ctx, "build/bench/"+words[0]+".test", args)
		return goFigures(string(out)), err
	}
	out, err := output(ctx, "build/bench/experiment", append([]string{"-scale", fmt.Sprint(scale), "-figures", strings.Join(e.figures, ",")}, words...))
	if err == nil {
		err = json.Unmarshal(out, &figures)
	}
	return figures, err
}

// exactly returns a pattern that matches only this benchmark.
func exactly(name string) string {
	levels := strings.Split("Benchmark"+name, "/")
	for i, level := range levels {
		levels[i] = "^" + regexp.QuoteMeta(level) + "$"
	}
	return strings.Join(levels, "/")
}

// goFigures maps each unit in the output of a benchmark to the number before it.
func goFigures(out string) map[string]float64 {
	figures := map[string]float64{}
	for line := range strings.Lines(out) {
		fields := strings.Fields(line)
		for i := 2; i+1 < len(fields) && strings.HasPrefix(line, "Benchmark"); i += 2 {
			if figure, err := strconv.ParseFloat(fields[i], 64); err == nil {
				figures[fields[i+1]] = figure
			}
		}
	}
	return figures
}

// output returns the output of a program. The error contains its standard error.
func output(ctx context.Context, program string, args []string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "NATS_SERVER=build/bin/nats-server", "EVENTBROKER_REPLICA=build/bin/eventbroker-replica", "EVENTBROKER_PURE=0")
	out, err := cmd.Output()
	var failed *exec.ExitError
	if errors.As(err, &failed) {
		return nil, fmt.Errorf("%w\n%s%s", err, failed.Stderr, out)
	}
	return out, err
}
