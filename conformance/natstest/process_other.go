//go:build !linux

package natstest

import (
	"os"
	"syscall"
)

// On other systems Pause and Resume fail, and a child may outlive a parent that is killed.
var (
	pause, resume os.Signal
	dieWithParent *syscall.SysProcAttr
)
