package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// SV-12.
func TestOutage_IsLoggedAfterAWhileThenEachMinuteAndAtItsEnd(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		answer := func() { r.m.set(func() { r.m.answered = time.Now() }) }
		answer()
		pass(time.Minute)
		assert.Empty(t, r.logged(), "silence without a failed request")
		for range 2 {
			answer()
			r.m.fails("contact", errOutage)
			pass(quietOutage - contactInterval)
			assert.Empty(t, r.logged())
			pass(outageReminder)
			assert.Equal(t, []string{"waiting for the cluster"}, r.logged())
			pass(contactInterval)
			assert.Equal(t, []string{"waiting for the cluster"}, r.logged())
			answer()
			r.m.fails("contact", nil)
			pass(time.Minute)
			back := r.notices()
			require.Len(t, back, 1)
			assert.Equal(t, (quietOutage + outageReminder).String(), attribute(back[0].Entry, "after"))
		}
		r.m.fails("closed", broker.ErrClosed)
		r.m.fails("contact", broker.ErrClosed)
		pass(time.Minute)
		assert.Empty(t, r.logged(), "a closed broker is no outage")
	})
}
