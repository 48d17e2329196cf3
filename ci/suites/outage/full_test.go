//go:build linux

package outage

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/require"
)

func TestFull_ABrokerDrainsItself(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"max_file": func(t *testing.T) {
			newSite(t, 1, account("jetstream: {max_file: 12MB}")).fillAndDrain("--snapshot-bytes", "2000000")
		},
		"max_file_store": func(t *testing.T) { // several servers would elect no leader
			o := plainAccount
			o.JetStream = "max_file_store: 12MB"
			newSite(t, 1, o).fillAndDrain("--snapshot-bytes", "2000000")
		},
		"three servers": func(t *testing.T) {
			skipInShortForm(t)
			newSite(t, 3, account("jetstream: {max_file: 270MB}")).fillAndDrain()
		},
	})
}

// fillAndDrain replaces the replica while the servers are full.
func (s site) fillAndDrain(flags ...string) {
	replica, b := s.replica(flags...), s.client()
	var sent [2][]string
	count := 0
	send := func() error {
		payload := padded(count, largeRecord)
		_, err := b.Publish("t", count%2, payload)
		if !errors.Is(err, broker.ErrDiskFull) {
			require.NoError(s.t, err)
			sent[count%2] = append(sent[count%2], fmt.Sprint(count))
			count++
		}
		return err
	}
	s.await(func() error {
		for send() == nil {
			require.Less(s.t, count, 2*siteCapacity)
		}
		problems, err := b.Problems()
		require.NoError(s.t, err)
		isFull := func(p event.Problem) bool { return p.Kind == event.ProblemDiskFull }
		return expect(slices.ContainsFunc(problems, isFull), "the problem is missing")
	})
	replica.Kill()
	s.replica(flags...)
	require.Equal(s.t, sent, s.payloads())
	s.await(send)
}

// CL-14. NATS counts only the copies of running servers, and does not check the quota while a server catches up.
func TestFull_AServerReturnsWithItsCopy(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	const (
		maxBytes      = 24_000_000
		snapshotBytes = 1 << 20
		rest          = 6 * snapshotBytes // the manual's 100 MB, for these smaller snapshots
	)
	// fill sends until the broker is full while a server is away, and lets that server return.
	fill := func(t *testing.T, quota int) (s site, sent int) {
		s = newSite(t, 3, account(fmt.Sprintf("jetstream: {max_file: %d}", quota)))
		s.replica("--snapshot-bytes", fmt.Sprint(snapshotBytes))
		s.maxBytes = maxBytes
		b := s.client()
		s.Servers[2].Kill()
		for ; ; sent++ {
			offset, err := b.Publish("t", 0, padded(sent, largeRecord))
			require.NoError(t, err)
			if offset < 0 {
				break
			}
		}
		require.NoError(t, b.Close())
		require.NoError(t, s.Servers[2].Start())
		js := s.operator()
		s.await(func() error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			info, err := js.AccountInfo(ctx)
			return errors.Join(err, expect(err == nil && info.Store >= 3*maxBytes, "the third copy does not count"))
		})
		return s, sent
	}
	together(t, map[string]func(*testing.T){
		"the manual's quota": func(t *testing.T) {
			s, sent := fill(t, 3*(2*maxBytes+rest))
			s.requireNumbers(sent)
		},
		"a quota for two copies": func(t *testing.T) {
			const quota = 64_000_000
			s, sent := fill(t, quota)
			s.await(func() error {
				_, err := s.dial(time.Second)
				hint := "a server has come back with its copy; raise max_file"
				return expect(strings.Contains(fmt.Sprint(err), hint), "no error has the hint")
			})
			s.reconfigure(fmt.Sprint(quota), fmt.Sprint(3*quota))
			s.requireNumbers(sent)
		},
	})
}

// The manual asks for a disk of twice the stored bytes. Topics share the server's files, so deleting a topic leaves
// holes in all of them.
func TestFull_TheDiskNeedsTwiceTheStoredBytes(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	const (
		topics, records = 10, 100
		lastFile        = 8 << 20 // a server does not rewrite it
	)
	s := newSite(t, 1, plainAccount)
	s.replica("--snapshot-bytes", "2000000")
	b := s.client()
	for n := range topics * records {
		topic := fmt.Sprint("t", n%topics)
		_, err := b.Create(topic, 1)
		require.NoError(t, err)
		_, err = b.Publish(topic, 0, padded(n, largeRecord))
		require.NoError(t, err)
	}
	stream, err := s.operator().Stream(t.Context(), "EBS_orders")
	require.NoError(t, err)
	for left := topics - 1; left >= 2; left-- {
		_, err := b.DeleteTopic(fmt.Sprint("t", left))
		require.NoError(t, err)
		if left%4 != 2 { // measure with six topics, and with two
			continue
		}
		var stored, disk int64
		require.Eventually(t, func() bool {
			info, err := stream.Info(t.Context())
			if err != nil {
				return false
			}
			stored = int64(info.State.Bytes)
			disk = sizeOfFiles(filepath.Join(s.Servers[0].Dir, "jetstream/*/streams/EBS_orders/msgs/*.blk"))
			return stored < int64(left+1)*records*largeRecord && disk <= 2*stored+lastFile
		}, 3*longTimeout, time.Second) // a server rewrites files every two minutes
		t.Logf("%d topics: %d bytes are stored, and take %d bytes of the disk", left, stored, disk)
	}
}

func sizeOfFiles(pattern string) (size int64) {
	paths, _ := filepath.Glob(pattern)
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil { // the server may have deleted it
			size += info.Size()
		}
	}
	return size
}
