package main

import (
	"errors"
	"fmt"
	"log"
	"runtime"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// syncTime is how long a sync takes on a slowDisk.
const syncTime = 2 * time.Millisecond

// A slowDisk answers each fsync and fdatasync of this process and its later children after syncTime, and syncs nothing.
// So every library gets the same disk on every machine. A filter of seccomp passes these calls to it, and stays until
// the process ends.
type slowDisk struct {
	listener int
	syncs    atomic.Int64 // how many have begun
}

// A syncRequest is the kernel's struct seccomp_notif, and a syncAnswer its struct seccomp_notif_resp.
type (
	syncRequest struct {
		id uint64
		_  [72]byte
	}
	syncAnswer struct {
		id uint64
		_  [16]byte // zeros mean success
	}
)

func startSlowDisk() (*slowDisk, error) {
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // loads the number of the call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FSYNC, Jt: 2},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FDATASYNC, Jt: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_USER_NOTIF},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	// The filter is for all threads. As with a real disk, a signal must not restart a sync.
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_TSYNC |
		unix.SECCOMP_FILTER_FLAG_TSYNC_ESRCH | unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
	runtime.LockOSThread() // seccomp demands the setting of prctl from the same thread
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return nil, err
	}
	listener, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return nil, fmt.Errorf("a disk with slow syncs needs seccomp of Linux 5.19 or later: %w", errno)
	}
	d := &slowDisk{listener: int(listener)}
	go func() { log.Fatal("the slow disk has failed: ", d.answer()) }()
	return d, nil
}

// answer returns only with an error. It waits in the kernel, because Go's timers can be late by a millisecond.
func (d *slowDisk) answer() error {
	runtime.LockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, 1, 0, 0, 0); err != nil {
		return err
	}
	type pendingSync struct {
		id  uint64
		due time.Time
	}
	var pending []pendingSync // by their times
	for {
		var limit *unix.Timespec
		if len(pending) > 0 {
			limit = new(unix.NsecToTimespec(max(0, time.Until(pending[0].due).Nanoseconds())))
		}
		ready, err := unix.Ppoll([]unix.PollFd{{Fd: int32(d.listener), Events: unix.POLLIN}}, limit, nil)
		if ready > 0 {
			var r syncRequest
			if err = d.control(unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&r)); err == nil {
				d.syncs.Add(1)
				pending = append(pending, pendingSync{r.id, time.Now().Add(syncTime)})
			}
		}
		if err == nil && len(pending) > 0 && time.Until(pending[0].due) <= 0 {
			err = d.control(unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&syncAnswer{id: pending[0].id}))
			if !errors.Is(err, unix.EINTR) {
				pending = pending[1:]
			}
		}
		if err != nil && !errors.Is(err, unix.EINTR) && !errors.Is(err, unix.ENOENT) { // ENOENT: the caller is gone
			return err
		}
	}
}

func (d *slowDisk) control(request uintptr, argument unsafe.Pointer) error {
	if _, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(d.listener), request, uintptr(argument)); errno != 0 {
		return errno
	}
	return nil
}

// count returns how many syncs have begun, or 0 if d is nil.
func (d *slowDisk) count() int {
	if d == nil {
		return 0
	}
	return int(d.syncs.Load())
}
