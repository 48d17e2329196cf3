package natstest

import (
	"os"
	"os/exec"
	"testing"
)

// Create creates the cluster with this name on the servers at url.
func Create(t testing.TB, url, name string, flags ...string) {
	t.Helper()
	args := append([]string{"--server", url, "--name", name, "--create"}, flags...)
	if output, err := exec.Command(os.Getenv("EVENTBROKER_REPLICA"), args...).CombinedOutput(); err != nil {
		t.Fatalf("the program in EVENTBROKER_REPLICA cannot create the cluster: %v\n%s", err, output)
	}
}

// StartReplica calls [Create] and starts a replica, which it kills at the end of the test. It does not wait until the
// replica is ready.
func StartReplica(t testing.TB, url, name string) {
	t.Helper()
	Create(t, url, name)
	program := os.Getenv("EVENTBROKER_REPLICA")
	replica := Process{Args: []string{program, "--server", url, "--name", name}, Log: os.DevNull}
	if err := replica.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(replica.Kill)
}
