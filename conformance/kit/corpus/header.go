package corpus

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"gopkg.in/yaml.v3"
)

var (
	idForm     = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	clauseForm = regexp.MustCompile(`^[A-Z]{2}-[0-9]{2}$`)
)

// header reads id, why, spec and needs.
func (r *reader) header(c *Case, fields map[string]*yaml.Node) {
	c.ID = r.name(fields["id"], "id")
	if c.ID != "" && !idForm.MatchString(c.ID) {
		r.fail(fields["id"].Line, "id %q: lower-case letters, digits and single dashes expected", c.ID)
	}
	c.Why = r.name(unfold(fields["why"]), "why")
	c.Spec = r.names(fields["spec"], "spec")
	for _, clause := range c.Spec {
		if !clauseForm.MatchString(clause) {
			r.fail(fields["spec"].Line, "spec: %q is not the number of a clause, like EB-07", clause)
		}
	}
	if needs := fields["needs"]; needs != nil {
		c.Needs = r.names(needs, "needs")
	}
}

// unfold returns a text in block style (> or |) as one line. It returns any other node unchanged.
func unfold(n *yaml.Node) *yaml.Node {
	if n.Style&(yaml.FoldedStyle|yaml.LiteralStyle) == 0 {
		return n
	}
	line := *n // aliases share nodes
	line.Value = strings.Join(strings.Fields(n.Value), " ")
	return &line
}

// name reads a string with one line, which must not be empty.
func (r *reader) name(n *yaml.Node, what string) string {
	if n.Kind != yaml.ScalarNode || n.Value == "" || isNull(n) {
		r.fail(n.Line, "%s needs text, not %s", what, describe(n))
		return ""
	}
	s, _ := r.text(n).(string)
	if strings.ContainsFunc(s, unicode.IsControl) {
		r.fail(n.Line, "one line without control characters expected, not %s", describe(n))
	}
	return s
}

// names reads a list of different strings.
func (r *reader) names(n *yaml.Node, what string) []string {
	var list []string
	seen := map[string]bool{}
	for _, item := range r.items(n, what) {
		name := r.name(item, what)
		if seen[name] {
			r.fail(item.Line, "%s: %s is there twice", what, name)
		}
		list, seen[name] = append(list, name), true
	}
	return list
}

// ofServices lists the features that a case with services may name, although its calls do not show the need.
var ofServices = []string{surface.CloseWarning, surface.WorkerLog}

// deriveNeeds adds the features that the case uses, so the file need not name them. The file may not name others,
// because surfaces would miss a case that they can run.
func (r *reader) deriveNeeds(c *Case, needs *yaml.Node) {
	for _, feature := range c.Needs {
		switch {
		case !slices.Contains(surface.Features, feature):
			r.fail(needs.Line, "needs: there is no feature %s; delete the name, or correct it; the kit knows %s",
				feature, strings.Join(surface.Features, ", "))
		case slices.Contains(ofServices, feature) && r.needed[surface.Services]:
		case !r.needed[feature]:
			r.fail(needs.Line, "needs: nothing in this case needs %s", feature)
		}
	}
	for _, feature := range surface.Features {
		if r.needed[feature] && !slices.Contains(c.Needs, feature) {
			c.Needs = append(c.Needs, feature)
		}
	}
}
