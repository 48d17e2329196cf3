package adapter

import (
	"context"
	"errors"
	"fmt"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A lanesCheck tests one part of pub-sub's mode with threads, which the reference model lacks. Each check relies on
// the earlier ones, and so can tell a mistake of the adapter from a fault of the broker.
type lanesCheck struct {
	about string
	calls string // as JSON; they follow create_topic t on a broker with threads

	// judge gets the results of these calls, and returns nil if they are right.
	judge func(results []Result) *diagnosis
	hang  diagnosis // if there is no answer
}

// A diagnosis explains a failed lanesCheck.
type diagnosis struct {
	fault, fix string
	inBroker   bool
}

const (
	fixLanes = `create a broker with threads for "new": [{"dispatcher": "lanes"}], and let its drain return 0`
	fixDrain = "while reached waits, call drain every few milliseconds"
	fixGates = "gate counts an arrival and then waits, without a lock, until open is called; " +
		"reached waits for the arrivals; all three return null, and the handlers and steps of a request share the gates"
)

var lanesChecks = []lanesCheck{
	{
		about: "gate, open and reached are steps",
		calls: `["open","a"], ["gate","a"], ["gate","a"], ["reached","a",2]`,
		judge: func(results []Result) *diagnosis {
			for i, op := range []string{"open", "gate", "gate", "reached"} {
				if !is(results[i], nil) {
					return &diagnosis{fault: op + " returned " + results[i].text() + " instead of null", fix: fixGates}
				}
			}
			return nil
		},
		hang: diagnosis{fault: "a gate blocks although it is open", fix: fixGates},
	},
	{
		about: "the broker's threads deliver",
		calls: `["open","a"], ["subscribe","t","s",[{"do":[["gate","a"]]}]], ["publish","t","x"], ["drain"],
			["reached","a",1], ["calls_of","t","s"]`,
		judge: func(results []Result) *diagnosis {
			drain, isReached, isCalled := results[3], is(results[4], nil), !is(results[5], []any{})
			switch {
			case !is(drain, int64(0)):
				fault := "drain returned " + drain.text() + " instead of 0, so the broker seems to be synchronous"
				return &diagnosis{fault: fault, fix: fixLanes}
			case isReached && !isCalled:
				return &diagnosis{fault: "reached returned before the handler was called", fix: fixGates}
			case !isReached && isCalled:
				return &diagnosis{fault: "the handler was called, but reached did not see its arrival", fix: fixGates}
			case !isReached:
				return &diagnosis{
					fault: "the handler was never called", inBroker: true,
					fix: "the gates work; if the adapter's drain starts the deliveries, look into the broker's threads",
				}
			}
			return nil
		},
		hang: diagnosis{
			fault: "a call or the end of the broker hangs", inBroker: true,
			fix: "all gates were open; look for a deadlock in the broker",
		},
	},
	{
		// The last reached waits for the handler, so that the request ends with open gates and idle threads.
		about: "a closed gate holds up only its handler",
		calls: `["open","b"], ["subscribe","t","s",[{"do":[["gate","a"],["create_topic","u"],["gate","b"]]}]],
			["publish","t","x"], ["drain"], ["reached","a",1],
			["publish","t","y"], ["drain"], ["create_topic","u"], ["open","a"], ["reached","b",2]`,
		judge: func(results []Result) *diagnosis {
			switch {
			case !is(results[4], nil):
				return &diagnosis{fault: "reached did not see an arrival at a closed gate", fix: fixGates}
			case !is(results[7], true):
				return &diagnosis{fault: "the handler passed a closed gate", fix: fixGates}
			case !is(results[9], nil):
				return &diagnosis{fault: "the handler did not go on after open", fix: fixGates}
			}
			return nil
		},
		hang: diagnosis{
			fault: "publish, drain or create_topic waits for a stuck handler", inBroker: true,
			fix: "the broker must not do that (PS-21); but first check that the adapter creates it with threads, " +
				"and that gate holds no lock while it waits, and wakes up after open",
		},
	},
	{
		about: "the gates open at the end of a request",
		calls: `["subscribe","t","s",[{"do":[["gate","a"],["gate","b"]]}]],
			["publish","t","x"], ["drain"], ["reached","a",1]`,
		judge: func([]Result) *diagnosis { return nil },
		hang: diagnosis{
			fault: "a handler still waits at its gate",
			fix:   "at the end of each request, open all gates, also for later arrivals, and then end the threads",
		},
	},
	{
		// If reached fails, the last drain and gate show whether the broker retries at all.
		about: "a failed message comes again while reached waits",
		calls: `["open","a"], ["subscribe","t","s",[{"times":1,"ret":false},{"do":[["gate","a"],["open","b"]]}]],
			["publish","t","x"], ["drain"], ["reached","a",1], ["drain"], ["gate","b"]`,
		judge: func(results []Result) *diagnosis {
			if is(results[4], nil) {
				return nil
			}
			return &diagnosis{fault: "it came only after another drain", fix: fixDrain}
		},
		hang: diagnosis{
			fault: "it did not even come after another drain", inBroker: true,
			fix: "the broker must offer it again (PS-21)",
		},
	},
}

// is reports whether a call has returned the value.
func is(r Result, value any) bool { return r.Error == "" && wire.Equal(value, r.Value) }

// checkLanes stops at the first fault, because the later checks would only wait.
func (x *examination) checkLanes(ctx context.Context) (findings []Finding) {
	for _, c := range lanesChecks {
		var found *diagnosis
		f := x.check(ctx, c.about, fixLanes, func() (err error) {
			found, err = c.run(ctx, x.adapter)
			return err
		})
		if found != nil {
			f.Fault, f.Fix, f.InBroker = found.fault, found.fix, found.inBroker
		}
		if findings = append(findings, f); f.Fault != "" {
			break
		}
	}
	return findings
}

// run returns an error if the adapter has ended, and a diagnosis if the check knows the reason of a fault.
func (c lanesCheck) run(ctx context.Context, a *Adapter) (*diagnosis, error) {
	request := requestOf(300, "pubsub", `[[{"dispatcher":"lanes"}], ["create_topic","t"], `+c.calls+`]`)
	response, err := a.Do(ctx, request)
	var timeout *Timeout
	switch {
	case errors.As(err, &timeout):
		return &diagnosis{fmt.Sprintf("%s (%v)", c.hang.fault, err), c.hang.fix, c.hang.inBroker}, err
	case err != nil:
		return nil, err
	case response.New != nil:
		return &diagnosis{fault: "the constructor returned " + response.New.text(), fix: fixLanes}, nil
	}
	for i, result := range response.Results[0] {
		op := request.Threads[0][i].Op
		if result.Error != "" && (op == "create_topic" || op == "subscribe" || op == "publish") {
			return &diagnosis{fault: op + " returned " + result.text(), fix: "with threads, too, this call must succeed"}, nil
		}
	}
	return c.judge(response.Results[0][1:]), nil
}
