package pubsub

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

type panickingError struct{}

func (*panickingError) Error() string { panic("Error panics") }

// A selfPanic panics with itself in String. fmt does not recover from that.
type selfPanic struct{}

func (p selfPanic) String() string { panic(p) }

type goexitString struct{}

func (goexitString) String() string {
	runtime.Goexit()
	return ""
}

// However a handler fails, the message is offered again, other subscriptions are
// served, and the dead letter has the error text (PS-03, PS-06, PS-07).
func TestHandlerFails_PS03(t *testing.T) {
	for text, fail := range map[string]func() error{
		"no":        func() error { return errNo },
		"panic: no": func() error { panic(errNo) },
		"panic: 7":  func() error { panic(7) },
		"panic: runtime error: panic called with nil argument": func() error { panic(nil) },
		"panic: runtime error: index out of range":             func() error { return []error{}[len(t.Name())] },
		"panic: Error panics":                                  func() error { return &panickingError{} },
		"selfPanic, whose text panics":                         func() error { panic(selfPanic{}) },
		"\uFFFD":                                               func() error { return errors.New("\xff\xfe") },
	} {
		b := open(t, Options{MaxAttempts: 2})
		bad := record(t, b, "bad", func(context.Context, Message) error { return fail() })
		good := record(t, b, "good", nil)
		publish(t, b, "x")
		require.Equal(t, 1, drain(t, b), text)
		require.Equal(t, 0, drain(t, b), text)
		assert.Equal(t, "x1 x2", bad.String())
		assert.Equal(t, "x1", good.String())
		deadLetters, err := b.DeadLetters("t", "bad")
		require.NoError(t, err)
		require.Len(t, deadLetters, 1)
		assert.Contains(t, deadLetters[0].Error, text)
	}
}

func TestErrorTextIsCut_PS07(t *testing.T) {
	for _, text := range []string{strings.Repeat("x", 1025), "x" + strings.Repeat("é", 512)} {
		b := open(t, Options{MaxAttempts: 1})
		record(t, b, "a", func(context.Context, Message) error { return errors.New(text) })
		publish(t, b, "x")
		drain(t, b)
		deadLetters, err := b.DeadLetters("t", "a")
		require.NoError(t, err)
		assert.Equal(t, text[:len(deadLetters[0].Error)], deadLetters[0].Error)
		assert.InDelta(t, 1024, len(deadLetters[0].Error), 1)
	}
}

// If a handler calls Goexit, as t.FailNow does, the attempt fails and the
// goroutine that drains ends.
func TestGoexitComesOutOfDrain_PS03(t *testing.T) {
	for name, exit := range map[string]func(){
		"in the handler":          runtime.Goexit,
		"in the value of a panic": func() { panic(goexitString{}) },
	} {
		t.Run(name, func(t *testing.T) { checkGoexit(t, exit) })
	}
}

func checkGoexit(t *testing.T, exit func()) {
	t.Helper()
	b := open(t, Options{})
	exits := record(t, b, "exits", func(_ context.Context, m Message) error {
		if m.Attempt == 1 {
			exit()
		}
		return nil
	})
	other := record(t, b, "other", nil)
	publish(t, b, "x")
	returned := false
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_, _ = b.Drain()
		returned = true
	}()
	<-ended
	require.False(t, returned)
	status, err := b.Status("t", "exits")
	require.NoError(t, err)
	require.Equal(t, Status{Subscribed: true, Attempts: 1}, status)
	require.Equal(t, 2, drain(t, b), "the subscription is no longer busy")
	require.Equal(t, "x1 x2", exits.String())
	require.Equal(t, "x1", other.String())
}

// The same in the last attempt, after which Drain would have continued with y.
func TestGoexitInTheLastAttempt_PS03_PS07(t *testing.T) {
	b := open(t, Options{MaxAttempts: 1})
	exits := record(t, b, "exits", func(_ context.Context, m Message) error {
		if m.Payload == "x" {
			runtime.Goexit()
		}
		return nil
	})
	publish(t, b, "x", "y")
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_, _ = b.Drain()
	}()
	<-ended
	require.Equal(t, 1, drain(t, b))
	require.Equal(t, "x1 y1", exits.String())
}

// A worker whose handler calls Goexit is replaced (PS-03, PS-11).
func TestGoexitInAWorker_PS03_PS11(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		exits := record(t, b, "exits", func(_ context.Context, m Message) error {
			if m.Attempt < 3 {
				runtime.Goexit()
			}
			return nil
		})
		publish(t, b, "x", "y")
		time.Sleep(time.Minute)
		assert.Equal(t, "x1 x2 x3 y1 y2 y3", exits.String())
	})
}

// A worker whose handler calls Goexit after its timeout is not replaced again.
func TestGoexitAfterTheTimeout_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, Workers: 2, HandlerTimeout: time.Second, MaxAttempts: 1})
		before := len(b.allWorkers())
		for _, name := range []string{"a", "b", "c", "d"} {
			record(t, b, name, func(context.Context, Message) error {
				time.Sleep(time.Minute)
				runtime.Goexit()
				return nil
			})
		}
		publish(t, b, "x")
		time.Sleep(30 * time.Second)
		require.Greater(t, len(b.allWorkers()), before, "workers whose call timed out are replaced")
		time.Sleep(time.Hour)
		synctest.Wait()
		require.Len(t, b.allWorkers(), before)
	})
}

func TestHandlerCallsTheBroker_PS03(t *testing.T) {
	b := open(t, Options{MaxAttempts: 1})
	fails := record(t, b, "fails", failFirst("x", 1))
	record(t, b, "a", func(_ context.Context, m Message) error {
		if m.Payload != "x" {
			return nil
		}
		publish(t, b, "y")
		made, err := b.CreateTopic("u")
		assert.True(t, made && err == nil)
		assert.NoError(t, b.Subscribe("u", "late", (&recorder{}).handle))
		assert.Equal(t, 1, drain(t, b), "y to fails")
		count, err := b.Redeliver("t", "fails")
		assert.True(t, count == 1 && err == nil)
		offset, err := b.Offset("t", "a")
		assert.True(t, offset == 0 && err == nil)
		moved, err := b.Seek("t", "a", 1)
		assert.True(t, moved && err == nil)
		return nil
	})
	publish(t, b, "x")
	require.Equal(t, 2, drain(t, b), "x and y to a")
	require.Equal(t, "x1 y1", fails.String())
}

func TestHandlerUnsubscribesItself_PS08(t *testing.T) {
	for name, o := range dispatchers {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := open(t, o)
				var during error
				leaves := record(t, b, "leaves", func(ctx context.Context, _ Message) error {
					ended, err := b.Unsubscribe("t", "leaves")
					assert.True(t, ended && err == nil)
					during = ctx.Err()
					return nil
				})
				stays := record(t, b, "stays", nil)
				publish(t, b, "x", "y")
				confirmed := drain(t, b)
				synctest.Wait()
				assert.Equal(t, "x1", leaves.String())
				assert.Equal(t, "x1 y1", stays.String())
				assert.ErrorIs(t, during, context.Canceled)
				if name == "synchronous" {
					assert.Equal(t, 3, confirmed, "the message that it confirmed after leaving counts")
				}
			})
		})
	}
}

func TestHandlerClosesTheBroker_PS22(t *testing.T) {
	b := open(t, Options{})
	closes := record(t, b, "closes", func(ctx context.Context, _ Message) error {
		assert.NoError(t, b.Close(), "Close does not wait for its own handler")
		return ctx.Err()
	})
	other := record(t, b, "other", nil)
	publish(t, b, "x", "y")
	confirmed, err := b.Drain()
	assert.NoError(t, err)
	assert.Zero(t, confirmed)
	assert.Equal(t, "x1", closes.String())
	assert.Empty(t, other.String())
	_, err = b.Drain()
	assert.ErrorIs(t, err, broker.ErrClosed)
}

func TestHandlerOfAWorkerClosesTheBroker_PS22(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		published := make(chan struct{})
		record(t, b, "a", func(context.Context, Message) error {
			<-published // otherwise it may close the broker before y is published
			return b.Close()
		})
		publish(t, b, "x", "y")
		close(published)
		synctest.Wait()
		require.Empty(t, b.allWorkers())
		_, err := b.Publish("t", "z")
		require.ErrorIs(t, err, broker.ErrClosed)
	})
}

func TestFilter_PS12(t *testing.T) {
	b := open(t, Options{MaxAttempts: 2})
	some := record(t, b, "some", nil, Where(func(m Message) bool {
		if m.Payload == "bad" {
			panic("no")
		}
		return m.Payload != "other"
	}))
	all := record(t, b, "all", nil, Where(nil))
	publish(t, b, "x", "other", "bad", "y")
	require.Equal(t, 5, drain(t, b), "x to some, four to all")
	status, err := b.Status("t", "some")
	require.NoError(t, err)
	require.Equal(t, Status{Subscribed: true, Offset: 2, Attempts: 1}, status)
	require.Equal(t, 1, drain(t, b))
	assert.Equal(t, "x1 y1", some.String())
	assert.Equal(t, "x1 other1 bad1 y1", all.String())
	deadLetters, err := b.DeadLetters("t", "some")
	require.NoError(t, err)
	assert.Equal(t, []DeadLetter{{"t", 2, "bad", 2, "panic: no"}}, deadLetters)
}

func TestContextIsDone_PS08_PS11(t *testing.T) {
	waits := func(ctx context.Context, _ Message) error {
		<-ctx.Done()
		return ctx.Err()
	}
	for name, end := range map[string]func(*Broker){
		"unsubscribe": func(b *Broker) { _, _ = b.Unsubscribe("t", "a") },
		"close":       func(b *Broker) { _ = closeAtOnce(b) },
		"timeout":     func(*Broker) { time.Sleep(time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := open(t, Options{Dispatcher: Pool, HandlerTimeout: time.Second})
				var got error
				record(t, b, "a", func(ctx context.Context, m Message) error {
					got = waits(ctx, m)
					return got
				})
				publish(t, b, "x")
				synctest.Wait()
				end(b)
				synctest.Wait()
				assert.Equal(t, name == "timeout", errors.Is(got, context.DeadlineExceeded), "%v", got)
				assert.Equal(t, name != "timeout", errors.Is(got, context.Canceled), "%v", got)
			})
		})
	}
}
