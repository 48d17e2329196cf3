package cluster

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func withMaxBytes(limit int64) Options { return Options{Options: broker.Options{MaxBytes: limit}} }

// of1000Bytes is a payload that counts 1,000 bytes after Publish.
var of1000Bytes = strings.Repeat("x", 1000-broker.RecordBytes)

// CL-13
func TestMaxBytes_AHigherLimitWakesSendersAndLasts(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(withMaxBytes(1000))
		send := func(timeout time.Duration) error {
			return errorOf(b.Send(t.Context(), "t", "a", event.SendOptions{Partition: new(0), Timeout: timeout}))
		}
		must(b.Publish("t", 0, of1000Bytes))
		require.ErrorContains(t, send(0), "`eventbroker replica --max-bytes`")
		assert.Contains(t, must(b.Problems())[0].Advice, "`eventbroker replica --max-bytes`")
		sent := later(func() error { return send(time.Minute) })

		operator, _ := w.connect(withMaxBytes(1000))
		change := must(remote.InternalsOf(operator).SetMaxBytes(1200))
		assert.Equal(t, remote.LimitChange{Before: 1000, Used: 1057, Capacity: 2}, change)
		require.NoError(t, <-sent)
		assert.Regexp(t, "capacity is 2.*copy --capacity", send(0))
		warning := must(b.Problems())[1]
		assert.Regexp(t, "max_bytes is 1.2 kB.*replica --max-bytes", warning.Text+warning.Advice)

		causeSnapshots(b)
		w.restart(1)
		<-w.replicas[1].Load().Ready()
		synctest.Wait()
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
		assert.EqualValues(t, 1200, must(w.replicas[1].Load().InspectAll())["t"].BrokerMaxBytes)
		assert.EqualValues(t, 1200, w.export().Settings["event"].Limits.MaxBytes)
	})
}

// CL-13
func TestMaxBytes_ClientsMayNameEachLimitThatTheBrokerHasHad(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		open := func(level codec.Level, capacity int, limit int64) error {
			limits := must(broker.NewLimits(broker.Options{MaxBytes: limit}))
			wanted := remote.Settings{Limit: capacity, Limits: limits}
			h := protocol.Hello{System: "event", Settings: wanted, Lease: defaultLease}
			return (&requestSender{transport: &fakeTransport{world: w}, level: level, hello: h}).open(t.Context())
		}
		b, _ := w.connect(withMaxBytes(1000))
		must(remote.InternalsOf(b).SetMaxBytes(3000))
		must(remote.InternalsOf(b).SetMaxBytes(2000))
		causeSnapshots(b)
		w.restart(0)
		<-w.replicas[0].Load().Ready()
		for _, limit := range []int64{1000, 2000, 3000} {
			require.NoError(t, open(codec.OldestClient, 2, limit))
			require.ErrorContains(t, open(codec.OldestClient, 3, limit), "capacity_per_partition")
			existing := must(ConnectExisting(t.Context(), &fakeTransport{world: w}, withMaxBytes(limit)))
			assert.EqualValues(t, 2000, existing.Options().MaxBytes)
			_ = existing.Close()
		}
		require.ErrorContains(t, open(codec.Latest, 2, 4000), "was created with 1000, and has 2000 now")

		_ = b.Close()
		require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
		require.NoError(t, open(codec.Latest, 2, 4000))
		require.ErrorIs(t, open(codec.Latest, 2, 1000), broker.ErrInvalidArgument)
	})
}

// CL-13
func TestMaxBytes_ALowerLimitMustHoldWhatIsStored(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(withMaxBytes(500))
		must(b.Retain("t", event.Retention{Duration: time.Hour}))
		must(b.CreateGroup("t", "g"))
		must(b.Publish("t", 0, of1000Bytes))
		for _, limit := range []int64{500, 600, 9000} { // the broker is above the first two
			must(remote.InternalsOf(b).SetMaxBytes(limit))
		}
		must(b.Seek("t", "g", 0, 1))
		must(b.Publish("t", 0, of1000Bytes))
		for limit, want := range map[int64]string{0: "full", 1000: "full", 1001: "histories", 2000: "histories"} {
			require.ErrorContains(t, errorOf(remote.InternalsOf(b).SetMaxBytes(limit)), want)
		}
		assert.EqualValues(t, 9000, must(remote.InternalsOf(b).SetMaxBytes(2001)).Before)
		assert.EqualValues(t, 1, must(b.History("t")).Records)
		must(b.Publish("t", 1, of1000Bytes+"x"))
		assert.EqualValues(t, -1, must(b.Publish("t", 1, "a")))
	})
}

// CL-13
func TestMaxBytes_CannotBeAdded(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		require.ErrorContains(t, errorOf(remote.InternalsOf(b).SetMaxBytes(1000)), "created without this limit")
	})
}

// The repair undoes the acknowledgements, and so cannot tell which of the lower limits was accepted.
func TestMaxBytes_ARepairKeepsTheClientsOfALowerLimit(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.snapshotBytes = 1 << 20
		w.restartAll()
		connect := func(limit int64) (*event.Broker, error) {
			return Connect(t.Context(), &fakeTransport{world: w}, 9, withMaxBytes(limit))
		}
		first := must(connect(9000))
		publishNumbered(first, 5)
		w.checkpoint(64)
		time.Sleep(time.Second)
		require.Error(t, errorOf(connect(400)))
		drainNumbered(t, first, 0, 4)
		require.Error(t, errorOf(remote.InternalsOf(first).SetMaxBytes(10)))
		require.Error(t, errorOf(connect(10)))
		must(remote.InternalsOf(first).SetMaxBytes(400))
		require.NoError(t, first.Close())
		b := must(connect(400))
		defer func() { _ = b.Close() }()
		require.EqualValues(t, 5, must(b.Publish("t", 0, numbered(5))))

		w.losePageWith(numbered(0))
		w.restartAll()
		time.Sleep(2 * salvageDelay)
		require.Contains(t, w.logged.String(), salvaged)
		require.Len(t, must(b.Peek("t", "", 0, 5, 1)), 1)
		require.NoError(t, errorOf(b.Join("t", "g", "m")))
		require.NoError(t, w.compareReplicas())
	})
}
