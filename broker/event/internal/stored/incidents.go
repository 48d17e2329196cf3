package stored

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// Incidents are the last deliveries of a record that have ended with their process (CL-05). A crash is the
// number of the call that has reported the loss. Incidents are replaced and never changed, so copies share them.
type Incidents struct {
	Crashes        []int64          // in which it has lost an attempt (CL-05)
	OverdueCrashes []int64          // in which it had an overdue handler (CL-11)
	Returns        []remote.Session // only at level 8: from which it has returned in a row
}

// Copy returns the value, or the zero value if i is nil. It shares the lists.
func (i *Incidents) Copy() Incidents {
	if i == nil {
		return Incidents{}
	}
	return *i
}

// OrNil returns nil if all lists are empty, so that most records store nothing.
func (i *Incidents) OrNil() *Incidents {
	if len(i.Crashes)+len(i.OverdueCrashes)+len(i.Returns) == 0 {
		return nil
	}
	return i
}
