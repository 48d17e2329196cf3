package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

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

// cpuTime returns the CPU time of all threads of a process, or 0 if the process is gone.
func cpuTime(pid int) time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(int32(^pid<<3|2), &t) // the clock that clock_getcpuclockid returns
	return time.Duration(t.Nano())
}

// cpuMeter returns a function that returns the CPU time of these processes since this call.
func cpuMeter(pids []int) func() float64 {
	read := func() (sum time.Duration) {
		for _, pid := range pids {
			sum += cpuTime(pid)
		}
		return sum
	}
	before := read()
	return func() float64 { return float64(read() - before) }
}

// childProcesses returns the ids of all processes that the experiment has started: its sides, servers and replicas.
func childProcesses() (pids []int) {
	parent := fmt.Sprintf("\nPPid:\t%d\n", os.Getpid())
	folders, _ := filepath.Glob("/proc/[0-9]*")
	for _, folder := range folders {
		status, _ := os.ReadFile(folder + "/status") // empty if the process has ended
		if strings.Contains(string(status), parent) {
			pid, _ := strconv.Atoi(filepath.Base(folder))
			pids = append(pids, pid)
		}
	}
	return pids
}

// peakMemory returns the largest resident memory of a process so far, in MB.
func peakMemory(pid int) (float64, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, err
	}
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kibibytes float64
	_, err = fmt.Sscan(rest, &kibibytes)
	return kibibytes * 1024 / megabyte, err
}
