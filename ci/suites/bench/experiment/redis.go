package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// startRedis starts a server that listens only on the socket, and has its files beside it. If durable is true, it syncs
// before each answer, and otherwise once a second. It never compacts its log, so that it starts no further process.
func startRedis(socket string, durable bool) (*natstest.Process, error) {
	sync := "everysec"
	if durable {
		sync = "always"
	}
	server := &natstest.Process{Log: socket + ".log", Args: []string{"redis-server",
		"--port", "0", "--dir", filepath.Dir(socket), "--unixsocket", filepath.Base(socket), "--unixsocketperm", "600",
		"--save", "", "--appendonly", "yes", "--appendfsync", sync, "--auto-aof-rewrite-percentage", "0"}}
	if err := server.Start(); err != nil {
		return nil, err
	}
	for began := time.Now(); !isRedisReady(server); time.Sleep(5 * time.Millisecond) {
		if !server.Running() || time.Since(began) > timeout {
			server.Kill()
			return nil, fmt.Errorf("redis-server is not ready:\n%s", server.Output())
		}
	}
	return server, nil
}

func isRedisReady(server *natstest.Process) bool {
	return strings.Contains(strings.ToLower(server.Output()), "ready to accept connections")
}
