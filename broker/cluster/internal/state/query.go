package state

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Query calls a function that changes nothing. So a missing page is only an error. The mode is [pages.Lenient] or
// [pages.CachedOnly]. If Query returns a missed page, the function's results are void.
func (s *State) Query(mode pages.Mode, read func()) (missed *pages.ID, err error) {
	defer pages.Catch(&err)
	defer func() {
		missed = s.Reader.Missed
		s.Reader.Missed = nil
		s.Reader.Mode = pages.Strict
	}()
	s.Reader.Mode = mode
	read()
	return nil, nil
}

// PrepareQuery copies the event broker, and returns a function that answers the call from that copy. The function reads
// pages through this cache, and may run while the state goes on.
func (s *State) PrepareQuery(
	now time.Time, level codec.Level, call []byte, cache *pages.Cache,
) func() (remote.Result, error) {
	settings := s.Settings[archive.Event]
	saved := s.Paged().State(codec.Latest)
	copied := New()
	copied.Level = codec.Latest
	copied.Pages = s.Pages
	copied.Reader = s.Reader.Clone(cache)
	return func() (result remote.Result, err error) {
		defer pages.Catch(&err)
		if err := copied.ensureMachine(archive.Event, settings); err != nil {
			return result, err
		}
		if err := copied.resume(copied.Paged(), saved); err != nil {
			return result, err
		}
		return copied.Paged().Query(now, level, call), nil
	}
}
