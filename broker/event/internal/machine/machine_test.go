package machine_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/conformance/kit/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// A directClient hands the calls of session 1 straight to a state machine.
type directClient struct {
	machine remote.Machine
	untold  error // about a change that a call has kept from the clients that wait
}

func connectDirectly(capacity int, options broker.Options) (*event.Broker, *directClient, error) {
	m, err := machine.New(capacity, options)
	if err != nil {
		return nil, nil, err
	}
	d := &directClient{machine: m}
	return private.NewRemote(d, *machine.CoreOf(m).Broker.Limits()), d, nil
}

func stateOf(m any) *stored.State { return machine.CoreOf(m).Snapshot() }

// ownerOf returns the name of the member that owns the partition, or "".
func ownerOf(g *stored.Group, partition int) string {
	if len(g.Members) == 0 || len(g.Windows) > 0 {
		return ""
	}
	return slices.Sorted(maps.Keys(g.Members))[partition%len(g.Members)]
}

// A holder says who has a partition of a group.
type holder struct {
	owner    string
	inFlight bool
	delivery int64
}

func holderOf(g stored.Group, partition int) holder {
	if g.Places == nil { // the group does not exist
		return holder{}
	}
	return holder{ownerOf(&g, partition), g.InFlight&base.Bit(partition) != 0, g.Places[partition].Delivery}
}

// endsOwnDeliveries has the operations with which a worker ends its deliveries itself.
var endsOwnDeliveries = []string{"ack", "ack_many", "retry", "next"}

func (d *directClient) Call(_ context.Context, data []byte, _ bool) ([]byte, error) {
	before := stateOf(d.machine)
	result := d.machine.Apply(1, time.Now(), codec.Latest, data)
	d.untold = cmp.Or(d.untold, checkTold(protocol.NameOf(data), before, stateOf(d.machine)))
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}

// checkTold returns an error if a call has moved a partition or revoked a delivery, and the claims do not show it.
func checkTold(op string, before, after *stored.State) error {
	for topic, t := range after.Topics {
		for name, g := range t.Groups {
			for i := range g.Places {
				was := holderOf(before.Topics[topic].Groups[name], i)
				now := holderOf(g, i)
				moved := was.owner != now.owner
				revoked := was.inFlight && was != now && !slices.Contains(endsOwnDeliveries, op)
				toldMove := g.Claims.Partitions[i].Moved == after.Stamp
				if moved != toldMove || ((moved || revoked) && g.Claims.Changed != after.Stamp) {
					return fmt.Errorf("%s has changed partition %d from %+v to %+v without group.revoke",
						op, i, was, now)
				}
			}
		}
	}
	return nil
}

func (*directClient) Watch(ctx context.Context, _ []byte) error {
	<-ctx.Done()
	return ctx.Err()
}

func (*directClient) Close(context.Context) error { return nil }

// Otherwise a handler on a cluster would go on with a record that was taken away. Random calls
// include every operation of the kit's table.
func TestMachine_EveryOperationTellsWhatItRevokes(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	fuzztest.Compare(t, "event", 60, func(args []any) (fuzztest.Broker, error) {
		var direct *directClient
		made, err := gocall.Prepare(func(capacity int, options broker.Options) (b *event.Broker, err error) {
			b, direct, err = connectDirectly(capacity, options)
			return b, err
		}, args)()
		if err != nil {
			return fuzztest.Broker{}, err
		}
		check := func() error { return direct.untold }
		return fuzztest.Broker{Operations: gocall.Methods("event", made.Interface()), Check: check}, nil
	})
}

// directWithRecord returns a broker on a state machine whose topic t has one partition with a record.
func directWithRecord(t *testing.T) (*event.Broker, remote.Machine) {
	b, direct, err := connectDirectly(1, broker.Options{})
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "x")
	require.NoError(t, err)
	return b, direct.machine
}

func TestMachine_AMemberReturnsWithItsRules(t *testing.T) {
	b, m := directWithRecord(t)
	_, err := b.JoinWith("t", "g", "m", event.Rules{MaxAttempts: 1})
	require.NoError(t, err)
	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	m.SetPresence(1, remote.Absent, time.Time{}, codec.Latest)
	state := stateOf(m)
	assert.Equal(t, state.Stamp, state.Topics["t"].Groups["g"].Claims.Changed, "the end of a lease is a change")

	b, direct, err := connectDirectly(1, broker.Options{})
	require.NoError(t, err)
	direct.machine.Restore(state)
	direct.machine.SetPresence(1, remote.Present, time.Time{}, codec.Latest)
	taken, err := b.NextAt("t", "g", "m", nil, 1, time.Now())
	require.NoError(t, err)
	taken, err = b.NextAt("t", "g", "m", []base.Settlement{taken.Records[0].Settle(base.Fail)}, 0, time.Now())
	require.NoError(t, err)
	assert.Equal(t, []int{base.DeadLettered}, taken.Settled)
}

// An old snapshot has no counters. So old entries must not count either, or the replicas would differ.
func TestMachine_AnOldGroupCountsFromTheFirstNewCall(t *testing.T) {
	const withoutCounters = codec.Counters - 1
	b, direct, err := connectDirectly(1, broker.Options{})
	require.NoError(t, err)
	m := direct.machine
	old := func(c protocol.Call) {
		c.Topic = "t"
		c.Group = "g"
		c.Member = "old"
		require.Nil(t, m.Apply(1, time.Now(), withoutCounters, withoutCounters.Append(nil, c)).Error)
	}
	old(protocol.Call{Op: "create", Count: 1})
	old(protocol.Call{Op: "publish", Payload: "x"})
	old(protocol.Call{Op: "join", Room: 1})
	old(protocol.Call{Op: "poll", Count: 1, Room: 1000})
	old(protocol.Call{Op: "ack"})
	acknowledged := func() int64 {
		status, err := b.Inspect("t")
		require.NoError(t, err)
		require.Zero(t, status.Groups[0].Lag)
		return status.Groups[0].Acknowledged
	}
	assert.Zero(t, acknowledged())
	_, err = b.Publish("t", 0, "y")
	require.NoError(t, err)
	old(protocol.Call{Op: "poll", Count: 1, Room: 1000})
	old(protocol.Call{Op: "ack", Offset: 1})
	assert.EqualValues(t, 1, acknowledged())
}
