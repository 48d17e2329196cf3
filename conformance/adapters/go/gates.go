package main

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// gates hold up the handlers of a case.
type gates struct {
	over   context.Context // opens all gates when it ends
	gaveUp atomic.Bool     // a step reached has failed, so the later ones fail at once

	mu     sync.Mutex // guards byName and the arrivals
	byName map[string]*gate
}

type gate struct {
	arrivals int
	opened   context.Context
	open     context.CancelFunc
}

// gateOperations returns the steps for new gates, which all open when the context ends.
func gateOperations(over context.Context) map[string]any {
	g := &gates{over: over, byName: map[string]*gate{}}
	return map[string]any{"gate": g.pass, "reached": g.reached, "open": g.open}
}

// find requires the lock.
func (g *gates) find(name string) *gate {
	if g.byName[name] == nil {
		made := &gate{}
		made.opened, made.open = context.WithCancel(g.over)
		g.byName[name] = made
	}
	return g.byName[name]
}

func (g *gates) pass(name string) error {
	g.mu.Lock()
	found := g.find(name)
	found.arrivals++
	g.mu.Unlock()
	<-found.opened.Done()
	return nil
}

func (g *gates) reached(name string, count int) error {
	if g.gaveUp.Load() {
		return gocall.Misuse("the adapter has already waited in vain")
	}
	err := eventually(&g.mu, func() bool { return g.find(name).arrivals >= count })
	if err != nil {
		g.gaveUp.Store(true)
	}
	return err
}

func (g *gates) open(name string) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.find(name).open()
	return nil
}
