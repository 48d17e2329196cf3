package admin

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

// After a salvage, a repair at the offset of the log would miss the record, or hit another one.
func TestNewRecordStatus_NamesTheOffsetOfTheGroupsCopy(t *testing.T) {
	found := event.RecordStatus{Offset: 31, Groups: []event.GroupRecordStatus{
		{State: event.StateRetrying, Head: &event.HeadStatus{ID: "a", Offset: 21}},
		{State: event.StateRetrying, Head: &event.HeadStatus{ID: "other", Offset: 7}},
	}}
	s := NewRecordStatus("a", found, &Topic{}, 0)
	assert.Equal(t, []int64{21, 31}, []int64{*s.Groups[0].Offset, *s.Groups[1].Offset})
}
