package core

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// budgetError says what fills the budget, and how to make room. It reads only counters, because a full broker may
// refuse many calls. Ties go by name, so that all replicas agree.
func (t *topicState) budgetError() error {
	b := t.account.budget
	ids := ""
	if b.ids > 0 {
		ids = fmt.Sprintf(" and %d in remembered ids", b.ids*stored.IDBudget)
	}
	largest := t
	for _, other := range t.broker.topics.all() { // they share the lock
		more := other.account.usage.all - largest.account.usage.all
		if more > 0 || (more == 0 && other.name < largest.name) {
			largest = other
		}
	}
	return fmt.Errorf("%w: the broker stores %d bytes, %d of them in dead letters%s, and the option max_bytes is %d: "+
		"topic %q takes the most, and %s, or %s", broker.ErrFull, b.usage.all, b.usage.deadLetters, ids, b.max,
		largest.name, largest.explainUsage(), base.HowToRaise("max_bytes", t.replicated.home()))
}

// explainUsage returns the main cause of the topic's bytes, and a hint.
func (t *topicState) explainUsage() string {
	idBytes := t.ids.count() * stored.IDBudget
	recordBytes := t.account.usage.all - t.account.usage.deadLetters - idBytes
	slowest, lag := t.groupList.withMost(func(g *group, i int) int { return GroupView{t, g}.Records(i) })
	failed, _ := t.groupList.withMost((*group).deadLettersIn)
	switch {
	case idBytes > max(recordBytes, t.account.usage.deadLetters):
		return fmt.Sprintf("remembers %d ids; shorten its id window", t.ids.count())
	case len(t.groups) == 0:
		return "has no group, so it keeps all records; start a worker"
	case t.account.usage.deadLetters > recordBytes:
		return fmt.Sprintf("its group %q has the most dead letters; redeliver or discard them", failed.name)
	case t.delays.len() > lag:
		return fmt.Sprintf("has %d delayed records; cancel some", t.delays.len())
	}
	return fmt.Sprintf("its group %q has not settled %d records%s", slowest.name, lag, slowest.explainLag())
}

func (g *group) deadLettersIn(partition int) int {
	if g.deliveries == nil {
		return 0
	}
	return g.deliveries.progress[partition].deadLetters
}

// home is for [base.HowToRaise]. r is nil in memory.
func (r *Replicated) home() string {
	switch {
	case r == nil:
		return "memory"
	case r.isFile():
		return "file"
	}
	return "cluster"
}
