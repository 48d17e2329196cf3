package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// Consuming a backlog allocates almost nothing, so Go's collector would notice the free memory only after
// minutes. The host cannot ask for a collection, so the library does, as long as its heap is large.
const (
	largeHeap     = 64 << 20
	shortestPause = 5 * time.Second
	longestPause  = 20 * time.Second
	pauseFactor   = 50 // pause per time of a collection; within these limits, collections take 2 % of the time
)

func init() { watchMemory() }

// watchMemory calls returnMemory after the next collection. So a library with a small heap has no timer.
func watchMemory() {
	runtime.AddCleanup(new([32]byte), func(struct{}) { go returnMemory() }, struct{}{})
}

func returnMemory() {
	defer watchMemory()
	for pause := shortestPause; heapSize() > largeHeap; {
		time.Sleep(pause)
		began := time.Now()
		debug.FreeOSMemory()
		pause = min(max(shortestPause, pauseFactor*time.Since(began)), longestPause)
	}
}

// heapSize returns the bytes of the heap that are not returned to the system.
func heapSize() uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/free:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() + samples[1].Value.Uint64()
}
