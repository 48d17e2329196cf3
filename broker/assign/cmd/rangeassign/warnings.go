package main

import (
	"fmt"
	"io"
	"regexp"
)

// maxWarnings is how many warnings are printed. Others are counted.
const maxWarnings = 10

// usualInstance matches the usual instance IDs. Any other may be a comment without #.
var usualInstance = regexp.MustCompile(`^[\pL\pN._]`)

// warn describes input that is valid, but probably a mistake that changes the assignment.
func (g *group) warn(w io.Writer) {
	if len(g.members) == 0 {
		fmt.Fprintf(w, "rangeassign: warning: %s: no line begins with member, so nothing is assigned\n", g.source)
	}
	count := 0
	warn := func(member, format, name string) {
		count++
		if count <= maxWarnings {
			fmt.Fprintf(w, "rangeassign: warning: %s: line %d: %s\n", g.source, g.memberLines[member],
				fmt.Sprintf(format, name))
		}
	}
	missing := map[string]bool{}
	for _, m := range g.members {
		if m.InstanceID != nil && !usualInstance.MatchString(*m.InstanceID) {
			warn(m.ID, "%.64q counts as an instance ID; a comment begins with #", *m.InstanceID)
		}
		for _, topic := range m.Topics {
			if _, known := g.partitions[topic]; !known && !missing[topic] {
				missing[topic] = true
				warn(m.ID, "the topic %s has no line of its own, so it is ignored",
					fmt.Sprintf("%.64s", printable(topic)))
			}
		}
	}
	if count > maxWarnings {
		fmt.Fprintf(w, "rangeassign: %d more warnings\n", count-maxWarnings)
	}
}
