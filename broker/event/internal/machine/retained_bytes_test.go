package machine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// EX-50. The room for a replay depends on the retained bytes, which the invariants check.
func TestRetainedBytes_OfAHistoryThatBeginsWithinABlock(t *testing.T) {
	f := newFailingFile(t, &base.Rules{})
	f.sendBlock("a", "b")
	f.seek(1)
	f.retain(1000)
	seek := protocol.Call{Op: "seek", Topic: "t", Group: "g", Offset: 2}
	assert.Nil(t, f.machine.Try(f.entry(encodeFor(seek))).Result.Error) // f.seek would load the file and count anew
	assert.NoError(t, machine.CheckInvariants(f.machine))
}
