package machine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// requireSameFinds compares the results of find after the call c, which drawCall has drawn at this step. It asks for
// more ids if the call may have dropped records.
func requireSameFinds(t *testing.T, want, got remote.FileMachine, e remote.Entry, c *protocol.Call, step int) {
	ids := []int{step % 20, step * 7919 % (step + 1 + step/3)}
	for i := 0; (c.Seek != nil || len(c.Deliveries) > 0) && i < 20; i++ {
		ids = append(ids, i, step-i*i)
	}
	for _, id := range ids {
		e.Call = e.Level.Append(nil, &protocol.Call{Op: "find", Topic: "t", ID: fmt.Sprint(id)})
		require.Equal(t, want.Try(e).Result, got.Try(e).Result, "id %d after step %d: %+v", id, step, c)
	}
}
