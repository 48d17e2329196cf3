package machine_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// drawRejection varies the reason of a call of next, or replaces the call by a rejection or by pending.
func drawRejection(r *rand.Rand, state *stored.State, c *protocol.Call) {
	if c.Op != "next" {
		return
	}
	c.Reason = oneOf(r, "", "why", fmt.Sprint("cause ", r.IntN(9)))
	if r.IntN(6) > 0 {
		return
	}
	g := state.Topics["t"].Groups[c.Group]
	c.Op = oneOf(r, "reject", "reject", "reject_id", "pending")
	c.Count = base.MaxPage
	c.ID = fmt.Sprint(r.IntN(20))
	c.Offset = g.Places[c.Partition].Committed
	if offered := g.Places[c.Partition].Offered; len(offered) > 0 {
		c.Offset = oneOf(r, c.Offset, offered[0].Offset)
	}
	if len(g.Windows) > 0 && len(g.Windows[c.Partition].Slots) > 0 {
		c.Offset = oneOf(r, g.Windows[c.Partition].Slots...).State.Offset
	}
}

// failEach fails the records in one call each, with the reasons that the function returns for their indexes.
func (f *savedFile) failEach(records []base.ConsumerRecord, reason func(i int) string) {
	for i := range records {
		s := records[i].Settle(base.Retry)
		s.Rest = time.Second
		c := protocol.Call{Op: "next", Group: "g", Member: "m", Reason: reason(i), Settlements: []base.Settlement{s}}
		f.call(c, nil)
	}
	f.now += time.Second.Milliseconds()
}

func (f *savedFile) reasons() (reasons []string) {
	var pending []base.PendingRecord
	f.call(protocol.Call{Op: "pending", Group: "g", Count: base.MaxPage}, &pending)
	for _, p := range pending {
		reasons = append(reasons, p.Reason)
	}
	return reasons
}

func TestFileMachine_StoresASharedReasonOnce(t *testing.T) {
	const keys = 50
	long := strings.Repeat("r", base.MaxReason-2)
	f := newSavedFile(t, 1, base.ByKey)
	f.send(keys, withKeys(keys))
	f.failEach(f.take(), func(int) string { return long })
	f.checkpoint()
	assert.Less(t, len(f.state), keys*len(long)/4)

	f.failEach(f.take(), func(i int) string { return fmt.Sprint(long, i) })
	f.checkpoint() // checks the estimate
	require.Len(t, f.reasons(), keys)
	assert.Equal(t, long+"49", f.reasons()[keys-1])
}

func TestFileMachine_AFullDiskKeepsNoNewReason(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newSavedFile(t, 1, order)
		f.send(1, withKeys(1))
		f.failEach(f.take(), func(int) string { return "first" })
		assert.Equal(t, []string{"first"}, f.reasons())
		records := f.take()
		growth := f.saved.Growth()
		f.diskFull = true
		f.failEach(records, func(int) string { return "second" })
		assert.Equal(t, []string{""}, f.reasons())
		assert.Equal(t, growth, f.saved.Growth())
	}
}

// A read cache with all pending records would need a checkpoint, and each other process would repeat the search.
func TestRejectID_CachesOnlyItsRecord(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.sendIDs(0, 40, ownKey)
	f.failEach(f.take(), func(int) string { return "why" })
	f.checkpoint()
	e := remote.Entry{Session: 1, Time: time.UnixMilli(f.now), Level: f.level}
	e.Call = f.level.Append(nil, &protocol.Call{Op: "reject_id", Topic: "t", Group: "g", ID: "39"})
	out := f.saved.Try(e)
	require.Equal(t, remote.DeadLettered, out.Effect)
	assert.False(t, out.NeedsCheckpoint)
	assert.Less(t, len(out.ReadCache), 1000, "a record has 500 bytes")

	unreadable := readerFunc(func(remote.Block) (string, error) { return "", &remote.DamageError{} })
	other := block.Must(machine.NewFile(100, broker.Options{MaxBytes: 1 << 20}, unreadable, codec.Latest, f.state))
	e.ReadCache = out.ReadCache
	other.Replay(e)
	assert.Equal(t, machine.CoreOf(f.saved).SnapshotFile(), machine.CoreOf(other).SnapshotFile())
}
