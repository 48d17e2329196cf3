package file

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestSystem_LocksSeparateTheConnectionsOfOneProcess(t *testing.T) {
	path := tempPath(t)
	b, first := connect(t, path, Options{}, small(&fakeDisk{}))
	_, second := connect(t, path, Options{}, small(&fakeDisk{}))
	session := int64(first.session)
	assert.Equal(t, held, second.system.probe(session))
	assert.False(t, must(second.system.lock(session, false)))

	assert.True(t, must(first.system.lock(backupLock, true)))
	assert.True(t, must(second.system.lock(backupLock, true)))
	second.system.unlock(backupLock, false)
	assert.Equal(t, held, second.system.probe(backupLock))
	first.system.unlock(backupLock, false)
	assert.Equal(t, free, second.system.probe(backupLock))
	assert.Equal(t, free, first.system.probe(backupLock), "a probe keeps no lock")

	first.releaseLocks()
	assert.Equal(t, free, second.system.probe(session), "the file is still open")
	kill(b, first)
}

// The waits have no useful limit, so a lost wake-up shows. Each round races with the beginning of the next waits.
func TestSystem_AWakeUpEndsAllWaits(t *testing.T) {
	const sleepers, turns = 3, 50
	path := tempPath(t)
	_, waker := connect(t, path, Options{}, small(&fakeDisk{}))
	var woken atomic.Int64
	var all sync.WaitGroup
	for range sleepers {
		_, c := connect(t, path, Options{}, small(&fakeDisk{}))
		all.Go(func() {
			word := &c.shared.queues[0].wakeCount
			for turn := range uint32(turns) {
				for word.Load() == turn {
					c.system.wait(word, turn, time.Hour)
				}
				woken.Add(1)
			}
		})
	}
	for turn := range int64(turns) {
		waker.shared.queues[0].wake(waker.system)
		eventually(t, "all sleepers wake", func() bool { return woken.Load() == (turn+1)*sleepers })
	}
	all.Wait()
}

func TestSystem_APortableWaitNeedsNoClockOfABubble(t *testing.T) {
	var word atomic.Uint32
	time.AfterFunc(10*time.Millisecond, func() { word.Store(1) })
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		new(portableSystem).wait(&word, 0, time.Second)
		assert.Zero(t, time.Since(began))
		assert.NotZero(t, word.Load())
	})
}
