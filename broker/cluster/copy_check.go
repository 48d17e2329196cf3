package cluster

// Reading all copies can take much longer than a client waits for an answer. So the replica reads in the background,
// and the client keeps asking how far it is.

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// maxCopyChecks bounds the memory and the connections of the checks that one replica runs at once.
const maxCopyChecks = 4

// A Copy says what a check has found in the data of one server.
type Copy = protocol.Copy

// A CopyCheck is what a [Log] needs from its replica to check its copies.
type CopyCheck struct {
	// Pages returns the stored pages that the broker needs now. A copy must have the pages that are needed both before
	// and after it is read.
	Pages func() (map[pages.ID]bool, error)
	Read  func(bytes int) // gets the progress
}

// A runningCheck is a check of the copies. The replica's mu guards all fields but read.
type runningCheck struct {
	read   atomic.Int64
	isDone bool
	copies []Copy
	err    error
	cancel context.CancelFunc
	expiry *time.Timer // ends the check if its client stays away
}

// The caller of these methods holds h.mu.

// checkCopies begins the check with this ID if it is new, and answers with its progress.
func (h *queryHandler) checkCopies(p pending, id uint64) {
	if h.checks[id] == nil && !h.startCopyCheck(id) {
		p.answer(&protocol.Answer{Busy: true})
		return
	}
	c := h.checks[id]
	c.expiry.Reset(answerLife)
	if c.err != nil {
		p.answer(&protocol.Answer{Error: &remote.Error{Text: c.err.Error()}})
		return
	}
	progress := protocol.CopyProgress{Read: c.read.Load(), IsDone: c.isDone, Copies: c.copies}
	p.answer(&protocol.Answer{Data: p.level.Append(nil, progress)})
}

// startCopyCheck returns false if too many checks run.
func (h *queryHandler) startCopyCheck(id uint64) bool {
	running := 0
	for _, c := range h.checks {
		if !c.isDone {
			running++
		}
	}
	if running >= maxCopyChecks {
		return false
	}
	ctx, cancel := context.WithCancel(context.Background())
	c := &runningCheck{cancel: cancel}
	c.expiry = time.AfterFunc(answerLife, func() {
		cancel()
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.checks, id)
	})
	h.checks[id] = c
	wanted := CopyCheck{Pages: h.pager.storedPages, Read: func(n int) { c.read.Add(int64(n)) }}
	go func() {
		copies, err := h.log.CheckCopies(ctx, wanted)
		h.mu.Lock()
		defer h.mu.Unlock()
		c.isDone, c.copies, c.err = true, copies, err
	}()
	return true
}

// storedPages is [CopyCheck.Pages]. Its caller does not hold p.mu.
func (p *pager) storedPages() (map[pages.ID]bool, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.healthy.Load() { // its state may be outdated or dropped
		return nil, errors.New("the replica cannot use the log")
	}
	stored := map[pages.ID]bool{}
	if table := p.state.Pages; table != nil {
		pinned := p.state.Reader.Pinned()
		for _, id := range table.Without(&pages.Table{}) {
			if pinned[id] == nil {
				stored[id] = true
			}
		}
	}
	return stored, nil
}
