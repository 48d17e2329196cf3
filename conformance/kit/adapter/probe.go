package adapter

import (
	"context"
	"fmt"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// Probe makes calls that fail in the adapter, not in the broker: of an unknown operation,
// and with too many arguments. It returns a Break if the adapter reports an error that cases
// expect: then it would pass every case that expects one.
func (a *Adapter) Probe(ctx context.Context) error {
	for _, system := range a.hello.Systems {
		r := requestOf(0, system, first[system])
		good := r.Threads[0][0]
		r.Threads[0] = []corpus.Call{
			{Op: "no_such_operation", Args: good.Args},
			{Op: good.Op, Args: append(good.Args[:len(good.Args):len(good.Args)], "one", "argument", "too many")},
		}
		response, err := a.Do(ctx, r)
		if err != nil {
			return err
		}
		if response.New != nil {
			continue // the cases will show this
		}
		for i, reason := range []string{"an operation that does not exist", "too many arguments"} {
			for kind, native := range a.hello.Errors {
				if native != "" && native == response.Results[0][i].Error {
					return &Break{Reason: fmt.Sprintf("it reports %s, its error for %s, for %s; "+
						"report this error only if the broker has returned it, otherwise a wrong error looks right", native, kind, reason)}
				}
			}
		}
	}
	return nil
}
