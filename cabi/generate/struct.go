package main

import (
	"fmt"
	"regexp"
	"strings"
)

// A structure is a struct as the header declares it. A nested struct is replaced by its members.
type structure struct {
	name    string // "eb_event_rules"
	members []member
}

type member struct {
	ctype  string // "const char *"
	name   string // "path"
	length string // the macro with the length of an array, or ""
}

func (m member) isPointer() bool { return strings.HasSuffix(m.ctype, "*") }

var (
	structDefinition = regexp.MustCompile(`struct (eb_\w+) \{([^}]*)\}`)
	memberDefinition = regexp.MustCompile(`^([\w ]+[ *])(\w+)(?:\[(EB_\w+)\])?$`)
)

// parseStructs returns the structs of a header without comments, in their order.
func parseStructs(code string) ([]structure, error) {
	var structs []structure
	earlier := map[string][]member{} // by the name of the struct
	for _, match := range structDefinition.FindAllStringSubmatch(code, -1) {
		s := structure{name: match[1]}
		body := strings.TrimSuffix(strings.TrimSpace(match[2]), ";")
		for text := range strings.SplitSeq(body, ";") {
			text = strings.TrimSpace(text)
			parts := memberDefinition.FindStringSubmatch(text)
			if parts == nil {
				return nil, fmt.Errorf("%s: this command cannot read the member %q", s.name, text)
			}
			m := member{ctype: strings.TrimSpace(parts[1]), name: parts[2], length: parts[3]}
			if nested, ok := earlier[m.ctype]; ok && m.length == "" {
				s.members = append(s.members, nested...)
			} else {
				s.members = append(s.members, m)
			}
		}
		earlier[s.name] = s.members
		structs = append(structs, s)
	}
	return structs, nil
}
