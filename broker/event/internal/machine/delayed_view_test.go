package machine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// EX-41
func TestDelayed_FillsAPageFromOneRun(t *testing.T) {
	f := newDelayFile()
	o := base.SendOptions{Partition: new(0), NotBefore: f.now.AddDate(0, 0, 1)}
	for range 200 {
		f.call(protocol.Call{Op: "send", Payload: "later", Send: &o})
	}
	f.checkpoint()
	assert.Len(t, resultOf[[]base.DelayedRecord](f.call(protocol.Call{Op: "delayed", Count: 3})), 3)
}
