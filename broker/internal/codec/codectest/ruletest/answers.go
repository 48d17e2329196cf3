package ruletest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// RequireFields fails unless each field occurs in the value with a number above 0, with true, or with a filled map.
func RequireFields(t *testing.T, value any, fields ...string) {
	text := must(json.Marshal(value))
	for _, field := range fields {
		require.True(t, must(regexp.Match(`"`+field+`":([1-9]|true|\{")`, text)), "the sample lacks %s", field)
	}
}

// Answers returns what the topics of a [Writer] have, and their answers to later calls. The samples have recorded the
// text, so the calls and the output must stay as they are.
func Answers(b *event.Broker) string {
	var text strings.Builder
	for _, topic := range must(b.Topics()) {
		if !strings.HasPrefix(topic, prefix) {
			continue
		}
		status := must(b.Inspect(topic))
		fmt.Fprintln(&text, "\n#", topic, "duplicates", status.Duplicates, "delayed", status.Delayed)
		for _, g := range status.Groups {
			fmt.Fprintln(&text, "group", g.Name, "lag", g.Lag, "held back", g.HeldBack, "failed", g.Failed,
				"dead", g.DeadLetters)
			must(b.JoinWith(topic, g.Name, "m", rules(g.Order)))
		}
		for id := range 6 {
			find(&text, b, topic, strconv.Itoa(id))
		}
		must(b.JoinWith(topic, "new", "m", rules(event.ByPartition)))
		must(b.Send(context.Background(), topic, "long due", event.SendOptions{Partition: new(0), NotBefore: longAgo}))
		for _, group := range must(b.Groups(topic)) {
			must(b.RetryNow(topic, group))
		}
		for more := true; more; { // in turns, because a delayed record needs room from all groups
			more = false
			for _, group := range must(b.Groups(topic)) {
				more = handleNext(&text, b, topic, group) || more
			}
		}
	}
	return text.String()
}

func find(text io.Writer, b *event.Broker, topic, id string) {
	found := must(b.Find(topic, id))
	if found.Record == nil {
		return
	}
	_, _ = fmt.Fprintf(text, "id %s at %d is %q\n", id, found.Offset, found.Record.Payload)
	for _, g := range found.Groups {
		line := fmt.Sprintf("  %s %s waits for %q", g.Name, g.State, g.WaitsFor)
		if h := g.Head; h != nil {
			line += fmt.Sprintf(" head %d id %q attempt %d %q until %d", h.Offset, h.ID, h.Attempt, h.Reason,
				max(h.RestsUntil.UnixMilli(), 0))
		}
		_, _ = fmt.Fprintln(text, line)
	}
}

// handleNext reports whether the group has a record, and acknowledges it. The record with the id "0" first returns
// until that costs an attempt, which shows its earlier returns.
func handleNext(text io.Writer, b *event.Broker, topic, group string) bool {
	next := func() []event.ConsumerRecord { return must(b.NextAt(topic, group, "m", nil, 1, time.Now())).Records }
	taken := next()
	if len(taken) == 0 {
		return false
	}
	r := taken[0]
	_, _ = fmt.Fprintf(text, "%s took %d/%d attempt %d %q\n", group, r.Partition, r.Offset, r.Attempt, r.Payload)
	if r.ID() == "0" && group == "work" {
		free := 0 // the loop has a limit, so that a wrong rule causes no hang
		for ; free < suspectReturn && giveBack(b, group, "m", taken[0]); taken = next() {
			free++
		}
		_, _ = fmt.Fprintln(text, "  free returns", free)
		must(b.Reject(topic, group, r.Partition, r.Offset))
		return true
	}
	settle(b, group, event.Ack, r)
	return true
}
