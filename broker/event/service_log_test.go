package event

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sumOf adds the values of a key in the log.
func sumOf(key, log string) (sum int) {
	for _, match := range regexp.MustCompile(" "+key+`=(\d+)`).FindAllStringSubmatch(log, -1) {
		n, _ := strconv.Atoi(match[1])
		sum += n
	}
	return sum
}

func newKeys(t *testing.T, count int) *Broker {
	b, err := New(10_000, Options{KafkaLimits: true})
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	for i := range count {
		_, err = b.Send(t.Context(), "t", "outage", SendOptions{Key: strconv.Itoa(i)})
		require.NoError(t, err)
	}
	return b
}

func TestLog_HasAStackOnceForARecordAndItsError(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		handler := func(_ context.Context, r *HeldRecord) error { panic(fmt.Sprint("error ", r.Attempt%2)) }
		s := serve(t, newTopic(t, 2), handler, ServeOptions{MaxAttempts: 6})
		require.NoError(t, s.Drain(t.Context()))
	})
	assert.Equal(t, 12, strings.Count(text.String(), "handler failed"))
	assert.Equal(t, 4, strings.Count(text.String(), " stack="))
}

func TestLog_SumsUpAnOutage(t *testing.T) {
	const keys = 1500
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		b := newKeys(t, keys)
		_, err := b.Send(t.Context(), "t", "another cause", SendOptions{})
		require.NoError(t, err)
		handler := func(_ context.Context, r *HeldRecord) error { panic(r.Payload + r.Key()) }
		s := serve(t, b, handler, ServeOptions{Order: ByKey, MaxAttempts: 3, Backoff: time.Minute, NoJitter: true})
		time.Sleep(10 * time.Second)
		synctest.Wait()
		assert.Equal(t, 102, strings.Count(text.String(), "then=retry"))
		assert.Equal(t, 12, strings.Count(text.String(), " stack="))
		assert.Regexp(t, `another cause.* stack=`, text.String())
		assert.Contains(t, text.String(), `lines=1399 dead_letters=0 last_error="panic: outage`)
		require.NoError(t, s.Drain(t.Context()))
	})
	log := text.String()
	assert.Equal(t, 202, strings.Count(log, "then=retry"))
	assert.Equal(t, 3*(keys+1), strings.Count(log, "handler failed")+sumOf("lines", log))
	assert.Equal(t, 1000, strings.Count(log, `then="dead letter"`))
	assert.Equal(t, keys+1-1000, sumOf("dead_letters", log))
}

func TestLog_ALoopSumsUpBeforeItEnds(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		require.NoError(t, newKeys(t, 1007).Consume(t.Context(), "t", "g", func(context.Context, *HeldRecord) error {
			return ErrReject
		}, ConsumeOptions{Timeout: time.Second}))
	})
	assert.Equal(t, 1000, strings.Count(text.String(), "new dead letter"))
	assert.Contains(t, text.String(), "lines=7 dead_letters=7\n")
}

func TestLog_RunNamesItsFirstHandlers(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		b := newKeys(t, 50)
		_, err := b.CreateGroup("t", "gg")
		require.NoError(t, err)
		s := serve(t, b, func(context.Context, *HeldRecord) error {
			time.Sleep(3 * time.Second)
			return nil
		}, ServeOptions{Order: ByKey, Workers: 40})
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.NoError(t, Run(ctx, s))
	})
	assert.Contains(t, text.String(),
		"INFO msg=serving topic=t group=g home=memory: workers=40 lag=50 other_groups=gg\n")
	assert.Equal(t, 32, strings.Count(text.String(), "attempt=1 running=1s key="))
	assert.Equal(t, 8, sumOf("lines", text.String()))
}

func TestLog_HasRetriesWithinTheLimits(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		handler := func(_ context.Context, r *HeldRecord) error {
			if r.Attempt == 1 {
				r.RetryAfter(time.Second, "no stock")
			}
			return nil
		}
		s := serve(t, newKeys(t, 150), handler, ServeOptions{Order: ByKey})
		require.NoError(t, s.Drain(t.Context()))
	})
	assert.Contains(t, text.String(), `offset=0 attempt=1 then=retry backoff=1s key=0 error="no stock"`)
	assert.Equal(t, 101, strings.Count(text.String(), "handler failed"))
	assert.Equal(t, 49, sumOf("lines", text.String()))
}

func TestLog_HasOneLineForTheRetryOfABatch(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		o := ConsumeOptions{Order: ByKey}
		err := newKeys(t, 3).ConsumeBatches(t.Context(), "t", "g", func(_ context.Context, batch Batch) error {
			if batch[0].Attempt == 2 {
				return errNo
			}
			batch[0].Ack()
			batch.RetryBecause("no stock")
			batch.RetryBecause("repeated")
			return nil
		}, o, BatchOptions{})
		assert.ErrorIs(t, err, errNo)
	})
	assert.Equal(t, 1, strings.Count(text.String(), "\n"), text.String())
	assert.Regexp(t, `handler failed.* offset=1 .* error="no stock"`, text.String())
}

func TestLog_WarnsOnceOfASettlementAfterTheHandler(t *testing.T) {
	for name, settle := range map[string]func(*HeldRecord) bool{
		"retry":   func(r *HeldRecord) bool { return r.RetryBecause("") },
		"reject":  func(r *HeldRecord) bool { return r.RejectBecause("") },
		"release": func(r *HeldRecord) bool { return r.Release(0) },
	} {
		text := logged(t)
		passedOn := make(chan *HeldRecord, 2)
		s := serve(t, newKeys(t, 2), func(_ context.Context, r *HeldRecord) error {
			if r.Offset == 1 {
				r.RejectBecause("")
				settle(r) // nothing is lost
			}
			passedOn <- r
			return nil
		}, ServeOptions{})
		require.NoError(t, s.Drain(t.Context()))
		first := <-passedOn
		first.Ack()
		first.Revoked()
		assert.NotContains(t, text.String(), "too late", name)
		assert.False(t, settle(first))
		assert.False(t, settle(<-passedOn))
		assert.Equal(t, 1, strings.Count(text.String(), "a record is settled too late"), name)
	}
}

func TestLog_WarnsOfARetryAfterAnAck(t *testing.T) {
	text := logged(t)
	s := serve(t, newKeys(t, 1), func(_ context.Context, r *HeldRecord) error {
		r.Ack()
		r.RetryBecause("no stock")
		return nil
	}, ServeOptions{})
	require.NoError(t, s.Drain(t.Context()))
	assert.Regexp(t, `a record is settled too late.* reason="no stock"`, text.String())
}

func TestLog_WarnsOfTheRetryOfAnEarlierBatch(t *testing.T) {
	text := logged(t)
	var earlier Batch
	o := ConsumeOptions{Order: ByKey}
	assert.ErrorIs(t, newKeys(t, 4).ConsumeBatches(t.Context(), "t", "g", func(_ context.Context, batch Batch) error {
		if earlier != nil {
			earlier.RetryBecause("no stock")
			return errNo
		}
		earlier = slices.Clone(batch)
		return nil
	}, o, BatchOptions{Size: 2}), errNo)
	assert.Regexp(t, `a record is settled too late.* reason="no stock"`, text.String())
}

func TestLog_CountsTheRecordsThatAreSentDuringClose(t *testing.T) {
	for name, send := range map[string]func(*Broker) bool{
		"Send": func(b *Broker) bool {
			_, err := b.Send(t.Context(), "t", "x", SendOptions{})
			return err == nil
		},
		"Publish": func(b *Broker) bool {
			offset, err := b.Publish("t", 0, "x")
			return err == nil && offset >= 0
		},
		"PublishMany": func(b *Broker) bool {
			offsets, err := b.PublishMany("t", []Message{{Payload: "x"}})
			return err == nil && offsets[0] >= 0
		},
	} {
		t.Run(name, func(t *testing.T) {
			for range 100 {
				text := logged(t)
				b := newKeys(t, 0)
				s := serve(t, b, func(context.Context, *HeldRecord) error { return nil }, ServeOptions{})
				require.NoError(t, s.Drain(t.Context()))
				var sent atomic.Int64
				var senders sync.WaitGroup
				for range 4 {
					senders.Go(func() {
						for send(b) {
							if sent.Add(1) == 2000 {
								assert.NoError(t, b.Close())
							}
						}
					})
				}
				senders.Wait()
				require.EqualValues(t, sent.Load(), sumOf("records", text.String()))
			}
		})
	}
}
