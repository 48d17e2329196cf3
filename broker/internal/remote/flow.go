package remote

import "context"

// A Flow tells a cluster's client what a call does with records, so that a send and a worker's call can share a
// request. It affects only when the call is sent. The zero value stands for any other call.
type Flow struct {
	Direction Direction
	Topic     string
}

// A Direction says whether records enter a topic or leave it.
type Direction int

// The directions of a [Flow].
const (
	NoDirection Direction = iota
	In                    // the call sends one record
	Out                   // the call settles and takes records, for a member that has an idle worker
)

type flowKey struct{}

// WithFlow returns a context for one call of [Client.Call].
func WithFlow(ctx context.Context, flow Flow) context.Context {
	return context.WithValue(ctx, flowKey{}, flow)
}

// FlowOf returns the flow that [WithFlow] has put into the context, or the zero value.
func FlowOf(ctx context.Context) Flow {
	flow, _ := ctx.Value(flowKey{}).(Flow)
	return flow
}
