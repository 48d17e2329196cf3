package event

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/conformance/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/gocall"
)

// A directClient hands the calls of session 1 straight to a machine.
type directClient struct {
	machine *machine
	untold  error // the first change that a call has kept from the clients that wait
}

func connectDirectly(capacity int, options Options) (*Broker, *directClient, error) {
	m, err := NewMachine(capacity, options)
	if err != nil {
		return nil, nil, err
	}
	d := &directClient{machine: m.(*machine)}
	return NewRemote(d, d.machine.broker.limits), d, nil
}

// endsOwnDeliveries has the operations with which a worker ends its deliveries itself.
var endsOwnDeliveries = []string{"ack", "ack_many", "retry", "next"}

func (d *directClient) Call(_ context.Context, data []byte, _ bool) ([]byte, error) {
	var c call
	if err := codec.Latest.Decode(data, &c); err != nil {
		return nil, err
	}
	before := d.holders()
	result := d.machine.Apply(1, time.Now(), codec.Latest, data)
	for at, now := range d.holders() {
		was, claims := before[at], at.group.claims
		moved := was.owner != now.owner
		revoked := was.inFlight && was != now && !slices.Contains(endsOwnDeliveries, c.Op)
		if moved != (claims.Partitions[at.partition].Moved == d.machine.stamp) || (moved || revoked) && claims.Changed != d.machine.stamp {
			d.untold = fmt.Errorf("%s has changed partition %d from %+v to %+v without group.revoke", c.Op, at.partition, was, now)
		}
	}
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}

func (*directClient) Watch(ctx context.Context, _ []byte) error {
	<-ctx.Done()
	return ctx.Err()
}

func (*directClient) Close(context.Context) {}

type groupPartition struct {
	group     *group
	partition int
}

type holder struct {
	owner    *member
	inFlight bool
	delivery int64
}

func (d *directClient) holders() map[groupPartition]holder {
	all := map[groupPartition]holder{}
	for _, t := range d.machine.broker.topics.all() {
		for _, g := range t.groups {
			for i, p := range g.work.places {
				all[groupPartition{g, i}] = holder{g.owner(i), g.inFlight&bit(i) != 0, p.delivery}
			}
		}
	}
	return all
}

// Otherwise a handler on a cluster would go on with a record that was taken away. Random calls
// include every operation of the kit's table.
func TestMachine_EveryOperationTellsWhatItRevokes(t *testing.T) {
	fuzztest.Compare(t, "event", 60, func(args []any) (fuzztest.Broker, error) {
		var client *directClient
		made, err := gocall.Prepare(func(capacity int, options Options) (b *Broker, err error) {
			b, client, err = connectDirectly(capacity, options)
			return b, err
		}, args)()
		if err != nil {
			return fuzztest.Broker{}, err
		}
		return fuzztest.Broker{Operations: gocall.Methods("event", made.Interface()), Check: func() error { return client.untold }}, nil
	})
}

// directWithRecord returns a broker on a machine whose topic t has one partition with a record.
func directWithRecord(t *testing.T) (*Broker, *machine) {
	b, client, err := connectDirectly(1, Options{})
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "x")
	require.NoError(t, err)
	return b, client.machine
}

func TestMachine_AMemberReturnsWithItsRules(t *testing.T) {
	b, m := directWithRecord(t)
	_, err := b.JoinWith("t", "g", "m", Rules{MaxAttempts: 1})
	require.NoError(t, err)
	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	m.SetPresence(1, remote.Absent, time.Time{})
	assert.Equal(t, m.stamp, m.group(&call{Topic: "t", Group: "g"}).claims.Changed, "the end of a lease is a change")

	b, client, err := connectDirectly(1, Options{})
	require.NoError(t, err)
	client.machine.Restore(m.Snapshot())
	client.machine.SetPresence(1, remote.Present, time.Time{})
	taken, err := b.NextAt("t", "g", "m", nil, 1, time.Now())
	require.NoError(t, err)
	taken, err = b.NextAt("t", "g", "m", []Settlement{taken.Records[0].Settle(Fail)}, 0, time.Now())
	require.NoError(t, err)
	assert.Equal(t, []int{DeadLettered}, taken.Settled)
}

// An old snapshot has no counters. So old entries must not count either, or the replicas would differ.
func TestMachine_AnOldGroupCountsFromTheFirstNewMember(t *testing.T) {
	b, m := directWithRecord(t)
	old := func(c call) {
		c.Topic, c.Group, c.Member = "t", "g", "old"
		require.Nil(t, m.Apply(1, time.Now(), tallyLevel-1, (tallyLevel-1).Append(nil, c)).Error)
	}
	old(call{Op: "join", Room: 1})
	old(call{Op: "poll", Count: 1, Room: 1000})
	old(call{Op: "ack"})
	acknowledged := func() int64 {
		status, err := b.Inspect("t")
		require.NoError(t, err)
		require.Zero(t, status.Groups[0].Lag)
		return status.Groups[0].Acknowledged
	}
	assert.Zero(t, acknowledged())
	_, err := b.Join("t", "g", "z")
	require.NoError(t, err)
	_, err = b.Publish("t", 0, "y")
	require.NoError(t, err)
	old(call{Op: "poll", Count: 1, Room: 1000})
	old(call{Op: "ack", Offset: 1})
	assert.EqualValues(t, 1, acknowledged())
}

// A service logs this error as the reason why it has ended.
func TestFail_OfARemovedMemberBlamesTheMember(t *testing.T) {
	onMachine, _ := directWithRecord(t)
	for home, b := range map[string]*Broker{"memory": brokerWithRecords(t), "cluster": onMachine} {
		c, _, err := b.addMember(t.Context(), "t", "g", "new", &Rules{})
		require.NoError(t, err)
		_, err = b.Leave("t", "g", "new")
		require.NoError(t, err)
		_, err = c.NextAt([]Settlement{{Delivery: 1, Outcome: Fail}}, 0, time.Now())
		var wrong *broker.ArgumentError
		require.ErrorAs(t, err, &wrong, home)
		assert.Equal(t, "member", wrong.Argument, home)
	}
}
