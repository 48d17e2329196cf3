package main

import (
	"bytes"
	"fmt"
	"log/slog"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// distant returns another URL of the server, through which each answer takes this much longer.
func distant(t *testing.T, url string, roundTrip time.Duration) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			far, err := net.Dial("tcp", strings.TrimPrefix(url, "nats://"))
			if err != nil {
				_ = near.Close()
				continue
			}
			go carry(near, far, roundTrip/2)
			go carry(far, near, roundTrip/2)
		}
	}()
	return "nats://" + listener.Addr().String()
}

// carry copies bytes with a delay, but does not limit their rate.
func carry(from, to net.Conn, delay time.Duration) {
	type packet struct {
		data []byte
		due  time.Time
	}
	packets := make(chan packet, 1024)
	defer close(packets)
	go func() {
		for p := range packets {
			time.Sleep(time.Until(p.due))
			_, _ = to.Write(p.data) // the other direction notices an error
		}
		_ = to.Close()
	}()
	buffer := make([]byte, 64<<10)
	for n, err := from.Read(buffer); err == nil; n, err = from.Read(buffer) {
		packets <- packet{bytes.Clone(buffer[:n]), time.Now().Add(delay)}
	}
}

// Each failing record begins in a page of its own. All calls and commands have their default time limits.
func TestCluster_ManyFailingRecordsOnADistantServer(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("it runs only with EVENTBROKER_ROUNDS")
	}
	const failing, apart = 1000, 25
	url := natstest.New(t, 1, natstest.Options{}).URL()
	natstest.Create(t, url, "shop")
	start := func(url string) *natscluster.Replica {
		o := natscluster.ReplicaOptions{Logger: slog.New(slog.DiscardHandler)}
		replica, err := natscluster.StartReplica(t.Context(), url, "shop", o)
		require.NoError(t, err)
		t.Cleanup(func() { assert.NoError(t, replica.Close()) })
		return replica
	}
	near := start(url)
	limits := natscluster.Options{MaxPayload: 10_000, KafkaLimits: true}
	b, err := natscluster.Connect(t.Context(), url, "shop", failing*apart, limits)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	for _, topic := range []string{"orders", "other"} {
		_, err = b.Create(topic, 1)
		require.NoError(t, err)
	}
	rules := event.Rules{Order: event.ByKey, Backoff: time.Hour, MaxBackoff: time.Hour}
	_, err = b.JoinWith("orders", "billing", "m", rules)
	require.NoError(t, err)
	const backlog = 2500
	for range failing * apart / backlog {
		workOffBacklog(t, b, backlog, apart)
	}
	require.NoError(t, near.Close())
	start(distant(t, url, 30*time.Millisecond))

	looked := make(chan struct{})
	go func() {
		defer close(looked)
		pending, err := b.Pending("orders", "billing", failing)
		assert.NoError(t, err)
		assert.Greater(t, len(pending), 400, "the list ends at 4 MiB")
		r := run(t, "reject", url+"/shop", "orders", "billing", "--offset", "0", "--yes")
		assert.Zero(t, r.code, r.err)
	}()
	var longest time.Duration
	for began, sends := time.Now(), 0; ; sends++ {
		select {
		case <-looked:
			t.Logf("pending and reject took %v; the longest of %d sends took %v", time.Since(began), sends, longest)
			return
		default:
		}
		sent := time.Now()
		_, err := b.Send(t.Context(), "other", "", event.SendOptions{})
		assert.NoError(t, err)
		longest = max(longest, time.Since(sent))
	}
}

// workOffBacklog sends records of 10 kB, and acknowledges them, except for one in every apart.
func workOffBacklog(t *testing.T, b *event.Broker, count, apart int) {
	for i := range count {
		_, err := b.Send(t.Context(), "orders", fmt.Sprintf("%-10000d", i), event.SendOptions{})
		require.NoError(t, err)
	}
	var settlements []event.Settlement
	for {
		taken, err := b.NextAt("orders", "billing", "m", settlements, 32, time.Now())
		require.NoError(t, err)
		if len(taken.Records)+len(settlements) == 0 {
			return
		}
		settlements = nil
		for _, r := range taken.Records {
			outcome := event.Ack
			if r.Offset%int64(apart) == 0 {
				outcome = event.Fail
			}
			settlements = append(settlements, r.Settle(outcome))
		}
	}
}
