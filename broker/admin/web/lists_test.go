package web_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
)

func TestQueued_HasWhatSomeGroupHasNotSettled(t *testing.T) {
	for seed := range uint64(10) {
		random := rand.New(rand.NewPCG(seed, 0))
		s := newSite(t, 1, web.Options{})
		groups := []string{"billing", "mail", "packing"}
		for _, group := range groups[1:] {
			_, err := s.b.JoinWith("orders", group, "worker", event.Rules{Order: event.ByKey})
			require.NoError(t, err)
		}
		var queued []string
		acks := map[string]int{}
		for i := range 60 {
			key := []string{"", "ann", "bob", "eve", "joe"}[random.IntN(5)]
			_, err := s.b.Send(t.Context(), "orders", strconv.Itoa(i), event.SendOptions{Key: key})
			require.NoError(t, err)
			queued = append(queued, strconv.Itoa(i))
			for range 4 {
				group := groups[random.IntN(len(groups))]
				taken, err := s.b.NextAt("orders", group, "worker", nil, 1, time.Now())
				require.NoError(t, err)
				if len(taken.Records) == 0 || (group != "billing" && random.IntN(10) == 0) { // the handler hangs
					continue
				}
				_, err = s.b.SettleWith("orders", group, "worker", taken.Records[0].Settle(event.Ack), "", time.Now())
				require.NoError(t, err)
				acks[taken.Records[0].Payload]++
			}
			queued = slices.DeleteFunc(queued, func(payload string) bool { return acks[payload] == len(groups) })
			overview, err := admin.Look(s.b)
			require.NoError(t, err)
			require.Len(t, queued, overview.Topics[0].Queued, "seed %d", seed)
		}
		listed, _ := s.pages("waiting&topic=orders")
		require.Equal(t, queued, listed, "seed %d", seed)
	}
}
