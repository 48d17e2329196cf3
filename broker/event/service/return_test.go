package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// SV-39. The cases cover break, release and a stop's limit.
func TestReturn_EndsTheDeliveryOfAHandlerThatIsGivenUp(t *testing.T) {
	for name, giveUp := range map[string]func(rig){
		"close":         func(r rig) { r.Close() },
		"failed worker": func(r rig) { r.FailWorker(1, errFirst) },
	} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			r.begin()
			giveUp(r)
			assert.Equal(t, []string{"release 1"}, r.m.takeSettled(), name)
		})
	}
}

func TestReturn_OfAFailedWorkerIsLoggedIfItCounts(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.m.fails("release", answer(failedReturn))
		r.FailWorker(1, errFirst)
		entry := r.notices()[0].Entry
		assert.Equal(t, "handler failed", entry.Message)
		assert.Equal(t, "1m0s", attribute(entry, "backoff"))
		assert.Equal(t, remote.ReasonReturn+remote.NoFreeReturn, attribute(entry, "error"))
	})
}

func TestReturn_SparesTheRecordsOfAnIncompleteBatch(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.add(1)
		assert.Nil(t, r.NextBatch(1, 0, 2, time.Hour, Forever, time.Second).Delivery)
		r.Close()
		assert.Empty(t, r.m.takeSettled())
		assert.Len(t, r.m.made("leave"), 1)
	})
}
