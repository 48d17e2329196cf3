package remote

// A LimitChange is the result of [SetMaxBytes].
type LimitChange struct {
	Before   int64 // the limit before the call
	Used     int64 // the bytes that count for the limit
	Capacity int   // of a partition
}

// A Resizable is a [Machine] in which a call can change the option MaxBytes.
type Resizable interface {
	// MaxBytes returns the current limit, which is not a part of [Machine.Snapshot].
	MaxBytes() int64
	// PossibleMaxBytes returns the limits that it has refused since [Paged.OnlyAdd]. With the undone settlements, it
	// may have accepted them, so clients may know them.
	PossibleMaxBytes() []int64
}

// A Counter is a [Machine] that tells how its snapshot grows and shrinks.
type Counter interface {
	// Records returns about how many records [Machine.Snapshot] would copy. It reads none.
	Records() int
}
