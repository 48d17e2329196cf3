package remote

// Suspects says how the records that may have crashed a process or ended a worker hold up one group.
type Suspects struct {
	Topic, Group string
	Records      int // the group's own suspects

	// Member is the first member of the group whose process runs or has booked a prime suspect, or empty. That
	// record belongs to PrimeGroup of PrimeTopic.
	Member, PrimeTopic, PrimeGroup string

	// These are always empty. They stay, because clients of level 8 decode them.
	Returning      int          `level:"8"`
	FirstReturning []RecordName `level:"8"`
	Address        string       `level:"8"`
}

// A service or loop marks a release as a return with one of these reasons (SV-39). Prefetched records and the low-level
// calls have no such reason, so their releases are always free.
const (
	ReasonReturn  = "its worker has ended" // logs store it, and clients of level 8 also pass it to a leave
	ReasonRelease = "its handler has released it"
)

// MarksReturn reports whether the reason is one of these.
func MarksReturn(reason string) bool { return reason == ReasonReturn || reason == ReasonRelease }

// NoFreeReturn follows the reason of a return that is a failed attempt.
const NoFreeReturn = ", and the record has used up its three free returns"
