package machine

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// hideIDs removes the ids from the records of a result for a client below codec.IDs, which may fail to read such
// attributes. Only a cluster has such clients. It changes and returns the result.
func hideIDs(level codec.Level, result any) any {
	if level >= codec.IDs {
		return result
	}
	hide := func(r *base.ConsumerRecord) { r.Attributes = base.WithoutID(r.Attributes) }
	switch list := result.(type) {
	case *base.NextResult:
		hideIDs(level, list.Records)
	case []base.ConsumerRecord:
		for i := range list {
			hide(&list[i])
		}
	case []base.Failure:
		for i := range list {
			hide(&list[i].Record)
		}
	case []base.PendingRecord:
		for i := range list {
			hide(&list[i].Record)
		}
	}
	return result
}
