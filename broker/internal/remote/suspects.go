package remote

// Suspects says how the records that may have crashed a process hold up one group.
type Suspects struct {
	Topic, Group string
	Records      int // the group's own suspects

	// Member is the first member of the group whose connection runs or has booked a prime suspect, or empty. That
	// record belongs to PrimeGroup of PrimeTopic.
	Member, PrimeTopic, PrimeGroup string
}

// SuspectsOf returns the groups of an *event.Broker that suspects hold up. Package event sets it, like [DiskOf].
var SuspectsOf func(eventBroker any) ([]Suspects, error)
