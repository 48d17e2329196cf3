//go:build unix && !linux

package natstest

import "syscall"

// dieWithParent is nil, because these systems cannot end a child with its parent.
var dieWithParent *syscall.SysProcAttr
