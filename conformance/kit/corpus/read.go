package corpus

import (
	"errors"
	"go/ast"
	"io/fs"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"gopkg.in/yaml.v3"
)

// ReadFile reads the cases of one file: as JSON if its name ends in .json, and otherwise as YAML. The error joins a
// [*Problem] for each mistake.
func ReadFile(fsys fs.FS, name string) ([]Case, error) {
	data, err := readFile(fsys, name)
	if err != nil {
		return nil, err
	}
	return parse(name, data)
}

func parse(name string, data []byte) ([]Case, error) {
	r := &reader{file: name, expressions: map[string]ast.Expr{}}
	document := r.tree(data)
	if document == nil {
		return nil, errors.Join(r.problems...)
	}
	cases := r.document(document)
	if len(r.problems) > 0 {
		return nil, errors.Join(r.problems...)
	}
	return cases, nil
}

var keysOfFile = []string{"system", "cases"}

func (r *reader) document(n *yaml.Node) []Case {
	fields := r.fields(r.withoutOtherKeys(n), keysOfFile...)
	if !r.required(n, fields, keysOfFile...) {
		return nil
	}
	system, ok := r.system(fields["system"])
	if !ok {
		return nil
	}
	var cases []Case
	for _, node := range r.items(fields["cases"], "cases") {
		cases = append(cases, r.readCase(node, system))
	}
	return cases
}

// withoutOtherKeys returns the document with only keysOfFile. It ignores the keys x-…, which are a place for anchors,
// and $schema, which is for editors. Any other key is a problem.
func (r *reader) withoutOtherKeys(n *yaml.Node) *yaml.Node {
	if n.Kind != yaml.MappingNode {
		return n
	}
	known := &yaml.Node{Kind: yaml.MappingNode, Line: n.Line}
	for entry := range slices.Chunk(n.Content, 2) {
		switch key := entry[0]; {
		case slices.Contains(keysOfFile, key.Value):
			known.Content = append(known.Content, entry...)
		case key.Value != "$schema" && !strings.HasPrefix(key.Value, "x-"):
			r.fail(key.Line, "unknown key %.40q: there are %s; the kit ignores $schema, and keys that begin with x-",
				key.Value, strings.Join(keysOfFile, ", "))
		}
	}
	return known
}

func (r *reader) system(n *yaml.Node) (surface.System, bool) {
	name := r.name(n, "system")
	i := slices.IndexFunc(surface.Systems, func(s surface.System) bool { return s.Name == name })
	if i < 0 {
		r.fail(n.Line, "there is no system %s, but %s", describe(n), strings.Join(surface.SystemNames(), ", "))
		return surface.System{}, false
	}
	return surface.Systems[i], true
}

var keysOfCase = []string{"id", "spec", "why", "needs", "new", "new_raises", "steps", "before", "threads", "rounds", "check"}

func (r *reader) readCase(n *yaml.Node, system surface.System) Case {
	r.systemName = system.Name
	r.needed, r.binary = map[string]bool{}, false
	fields := r.fields(n, keysOfCase...)
	c := Case{System: system.Name, File: r.file, Line: n.Line}
	if !r.required(n, fields, "id", "spec", "why") {
		return c
	}
	r.header(&c, fields)
	r.constructor(&c, n, fields, system)
	switch {
	case c.NewRaises != "":
		r.absent(fields, "a constructor that fails", "steps", "before", "threads", "rounds", "check")
	case fields["threads"] != nil:
		r.absent(fields, "a case with threads", "steps")
		r.concurrent(&c, n, fields, system)
		isUnmodelled := func(feature string) bool { return r.needed[feature] && feature != surface.PubSubThreads }
		if slices.ContainsFunc(surface.UnmodelledFeatures, isUnmodelled) {
			r.fail(n.Line, "a case with threads may only call operations of the reference model")
		}
		if system.Name == "pubsub" { // a hello without "serial" may speak only for the event broker
			r.need(surface.PubSubThreads)
		}
	default:
		r.absent(fields, "a case without threads", "before", "rounds", "check")
		r.sequential(&c, n, fields, system)
	}
	r.deriveNeeds(&c, fields["needs"])
	return c
}

// sequential reads the steps of a case without threads.
func (r *reader) sequential(c *Case, n *yaml.Node, fields map[string]*yaml.Node, system surface.System) {
	if !r.required(n, fields, "steps") {
		return
	}
	c.Steps = r.appendSteps(nil, fields["steps"], "steps", system)
	if len(c.Steps) > 0 && !slices.ContainsFunc(c.Steps, returns) {
		r.fail(n.Line, "no step returns: a broker that always fails would pass")
	}
}

func returns(s Step) bool { return s.Raises == "" }

// required reports whether all keys exist.
func (r *reader) required(n *yaml.Node, fields map[string]*yaml.Node, keys ...string) bool {
	if n.Kind != yaml.MappingNode {
		return false // fields has reported the problem
	}
	missing := 0
	for _, key := range keys {
		if fields[key] == nil {
			r.fail(n.Line, "%s is missing", key)
			missing++
		}
	}
	return missing == 0
}
