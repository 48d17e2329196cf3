package main

import (
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker/event/service"
)

// A closedService is what remains of a service after its handle is closed.
type closedService struct {
	handle uint64
	late   *service.LateSettlements
}

// maxClosedServices is how many of the last closed services can still warn.
const maxClosedServices = 64

// closedServices lets a late settlement warn although its loop has ended, which closes the handle (SV-37).
var closedServices closedServiceList

type closedServiceList struct {
	mu   sync.Mutex
	list []closedService // the oldest first
}

func (c *closedServiceList) add(handle uint64, late *service.LateSettlements) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.list) == maxClosedServices {
		c.list = slices.Delete(c.list, 0, 1)
	}
	c.list = append(c.list, closedService{handle, late})
}

// find returns nil if the handle is not among the last closed services.
func (c *closedServiceList) find(handle uint64) *service.LateSettlements {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, closed := range c.list {
		if closed.handle == handle {
			return closed.late
		}
	}
	return nil
}
