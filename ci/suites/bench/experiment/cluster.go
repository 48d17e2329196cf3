package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"syscall"
	"time"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const replicaProgram = "build/bin/eventbroker-replica"

// A cluster is some servers and their replicas.
type cluster struct {
	*natstest.Cluster
	url       string // for replicas
	replicas  []*exec.Cmd
	isCreated bool
}

// startServers returns a cluster without replicas.
func startServers(count int) (*cluster, error) {
	s, err := natstest.Start(count, natstest.Options{})
	if err != nil {
		return nil, err
	}
	return &cluster{Cluster: s, url: s.URL()}, nil
}

// startCluster returns when a replica serves a broker.
func startCluster(servers int) (*cluster, error) {
	c, err := startServers(servers)
	if err != nil {
		return nil, err
	}
	var b *event.Broker
	if err = c.startReplica(replicaProgram); err == nil {
		b, err = c.connect()
	}
	if err == nil {
		err = b.Close()
	}
	if err != nil {
		c.stop()
		return nil, err
	}
	return c, nil
}

// startReplica waits until the replica is ready. It gets the variables, each as NAME=VALUE. The first replica's program
// creates the cluster.
func (c *cluster) startReplica(program string, variables ...string) error {
	if !c.isCreated {
		output, err := exec.Command(program, "--server", c.url, "--name", topic, "--create").CombinedOutput()
		if err != nil {
			return fmt.Errorf("%w: %s", err, output)
		}
		c.isCreated = true
	}
	cmd := exec.Command(program, "--server", c.url, "--name", topic)
	cmd.Env = append(cmd.Environ(), variables...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	log, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	c.replicas = append(c.replicas, cmd)
	defer time.AfterFunc(timeout, func() { _ = cmd.Process.Kill() }).Stop()
	var printed []string
	for lines := bufio.NewScanner(log); lines.Scan(); {
		if strings.Contains(lines.Text(), " ready name=") {
			go func() { _, _ = io.Copy(io.Discard, log) }()
			return nil
		}
		printed = append(printed, lines.Text())
	}
	return fmt.Errorf("the replica is not ready:\n%s", strings.Join(printed, "\n"))
}

func (c *cluster) connect() (*event.Broker, error) {
	o := eventbroker.Options{Capacity: event.MaxCapacity, Timeout: timeout}
	return eventbroker.At(context.Background(), c.URL()+"/"+topic, o)
}

func (c *cluster) killReplicas() {
	for _, cmd := range c.replicas {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
	c.replicas = nil
}

func (c *cluster) stop() {
	c.killReplicas()
	c.Stop()
}
