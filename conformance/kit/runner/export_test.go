package runner

import "time"

// LimitSearches changes the longest time that the check of a history may take.
func LimitSearches(limit time.Duration) (restore func()) {
	before := searchLimit
	searchLimit = limit
	return func() { searchLimit = before }
}
