package machine_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The list has every struct that the machine reads, returns or stores.
func TestReleasedLayout(t *testing.T) {
	codectest.Pin(t, "event", map[string]any{
		"operations": protocol.Names,
		"call":       protocol.Call{},
		"image":      stored.State{},

		"create":       protocol.Created{},
		"dead_letters": base.ConsumerRecord{},
		"describe":     base.TopicDescription{},
		"details":      inspect.TopicDetails{},
		"failures":     base.Failure{},
		"inspect":      base.TopicStatus{},
		"join":         base.Assignment{},
		"join_with":    base.AddedMember{},
		"next":         base.NextResult{},
		"ownership":    base.Ownership{},
		"pending":      base.PendingRecord{},
		"poll":         protocol.Sized[base.Record]{},
		"progress":     base.Progress{},
		"send":         base.Sent{},
		"stop_send":    base.Position{},

		"delayed":       base.DelayedRecord{},
		"end_delays":    base.DelayEnding{},
		"repair_delete": remote.DeleteResult{},
		"repair_seek":   remote.SeekResult{},

		"create_with": protocol.CreatedWith{},
		"find":        base.RecordStatus{},
		"history":     base.History{},
		"plan_delete": remote.Deletion{},

		"create_group":  base.AddedGroup{},
		"set_max_bytes": remote.LimitChange{},
		"join_new":      protocol.JoinedNew{},
		"suspects":      remote.Suspects{},
		"take_unlogged": base.Unlogged{},

		"seek":    base.Found{},
		"seek_to": base.Moved{},
	})
}

// The list has everything that the machine stores in a file. Results are not stored.
func TestFileFormat_Layout(t *testing.T) {
	blocks := &mapBlocks{next: map[int64]string{}, complete: 1 << 10}
	records := []stored.Record{{Text: "first"}, {Text: "second+attributes", Attributes: 11}}
	new(block.Queue).Extend(&block.Writer{To: blocks}, len(records), func(dst []byte, i int) []byte {
		return records[i].AppendItem(dst)
	})
	deadLetter := stored.DeadLetter{
		Record: base.ConsumerRecord{
			Topic:      "topic",
			Partition:  1,
			Offset:     2,
			Payload:    "payload",
			Attributes: "attributes",
			Attempt:    3,
			Delivery:   4,
		},
		Cause: stored.Cause{Reason: "reason", Member: "member", Time: 5},
	}
	codectest.PinFile(t, "event", map[string]any{
		"operations":             protocol.Names,
		"call":                   protocol.Call{},
		"fileImage":              stored.File{},
		"letterItem":             stored.DeadLetter{},
		"block of records":       fmt.Sprintf("%q", blocks.next[blocks.count]),
		"dead letter of level 3": fmt.Sprintf("%q", deadLetter.AppendItem(nil, 3)),
		"RecordBytes":            broker.RecordBytes, // the state has sums of it
	})
}

// An older replica refuses a newer operation, so a newer replica must refuse it in the same entry. At its own levels,
// each operation of the table has its case in apply.
func TestLevels_AnOperationExistsOnlyAtItsLevels(t *testing.T) {
	malformed := remote.NewError(remote.ErrMalformed)
	for _, name := range slices.Concat(protocol.Names(codec.Latest-1), protocol.Names(codec.Latest)) {
		for level := codec.First; level <= codec.Latest; level++ {
			_, m := directWithRecord(t)
			c := protocol.Call{Op: name, Topic: "t", Send: &base.SendOptions{}}
			result := m.Apply(1, time.Now(), level, level.Append(nil, c))
			isAccepted := !assert.ObjectsAreEqual(malformed, result.Error)
			assert.Equal(t, slices.Contains(protocol.Names(level), name), isAccepted, "%s at level %d", name, level)
		}
	}
}
