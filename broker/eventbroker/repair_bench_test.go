package eventbroker_test

import (
	"fmt"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// withFailingRecords returns a broker whose group retries this many records, each with its own key and id. The windows
// of the ids are over.
func withFailingRecords(b *testing.B, address string, records int) *event.Broker {
	broker := must(eventbroker.At(b.Context(), address, eventbroker.Options{NoSync: true}))
	b.Cleanup(func() { _ = broker.Close() })
	must(broker.Create("t", 1))
	must(broker.SetIDWindow("t", 0))
	must(broker.JoinWith("t", "g", "m", event.Rules{Backoff: time.Hour}))
	for i := range records {
		must(broker.Send(b.Context(), "t", "payload", event.SendOptions{Key: strconv.Itoa(i), ID: strconv.Itoa(i)}))
		record := must(broker.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
		must(broker.SettleWith("t", "g", "m", record.Settle(event.Fail), "down", time.Time{}))
	}
	return broker
}

// The time of each call should not grow with the number of failing records. It needs -benchtime 1000x.
func BenchmarkRepair(b *testing.B) {
	for _, records := range []int{20_000, 200_000} {
		for _, address := range []string{"memory:", filepath.Join(b.TempDir(), "file")} {
			broker := withFailingRecords(b, address, records)
			offset := 0
			run := func(name string, call func(id string) bool) {
				b.Run(fmt.Sprintf("%s/%s/%d", name, broker.Home(), records), func(b *testing.B) {
					for b.Loop() {
						offset = (offset + 7919) % records
						require.True(b, call(strconv.Itoa(offset)))
					}
				})
			}
			run("find", func(id string) bool { return must(broker.Find("t", id)).State == event.StateRetrying })
			run("duplicate", func(id string) bool {
				return must(broker.Send(b.Context(), "t", "", event.SendOptions{ID: id})).Duplicate
			})
			run("reject", func(string) bool { return must(broker.Reject("t", "g", 0, int64(offset))) })
			run("reject_id", func(id string) bool { return must(broker.RejectID("t", "g", id)) })
		}
	}
}
