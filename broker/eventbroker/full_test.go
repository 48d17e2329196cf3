package eventbroker_test

import (
	"context"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestMaxBytes_NamesTheCauseAndACureOfItsHome(t *testing.T) {
	for _, c := range []struct {
		name, inError, inProblem string
		options                  event.SendOptions
		settle                   []event.Outcome
	}{
		{name: "lag", inError: `group "slow" has not settled`, inProblem: "group slow of big has the highest lag"},
		{"delays", "delayed records; cancel", "big has the most delayed", event.SendOptions{Delay: time.Hour}, nil},
		{"dead letters", `group "slow" has the most dead letters`, "group slow of big has the most dead letters",
			event.SendOptions{}, []event.Outcome{event.Reject}},
		{"ids", "shorten its id window", "set_id_window", event.SendOptions{ID: "id"}, []event.Outcome{event.Ack}},
	} {
		for address, hint := range map[string]string{
			"memory:":                             "create the broker with a higher max_bytes",
			filepath.Join(t.TempDir(), "shop.db"): "`eventbroker copy --max-bytes`",
		} {
			b := open(t, address, eventbroker.Options{MaxBytes: 4000})
			must(b.CreateWith("a", event.CreateOptions{Groups: []string{"innocent"}}))
			must(b.Publish("a", 0, ""))
			must(b.Create("big", 1))
			must(b.JoinWith("big", "slow", "m", event.Rules{}))
			for i := 0; ; i++ {
				options := c.options
				if options.ID != "" {
					options.ID = strconv.Itoa(i)
				}
				if _, err := b.Send(t.Context(), "big", "", options); err != nil {
					break
				}
				for _, outcome := range c.settle {
					r := must(b.NextAt("big", "slow", "m", nil, 1, time.Now())).Records[0]
					must(b.SettleWith("big", "slow", "m", r.Settle(outcome), "", time.Now()))
				}
			}
			_, err := b.Send(t.Context(), "a", "", event.SendOptions{})
			for _, part := range []string{`topic "big" takes the most`, c.inError, hint} {
				assert.ErrorContains(t, err, part, c.name)
			}
			full := must(b.Problems())[1] // after no_members
			assert.Contains(t, full.Advice, c.inProblem, c.name)
			assert.Contains(t, full.Advice, hint, c.name)
		}
	}
}

func TestErrors_SayThatNobodyRunsTheGroup(t *testing.T) {
	for _, address := range []string{"memory:", filepath.Join(t.TempDir(), "shop.db")} {
		b := open(t, address, eventbroker.Options{Capacity: 1})
		must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
		must(b.Publish("t", 0, ""))
		_, err := b.Send(t.Context(), "t", "", event.SendOptions{})
		assert.ErrorContains(t, err, "because it has no members; start its worker, or delete the group")
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		assert.ErrorContains(t, b.WaitIdle(ctx, "t", "g"), "it has no members, so start its worker")
		cancel()
	}
}
