package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// BenchmarkStatus runs status and loads the page beside a worker of the same topic. A tenth as many records as wait
// are dead letters. It reports the longest of each, and the worker's longest delivery in an equal time without queries.
func BenchmarkStatus(b *testing.B) {
	for _, home := range []string{"file", "cluster"} {
		for _, waiting := range []int{1000, 1_000_000} {
			b.Run(fmt.Sprint(home, "/", waiting), func(b *testing.B) {
				address, open := benchHome(b, home)
				worker := open()
				watcher := open()
				fillBacklog(b, worker, waiting)
				var status, page time.Duration
				began := time.Now()
				beside := longestDelivery(b, worker, func() {
					for b.Loop() {
						start := time.Now()
						r := runWith(b.Context(), &app{}, "status", address)
						require.Zero(b, r.code, r.err)
						status = max(status, time.Since(start))
						page = max(page, loadPage(b, watcher))
					}
				})
				alone := longestDelivery(b, worker, func() { time.Sleep(time.Since(began)) })
				for unit, d := range map[string]time.Duration{
					"status":     status,
					"page":       page,
					"turn":       beside,
					"turn-alone": alone,
				} {
					b.ReportMetric(d.Seconds()*1000, "ms/"+unit)
				}
			})
		}
	}
}

// benchHome returns the argument for a new broker, and a function that connects to it.
func benchHome(b *testing.B, home string) (address string, open func() *event.Broker) {
	keep := func(opened *event.Broker, err error) *event.Broker {
		require.NoError(b, err)
		b.Cleanup(func() { require.NoError(b, opened.Close()) })
		return opened
	}
	if home == "file" {
		path := filepath.Join(b.TempDir(), "orders.db")
		return path, func() *event.Broker { return keep(file.Open(path, file.Options{NoSync: true})) }
	}
	server := natstest.New(b, 1, natstest.Options{}).URL()
	natstest.Create(b, server, "shop")
	replica, err := natscluster.StartReplica(b.Context(), server, "shop", natscluster.ReplicaOptions{})
	require.NoError(b, err)
	b.Cleanup(func() { require.NoError(b, replica.Close()) })
	var o natscluster.Options
	o.KafkaLimits = true
	return server + "/shop", func() *event.Broker {
		return keep(natscluster.Connect(b.Context(), server, "shop", 1_000_000, o))
	}
}

func fillBacklog(b *testing.B, to *event.Broker, waiting int) {
	const partitions = 50
	check := func(_ any, err error) { require.NoError(b, err) }
	check(to.Create("orders", partitions))
	check(to.Join("orders", "billing", "m"))
	var batch []event.Message
	for i := range 2 * partitions {
		batch = append(batch, event.Message{Partition: i % partitions, Payload: strings.Repeat("x", 100)})
	}
	for range (waiting + waiting/10) / len(batch) {
		check(to.PublishMany("orders", batch))
	}
	for range waiting / 10 / partitions {
		taken, err := to.NextAt("orders", "billing", "m", nil, partitions, time.Now())
		require.NoError(b, err)
		var rejected []event.Settlement
		for _, r := range taken.Records {
			rejected = append(rejected, r.Settle(event.Reject))
		}
		check(to.NextAt("orders", "billing", "m", rejected, 0, time.Now()))
	}
	status, err := to.Inspect("orders")
	require.NoError(b, err)
	require.Equal(b, []int{waiting, waiting / 10}, []int{status.Groups[0].Lag, status.Groups[0].DeadLetters})
}

// longestDelivery takes and releases a record once a millisecond while meanwhile runs.
func longestDelivery(b *testing.B, worker *event.Broker, meanwhile func()) (longest time.Duration) {
	ctx, stop := context.WithCancel(b.Context())
	defer stop()
	ended := make(chan error, 1)
	go func() {
		var taken event.Taken
		var err error
		for ; ctx.Err() == nil && err == nil; time.Sleep(time.Millisecond) {
			start := time.Now()
			taken, err = worker.NextAt("orders", "billing", "m", nil, 1, start)
			if err == nil {
				_, err = worker.NextAt("orders", "billing", "m",
					[]event.Settlement{taken.Records[0].Settle(event.Release)}, 0, start)
			}
			longest = max(longest, time.Since(start))
		}
		ended <- err
	}()
	meanwhile()
	stop()
	require.NoError(b, <-ended)
	return longest
}

// loadPage returns the time for the overview and the first dead letters. A new handler has no cached overview.
func loadPage(b *testing.B, watcher *event.Broker) time.Duration {
	const token = "0123456789abcdef"
	page, err := web.NewHandler(watcher, web.Options{Token: token})
	require.NoError(b, err)
	start := time.Now()
	for _, query := range []string{"overview", "letters&topic=orders&group=billing"} {
		request := httptest.NewRequestWithContext(b.Context(), http.MethodGet, "http://127.0.0.1/?api="+query, nil)
		answer := httptest.NewRecorder()
		request.Header.Set("Eventbroker-Token", token)
		page.ServeHTTP(answer, request)
		require.Equal(b, http.StatusOK, answer.Code, answer.Body)
	}
	return time.Since(start)
}
