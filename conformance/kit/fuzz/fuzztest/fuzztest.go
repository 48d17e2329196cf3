// Package fuzztest compares a broker written in Go with the reference model.
package fuzztest

import (
	"slices"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/fuzz"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Broker is what [Compare] tests.
type Broker struct {
	Operations map[string]any // operation => Go function
	Check      func() error   // is called after each operation; may be nil
	Close      func() error   // may be nil
}

// Compare makes random calls, valid or not, and fails if the broker returns anything else
// than the model. Each trace has its own broker. The arguments of the constructor end
// with a map of options if the system has options.
func Compare(t *testing.T, system string, traces uint64, construct func(args []any) (Broker, error)) {
	self, _ := surface.Find("go")
	s, _ := surface.FindSystem(system)
	for n := range traces {
		c := fuzz.NewTrace(1, system, n).Case(self.AllFeatures())
		args := slices.Clone(c.New)
		if len(s.Options) > 0 {
			options := c.Options
			if options == nil {
				options = map[string]any{}
			}
			args = append(args, options)
		}
		b, err := construct(args)
		if gocall.KindOf(err) != c.NewRaises {
			t.Fatalf("the constructor returns %v\n%s", err, corpus.Format(&c))
		}
		if err == nil {
			b.follow(t, c)
		}
	}
}

func (b Broker) follow(t *testing.T, c corpus.Case) {
	for i, step := range c.Steps {
		op, _ := surface.FindOperation(c.System, step.Call.Op)
		got, err := gocall.Call(b.Operations[step.Call.Op], step.Call.Args)
		got = op.Comparable(got, step.Returns)
		if gocall.KindOf(err) != step.Raises || (err == nil && !wire.Equal(got, step.Returns)) {
			t.Fatalf("step %d returns %s, %v\n%s", i+1, wire.Format(got), err, corpus.Format(&c))
		}
		if b.Check != nil {
			if err := b.Check(); err != nil {
				t.Fatalf("after step %d: %v\n%s", i+1, err, corpus.Format(&c))
			}
		}
	}
	if b.Close != nil {
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
