package history

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// singleOf maps a batch operation to the operation for one of its items.
var singleOf = map[string]string{"publish_many": "publish", "ack_many": "ack"}

func (o Op) isBatch() bool { return singleOf[o.Call.Op] != "" }

// singles returns a batch as one call for each item that has a result.
func (o Op) singles() (all []Op) {
	results, _ := o.Value.([]any)
	for i, call := range singleCalls(o.Call) {
		if i < len(results) {
			one := o
			one.Call, one.Value = call, results[i]
			all = append(all, one)
		}
	}
	return all
}

func singleCalls(batch corpus.Call) []corpus.Call {
	last := len(batch.Args) - 1
	items, _ := batch.Args[last].([]any)
	calls := make([]corpus.Call, len(items))
	for i, item := range items {
		fields, _ := item.([]any)
		calls[i] = corpus.Call{Op: singleOf[batch.Op], Args: slices.Concat(batch.Args[:last], fields)}
	}
	return calls
}
