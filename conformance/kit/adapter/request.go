package adapter

import (
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Request is a case for the adapter: a new broker, and lists of calls, one for each
// thread.
type Request struct {
	ID      int64
	System  string
	New     []any // arguments of the constructor
	Threads [][]corpus.Call

	// With Record, the adapter makes the calls of Before first. Then all threads make
	// their calls at the same time, and the results have times.
	Record bool
	Before []corpus.Call
}

// Input returns the lines that make a new adapter answer this request.
func (r Request) Input() (string, error) {
	line, err := r.encode()
	return helloLine + "\n" + string(line) + "\n", err
}

func (r Request) encode() ([]byte, error) {
	threads := make([]any, len(r.Threads))
	for i, calls := range r.Threads {
		threads[i] = callsValue(calls)
	}
	arguments := r.New
	if arguments == nil {
		arguments = []any{} // a nil slice would become null
	}
	request := map[string]any{"id": r.ID, "system": r.System, "new": arguments, "threads": threads}
	if r.Record {
		request["record"] = true
	}
	if r.prepares() {
		request["before"] = callsValue(r.Before)
	}
	return wire.Encode(request)
}

func callsValue(calls []corpus.Call) []any {
	list := make([]any, len(calls))
	for i, c := range calls {
		list[i] = c.Value()
	}
	return list
}

// lists returns the lists of calls in the order of their results.
func (r Request) lists() [][]corpus.Call {
	if r.prepares() {
		return append([][]corpus.Call{r.Before}, r.Threads...)
	}
	return r.Threads
}

// prepares reports whether there are calls before the threads. If not, the field is
// left out.
func (r Request) prepares() bool { return r.Record && len(r.Before) > 0 }
