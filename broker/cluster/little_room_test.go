package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Something else has taken most of the room of the reserve. The topic t has sparse pages. Deleting the topic u frees
// much, but only if a checkpoint fits.
func TestSpace_CopiesOfSparsePagesFitTheReserveThatIsLeft(t *testing.T) {
	for _, room := range []int64{35_000, 60_000, 120_000} {
		inSmallQuota(t, 1<<30, func(t *testing.T, q *quota) {
			q.lacksRewrites.Store(true)
			b := q.newBacklogger(1<<30, 1000)
			must(b.Create("u", 1))
			for range 1000 {
				must(b.Publish("u", 0, b.payload(0)))
			}
			b.send(1200)
			q.checkpoint(8 << 10)
			b.work(failEvery(7))
			q.checkpointTwice()
			require.NoError(t, b.Close())
			time.Sleep(time.Minute) // until the replicas have deleted what they can
			q.limit.Store(q.used() - q.pageBytes(reservePrefix) + room)

			b = q.upgrade(b.sent)
			time.Sleep(5 * time.Second)
			must(b.DeleteTopic("u"))
			for began := time.Now(); b.trySend() != nil; time.Sleep(time.Second) {
				require.Less(t, time.Since(began), 5*time.Minute, "with %d bytes, sends do not work again", room)
			}
		})
	}
}
