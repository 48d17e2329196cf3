package cluster

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/random"
)

// reservePrefix begins the name of a page of the reserve. A [pages.ID] follows, with the page's size as its Number and
// a random Sum. So replicas with different options can take over each other's reserve.
const reservePrefix = "reserve-"

// A reserve holds space on the servers with pages of zeros. Letting it grow also shows how much is free, which a
// replica may not ask. Only one goroutine may use it, but any may read its size.
type reserve struct {
	store    pages.Store
	ids      map[pages.ID]bool
	size     atomic.Int64
	listedAt time.Time // zero if the store may have other pages than ids
	grownAt  time.Time // when this replica has last added pages, or found more
}

// list finds the reserve, and returns the names of all pages.
func (v *reserve) list(ctx context.Context) ([]string, error) {
	v.listedAt = time.Time{}
	names, err := v.store.ListPages(ctx)
	if err != nil {
		return nil, err
	}
	v.ids = map[pages.ID]bool{}
	v.listedAt = time.Now()
	var size int64
	for _, name := range names {
		if rest, found := strings.CutPrefix(name, reservePrefix); found {
			if id, ok := pages.ParseName(rest); ok {
				v.ids[id] = true
				size += id.Number
			}
		}
	}
	if v.size.Swap(size) < size {
		v.grownAt = time.Now()
	}
	return names, nil
}

// grow adds pages until the reserve has at least this size.
func (v *reserve) grow(ctx context.Context, size int64) error {
	if v.size.Load() >= size {
		return nil
	}
	defer func() { v.grownAt = time.Now() }()
	zeros := make([]byte, min(size/8+1, pages.MaxBlock))
	var added []pages.ID
	for n := v.size.Load(); n < size; n += int64(len(zeros)) {
		added = append(added, pages.ID{Number: int64(len(zeros)), Sum: random.System.Uint64()})
	}
	return v.change(added, func(name string) error { return v.store.PutPage(ctx, name, zeros) })
}

// isOverdrawn waits until the servers have counted the reserve, and reports whether it may exceed their quota.
func (v *reserve) isOverdrawn(ctx context.Context) bool {
	sleep(ctx, usageDelay-time.Since(v.grownAt))
	tested := pages.Sorted(v.ids)
	refusal := v.store.PutPage(ctx, reservePrefix+pages.ID{Number: 1, Sum: random.System.Uint64()}.String(), []byte{0})
	_, err := v.list(ctx) // the page may have fitted only because another replica has halved the reserve
	return refusal != nil || err != nil || slices.ContainsFunc(tested, func(id pages.ID) bool { return !v.ids[id] })
}

// shrink deletes pages until the reserve has at most this size.
func (v *reserve) shrink(ctx context.Context, size int64) error {
	ids := pages.Sorted(v.ids)
	count := 0
	for n := v.size.Load(); n > size && count < len(ids); count++ {
		n -= ids[count].Number
	}
	return v.change(ids[:count], func(name string) error { return v.store.DeletePage(ctx, name) })
}

// change makes a request that adds each new page, or deletes each known page.
func (v *reserve) change(ids []pages.ID, request func(name string) error) error {
	var mu sync.Mutex
	return pages.Each(ids, func(id pages.ID) error {
		err := request(reservePrefix + id.String())
		mu.Lock()
		defer mu.Unlock()
		switch {
		case err != nil:
			v.listedAt = time.Time{}
		case v.ids[id]:
			delete(v.ids, id)
			v.size.Add(-id.Number)
		default:
			v.ids[id] = true
			v.size.Add(id.Number)
		}
		return err
	})
}
