package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-30, FI-06
func TestReason_StaysOnAFullDiskOnlyIfItIsTheSame(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	keptOf := func(reason string) string {
		retry := []base.Settlement{r.take(m, 1)[0].Settle(base.Retry)}
		o := base.NextOptions{Reason: reason}
		r.call(1, func() { block.Must(r.Next(base.Taken{}, m, retry, 0, o, base.Batch{})) })
		return r.Snapshot().Topics["t"].Groups["g"].Places[0].Retries.Reason
	}
	assert.Equal(t, "timeout", keptOf("timeout"))
	r.diskFull = true
	assert.Equal(t, "timeout", keptOf("timeout"))
	assert.Empty(t, keptOf("refused"))
}
