package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"time"
)

// A site is one server with a replica. Its methods add figures. After the first error they do nothing.
type site struct {
	*cluster
	figures          figures
	err              error
	replicaVariables []string
	server           int    // the id of its process
	path             string // for a file
}

// onSite runs one of the siteExperiments.
func onSite(path, name, kind string, records int) (figures, error) {
	if err := os.Setenv("TMPDIR", filepath.Dir(path)); err != nil { // for the server, because /tmp may be in memory
		return nil, err
	}
	s := &site{figures: figures{}, path: path}
	switch kind {
	case "cluster":
	case "cluster+gogc":
		s.replicaVariables = []string{"GOGC=25"}
	default:
		return nil, fmt.Errorf("there is no site %q", kind)
	}
	c, err := startServers(1)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	s.cluster = c
	s.server = childProcesses()[0]
	s.replaceReplica()
	siteExperiments[name](s, records)
	return s.figures, s.err
}

func (s *site) address() string { return s.URL() + "/" + topic }

// replaceReplica kills the replica, and starts a new one. It sets start-time and start-peak.
func (s *site) replaceReplica() {
	if s.err != nil {
		return
	}
	s.killReplicas()
	began := time.Now()
	if s.err = s.startReplica(replicaProgram, s.replicaVariables...); s.err == nil {
		s.figures["start-time"] = float64(time.Since(began))
	}
	s.recordPeaks("start")
}

// recordPeaks sets STEP-peak for the replica and STEP-server for the server, both since their start.
func (s *site) recordPeaks(step string) {
	if s.err == nil {
		s.figures[step+"-server"], s.err = peakMemory(s.server)
	}
	if s.err == nil {
		s.figures[step+"-peak"], s.err = peakMemory(s.replicas[0].Process.Pid)
	}
}

// loadAt runs a task of ../load. It sets TASK-records, TASK-time for a record, TASK-longest and the peaks.
func (s *site) loadAt(address, task string, count int) {
	if s.err != nil {
		return
	}
	var c *child
	if c, s.err = launch([]string{"build/bench/load", address, task, strconv.Itoa(count)}); s.err != nil {
		return
	}
	var records, took, longest float64
	s.err = errors.Join(c.read(&records, &took, &longest), c.stop())
	s.figures[task+"-records"] = records
	s.figures[task+"-time"] = took / max(1, records)
	s.figures[task+"-longest"] = longest
	s.recordPeaks(task)
}

func (s *site) load(task string, count int) { s.loadAt(s.address(), task, count) }

// command runs eventbroker. It sets NAME-time, the peaks, and NAME-command for the command's own peak.
func (s *site) command(name string, args ...string) (output []byte) {
	if s.err != nil {
		return nil
	}
	cmd := exec.Command("build/bin/eventbroker", append([]string{name}, args...)...)
	cmd.Stderr = os.Stderr
	began := time.Now()
	output, err := cmd.Output()
	if err != nil {
		s.err = fmt.Errorf("%s: %w\n%s", cmd, err, output)
		return nil
	}
	s.figures[name+"-time"] = float64(time.Since(began))
	s.figures[name+"-command"] = float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / megabyte
	s.recordPeaks(name)
	return output
}

func (s *site) monitor(page string, into any) {
	if s.err == nil {
		s.err = s.Servers[0].Monitor(page, into)
	}
}

// sentToReplica returns the bytes that the server has sent over its oldest connection, which is the replica's.
func (s *site) sentToReplica() (connection int, bytes float64) {
	var page struct {
		Connections [1]struct {
			CID   int
			Bytes float64 `json:"out_bytes"`
		}
	}
	s.monitor("connz?sort=cid", &page)
	return page.Connections[0].CID, page.Connections[0].Bytes
}

func (s *site) require(holds bool, otherwise string) {
	if s.err == nil && !holds {
		s.err = errors.New(otherwise)
	}
}
