package report

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A WorseProfile is a profile whose verdict on a surface is worse than in an older report.
type WorseProfile struct {
	Name    string         `json:"name"`
	Surface string         `json:"surface"`
	Old     ProfileVerdict `json:"old"`
	New     ProfileVerdict `json:"new"`
}

func (p WorseProfile) String() string {
	return fmt.Sprintf("%s on %s: was %q, is now %q", p.Name, p.Surface, p.Old, p.New)
}

// bestFirst differs from [ProfileVerdicts] in "not applicable", because losing a whole profile is worse than passing it.
var bestFirst = []ProfileVerdict{ProfilePassed, ProfileSerial, ProfilePartial, ProfileAbsent, ProfileIncomplete, ProfileFailed}

// causes has the profiles in which a result got worse. The value says whether the broker is to blame: it has a new
// failure that is not known, or has lost something that a case needs.
type causes map[surfaceProfile]bool

type surfaceProfile struct{ surface, profile string }

func (c causes) add(surface, profile string, blamesBroker bool) {
	k := surfaceProfile{surface, profile}
	c[k] = c[k] || blamesBroker
}

// compareProfiles adds the verdicts that got worse, and fails the diff if the broker is to blame. A verdict without a
// cause does not count, because it also drops if a newer kit adds cases that do not apply to the broker.
func (d *Document) compareProfiles(old *Document, causes causes) {
	before := map[surfaceProfile]ProfileVerdict{}
	for _, s := range old.Surfaces {
		for _, p := range s.Profiles {
			before[surfaceProfile{s.Name, p.Name}] = p.Verdict
		}
	}
	for _, s := range d.Surfaces {
		for _, p := range s.Profiles {
			k := surfaceProfile{s.Name, p.Name}
			blamesBroker, hasCause := causes[k]
			was, now := slices.Index(bestFirst, before[k]), slices.Index(bestFirst, p.Verdict)
			if !hasCause || was < 0 || now <= was {
				continue
			}
			d.Diff.Worse = append(d.Diff.Worse, WorseProfile{p.Name, s.Name, before[k], p.Verdict})
			if blamesBroker {
				d.Exit = runner.ExitFailed
			}
		}
	}
}
