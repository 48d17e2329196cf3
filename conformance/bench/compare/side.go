package main

import (
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A side is a program, and the benchmark that it runs.
//
//	event, message, pubsub, peers   a Go benchmark, for example Work/plain
//	cpp                             a benchmark of bindings/cpp/bench
//	python, python-c                a side of bindings/python/bench, by ctypes or the accelerator
//	java                            a side of bindings/java/bench
//	cluster                         a figure of BenchmarkCluster, which runs once in a round
//	file                            an experiment of ../file, which runs once in a round, and one of its figures
//	corpus                          a surface of the kit; a case of the corpus is the unit
type side string

// A stage has the duration of a benchmark, and the cases of the corpus.
type stage struct {
	seconds float64
	cases   []string // patterns; nil for all

	cluster func() ([]byte, error) // returns the output of BenchmarkCluster in this round

	experiments map[string]map[string]float64 // maps an experiment of this round to its figures
}

// measure runs the side. It returns nanoseconds, unless there is another unit.
func (s stage) measure(ctx context.Context, side side, unit string) (float64, error) {
	program, name, _ := strings.Cut(string(side), " ")
	figure, err := s.run(ctx, program, name, unit)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", side, err)
	}
	if !(figure > 0) {
		return 0, fmt.Errorf("%s: measured %v", side, figure)
	}
	return figure, nil
}

func (s stage) run(ctx context.Context, program, name, unit string) (float64, error) {
	switch program {
	case "event", "message", "pubsub", "peers":
		return s.goBenchmark(ctx, program, name, unit)
	case "cpp":
		return s.cppBenchmark(ctx, name)
	case "python":
		return s.pythonSide(ctx, name, "1")
	case "python-c":
		return s.pythonSide(ctx, name, "0")
	case "java":
		return s.javaSide(ctx, name)
	case "cluster":
		out, err := s.cluster()
		if err != nil {
			return 0, err
		}
		return goFigure(string(out), name)
	case "file":
		return s.fileFigure(ctx, name)
	case "corpus":
		return s.corpus(ctx, name)
	}
	return 0, errors.New("there is no such program")
}

func (s stage) goBenchmark(ctx context.Context, program, name, unit string) (float64, error) {
	if unit == "" {
		unit = "ns/op"
	}
	out, err := output(exec.CommandContext(ctx, "build/bench/"+program+".test",
		"-test.run", "^$", "-test.bench", exactly(name), "-test.benchtime", fmt.Sprintf("%gs", s.seconds)))
	if err != nil {
		return 0, err
	}
	return goFigure(string(out), unit)
}

// clusterBenchmark measures ten times longer than other benchmarks, because a call takes milliseconds.
func (s stage) clusterBenchmark(ctx context.Context) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "build/bench/peers.test",
		"-test.run", "^$", "-test.bench", exactly("Cluster"), "-test.benchtime", "1x", "-cluster.time", fmt.Sprintf("%gs", 10*s.seconds))
	cmd.Env = append(os.Environ(), "NATS_SERVER=build/bin/nats-server", "EVENTBROKER_REPLICA=build/bin/eventbroker-replica")
	return output(cmd)
}

// fileFigure returns a figure of an experiment, for example "work ours 4 -> cpu". The other rows of the
// round use the same run.
func (s stage) fileFigure(ctx context.Context, name string) (float64, error) {
	experiment, figure, _ := strings.Cut(name, " -> ")
	figures, found := s.experiments[experiment]
	if !found {
		cmd := exec.CommandContext(ctx, "build/bench/file", append([]string{"-scale", fmt.Sprint(10 * s.seconds)}, strings.Fields(experiment)...)...)
		cmd.Env = append(os.Environ(), "NATS_SERVER=build/bin/nats-server", "EVENTBROKER_PURE=0")
		out, err := output(cmd)
		if err == nil {
			err = json.Unmarshal(out, &figures)
		}
		if err != nil {
			return 0, err
		}
		s.experiments[experiment] = figures
	}
	return figures[figure], nil
}

// exactly returns a pattern that matches only this benchmark.
func exactly(name string) string {
	levels := strings.Split("Benchmark"+name, "/")
	for i, level := range levels {
		levels[i] = "^" + regexp.QuoteMeta(level) + "$"
	}
	return strings.Join(levels, "/")
}

// goFigure returns the number before the unit in the output of a benchmark.
func goFigure(out, unit string) (float64, error) {
	for line := range strings.Lines(out) {
		fields := strings.Fields(line)
		for i, field := range fields {
			if i > 1 && field == unit && strings.HasPrefix(fields[0], "Benchmark") {
				return strconv.ParseFloat(fields[i-1], 64)
			}
		}
	}
	return 0, fmt.Errorf("no %s in %q", unit, out)
}

// cppBenchmark returns nanoseconds per item. It computes them from the items per second,
// because this figure uses the clock that the benchmark selects.
func (s stage) cppBenchmark(ctx context.Context, name string) (float64, error) {
	out, err := output(exec.CommandContext(ctx, "build/bench/cpp/work_bench", "--benchmark_format=json",
		"--benchmark_filter=^"+name+"(/.*)?$", fmt.Sprintf("--benchmark_min_time=%g", s.seconds)))
	if err != nil {
		return 0, err
	}
	return cppFigure(out)
}

func cppFigure(out []byte) (float64, error) {
	var report struct {
		Benchmarks []struct {
			Rate float64 `json:"items_per_second"`
		} `json:"benchmarks"`
	}
	if err := json.Unmarshal(out, &report); err != nil {
		return 0, err
	}
	if len(report.Benchmarks) != 1 {
		return 0, fmt.Errorf("%d benchmarks instead of one", len(report.Benchmarks))
	}
	return 1e9 / report.Benchmarks[0].Rate, nil
}

func (s stage) pythonSide(ctx context.Context, name, pure string) (float64, error) {
	cmd := exec.CommandContext(ctx, "python3", "bindings/python/bench/side.py", name, fmt.Sprint(s.seconds))
	cmd.Env = append(os.Environ(), "EVENTBROKER_PURE="+pure)
	return printedFigure(cmd)
}

func (s stage) javaSide(ctx context.Context, name string) (float64, error) {
	cmd := exec.CommandContext(ctx, "java", "--enable-native-access=ALL-UNNAMED", "--class-path", javaFolder, "Side", name, fmt.Sprint(s.seconds))
	cmd.Env = append(os.Environ(), "EVENTBROKER_LIBRARY=build/lib/libeventbroker.so.1")
	return printedFigure(cmd)
}

// printedFigure runs a command that prints only a number.
func printedFigure(cmd *exec.Cmd) (float64, error) {
	out, err := output(cmd)
	if err != nil {
		return 0, err
	}
	return strconv.ParseFloat(strings.TrimSpace(string(out)), 64)
}

// corpus returns the time of a case, including the work of the kit.
func (s stage) corpus(ctx context.Context, surface string) (float64, error) {
	const report = "build/bench/corpus.xml" // a report in JSON would replay every case
	began := time.Now()
	_, err := output(exec.CommandContext(ctx, "build/bin/conform",
		append([]string{"run", "--surface", surface, "--junit", report}, s.cases...)...))
	took := time.Since(began)
	var failed *exec.ExitError
	if err != nil && (!errors.As(err, &failed) || failed.ExitCode() != incomplete) {
		return 0, err
	}
	data, err := os.ReadFile(report)
	if err != nil {
		return 0, err
	}
	cases, err := passed(data)
	return float64(took.Nanoseconds()) / float64(cases), err
}

// incomplete is the kit's exit code if too few calls overlapped.
const incomplete = 3

// passed counts the cases that passed in a JUnit report of one surface without failures.
func passed(junit []byte) (int, error) {
	var report struct {
		Suite struct {
			Tests   int `xml:"tests,attr"`
			Errors  int `xml:"errors,attr"`
			Skipped int `xml:"skipped,attr"`
		} `xml:"testsuite"`
	}
	err := xml.Unmarshal(junit, &report)
	return report.Suite.Tests - report.Suite.Errors - report.Suite.Skipped, err
}

// output returns the output of a command. The error contains its standard error.
func output(cmd *exec.Cmd) ([]byte, error) {
	out, err := cmd.Output()
	var failed *exec.ExitError
	if errors.As(err, &failed) {
		return nil, fmt.Errorf("%w\n%s%s", err, failed.Stderr, out)
	}
	return out, err
}
