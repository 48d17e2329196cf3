// Package adapter runs an adapter, a program that makes calls on one implementation. It
// reads requests and writes answers, each on one line of JSON.
//
// Errors have one of three types. A [Crash] or a [Timeout] is the result of the current
// case. A [Break] means that the adapter does not follow the protocol. After any of
// them the adapter and all processes in its group have ended.
package adapter

import (
	"context"
	"errors"
	"os"
	"time"
)

// An Adapter is a running adapter. It must be closed, and used by one goroutine at a
// time.
type Adapter struct {
	process *process
	hello   Hello
	timeout time.Duration
	gone    bool
}

// Start starts an adapter and waits for its hello. The timeout applies to the hello, to
// each request, and to the exit. If ctx is done, the methods kill the adapter and
// return the error of ctx.
func Start(ctx context.Context, c Command, timeout time.Duration) (*Adapter, error) {
	p, err := start(c)
	if err != nil {
		return nil, err
	}
	a := &Adapter{process: p, timeout: timeout}
	line, err := a.exchange(ctx, []byte(helloLine))
	if err == nil {
		a.hello, err = parseHello(line)
	}
	if err != nil {
		return nil, a.helloFault(err)
	}
	return a, nil
}

// helloFault ends the adapter. A crash or a timeout before the hello is a Break,
// because it belongs to no case.
func (a *Adapter) helloFault(err error) error {
	a.discard()
	var crash *Crash
	var timeout *Timeout
	var fault *Break
	switch {
	case errors.As(err, &crash):
		fault = &Break{Reason: "it " + crash.How + " before its hello"}
	case errors.As(err, &timeout):
		fault = &Break{Reason: "no hello within " + timeout.After.String()}
	case !errors.As(err, &fault):
		return err
	}
	fault.Stderr = a.Stderr()
	return fault
}

// Hello returns the hello of the adapter.
func (a *Adapter) Hello() Hello { return a.hello }

// Stderr returns the end of what the adapter wrote to standard error since the last
// request.
func (a *Adapter) Stderr() string { return a.process.tail.text() }

// Do sends a request and reads the answer.
func (a *Adapter) Do(ctx context.Context, r Request) (Response, error) {
	line, err := r.encode()
	if err != nil {
		return Response{}, err
	}
	a.process.tail.clear()
	answer, err := a.exchange(ctx, line)
	if err != nil {
		return Response{}, err
	}
	response, err := r.parse(answer)
	if err != nil {
		a.discard()
	}
	return response, err
}

// exchange writes a line and reads one.
func (a *Adapter) exchange(ctx context.Context, line []byte) ([]byte, error) {
	defer context.AfterFunc(ctx, a.process.kill)()
	deadline := time.Now().Add(a.timeout)
	err := a.process.write(line, deadline)
	if err == nil {
		line, err = a.process.read(deadline)
	}
	if err == nil {
		return line, nil
	}
	fault := a.fault(err)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return nil, fault
}

// fault ends the adapter, and turns an error of its streams into a Crash, a Timeout or
// a Break.
func (a *Adapter) fault(err error) error {
	var broke *Break
	switch {
	case errors.As(err, &broke):
		a.discard()
		return broke
	case errors.Is(err, os.ErrDeadlineExceeded):
		a.discard()
		return &Timeout{After: a.timeout}
	}
	how, late := a.end(time.Now().Add(grace)) // it has closed its output, or does not read any more
	if late != nil {
		how = "closed its standard output and stayed"
	}
	return &Crash{How: how}
}

// discard kills the adapter.
func (a *Adapter) discard() { _, _ = a.end(time.Now()) }

func (a *Adapter) end(deadline time.Time) (string, error) {
	a.gone = true
	return a.process.end(deadline)
}

// Close ends the input of the adapter. It returns a Break if the adapter writes
// anything after that, or does not exit with status 0 in time. Closing an adapter that
// has ended does nothing.
func (a *Adapter) Close(ctx context.Context) error {
	if a.gone {
		return nil
	}
	defer context.AfterFunc(ctx, a.process.kill)()
	deadline := time.Now().Add(a.timeout)
	_ = a.process.stdin.Close()
	line, err := a.process.read(deadline)
	how, late := a.end(deadline)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case len(line) > 0 || err == nil:
		return broken(line, "it wrote to standard output after its last answer")
	case late != nil:
		return &Break{Reason: "it did not exit within " + a.timeout.String() + " of the end of its input"}
	case how != "exited with status 0":
		return &Break{Reason: "it " + how + " instead of 0 at the end of its input"}
	}
	return nil
}
