//go:build linux

package outage

import (
	"errors"
	"fmt"
	"slices"
	"testing"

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
		payload := fmt.Sprintf("%-*d", largeRecord, count)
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
