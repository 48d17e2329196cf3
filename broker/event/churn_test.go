package event

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"os"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A churn checks what the handlers of a group get while its members come and go.
type churn struct {
	*Broker
	t *testing.T

	mu    sync.Mutex
	begun []int64          // by partition: the highest offset that a handler got
	done  map[string]int64 // partition and offset => how many handlers succeeded
}

// begin checks that the handlers have got all earlier records of the partition.
func (c *churn) begin(r *HeldRecord) {
	c.mu.Lock()
	defer c.mu.Unlock()
	assert.LessOrEqual(c.t, r.Offset, c.begun[r.Partition]+1, "%v skips a record", r)
	c.begun[r.Partition] = max(c.begun[r.Partition], r.Offset)
}

func (c *churn) handle(_ context.Context, r *HeldRecord) error {
	c.begin(r)
	switch rand.IntN(80) {
	case 0:
		return errNo
	case 1:
		panic("oh")
	case 2:
		runtime.Goexit()
	case 3, 4, 5:
		time.Sleep(time.Duration(rand.IntN(2000)) * time.Microsecond)
	case 6:
		r.RetryBecause("")
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.done[r.String()]++
	return nil
}

var churnBackoff = time.Millisecond

// serve runs a service for a moment. Some of its handlers are late when it stops.
func (c *churn) serve() {
	s, err := c.Serve("t", "g", c.handle, ServeOptions{Workers: 1 + rand.IntN(3), Backoff: churnBackoff})
	if !assert.NoError(c.t, err) {
		return
	}
	time.Sleep(time.Duration(rand.IntN(20)) * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(rand.IntN(1000))*time.Microsecond)
	defer cancel()
	s.Stop(ctx)
}

// loop runs a loop until its handler fails, panics or ends its goroutine.
func (c *churn) loop() {
	defer func() { _ = recover() }()
	options := ConsumeOptions{Backoff: churnBackoff, Timeout: 10 * time.Millisecond}
	if err := c.Consume(context.Background(), "t", "g", c.handle, options); err != nil {
		assert.ErrorIs(c.t, err, errNo)
	}
}

// publish publishes records until ctx ends, and returns their number.
func (c *churn) publish(ctx context.Context) (n int) {
	for ctx.Err() == nil {
		if offset, err := c.Publish("t", rand.IntN(len(c.begun)), "x"); offset == Full || !assert.NoError(c.t, err) {
			time.Sleep(100 * time.Microsecond)
			continue
		}
		n++
	}
	return n
}

// Members join, leave, fail, panic and end their goroutines all the time. Nevertheless, each
// record is handled or becomes a dead letter, in order within its partition. The test takes
// 2 seconds, times EVENTBROKER_ROUNDS.
func TestChurn(t *testing.T) {
	const partitions = 8
	rounds, err := strconv.Atoi(cmp.Or(os.Getenv("EVENTBROKER_ROUNDS"), "1"))
	require.NoError(t, err)
	before := slog.Default()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	defer slog.SetDefault(before)
	c := &churn{Broker: newBroker(t, MaxCapacity), t: t, begun: make([]int64, partitions), done: map[string]int64{}}
	for p := range c.begun {
		c.begun[p] = -1
	}
	_, err = c.Create("t", partitions)
	require.NoError(t, err)

	ctx, cancel := context.WithTimeout(t.Context(), time.Duration(rounds)*2*time.Second)
	defer cancel()
	published := make([]int, 4)
	var all sync.WaitGroup
	for i := range published {
		all.Go(func() { published[i] = c.publish(ctx) })
	}
	for i := range 8 {
		all.Go(func() {
			for ctx.Err() == nil {
				var member sync.WaitGroup // a goroutine of its own, which may end
				member.Go([]func(){c.serve, c.loop}[i%2])
				member.Wait()
			}
		})
	}
	all.Wait()
	c.settleAll(published)
}

// settleAll handles the records that are left, and checks that none was lost.
func (c *churn) settleAll(published []int) {
	s, err := c.Serve("t", "g", c.handle, ServeOptions{Workers: 8, Backoff: churnBackoff})
	require.NoError(c.t, err)
	ctx, cancel := context.WithTimeout(c.t.Context(), 5*time.Minute)
	defer cancel()
	require.NoError(c.t, c.WaitIdle(ctx, "t", "g"))
	require.NoError(c.t, s.Close())
	deadLetters, err := c.Failures("t", "g")
	require.NoError(c.t, err)
	total := 0
	twice := 0
	for _, n := range published {
		total += n
	}
	for _, n := range c.done {
		twice += int(n) - 1
	}
	for _, failure := range deadLetters {
		r := failure.Record
		c.done[(&HeldRecord{Topic: r.Topic, Partition: r.Partition, Offset: r.Offset}).String()]++
	}
	assert.Len(c.t, c.done, total, "records handled or dead")
	assert.NoError(c.t, c.check())
	c.t.Logf("%d records, of which %d were handled again and %d are dead letters", total, twice, len(deadLetters))
}
