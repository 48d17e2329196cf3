package wal

import (
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const syncTime = 2 * time.Millisecond

// A slowLog has a disk on which each sync takes syncTime of the fake clock.
type slowLog struct {
	*Syncer
	end, onDisk, syncs atomic.Int64
	failure            error // of the next sync
}

func newSlowLog() *slowLog {
	l := &slowLog{}
	l.Syncer = NewSyncer(func() (int64, error) {
		end := l.end.Load()
		time.Sleep(syncTime)
		if err := l.failure; err != nil {
			l.failure = nil
			return 0, err
		}
		l.syncs.Add(1)
		l.onDisk.Store(end)
		return end, nil
	})
	return l
}

// send writes and commits this often, with a pause before each write.
func (l *slowLog) send(t *testing.T, count int, pause time.Duration) {
	for range count {
		time.Sleep(pause)
		position := l.end.Add(1)
		assert.NoError(t, l.Commit(position))
		assert.GreaterOrEqual(t, l.onDisk.Load(), position)
	}
}

// withFakeClock skips the test on Windows, where the stopwatch does not follow that clock.
func withFakeClock(t *testing.T, test func(*testing.T, *slowLog)) {
	if runtime.GOOS == "windows" {
		t.Skip("the stopwatch of Windows is real")
	}
	synctest.Test(t, func(t *testing.T) { test(t, newSlowLog()) })
}

func TestSyncer_ALoneSenderWaitsOnlyForItsSyncs(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		began := time.Now()
		l.send(t, 100, 0)
		assert.Equal(t, 100*syncTime, time.Since(began))
	})
}

func TestSyncer_AllSendersShareEachSync(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		began := time.Now()
		var senders sync.WaitGroup
		for i := range 8 {
			senders.Go(func() { l.send(t, 100, time.Duration(i+1)*10*time.Microsecond) })
		}
		senders.Wait()
		assert.LessOrEqual(t, l.syncs.Load(), int64(102), "two halves would need 200")
		assert.Less(t, time.Since(began), 110*syncTime, "the last sender ends the gathering")
	})
}

func TestSyncer_StopsWaitingForSendersThatDoNotComeBack(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		// Each sender arrives during the sync of the other, and pauses for longer than a gathering lasts.
		const pause = syncTime * 3 / 4
		began := time.Now()
		var senders sync.WaitGroup
		senders.Go(func() { l.send(t, 200, pause) })
		time.Sleep(syncTime / 2)
		l.send(t, 200, pause)
		senders.Wait()
		assert.Less(t, time.Since(began), 410*syncTime, "a gathering before each sync would need 600")
	})
}

func TestSyncer_DoesNotGatherAfterAQuietTime(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		var senders sync.WaitGroup
		for range 8 {
			senders.Go(func() { l.send(t, 3, time.Microsecond) })
		}
		senders.Wait()
		began := time.Now()
		l.send(t, 1, time.Second)
		assert.Equal(t, time.Second+syncTime, time.Since(began))
	})
}

func TestSyncer_AFailureLasts(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		l.send(t, 1, 0)
		failure := errors.New("the disk is gone")
		l.failure = failure
		var senders sync.WaitGroup
		for range 4 {
			senders.Go(func() { assert.ErrorIs(t, l.Commit(l.end.Add(1)), failure) })
		}
		senders.Wait()
		require.ErrorIs(t, l.Await(l.end.Load()), failure, "although the next sync would succeed")
		assert.NoError(t, l.Await(1), "the disk had this before")
	})
}

func TestSyncer_TakesOverFromAStoppedProcess(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		l.shared.Turn.Store(7)
		began := time.Now()
		l.send(t, 2, 0)
		assert.Equal(t, TakeOverAfter+2*syncTime, time.Since(began))
	})
}

func TestSyncer_AFollowerSleepsThroughTheSyncsThatDoNotServeIt(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		var senders sync.WaitGroup
		senders.Go(func() { l.send(t, 1, 0) })
		var steps atomic.Int64
		for range 64 {
			senders.Go(func() {
				time.Sleep(syncTime / 2)
				for position := l.end.Add(1); l.Synced() < position; steps.Add(1) {
					assert.NoError(t, l.leadOrFollow(position))
				}
			})
		}
		senders.Wait()
		assert.EqualValues(t, 64, steps.Load())
		assert.EqualValues(t, 2, l.syncs.Load())
	})
}

func TestSyncer_AFollowerLeadsAfterAPanicOfTheLeader(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		healthy := l.sync
		l.sync = func() (int64, error) {
			l.sync = healthy
			time.Sleep(syncTime)
			panic("the shared page is gone")
		}
		var senders sync.WaitGroup
		senders.Go(func() { assert.Panics(t, func() { l.send(t, 1, 0) }) })
		for range 4 {
			senders.Go(func() { l.send(t, 1, syncTime/2) })
		}
		senders.Wait()
	})
}

func TestSyncer_TheSyncOfAnotherProcessServesOnlySomeFollowers(t *testing.T) {
	withFakeClock(t, func(t *testing.T, l *slowLog) {
		l.shared.Turn.Store(7)
		l.end.Store(3)
		var senders sync.WaitGroup
		for position := range int64(3) {
			senders.Go(func() { assert.NoError(t, l.Await(position+1)) })
			synctest.Wait()
		}
		l.shared.Synced.Store(2)
		l.shared.Turn.Store(8)
		l.shared.Wake(l.shared.Turn, 7, 1)
		senders.Wait()
		assert.EqualValues(t, 1, l.syncs.Load())
	})
}
