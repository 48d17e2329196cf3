package event

import (
	"fmt"
	"testing"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A lastBlock is a [remote.BlockWriter] that keeps only the block that it got last.
type lastBlock struct {
	remote.BlockWriter
	data string
}

func (b *lastBlock) Put(data []byte) (remote.Block, error) {
	b.data = string(data)
	return remote.Block{}, nil
}

func (*lastBlock) Sizes() (complete, small int64) { return 1 << 10, 0 }

// The list has everything that the machine stores in a file. Results are not stored.
func TestFileFormat_Layout(t *testing.T) {
	var block lastBlock
	records := []recordImage{{"first", 0}, {"second+attributes", 11}}
	new(blockQueue).extend(nil, &packer{to: &block}, len(records), func(dst []byte, i int) []byte { return records[i].appendItem(dst) })
	letter := letterItem{
		Record: ConsumerRecord{Topic: "topic", Partition: 1, Offset: 2, Payload: "payload", Attributes: "attributes", Attempt: 3, Delivery: 4},
		Cause:  causeImage{Reason: "reason", Member: "member", Time: 5},
	}
	codectest.PinFile(t, "event", map[string]any{
		"operations": operations, "call": call{}, "fileImage": fileImage{}, "letterItem": letterItem{},
		"block of records":       fmt.Sprintf("%q", block.data),
		"dead letter of level 3": fmt.Sprintf("%q", letter.appendItem(nil, 3)),
		"RecordBytes":            broker.RecordBytes, // the state has sums of it
	})
}
