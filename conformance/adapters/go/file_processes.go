package main

import (
	"errors"
	"os"
	"reflect"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/cabi/overlap"
)

// threadFlag follows --file in a process that makes the calls of one thread.
const threadFlag = "--thread"

// processes makes the calls of each thread of a concurrent case in a process of its own. All cases
// share the processes.
type processes struct {
	page     string // the path of a file with the meter that the processes share
	meter    *overlap.Meter
	children []*child
}

// atOnce is like the function atOnce. No process begins before all have opened the file. No process
// closes it before all have ended, because its members would leave.
func (p *processes) atOnce(path string, threads []any) (results []any, met int64, err error) {
	if err := p.start(len(threads)); err != nil {
		return nil, 0, err
	}
	children, before := p.children[:len(threads)], p.meter.Met()
	results = make([]any, len(threads))
	for _, phase := range []string{"open", "call", "close"} {
		for i, c := range children {
			request := object{"phase": phase}
			if phase == "open" {
				request["path"], request["number"], request["calls"] = path, int64(i), threads[i]
			}
			if err := c.send(request); err != nil {
				return nil, 0, err
			}
		}
		for i, c := range children {
			answer, err := c.receive()
			if err != nil {
				return nil, 0, err
			}
			if phase == "call" {
				results[i] = answer["results"]
			}
		}
	}
	return results, p.meter.Met() - before, nil
}

// start starts processes until there are at least count.
func (p *processes) start(count int) error {
	self, err := os.Executable()
	if err == nil && p.meter == nil {
		p.meter, err = sharedMeter(p.page)
	}
	for err == nil && len(p.children) < count {
		var c *child
		if c, err = startChild([]string{self, "--file", threadFlag}, "CONFORM_METER="+p.page, testVariable+"="+testModes); err == nil {
			p.children = append(p.children, c)
		}
	}
	return err
}

func (p *processes) close() (err error) {
	for _, c := range p.children {
		err = errors.Join(err, c.close())
	}
	return err
}

// runThread answers the requests of [processes.atOnce].
func runThread() error {
	meter, err := sharedMeter(os.Getenv("CONFORM_METER"))
	if err != nil {
		return err
	}
	var b *event.Broker
	var calls []func() (reflect.Value, error)
	return answerLines(os.Stdin, os.Stdout, func(request object) (_ object, err error) {
		switch request["phase"] {
		case "open":
			if b, err = openFile(request["path"].(string), int(request["number"].(int64)), file.Options{NoCreate: true}); err == nil {
				calls = system{operations: methodsByName(b)}.prepareAll(request["calls"].([]any))
			}
			return object{}, err
		case "call":
			return object{"results": timed(meter, machineClock, calls)}, nil
		}
		return object{}, b.Close()
	})
}

// sharedMeter returns a meter in a mapped file, which it creates if it is missing.
func sharedMeter(path string) (*overlap.Meter, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	page, err := mapShared(f, int(unsafe.Sizeof(overlap.Meter{})))
	return (*overlap.Meter)(page), err
}
