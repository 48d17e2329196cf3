package stored_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Journals have these bytes, so they can never change.
func TestReadCache_ReplaysAnItemWithOrWithoutItsPayload(t *testing.T) {
	const beginning = "\x07\x00\x00\x00\x00\x00\x00\x00" + "\x09\x00\x00\x00\x00\x00\x00\x00" + "\x08\x00\x00\x00"
	for withPayload, want := range map[bool]struct{ reads, text string }{
		true:  {"\x00\x00\x00\x00\x1f" + beginning + "payattrs..." + "\x00\x00", "payattrs..."},
		false: {"\x00\x00\x00\x00\x14" + beginning + "\x03\x08attrs...", "\x00\x00\x00attrs..."},
	} {
		disk := &pairs{layout: ".", read: map[int64]bool{}}
		record := stored.Delayed{Time: stored.DueTime{Due: 7, Number: 9}}
		record.Record = stored.Record{Text: "payattrs...", Attributes: 8}
		var run stored.Run
		run.Records = run.Records.Extend(&block.Writer{To: disk}, 1, func(dst []byte, _ int) []byte {
			return record.AppendItem(dst)
		})
		cache := stored.NewReadCache(disk)
		cache.Record()
		require.Equal(t, record, run.Read(cache, 0))
		_, isComplete := cache.Encode(withPayload, len(beginning)+len("attrs..."))
		assert.Equal(t, !withPayload, isComplete, "a payload that is left out does not count for the limit")
		reads, isComplete := cache.Encode(withPayload, 100)
		cache.Close()
		assert.True(t, isComplete)
		assert.Equal(t, fmt.Sprintf("%q", want.reads), fmt.Sprintf("%q", reads))

		disk.layout = "x"
		cache.Recall(reads)
		record.Record.Text = want.text
		assert.Equal(t, record, run.Read(cache, 0))
	}
}
