package event

import (
	"cmp"
	"context"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// look is [ask] for a call that needs no entry in the log of a cluster.
func look[Value any](n *connection, c call) (none Value, err error) {
	looker, found := n.client.(remote.Querier)
	if !found {
		return ask[Value](n, c)
	}
	if err := cmp.Or(n.broker.topics.checkOpen(), c.checkLengths(n.broker)); err != nil {
		return none, err
	}
	return remote.Query[Value](context.Background(), looker, &c)
}

// looks are the operations that [machine.Query] answers.
var looks = map[string]func(*Broker, *call) (any, error){
	"inspect":        func(b *Broker, c *call) (any, error) { return b.Inspect(c.Topic) },
	"inspect_all":    func(b *Broker, _ *call) (any, error) { return b.InspectAll() },
	"pending":        func(b *Broker, c *call) (any, error) { return b.Pending(c.Topic, c.Group, c.Count) },
	"peek":           func(b *Broker, c *call) (any, error) { return b.Peek(c.Topic, c.Group, c.Partition, c.Offset, c.Count) },
	"failures_after": func(b *Broker, c *call) (any, error) { return b.FailuresAfter(c.Topic, c.Group, c.Delivery, c.Count) },
}

func (m *machine) Query(level codec.Level, data []byte) remote.Result {
	var c call
	if level.Decode(data, &c) != nil || !level.Has(operations, c.Op) || looks[c.Op] == nil {
		return remote.NewResult(level, nil, remote.ErrMalformed)
	}
	value, err := looks[c.Op](m.broker, &c)
	return remote.NewResult(level, value, err)
}
