package file

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// longJournal returns a tuning with small blocks, and a journal that does not fill up.
func longJournal() tuning {
	tuned := ledgerTuning()
	tuned.room = 1 << 20
	tuned.maxRoom = tuned.room
	return tuned
}

func checkpointNow(t *testing.T, c *client) {
	require.NoError(t, c.lockedUntil(t.Context())(c.endJournal))
}

// replayOf returns how many calls a new connection replays, and how many blocks it reads for that.
func replayOf(t *testing.T, c *client) (calls, blocks int) {
	ep, end := c.shared.position()
	disk := &cache{store: c.store}
	local := must(loadLocalState(disk, ep))
	require.NoError(t, local.follow(end))
	j := newJournal(c.store, ep)
	for data := must(j.read(end)); len(data) > 0; data = j.skip(data) {
		calls++
	}
	return calls, len(disk.got.young) + len(disk.held.young)
}

// The journal has room for all these calls, but the time to open must not depend on their kind.
func TestReplay_OfCancelsIsShortAndReadsNoBlock(t *testing.T) {
	const count = 600
	path := tempPath(t)
	b, c := connect(t, path, Options{}, longJournal())
	must(b.Create("t", 1))
	var records []event.ProducerRecord
	for i := range count {
		records = append(records, reminder(i))
	}
	must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{}))
	checkpointNow(t, c)

	mostCalls, left := 0, count
	for n, i := range rand.New(rand.NewPCG(1, 0)).Perm(count)[:300] {
		switch r := records[i]; n % 3 {
		case 0:
			require.True(t, must(b.Cancel("t", r.ID)))
			left--
		case 1:
			must(b.Send(t.Context(), "t", "", event.SendOptions{ID: r.ID, Latest: true, Delay: time.Hour}))
		case 2: // with a duplicate
			must(b.SendMany(t.Context(), "t", []event.ProducerRecord{r, reminder(count + i)}, event.SendManyOptions{}))
			left++
		}
		calls, blocks := replayOf(t, c)
		require.Zero(t, blocks, "after %d calls", calls)
		mostCalls = max(mostCalls, calls)
	}
	assert.Greater(t, mostCalls, 40, "a checkpoint for few calls would make them slow")
	assert.Less(t, mostCalls, 70)
	assert.Equal(t, left, must(openTuned(t, path, Options{}, longJournal()).Inspect("t")).Delayed)
}

// A watchedDevice tells of each read before it happens.
type watchedDevice struct {
	device
	onRead *func(size int)
}

func (d watchedDevice) ReadAt(data []byte, offset int64) (int, error) {
	if *d.onRead != nil {
		(*d.onRead)(len(data))
	}
	return d.device.ReadAt(data, offset)
}

// While one connection catches up, another gets as far ahead again: twice, or each time.
func TestLocked_CatchesUpWithoutTheLock(t *testing.T) {
	for _, overtakes := range []int{2, 100} {
		path := tempPath(t)
		busy := openTuned(t, path, Options{}, longJournal())
		must(busy.Create("t", 1))
		var onRead func(size int)
		tuned := longJournal()
		wrap := tuned.wrap
		tuned.wrap = func(d device) device { return watchedDevice{wrap(d), &onRead} }
		late, c := connect(t, path, Options{}, tuned)

		getAhead := func() { must(busy.Publish("t", 0, strings.Repeat("x", 2*quickBytes))) }
		getAhead()
		var withLock, withoutLock int
		onRead = func(size int) {
			switch {
			case size < quickBytes:
			case c.shared.writer.Load() != 0:
				withLock++
			case withoutLock < overtakes:
				withoutLock++
				getAhead()
			}
		}
		offset := must(late.Publish("t", 0, "late"))
		onRead = nil
		assert.EqualValues(t, 1+withoutLock, offset)
		if overtakes == 2 {
			assert.Zero(t, withLock)
		} else {
			assert.Equal(t, []int{lockRounds, 1}, []int{withoutLock, withLock}, "the call must get its turn")
		}
	}
}
