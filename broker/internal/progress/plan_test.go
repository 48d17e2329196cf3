package progress

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A stage is a group in the pipeline. The handler of billing sends each healthy record on to the topic of mail.
type stage int

const (
	billing stage = iota
	mail
	audit
	maxStages
)

func (s stage) topic() string { return [...]string{"orders", "invoices", "orders"}[s] }
func (s stage) group() string { return [...]string{"billing", "mail", "audit"}[s] }

// A style is the way in which a process takes its records.
type style string

const (
	services style = "services"
	loops    style = "loops"   // one loop for each worker
	batches  style = "batches" // the same, and the records of a batch are handled at the same time
)

// A plan has a deployment and its troubles.
type plan struct {
	stages     stage // how many groups there are
	processes  int   // that serve each group
	isSplit    bool  // each group has its own processes
	workers    int   // of each group in each process
	style      style
	partitions int
	orders     [maxStages]event.Order // empty for the default
	prefetch   int
	timeout    time.Duration // of a handler, or 0
	retains    bool          // the topics have a history
	job        time.Duration // that an ordinary record takes
	restart    time.Duration // from a crash until the process starts again
	length     time.Duration // after which the run ends even if records are left
	isRolling  bool          // a deployment replaces one process at a time, and not all at once
	hasCycle   bool          // from shortly before its stop on, mail sends a record back to billing for each record
	troubles   []trouble
}

func (p plan) withDefaults() plan {
	p.stages = cmp.Or(p.stages, 2)
	p.processes = cmp.Or(p.processes, 1)
	p.workers = cmp.Or(p.workers, 10)
	p.style = cmp.Or(p.style, services)
	p.partitions = cmp.Or(p.partitions, 1)
	p.job = cmp.Or(p.job, 100*time.Millisecond)
	p.restart = cmp.Or(p.restart, time.Second)
	p.length = cmp.Or(p.length, 2*time.Hour)
	return p
}

func (p plan) has(kinds ...troubleKind) bool {
	return slices.ContainsFunc(p.troubles, func(t trouble) bool { return slices.Contains(kinds, t.kind) })
}

func (p plan) isByPartition(s stage) bool { return p.orders[s] == event.ByPartition }

// workersFor returns how many workers can take a given record of the group. In order of partitions, only the workers of
// the partition's owner can.
func (p plan) workersFor(s stage) int {
	switch {
	case !p.isByPartition(s):
		return p.workers * p.processes
	case p.style == services:
		return p.workers
	}
	return 1
}

// slowMail returns the length of a job at which mail handles one record a second.
func (p plan) slowMail() time.Duration { return time.Duration(p.workersFor(mail)) * time.Second }

// attemptTime returns for how long a handler of this duration keeps its worker.
func (p plan) attemptTime(takes time.Duration) time.Duration {
	if p.timeout != 0 && p.style == services {
		return min(takes, p.timeout)
	}
	return takes
}

// startOf returns when the group is created.
func (p plan) startOf(s stage) time.Duration {
	for _, t := range p.troubles {
		if t.kind == replay && s == audit {
			return t.at
		}
	}
	return 0
}

func (p plan) String() string {
	return fmt.Sprintf("%s processes=%d split=%v workers=%d partitions=%d orders=%q prefetch=%d timeout=%v history=%v "+
		"job=%v restart=%v rolling=%v cycle=%v %v", p.style, p.processes, p.isSplit, p.workers, p.partitions,
		p.orders[:p.stages], p.prefetch, p.timeout, p.retains, p.job, p.restart, p.isRolling, p.hasCycle, p.troubles)
}
