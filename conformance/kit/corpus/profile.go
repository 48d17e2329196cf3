package corpus

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// FindProfile returns the profile that the features and the calls of the case belong to.
func (c *Case) FindProfile() profile.Profile {
	p := profile.OfFeatures(c.System, c.Needs...)
	if p > profile.Strict { // no call can belong to a later profile than these features
		return p
	}
	tracker := profile.NewTracker(c.System, c.New, c.Options, nil)
	switch hasThreads := slices.Contains(c.Needs, surface.PubSubThreads); {
	case hasThreads && maps.Equal(c.Options, profile.Lanes):
		tracker = profile.NewLanesTracker()
	case hasThreads || len(c.Threads) > 0:
		p = max(p, profile.OfThreads(c.System))
	}
	for _, step := range c.Sequence() {
		tracker.Add(step.Call.Op, step.Call.Args)
	}
	for _, call := range slices.Concat(c.Threads...) {
		tracker.Add(call.Op, call.Args)
	}
	return max(p, tracker.Profile())
}
