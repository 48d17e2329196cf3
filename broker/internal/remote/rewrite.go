package remote

// A PageReader is the [BlockReader] of a cluster. Its blocks are in pages, and short blocks may share a page. In a
// file, each block counts as a page, whose number is the block's offset.
type PageReader interface {
	BlockReader
	// PageOf returns the number of the block's first page, and the bytes from that page's start to the block's end.
	PageOf(Block) (number, end int64)
	// HasLost reports whether a page of the block counts as lost.
	HasLost(Block) bool
}

// A SparsePage is a page of which less than two thirds are needed. Its sizes are estimates.
type SparsePage struct {
	Number       int64
	Size, Needed int64
}

// Waste returns the bytes that a rewrite of the pages would free.
func Waste(pages []SparsePage) (bytes int64) {
	for _, p := range pages {
		bytes += p.Size - p.Needed
	}
	return bytes
}

// A Rewrite says which sparse pages a checkpoint of a cluster rewrites. It is in the log, so all replicas rewrite the
// same pages, whatever their caches hold. The zero value rewrites nothing.
type Rewrite struct {
	Pages    []int64 // a page that is not sparse by then stays
	MaxBytes int64   // the checkpoint begins no further block after it has copied this many bytes
}
