package main

// #include <limits.h>
// #include "shim.h"
import "C"

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// copyPath copies a path, unless it is longer than any path can be.
func copyPath(path string) (string, error) {
	if len(path) >= C.PATH_MAX {
		return "", &broker.ArgumentError{Argument: "path", Reason: "is too long"}
	}
	return copyString(path), nil
}

func init() {
	disk.OnLock = closeInChildren
	file.OnLock = closeInChildren
}

// closeInChildren makes forked children close the descriptor while it holds a lock.
func closeInChildren(descriptor uintptr, held bool) {
	if held {
		C.shim_hold(C.int(descriptor))
	} else {
		C.shim_release(C.int(descriptor))
	}
}
