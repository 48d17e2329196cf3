package pages

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// The limits of one [remote.Rewrite].
const (
	// maxFetches is low, because a replica fetches under its lock, one page at a time.
	maxFetches = 16
	// maxRewritten is above the number of pages that workers read between two checkpoints, so that rewrites keep up.
	maxRewritten = 512
)

var _ remote.PageReader = (*Reader)(nil)

// PageOf implements [remote.PageReader].
func (*Reader) PageOf(b remote.Block) (number, end int64) {
	return b.Offset / maxContent, b.Offset%maxContent + b.Size
}

// ChooseRewrite returns the first of the sparse pages that fit the limits. A page mostly becomes sparse just after
// workers have read it, so it is still in memory, here and in the other replicas.
func (r *Reader) ChooseRewrite(sparse []remote.SparsePage, maxBytes int64) remote.Rewrite {
	var chosen []int64
	var bytes, fetches int64
	for _, p := range sparse {
		if bytes >= maxBytes || len(chosen) == maxRewritten {
			break
		}
		missing := r.countMissing(p)
		if missing == 0 || fetches < maxFetches {
			chosen = append(chosen, p.Number)
			bytes += p.Needed
			fetches += missing
		}
	}
	if chosen == nil {
		return remote.Rewrite{}
	}
	return remote.Rewrite{Pages: chosen, MaxBytes: maxBytes}
}

// countMissing returns the number of fetches for the page. A long block continues in further pages.
func (r *Reader) countMissing(p remote.SparsePage) (missing int64) {
	for number, last := pagesOf(remote.Block{Offset: p.Number * maxContent, Size: p.Size}); number <= last; number++ {
		if id := r.table.ID(number); r.pinned[id] == nil && r.Cache.Find(id) == nil {
			missing++
		}
	}
	return missing
}
