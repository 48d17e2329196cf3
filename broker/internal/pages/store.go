// Package pages keeps the blocks of a cluster's event broker outside the memory of its replicas.
//
// At a checkpoint, a [Writer] packs the new blocks into numbered pages, and makes a [Table] of the pages that are still
// needed. A [Store] keeps the pages, and a [Reader] fetches them through a [Cache]. A page never changes, and a page
// that one checkpoint does not need is never needed again.
//
// The results of calls depend on the blocks. So what a Writer makes of its arguments is part of the stored format.
package pages

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
)

// ErrMissing means that the store has answered, and lacks the page.
var ErrMissing = errors.New("the page is missing or damaged")

// A Store is the part of a cluster's log that keeps the pages and the snapshots. Its methods are called concurrently.
// If the servers are full, PutPage and SaveAfter fail with broker.ErrDiskFull.
type Store interface {
	// PutPage stores a page. It may be repeated, and then replaces a damaged copy.
	PutPage(ctx context.Context, name string, data []byte) error
	// GetPage fails with [ErrMissing] if the store lacks the page. The caller does not change the data.
	GetPage(ctx context.Context, name string) ([]byte, error)
	// DeletePage returns nil also for a missing page.
	DeletePage(ctx context.Context, name string) error
	// ListPages returns the names of all pages. It may be slow.
	ListPages(ctx context.Context) ([]string, error)
	// Snapshots describes the two snapshots that the log keeps.
	Snapshots(ctx context.Context) (Index, error)
	// SaveAfter saves a snapshot, but does nothing unless newest is still the newest one. The log keeps two snapshots,
	// and drops the entries that the older one covers. Several replicas may save at once.
	SaveAfter(ctx context.Context, newest, next Snapshot, write func(io.Writer) error) error
}

// An Index has the snapshots of a log. A missing one is zero.
type Index struct{ Newest, Older Snapshot }

// A Snapshot describes the state at a position of the log.
type Snapshot struct {
	Through uint64 // the position
	Sum     uint64 // of the event broker's state and its pages; 0 for a snapshot below level 7, which has all records
	Bytes   int64  // of the blocks
}

// parallelRequests is the number of requests that [Each] makes at once.
const parallelRequests = 4

// Each calls request for each page, a few at a time. It stops at the first error.
func Each(ids []ID, request func(ID) error) error {
	var taken atomic.Int64
	var failure atomic.Pointer[error]
	var workers sync.WaitGroup
	for range min(parallelRequests, len(ids)) {
		workers.Go(func() {
			for n := taken.Add(1); n <= int64(len(ids)) && failure.Load() == nil; n = taken.Add(1) {
				if err := request(ids[n-1]); err != nil {
					failure.CompareAndSwap(nil, &err)
				}
			}
		})
	}
	workers.Wait()
	if err := failure.Load(); err != nil {
		return *err
	}
	return nil
}
