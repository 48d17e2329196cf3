package remote

import (
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// CheckTimeout validates the timeout of a connection to a cluster.
func CheckTimeout(timeout time.Duration) error {
	return checkDuration("timeout", timeout, time.Millisecond, 24*time.Hour)
}

// CheckLease validates the lease of a connection to a cluster. The shortest lease is two steps of the log's clock.
func CheckLease(lease time.Duration) error {
	return checkDuration("lease", lease, 2*time.Second, time.Hour)
}

func checkDuration(argument string, d, low, high time.Duration) error {
	if low <= d && d <= high {
		return nil
	}
	return &broker.ArgumentError{Argument: argument, Reason: fmt.Sprintf("%v is outside %v through %v", d, low, high)}
}

// CheckSync returns an error if both options are set.
func CheckSync(sync, noSync bool) error {
	if sync && noSync {
		return &broker.ArgumentError{Argument: "NoSync", Reason: "cannot be combined with Sync"}
	}
	return nil
}

// CheckKeyPair returns an error if only one of the two files is given.
func CheckKeyPair(certificate, key string) error {
	switch {
	case certificate == "" && key != "":
		return &broker.ArgumentError{Argument: "certificate", Reason: "is missing, but a key is given"}
	case certificate != "" && key == "":
		return &broker.ArgumentError{Argument: "key", Reason: "is missing, but a certificate is given"}
	}
	return nil
}
