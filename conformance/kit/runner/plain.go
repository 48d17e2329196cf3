package runner

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// BeyondPlain returns the first wrong result that an excuse without steps does not cover, or nil. Such an excuse does
// not say for which fault it was written. So it covers only the operation of the first wrong step, and no lost record.
func (o Outcome) BeyondPlain() *Divergence {
	ops := o.WrongCalls()
	for i, d := range o.Wrong {
		if ops[i] != ops[0] || d.losesRecord() {
			return &o.Wrong[i]
		}
	}
	return nil
}

// firstLoss reports whether a record is lost. It also returns the first result that shows this, or nil for a history.
func (o Outcome) firstLoss() (*Divergence, bool) {
	if i := slices.IndexFunc(o.Wrong, Divergence.losesRecord); i >= 0 {
		return &o.Wrong[i], true
	}
	return nil, o.Illegal != nil && slices.Contains(losses, o.Illegal.Judgement.Anomaly.Name)
}

// losses are the anomalies in which a record is missing or overwritten.
var losses = []string{history.Lost, history.OffsetReused, history.WrongDeliveries}

// losesRecord reports whether an expected payload is missing, a handler has waited for it in vain, or publish has
// returned an offset for a record that it must refuse.
func (d Divergence) losesRecord() bool {
	if offset, is := d.Got.Value.(int64); is && offset >= 0 && d.Want.Value == model.Full {
		return true
	}
	missing := map[string]int{}
	countPayloads(d.Want.Value, missing, 1)
	countPayloads(d.Got.Value, missing, -1)
	for _, n := range missing {
		if n > 0 {
			return true
		}
	}
	return d.Handled != nil
}

// countPayloads finds the payloads of records, and those in the lists of a handler's calls.
func countPayloads(value any, counts map[string]int, by int) {
	switch value := value.(type) {
	case string, wire.Bytes:
		data, _ := wire.Encode(value) // without it, the payload counts as missing
		counts[string(data)] += by
	case []any:
		for _, item := range value {
			countPayloads(item, counts, by)
		}
	case map[string]any:
		for _, field := range []string{"payload", "record", "records"} {
			countPayloads(value[field], counts, by)
		}
	}
}
