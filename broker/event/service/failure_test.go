package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// SV-05. Otherwise the program could exit without the entry.
func TestWaitIdle_ReturnsAFailureOnlyWhenItIsLogged(t *testing.T) {
	withRig(t, Options{Workers: 2}, func(t *testing.T, r rig) {
		r.begin()
		r.begin()
		r.FailHandler(1, errFirst, "")
		r.FailHandler(2, errSecond, "")
		assert.ErrorContains(t, (<-r.startWaitIdle(expired(), Caller{})).err, "still being reported")
		result := r.startWaitIdle(t.Context(), Caller{})
		assert.True(t, waitsStill(result))
		go r.Next(1, 1, Forever, Forever)
		assert.Equal(t, errFirst, (<-result).failure.Err, "although the second is not logged")
	})
}

func TestFailHandler_CountsAnAttemptOnce(t *testing.T) {
	for name, test := range map[string]struct {
		options   Options
		meanwhile func(rig) // while the first report waits for the broker
		want      Verdict
	}{
		"its time ends":         {Options{HandlerTimeout: tick}, func(rig) { time.Sleep(time.Second) }, CountedFirst},
		"it is revoked":         {Options{}, func(r rig) { r.m.set(func() { r.m.revoked = 1 }) }, Ignored},
		"its worker ends":       {Options{OnError: true}, func(r rig) { r.FailWorker(1, errSecond) }, Ignored},
		"it is reported again":  {Options{OnError: true}, func(r rig) { r.FailHandler(1, errSecond, "") }, Ignored},
		"on_error is to follow": {Options{OnError: true}, func(rig) {}, CountedFirst},
	} {
		withRig(t, test.options, func(t *testing.T, r rig) {
			r.begin()
			r.m.during(map[bool]string{true: "keep", false: "fail"}[test.options.OnError], func() { test.meanwhile(r) })
			verdict, _ := r.FailHandler(1, errFirst, "")
			assert.Equal(t, test.want, verdict, name)
			calls := r.m.made("keep", "fail")
			verdict, _ = r.FailHandler(1, errFirst, "")
			assert.Equal(t, Ignored, verdict, name)
			assert.Equal(t, calls, r.m.made("keep", "fail"), name)
			r.Next(1, 1, Forever, 0)
			assert.Empty(t, r.logged(), name)
			assert.Zero(t, r.state.failures.reporting, "%s: WaitIdle would wait for ever", name)
		})
	}
}

func TestOnError_SettlesTheFailureWithTheHandlersReason(t *testing.T) {
	for _, finish := range []func(rig) *notice.Entry{
		func(r rig) *notice.Entry { return r.Finish(1, Ack, "") },
		func(r rig) *notice.Entry { return r.Next(1, 1, Forever, 0).Entry },
	} {
		withRig(t, Options{OnError: true}, func(t *testing.T, r rig) {
			r.begin()
			r.FailHandler(1, errFirst, "why")
			r.m.fails("fail", answer(deadLettered))
			assert.Equal(t, "why", attribute(finish(r), "reason"))
			assert.Empty(t, r.StopAndWait(expired(), true, Caller{}).Late, "only the entry is left to do")
		})
	}
}

// SV-32.
func TestFailOnError_IsThrottled(t *testing.T) {
	withRig(t, Options{OnError: true}, func(t *testing.T, r rig) {
		assert.False(t, r.FailOnError(1, errFirst).OmitsStack)
		for range maxLines[knownErrorLine] {
			assert.True(t, r.FailOnError(1, errFirst).OmitsStack)
		}
		assert.Nil(t, r.FailOnError(1, errFirst))
	})
}

// SV-10.
func TestFailWorker_EndsTheServiceWithOneEntry(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		r.m.rebalances <- []int{0}
		r.nextCallback()
		r.m.rebalances <- []int{1}
		r.CallbackReady(t.Context())
		r.FailCallback(errSecond)
		assert.Equal(t, "service ended", r.FailWorker(CallbackThread, errFirst).Message)
		assert.Nil(t, r.FailWorker(0, errSecond))
		assert.Zero(t, r.state.failures.reporting)
		assert.Equal(t, &Crash{errFirst}, r.WaitEnd(t.Context(), Caller{}), "no thread will take the last callback")
		assert.True(t, r.nextCallback().End)
	})
}

// SV-10.
func TestLostMember_IsLoggedOnceByAWorkerOrElseByTheSupervisor(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.state.stopAsGone(errFirst)
		assert.Empty(t, r.logged(), "a worker is still to come")
		assert.Equal(t, "service ended", r.Next(1, 1, Forever, Forever).Entry.Message)
		assert.Equal(t, Step{End: true}, r.Next(1, 0, Forever, Forever))
		assert.Empty(t, r.logged())
	})
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.state.stopAsGone(errFirst)
		assert.Equal(t, []string{"service ended"}, r.logged())
	})
}

func TestOnError_GivesItsEntryOnce(t *testing.T) {
	withRig(t, Options{OnError: true}, func(t *testing.T, r rig) {
		r.begin()
		r.FailHandler(1, errFirst, "")
		r.m.fails("fail", answer(noRoom))
		assert.NotNil(t, r.Next(1, 1, Forever, 0).Entry)
		assert.Nil(t, r.Next(1, 1, Forever, 0).Entry)
		assert.Len(t, r.m.made("fail"), 1)
	})
}
