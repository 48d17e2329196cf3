package main

import (
	"errors"
	"time"
)

// fanOut measures the figure cpu: the CPU time of a process for one delivery of pub-sub or another library.
//
// The process is the program fanout of the language. Its arguments are QUEUE SUBSCRIBERS, and it reads the same lines
// as a side, but never pauses. It publishes STEP messages of 100 bytes and waits until all subscribers have handled
// them, again and again until the duration is over. Then it prints the deliveries that were due since its start, the
// deliveries that its handlers have counted, and 0. A topic retains 1,000 messages, so STEP is at most 1,000.
// A QUEUE is one of:
//
//	drain              pub-sub with the synchronous dispatcher
//	drain+N            the same beside N topics whose subscription has had its message; only in Python
//	lanes, pool        pub-sub with this dispatcher, and wait_idle; not in C++
//	plain              in Go a plain broker; in Python a queue.Queue and a thread for each subscriber
//	watermill          gochannel, in Go
//	pyee               an EventEmitter, in Python
//	signals2           a signal of Boost, in C++
func fanOut(language, queue, subscribers string, messages int) (figures, error) {
	return measureCPU("fanout", language, messages, queue, subscribers)
}

// measureCPU returns the figure cpu of a program that answers like a side. It runs for a second, after a warm-up.
func measureCPU(program, language string, step int, args ...string) (_ figures, err error) {
	command, err := programCommand(program, language)
	if err != nil {
		return nil, err
	}
	c, err := launch(append(command, args...))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	s := &side{child: c}
	if _, err := s.run(step, 0, 200*time.Millisecond); err != nil {
		return nil, err
	}
	r, err := s.run(step, 0, time.Second)
	if err != nil {
		return nil, err
	}
	return figures{"cpu": r.cpu / r.records}, nil
}
