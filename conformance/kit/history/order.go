package history

import (
	"cmp"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// detailLimit bounds the searches that only improve an explanation.
const detailLimit = 5 * time.Second

// bestOrder returns an order for an illegal prefix of h.Ops, and the index of the last call of the
// prefix. It first tries to explain the other results of the whole history, then of the calls that
// had begun, and then only of the prefix. It returns nil if the search takes too long.
func (h History) bestOrder(prefix, pending []Op, limit time.Duration) (order []Op, wrong int) {
	n := len(prefix) - 1
	for _, later := range [][]Op{h.Ops[n+1:], pending} {
		if order, wrong = h.linearize(slices.Concat(prefix[:n], later), nil, prefix[n], min(limit, detailLimit)); order != nil {
			return order, wrong
		}
	}
	return h.linearize(prefix[:n], pending, prefix[n], limit)
}

// linearize returns an order of all these calls that explains the results of ops, or nil. It also
// returns the index of the suspect.
func (h History) linearize(ops, pending []Op, suspect Op, limit time.Duration) (order []Op, index int) {
	list := operations(ops, append(slices.Clone(pending), suspect))
	last := len(list) - 1
	list[last].Return = suspect.To // its result is ignored, but its times count
	order, indexes := h.search(list, limit)
	if order == nil {
		return nil, 0
	}
	return order, slices.Index(indexes, last)
}

// search returns the calls in a legal order, and their indexes in the list. It returns nil if it finds no such order.
func (h History) search(list []porcupine.Operation, limit time.Duration) (order []Op, indexes []int) {
	result, info := porcupine.CheckOperationsVerbose(h.porcupine(), list, limit)
	if result != porcupine.Ok {
		return nil, nil
	}
	indexes = info.PartialLinearizations()[0][0]
	for _, i := range indexes {
		order = append(order, list[i].Input.(input).op)
	}
	return order, indexes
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

// otherDelivery returns the number of the call that got the same record as order[wrong], or 0. It
// prefers the last call that had begun when order[wrong] returned.
func otherDelivery(order []Op, wrong int, expected Op) (number int) {
	for i, op := range order {
		if op.From <= order[wrong].To && op.alsoGot(order[wrong], expected) {
			number = i + 1
		}
	}
	return number
}

// conflict returns the number of the call that contradicts order[wrong], or 0. It prefers the last
// call that made the result impossible, then an overlapping call if torn is set, and then the last
// earlier call that changed the expected result.
func conflict(order []Op, wrong int, answers []Op, torn bool) int {
	var ended, overlapping, earlier int
	for i, op := range order {
		switch {
		case answers[i].sameResult(answers[i+1]):
		case i < wrong && answers[i].sameResult(order[wrong]):
			ended = i + 1
		case answers[i].Error != "": // for example, the call created the topic
		case torn && op.overlaps(order[wrong]) && (i < wrong || overlapping == 0):
			overlapping = i + 1
		case i < wrong:
			earlier = i + 1
		}
	}
	return cmp.Or(ended, overlapping, earlier)
}
