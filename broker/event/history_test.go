package event

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// A shop has the topic t with three partitions, and the member m of the group g.
type shop struct {
	*Broker
	t *testing.T
}

func newShop(t *testing.T, r Retention) shop {
	s := shop{newBroker(t, 10), t}
	must(s.Create("t", 3))
	must(s.Retain("t", r))
	must(s.Join("t", "g", "m"))
	return s
}

// handle sends and acknowledges a record of 200 bytes.
func (s shop) handle(o SendOptions) {
	at := must(s.Send(s.t.Context(), "t", strings.Repeat("x", 144), o))
	must(s.Poll("t", "g", "m", 1))
	require.True(s.t, must(s.Ack("t", "g", "m", at.Partition, at.Offset)))
}

func (s shop) kept() int {
	synctest.Wait()
	return int(must(s.History("t")).Records)
}

// EX-46
func TestHistory_KeepsRecordsForItsDuration(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	synctest.Test(t, func(t *testing.T) {
		const steps = 20_000 // so many that the time ends a segment, and not the size
		s := newShop(t, Retention{Duration: steps * time.Second, MaxBytes: 1 << 30})
		for i := range 2 * steps {
			s.handle(SendOptions{})
			require.GreaterOrEqual(t, s.kept(), min(i, steps)+1)
			require.LessOrEqual(t, s.kept(), steps+steps/16+1)
			time.Sleep(time.Second)
		}
		for range 2000 { // the history is large, and the topic slow
			s.handle(SendOptions{})
			time.Sleep(100 * time.Second)
		}
		assert.InDelta(t, steps/100+steps/3200, s.kept(), steps/3200+1)
		time.Sleep(steps * time.Second)
		assert.Zero(t, s.kept(), "without a call")
	})
}

// EX-46
func TestHistory_KeepsOldRecordsThatAGroupNeeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShop(t, Retention{Duration: time.Hour, MaxBytes: 1 << 20})
		s.handle(SendOptions{Partition: new(0)})
		time.Sleep(30 * time.Minute)
		s.handle(SendOptions{Partition: new(0)})
		must(s.CreateGroup("t", "report", Oldest))
		time.Sleep(40 * time.Minute)
		assert.Equal(t, 2, s.kept())
		must(s.SeekTo("t", "report", End))
		assert.Equal(t, 1, s.kept())
		time.Sleep(21 * time.Minute)
		assert.Zero(t, s.kept())

		s.handle(SendOptions{})
		must(s.DeleteGroup("t", "report"))
		must(s.Retain("t", Retention{Duration: time.Minute, MaxBytes: 1 << 20}))
		time.Sleep(61 * time.Second)
		assert.Zero(t, s.kept(), "a shorter duration holds for the earlier records")
	})
}

// EX-46, EX-49. An idle worker pulls the whole backlog into the window at once.
func TestHistory_ItsTimeBeginsWhenARecordIsSettled(t *testing.T) {
	for _, order := range []Order{ByPartition, ByKey} {
		synctest.Test(t, func(t *testing.T) {
			s := shop{newBroker(t, 200), t}
			must(s.Create("t", 1))
			must(s.Retain("t", Retention{Duration: time.Second, MaxBytes: 1 << 20}))
			must(s.SendMany(t.Context(), "t", slices.Repeat([]ProducerRecord{{Key: "ann"}}, 200), SendManyOptions{}))
			service := must(s.Serve("t", "g", func(context.Context, *HeldRecord) error {
				time.Sleep(10 * time.Millisecond)
				return nil
			}, ServeOptions{Order: order, Workers: 2}))
			time.Sleep(1505 * time.Millisecond)
			assert.Equal(t, 100, s.kept())
			assert.Len(t, must(s.Peek("t", "", 0, 0, 200)), 150)
			require.NoError(t, service.Drain(t.Context()))
			assert.Equal(t, 101, s.kept())
			time.Sleep(1002 * time.Millisecond)
			assert.Zero(t, s.kept())
		})
	}
}

// EX-46, EX-49
func TestHistory_WaitsForARecordInABackOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := shop{newBroker(t, 200), t}
		must(s.Create("t", 1))
		must(s.Retain("t", Retention{Duration: time.Minute, MaxBytes: 1 << 20}))
		for range 100 { // so large that the history has segments of several records
			must(s.Publish("t", 0, strings.Repeat("x", 1000)))
		}
		service := must(s.Serve("t", "g", func(_ context.Context, r *HeldRecord) error {
			if r.Offset == 90 && r.Attempt == 1 {
				r.RetryAfter(time.Hour, "")
			}
			return nil
		}, ServeOptions{Order: ByKey}))
		defer service.Stop(t.Context())
		oldest := func() int64 { return must(s.History("t")).Oldest[0] }
		time.Sleep(time.Hour + 59*time.Second)
		assert.InDelta(t, 87, oldest(), 3)
		time.Sleep(2 * time.Second)
		assert.EqualValues(t, 100, oldest())
	})
}

// EX-47
func TestSeekTo_GivesAllThatHasArrivedSince(t *testing.T) {
	inAnHour := SendOptions{Partition: new(0), Delay: time.Hour}
	lags := map[time.Duration]int64{-time.Second: 0, time.Hour: 1, 2 * time.Hour: 2, 5 * time.Hour: 4}
	for name, send := range map[string]func(shop){
		"delayed":   func(s shop) { must(s.Send(s.t.Context(), "t", "", inAnHour)) },
		"published": func(s shop) { time.AfterFunc(time.Hour, func() { must(s.Publish("t", 0, "")) }) },
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newShop(t, Retention{MaxBytes: 1 << 20})
			for range 4 { // a record arrives at 1:00, 2:00, 3:00 and 4:00, and is settled a minute later
				send(s)
				time.Sleep(61 * time.Minute)
				if r := must(s.Poll("t", "g", "m", 1))[0]; r.Offset < 3 {
					must(s.Ack("t", "g", "m", 0, r.Offset))
				}
			}
			must(s.CreateGroup("t", "keeps-all", Oldest))
			for ago, want := range lags {
				assert.Equal(t, want, must(s.SeekTo("t", "g", StartAt(time.Now().Add(-ago)))), "%s, %v ago", name, ago)
			}
		})
	}
}

// EX-46, EX-47
func TestHistory_InSegments(t *testing.T) {
	const limit, records = 1 << 20, 20_000
	s := newShop(t, Retention{MaxBytes: limit})
	timeOf := func(i int) time.Time { return time.UnixMilli(int64(1000 + i - i%7*20)) } // out of order
	for i := range records {
		s.handle(SendOptions{Time: timeOf(i)})
		bytes := must(s.History("t")).Bytes
		require.LessOrEqual(t, bytes, int64(limit))
		require.GreaterOrEqual(t, bytes, int64(min(200*i, limit-limit/16)))
	}
	oldest := must(s.History("t")).Oldest
	assert.InDelta(t, oldest[0], oldest[2], limit/16/200/3+1, "the partitions reach back alike")
	must(s.CreateGroup("t", "keeps-all", Oldest))
	for start := records - 6000; start < records+2000; start += 97 {
		must(s.SeekTo("t", "g", Start(start)))
		for i, p := range must(s.Describe("t")).Groups[0].Partitions {
			want := int(oldest[i])
			for 3*want+i < records && timeOf(3*want+i).UnixMilli() < int64(start) {
				want++
			}
			require.EqualValues(t, want, p.Committed, "start %d, partition %d", start, i)
		}
	}
}

// EX-45, EX-46, EX-48
func TestHistory_KeepsAPartlySettledSegment(t *testing.T) {
	const size, records, limit = 256, 8, 3 * 256
	b := must(New(10, Options{MaxPayload: 1 << 16}))
	must(b.Create("t", 1))
	must(b.Retain("t", Retention{MaxBytes: limit}))
	must(b.JoinWith("t", "g", "m", Rules{Order: ByKey}))
	must(b.Publish("t", 0, strings.Repeat("x", 1<<16))) // so large that the other records enter as one segment
	for range records {
		must(b.Publish("t", 0, strings.Repeat("x", size-32)))
	}
	taken := must(b.NextAt("t", "g", "m", nil, 1+records, time.Now())).Records
	require.Len(t, taken, 1+records)
	for settled, r := range taken {
		must(b.NextAt("t", "g", "m", []Settlement{r.Settle(Ack)}, 0, time.Now()))
		want := History{MaxBytes: limit, Oldest: []int64{1}}
		if settled == records {
			want.Oldest[0] += records
		} else if settled > 0 {
			want.Records, want.Bytes = int64(settled), records*size
		}
		assert.Equal(t, want, must(b.History("t")), "%d records of the segment are settled", settled)
	}
}

// EX-46
func TestHistory_KeepsItsSegmentsShort(t *testing.T) {
	payload := strings.Repeat("x", 32<<10-32)
	for _, c := range []struct{ limit, size, segment int }{{1000, 100, 100}, {30 << 20, 32 << 10, 30 << 20 / 16}} {
		b := must(New(1000, Options{MaxPayload: len(payload)}))
		must(b.Create("t", 1))
		must(b.Retain("t", Retention{MaxBytes: int64(c.limit)}))
		must(b.CreateGroup("t", "g"))
		for _, records := range []int{1000, 1000, 1, 1, 1, 1, 1, 1, 1, 1} {
			for range records {
				must(b.Publish("t", 0, payload[:c.size-32]))
			}
			must(b.SeekTo("t", "g", End))
			require.Greater(t, must(b.History("t")).Bytes, int64(c.limit-c.segment))
		}
	}
}

// EX-47
func TestSeekTo_LetsTheHistoryDropNoTarget(t *testing.T) {
	s := newShop(t, Retention{MaxBytes: 200})
	s.handle(SendOptions{Partition: new(1), Time: time.UnixMilli(20)})
	must(s.Send(t.Context(), "t", "passed", SendOptions{Partition: new(0), Time: time.UnixMilli(10)}))
	assert.EqualValues(t, 1, must(s.SeekTo("t", "g", 15)))
	assert.Equal(t, []int64{1, 0, 0}, must(s.History("t")).Oldest)
}

// EX-47
func TestCreateGroupAt_MakesRoomForAWaitingSend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBroker(t, 1)
		must(b.Create("t", 1))
		must(b.Publish("t", 0, "passed"))
		go func() { _, _ = b.Send(t.Context(), "t", "waits", SendOptions{Timeout: time.Hour}) }()
		synctest.Wait()
		must(b.CreateGroup("t", "g", End))
		assert.Equal(t, 1, must(b.Inspect("t")).Groups[0].Lag)
	})
}

// EX-36, EX-44
func TestHistory_AReplayKeepsTheIDOfTheFirstRetainedRecord(t *testing.T) {
	s := newShop(t, Retention{MaxBytes: 1000})
	must(s.SetIDWindow("t", 0))
	s.handle(SendOptions{Partition: new(0)})
	o := SendOptions{Partition: new(0), ID: "a"}
	must(s.Send(t.Context(), "t", "x", o))
	must(s.CreateGroup("t", "keys", Oldest, ByKey))
	must(s.DeleteGroup("t", "g"))
	must(s.JoinWith("t", "keys", "m", Rules{Order: ByKey}))
	require.Len(t, must(s.NextAt("t", "keys", "m", nil, 2, time.Now())).Records, 2)
	must(s.Send(t.Context(), "t", "x", o))
	assert.EqualValues(t, 2, must(s.Inspect("t")).Sent)
}

func TestRetain_RoundsItsDurationUp(t *testing.T) {
	r := Retention{Duration: time.Microsecond, MaxBytes: 1}
	s := newShop(t, r)
	assert.Equal(t, time.Millisecond, must(s.History("t")).Duration)
	assert.False(t, must(s.Retain("t", r)))
}

// EX-46
func TestRetain_NeedsASizeInMemory(t *testing.T) {
	s := newShop(t, Retention{})
	_, err := s.Retain("t", Retention{Duration: time.Hour})
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	assert.ErrorContains(t, err, "max_bytes")
}

func TestStartAt_RefusesTimesOutOfRange(t *testing.T) {
	s := newShop(t, Retention{})
	for _, at := range []time.Time{{}, time.UnixMilli(-1), time.UnixMilli(int64(End)), time.Unix(-1<<62, 0)} {
		_, err := s.SeekTo("t", "g", StartAt(at))
		assert.ErrorIs(t, err, broker.ErrInvalidArgument, at)
	}
	assert.Equal(t, End-1, StartAt(time.UnixMilli(int64(End)-1)))
}

// EX-42, EX-43
func TestResumeAndRetryNow_WakeAWaitingWorker(t *testing.T) {
	for _, order := range []Order{ByPartition, ByKey} {
		synctest.Test(t, func(t *testing.T) {
			b := newBroker(t, 10)
			must(b.Create("t", 1))
			must(b.CreateGroup("t", "g", order))
			must(b.Pause("t", "g"))
			assert.True(t, must(b.Inspect("t")).Groups[0].PausedSince.Equal(time.Now()))
			attempts := make(chan int, 2)
			s := must(b.Serve("t", "g", func(_ context.Context, r *HeldRecord) error {
				attempts <- r.Attempt
				r.RetryAfter(time.Hour, "")
				return nil
			}, ServeOptions{Order: order}))
			defer s.Stop(t.Context())
			must(b.Send(t.Context(), "t", "x", SendOptions{}))
			time.Sleep(time.Minute)
			assert.Empty(t, attempts)

			must(b.Resume("t", "g"))
			synctest.Wait()
			assert.Len(t, attempts, 1)
			assert.Equal(t, 1, must(b.RetryNow("t", "g")))
			synctest.Wait()
			assert.Len(t, attempts, 2)
		})
	}
}

func TestInspect_SaysWhetherAGroupReplays(t *testing.T) {
	for _, order := range []Order{ByPartition, ByKey} {
		s := newShop(t, Retention{MaxBytes: 1 << 20})
		s.handle(SendOptions{Partition: new(0)})
		must(s.CreateGroup("t", "late", order))
		replays := func() bool { return must(s.Inspect("t")).Groups[1].Replaying }
		assert.False(t, replays())
		must(s.Seek("t", "late", 0, 0))
		assert.True(t, replays())
		must(s.Seek("t", "late", 0, 1))
		assert.False(t, replays())
	}
}
