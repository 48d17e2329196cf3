package fuzz

import (
	"fmt"
	"hash/fnv"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// name adds the id, the clause and the reason that a case needs. The id depends only on
// the calls, so surfaces with the same fault show the same case.
func name(o *runner.Outcome, seed uint64) {
	c, op := o.Case, lastOp(o)
	c.ID, c.Why, c.Spec = "", "", nil
	digest := fnv.New32a()
	_, _ = digest.Write([]byte(corpus.Format(c))) // it never fails
	c.ID = fmt.Sprintf("fuzz-%s-%08x", c.System, digest.Sum32())
	c.Spec = []string{clause(c.System, op)}
	c.Why = fmt.Sprintf("found by conform fuzz with the seed %d: what comes of %s", seed, op)
}

// lastOp returns the operation that failed, or the last one.
func lastOp(o *runner.Outcome) string {
	constructed := o.Divergence == nil || o.Divergence.Step != runner.Constructor
	if n := len(o.Case.Steps); n > 0 && constructed {
		return o.Case.Steps[n-1].Call.Op
	}
	return constructor
}

func clause(system, op string) string {
	s, _ := surface.FindSystem(system)
	if o, found := s.Find(op); found {
		return o.Clause
	}
	return s.Clause
}
