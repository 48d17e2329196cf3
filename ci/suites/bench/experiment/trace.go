package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const (
	syncCalls = "fsync,fdatasync,msync,syncfs,sync"
	// threadStart has the calls with which the threads of C and Go start. Until a thread has made a traced call, strace
	// stops it at every call, and a crowd would fall far behind its rate.
	threadStart = "set_robust_list,gettid"
)

// strace returns the words in front of a command whose system calls go into a numbered trace beside the path.
// A line has the thread, the time, a call that has succeeded, and its duration.
func strace(calls, path string, number int) []string {
	return []string{"strace", "--follow-forks", "--seccomp-bpf", "--quiet=all", "--signal=none", "--successful-only",
		"-ttt", "-T", "--trace=" + calls, "--output", fmt.Sprint(path, "-trace", number)}
}

// readTraces returns the lines of all traces beside the path.
func readTraces(path string) (string, error) {
	files, err := filepath.Glob(path + "-trace*")
	var all []byte
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		all = append(all, text...)
	}
	return string(all), err
}

// countSyncs returns how many syncs of a trace began in the interval.
func countSyncs(trace string, from, to time.Time) (count int) {
	for line := range strings.Lines(trace) {
		fields := strings.Fields(line) // thread, time, call
		if len(fields) < 3 || !strings.Contains(fields[2], "sync") {
			continue
		}
		if at := microseconds(fields[1]); from.UnixMicro() <= at && at <= to.UnixMicro() {
			count++
		}
	}
	return count
}

var (
	// sharedWait matches a wait that a wake-up has ended, unless its futex is private to the process.
	sharedWait = regexp.MustCompile(`(\d+\.\d+) futex\(\w+, FUTEX_WAIT(?:_BITSET)?[,|].* = 0 <(\d+\.\d+)>`)
	// lockWait matches a limit below 10 ms, which only a wait for the write lock has.
	lockWait = regexp.MustCompile(`tv_sec=0, tv_nsec=\d{1,7}}`)
)

// countWakeUps returns how many waits for records were ended by a wake-up in the interval.
func countWakeUps(trace string, from, to time.Time) (count int) {
	for _, match := range sharedWait.FindAllStringSubmatch(trace, -1) {
		ended := microseconds(match[1]) + microseconds(match[2])
		if !lockWait.MatchString(match[0]) && from.UnixMicro() <= ended && ended <= to.UnixMicro() {
			count++
		}
	}
	return count
}

// microseconds converts seconds with six decimals.
func microseconds(seconds string) int64 {
	n, _ := strconv.ParseInt(strings.Replace(seconds, ".", "", 1), 10, 64)
	return n
}
