// Package futex lets a thread wait in the kernel of Linux. A thread of C that waits for a channel of Go is
// woken by way of other threads; here, the waking thread wakes it directly.
//
// Go's monitor thread causes most other context switches, and a third of the CPU time of a rare sender on a file. A
// timer slack for that thread would save half of that time. But it can cost a busy process a tenth more, and depends on
// the order in which Go starts its threads.
package futex
