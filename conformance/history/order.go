package history

import (
	"cmp"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/eventbroker/eventbroker/conformance/corpus"
	"github.com/eventbroker/eventbroker/conformance/wire"
)

// linearize returns an order of the calls that explains all results of the prefix except the
// last, and the index of that last call. If possible, the order also explains the results of the
// pending calls. It returns nil if the search takes too long.
func (h History) linearize(prefix, pending []Op, limit time.Duration) (order []Op, wrong int) {
	n := len(prefix) - 1
	for _, list := range [][]porcupine.Operation{
		operations(slices.Concat(prefix[:n], pending), prefix[n:]),
		operations(prefix[:n], slices.Concat(pending, prefix[n:])),
	} {
		if result, info := porcupine.CheckOperationsVerbose(h.porcupine(), list, limit); result == porcupine.Ok {
			indexes := info.PartialLinearizations()[0][0]
			for _, i := range indexes {
				order = append(order, list[i].Input.(input).op)
			}
			return order, slices.Index(indexes, len(list)-1)
		}
	}
	return nil, 0
}

// answers returns what the model would return for order[wrong] before each of the calls, and
// after the last. It also returns the state before order[wrong].
func (h History) answers(order []Op, wrong int) (answers []Op, state string) {
	m, _ := h.begin()
	for i := range len(order) + 1 {
		step := corpus.Answer(m.Copy(), order[wrong].Call)
		answers = append(answers, Op{Value: step.Returns, Error: step.Raises})
		if i == wrong {
			state = m.String()
		} else if i < len(order) {
			corpus.Answer(m, order[i].Call)
		}
	}
	return answers, state
}

// conflict returns the number of the call that contradicts order[wrong], or 0. That is the last
// call that made its result impossible. If the result was never possible, it is a call that
// changed the right result: preferably a call that ran at the same time.
func conflict(order []Op, wrong int, answers []Op) int {
	var ended, overlapping, earlier int
	for i, op := range order {
		switch {
		case answers[i].sameResult(answers[i+1]):
		case i < wrong && answers[i].sameResult(order[wrong]):
			ended = i + 1
		case answers[i].Error != "": // for example, the call created the topic
		case op.overlaps(order[wrong]) && (i < wrong || overlapping == 0):
			overlapping = i + 1
		case i < wrong:
			earlier = i + 1
		}
	}
	return cmp.Or(ended, overlapping, earlier)
}

func (o Op) sameResult(other Op) bool {
	return o.Error == other.Error && (o.Error != "" || wire.Equal(o.Value, other.Value))
}
