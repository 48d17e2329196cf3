package natstest

import "syscall"

const pause, resume = syscall.SIGSTOP, syscall.SIGCONT

var dieWithParent = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
