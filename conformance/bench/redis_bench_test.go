package bench

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// batch is the number of messages in one call, if the broker has batches.
const batch = 64

// patience is the time limit for the start of a server and for its answers on a busy
// machine.
const patience = 10 * time.Minute

// Redis Streams use a Unix socket and write nothing to the disk. A stream keeps
// acknowledged messages, so it is trimmed to 1,000.
func BenchmarkRedis(b *testing.B) {
	b.Run("single", func(b *testing.B) {
		s := newStream(b)
		for b.Loop() {
			must(b, s.XAdd(s.ctx, s.message).Err())
			s.ack(s.read(1)...)
		}
	})
	b.Run("pipelined", func(b *testing.B) {
		s := newStream(b)
		for b.Loop() {
			_, err := s.Pipelined(s.ctx, func(p redis.Pipeliner) error {
				for range batch {
					p.XAdd(s.ctx, s.message)
				}
				return nil
			})
			must(b, err)
			s.ack(s.read(batch)...)
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*batch), "ns/op")
	})
}

// A stream has its own server, with one group.
type stream struct {
	*testing.B
	*redis.Client
	ctx     context.Context
	message *redis.XAddArgs
}

func newStream(b *testing.B, options ...string) *stream {
	client := redis.NewClient(&redis.Options{
		Network: "unix", Addr: startRedis(b, options), DialTimeout: patience, ReadTimeout: patience, WriteTimeout: patience,
		PoolSize:   maxWorkers,
		MaxRetries: -1, // a repeated command would add the message twice
	})
	s := &stream{b, client, b.Context(), &redis.XAddArgs{
		Stream: "orders", MaxLen: 1000, Approx: true, Values: []string{"payload", string(payload)},
	}}
	b.Cleanup(func() { _ = s.Close() })
	require.Eventually(b, func() bool { return s.Ping(s.ctx).Err() == nil }, patience, 10*time.Millisecond)
	require.NoError(b, s.XGroupCreateMkStream(s.ctx, "orders", "billing", "$").Err())
	return s
}

// startRedis starts a server that ends with the benchmark, and returns its socket.
func startRedis(b *testing.B, options []string) string {
	folder := b.TempDir()
	socket := filepath.Join(folder, "redis.sock")
	server := exec.Command("redis-check-rdb", "--port", "0", "--unixsocket", socket, "--save", "", "--appendonly", "no", "--dir", folder)
	server.Args = append(server.Args, options...)
	server.Args[0] = "redis-server" // Debian's redis-tools lacks redis-server, but this is the same program, which checks its name
	require.NoError(b, server.Start())
	b.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})
	return socket
}

func (s *stream) read(count int64) []string {
	read, err := s.XReadGroup(s.ctx, &redis.XReadGroupArgs{
		Group: "billing", Consumer: "m1", Streams: []string{"orders", ">"}, Count: count,
	}).Result()
	must(s.B, err)
	ids := make([]string, len(read[0].Messages))
	for i, m := range read[0].Messages {
		ids[i] = m.ID
	}
	return ids
}

func (s *stream) ack(ids ...string) {
	acked, err := s.XAck(s.ctx, "orders", "billing", ids...).Result()
	if err != nil || acked != int64(len(ids)) {
		s.Fatal(fmt.Sprint(acked, " acknowledged: ", err))
	}
}
