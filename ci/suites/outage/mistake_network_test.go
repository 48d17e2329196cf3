//go:build linux

package outage

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

func TestMistake_ServersWithoutRoutes(t *testing.T) {
	t.Parallel()
	a, b, c := newSite(t, 1, natstest.Options{}), newSite(t, 1, natstest.Options{}), newSite(t, 1, natstest.Options{})
	a.requireRefusal("runs alone", "--server", a.URL()+","+b.URL()+","+c.URL())
	a.requireRefusal("runs alone", "--server", a.URL()+","+b.URL()+","+c.URL(), "--create")
	c.Servers[0].Kill()
	a.requireRefusal("did not answer", "--server", a.URL()+","+c.URL(), "--create")
	for _, s := range []site{a, b} {
		require.Empty(t, s.streams())
	}

	// Two addresses of one server are valid. Once the streams exist, so is the address of a server that is down.
	alias := strings.Replace(a.URL(), "127.0.0.1", "[::ffff:127.0.0.1]", 1)
	a.create("--server", a.URL()+","+alias)
	a.replica("--server", a.URL()+","+alias+","+c.URL())
	a.publish(a.client(), 0, 1)
}

// Subjects cross the link between a hub and a leaf, but each of them has its own streams.
func TestMistake_TwoDomains(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"linked at the start": func(t *testing.T) {
			hub, edge := newDomains(t)
			first := hub.replica()
			b := hub.client()
			hub.publish(b, 0, 4)
			hub.restart(func(string) error { return nil }) // the replica then reads from a position that the leaf's log lacks
			hub.publish(b, 4, 5)
			edge.awaitEqualReplicas(1) // the link works
			edge.requireRefusal("does not exist", "--copies", "1")
			edge.create("--copies", "1")
			edge.requireRefusal("another replica", "--copies", "1")
			edge.requireRefusal("another replica", "--copies", "1") // now its own log has entries
			hub.requireNumbers(5)
			require.True(t, first.Running())
		},
		"linked later": func(t *testing.T) {
			hub, edge := newDomains(t)
			first := hub.replica()
			hub.publish(hub.client(), 0, 5)
			hub.Servers[0].Kill()
			second := edge.replica("--copies", "1")
			b := edge.client()
			edge.publish(b, 0, 30) // the younger replica must stop although its log is longer
			require.NoError(t, b.Close())
			require.NoError(t, hub.Servers[0].Start())
			edge.requireExit(second, 3, "another replica")
			hub.requireNumbers(5)
			require.True(t, first.Running())
		},
	})
}

func newDomains(t *testing.T) (hub, edge site) {
	hub = newSite(t, 1, natstest.Options{Hub: true})
	return hub, newSite(t, 1, natstest.Options{LeafOf: hub.Servers[0], JetStream: "domain: edge"})
}

func TestMistake_Leaf(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"with JetStream": func(t *testing.T) {
			_, edge := newDomains(t)
			edge.requireRefusal("--copies 1", "--create")
			edge.replica("--copies", "1")
			edge.publish(edge.client(), 0, 1)
		},
		"without JetStream and with a small max_payload": func(t *testing.T) {
			hub := newSite(t, 1, natstest.Options{Hub: true})
			leaf := newSite(t, 1, natstest.Options{LeafOf: hub.Servers[0], Config: "jetstream: false\nmax_payload: 64KB",
				Replace: []string{"jetstream: enabled", ""}})
			leaf.requireRefusal("JetStream is off")
			hub.replica()
			b := leaf.client()
			leaf.publish(b, 0, 1)
			_, err := b.Publish("t", 0, strings.Repeat("x", largeRecord))
			require.ErrorIs(t, err, broker.ErrInvalidArgument)
			require.ErrorContains(t, err, "max_payload")
			leaf.publish(b, 1, 2)
			hub.requireNumbers(2)
		},
	})
}
