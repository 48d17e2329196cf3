package natscluster

// While a replica is frozen, its streams may be replaced. It must then answer no client, and leave the streams alone.
//
// New streams have another [origin], so no request can harm them. But the servers may also get back an earlier state of
// the same streams, from a copy of their disks. Therefore checkLog comes immediately before each request that could do
// harm there: replacing the index, purging the log, and replacing or deleting a page. That leaves two gaps. A replica
// that freezes after checkLog still makes the request. And the earlier state passes for the same log, once it has grown
// to the replica's position and until it is first cut.

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

// maxLogChecks allows for a leader that has not applied the entry yet, and for a replica that is reading on.
const maxLogChecks = 5

var errNotOwnLog = errors.New("the log lacks the last entry that this replica has read")

// A bookmark says how far a replica has read its log. All entries of a later log are younger.
type bookmark struct {
	position uint64    // 0 if the replica has read nothing
	time     time.Time // the highest time so far, because the servers' clocks may differ or go back
}

// isLater reports whether an entry is too young for its position.
func (b bookmark) isLater(position uint64, stored time.Time) bool {
	return position <= b.position && stored.After(b.time)
}

func (b bookmark) isIn(log jetstream.StreamState, o origin) bool {
	first, last := o.position(log.FirstSeq), o.position(log.LastSeq)
	return first <= b.position && b.position <= last && !b.isLater(first, log.FirstTime)
}

// A sharedBookmark is a bookmark for any number of goroutines.
type sharedBookmark struct {
	mu   sync.Mutex
	last bookmark
}

func (s *sharedBookmark) get() bookmark {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.last
}

func (s *sharedBookmark) advance(e cluster.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.last.position = max(s.last.position, e.Position)
	if e.Time.After(s.last.time) {
		s.last.time = e.Time
	}
}

// checkLog fails unless the log has the last entry that the replica has read. It also fails for a replica that is far
// behind, so only Tail can tell that the log was replaced.
func (l *streamLog) checkLog(ctx context.Context) error {
	for range maxLogChecks {
		read := l.read.get()
		if read.position == 0 {
			return nil
		}
		began := time.Now()
		limited, cancel := context.WithTimeout(ctx, answerTime)
		info, err := l.info(limited, "EB_", "")
		cancel()
		if err != nil {
			return fmt.Errorf("stream EB_%s: %w", l.name, err)
		}
		isFresh := since(began) < answerTime // the answer may have waited for a frozen process
		if isFresh && read.isIn(info.State, l.origin) {
			return nil
		}
		time.Sleep(retryPause)
	}
	return errNotOwnLog
}

// since is [time.Since], but includes the time in which the machine was suspended.
func since(t time.Time) time.Duration { return max(time.Since(t), time.Since(t.Round(0))) }
