package pubsub

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A testLog keeps the lines of the default logger, without their time.
type testLog struct {
	broker *Broker
	lines  chan string
}

func captureLog(t *testing.T, b *Broker) testLog {
	l := testLog{b, make(chan string, 1000)}
	before := slog.Default()
	t.Cleanup(func() { slog.SetDefault(before) })
	slog.SetDefault(slog.New(slog.NewTextHandler(l, nil)))
	return l
}

// Write calls the broker, as a user's logger may. That would hang if the topic were still locked.
func (l testLog) Write(line []byte) (int, error) {
	_, err := l.broker.Offset("t", "a")
	_, text, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
	l.lines <- text
	return len(line), err
}

func (l testLog) take() (lines []string) {
	for range len(l.lines) {
		lines = append(lines, <-l.lines)
	}
	return lines
}

func TestLog_HasFailedAttempts_PS20(t *testing.T) {
	b := open(t, Options{MaxAttempts: 2})
	log := captureLog(t, b)
	record(t, b, "a", failFirst("bad", 2), Where(func(m Message) bool { return m.Payload != "skipped" }))
	publish(t, b, "good", "skipped", "bad")
	drain(t, b)
	drain(t, b)
	assert.Equal(t, []string{
		`level=WARN msg="handler failed" topic=t subscription=a offset=2 attempt=1 then=retry error=no`,
		`level=WARN msg="handler failed" topic=t subscription=a offset=2 attempt=2 then="dead letter" error=no`,
	}, log.take())
}

func TestLog_HasTheStackOfAPanicOnce_PS20(t *testing.T) {
	b := open(t, Options{MaxAttempts: 2})
	log := captureLog(t, b)
	record(t, b, "a", func(context.Context, Message) error { panic("boom") })
	publish(t, b, "x", "y")
	drain(t, b)
	drain(t, b)
	lines := log.take()
	require.Len(t, lines, 3)
	assert.Regexp(t, `offset=0 attempt=1 then=retry error="panic: boom" stack=".*log_test.go:\d+`, lines[0])
	assert.NotContains(t, lines[0], "call.go")
	assert.NotContains(t, lines[1], "stack=")
	assert.Regexp(t, `offset=1 .* stack=`, lines[2])
	deadLetters, err := b.DeadLetters("t", "a")
	require.NoError(t, err)
	assert.Equal(t, "panic: boom", deadLetters[0].Error)
}

// The filter stands for any delay between the moment at which a delivery is taken and its handler.
func TestNoHandlerBeginsAfterUnsubscribe_PS08(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		log := captureLog(t, b)
		taken := make(chan struct{})
		r := record(t, b, "a", nil, Where(func(Message) bool {
			taken <- struct{}{}
			<-taken
			return true
		}))
		publish(t, b, "x")
		<-taken
		_, err := b.Unsubscribe("t", "a")
		require.NoError(t, err)
		close(taken)
		synctest.Wait()
		assert.Empty(t, r.String())
		assert.Regexp(t, `"unhandled records were given up".* records=1\b`, strings.Join(log.take(), "\n"))
	})
}

func TestLog_HasALimitForEachSubscription_PS20(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{MaxAttempts: 20})
		log := captureLog(t, b)
		record(t, b, "a", fail)
		record(t, b, "b", fail)
		failOften := func() string {
			publish(t, b, slices.Repeat([]string{"x"}, 11)...)
			for range 11 * 20 {
				drain(t, b)
			}
			return strings.Join(log.take(), "\n")
		}
		for range 2 {
			text := failOften()
			assert.Equal(t, 2*10, strings.Count(text, "then=retry"))
			assert.Equal(t, 2*10, strings.Count(text, `then="dead letter"`))
			assert.Equal(t, 2*2, strings.Count(text, "left out"))
			assert.Contains(t, text, "attempt=10 then=retry detail=")
			time.Sleep(59 * time.Second)
			assert.Empty(t, failOften())
			time.Sleep(time.Second)
		}
	})
}

func TestLog_HasATimeoutWhileTheHandlerHangs_PS20(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, HandlerTimeout: time.Second, MaxAttempts: 1})
		log := captureLog(t, b)
		release := make(chan error)
		record(t, b, "a", func(context.Context, Message) error { return <-release })
		publish(t, b, "x")
		time.Sleep(2 * time.Second)
		lines := log.take()
		release <- errNo
		require.Len(t, lines, 1)
		assert.Contains(t, lines[0], `then="dead letter" error="the handler took longer than 1s"`)
		time.Sleep(time.Second)
		assert.Empty(t, log.take())
	})
}

// A stuckLog blocks each line until the test takes it.
type stuckLog chan string

func (l stuckLog) Write(line []byte) (int, error) {
	l <- string(line)
	return len(line), nil
}

func TestLog_CloseWaitsForTheLineOfATimeoutButNotForEver_PS20(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, HandlerTimeout: time.Second, MaxAttempts: 1})
		log := make(stuckLog)
		defer slog.SetDefault(slog.Default())
		slog.SetDefault(slog.New(slog.NewTextHandler(log, nil)))
		release := make(chan error)
		record(t, b, "a", func(context.Context, Message) error { return <-release })
		publish(t, b, "x")
		time.Sleep(time.Second / 2)
		began := time.Now()
		require.NoError(t, closeAtOnce(b))
		assert.Equal(t, 10*time.Second+time.Second/2, time.Since(began))
		assert.Contains(t, <-log, "the handler took longer than 1s")
		release <- nil
	})
}

func TestLog_CountsTheMessagesThatArePublishedDuringClose(t *testing.T) {
	for range 100 {
		b := open(t, Options{Dispatcher: Lanes})
		log := captureLog(t, b)
		begun := make(chan struct{})
		require.NoError(t, b.Subscribe("t", "a", func(ctx context.Context, _ Message) error {
			close(begun)
			<-ctx.Done()
			return nil
		}))
		publish(t, b, "running")
		<-begun
		var published atomic.Int64
		var publishers sync.WaitGroup
		for range 4 {
			publishers.Go(func() {
				for {
					if _, err := b.Publish("t", "x"); err != nil {
						return
					}
					if published.Add(1) == 2000 {
						assert.NoError(t, closeAtOnce(b))
					}
				}
			})
		}
		publishers.Wait()
		require.Contains(t, strings.Join(log.take(), "\n"), fmt.Sprintf(" records=%d ", published.Load()))
	}
}

func TestLog_DoesNotCountAHandlerThatFailsBecauseOfClose(t *testing.T) {
	b := open(t, Options{Dispatcher: Lanes})
	log := captureLog(t, b)
	var last string
	for i := range 5000 { // so that closing all topics takes a while
		last = fmt.Sprint("t", i)
		_, err := b.CreateTopic(last)
		require.NoError(t, err)
	}
	begun := make(chan struct{})
	begin := sync.OnceFunc(func() { close(begun) })
	require.NoError(t, b.Subscribe(last, "a", func(context.Context, Message) (err error) {
		begin()
		for err == nil {
			_, err = b.Offset(last, "a")
		}
		return err
	}))
	for range 3 {
		_, err := b.Publish(last, "x")
		require.NoError(t, err)
	}
	<-begun
	require.NoError(t, closeAtOnce(b))
	logged := strings.Join(log.take(), "\n")
	assert.Contains(t, logged, " records=2 ")
	assert.NotContains(t, logged, "then=retry")
}
