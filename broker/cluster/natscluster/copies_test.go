package natscluster

import (
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// lead makes a server the leader of the snapshots.
func lead(t *testing.T, l *streamLog, server string) {
	request := map[string]any{"placement": map[string]string{"preferred": server}}
	eventually(t, func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), answerTime)
		defer cancel()
		info, err := l.info(ctx, "EBS_", "")
		if err == nil && info.Cluster.Leader != server {
			_, _ = l.ask(ctx, "LEADER.STEPDOWN.EBS_", request) // the next round shows the result
		}
		return err == nil && info.Cluster.Leader == server
	})
}

// MV-06. Each server has another damage. None may be blamed for the damage of the leader.
func TestCheckCopies_FindsEachDamagedPartOfTheSnapshots(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("it runs only with EVENTBROKER_ROUNDS, because it restarts three servers")
	}
	c := servers(t, 3, "")
	l := testLog(t, c.URL())
	fill(t, l, 9, 1)
	saveWithChecksum(t, l, 3)
	saveWithChecksum(t, l, 7)
	require.NoError(t, l.store(testContext(t), l.subject(snapshotSubject)+".later", nil)) // a damaged end is cut off
	wanted := cluster.CopyCheck{Pages: func() (map[pages.ID]bool, error) { return nil, nil }, Read: func(int) {}}
	faults := func() (all []string) {
		eventually(t, func() bool {
			copies, err := l.CheckCopies(t.Context(), wanted)
			all = nil
			for _, found := range copies {
				if found.Unread == "" {
					all = append(all, fmt.Sprint(found.Faults))
				}
			}
			return err == nil && len(all) == len(c.Servers)
		})
		return all
	}
	require.Equal(t, []string{"[]", "[]", "[]"}, faults())

	for i, text := range []string{`"through":7`, "state 7", "state 3"} {
		s := c.Servers[i]
		require.NoError(t, s.Terminate())
		s.ExitCode()
		require.Positive(t, s.FlipBit(t, "EBS_orders", text))
		require.NoError(t, s.Start())
		require.NoError(t, c.Ready())
	}
	l = testLog(t, c.URL())
	for leader, ofIndex := range map[string]string{"server0": `a message on .*\.index`, "server1": "the index"} {
		lead(t, l, leader)
		found := faults()
		assert.Regexp(t, `^\[stream EBS_orders lacks `+ofIndex, found[0])
		assert.Regexp(t, `^\[snapshot through entry 7 .*chunks are missing or altered`, found[1])
		assert.Regexp(t, `^\[stream EBS_orders lacks a message on `, found[2])
	}
}
