// Command side sends records through one queue to workers in Go. ../experiment/serve.go starts it, and
// describes its arguments, input and output. If CPUPROFILE names a file, it writes a profile there.
// With a fourth argument, it is a process of ../experiment/crowd.go.
package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

var (
	began   = time.Now() // the origin of clock
	handled atomic.Int64
	mu      sync.Mutex // guards delays
	delays  []any
)

// clock returns the time that a payload carries, and from which its handler computes the delay.
func clock() time.Duration { return time.Since(began) }

// timedPayload returns 100 digits with the current time.
func timedPayload() string { return fmt.Sprintf("%0100d", clock()) }

// handle is the handler of every queue. A payload of digits is the time at which it was sent.
func handle(payload string) {
	if payload[0] != 'x' {
		delay := clock().Nanoseconds() - must(strconv.ParseInt(payload, 10, 64))
		mu.Lock()
		delays = append(delays, delay)
		mu.Unlock()
	}
	handled.Add(1)
}

// takeDelays returns the delays, in nanoseconds, of the records that were handled since the last call.
func takeDelays() []any {
	mu.Lock()
	defer mu.Unlock()
	taken := delays
	delays = nil
	return taken
}

func main() {
	if len(os.Args) != 4 && len(os.Args) != 5 {
		log.Fatal("usage: side QUEUE WORKERS PLACE [ROLE:TOPIC]")
	}
	if path := os.Getenv("CPUPROFILE"); path != "" {
		check(pprof.StartCPUProfile(must(os.Create(path))))
		defer pprof.StopCPUProfile()
	}
	if len(os.Args) == 5 {
		began = time.Unix(0, 0) // senders and handlers are in different processes, so they need a common origin
		joinCrowd(os.Args[1], os.Args[3], os.Args[4])
		return
	}
	send := open(os.Args[1], must(strconv.Atoi(os.Args[2])), os.Args[3])
	payload, sent := strings.Repeat("x", 100), 0
	for {
		var step int
		var pause, duration time.Duration
		_, err := fmt.Scanln(&step, &pause, &duration)
		if errors.Is(err, io.EOF) {
			return
		}
		check(err)
		before := allocations()
		for end, more := time.Now().Add(duration), true; more; more = time.Now().Before(end) {
			if pause == 0 {
				send(payload, step)
			} else {
				time.Sleep(pause)
				send(timedPayload(), step)
			}
			sent += step
		}
		for handled.Load() < int64(sent) {
			time.Sleep(200 * time.Microsecond)
		}
		fmt.Println(append([]any{sent, handled.Load(), allocations() - before}, takeDelays()...)...)
	}
}

func allocations() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.Mallocs
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
