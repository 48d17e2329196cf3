package adapter

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Finding is the result of one check of an adapter.
type Finding struct {
	About string
	Fault string // "" if there is none
	Fix   string // how to fix the fault

	InBroker bool // the fault is probably not the adapter's

	// Of the calls that have shown the fault.
	System  string
	Profile profile.Profile

	Stderr string // the end of its standard error, if the adapter ended
}

// Examine looks for the mistakes of new adapters. The first finding is about the hello. If
// that fails, there are no others. An adapter that ends in a check is started again.
// It makes only the calls that the profiles allow.
func Examine(ctx context.Context, c Command, timeout time.Duration, profiles profile.Selection) []Finding {
	x := &examination{command: c, timeout: timeout, profiles: profiles}
	defer func() { _ = x.close(ctx) }() // finish has checked the end
	const fix = "check that the command starts your program; " +
		"answer the first line with the hello that the protocol describes, and flush the output"
	if f := x.check(ctx, "hello", fix, func() error { return nil }); f.Fault != "" {
		return []Finding{f}
	}
	hello := x.adapter.Hello()
	findings := []Finding{{About: fmt.Sprintf("hello from %s, systems %v, features %v", hello.Surface, hello.Systems, hello.Features)}}
	findings = append(findings, x.checks(ctx, hello)...)
	return append(findings, x.finish(ctx))
}

type examination struct {
	command  Command
	timeout  time.Duration
	profiles profile.Selection
	adapter  *Adapter // nil if none is running
}

func (x *examination) start(ctx context.Context) error {
	if x.adapter != nil {
		return nil
	}
	a, err := Start(ctx, x.command, x.timeout)
	if err == nil {
		x.adapter = a
	}
	return err
}

func (x *examination) checks(ctx context.Context, hello Hello) []Finding {
	var findings []Finding
	for i, c := range checks {
		var f Finding
		for _, r := range c.requests(hello, i+1) {
			p := max(c.profile, r.profile())
			if f.Fault != "" || p > x.profiles.Last(r.System) {
				continue
			}
			f = x.check(ctx, c.about, c.fix, func() error {
				_, err := x.adapter.compare(ctx, r, x.profiles)
				if errors.Is(err, errInExtension) {
					p = x.profiles.Last(r.System)
				}
				return err
			})
			f.System, f.Profile = r.System, p
		}
		if f.About != "" {
			findings = append(findings, f)
		}
	}
	findings = append(findings, x.check(ctx, "errors of the adapter differ from those of the broker",
		"return the full name of the type of each error, not always the same name",
		func() error { return x.adapter.Probe(ctx) }))
	if hello.Has("pubsub") && hello.Has(surface.PubSubThreads) {
		findings = append(findings, x.checkLanes(ctx)...)
	}
	hasThreads := func(system string) bool { return profile.OfThreads(system) <= x.profiles.Last(system) }
	if !hello.Serial && (slices.ContainsFunc(hello.Systems, hasThreads) || hello.Has(surface.PubSubThreads)) {
		findings = append(findings, x.check(ctx, "threads make calls at the same time",
			`make the calls in "before", then those of all threads at the same time, and add "at": [time of the call, time of its return] `+
				`to each result, from one clock that counts nanoseconds; or add "serial": true to the hello`,
			func() error { return x.adapter.compareThreads(ctx) }))
	}
	return append(findings, x.check(ctx, "several requests may wait",
		"answer requests in the order of their lines, each with its own id; do not lose lines that were read ahead",
		func() error { return x.adapter.pipelined(ctx) }))
}

// check starts the adapter if necessary, and runs one check.
func (x *examination) check(ctx context.Context, about, fix string, run func() error) Finding {
	err := x.start(ctx)
	if err == nil {
		err = run()
	}
	if err == nil {
		return Finding{About: about}
	}
	f := Finding{About: about, Fault: err.Error(), Fix: fixFor(err, fix)}
	var broke *Break
	if x.adapter == nil && errors.As(err, &broke) {
		f.Stderr = broke.Stderr
	}
	if x.adapter != nil && x.adapter.gone {
		f.Stderr = x.adapter.Stderr()
		x.adapter = nil
	}
	return f
}

// finish checks how the adapter ends.
func (x *examination) finish(ctx context.Context) Finding {
	return x.check(ctx, "the adapter ends with its input",
		"exit with status 0 at the end of standard input, and write nothing after the last answer", func() error { return x.close(ctx) })
}

func (x *examination) close(ctx context.Context) error {
	if x.adapter == nil {
		return nil
	}
	return x.adapter.Close(ctx)
}

// fixFor returns the fix for this kind of error, or otherwise the fix of the check.
func fixFor(err error, otherwise string) string {
	var timeout *Timeout
	var crash *Crash
	switch {
	case errors.Is(err, errNotJSON):
		return "something else prints to standard output: send it to standard error"
	case errors.Is(err, errInExtension):
		return "also return the parts that the extension adds to this result"
	case errors.As(err, &timeout):
		return "read one line at a time, not the whole input, and flush standard output after every answer"
	case errors.As(err, &crash):
		return "see standard error for the reason; catch every error of a call"
	}
	return otherwise
}

// pipelined sends several requests before it reads the first answer.
func (a *Adapter) pipelined(ctx context.Context) error {
	const requests = 3
	defer context.AfterFunc(ctx, a.process.kill)()
	deadline := time.Now().Add(a.timeout)
	system := a.hello.Systems[0]
	for id := range int64(requests) {
		line, err := requestOf(100+id, system, first[system]).encode()
		if err == nil {
			err = a.process.write(line, deadline)
		}
		if err != nil {
			return a.fault(err)
		}
	}
	for id := range int64(requests) {
		line, err := a.process.read(deadline)
		if err != nil {
			return a.fault(err)
		}
		if _, err := requestOf(100+id, system, first[system]).parse(line); err != nil {
			a.discard()
			return err
		}
	}
	return nil
}
