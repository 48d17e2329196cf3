package transfer

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// From level 8 on, the samples have the topics "suspected" and "returning". That of release 0.6.0 also has "overfull",
// which exceeds its capacity. A backup has no blocks, so rewrites leave no trace in it.

// takeFromBothGroups takes the two records of the topic, in groups of both orders.
func takeFromBothGroups(t *testing.T, b *event.Broker, topic string) {
	if must(b.Create(topic, 2)) {
		must(b.CreateGroup(topic, "keyed", event.ByKey))
		must(b.PublishMany(topic, []event.Message{{Payload: "first"}, {Partition: 1, Payload: "second"}}))
	}
	for _, group := range []string{"plain", "keyed"} {
		must(b.JoinWith(topic, group, "m", event.Rules{MaxAttempts: 3, Order: orders[group]}))
		require.Len(t, must(b.NextAt(topic, group, "m", nil, 2, time.Now())).Records, 2)
	}
}

// withIncidents returns a copy of the file with records that have three returns, and records that share two crashes.
func withIncidents(t *testing.T, h Home) Home {
	for range 3 {
		b := open(t, h)
		takeFromBothGroups(t, b, "returning")
		require.NoError(t, b.Close())
	}
	for range 2 {
		takeFromBothGroups(t, open(t, h), "suspected")
		killed := must(os.ReadFile(h.Path)) // the copy of an open file looks as if its process was killed
		h = newFile(t)
		require.NoError(t, os.WriteFile(h.Path, killed, 0o600))
	}
	return h
}

// convict returns the suspects, before and after an operator has rejected one suspect.
func convict(b *event.Broker) string {
	var text strings.Builder
	list := func() {
		for _, s := range must(remote.InternalsOf(b).Suspects()) {
			fmt.Fprintln(&text, "suspects", s.Topic, s.Group, s.Records)
		}
	}
	list()
	fmt.Fprintln(&text, "rejected", must(b.Reject("suspected", "plain", 0, 0)))
	list()
	return text.String()
}

// namedReturns matches what the answers of level 8 say about returns, which no call shows.
var namedReturns = regexp.MustCompile(`(?m)^suspects returning .*\n| returning 0$`)
