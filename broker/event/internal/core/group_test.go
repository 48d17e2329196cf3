package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// The heap of the standbys moves its members when they join in this order.
func TestGroup_ThePartitionGoesToTheFirstStandbyThatIsLeft(t *testing.T) {
	for leaves, heir := range map[string]string{"b": "c", "c": "b", "d": "b", "e": "b"} {
		r := newReplica(t, 4, 1)
		members := map[string]base.Member{}
		for _, name := range []string{"a", "e", "d", "c", "b"} {
			members[name] = r.join(1, "g", name, base.Rules{})
		}
		r.leave(members[leaves])
		r.leave(members["a"])
		r.send(0, "x")
		r.take(members[heir], 1)
	}
}

// Otherwise a worker that stops late would take records from the member that has its name now.
func TestConsumer_OfANewMemberStandsOnlyForIt(t *testing.T) {
	_, topic := newTopic(t)
	c := joinNew(topic, "m", base.ByPartition)
	assert.True(t, block.Must(c.Leave()))
	later := joinNew(topic, "m", base.ByPartition)
	assert.False(t, block.Must(c.Leave()))
	assert.True(t, block.Must(later.Leave()))
}

// A drain waits for these records.
func TestProgress_CountsTheRecordsInFlightByKey(t *testing.T) {
	r := newReplica(t, 4, 2)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(1, "a", "b", "a")
	r.take(m, 2)
	assert.Equal(t, []int{0, 2}, block.Must(r.Broker.Progress("t", "g")).InFlight)
}

func TestGroupView_FirstFindsARecordBehindARedelivery(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	rejected := r.take(m, 1)[0]
	r.settle(m, rejected, base.Reject)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{rejected.Delivery})) })
	r.take(m, 1)
	r.send(0, "a", "b")
	r.take(m, 1)
	assert.Equal(t, "a", GroupView{r.topic, r.topic.groups["g"]}.First(0, 1).Payload)
}
