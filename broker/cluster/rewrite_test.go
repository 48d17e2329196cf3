package cluster

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A backlogger sends backlogs to the topic t, and works them off with one group that is ordered by key.
type backlogger struct {
	*event.Broker
	q       *quota
	size    int // of each payload
	options func(n int) event.SendOptions
	sent    int
}

// manualRoom returns the room that the manual asks for: its 100 MB belong to snapshots after 16 MiB.
func manualRoom(maxBytes, snapshotBytes int64) int64 { return maxBytes*6/5 + 6*snapshotBytes }

func (q *quota) newBacklogger(maxBytes int64, size int) *backlogger {
	o := Options{Options: broker.Options{MaxPayload: 1 << 20, MaxBytes: maxBytes}, Lease: time.Hour, Timeout: time.Hour}
	o.KafkaLimits = true
	b := &backlogger{Broker: must(Connect(q.t.Context(), &fakeTransport{world: q.world}, 1<<20, o)), q: q, size: size}
	q.t.Cleanup(func() { _ = b.Close() })
	b.options = func(int) event.SendOptions { return event.SendOptions{} }
	must(b.Create("t", 1))
	must(b.Retain("t", event.Retention{MaxBytes: 1})) // otherwise the log would stay behind a failing record (EX-62)
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour, MaxBackoff: time.Hour}))
	return b
}

func (b *backlogger) payload(n int) string { return fmt.Sprintf("%-*d", b.size, n) }

// trySend sends a batch of about a sixteenth of a checkpoint.
func (b *backlogger) trySend() error {
	records := make([]event.ProducerRecord, max(b.q.snapshotBytes/16/(b.size+100), 1))
	for i := range records {
		o := b.options(b.sent + i)
		records[i] = event.ProducerRecord{Payload: b.payload(b.sent + i), Key: o.Key, ID: o.ID, Delay: o.Delay}
	}
	_, err := b.SendMany(b.q.t.Context(), "t", records, event.SendManyOptions{})
	if err == nil {
		b.sent += len(records)
	}
	synctest.Wait()
	return err
}

func (b *backlogger) send(count int) {
	for end := b.sent + count; b.sent < end; {
		require.NoError(b.q.t, b.trySend(), "after %d records", b.sent)
	}
}

// work settles all records that the member can take, and returns them.
func (b *backlogger) work(outcome func(offset int) event.Outcome) (taken []event.ConsumerRecord) {
	for settlements := []event.Settlement(nil); ; {
		records := must(nextOf(b.Broker, 32, settlements...))
		if len(records)+len(settlements) == 0 {
			return taken
		}
		settlements = nil
		for _, r := range records {
			require.Equal(b.q.t, b.payload(int(r.Offset)), r.Payload)
			settlements = append(settlements, r.Settle(outcome(int(r.Offset))))
			r.Payload = ""
			taken = append(taken, r)
		}
		synctest.Wait()
	}
}

func failEvery(n int) func(int) event.Outcome {
	return func(offset int) event.Outcome {
		if offset%n == 0 {
			return event.Fail
		}
		return event.Ack
	}
}

func ackAll(int) event.Outcome { return event.Ack }

func (q *quota) blockBytes() int64 { return q.pageBytes("") - q.pageBytes(reservePrefix) }

// awaitQuiet waits until the replicas order no further checkpoint.
func (q *quota) awaitQuiet() {
	newest := func() uint64 { return must(q.pages.Snapshots(q.t.Context())).Newest.Through }
	for began, last := time.Now(), uint64(0); last != newest(); time.Sleep(30 * time.Second) {
		require.Less(q.t, time.Since(began), 15*time.Minute, "the checkpoints do not end")
		last = newest()
	}
}

// requireSettled checks the bound of the manual for the pages, and for all that the servers store.
func (b *backlogger) requireSettled() {
	b.q.awaitQuiet()
	live := must(b.Inspect("t")).UsedBytes
	require.Less(b.q.t, b.q.blockBytes(), 2*live+2*int64(b.q.snapshotBytes), "pages for %d live bytes", live)
	require.Less(b.q.t, b.q.used(), 2*live+manualRoom(0, int64(b.q.snapshotBytes)), "all for %d live bytes", live)
}

// With EVENTBROKER_ROUNDS, the replicas have their default size of snapshots.
func TestRewrite_TenTimesMaxBytesPassWhileRecordsFail(t *testing.T) {
	snapshotBytes, size := 256<<10, 1000
	if rounds, _ := strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS")); rounds > 0 {
		snapshotBytes, size = defaultSnapshotBytes, 10_000
	}
	maxBytes := 2 * int64(snapshotBytes)
	for _, every := range []int{25, 250, 2500} {
		inQuota(t, manualRoom(maxBytes, int64(snapshotBytes)), func(t *testing.T, q *quota) {
			q.snapshotBytes = snapshotBytes
			q.restartAll()
			b := q.newBacklogger(maxBytes, size)
			for range 20 {
				b.send(int(maxBytes) / 2 / size)
				b.work(failEvery(every))
			}
			assert.Zero(t, q.refused.Load())
			b.requireSettled()
			must(b.RetryNow("t", "g"))
			assert.Len(t, b.work(ackAll), (b.sent+every-1)/every)
		})
	}
}

func inSmallQuota(t *testing.T, limit int64, test func(*testing.T, *quota)) {
	inQuota(t, limit, func(t *testing.T, q *quota) {
		q.snapshotBytes = 256 << 10
		q.restartAll()
		test(t, q)
	})
}

func TestRewrite_DiscardedDeadLetters(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		b := q.newBacklogger(1<<30, 1000)
		b.send(1800)
		dead := b.work(func(int) event.Outcome { return event.Reject })
		q.awaitQuiet()
		for i, r := range dead {
			if i%6 != 0 {
				must(b.Discard("t", "g", []int64{r.Delivery}))
			}
		}
		b.requireSettled()
		left := must(b.Failures("t", "g"))
		require.Len(t, left, (b.sent+5)/6)
		for i, f := range left {
			require.Equal(t, b.payload(6*i), f.Record.Payload)
		}
	})
}

func TestRewrite_CancelledDelayedRecords(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		b := q.newBacklogger(1<<30, 1000)
		b.options = func(n int) event.SendOptions { return event.SendOptions{ID: fmt.Sprint(n), Delay: time.Hour} }
		b.send(3000)
		for n := range b.sent {
			if n%3 != 0 {
				require.True(t, must(b.Cancel("t", fmt.Sprint(n))))
			}
		}
		b.requireSettled()
	})
}

// rewriteIDs leaves a few failing records among many settled ones, and waits until their ids are rewritten.
func (q *quota) rewriteIDs() *backlogger {
	b := q.newBacklogger(1<<30, 10)
	b.options = func(n int) event.SendOptions { return event.SendOptions{ID: fmt.Sprint(n)} }
	must(b.SetIDWindow("t", time.Minute))
	b.send(20_000)
	b.work(failEvery(2500))
	time.Sleep(2 * time.Minute)
	b.requireSettled()
	return b
}

func TestRewrite_IDsBehindAFailingRecord(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		b := q.rewriteIDs()
		assert.True(t, must(b.Send(t.Context(), "t", "", b.options(2500))).Duplicate)
		assert.False(t, must(b.Send(t.Context(), "t", "", b.options(2501))).Duplicate)
	})
}

// Each key has a short block of held-back records, and some of these share a page.
func TestRewrite_ShortBlocksLeaveTheirSharedPages(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		b := q.newBacklogger(1<<30, 100)
		b.options = func(n int) event.SendOptions { return event.SendOptions{Key: fmt.Sprint(n / 2)} }
		b.send(16_000)
		b.work(failEvery(2))
		q.awaitQuiet()
		must(b.RetryNow("t", "g"))
		b.work(failEvery(16))
		b.requireSettled()
		must(b.RetryNow("t", "g"))
		assert.Len(t, b.work(ackAll), 2*((b.sent+15)/16))
	})
}

// leaveSparsePages leaves one failing record in each of many pages, and no client. It stops early if the servers are
// full.
func (q *quota) leaveSparsePages(rounds int) (sent int) {
	q.lacksRewrites.Store(true)
	b := q.newBacklogger(1<<30, 1000)
	for range rounds {
		for end := b.sent + 400; b.sent < end; {
			if b.trySend() != nil {
				break
			}
		}
		q.checkpoint(8 << 10)
		b.work(failEvery(7))
		time.Sleep(10 * time.Second)
	}
	require.NoError(q.t, b.Close())
	time.Sleep(time.Minute)
	return b.sent
}

// upgrade lets checkpoints rewrite sparse pages, and connects a client that makes no call.
func (q *quota) upgrade(sent int) *backlogger {
	q.lacksRewrites.Store(false)
	b := must(ConnectExisting(q.t.Context(), &fakeTransport{world: q.world}, Options{Lease: time.Hour}))
	q.t.Cleanup(func() { _ = b.Close() })
	return &backlogger{b, q, 1000, func(int) event.SendOptions { return event.SendOptions{} }, sent}
}

func TestRewrite_AnUpgradeShrinksAnIdleBrokerInShortSteps(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		sent := q.leaveSparsePages(6)
		require.Greater(t, q.blockBytes(), int64(1_800_000))

		q.wrapLog = nil // a quota also fetches each page that it stores
		q.restartAll()
		var mu sync.Mutex
		fetches := map[time.Time]int{} // the fake clock stands still during a checkpoint
		q.pages.before.Store(new(func(request string) error {
			mu.Lock()
			defer mu.Unlock()
			if request == "get" {
				fetches[time.Now()]++
			}
			return nil
		}))
		q.upgrade(sent).requireSettled()
		mu.Lock()
		defer mu.Unlock()
		assert.Equal(t, 2*16, slices.Max(slices.Collect(maps.Values(fetches))), "of both replicas for one checkpoint")
	})
}

func TestRewrite_FreesFullServers(t *testing.T) {
	for limit := int64(900_000); limit < 2_500_000; limit += limit / 2 {
		inSmallQuota(t, limit, func(t *testing.T, q *quota) {
			b := q.upgrade(q.leaveSparsePages(8))
			require.Positive(t, q.refused.Load())
			for began := time.Now(); b.trySend() != nil; time.Sleep(time.Second) {
				require.Less(t, time.Since(began), 5*time.Minute, "sends do not work again")
			}
			must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
			must(b.RetryNow("t", "g"))
			b.work(ackAll)
			assert.Zero(t, must(b.Inspect("t")).UsedBytes)
		})
	}
}

// rewrites returns what the entries of the log have ordered.
func (q *quota) rewrites() (ordered []remote.Rewrite) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, e := range q.entries {
		if b := must(protocol.DecodeBatch(codec.Latest, e.Data)); len(b.Rewrite.Pages) > 0 {
			ordered = append(ordered, b.Rewrite)
		}
	}
	return ordered
}

// Checkpoints that cannot be stored follow each other, and each has the pages of the earlier ones.
func TestRewrite_AddsLittleToACheckpointThatDoesNotFit(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		sent := q.leaveSparsePages(6)
		reserve := q.pageBytes(reservePrefix)
		for _, name := range must(q.pages.ListPages(t.Context())) {
			if strings.HasPrefix(name, reservePrefix) {
				require.NoError(t, q.pages.DeletePage(t.Context(), name))
			}
		}
		q.limit.Store(q.used() + 15_000)
		q.restartAll()
		b := q.upgrade(sent)
		time.Sleep(time.Minute)
		require.Contains(t, q.logged.String(), "no room for a snapshot")
		require.LessOrEqual(t, len(q.rewrites()), 1)

		q.limit.Store(1 << 30)
		time.Sleep(time.Minute)
		b.requireSettled()
		for _, ordered := range q.rewrites() {
			require.Less(t, ordered.MaxBytes, reserve/4)
		}
	})
}

func TestRewrite_PassesLostPages(t *testing.T) {
	inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
		sent := q.leaveSparsePages(6)
		before := q.blockBytes()
		for id := range q.pages.all() {
			if id.Number%4 == 0 {
				require.NoError(t, q.pages.DeletePage(t.Context(), id.String()))
			}
		}
		q.restartAll()
		b := q.upgrade(sent)
		b.requireSettled()
		status := must(b.Inspect("t"))
		log := (int64(sent) - status.History.Oldest[0]) * int64(b.size) // the exempt records stay (EX-49)
		assert.Less(t, q.blockBytes()-log, (before-log)/3)
		b.send(1000)
	})
}
