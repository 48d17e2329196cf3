package blame

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// clauseOfResult returns the clause to which the wrong result itself points, or "". The steps end with the wrong one.
func clauseOfResult(o runner.Outcome, steps []corpus.Step) string {
	d := o.Divergence
	if d == nil || len(steps) == 0 || d.Got.Error != "" || d.Want.Error != "" {
		return ""
	}
	switch op := steps[len(steps)-1].Call.Op; {
	case op == "poll" && o.Case.System == "event":
		return clauseOfRecords(d.Want.Value, d.Got.Value, steps[:len(steps)-1])
	case op == "publish" && hasOtherOffset(d) && !slices.ContainsFunc(steps, func(s corpus.Step) bool { return s.Raises != "" }):
		publish, _ := surface.FindOperation(o.Case.System, op)
		return publish.Clause
	case op == "drain" && isAbove(d.Got.Value, d.Want.Value) && len(slices.Compact(o.WrongCalls())) == 1:
		return "PS-05" // the handlers have got the right messages, so only the count is wrong
	case op == "range_assign" && slices.Equal(shares(d.Want.Value), shares(d.Got.Value)):
		return "RA-05"
	case op == "range_assign":
		return "RA-04"
	}
	return ""
}

func isAbove(got, want any) bool {
	n, _ := got.(int64)
	limit, _ := want.(int64)
	return n > limit
}

// clauseOfRecords looks for fields that were never published, if a poll has the right number of records.
func clauseOfRecords(wanted, gotten any, before []corpus.Step) string {
	want, _ := wanted.([]any)
	got, _ := gotten.([]any)
	for i := 0; i < len(want) && len(want) == len(got); i++ {
		right, _ := want[i].(map[string]any)
		record, _ := got[i].(map[string]any)
		isSame := func(field string) bool { return wire.Equal(record[field], right[field]) }
		publishes := slices.DeleteFunc(slices.Clone(before), func(s corpus.Step) bool {
			return s.Call.Op != "publish" || !wire.Equal(s.Call.Args[2], record["payload"])
		})
		wasPublished := len(publishes) > 0
		isMislabelled := len(publishes) == 1 && isSame("payload") && !isSame("partition")
		wasReturned := slices.ContainsFunc(before, func(s corpus.Step) bool { // and then the adapter has overwritten it
			records, _ := s.Returns.([]any)
			return slices.ContainsFunc(records, func(r any) bool { return wire.Equal(r, want[i]) })
		})
		switch {
		case len(record) != len(right), !isSame("topic"), !wasPublished && wasReturned, isMislabelled:
			return "EB-16"
		case !wasPublished && isSame("partition") && isSame("offset"):
			return "EB-21"
		}
	}
	return ""
}

// shares returns who gets which partition, without the order and the empty parts of an assignment.
func shares(assignment any) (all []string) {
	members, _ := assignment.(map[string]any)
	for member, share := range members {
		topics, _ := share.(map[string]any)
		for topic, list := range topics {
			partitions, _ := list.([]any)
			for _, partition := range partitions {
				all = append(all, fmt.Sprintf("%q %q %v", member, topic, partition))
			}
		}
	}
	slices.Sort(all)
	return all
}

// acquits reports whether a suspect cannot have caused this wrong result.
func acquits(d *runner.Divergence, s suspect, last []situation) bool {
	if d == nil {
		return false
	}
	if d.Want.Error != "" { // the state decides only whether a topic exists
		isOfState := slices.ContainsFunc(last, func(other situation) bool { return other.clause == "EB-03" })
		return s.when == earlier && !isOfState
	}
	return s.clause == "EB-14" && hasOtherOffset(d)
}

// hasOtherOffset reports whether publish has rightly accepted a record, but returned a wrong offset.
func hasOtherOffset(d *runner.Divergence) bool {
	_, isOffset := d.Got.Value.(int64)
	return isOffset && d.Got.Value != model.Full && d.Want.Value != model.Full
}
