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

	"github.com/nats-io/nats.go/jetstream"
)

// The versions of a site, beside the 8 digits of a commit.
const today, plainStream = "today", "jetstream"

// A site is one server with the replica of a version, or with a plain stream. Its methods add figures. After the first
// error they do nothing.
type site struct {
	*cluster
	figures figures
	err     error
	version string
	server  int    // the id of its process
	path    string // for a file
}

// onSite runs one of the siteExperiments.
func onSite(path, name, version string, records int) (figures, error) {
	if err := os.Setenv("TMPDIR", filepath.Dir(path)); err != nil { // for the server, because /tmp may be in memory
		return nil, err
	}
	c, err := startServers(1)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	s := &site{cluster: c, figures: figures{}, version: version, server: childProcesses()[0], path: path}
	s.replaceReplica()
	siteExperiments[name](s, records)
	return s.figures, s.err
}

// program returns the path of a program of the site's version.
func (s *site) program(path string) string {
	if s.version == today || s.version == plainStream {
		return path
	}
	return filepath.Join("build/bench", s.version, path)
}

func (s *site) address() string {
	if s.version == plainStream {
		return "jetstream+" + s.URL()
	}
	return s.URL() + "/" + topic
}

// replaceReplica kills the replica, and starts a new one. It sets start-time, start-cpu and start-peak.
func (s *site) replaceReplica() {
	if s.err != nil || s.version == plainStream {
		return
	}
	s.killReplicas()
	began := time.Now()
	if s.err = s.startReplica(s.program(replicaProgram), topic); s.err == nil {
		s.figures["start-time"] = float64(time.Since(began))
		s.figures["start-cpu"] = float64(cpuTime(s.replicaIDs()[0]))
	}
	s.recordPeaks("start")
}

// recordPeaks sets STEP-peak for the replica and STEP-server for the server, both since their start.
func (s *site) recordPeaks(step string) {
	if s.err == nil {
		s.figures[step+"-server"], s.err = peakMemory(s.server)
	}
	if s.err == nil && s.version != plainStream {
		s.figures[step+"-peak"], s.err = peakMemory(s.replicaIDs()[0])
	}
}

func (s *site) startLoad(address, task string, count int) (c *child) {
	if s.err == nil {
		c, s.err = launch([]string{s.program("build/bench/load"), address, task, strconv.Itoa(count)})
	}
	return c
}

// finishLoad sets TASK-records, TASK-time for a record, TASK-longest and the peaks.
func (s *site) finishLoad(c *child, task string) {
	if s.err != nil {
		return
	}
	var records, took, longest float64
	s.err = errors.Join(c.in.Close(), c.read(&records, &took, &longest), c.cmd.Wait())
	s.figures[task+"-records"] = records
	s.figures[task+"-time"] = took / max(1, records)
	s.figures[task+"-longest"] = longest
	s.recordPeaks(task)
}

// load runs a task of ../load.
func (s *site) load(task string, count int) {
	s.finishLoad(s.startLoad(s.address(), task, count), task)
}

// command runs today's eventbroker. It sets NAME-time, the peaks, and NAME-command for the command's own peak.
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

// subjects returns the number of subjects in all streams. Each page has its own.
func (s *site) subjects() (count int) {
	var page struct {
		Accounts [1]struct {
			Streams []jetstream.StreamInfo `json:"stream_detail"`
		} `json:"account_details"`
	}
	s.monitor("jsz?streams=true", &page)
	for _, stream := range page.Accounts[0].Streams {
		count += int(stream.State.NumSubjects)
	}
	return count
}

func (s *site) require(holds bool, otherwise string) {
	if s.err == nil && !holds {
		s.err = errors.New(otherwise)
	}
}
