package cluster

import (
	"context"
	"errors"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Intact is for package transfer. It has the brokers of one instant, without members and without what lost pages had.
type Intact struct {
	archive.Head
	Clients int
	Damage  remote.Damage
	Unread  error // why the replica could not read the stored snapshot and log, or nil

	Event   remote.FileMachine // nil if there is no event broker; its methods fetch pages
	Blocks  remote.BlockReader // of Event
	Message remote.Machine     // nil if there is no message broker
}

// Check reads all pages through a replica, holds only a few of them in memory, and calls use with the intact state. If
// a page is deleted or lost meanwhile, use fails or ends there, and Check starts again. begin returns the meter for
// the reads of an attempt, and gets their size.
func (m *Move) Check(ctx context.Context, begin func(size int64) remote.Meter, use func(*Intact) error) error {
	for {
		c := check{Move: m, id: random.System.Uint64()}
		err := c.run(ctx, begin, use)
		if mustRepeat := c.isOutdated || errors.Is(err, errAnswerLost); err == nil || !mustRepeat {
			return ctxerr.Add(ctx, err)
		}
	}
}

// CheckCopies has a replica read the copy of each server. It returns nil if the cluster has only one copy.
func (m *Move) CheckCopies(ctx context.Context, read remote.Meter) ([]Copy, error) {
	q := protocol.Query{ID: random.System.Uint64(), Copies: true}
	for reported := int64(0); ; sleep(ctx, retryPause) {
		var progress protocol.CopyProgress
		a, err := m.sender.fetch(ctx, q, m.timeout)
		if err == nil {
			err = m.sender.level.Decode(a.Data, &progress)
		}
		if err == nil && progress.Read > reported { // a replica that takes over begins again
			err = read(progress.Read - reported)
			reported = progress.Read
		}
		if err != nil || progress.IsDone {
			return progress.Copies, ctxerr.Add(ctx, err)
		}
	}
}

// A check is one attempt of [Move.Check].
type check struct {
	*Move
	id         uint64 // of its queries
	read       remote.Meter
	hasListed  bool // the list of the damage is complete
	isOutdated bool // a page has gone since then
}

func (c *check) run(ctx context.Context, begin func(int64) remote.Meter, use func(*Intact) error) (err error) {
	defer pages.Catch(&err)
	startErr := c.sender.query(ctx, protocol.Query{Disk: true, Paged: true}, c.timeout, io.Discard)
	s, err := c.readState(ctx)
	if err != nil {
		return err
	}
	s.Reader.Mode = pages.Marking
	s.Reader.Cache = pages.NewCache(exportCache, func(name string) ([]byte, error) { return c.getPage(ctx, name) })
	intact := &Intact{Head: s.Head(), Clients: s.Users(), Blocks: checkReader{s.Reader}}
	if errors.Is(startErr, broker.ErrDamaged) {
		intact.Damage.Faults = []string{"a new replica may not start, so make a backup before any running replica " +
			"stops; these still have the state. Cause: " + startErr.Error()}
	} else {
		intact.Unread = startErr
	}
	if m := s.Paged(); m != nil {
		c.read = begin(m.Stored())
		if s.Pages != nil {
			m.ExpectDamage()
		}
	}
	s.EndSessions()
	intact.Message = s.Machines[archive.Message]
	if m := s.Paged(); m != nil {
		has := s.Settings[archive.Event]
		options := broker.Options(has.Limits)
		saved := m.State(codec.Latest)
		intact.Event, err = private.NewFileMachine(has.Limit, options, intact.Blocks, codec.Latest, saved)
		if err != nil {
			return err
		}
		intact.Event.DropDamaged(&intact.Damage)
	}
	c.hasListed = true
	return use(intact)
}

func (c *check) readState(ctx context.Context) (s *state.State, err error) {
	err = c.readAnswer(ctx, protocol.Query{ID: c.id, Paged: true}, func(from io.Reader) (err error) {
		s, err = state.Read(codec.Latest, from)
		return err
	})
	return s, err
}

func (c *check) getPage(ctx context.Context, name string) ([]byte, error) {
	a, err := c.sender.fetch(ctx, protocol.Query{ID: c.id, Page: name}, c.timeout)
	if err != nil {
		return nil, err
	}
	if len(a.Data) == 0 {
		c.isOutdated = c.hasListed
		return nil, pages.ErrMissing
	}
	return a.Data, c.read(int64(len(a.Data)))
}

// A checkReader turns the panic of a failed fetch, a [pages.ReadError], into a [remote.BlockError], which the writer of
// a copy catches in order to clean up. It returns an error only for a lost page, because the broker goes on after some
// errors.
type checkReader struct{ pages *pages.Reader }

func (r checkReader) Get(b remote.Block) (string, error) {
	var failure error
	defer func() {
		if failure != nil {
			panic(remote.BlockError{Err: errors.Unwrap(failure)})
		}
	}()
	defer pages.Catch(&failure)
	return r.pages.Get(b)
}
