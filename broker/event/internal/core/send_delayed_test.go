package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// EX-40
func TestSendMany_BlamesADelayForNotWaiting(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.send(0, "a")
	r.call(1, func() {
		_, err := r.SendMany("t", []base.ProducerRecord{{}, {Delay: time.Second}}, true)
		assert.ErrorContains(t, err, "a batch with delayed records does not wait")
	})
}
