package cluster

import (
	"bytes"
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// connectAt returns the broker of a client of this level. Below the latest level, it can make only the calls whose
// results have the same fields at both levels. The real programs of the last release are in ci/suites/released.
func (w *world) connectAt(level codec.Level, t Transport, capacity int) *event.Broker {
	c := must(connect(w.t.Context(), t, level, "event", &capacity, Options{}))
	var to remote.Client = c
	if level < codec.Latest {
		to = olderClient{c, level}
	}
	b := private.NewRemote(to, c.limits)
	w.t.Cleanup(func() { _ = b.Close() })
	return b
}

// An olderClient cuts the fields of later levels from the end of each call.
type olderClient struct {
	*client
	level codec.Level
}

func (c olderClient) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	reader := must(private.NewMachine(1, event.Options{}))
	for {
		refused := reader.Apply(1, time.Now(), c.level, call).Error
		if refused == nil || refused.Text != remote.ErrMalformed.Error() {
			return c.client.Call(ctx, call, keepTrying)
		}
		call = call[:len(call)-1]
	}
}

// connectOld connects a client of the last release.
func (w *world) connectOld() *event.Broker {
	return w.connectAt(codec.OldestClient, &fakeTransport{world: w}, 1000)
}

// moveOld is [WithMove] for the command of the last release.
func (w *world) moveOld(use func(*Move) error) error {
	sender := &requestSender{
		transport: &fakeTransport{world: w}, level: codec.OldestClient, hello: protocol.Hello{Lease: copyLease},
	}
	require.NoError(w.t, sender.open(w.t.Context()))
	defer func() { require.NoError(w.t, sender.end(w.t.Context(), protocol.CloseRequest)) }()
	return use(&Move{sender, time.Hour})
}

// backUpOld returns the backup that the command of the last release makes.
func (w *world) backUpOld() ([]byte, error) {
	var data bytes.Buffer
	err := w.moveOld(func(m *Move) error {
		return errorOf(m.Download(w.t.Context(), func() (io.Writer, error) { return &data, nil }))
	})
	return data.Bytes(), err
}

// skipWithoutOlderLevel skips a test that needs two levels of clients.
func skipWithoutOlderLevel(t *testing.T) {
	if codec.OldestClient == codec.Latest {
		t.Skip("the last release has the latest level")
	}
}

// requireRaised requires that the log and the event broker of each replica have the latest level, so that raising it
// changes nothing.
func (w *world) requireRaised() {
	synctest.Wait()
	for i := range w.replicas {
		r := w.replicas[i].Load()
		r.mu.Lock()
		level := r.state.Level
		saved := r.state.Paged().State(level)
		r.state.Paged().RaiseLevel(r.state.Time, codec.Latest)
		isRaised := bytes.Equal(saved, r.state.Paged().State(level))
		r.mu.Unlock()
		require.Equal(w.t, codec.Latest, level)
		require.True(w.t, isRaised, "the event broker still has the rules of its clients")
	}
}

// CL-04
func TestOldClients_BelowTheLastReleaseAreRefused(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		synctest.Wait()
		before := w.entryCount()
		for level := codec.First; level < codec.OldestClient; level++ {
			old := &requestSender{
				transport: &fakeTransport{world: w}, level: level, hello: protocol.Hello{Lease: defaultLease},
			}
			opening := old.open(t.Context())
			require.ErrorIs(t, opening, broker.ErrInvalidArgument)
			require.ErrorContains(t, opening, "upgrade this command or library")

			calling := errorOf(old.send(t.Context(), nil))
			require.ErrorIs(t, calling, broker.ErrUnknownOutcome, "an old replica may have got the request, too")
			require.NotErrorIs(t, calling, broker.ErrInvalidArgument)
			require.ErrorContains(t, calling, "upgrade this command or library")
		}
		assert.Equal(t, before, w.entryCount())
		assert.Contains(t, w.logged.String(), "refused a client that is too old")
	})
}

// CL-04. The entries have requests, advance the time, and order checkpoints.
func TestOldClients_KeepTheLevelOfTheLog(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.latest = codec.OldestClient
		w.restart(1) // it stops at an entry of a higher level
		publishNumbered(w.connectOld(), 200)
		time.Sleep(time.Minute)
		must(w.replicas[0].Load().InspectAll())
		must(w.backUpOld())

		require.NotEmpty(t, w.pages.all())
		require.NoError(t, w.compareReplicas())
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, stored := range w.entries {
			if e := decoded(stored); !e.IsProbe() {
				require.Equal(t, codec.OldestClient, e.Level(), "entry %d", e.Position)
			}
		}
	})
}

// CL-04. The new client only connects, so the event broker gets no call of its level.
func TestOldClients_GetTheRulesOfTheLog(t *testing.T) {
	skipWithoutOlderLevel(t)
	raiseLog := func(w *world) { w.newSender(&fakeTransport{world: w}) }
	for name, scene := range map[string]func(*world){
		"an existing broker": func(w *world) {
			must(w.connectOld().Create("t", 1))
			raiseLog(w)
		},
		"a broker that an old client creates": func(w *world) {
			raiseLog(w)
			w.connectOld()
		},
		"a broker that an old client restores": func(w *world) {
			must(w.connectOld().Create("t", 1))
			backup := must(archive.Read(bytes.NewReader(must(w.backUpOld())), codec.OldestClient))
			require.NoError(w.t, Reset(w.t.Context(), &fakeTransport{world: w}))
			require.NoError(w.t, w.moveOld(func(m *Move) error { return m.Import(w.t.Context(), backup, unmetered) }))
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				scene(w)
				w.requireRaised()
				require.NoError(t, w.compareReplicas())
			})
		})
	}
}

// CL-04
func TestOldClients_CopyTheStateOnlyUntilTheLevelRises(t *testing.T) {
	skipWithoutOlderLevel(t)
	inWorld(t, func(t *testing.T, w *world) {
		old := w.connectOld()
		publishNumbered(old, 100)
		check := func() error {
			return w.moveOld(func(m *Move) error {
				meter := func(int64) remote.Meter { return unmetered }
				return m.Check(t.Context(), meter, func(*Intact) error { return nil })
			})
		}
		backup := must(archive.Read(bytes.NewReader(must(w.backUpOld())), codec.OldestClient))
		assert.EqualValues(t, 100, must(backup.Check(archive.Event)).Records)
		require.NoError(t, check())

		w.newSender(&fakeTransport{world: w})
		for _, err := range []error{errorOf(w.backUpOld()), check()} {
			require.ErrorIs(t, err, broker.ErrInvalidArgument)
			require.ErrorContains(t, err, "upgrade this command or library")
		}
		drainNumbered(t, old, 0, 100)
	})
}
