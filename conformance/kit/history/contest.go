package history

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// Contested reports whether a linearizable history could have shown a race: the result of a call depends on another
// call that was running at the same time. Mere overlap proves less. On a starved machine, one thread sleeps inside a
// call, and all calls of the others overlap with that call, although they use other partitions.
func (h History) Contested(limit time.Duration) bool {
	return slices.ContainsFunc(h.searched(), func(topic History) bool {
		topic.Ops, _ = topic.search(operations(topic.Ops, nil), limit)
		return topic.isContestedInOrder()
	})
}

// isContestedInOrder is [History.Contested] for calls that are in a legal order.
func (h History) isContestedInOrder() bool {
	m, _ := h.begin() // with a wrong constructor, there are no calls
	for i, op := range h.Ops {
		if h.decides(op, m, h.Ops[i+1:]) {
			return true
		}
		corpus.Answer(m, op.Call)
	}
	return false
}

// decides reports whether a later call that overlaps with op would have another result without op.
func (h History) decides(op Op, before model.Branching, later []Op) bool {
	for len(later) > 0 && !op.overlaps(later[len(later)-1]) {
		later = later[:len(later)-1]
	}
	if len(later) == 0 {
		return false
	}
	m := before.Copy()
	return slices.ContainsFunc(later, func(other Op) bool {
		value, err := m.Call(other.Call.Op, other.Call.Args)
		return op.overlaps(other) && !h.returned(other, value, err)
	})
}

// MayBeContested reports whether a result depends on the calls of another thread, if the threads run one after the
// other, forwards or backwards. Other scripts can only show a race in state that no result depends on, such as a shared map.
func (s Script) MayBeContested() bool {
	forwards := s.lists()
	backwards := slices.Clone(forwards)
	slices.Reverse(backwards[1:])
	return s.withAllOverlapping(forwards).isContestedInOrder() || s.withAllOverlapping(backwards).isContestedInOrder()
}

// withAllOverlapping returns the model's results for one list after the other. The calls of all lists but the first
// overlap, up to a wait for other threads. The history is empty if the model refuses the constructor.
func (s Script) withAllOverlapping(lists [][]corpus.Call) History {
	h := History{System: s.System, New: s.New, Options: s.Options}
	m, err := h.begin()
	if err != nil {
		return h
	}
	for thread, calls := range lists {
		to := int64(min(thread, 1))
		for _, call := range calls {
			if call.Op == "reached" || call.Op == "gate" {
				to = 0
			}
			if isWait(call.Op) || call.Op == corpus.CallsOf {
				continue
			}
			step := corpus.Answer(m, call)
			h.Ops = append(h.Ops, Op{Thread: thread, Call: call, To: to, Value: step.Returns, Error: step.Raises})
		}
	}
	return h
}

// IsRefused reports whether the model refuses each call of the threads, so that no order of them could be wrong.
func (s Script) IsRefused() bool {
	return !slices.ContainsFunc(s.withAllOverlapping(s.lists()).Ops, func(op Op) bool { return op.Thread > 0 && op.Error == "" })
}
