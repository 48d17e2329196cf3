package file

import (
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// Each connection sends records with random times, takes those that are due, and is killed. So delayed records are in
// the journal, and in runs of all sizes.
func TestDelayed_ComeOnTimeAfterKills(t *testing.T) {
	for round := range rounds() {
		seed := seedAt(t, round)
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		order := []event.Order{event.ByPartition, event.ByKey}[seed%2]
		path := tempPath(t)
		now := time.Now().Add(time.Hour).Truncate(time.Second)
		due := map[string]time.Time{} // by payload, until the record has come
		sent := 0
		for turn := 0; turn < 10 || len(due) > 0; turn++ {
			b, c := connect(t, path, Options{}, small(&fakeDisk{}))
			must(b.Create("t", 2))
			must(b.JoinWith("t", "g", "m", event.Rules{Order: order}))
			require.Equal(t, len(due), must(b.Inspect("t")).Delayed)
			for ; turn < 10 && sent < 30*(turn+1); sent++ {
				payload := strconv.Itoa(sent)
				due[payload] = now.Add(time.Duration(1+random.IntN(50)) * time.Millisecond)
				must(b.Send(t.Context(), "t", payload,
					event.SendOptions{Key: strconv.Itoa(sent % 5), NotBefore: due[payload]}))
			}

			now = now.Add(10 * time.Millisecond)
			last := map[string]time.Time{} // by key
			for settlements := []event.Settlement(nil); ; {
				records := must(b.NextAt("t", "g", "m", settlements, 1, now)).Records
				if len(records) == 0 {
					break
				}
				r := records[0]
				at, expected := due[r.Payload]
				require.True(t, expected, "%v comes twice", r)
				require.WithinRange(t, at, last[r.Key()], now, "%v is early or out of order", r)
				delete(due, r.Payload)
				last[r.Key()] = at
				settlements = []event.Settlement{r.Settle(event.Ack)}
			}
			for payload, at := range due {
				require.True(t, at.After(now), "%s has not come", payload)
			}
			kill(b, c)
		}
	}
}
