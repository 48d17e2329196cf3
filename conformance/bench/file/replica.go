package main

import (
	"context"
	"errors"
	"os/exec"
	"syscall"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/natstest"
)

// replica fills a cluster as backlog fills a file. It returns the peak of memory of a new replica that
// has loaded the records, without the memory of the server.
func replica(records int) (figures, error) {
	servers, err := natstest.Start(1, natstest.Options{})
	if err != nil {
		return nil, err
	}
	defer servers.Stop()
	first, err := startReplica(servers.URL())
	if err != nil {
		return nil, err
	}
	defer stopReplica(first)
	b, err := natscluster.Connect(context.Background(), servers.URL(), topic, 1_000_000,
		natscluster.Options{KafkaLimits: true, Timeout: 2 * time.Minute})
	if err != nil {
		return nil, err
	}
	if err := createGroup(b); err != nil {
		return nil, err
	}
	if _, err := fill(b, records); err != nil {
		return nil, err
	}

	stopReplica(first)
	second, err := startReplica(servers.URL())
	if err != nil {
		return nil, err
	}
	defer stopReplica(second)
	if _, err := b.Describe(topic); err != nil {
		return nil, err
	}
	peak, err := peakMemory(second.Process.Pid)
	return figures{"peak": peak}, errors.Join(err, b.Close())
}

func startReplica(url string) (*exec.Cmd, error) {
	cmd := exec.Command("build/bin/eventbroker-replica", "--server", url, "--name", topic)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return cmd, cmd.Start()
}

// stopReplica does nothing if the replica has ended.
func stopReplica(cmd *exec.Cmd) {
	_ = cmd.Process.Kill()
	_ = cmd.Wait()
}
