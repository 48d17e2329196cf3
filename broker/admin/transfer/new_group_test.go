package transfer

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// EX-62
func TestCopy_KeepsTheUnsettledRecordsForANewGroup(t *testing.T) {
	source, b := withTopic(t, file.Options{}, 1, map[string]event.Order{"g": event.ByKey})
	for i := range 30 {
		must(b.Send(t.Context(), "t", "", event.SendOptions{Key: strconv.Itoa(i % 3)}))
	}
	settleNext(b, "g", event.Ack, 0)
	for range 3 {
		settleNext(b, "g", event.Retry, time.Hour)
	}
	must(b.NextAt("t", "g", "m", nil, 1, sceneTime)) // holds back all other records
	assert.Zero(t, must(b.Inspect("t")).Retained)

	for partitions := 1; partitions <= 3; partitions++ {
		target := copyTo(t, source, newFile(t), Changes{Partitions: &Partitions{"t": partitions}})
		contents := must(Check(t.Context(), target.Path, Options{})).Event
		assert.EqualValues(t, 29, contents.Records)
		assert.Zero(t, contents.History)

		copied := open(t, target)
		must(copied.CreateGroup("t", "late"))
		assert.Equal(t, 29, must(copied.Inspect("t")).Groups[1].Lag, "%d partitions", partitions)
	}
}
