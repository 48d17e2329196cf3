package adapter

import (
	"context"
	"errors"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// oneCall ends with calls_of, after one call of a handler with the payload x.
const oneCall = `[[], ["create_topic","t"], ["subscribe","t","a",[]], ["publish","t","x"], ["drain"], ["calls_of","t","a"]]`

// probeForm sets [Hello.ShortForm]. The hello cannot say it, because adapters with both forms
// have the same hello. A wrong answer of any other kind is left to the cases.
func (a *Adapter) probeForm(ctx context.Context) error {
	if !slices.Contains(a.hello.Systems, "pubsub") {
		return nil
	}
	response, err := a.Do(ctx, requestOf(0, "pubsub", oneCall))
	if broke := (*Break)(nil); errors.As(err, &broke) {
		return &Crash{How: "broke the protocol"} // not a Break, because the cases of other systems can still run
	}
	if err != nil || response.New != nil {
		return err
	}
	results := response.Results[0]
	a.hello.ShortForm = wire.Equal([]any{"x"}, results[len(results)-1].Value)
	return nil
}

// Implied returns the features that the adapter has without naming them. The option
// block_timeout is as old as the long form of calls_of, and older than its feature.
func (h Hello) Implied() []string {
	if h.ShortForm || !slices.Contains(h.Systems, "pubsub") {
		return nil
	}
	return []string{surface.BlockTimeout}
}

// reportShortForm returns a finding without a fault if the adapter has the short form.
func (x *examination) reportShortForm(ctx context.Context) []Finding {
	if x.adapter == nil {
		return nil
	}
	if x.adapter.probeForm(ctx) != nil {
		x.adapter = nil // it has ended, and the checks of handlers have said why
	} else if x.adapter.hello.ShortForm {
		return []Finding{{About: "calls_of returns only payloads; with [offset, payload, attempt], the cases test more"}}
	}
	return nil
}
