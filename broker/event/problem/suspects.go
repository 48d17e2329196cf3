package problem

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// suspectsOf returns the zero value if nothing holds up the group.
func (f *finder) suspectsOf(t *topic, g *base.GroupStatus) remote.Suspects {
	if g.Lag == 0 {
		return remote.Suspects{}
	}
	all := f.suspects()
	i := slices.IndexFunc(all, func(s remote.Suspects) bool { return s.Topic == t.name && s.Group == g.Name })
	if i < 0 {
		return remote.Suspects{}
	}
	return all[i]
}

// checkSuspects returns the problem of the records that wait because of crashes, if there is one.
func (f *finder) checkSuspects(t *topic, g *base.GroupStatus) []base.Problem {
	s := f.suspectsOf(t, g)
	if s.Records == 0 && s.Member == "" {
		return nil
	}
	p := base.Problem{
		Kind:    base.ProblemSuspects,
		Records: g.Lag,
		Advice: "Each suspect holds up others until its attempt ends; without a handler_timeout, for at most 15 " +
			"minutes. If you know which record hangs or crashes, reject it. A kill would count as another crash.",
	}
	var text []string
	if s.Records > 0 {
		p.Records = s.Records
		text = append(text, fmt.Sprintf("%s may have ended a process, so each process tries only one at a time.",
			figure.Count(s.Records, "record")))
	}
	if s.Member != "" {
		text = append(text, fmt.Sprintf("%s takes no other records, because its process runs a suspect of the group "+
			"%s of %s alone, or lets its handlers finish for that.", s.Member, s.PrimeGroup, s.PrimeTopic))
	}
	p.Text = strings.Join(text, " ")
	return []base.Problem{p}
}
